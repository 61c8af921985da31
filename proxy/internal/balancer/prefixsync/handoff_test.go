package prefixsync

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"google.golang.org/grpc"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// largestSegment is the size of an encoded prefix.Segment with a full table.
const largestSegment = 22_000

// memoryIndex has the segments of each server, as they were imported.
type memoryIndex struct {
	mu       sync.Mutex
	servers  []Server
	segments map[Server]map[byte][]byte
	// onExport can be nil.
	onExport func()
}

func newIndex(servers, segments int) *memoryIndex {
	x := &memoryIndex{segments: map[Server]map[byte][]byte{}}
	for i := range servers {
		s := Server{Cluster: fmt.Sprint("model-", i/2), ID: uint64(i)}
		x.servers, x.segments[s] = append(x.servers, s), map[byte][]byte{}
		for number := range byte(segments) {
			// The sizes vary, so that responses end within a server and between servers.
			x.segments[s][number] = bytes.Repeat([]byte{number}, largestSegment>>(i%5))
		}
	}
	return x
}

func (x *memoryIndex) Servers() []Server { return x.servers }

func (x *memoryIndex) Export(s Server, number int) (Segment, bool) {
	if x.onExport != nil {
		x.onExport()
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	data, exists := x.segments[s][byte(number)]
	return Segment{Data: data}, exists
}

func (x *memoryIndex) Import(s Server, segment Segment) (int, error) {
	if len(segment.Data) == 0 {
		return 0, errors.New("the segment is empty")
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.segments[s][segment.Data[0]] = segment.Data
	return 1, nil
}

func (x *memoryIndex) equals(other *memoryIndex) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return reflect.DeepEqual(x.segments, other.segments)
}

// hub is an in-memory relay that works with synctest's clock.
type hub struct {
	t    *testing.T
	mu   sync.Mutex
	pods []*pod
}

// pod is a Handoff with its Stream.
type pod struct {
	*Handoff
	*listener
	hub   *hub
	inbox chan peerrelay.Delivery
	// lost is the number of this Pod's next messages that the relay drops.
	lost atomic.Int64
}

// start returns a Pod that is younger than all others, and has not joined yet.
func (h *hub) start(index Index) *pod {
	time.Sleep(time.Second)
	p := &pod{hub: h, listener: &listener{heard: make(chan Notice, 1)}, inbox: make(chan peerrelay.Delivery, 32)}
	p.Handoff = NewHandoff(NewExchange(p.listener), index, nil)
	return p
}

func (p *pod) join() *pod {
	p.hub.mu.Lock()
	p.hub.pods = append(p.hub.pods, p)
	p.hub.mu.Unlock()
	go p.exchange.Serve(p.hub.t.Context(), p) //nolint:errcheck // It ends with the test.
	p.hub.broadcast(nil, nil)
	return p
}

func (h *hub) broadcast(sender *pod, message []byte) {
	h.mu.Lock()
	pods := slices.Clone(h.pods)
	h.mu.Unlock()
	for _, p := range pods {
		if p != sender {
			p.inbox <- peerrelay.Delivery{Peers: len(pods) - 1, Message: message}
		}
	}
}

func (p *pod) Send(message []byte) error {
	if len(message) > peerrelay.MaxMessage {
		p.hub.t.Errorf("a message has %d bytes, so the relay would disconnect its sender", len(message))
	}
	if p.lost.Add(-1) < 0 {
		p.lost.Store(0)
		p.hub.broadcast(p, message)
	}
	return nil
}

func (p *pod) NextDelivery() (peerrelay.Delivery, error) {
	select {
	case d := <-p.inbox:
		return d, nil
	case <-p.hub.t.Context().Done():
		return peerrelay.Delivery{}, p.hub.t.Context().Err()
	}
}

// inherit returns the simulated time until the Pod is Ready.
func (p *pod) inherit() time.Duration {
	began := time.Now()
	p.Inherit(p.hub.t.Context(), logr.Discard())
	return time.Since(began)
}

func (h *Handoff) expectResults(t *testing.T, want ...result) {
	t.Helper()
	got := map[result]bool{}
	for _, r := range []result{complete, incomplete, notOffered, notNeeded, noPeers, noControlPlane} {
		if testutil.ToFloat64(h.results.WithLabelValues(string(r))) > 0 {
			got[r] = true
		}
	}
	if sorted := slices.Sorted(maps.Keys(got)); !slices.Equal(sorted, want) {
		t.Errorf("the results are %q, want %q", sorted, want)
	}
}

func withHub(t *testing.T, test func(*testing.T, *hub)) {
	synctest.Test(t, func(t *testing.T) { test(t, &hub{t: t}) })
}

func TestEachNewPodCopiesTheIndexBeforeItIsReady(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		full := newIndex(70, 3)
		old := h.start(full).join()
		for range 2 {
			index := newIndex(70, 0)
			p := h.start(index).join()
			p.inherit()
			p.expectResults(t, complete)
			if !index.equals(full) || len(old.heard) > 0 || old.losses.Load() > 0 {
				t.Errorf("the copy is equal: %t; the peer has heard %d notices and %d losses", index.equals(full), len(old.heard), old.losses.Load())
			}
			old.lost.Store(1 << 30) // The second new Pod can only copy from the first.
		}
	})
}

func TestPodsThatStartTogetherCopyFromTheOldPod(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		full := newIndex(8, 2)
		old := h.start(full)
		var all sync.WaitGroup
		var pods []*pod
		for range 6 {
			pods = append(pods, h.start(newIndex(8, 0)).join())
		}
		old.join()
		synctest.Wait()
		for _, p := range pods {
			all.Go(func() {
				if p.inherit(); !p.index.(*memoryIndex).equals(full) {
					t.Error("a Pod is Ready without the index")
				}
			})
		}
		all.Wait()
	})
}

func TestAPodWithNothingToCopyIsNotDelayed(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		first, withoutModels := h.start(newIndex(2, 0)).join(), h.start(newIndex(0, 0))
		if delay := first.inherit() + withoutModels.inherit(); delay > 0 {
			t.Errorf("the delay is %v", delay)
		}
		first.expectResults(t, noPeers)
		withoutModels.expectResults(t, notNeeded)
	})
}

func TestAPodCopiesFromAPeerThatReconnectsLater(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		full, index := newIndex(4, 2), newIndex(4, 0)
		old, p := h.start(full), h.start(index).join()
		p.inherit()
		time.Sleep(maxRetry)
		old.join()
		time.Sleep(responseTimeout)
		p.expectResults(t, complete, noPeers)
		if !index.equals(full) {
			t.Error("the index is not copied")
		}
	})
}

func TestAFailingPeerDelaysAPodOnlyBriefly(t *testing.T) {
	for name, tc := range map[string]struct {
		disturb func(old *pod, index *memoryIndex)
		want    result
		delay   time.Duration
	}{
		"it does not offer":   {func(old *pod, _ *memoryIndex) { old.exchange.handoff = nil }, notOffered, responseTimeout},
		"it hangs":            {func(old *pod, x *memoryIndex) { x.onExport = func() { old.lost.Store(1 << 30) } }, incomplete, maxAttempts * responseTimeout},
		"a response is lost":  {func(old *pod, x *memoryIndex) { x.onExport = sync.OnceFunc(func() { old.lost.Store(1) }) }, complete, responseTimeout},
		"a segment is broken": {func(_ *pod, x *memoryIndex) { x.segments[x.servers[1]][0] = nil }, incomplete, 0},
		"it has too many segments": {
			func(_ *pod, x *memoryIndex) { x.segments = newIndex(1, prefix.MaxSegments+1).segments }, incomplete, 0,
		},
	} {
		t.Run(name, func(t *testing.T) {
			withHub(t, func(t *testing.T, h *hub) {
				full := newIndex(4, 2)
				old := h.start(full)
				tc.disturb(old, full)
				old.join()
				p := h.start(newIndex(4, 0)).join()
				if delay := p.inherit().Truncate(responseTimeout); delay != tc.delay {
					t.Errorf("the delay is %v, want %v", delay, tc.delay)
				}
				p.expectResults(t, tc.want)
			})
		})
	}
}

func TestAnotherPeerTakesOverFromOneThatTerminates(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		full, index, exports := newIndex(8, 3), newIndex(8, 0), 0
		terminating := h.start(full)
		full.onExport = func() {
			if exports++; exports == 9 {
				terminating.lost.Store(1 << 30)
			}
		}
		terminating.join()
		h.start(newIndex(8, 3)).join()
		p := h.start(index).join()
		p.inherit()
		p.expectResults(t, complete)
		if !index.equals(full) || exports < 9 {
			t.Errorf("after %d exports of the first peer, the copy is equal: %t", exports, index.equals(full))
		}
	})
}

func TestALongHandoffContinuesAfterThePodIsReady(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		full, index := newIndex(40, 2), newIndex(40, 0)
		full.onExport = func() { time.Sleep(responseTimeout / 20) }
		h.start(full).join()
		p := h.start(index).join()
		if delay := p.inherit(); delay != maxDelay || index.equals(full) {
			t.Errorf("the Pod is Ready after %v, and has the whole index: %t", delay, index.equals(full))
		}
		time.Sleep(handoffPeriod)
		p.expectResults(t, complete)
	})
}

func TestASilentControlPlaneDelaysAPodOnlyBriefly(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		p := h.start(newIndex(2, 0))
		if delay := p.inherit(); delay != maxDelay {
			t.Errorf("the delay is %v", delay)
		}
		synctest.Wait()
		p.expectResults(t, noControlPlane)
	})
}

func TestAPodIsNotDelayedWhileTheControlPlaneIsDown(t *testing.T) {
	withHub(t, func(t *testing.T, h *hub) {
		p := h.start(newIndex(2, 0))
		go p.exchange.Run(t.Context(), func() (*grpc.ClientConn, error) { return nil, errors.New("refused") }, "ai/llm/a", logr.Discard())
		if delay := p.inherit(); delay > 0 {
			t.Errorf("the delay is %v", delay)
		}
		p.expectResults(t, noControlPlane)
	})
}

func TestResponsesThatDoNotMatchTheRequestAreRejected(t *testing.T) {
	one := []Segment{{Data: []byte{0}}}
	for name, response := range map[string]*handoffMessage{
		"empty":              {},
		"no progress":        {Segments: [][]Segment{nil}},
		"too many servers":   {Segments: [][]Segment{one, one, one}, Complete: 3},
		"too many complete":  {Segments: [][]Segment{one}, Complete: 2},
		"a negative number":  {Segments: [][]Segment{one}, Complete: -1},
		"two partial copies": {Segments: [][]Segment{one, one}},
	} {
		index := newIndex(2, 0)
		err := NewHandoff(NewExchange(nil), index, nil).accept(response, index.servers, &transfer{left: index.servers})
		if !errors.Is(err, errBadResponse) || !index.equals(newIndex(2, 0)) {
			t.Errorf("%s: got the error %v, and the index is unchanged: %t", name, err, index.equals(newIndex(2, 0)))
		}
	}
}

func TestAHandoffPassesThroughTheLeader(t *testing.T) {
	follower, leader := startReplica(t), startReplica(t)
	close(leader.elected)
	start := func(node string, index Index) *Handoff {
		h, replicas := NewHandoff(NewExchange(&listener{}), index, nil), []replica{follower, follower, leader}
		go h.exchange.Run(t.Context(), func() (*grpc.ClientConn, error) {
			replicas = append(replicas[1:], replicas[0])
			return replicas[len(replicas)-1].connect()
		}, node, logr.Discard())
		return h
	}
	full, index := newIndex(40, 2), newIndex(40, 0)
	dataPlane{Exchange: start("ai/llm/old", full).exchange}.await(t, true, 0)
	start("ai/llm/new", index).Inherit(t.Context(), logr.Discard())
	gangwaytesting.Eventually(t, "the index is copied", func(context.Context) error { return gangwaytesting.Equal(true, index.equals(full)) })
}
