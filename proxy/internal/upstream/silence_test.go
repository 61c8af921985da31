package upstream

import (
	"context"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func withModel(t *testing.T, servers int, test func(*Cluster)) {
	t.Helper()
	synctest.Test(t, func(*testing.T) { test(cluster(routing.Cluster{Model: true}, nil, numbered(servers)...)) })
}

// awaitFirstToken lets a stream wait for its first token for a second.
func awaitFirstToken(l *assignment) {
	l.call.Expect(&responsewatch.Call{Operation: inference.Of(http.MethodPost, "/v1/completions"), Streams: true}, &http.Request{}, false)
	time.Sleep(time.Second)
}

func TestNothingLeadsToASilentServer(t *testing.T) {
	for name, request := range map[string]Request{
		"a session":          {Affinity: balancer.Affinity{Session: affinity.Hash("0")}},
		"an endpoint picker": {Preferred: []string{"0"}},
	} {
		withModel(t, 2, func(c *Cluster) {
			first, _ := c.pick(&Delivery{request: request}, 0)
			awaitFirstToken(first)
			ctx, leave := context.WithCancel(context.Background())
			leave()
			first.noteError(ctx, nil, ctx.Err())
			first.release()
			if retry, _ := c.pick(&Delivery{request: request}, 0); first.Address != "0" || retry.Address != "1" {
				t.Errorf("with %s, the request goes to server %s, and its retry to server %s", name, first.Address, retry.Address)
			}
		})
	}
}
