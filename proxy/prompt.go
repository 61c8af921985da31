package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// withPrompt reads what the attempts need of a body: its prompt for prefix-aware picking, and how it asks to be answered
// for timeouts and health. It neither changes nor refuses a request that it cannot read.
func withPrompt(t target, next handler) handler {
	c := t.table.Clusters[t.destination.Cluster]
	limited := c != nil && c.Balancing.Timeouts != balancing.Timeouts{}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		picks := t.destination.Picker == nil && t.pin == notPinned && e.cluster.UsesPrompts()
		followed := e.inference != nil && (limited || e.inference.call.Stores && e.toModel())
		if err := e.readPrompt(r, picks, followed); err != nil {
			return nil, err
		}
		return next(e, r)
	}
}

// mayPickByPrompt reports whether a cluster can use prompts when it has several servers.
func mayPickByPrompt(c *routing.Cluster) bool {
	return c.Model || c.Balancing.Type == balancing.PrefixAware
}

func (e *exchange) readPrompt(r *http.Request, picks, followed bool) error {
	content := body.Of(r)
	if content == nil || !picks && !followed || e.grpc || r.Header["Content-Encoding"] != nil {
		return nil
	}
	call := e.call(r)
	if call.Prompt == nil {
		return nil
	}
	if !content.TryLoad() {
		return content.Err()
	}
	if p, err := e.payload(r); err == nil {
		if followed {
			call.ReadBody(p)
		}
		if picks {
			e.attempts.Prompt = prefix.Of(&call.Operation, r.Header, p)
		}
	}
	return nil
}
