// Package prefixsync lets the data planes of a Gateway tell each other which prompts they send to which server. With that, each of them
// picks nearly as well as a single one would.
//
// Notices are hints. No request waits for one, and they are dropped rather than queued without a limit.
//
// A new proxy Pod has missed all earlier notices, so it copies the index of a peer over the same stream (Handoff).
package prefixsync

import (
	"bytes"
	"context"
	"encoding/json"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const (
	// outboxSize is how many notices can wait to be sent.
	outboxSize = 256
	// A message takes no further notice at fullMessage. The rest of peerrelay.MaxMessage is room for the largest one.
	fullMessage = peerrelay.MaxMessage / 2
	// pause follows each message, so that a busy data plane sends few large ones.
	pause = 5 * time.Millisecond
)

// Notice says that a server has got a prompt, has computed it, or has ended its answer. A release ignores the fields of later ones.
type Notice struct {
	// Cluster is the name of the backend, and Server the ID of the load.Server.
	Cluster string `json:"cluster"`
	Server  uint64 `json:"server"`
	// ID is the same in all notices about a prompt.
	ID uint64 `json:"id"`
	// Prompt is nil if the server is done with it.
	Prompt *prefix.Prompt `json:"prompt,omitempty"`
	// TellsEnd comes with a Prompt, and promises a notice with Ended. Gangway 0.4.0 sends neither.
	TellsEnd bool `json:"tellsEnd,omitempty"`
	// Occupies takes the place of a Prompt, for a call that matters only for its slots. It also promises a notice with Ended.
	Occupies bool `json:"occupies,omitempty"`
	// Further comes with a Prompt or with Occupies, and is the number of the call's sequences after the first.
	Further int `json:"further,omitempty"`
	// Ended says that the call has ended, and Refused that the server has not computed its prompt.
	Ended   bool `json:"ended,omitempty"`
	Refused bool `json:"refused,omitempty"`
	// Response is the hash of the id under which the server stores an answer. Such a notice is about no prompt.
	Response uint64 `json:"response,omitempty"`
	// Dropped comes alone, and says that the sender has dropped earlier notices.
	Dropped bool `json:"dropped,omitempty"`
	// If Handoff is set, all other fields are empty, and the notice is not passed to the Listener.
	Handoff *handoffMessage `json:"handoff,omitempty"`
}

// Listener gets the news of the other data planes.
type Listener interface {
	Hear(Notice)
	// LosePeers says that one of them is out of reach or has dropped notices, so that their calls may end without a Notice.
	LosePeers()
}

// Stream is a peerrelay.Stream.
type Stream interface {
	Send(message []byte) error
	NextDelivery() (peerrelay.Delivery, error)
}

// Exchange sends and receives the notices of one data plane.
type Exchange struct {
	listener Listener
	outbox   chan Notice
	peers    atomic.Int64
	joined   atomic.Bool
	// hasDropped says that the others have yet to learn of a notice that did not fit into the outbox.
	hasDropped atomic.Bool

	// handoff can be nil.
	handoff *Handoff
	// changed is signaled after the Exchange has joined, gained a peer, or failed to reach the control plane.
	changed chan struct{}
	// isAwaited says that the Pod's readiness waits for the relay. isUnreachable says that the last attempt found no control plane.
	isAwaited, isUnreachable atomic.Bool
}

// NewExchange returns an Exchange that has not joined yet.
func NewExchange(l Listener) *Exchange {
	return &Exchange{listener: l, outbox: make(chan Notice, outboxSize), changed: make(chan struct{}, 1)}
}

// Peers returns the number of the other data planes that it is in touch with. The Exchange can be nil.
func (e *Exchange) Peers() int {
	if e == nil {
		return 0
	}
	return int(e.peers.Load())
}

// Joined reports whether the relay has accepted it, with or without peers. The Exchange can be nil.
func (e *Exchange) Joined() bool { return e != nil && e.joined.Load() }

// Tell sends a Notice to the others, if there are any. It never blocks. The Exchange can be nil.
func (e *Exchange) Tell(n Notice) {
	if !e.Joined() || e.Peers() == 0 {
		return
	}
	select {
	case e.outbox <- n:
	default:
		e.hasDropped.Store(true)
	}
}

// Serve uses a Stream until it fails. joined says that the relay had accepted it.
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

// clearOutbox drops the notices that a stream has not sent. They can begin calls that end while there is no stream to tell that.
func (e *Exchange) clearOutbox() {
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
	case err != nil: // One that this release cannot read is as good as lost.
	case n.Dropped:
		e.listener.LosePeers()
	case n.Handoff != nil:
		e.handoff.receive(n.Handoff)
	default:
		e.listener.Hear(n)
	}
}

func (e *Exchange) setPeers(n int) {
	if before := e.peers.Swap(int64(n)); before > int64(n) {
		e.listener.LosePeers()
	}
}

func (e *Exchange) send(ctx context.Context, stream Stream) {
	for {
		select {
		case <-ctx.Done():
			return
		case first := <-e.outbox:
			if err := stream.Send(e.messageFrom(first)); err != nil {
				return // NextDelivery returns the reason.
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// messageFrom returns a line of JSON for a Notice, and for each further one that waits and fits.
func (e *Exchange) messageFrom(n Notice) []byte {
	var message bytes.Buffer
	for lines := json.NewEncoder(&message); ; {
		_ = lines.Encode(n) // No field can fail.
		// The notices that wait are older than the dropped one, and can begin the call that it would have ended.
		if len(e.outbox) == 0 && e.hasDropped.Swap(false) {
			_ = lines.Encode(Notice{Dropped: true})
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
