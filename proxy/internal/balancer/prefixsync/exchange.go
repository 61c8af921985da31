// Package prefixsync lets a Gateway's proxy Pods tell each other which prompts they send to which server. With that
// information, each Pod balances load nearly as well as a single proxy would.
//
// These notices are only hints. Requests never wait for them, and they are dropped rather than queued without a limit.
//
// A new proxy Pod has missed all earlier notices, so it copies the prefix cache index of another Pod over the same
// stream (Handoff).
package prefixsync

import (
	"bytes"
	"context"
	"encoding/json"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const (
	// outboxSize is how many notices can wait to be sent.
	outboxSize = 256
	// fullMessage is the size at which no more notices are added to a message. The remainder of peerrelay.MaxMessage
	// leaves space for the largest notice.
	fullMessage = peerrelay.MaxMessage / 2
	// pause is the delay after each message, so that a busy proxy Pod batches its notices into a few large messages.
	pause = 5 * time.Millisecond
)

// Notice tells the other proxy Pods that a server has received a prompt, has processed it, or has finished its
// response. Older releases ignore the fields that newer releases add.
type Notice struct {
	// From identifies the sender, and is set by the Exchange. A Pod that reconnects counts as a new sender, because it
	// may have dropped notices while it was disconnected.
	From uint64 `json:"from,omitempty"`
	// Cluster is the name of the backend, and Server is the ID of the load.Server.
	Cluster string `json:"cluster"`
	Server  uint64 `json:"server"`
	// ID identifies the call, and is the same in all notices about its prompt.
	ID uint64 `json:"id"`
	// Prompt is set in the notice that announces a prompt. It is nil once the server has finished processing the
	// prompt.
	Prompt *prefix.Prompt `json:"prompt,omitempty"`
	// TellsEnd accompanies every Prompt. Without it, a proxy Pod of 0.9 would treat the call as ended.
	TellsEnd bool `json:"tellsEnd,omitempty"`
	// Occupies is set instead of Prompt for a call that matters only because it occupies engine slots. A notice with
	// Prompt or Occupies is followed by one in which Ended is set.
	Occupies bool `json:"occupies,omitempty"`
	// Further is the number of sequences that the call has in addition to its first. It accompanies Prompt or Occupies.
	Further int `json:"further,omitempty"`
	// Ended is true if the call has ended. Refused is true if the server did not process the call's prompt.
	Ended   bool `json:"ended,omitempty"`
	Refused bool `json:"refused,omitempty"`
	// Response is the hash of the ID under which the server has stored a response. A notice with this field does not
	// refer to a prompt.
	Response uint64 `json:"response,omitempty"`
	// Dropped is true if the sender has dropped earlier notices. It is sent in a notice of its own.
	Dropped bool `json:"dropped,omitempty"`
	// Present confirms that the sender is still connected after another Pod has left. It is sent in a notice of its own.
	Present bool `json:"present,omitempty"`
	// Handoff is a message for copying the cache index to a new Pod. If it is set, all other fields except From are
	// empty, and the notice is not passed to the Listener.
	Handoff *handoffMessage `json:"handoff,omitempty"`
}

// Listener receives the notices from the other proxy Pods.
type Listener interface {
	Hear(Notice)
	// LosePeer is called when a sender has become unreachable or has dropped notices. Its calls may then end without a
	// Notice.
	LosePeer(from uint64)
}

// Stream is the part of peerrelay.Stream that an Exchange uses to talk to the control plane's relay.
type Stream interface {
	Send(message []byte) error
	NextDelivery() (peerrelay.Delivery, error)
}

// Exchange sends one proxy Pod's notices to the other proxy Pods, and receives theirs, through a relay in the control
// plane.
type Exchange struct {
	listener Listener
	roster   roster
	outbox   chan Notice
	peers    atomic.Int64
	joined   atomic.Bool
	// hasDropped is true if Tell has dropped a notice, and the other proxy Pods have not been told yet.
	hasDropped atomic.Bool

	// handoff handles the messages that copy the cache index to a new Pod. It can be nil.
	handoff *Handoff
	// changed is signaled after the Exchange has joined, gained a peer, or failed to reach the control plane.
	changed chan struct{}
	// isAwaited is true while the Pod's readiness waits for the relay. isUnreachable is true if the last attempt could
	// not reach the control plane.
	isAwaited, isUnreachable atomic.Bool
}

// NewExchange returns an Exchange that passes received notices to l. Call Run to connect it to the relay.
func NewExchange(l Listener) *Exchange {
	return &Exchange{
		listener: l, roster: roster{listener: l, peers: map[uint64]*time.Timer{}},
		outbox: make(chan Notice, outboxSize), changed: make(chan struct{}, 1),
	}
}

// Peers returns the number of other proxy Pods that are connected to the relay. The Exchange can be nil.
func (e *Exchange) Peers() int {
	if e == nil {
		return 0
	}
	return int(e.peers.Load())
}

// Joined reports whether the relay has accepted this Exchange, whether or not there are peers. The Exchange can be nil.
func (e *Exchange) Joined() bool { return e != nil && e.joined.Load() }

// Tell sends a Notice to the other proxy Pods, if there are any. It never blocks, and drops the notice if the outbox is
// full. The Exchange can be nil.
func (e *Exchange) Tell(n Notice) {
	if !e.Joined() {
		return
	}
	if e.Peers() == 0 {
		// There may be peers all the same, because the relay also reports none after this Pod's inbox has overflowed.
		e.hasDropped.Store(true)
		return
	}
	select {
	case e.outbox <- n:
	default:
		e.hasDropped.Store(true)
	}
}

// Serve sends and receives notices over stream until the stream fails. joined is true if the relay had accepted the
// stream.
func (e *Exchange) Serve(ctx context.Context, stream Stream) (joined bool, _ error) {
	ctx, cancel := context.WithCancel(ctx)
	defer e.clearOutbox()
	defer cancel()
	defer e.joined.Store(false)
	defer e.setPeers(0)
	go e.send(ctx, stream)
	for {
		delivery, err := stream.NextDelivery()
		if err != nil {
			return e.Joined(), err
		}
		hasMorePeers := delivery.Peers > e.Peers()
		e.setPeers(delivery.Peers)
		if wasJoined := e.joined.Swap(true); !wasJoined || hasMorePeers {
			e.noteChange()
		}
		for line := range bytes.Lines(delivery.Message) {
			e.receive(line)
		}
	}
}

// clearOutbox drops the notices that a failed stream has not sent. Such a notice could announce a call that then ends
// while no stream is open, so the call's end would never be announced.
func (e *Exchange) clearOutbox() {
	e.hasDropped.Store(false) // The next stream has a new sender ID.
	for {
		select {
		case <-e.outbox:
		default:
			return
		}
	}
}

func (e *Exchange) receive(line []byte) {
	var n Notice
	err := json.Unmarshal(line, &n)
	switch {
	case err != nil: // A notice that this release cannot parse is treated as lost.
	case n.Dropped:
		e.roster.remove(n.From)
	case n.Present:
		e.roster.confirm(n.From)
	case n.Handoff != nil:
		e.handoff.receive(n.Handoff)
	default:
		e.listener.Hear(n)
		// Add the sender after Hear, so that a concurrent removal cannot leave a call whose sender is not in the roster.
		e.roster.add(n.From)
	}
}

func (e *Exchange) setPeers(n int) {
	switch before := e.peers.Swap(int64(n)); {
	case n == 0:
		e.roster.removeAll()
	case before == 0:
		// If this Pod's inbox has overflowed, it may have missed the departure of another Pod.
		e.Tell(Notice{Present: true})
	case before > int64(n):
		e.roster.callRoll()
		e.Tell(Notice{Present: true})
	}
}

func (e *Exchange) send(ctx context.Context, stream Stream) {
	from := rand.Uint64() | 1
	for {
		select {
		case <-ctx.Done():
			return
		case first := <-e.outbox:
			if err := stream.Send(e.message(from, first)); err != nil {
				return // NextDelivery returns the reason for the failure.
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// message builds a message from n and as many waiting notices as fit, with one line of JSON for each.
func (e *Exchange) message(from uint64, n Notice) []byte {
	var message bytes.Buffer
	for lines := json.NewEncoder(&message); ; {
		n.From = from
		_ = lines.Encode(n) // Encoding a Notice cannot fail.
		// Report a dropped notice only when the outbox is empty. The notices in the outbox are older, and one of them
		// could announce the start of a call whose end was in the dropped notice.
		if len(e.outbox) == 0 && e.hasDropped.Swap(false) {
			_ = lines.Encode(Notice{From: from, Dropped: true})
		}
		if message.Len() >= fullMessage {
			return message.Bytes()
		}
		select {
		case n = <-e.outbox:
		default:
			return message.Bytes()
		}
	}
}
