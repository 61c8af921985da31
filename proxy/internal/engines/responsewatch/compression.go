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

// ReadsEvents reports whether r is an event stream that a Response inspects for tokens and failures. c can be nil.
func (c *Call) ReadsEvents(r *http.Response) bool {
	return c != nil && c.Work != inference.NoWork && r.StatusCode/100 == 2 && sse.Announced(r.Header)
}

// Decompress decodes a gzip or deflate response in place. It is called as soon as a response arrives from a server or a
// provider, so that later code does not have to handle compression.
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

// decompressor is a response body that decompresses its source. It creates the decoder in the first Read, because
// creating it blocks until the first bytes arrive.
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
