package engine

import (
	"compress/gzip"
	"compress/zlib"
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// Decompress turns a response with gzip or deflate into a plain one, so that it can be read.
func Decompress(r *http.Response) {
	d := &decompressor{ReadCloser: r.Body}
	switch strings.ToLower(r.Header.Get("Content-Encoding")) {
	case "gzip", "x-gzip":
		d.open = func(r io.Reader) (io.ReadCloser, error) { return gzip.NewReader(r) }
	case "deflate":
		d.open = zlib.NewReader
	default:
		return
	}
	r.Body = d
	r.Header.Del("Content-Encoding")
	sse.DropLength(r)
}

// decompressor opens its source at the first read, because that waits for the first bytes.
type decompressor struct {
	io.ReadCloser
	open  func(io.Reader) (io.ReadCloser, error)
	plain io.Reader
}

func (d *decompressor) Read(p []byte) (int, error) {
	if d.plain == nil {
		plain, err := d.open(d.ReadCloser)
		if err != nil {
			return 0, err
		}
		d.plain = plain
	}
	return d.plain.Read(p)
}
