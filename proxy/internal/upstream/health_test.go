package upstream

import (
	"fmt"
	"io"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func numbered(n int) (servers []routing.Server) {
	for i := range n {
		servers = append(servers, routing.Server{Address: fmt.Sprint(i)})
	}
	return servers
}

// simulate makes 20 requests a second on the clock of synctest, and counts them by server. The first servers are sick: they
// answer 500 at once. The others take a second.
func simulate(c *Cluster, requests, sick int) map[string]int {
	counts := map[string]int{}
	var open sync.WaitGroup
	for range requests {
		l, _ := c.pick(&Delivery{}, 0)
		counts[l.Address]++
		open.Go(func() {
			r := &http.Response{StatusCode: http.StatusInternalServerError, Body: http.NoBody, Request: &http.Request{}}
			if l.Address >= fmt.Sprint(sick) {
				r.StatusCode = http.StatusOK
				time.Sleep(time.Second)
			}
			followResponse(r, l, nil)
			_, _ = io.ReadAll(r.Body)
			_ = r.Body.Close()
		})
		time.Sleep(50 * time.Millisecond)
	}
	open.Wait()
	return counts
}

func TestAServerThatFailsAtOnceIsEjectedUntilItRecovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := cluster(routing.Cluster{}, nil, numbered(4)...)
		if failed := simulate(c, 200, 1)["0"]; failed > 10 || c.health.Ejected() != 1 {
			t.Errorf("%d of 200 requests failed, and %d servers are ejected", failed, c.health.Ejected())
		}
		if probes := simulate(c, 2400, 1)["0"]; probes < 4 || probes > 6 {
			t.Errorf("%d probes in two minutes", probes)
		}
		time.Sleep(health.MaxEjection)
		if probes := simulate(c, 15, 0)["0"]; probes != 1 {
			t.Errorf("%d requests before the result of the first", probes)
		}
		if counts := simulate(c, 200, 0); counts["0"] < 45 || c.health.Ejected() != 0 {
			t.Errorf("requests after the recovery: %v", counts)
		}
	})
}

func TestAtMostHalfOfTheServersAreEjected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c *Cluster
		for n := 5; n > 0; n-- {
			c = cluster(routing.Cluster{}, c, numbered(n)...)
			if c.health.Ejected() > n/2 {
				t.Errorf("%d of the remaining %d servers are ejected", c.health.Ejected(), n)
			}
			simulate(c, 200, n)
			if c.health.Ejected() != n/2 {
				t.Errorf("%d of %d servers are ejected", c.health.Ejected(), n)
			}
		}
		// A sick server that cannot be ejected still does not attract the requests.
		if counts := simulate(cluster(routing.Cluster{}, nil, numbered(4)...), 200, 3); counts["3"] < 150 {
			t.Errorf("requests with three sick servers: %v", counts)
		}
	})
}

func TestWhatCountsAgainstAServer(t *testing.T) {
	status := func(code int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
	}
	for name, tc := range map[string]struct {
		handler http.HandlerFunc
		ejected int
	}{
		"500":         {status(500), 1},
		"503":         {status(503), 1},
		"501":         {status(501), 0},
		"400":         {status(400), 0},
		"gRPC":        {func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Grpc-Status", "14") }, 1},
		"no response": {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, 1},
		"no body":     {func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "1") }, 1},
	} {
		c := cluster(routing.Cluster{}, nil, serve(t, tc.handler), serve(t, tc.handler))
		for range 2 * balancing.DefaultOutliers.Failures {
			_, _ = try(t, c, "POST /", 1)
		}
		if c.health.Ejected() != tc.ejected {
			t.Errorf("%s: %d servers are ejected, want %d", name, c.health.Ejected(), tc.ejected)
		}
	}
}

func TestEqualServersGetEqualSharesBesideDrainingOnes(t *testing.T) {
	servers := numbered(4)
	servers[0].Draining, servers[1].Draining = true, true
	c, counts := cluster(routing.Cluster{}, nil, servers...), map[string]int{}
	for range 400 {
		l, _ := c.pick(&Delivery{}, 0)
		counts[l.Address]++
		l.release()
	}
	if counts["2"] != 200 || counts["3"] != 200 {
		t.Errorf("requests by server: %v", counts)
	}
}
