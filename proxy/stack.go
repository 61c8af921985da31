package proxy

import (
	"bytes"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/smallstack"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// passLinks returns the response that the links give to a request.
//
// The links of a model need a stack of 16 KiB, and a stream would keep that stack to its end, although it needs half as much. So
// a request that may become a stream borrows a stack for the links. Other requests save the CPU time of a second goroutine.
func (e *exchange) passLinks(c *config, routes *routing.Routes, r *http.Request) (*http.Response, error) {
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

// mayAskForStream guesses without parsing or waiting for the body, which can be nil. A wrong guess costs only memory or CPU time.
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
