package health

import (
	"slices"
	"time"
)

// An engine gives the same errors when it is broken as for some bad requests, and their wording changes. But a broken engine
// fails everybody's requests, and a bad request fails on every server. So a failure before any output is first only a doubt,
// which makes its server less attractive. It counts towards an ejection when another server has answered the same request.

// serverUnattributedFailures are a server's unattributed failures since its last success.
type serverUnattributedFailures struct {
	count int
	// untested is the number of doubts whose requests no other server could get. since is the time of the first such doubt, and
	// client has sent the request of the last.
	untested int
	since    time.Time
	client   string
}

// doubt notes a failure of which the request can be the cause.
func (c *Call) doubt() {
	if c.judged {
		return
	}
	s := c.server
	if !s.group.isModel {
		c.fail(Failing)
		return
	}
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.doubts.count++
	s.lastFailure, s.inEngine = time.Now(), s.inEngine || c.awaitsEngine
	c.judged, c.doubted = true, true
}

// blame turns n doubts into failures of the server.
func (c *Call) blame(n int) {
	s := c.server
	s.group.mu.Lock()
	s.doubts.count = max(0, s.doubts.count-n)
	s.streak += n - 1
	s.group.mu.Unlock()
	c.fail(Failing)
}

// UnattributedFailures are the failures of one request for which nobody has been blamed yet.
type UnattributedFailures []*Call

// Add keeps a failed call until another server has had the request.
func (all *UnattributedFailures) Add(c *Call) {
	*all = append(*all, &Call{server: c.server, client: c.client, draining: c.draining, awaitsEngine: c.awaitsEngine, isProbe: c.isProbe})
}

// BlameExcept is for a request that a server has answered. The other servers are to blame for their failures.
func (all *UnattributedFailures) BlameExcept(answering *Server) {
	for _, c := range *all {
		if c.server != answering {
			c.blame(1)
		}
	}
	*all = nil
}

// AttributeWithoutResponse is for a request that goes no further. If it has failed at several servers, the request is to blame. The
// client is empty if it is not known.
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

// addUntested notes a doubt that no other server could settle, as after a request with side effects. It returns the number of
// these doubts once they cannot be the work of one client's bad requests, or else 0.
func (s *Server) addUntested(client string) int {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	d := &s.doubts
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
