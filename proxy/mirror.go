package proxy

import (
	"cmp"
	"context"
	"io"
	"math"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// maxCopies limits the memory that a slow cluster can use.
const maxCopies = 256

// copies has an item for each open copy of a request.
var copies = make(chan struct{}, maxCopies)

// withMirrors sends copies of a request to other clusters when it is complete, unless its body cannot be kept.
func withMirrors(t target, next handler) handler {
	mirrors := t.route.Forward.Mirrors
	if len(mirrors) == 0 {
		return next
	}
	rules := t.rules()
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		send := func() {
			for i := range mirrors {
				// The backend itself can be another kind of server, for which the path is open.
				if !t.isEngine(mirrors[i].Cluster) || rules.Refusal(r.Method, r.URL.EscapedPath()) == "" {
					e.mirror(&mirrors[i], r)
				}
			}
		}
		switch content := body.Of(r); {
		case r.Header["Upgrade"] != nil:
			// The copy would be a WebSocket without a client, which can stay open forever.
		case content == nil:
			send()
		default:
			content.WhenKept(send)
		}
		return next(e, r)
	}
}

// mirror sends a copy of a request, and reads its response to the end, so that the server does the same work.
func (e *exchange) mirror(m *routing.Mirror, r *http.Request) {
	cluster := e.config.clusters[m.Cluster]
	if cluster == nil || !m.Applies() {
		return
	}
	select {
	case copies <- struct{}{}:
	default:
		return
	}
	// The copy continues after the response to the client, until the listener is removed or its own time-out.
	ctx, cancel := context.WithTimeout(e.server.context, cmp.Or(e.route.Forward.Timeout, math.MaxInt64))
	attempts := cluster.Attempts()
	attempts.Operation = new(e.operation(r.Method))
	send := attempts.RoundTrip
	if settings := e.config.table.Clusters[m.Cluster].Balancing.PrefillDecode; settings != nil {
		send = e.mirrorToPair(m.Cluster, settings)
	}
	c := r.Clone(ctx)
	c.Host, c.Body = m.Host(r.Host), http.NoBody
	if content := body.Of(r); content != nil {
		c.Body = content.Clone()
	}
	go func() {
		defer func() { <-copies }()
		defer cancel()
		response, err := send(c)
		_ = c.Body.Close()
		if err == nil {
			_, _ = io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
		}
	}()
}
