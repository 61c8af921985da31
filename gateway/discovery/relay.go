package discovery

import (
	"context"
	"slices"
	"sync"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

// inboxSize is how many relayed messages can be queued for one proxy Pod. If a slow Pod's inbox is full, the queued
// messages are all dropped, so that it does not delay other Pods.
const inboxSize = 32

// handleRelay forwards a proxy Pod's messages to the other proxy Pods of the same Gateway.
func (s *Server) handleRelay(ctx context.Context, stream peerrelay.Stream) error {
	if !s.isLeader() {
		return status.Error(codes.FailedPrecondition, "this control plane replica is not the leader; connect to another replica")
	}
	return s.untilStopped(func() error {
		node, err := stream.Receive()
		if err != nil {
			return err
		}
		gateway, err := identify(ctx, string(node))
		if err != nil {
			return s.rejectReport(string(node), err)
		}
		own := s.inboxes.add(gateway)
		defer s.inboxes.remove(gateway, own)
		go own.deliverTo(stream)
		for {
			message, err := stream.Receive()
			if err != nil {
				return disconnected(err)
			}
			if len(message) > peerrelay.MaxMessage {
				return s.rejectReport(string(node), invalid("a message for other proxy Pods is %d bytes long; send at most %d", len(message), peerrelay.MaxMessage))
			}
			s.inboxes.pass(gateway, own, message)
		}
	})
}

func (s *Server) isLeader() bool {
	select {
	case <-s.Elected:
		return true
	default:
		return s.Elected == nil
	}
}

// inbox is the queue of relayed messages that are waiting to be sent to one proxy Pod.
type inbox chan peerrelay.Delivery

func (in inbox) deliverTo(stream peerrelay.Stream) {
	for d := range in {
		if err := stream.Deliver(d); err != nil {
			return
		}
	}
}

// put queues a delivery, and first drops all queued deliveries if the inbox is full. It never blocks, provided that
// only one goroutine calls it at a time.
func (in inbox) put(d peerrelay.Delivery) {
	if len(in) == cap(in) {
		in.clear()
		// The dropped deliveries may have announced that requests through other proxy Pods have ended. Reporting zero
		// peers makes this Pod forget its peers' open requests.
		in <- peerrelay.Delivery{Peers: 0}
	}
	in <- d
}

func (in inbox) clear() {
	for {
		select {
		case <-in:
		default:
			return
		}
	}
}

// inboxes contains the inbox of every proxy Pod that has joined the relay. The zero value is empty and ready to use.
type inboxes struct {
	mu        sync.Mutex
	byGateway map[types.NamespacedName][]inbox
}

func (all *inboxes) add(gateway types.NamespacedName) inbox {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byGateway == nil {
		all.byGateway = map[types.NamespacedName][]inbox{}
	}
	added := make(inbox, inboxSize)
	all.byGateway[gateway] = append(all.byGateway[gateway], added)
	broadcast(all.byGateway[gateway], nil, nil)
	return added
}

func (all *inboxes) remove(gateway types.NamespacedName, removed inbox) {
	all.mu.Lock()
	defer all.mu.Unlock()
	close(removed)
	left := slices.DeleteFunc(all.byGateway[gateway], func(in inbox) bool { return in == removed })
	all.byGateway[gateway] = left
	if len(left) == 0 {
		delete(all.byGateway, gateway)
	}
	broadcast(left, nil, nil)
}

func (all *inboxes) pass(gateway types.NamespacedName, sender inbox, message []byte) {
	all.mu.Lock()
	defer all.mu.Unlock()
	broadcast(all.byGateway[gateway], sender, message)
}

// broadcast queues a message in every inbox except the sender's. With a nil sender and message, it only tells each
// proxy Pod how many peers it has.
func broadcast(members []inbox, sender inbox, message []byte) {
	for _, in := range members {
		if in != sender {
			in.put(peerrelay.Delivery{Peers: len(members) - 1, Message: message})
		}
	}
}
