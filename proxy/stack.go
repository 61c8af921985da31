package proxy

import (
	"bytes"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/smallstack"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// runMiddleware passes a request through its route's middleware, and returns the response.
//
// A model's middleware needs a 16 KiB goroutine stack. A stream would keep that stack until it ends, although it needs
// only half as much. A request that may become a stream therefore runs its middleware on another goroutine's stack.
// Other requests avoid the CPU cost of a second goroutine.
func (e *exchange) runMiddleware(c *config, routes *routing.Routes, r *http.Request) (*http.Response, error) {
	if toModel := e.req.Model.SelectsRoute || e.req.Attempt.ToModel(); !toModel || !mayAskForStream(body.Of(r)) {
		return c.handle(&e.req, routes, r)
	}
	var result struct {
		response *http.Response
		err      error
	}
	smallstack.Borrow(func() { result.response, result.err = c.handle(&e.req, routes, r) })
	return result.response, result.err
}

// mayAskForStream guesses whether a request asks for a streamed response, without parsing the body or waiting for it.
// content can be nil. A wrong guess costs only memory or CPU time.
func mayAskForStream(content *body.Body) bool {
	if content == nil {
		return false
	}
	data, isLoaded := content.Borrow()
	if !isLoaded {
		return true
	}
	_, value, _ := bytes.Cut(data, []byte(`"stream":`))
	return bytes.HasPrefix(bytes.TrimLeft(value, " "), []byte("true"))
}
