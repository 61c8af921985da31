package http1

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"net/http/httputil"
	"net/textproto"
)

const maxTrailerBytes = 16 << 10

// chunkedBody reads a chunked response body and its trailers. It replaces the body from http.ReadResponse, which
// accepts only trailers that fit into the connection's small read buffer.
type chunkedBody struct {
	conn    *Conn
	data    io.Reader
	trailer *http.Header
	// err is returned by every later Read, because the connection can belong to another request once the body has
	// ended.
	err error
}

func newChunkedBody(c *Conn, trailer *http.Header) *chunkedBody {
	return &chunkedBody{conn: c, data: httputil.NewChunkedReader(c.reader), trailer: trailer}
}

func (b *chunkedBody) Read(p []byte) (n int, _ error) {
	if b.err != nil {
		return 0, b.err
	}
	n, b.err = b.data.Read(p)
	if errors.Is(b.err, io.EOF) {
		if err := b.readTrailer(); err != nil {
			b.err = err
		}
	}
	return n, b.err
}

func (b *chunkedBody) readTrailer() error {
	c := b.conn
	c.limit.N = int64(maxTrailerBytes - c.reader.Buffered())
	fields, err := textproto.NewReader(c.reader).ReadMIMEHeader()
	switch {
	case err != nil && c.limit.N == 0:
		return fmt.Errorf("the trailers are larger than %d bytes", maxTrailerBytes)
	case errors.Is(err, io.EOF):
		return io.ErrUnexpectedEOF
	case err != nil:
		return err
	case *b.trailer == nil:
		*b.trailer = http.Header(fields)
	default:
		maps.Copy(*b.trailer, fields)
	}
	c.limit.N = math.MaxInt64
	return nil
}
