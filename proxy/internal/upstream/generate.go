package upstream

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/tokencheck"
)

// checkEngine runs healthCheck.generate for a server.
func (c *Cluster) checkEngine(ctx context.Context, s *server) {
	check := &tokencheck.Check{Settings: c.settings.Balancing.HealthCheck, Server: checkedServer{c, s}, Rank: s.state.rankToCheck(), Proven: &c.checkProven}
	for first := true; c.awaitCheck(ctx, first); first = false {
		verdict := check.Next(ctx)
		c.mu.Lock()
		if ctx.Err() == nil {
			if s.state.verdict.Result.IsFailure() && !verdict.Result.IsFailure() {
				s.state.since = time.Now()
			}
			s.state.verdict = verdict
			c.load.SetHung(s.state.load, verdict.Result == tokencheck.Hung)
		}
		c.mu.Unlock()
	}
}

// checkedServer implements tokencheck.Server.
type checkedServer struct {
	cluster *Cluster
	*server
}

func (s checkedServer) Send(r *http.Request) (*http.Response, error) {
	if f := s.cluster.filter.Load(); f != nil && f.Name == balancing.CheckKeyFilter {
		r.Header.Set("Authorization", "Bearer "+string(f.Secret))
	}
	return s.cluster.sendCheck(r, s.server)
}

func (s checkedServer) Accepts(ctx context.Context) bool {
	conn, err := dial(ctx, s.cluster.settings, s.Address)
	if err == nil {
		_ = conn.Close() // It was not used.
	}
	return err == nil
}

func (s checkedServer) HeardSince(t time.Time) bool {
	heard := time.Duration(s.state.heard.Load())
	return heard > 0 && s.state.created.Add(heard).After(t)
}

func (s checkedServer) Owes(before time.Time) bool {
	s.cluster.mu.Lock()
	defer s.cluster.mu.Unlock()
	for _, began := range s.state.owed {
		if began.Before(before) {
			return true
		}
	}
	return false
}

var checkResults = prometheus.NewDesc("gangway_proxy_upstream_generate_check",
	"1 for each server with healthCheck.generate. result is working, busy, refused, unavailable, silent or hung, and code the status of a check that has not passed.",
	[]string{"backend", "server", "result", "code"}, nil)

// checkCollector reads the states, so a server that is gone leaves no series.
type checkCollector struct{ *Metrics }

func (checkCollector) Describe(out chan<- *prometheus.Desc) { out <- checkResults }

func (m checkCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *m.clusters.Load() {
		for address, v := range c.verdicts() {
			code := ""
			if v.Status != 0 {
				code = strconv.Itoa(v.Status)
			}
			out <- prometheus.MustNewConstMetric(checkResults, prometheus.GaugeValue, 1, c.settings.Name, address, string(v.Result), code)
		}
	}
}

// verdicts returns those of the servers with healthCheck.generate, by address. That of an address with several ranks is
// the worst of theirs.
func (c *Cluster) verdicts() map[string]tokencheck.Verdict {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := map[string]tokencheck.Verdict{}
	for _, s := range c.checked() {
		if s.state.verdict.Result.IsWorseThan(all[s.Address].Result) {
			all[s.Address] = s.state.verdict
		}
	}
	return all
}
