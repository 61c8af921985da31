package prefixsync

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

// scriptedRelay is a Stream that delivers what the test sends to it. It is also the Listener of its Exchange.
type scriptedRelay struct {
	deliveries chan peerrelay.Delivery

	mu   sync.Mutex
	sent []Notice
	lost []uint64
}

// serve opens a new stream for e, which lasts until the test closes s.deliveries.
func (s *scriptedRelay) serve(t *testing.T, e *Exchange) {
	s.deliveries = make(chan peerrelay.Delivery)
	go e.Serve(t.Context(), s) //nolint:errcheck // Its error is always io.EOF.
}

// deliver returns once the Exchange has reacted to the delivery.
func (s *scriptedRelay) deliver(peers int, message string) {
	s.deliveries <- peerrelay.Delivery{Peers: peers, Message: []byte(message)}
	time.Sleep(2 * pause)
}

func (s *scriptedRelay) Send(message []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for line := range bytes.Lines(message) {
		var n Notice
		if err := json.Unmarshal(line, &n); err != nil {
			return err
		}
		s.sent = append(s.sent, n)
	}
	return nil
}

func (s *scriptedRelay) takeSent() (sent []Notice) {
	s.mu.Lock()
	defer s.mu.Unlock()
	sent, s.sent = s.sent, nil
	return sent
}

func (s *scriptedRelay) NextDelivery() (peerrelay.Delivery, error) {
	d, isOpen := <-s.deliveries
	if !isOpen {
		return d, io.EOF
	}
	return d, nil
}

func (*scriptedRelay) Hear(Notice) {}

func (s *scriptedRelay) LosePeer(from uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lost = append(s.lost, from)
}

func (s *scriptedRelay) lostPeers() []uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(slices.Values(s.lost))
}

func TestOnlyThePeersThatAreGoneAreLost(t *testing.T) {
	type step struct {
		peers   int
		message string
	}
	for name, tc := range map[string]struct {
		// Before the steps, peers 1, 3, and 5 have each announced a call.
		steps []step
		lost  []uint64
	}{
		"a Pod joins":  {[]step{{4, ""}}, nil},
		"a Pod leaves": {[]step{{2, `{"from":1,"present":true}`}, {2, `{"from":3,"present":true}`}}, []uint64{5}},
		"a Pod confirms and then leaves": {
			[]step{{2, `{"from":1,"present":true}`}, {2, `{"from":3,"present":true}`}, {1, `{"from":1,"present":true}`}}, []uint64{3, 5},
		},
		"a Pod reconnects": {
			[]step{{2, `{"from":1,"present":true}`}, {3, `{"from":7,"occupies":true}`}, {3, `{"from":3,"present":true}`}}, []uint64{5},
		},
		"a Pod drops notices": {[]step{{3, `{"from":3,"dropped":true}`}}, []uint64{3}},
		"all Pods leave":      {[]step{{2, ""}, {0, ""}}, []uint64{1, 3, 5}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				relay := &scriptedRelay{}
				relay.serve(t, NewExchange(relay))
				defer close(relay.deliveries)
				calls := []step{{3, `{"from":1,"occupies":true}`}, {3, `{"from":3,"occupies":true}`}, {3, `{"from":5,"occupies":true}`}}
				for _, s := range append(calls, tc.steps...) {
					relay.deliver(s.peers, s.message)
				}
				time.Sleep(2 * rollCallTimeout)
				if lost := relay.lostPeers(); !slices.Equal(lost, tc.lost) {
					t.Errorf("the lost peers are %v, want %v", lost, tc.lost)
				}
			})
		})
	}
}

func TestAPodConfirmsThatItIsStillConnected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		relay := &scriptedRelay{}
		e := NewExchange(relay)
		relay.serve(t, e)
		relay.deliver(2, "")
		e.Tell(Notice{Occupies: true})
		relay.deliver(3, "")
		from := relay.takeSent()[0].From
		expectSent := func(after string, want ...Notice) {
			t.Helper()
			if sent := relay.takeSent(); !slices.Equal(sent, want) {
				t.Errorf("after %s, the Pod has sent %+v, want %+v", after, sent, want)
			}
		}

		relay.deliver(2, "")
		expectSent("a departure", Notice{From: from, Present: true})

		relay.deliver(0, "")
		relay.deliver(1, "")
		expectSent("an overflow of its inbox", Notice{From: from, Present: true})

		relay.deliver(0, "")
		e.Tell(Notice{Ended: true})
		relay.deliver(2, "")
		expectSent("a call has ended during an overflow", Notice{From: from, Present: true}, Notice{From: from, Dropped: true})

		close(relay.deliveries)
		synctest.Wait()
		relay.serve(t, e)
		defer close(relay.deliveries)
		relay.deliver(2, "")
		relay.deliver(1, "")
		if sent := relay.takeSent(); len(sent) != 1 || sent[0].From == from {
			t.Errorf("after a reconnection, the Pod has sent %+v, want one notice with a sender other than %d", sent, from)
		}
	})
}
