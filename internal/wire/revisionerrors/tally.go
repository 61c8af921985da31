package revisionerrors

import (
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/cespare/xxhash/v2"
)

const (
	// Window is how long a request counts toward the evidence.
	Window = 10 * time.Minute
	// periodLength is the length of the time buckets in which requests are counted, and in which they expire from the
	// Window.
	periodLength = 20 * time.Second
	// maxTracked limits how many senders, and how many (server, kind) pairs, a period tracks. Half of the entries are reserved for failures.
	maxTracked = 1024
)

// Request contains the attributes by which the analysis groups requests.
type Request struct {
	// Client is the client's name or address.
	Client string
	// Conversation is an ID that is shared by the requests that affinity keeps on one server, or 0.
	Conversation uint64
	// Kind is the same for the requests that exercise the same features of an engine.
	Kind string
}

// Observation is an event of one request, such as an attempt or a failure, that is added to a Tally.
type Observation struct {
	Comparison string
	Request
	// Sample is added to the totals, and to the counts of the request's client and conversation.
	Sample
	// Servers lists the new revision's servers that handled the request. OnServers is added to the counts of each of
	// these servers.
	OnServers Counts
	Servers   []ServerID
	// Status, ClientName and RequestID are set for a request that failed on the new revision and succeeded on the old
	// revision. They become examples in the Evidence.
	Status                int
	ClientName, RequestID string
}

func (r *Request) senders() [2]SenderID {
	client := uint32(xxhash.Sum64String(r.Client))
	conversation := uint32(xxhash.Sum64String(r.Kind + strconv.FormatUint(r.Conversation, 16)))
	return [2]SenderID{{Client: client}, {Client: client, Conversation: max(1, conversation)}}
}

// Tally collects one proxy Pod's Evidence for one backend. It counts nothing until Follow is called. It is safe for
// concurrent use.
type Tally struct {
	mu         sync.Mutex
	comparison string
	// periods contains the time buckets within the Window, oldest first.
	periods  []period
	reported *Evidence
	retests  retests
}

type period struct {
	began   time.Time
	totals  Evidence
	senders map[SenderID]Sample
	servers map[serverAndKind]Counts
}

type serverAndKind struct {
	server ServerID
	kind   string
}

func (p *period) add(o *Observation) {
	p.totals.addTotals(&Evidence{
		New: o.New, Old: o.Old, Statuses: []int32{int32(o.Status)}, Clients: []string{o.ClientName}, RequestIDs: []string{o.RequestID},
	})
	for _, id := range o.senders() {
		if o.Sample != (Sample{}) && canTrack(p.senders, id, o.failures() > 0) {
			p.senders[id] = p.senders[id].plus(o.Sample)
		}
	}
	for _, server := range o.Servers {
		if key := (serverAndKind{server, o.Kind}); canTrack(p.servers, key, o.OnServers.Contradictions > 0) {
			p.servers[key] = p.servers[key].plus(o.OnServers)
		}
	}
}

func canTrack[K comparable, V any](tracked map[K]V, key K, isFailure bool) bool {
	_, isTracked := tracked[key]
	return isTracked || len(tracked) < maxTracked/2 || isFailure && len(tracked) < maxTracked
}

// Follow selects the comparison for which the Tally collects evidence, and discards the evidence for any other
// comparison. If comparison is empty, the Tally counts nothing.
func (t *Tally) Follow(comparison string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if comparison != t.comparison {
		t.comparison, t.periods, t.reported, t.retests = comparison, nil, nil, retests{}
	}
}

// Add records an observation, unless the observation belongs to a comparison that has ended.
func (t *Tally) Add(o *Observation, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if o.Comparison != t.comparison || t.comparison == "" {
		return
	}
	if len(t.periods) == 0 || now.Sub(t.periods[len(t.periods)-1].began) >= periodLength {
		t.expire(now)
		t.periods = append(t.periods, period{began: now, senders: map[SenderID]Sample{}, servers: map[serverAndKind]Counts{}})
	}
	t.periods[len(t.periods)-1].add(o)
	t.retests.note(o, now)
}

func (t *Tally) expire(now time.Time) {
	t.periods = slices.DeleteFunc(t.periods, func(p period) bool { return now.Sub(p.began) > Window })
}

// Report returns the Evidence to send to the control plane. The result changes rarely, because every change causes a
// write to the API server. It is nil while no request has failed on one Pod and then succeeded on another. It is
// updated only when a count has changed by more than a tenth.
//
// Such a failure also starts a report if it happened on the old revision. Otherwise the sum over the proxy Pods would
// include only the Pods in which the new revision has had bad luck.
func (t *Tally) Report(now time.Time) *Evidence {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.expire(now)
	sum := Evidence{Comparison: t.comparison}
	for i := range slices.Backward(t.periods) {
		sum.addTotals(&t.periods[i].totals)
	}
	switch {
	case sum.New.Contradictions+sum.Old.Contradictions == 0:
		t.reported = nil
	case t.reported == nil, !sum.New.isNear(t.reported.New), !sum.Old.isNear(t.reported.Old):
		sum.Senders, sum.Servers = t.failingSenders(), t.serversOfFailingKinds()
		t.reported = new(sum)
	}
	return t.reported
}

func (t *Tally) failingSenders() []Sender {
	senders := map[SenderID]Sample{}
	for _, p := range t.periods {
		for id, sample := range p.senders {
			senders[id] = senders[id].plus(sample)
		}
	}
	maps.DeleteFunc(senders, func(_ SenderID, s Sample) bool { return s.failures() == 0 })
	return worstSenders(senders)
}

func (t *Tally) serversOfFailingKinds() []Server {
	hasFailed, servers := map[string]bool{}, map[ServerID]Counts{}
	for _, p := range t.periods {
		for key, counts := range p.servers {
			hasFailed[key.kind] = hasFailed[key.kind] || counts.Contradictions > 0
		}
	}
	for _, p := range t.periods {
		for key, counts := range p.servers {
			if hasFailed[key.kind] {
				servers[key.server] = servers[key.server].plus(counts)
			}
		}
	}
	return worstServers(servers)
}

func (c Counts) isNear(other Counts) bool {
	areNear := func(a, b int) bool { return 10*max(a-b, b-a) <= b }
	return areNear(c.Requests, other.Requests) && areNear(c.Contradictions, other.Contradictions)
}
