package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/usage"
)

// withUsageOption takes back the stream_options that withInference has added, for a backend that refuses them.
func withUsageOption(t target, next handler) handler {
	backend := t.destination.Cluster
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		i := e.inference
		if i == nil || i.unasked == nil {
			return next(e, r)
		}
		return e.server.usageOption.Send(backend, &i.call, func(withOption bool) (response *http.Response, server string, err error) {
			i.hiddenUsage = usage.HideNothing
			if withOption {
				i.hiddenUsage = usage.HiddenFrom(i.unasked)
				response, err = e.tryWith(next, r)
			} else if err = e.setPayload(r, i.unasked); err == nil {
				response, err = next(e, r)
			}
			if e.attempts != nil {
				_, server = e.attempts.Made()
			}
			return response, server, err
		})
	}
}

// tryWith passes a copy of a request on, so that it can be sent again. The later links change it, and can close its body.
func (e *exchange) tryWith(next handler, r *http.Request) (*http.Response, error) {
	first, content := r.Clone(r.Context()), body.Of(r).Clone()
	defer content.Close()
	first.Body = content
	return next(e, first)
}
