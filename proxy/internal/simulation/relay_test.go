package simulation

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

// inboxSize exceeds the number of messages that a proxy Pod receives in one step.
const inboxSize = 1024

// relayDelay is how long a message takes from one proxy Pod to the others.
const relayDelay = 10 * time.Millisecond

// relayHub forwards each proxy Pod's messages to the other Pods, as the control plane's leader does.
type relayHub struct {
	mu      sync.Mutex
	inboxes []chan peerrelay.Delivery
}

func (h *relayHub) serve(ctx context.Context, stream peerrelay.Stream) error {
	if _, err := stream.Receive(); err != nil { // The first message only identifies the proxy Pod.
		return err
	}
	inbox := make(chan peerrelay.Delivery, inboxSize)
	h.mu.Lock()
	h.inboxes = append(h.inboxes, inbox)
	h.mu.Unlock()
	defer h.remove(inbox)
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case d := <-inbox:
				_ = stream.Deliver(d) // If the stream has ended, Receive reports the error.
			}
		}
	}()
	h.deliver(nil, nil)
	for {
		message, err := stream.Receive()
		if err != nil {
			return err
		}
		time.AfterFunc(relayDelay, func() { h.deliver(message, inbox) })
	}
}

func (h *relayHub) remove(inbox chan peerrelay.Delivery) {
	h.mu.Lock()
	h.inboxes = slices.DeleteFunc(h.inboxes, func(other chan peerrelay.Delivery) bool { return other == inbox })
	h.mu.Unlock()
	h.deliver(nil, nil)
}

// deliver sends a message to all proxy Pods except its sender. Like the real relay, it drops the message for a Pod
// whose inbox is full.
func (h *relayHub) deliver(message []byte, sender chan peerrelay.Delivery) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, inbox := range h.inboxes {
		if inbox != sender && len(inbox) < inboxSize {
			inbox <- peerrelay.Delivery{Peers: len(h.inboxes) - 1, Message: message}
		}
	}
}
