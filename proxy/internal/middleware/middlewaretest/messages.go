package middlewaretest

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Post returns a request with a JSON body.
func Post(target, text string) *http.Request {
	r := httptest.NewRequest(http.MethodPost, target, strings.NewReader(text))
	r.Header.Set("Content-Type", "application/json")
	return r
}

// Chat returns a minimal chat completion request, for tests in which the path and the body do not matter.
func Chat() *http.Request { return Post("/v1/chat/completions", `{"model":"llama","messages":[]}`) }

// Respond returns a mock server that always sends the same response. The header can be nil.
func Respond(status int, header http.Header, text string) middleware.Handler {
	if header == nil {
		header = http.Header{}
	}
	return func(_ *request.Request, _ *request.Attempt, r *http.Request) (*http.Response, error) {
		return &http.Response{
			Request: r, StatusCode: status, Header: header.Clone(),
			Body: io.NopCloser(strings.NewReader(text)), ContentLength: int64(len(text)),
		}, nil
	}
}

// Hang is a mock server that never responds. It returns when the request is canceled.
func Hang(_ *request.Request, _ *request.Attempt, r *http.Request) (*http.Response, error) {
	<-r.Context().Done()
	return nil, r.Context().Err()
}
