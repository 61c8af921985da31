package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
	"github.com/gangway-serving/gangway/proxy/internal/usage"
)

// withUsageOption keeps the stream_options that withInference adds from doing harm. A backend that refuses them gets the
// request again as the client sent it, and later ones at once.
func withUsageOption(t target, next handler) handler {
	backend := t.destination.Cluster
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		i := e.inference
		if i == nil || i.unasked == nil {
			return next(e, r)
		}
		stances := e.server.stances
		stance := stances.Of(backend)
		if i.hideUsage = stance != usage.Refuses; i.hideUsage {
			first, done := repeatable(r)
			defer done()
			response, err := next(e, first)
			if err != nil || e.replied {
				return response, err
			}
			if response, i.hideUsage = i.checkOption(response, stance); i.hideUsage {
				if stance == usage.Unknown && response.StatusCode == http.StatusOK {
					stances.Set(backend, usage.Accepts)
				}
				return response, nil
			}
			_ = response.Body.Close() // Nobody reads it.
		}
		if err := e.setPayload(r, i.unasked); err != nil {
			return nil, err
		}
		response, err := next(e, r)
		// Only a stream proves it. With a request that fails anyway, or is no stream, a client could turn counting off.
		if stance != usage.Refuses && err == nil && response.StatusCode == http.StatusOK && sse.Is(response.Header) && i.call.Failure == nil {
			stances.Set(backend, usage.Refuses)
		}
		return response, err
	}
}

// checkOption reports whether a response stands, because the option is not to blame for it. The response that it returns
// takes the place of r.
func (i *modelRequest) checkOption(r *http.Response, stance usage.Stance) (_ *http.Response, stands bool) {
	var text string
	switch {
	case r.StatusCode >= http.StatusBadRequest:
		text, r = engine.Refusal(r)
	case i.call.Failure != nil:
		text = i.call.Failure.Message
	}
	// Not every server says which member it refuses.
	invalid := r.StatusCode == http.StatusBadRequest || r.StatusCode == http.StatusUnprocessableEntity
	return r, !usage.NamesOption(text) && (!invalid || stance == usage.Accepts)
}

// repeatable returns a copy of a request for the later links, which change it and can close its body.
func repeatable(r *http.Request) (_ *http.Request, done func()) {
	first, content := r.Clone(r.Context()), body.Of(r).Clone()
	first.Body = content
	return first, func() { content.Close() }
}
