package responsewatch

import (
	"compress/gzip"
	"compress/zlib"
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// ReadsEvents reports whether a response is a stream in which a Response looks for tokens and failures. The Call can be nil.
func (c *Call) ReadsEvents(r *http.Response) bool {
	return c != nil && c.Work != inference.NoWork && r.StatusCode/100 == 2 && sse.Announced(r.Header)
}

// Decompress turns a response with gzip or deflate into a plain one. It is called where the response arrives from a server or a
// provider, so that nothing further up has to think of compression.
func Decompress(r *http.Response) {
	if r.ContentLength == 0 || r.StatusCode == http.StatusSwitchingProtocols {
		return
	}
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
