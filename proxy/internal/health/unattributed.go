package health

import (
	"slices"
	"time"
)

// An engine returns the same errors when it is broken as it does for some bad requests, and the wording of these errors
// changes. But a broken engine fails every client's requests, whereas a bad request fails on every server. So a failure
// before any output is unattributed at first, and only makes the load balancer prefer other servers. It counts toward
// an ejection once another server has served the same request.

// serverUnattributedFailures counts a server's failures since its last success that have not been blamed on the server
// or the request yet.
type serverUnattributedFailures struct {
	count int
	// untested is the number of these failures whose requests could not be retried on another server. The since field
	// is the time of the first such failure, and the client field is the client whose request had the latest one.
	untested int
	since    time.Time
	client   string
}

// failUnattributed records a failure that the request itself may have caused. For a backend that is not a model, the
// failure counts against the server immediately.
func (c *Call) failUnattributed() {
	if c.hasVerdict {
		return
	}
	s := c.server
	if !s.group.isModel {
		c.fail(Failing)
		return
	}
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.unattributed.count++
	s.lastFailure, s.failedInEngine = time.Now(), s.failedInEngine || c.awaitsEngine
	c.hasVerdict, c.isUnattributed = true, true
}

// blame turns n unattributed failures into failures that count toward the server's ejection.
func (c *Call) blame(n int) {
	s := c.server
	s.group.mu.Lock()
	s.unattributed.count = max(0, s.unattributed.count-n)
	s.streak += n - 1
	s.group.mu.Unlock()
	c.fail(Failing)
}

// UnattributedFailures holds one request's failed calls that have not been blamed on the server or the request yet.
type UnattributedFailures []*Call

// Add remembers a failed call until a retry on another server shows whether the server or the request is to blame.
func (all *UnattributedFailures) Add(c *Call) {
	*all = append(*all, &Call{server: c.server, client: c.client, draining: c.draining, awaitsEngine: c.awaitsEngine, isProbe: c.isProbe})
}

// BlameExcept is called when a server has served the request, which shows that the request is valid. It counts the
// request's earlier failures against all other servers.
func (all *UnattributedFailures) BlameExcept(responding *Server) {
	for _, c := range *all {
		if c.server != responding {
			c.blame(1)
		}
	}
	*all = nil
}

// AttributeWithoutResponse is called when a failed request will not be retried again. If the request failed on several
// servers, the request is to blame. A single failure may count against its server (see addUntested). client is empty if
// the client is unknown.
func (all *UnattributedFailures) AttributeWithoutResponse(client string) {
	if len(*all) != 1 {
		return
	}
	c := (*all)[0]
	if n := c.server.addUntested(client); n > 0 {
		c.blame(n)
		*all = nil
	}
}

// addUntested records an unattributed failure whose request could not be retried on another server, for example because
// of side effects. It returns 0 while one client's bad requests could still explain all such failures. Once they
// cannot, or if the client is unknown, it returns the number of these failures.
func (s *Server) addUntested(client string) int {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	d := &s.unattributed
	failsSeveralClients := d.client != "" && d.client != client
	if d.since.IsZero() {
		d.since = time.Now()
	}
	d.untested++
	d.client = client
	succeedsElsewhere := slices.ContainsFunc(s.group.config.Servers, func(other ConfiguredServer) bool {
		return other.lastClient == client && other.lastSuccess.After(d.since)
	})
	if client != "" && !failsSeveralClients && !succeedsElsewhere {
		return 0
	}
	n := d.untested
	d.untested = 0
	return n
}
