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

// chunks is a chunked body. With that of http.ReadResponse, trailers would have to fit into the buffer of the connection.
type chunks struct {
	conn    *Conn
	data    io.Reader
	trailer *http.Header
	// err is final: after the end, the connection belongs to another request.
	err error
}

func newChunks(c *Conn, trailer *http.Header) *chunks {
	return &chunks{conn: c, data: httputil.NewChunkedReader(c.reader), trailer: trailer}
}

func (b *chunks) Read(p []byte) (n int, _ error) {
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

func (b *chunks) readTrailer() error {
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
