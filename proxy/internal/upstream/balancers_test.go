package upstream

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// choice returns the server of a request that ends at once.
func choice(c *Cluster, request *Delivery) string {
	l, _ := c.pick(request, 0)
	l.release()
	return l.Address
}

func shareOf(c *Cluster, address string) float64 {
	const requests = 20_000
	n := 0.0
	for range requests {
		if choice(c, &Delivery{}) == address {
			n++
		}
	}
	return n / requests
}

func TestShareOfABusyServer(t *testing.T) {
	// Requests without a key are not hashed.
	for kind, want := range map[string]float64{balancing.RoundRobin: 0.25, balancing.Random: 0.25, balancing.LeastRequest: 0, balancing.ConsistentHash: 0} {
		c := cluster(routing.Cluster{Balancing: balancing.Settings{Type: kind}}, nil, numbered(4)...)
		busy, _ := c.pick(&Delivery{}, 0)
		if got := shareOf(c, busy.Address); got < want*0.9 || got > want*1.1 {
			t.Errorf("%s: it gets %.3f of the requests, want %.2f", kind, got, want)
		}
	}
}

func TestANewServerTakesOnlyItsShareOfTheKeys(t *testing.T) {
	settings := routing.Cluster{Balancing: balancing.Settings{Type: balancing.ConsistentHash}}
	four, five, counts := cluster(settings, nil, numbered(4)...), cluster(settings, nil, numbered(5)...), map[string]int{}
	for i := range 5000 {
		request := deliveryFor(fmt.Sprint("user-", i))
		before, after := choice(four, request), choice(five, request)
		counts[after]++
		if before != after && after != "4" {
			t.Fatalf("key %d moves from server %s to %s", i, before, after)
		}
	}
	for _, s := range five.servers {
		if n := counts[s.Address]; n < 900 || n > 1100 {
			t.Fatalf("keys by server: %v", counts)
		}
	}
}

func TestSlowStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, kind := range []string{balancing.RoundRobin, balancing.Random, balancing.LeastRequest} {
			settings := routing.Cluster{Balancing: balancing.Settings{Type: kind, SlowStart: time.Minute}}
			c := cluster(settings, cluster(settings, nil, numbered(3)...), numbered(4)...)
			for _, weight := range []float64{0.1, 0.5, 1, 1} {
				if got, want := shareOf(c, "3"), weight/(3+weight); got < want*0.7 || got > want*1.3 {
					t.Errorf("%s: the new server gets %.3f of the requests, want %.3f", kind, got, want)
				}
				time.Sleep(30 * time.Second)
			}
		}
	})
}

func TestCircuitBreakerCountsRequestsAcrossChanges(t *testing.T) {
	c := cluster(routing.Cluster{}, nil, numbered(1)...)
	open, _ := c.pick(&Delivery{}, 0)
	c = cluster(routing.Cluster{Balancing: balancing.Settings{MaxInflight: 1}}, c, numbered(2)[1])
	if _, err := c.Connect(t.Context(), "", 1); !errors.Is(err, ErrOverloaded) {
		t.Errorf("at the limit: %v", err)
	}
	open.release()
	if _, err := c.pick(&Delivery{}, 0); err != nil {
		t.Errorf("below the limit: %v", err)
	}
}

func TestOutlierSettings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := func(percent int) *Cluster {
			outliers := balancing.Outliers{Failures: 5, Interval: time.Minute, BaseEjection: time.Hour, MaxPercent: percent}
			return cluster(routing.Cluster{Balancing: balancing.Settings{Type: balancing.RoundRobin, Outliers: outliers}}, nil, numbered(4)...)
		}
		for percent, want := range map[int]int{0: 0, 30: 1, 100: 4} {
			c := with(percent)
			simulate(c, 100, 4)
			if c.health.Ejected() != want {
				t.Errorf("%d%%: %d servers are ejected, want %d", percent, c.health.Ejected(), want)
			}
		}
		c := with(50)
		if failed := simulate(c, 1000, 1)["0"]; failed != 5 {
			t.Errorf("%d requests failed, want 5", failed)
		}
		for _, wait := range []time.Duration{time.Hour, 59 * time.Second, time.Second} {
			time.Sleep(wait)
			if probed := choice(c, &Delivery{}) == "0"; probed == (wait == 59*time.Second) {
				t.Errorf("after another %s, the server is probed: %t", wait, probed)
			}
			shareOf(c, "0")
		}
	})
}

func TestHealthCheckThresholds(t *testing.T) {
	for _, http2 := range []bool{false, true} {
		arrived, statuses, abandoned := make(chan string, 1), make(chan int), make(chan struct{})
		checked := serve(t, func(w http.ResponseWriter, r *http.Request) {
			arrived <- r.RequestURI
			select {
			case status := <-statuses:
				w.WriteHeader(status)
			case <-r.Context().Done():
				close(abandoned)
			}
		})
		settings := routing.Cluster{HTTP2: http2, Balancing: balancing.Settings{HealthCheck: balancing.HealthCheck{
			Path: "/health?full", Interval: time.Millisecond, Timeout: time.Hour, HealthyThreshold: 2, UnhealthyThreshold: 3,
		}}}
		c := cluster(settings, nil, checked)
		if path := <-arrived; path != "/health?full" {
			t.Errorf("the path is %s", path)
		}
		got := ""
		for _, status := range []int{503, 503, 200, 503, 404, 302, 200, 503, 200, 204, 503, 503, 503} {
			statuses <- status
			<-arrived // The last result is counted.
			c = cluster(settings, c, checked)
			got += fmt.Sprint(c.health.Ejected())
		}
		if want := "0000011110001"; got != want {
			t.Errorf("unhealthy after each check: %s, want %s", got, want)
		}
		if choice(c, &Delivery{}) != checked.Address {
			t.Error("the last server gets no requests")
		}
		c = cluster(routing.Cluster{HTTP2: http2}, c, checked)
		if c.health.Ejected() != 0 {
			t.Error("the server is unhealthy without a check")
		}
		<-abandoned
	}
}
