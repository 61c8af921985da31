package health

import (
	"sync"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// Reason names the cause of a server's ejection in logs, metric labels and the admin API.
type Reason string

const (
	failsPathCheck  Reason = "path_check"
	failsTokenCheck Reason = "token_check"
)

var failureReasons = [...]Reason{Failing: "failing", Silent: "silent", Unavailable: "unavailable", Lost: "lost"}

// Reason returns why the server is ejected or which health check it fails, or "" if neither applies. The caller holds
// the mutex.
func (s *Server) Reason() Reason {
	switch {
	case s.ejectedFor != Healthy:
		return failureReasons[s.ejectedFor]
	case s.failsPathCheck:
		return failsPathCheck
	case s.tokenCheck.Result.IsFailure():
		return failsTokenCheck
	}
	return ""
}

// maxUnwritten limits the lines that are queued while the log is blocked. Further lines are dropped.
const maxUnwritten = 1000

// Journal logs each ejection and return of a server, and counts the ejections in metrics. With a nil Journal, nothing
// is recorded.
type Journal struct {
	// Log receives the lines about ejections and returns. It must be set before the Journal is used.
	Log logr.Logger

	ejections prometheus.Counter
	reasons   *prometheus.CounterVec

	mu sync.Mutex
	// unwritten queues the log lines, starting with the line that is being written. Lines are written asynchronously
	// because they are produced under a Group's mutex, which must not be held while a log blocks.
	unwritten []func()
}

// NewJournal returns a Journal, and registers its metrics unless registry is nil.
func NewJournal(registry prometheus.Registerer) *Journal {
	j := &Journal{
		ejections: promauto.With(registry).NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_upstream_ejections_total",
			Help: "Number of times a server was temporarily ejected because it was unreachable or returned consecutive errors.",
		}),
		reasons: promauto.With(registry).NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_upstream_ejection_reasons_total",
			Help: "Number of times a server or rank was ejected or began failing a health check, by reason: `failing`, `silent`, " +
				"`unavailable`, `lost`, `path_check`, or `token_check`.",
		}, []string{"reason"}),
	}
	for _, reason := range append([]Reason{failsPathCheck, failsTokenCheck}, failureReasons[Failing:]...) {
		j.reasons.WithLabelValues(string(reason))
	}
	return j
}

// noteEjection logs and counts that the server is avoided from now on. The caller holds the mutex.
func (s *Server) noteEjection(reason Reason, details ...any) {
	if j := s.group.config.Journal; j != nil {
		j.reasons.WithLabelValues(string(reason)).Inc()
		j.write("A server is ejected", s, reason, details)
	}
}

// noteReturn logs that the server is no longer ejected for the given reason. The caller holds the mutex.
func (s *Server) noteReturn(reason Reason, because string) {
	if j := s.group.config.Journal; j != nil {
		j.write("A server returns", s, reason, []any{"because", because})
	}
}

// noteCheck logs an ejection or a return if the result of a health check has changed. The caller holds the mutex.
func (s *Server) noteCheck(check Reason, failedBefore, fails bool) {
	switch {
	case fails && !failedBefore:
		s.noteEjection(check)
	case failedBefore && !fails:
		s.noteReturn(check, "it no longer fails the check")
	}
}

func (j *Journal) write(message string, s *Server, reason Reason, details []any) {
	if !j.Log.Enabled() {
		return
	}
	values := []any{"backend", s.group.config.Name, "server", s.port.Address, "reason", string(reason)}
	if len(s.port.servers) > 1 {
		values = append(values, "rank", s.port.Stated.First+s.rank)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if len(j.unwritten) == 0 {
		go j.writeAll()
	}
	if len(j.unwritten) < maxUnwritten {
		j.unwritten = append(j.unwritten, func() { j.Log.Info(message, append(values, details...)...) })
	}
}

func (j *Journal) writeAll() {
	j.mu.Lock()
	defer j.mu.Unlock()
	for len(j.unwritten) > 0 {
		writeLine := j.unwritten[0]
		j.mu.Unlock()
		writeLine()
		j.mu.Lock()
		j.unwritten = j.unwritten[1:]
	}
}
