package health

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
)

// maxCheckBody is the maximum number of bytes that are read from a health check's response.
const maxCheckBody = 64 << 10

// Checks describes the active health checks of one configuration: their settings, and the servers to check.
type Checks struct {
	Settings balancing.HealthCheck
	// Servers are the servers to check. They can include servers that are not Ready and get no requests, because their
	// engines may hang.
	Servers []*Server
}

func (c *Checks) areOff() bool { return c.Settings.Path == "" && !c.Settings.Generate }

// StopChecks stops the health checks of the last configuration that the next configuration does not continue with the
// same settings.
func (g *Group) StopChecks(last, next Checks) {
	if last.areOff() {
		return
	}
	continued := map[*Server]bool{}
	if next.Settings == last.Settings {
		for _, s := range next.Servers {
			continued[s] = true
		}
	} else {
		g.checkProven.Store(false)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, s := range last.Servers {
		if !continued[s] && s.stopChecks != nil {
			s.stopChecks()
			if !s.retired {
				s.noteCheck(failsPathCheck, s.failsPathCheck && s.rank == 0, false)
				s.noteCheck(failsTokenCheck, s.tokenCheck.Result.IsFailure(), false)
			}
			s.stopChecks, s.failsPathCheck = nil, false
			s.tokenCheck, s.awaitingOutput = inferenceprobe.ResultWithStatus{}, nil
			g.load.SetHung(s.port.Loads[s.rank], false)
		}
	}
}

// StartChecks starts health checks for the servers that do not have them yet. Until a check fails, the proxy trusts the
// readiness that Kubernetes reports.
func (g *Group) StartChecks(checks Checks) {
	if checks.areOff() {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, s := range checks.Servers {
		if s.stopChecks != nil {
			continue
		}
		var ctx context.Context
		ctx, s.stopChecks = context.WithCancel(context.Background())
		if checks.Settings.Path != "" && s.rank == 0 {
			go s.checkPath(ctx, checks.Settings)
		}
		if checks.Settings.Generate {
			s.tokenCheck, s.awaitingOutput = inferenceprobe.ResultWithStatus{Result: inferenceprobe.Working}, map[*Call]time.Time{}
			go s.checkToken(ctx, checks.Settings)
		}
	}
}

// awaitCheck waits until the next check is due. It reports false if the checks have been stopped.
func (s *Server) awaitCheck(ctx context.Context, interval time.Duration, first bool) bool {
	if first {
		// Delay the first check randomly, so that the proxy Pods do not all check at the same moment.
		random := s.port.Seed.For(fmt.Sprint("checks of ", s.port.Address, " rank ", s.rank))
		interval = time.Duration(random.Int64N(int64(interval)))
	}
	select {
	case <-ctx.Done():
		return false
	case <-time.After(interval):
		return true
	}
}

// checkPath periodically runs the HTTP path health check until ctx ends. The result applies to all ranks of the port.
func (s *Server) checkPath(ctx context.Context, settings balancing.HealthCheck) {
	// contrary is the number of consecutive results that contradict the current state.
	contrary := 0
	for first := true; s.awaitCheck(ctx, settings.Interval, first); first = false {
		passed, threshold := s.port.passes(ctx, settings), settings.UnhealthyThreshold
		if passed {
			threshold = settings.HealthyThreshold
		}
		s.group.mu.Lock()
		contrary++
		confirmsState := passed != s.failsPathCheck
		if confirmsState || ctx.Err() != nil {
			contrary = 0
		} else if contrary >= threshold {
			contrary = 0
			s.noteCheck(failsPathCheck, s.failsPathCheck, !passed)
			for _, rank := range s.port.servers {
				rank.failsPathCheck, rank.readySince = !passed, time.Now()
			}
		}
		s.group.mu.Unlock()
	}
}

func (p *port) passes(ctx context.Context, settings balancing.HealthCheck) bool {
	ctx, cancel := context.WithTimeout(ctx, settings.Timeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+p.Address+settings.Path, nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := p.Client.SendWithoutKey(r)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, io.LimitReader(response.Body, maxCheckBody))
	return err == nil && response.StatusCode/100 == 2
}

// checkToken periodically asks the engine for one token, until ctx ends. A policy enables this check with
// healthCheck.generate.
func (s *Server) checkToken(ctx context.Context, settings balancing.HealthCheck) {
	g, p, check := s.group, s.port, s.newTokenCheck(settings)
	for first := true; s.awaitCheck(ctx, settings.Interval, first); first = false {
		verdict := check.Next(ctx)
		g.mu.Lock()
		if ctx.Err() == nil {
			if s.tokenCheck.Result.IsFailure() && !verdict.Result.IsFailure() {
				s.readySince, s.keptWith = time.Now(), Healthy
			}
			s.noteCheck(failsTokenCheck, s.tokenCheck.Result.IsFailure(), verdict.Result.IsFailure())
			s.tokenCheck = verdict
			g.load.SetHung(p.Loads[s.rank], verdict.Result == inferenceprobe.Hung)
		}
		g.mu.Unlock()
	}
}

func (s *Server) newTokenCheck(settings balancing.HealthCheck) *inferenceprobe.Check {
	check := &inferenceprobe.Check{Settings: settings, Server: checkedServer{s}, Proven: &s.group.checkProven}
	if p := s.port; len(p.servers) > 1 {
		check.Rank = &inferenceprobe.Rank{Engine: p.Stated.Engine, Local: s.rank, Global: p.Stated.First + s.rank}
	}
	return check
}

// TokenChecks returns the latest result of the token check (healthCheck.generate) for each address. An address with
// several ranks gets their worst result.
func (g *Group) TokenChecks(servers []*Server) map[string]inferenceprobe.ResultWithStatus {
	g.mu.Lock()
	defer g.mu.Unlock()
	all := map[string]inferenceprobe.ResultWithStatus{}
	for _, s := range servers {
		if s.tokenCheck.Result.IsWorseThan(all[s.port.Address].Result) {
			all[s.port.Address] = s.tokenCheck
		}
	}
	return all
}

// IgnoresRanks tests whether the server's engine ignores the data-parallel rank that a request selects.
func (s *Server) IgnoresRanks(ctx context.Context, model string) bool {
	return inferenceprobe.IgnoresRanks(ctx, checkedServer{s}, model, s.port.Stated.Count)
}

// checkedServer implements inferenceprobe.Server.
type checkedServer struct{ *Server }

func (s checkedServer) Send(r *http.Request) (*http.Response, error) { return s.port.Client.Send(r) }

func (s checkedServer) Accepts(ctx context.Context) bool { return s.port.Client.Connect(ctx) == nil }

func (s checkedServer) HeardSince(t time.Time) bool {
	heard := time.Duration(s.lastOutput.Load())
	return heard > 0 && s.created.Add(heard).After(t)
}

func (s checkedServer) HasRequestWithoutOutput(before time.Time) bool {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	for _, began := range s.awaitingOutput {
		if began.Before(before) {
			return true
		}
	}
	return false
}
