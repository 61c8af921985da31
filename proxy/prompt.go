package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// withPrompt reads what the attempts need of a body: its prompt for prefix-aware picking, and how it asks to be answered
// for timeouts and health. It neither changes nor refuses a request that it cannot read.
func withPrompt(t target, next handler) handler {
	c := t.table.Clusters[t.destination.Cluster]
	limited := c != nil && c.Balancing.Timeouts != balancing.Timeouts{}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		content := body.Of(r)
		picks := t.destination.Picker == nil && t.pin == notPinned && e.cluster.UsesPrompts()
		followed := e.inference != nil && (limited || e.inference.call.Stores && e.toModel())
		if content == nil || !picks && !followed || e.grpc || r.Header["Content-Encoding"] != nil {
			return next(e, r)
		}
		call := e.call(r)
		if call.Prompt == nil {
			return next(e, r)
		}
		if !content.TryLoad() {
			if err := content.Err(); err != nil {
				return nil, err
			}
		} else if p, err := e.payload(r); err == nil {
			if followed {
				call.ReadBody(p)
			}
			if picks {
				e.attempts.Prompt = prefix.Of(&call.Operation, r.Header, p)
			}
		}
		return next(e, r)
	}
}
