package upstream

import (
	"context"
	"io"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/health/tokencheck"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
)

// maxCheckBody is how much of the response to a health check is read.
const maxCheckBody = 64 << 10

func (c *Cluster) hasChecks() bool {
	check := &c.settings.Balancing.HealthCheck
	return check.Path != "" || check.Generate
}

// stopChecks ends the health checks that the next version of the Cluster, which can be nil, does not continue.
func (c *Cluster) stopChecks(next *Cluster) {
	if c == next || !c.hasChecks() {
		return
	}
	continued := map[*state]bool{}
	if next != nil && next.settings.Balancing.HealthCheck == c.settings.Balancing.HealthCheck {
		for _, s := range next.checked() {
			continued[s.state] = true
		}
	} else {
		c.checkProven.Store(false)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.checked() {
		if !continued[s.state] && s.state.stopCheck != nil {
			s.state.stopCheck()
			s.state.stopCheck, s.state.unhealthy = nil, false
			s.state.verdict, s.state.owed = tokencheck.Verdict{}, nil
			c.load.SetHung(s.state.load, false)
		}
	}
}

// startChecks begins the health checks of the servers that have none. Until one fails, Kubernetes' readiness is believed.
func (c *Cluster) startChecks() {
	if !c.hasChecks() {
		return
	}
	// A check must not keep the list of servers of its version in memory.
	checker := &Cluster{settings: c.settings, shared: c.shared, load: c.load}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.checked() {
		if s.state.stopCheck != nil {
			continue
		}
		var ctx context.Context
		ctx, s.state.stopCheck = context.WithCancel(context.Background())
		if c.settings.Balancing.HealthCheck.Path != "" && s.state.rank == 0 {
			go checker.checkPath(ctx, &s)
		}
		if c.settings.Balancing.HealthCheck.Generate {
			s.state.verdict, s.state.owed = tokencheck.Verdict{Result: tokencheck.Working}, map[*lease]time.Time{}
			go checker.checkEngine(ctx, &s)
		}
	}
}

// awaitCheck waits until the next check is due, and reports false if there is none.
func (c *Cluster) awaitCheck(ctx context.Context, first bool) bool {
	wait := c.settings.Balancing.HealthCheck.Interval
	if first {
		wait = rand.N(wait) // Data planes do not all check at the same moment.
	}
	select {
	case <-ctx.Done():
		return false
	case <-time.After(wait):
		return true
	}
}

// checkPath checks all servers of a port.
func (c *Cluster) checkPath(ctx context.Context, s *server) {
	settings := c.settings.Balancing.HealthCheck
	// contrary is the number of results in a row that contradict the state.
	contrary := 0
	for first := true; c.awaitCheck(ctx, first); first = false {
		passed, threshold := c.passes(ctx, s), settings.UnhealthyThreshold
		if passed {
			threshold = settings.HealthyThreshold
		}
		c.mu.Lock()
		contrary++
		confirmsState := passed != s.state.unhealthy
		if confirmsState || ctx.Err() != nil {
			contrary = 0
		} else if contrary >= threshold {
			contrary = 0
			for _, rank := range s.state.port.servers {
				rank.unhealthy, rank.since = !passed, time.Now()
			}
		}
		c.mu.Unlock()
	}
}

func (c *Cluster) passes(ctx context.Context, s *server) bool {
	settings := c.settings.Balancing.HealthCheck
	ctx, cancel := context.WithTimeout(ctx, settings.Timeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.Address+settings.Path, nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := c.sendCheck(r, s)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, io.LimitReader(response.Body, maxCheckBody))
	return err == nil && response.StatusCode/100 == 2
}

// sendCheck takes no lease, so a check is no load, and keeps no model awake.
func (c *Cluster) sendCheck(r *http.Request, s *server) (*http.Response, error) {
	r.Host = s.Address
	if c.settings.TLS != nil && c.settings.TLS.ServerName != "" {
		r.Host = c.settings.TLS.ServerName
	}
	r.Header.Set("User-Agent", "gangway-health-check")
	if !c.HTTP2() {
		// llama.cpp has a thread wait on each open connection.
		r.Header.Set("Connection", "close")
	}
	return c.send(r, nil, s, http1.None, nil)
}
