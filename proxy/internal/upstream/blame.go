package upstream

import (
	"slices"
	"time"
)

// An engine gives the same errors when it is broken as for some bad requests, and their wording changes. But a broken engine
// fails everybody's requests, and a bad request fails on every server. So a failure before any output is first only a doubt,
// which makes its server less attractive. It counts towards an ejection when another server has answered the same request.

// doubts are the failures of a server since its last success for which their requests can be to blame.
type doubts struct {
	count int
	// untested is the number of those whose requests no other server could get. since is the time of the first, and client the
	// sender of the last.
	untested int
	since    time.Time
	client   string
}

// doubt notes a failure of which the request can be the cause.
func (l *lease) doubt() {
	if l.judged {
		return
	}
	if !l.cluster.Model() {
		l.failed(failing)
		return
	}
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	s := l.state
	s.doubts.count++
	s.lastFailure, s.inEngine = time.Now(), s.inEngine || l.awaitsEngine
	l.judged, l.doubted = true, true
}

// blame turns this many doubts into failures of the server.
func (l *lease) blame(n int) {
	l.cluster.mu.Lock()
	l.state.doubts.count = max(0, l.state.doubts.count-n)
	l.state.streak += n - 1
	l.cluster.mu.Unlock()
	l.failed(failing)
}

// suspects are the failures of one request for which nobody has been blamed yet. Their leases occupy nothing.
type suspects []*lease

func (all *suspects) add(l *lease) {
	*all = append(*all, &lease{server: l.server, cluster: l.cluster, awaitsEngine: l.awaitsEngine, probe: l.probe})
}

// blameExcept is for a request that the server of a lease has answered.
func (all *suspects) blameExcept(answering *lease) {
	for _, l := range *all {
		if l.state != answering.state {
			l.blame(1)
		}
	}
	*all = nil
}

// judgeWithoutAnswer is for a request that goes no further. If it has failed at several servers, it is itself to blame.
func (all *suspects) judgeWithoutAnswer(client string) {
	if len(*all) != 1 {
		return
	}
	l := (*all)[0]
	if n := l.cluster.addUntested(l.state, client); n > 0 {
		l.blame(n)
		*all = nil
	}
}

// addUntested notes a doubt that no other server could settle, such as one of /v1/responses. It returns the number of these
// doubts once they cannot be the work of one client's bad requests, or else 0. The client is empty if it is not known.
func (c *Cluster) addUntested(s *state, client string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	d := &s.doubts
	failsSeveralClients := d.client != "" && d.client != client
	if d.since.IsZero() {
		d.since = time.Now()
	}
	d.untested++
	d.client = client
	succeedsElsewhere := slices.ContainsFunc(c.latest, func(other server) bool {
		return other.state.lastClient == client && other.state.lastSuccess.After(d.since)
	})
	if client != "" && !failsSeveralClients && !succeedsElsewhere {
		return 0
	}
	n := d.untested
	d.untested = 0
	return n
}
