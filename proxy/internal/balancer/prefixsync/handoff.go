package prefixsync

import (
	"encoding/base64"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

// In a handoff, a new proxy Pod copies a peer's index of cached prefixes:
//
//  1. The new Pod asks for offers, and each peer responds with the time at which its index begins.
//  2. The new Pod requests the segments of its own servers from the peer with the oldest index, one response at a time.
//
// The peer keeps no state. Only one response is in flight for each new Pod, so a handoff does not flood the relay, which delivers
// every message to all Pods. The messages are notices without a Cluster.

const (
	// handoffVersion identifies the format of the messages and segments. A Pod ignores other versions.
	handoffVersion = 1
	// maxServers is the maximum number of servers in one handoff request.
	maxServers = 32
	// maxResponse limits the JSON size of the segments in a response, so that the response fits into a message that is
	// almost full.
	maxResponse = peerrelay.MaxMessage - fullMessage - 1<<10
	// segmentOverhead is an upper bound on the JSON size of a Segment without its Data.
	segmentOverhead = 96
	// maxOffers is how many handoff responses can wait for the new Pod to read them.
	maxOffers = 64
)

// Server identifies a server, or one data-parallel rank, in all proxy Pods.
type Server struct {
	Cluster string `json:"cluster"`
	ID      uint64 `json:"id"`
}

// Segment is one part of a server's prefix cache index, as it is sent in a handoff.
type Segment struct {
	// Data is an encoded prefix.Segment.
	Data []byte `json:"data"`
	// Output is the number of tokens that the engine had generated when it was last polled. A lower number reveals a restart.
	Output float64 `json:"output,omitempty"`
	// Speed is how many bytes of prompts the server processes per second, or 0 if the sender has not measured that.
	Speed int64 `json:"speed,omitempty"`
}

// Index is a proxy Pod's index of the prefixes that its servers have cached.
type Index interface {
	// Servers returns the servers whose caches affect load balancing.
	Servers() []Server
	// Export returns one segment of a server's index. It returns false if the server is unknown or has no segment with
	// that number.
	Export(server Server, number int) (Segment, bool)
	// Import merges a segment into a server's index, and returns the number of prefixes in the segment. It changes
	// nothing if it returns an error.
	Import(Server, Segment) (prefixes int, _ error)
}

// handoffMessage is a request or a response in a handoff. A request without Servers asks all peers to offer their
// indexes.
type handoffMessage struct {
	Version int `json:"version"`
	// From and To are the IDs of the sending and the receiving Handoff. To is 0 in a request for offers, which goes to
	// all peers.
	From uint64 `json:"from"`
	To   uint64 `json:"to,omitempty"`
	// Number matches responses to their request.
	Number     int  `json:"number"`
	IsResponse bool `json:"isResponse,omitempty"`

	// Since is set in an offer. It is the time at which the sender's index begins, in Unix nanoseconds.
	Since int64 `json:"since,omitempty"`
	// Servers lists the servers whose segments are requested. First is the number of the segment at which to start for
	// the first server.
	Servers []Server `json:"servers,omitempty"`
	First   int      `json:"first,omitempty"`
	// Segments holds consecutive segments for each server that the response covers. Complete is the number of those servers, counted
	// from the first, that have no segments left to send.
	Segments [][]Segment `json:"segments,omitempty"`
	Complete int         `json:"complete,omitempty"`
}

// Handoff offers an Index to new proxy Pods, and fills that Index when this Pod is new.
type Handoff struct {
	exchange *Exchange
	index    Index
	id       uint64
	// since is when the index began. It is this Pod's start time until a handoff replaces it with the peer's value.
	since     atomic.Int64
	responses chan *handoffMessage
	results   *prometheus.CounterVec
	// requests is the number of the last request. It belongs to the goroutine that Inherit starts.
	requests int
}

// NewHandoff returns a Handoff for index, and attaches it to e. It must be called before the Exchange runs. The
// registry can be nil.
func NewHandoff(e *Exchange, index Index, registry prometheus.Registerer) *Handoff {
	h := &Handoff{exchange: e, index: index, id: rand.Uint64() | 1, responses: make(chan *handoffMessage, maxOffers)}
	h.since.Store(time.Now().UnixNano())
	h.results = promauto.With(registry).NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_prefix_cache_handoffs_total",
		Help: "Number of attempts to copy the prefix cache index from another proxy Pod at startup. The `result` label is " +
			"`complete`, `incomplete`, `not_offered`, `not_needed`, `no_peers`, or `no_control_plane`.",
	}, []string{"result"})
	for _, r := range []result{complete, incomplete, notOffered, notNeeded, noPeers, noControlPlane} {
		h.results.WithLabelValues(string(r))
	}
	e.handoff = h
	return h
}

func (h *Handoff) send(m *handoffMessage) {
	m.Version, m.From = handoffVersion, h.id
	h.exchange.Tell(Notice{Handoff: m})
}

// receive responds to a handoff request, or passes a response to the waiting transfer. It never blocks, because that
// would delay the notices from all peers. The Handoff can be nil.
func (h *Handoff) receive(m *handoffMessage) {
	switch {
	case h == nil, m.Version != handoffVersion, m.To != 0 && m.To != h.id:
	case m.IsResponse:
		select {
		case h.responses <- m:
		default:
		}
	case len(m.Servers) == 0:
		h.send(&handoffMessage{To: m.From, Number: m.Number, IsResponse: true, Since: h.since.Load()})
	default:
		h.send(h.respondTo(m))
	}
}

// respondTo returns as many of the requested segments as fit into one response.
func (h *Handoff) respondTo(request *handoffMessage) *handoffMessage {
	response := &handoffMessage{To: request.From, Number: request.Number, IsResponse: true}
	size, number := 0, request.First
	for i, server := range request.Servers[:min(len(request.Servers), maxServers)] {
		response.Segments = append(response.Segments, nil)
		for ; ; number++ {
			segment, exists := h.index.Export(server, number)
			if !exists {
				break
			}
			if size += base64.StdEncoding.EncodedLen(len(segment.Data)) + segmentOverhead; size > maxResponse {
				return response
			}
			response.Segments[i] = append(response.Segments[i], segment)
		}
		response.Complete, number = i+1, 0
	}
	return response
}
