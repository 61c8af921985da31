package wasmfetch

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

const mebibyte = 1 << 20

func TestGrant(t *testing.T) {
	of := func(namespace string, count, mebibytes int) []memoryRequest {
		return slices.Repeat([]memoryRequest{{namespace, mebibytes * mebibyte}}, count)
	}
	for name, tc := range map[string]struct {
		claims []memoryRequest
		// want has a + for each claim that gets room.
		want string
	}{
		"one namespace can have all common room": {of("a", 5, 32), "++++-"},
		"others then have the reserve":           {slices.Concat(of("a", 6, 32), of("b", 1, 32), of("c", 2, 16)), "++++--+++"},
		"each of them only its share":            {slices.Concat(of("a", 4, 32), of("b", 3, 16), of("c", 1, 1)), "++++++-+"},
		"the reserve ends":                       {slices.Concat(of("a", 4, 32), of("b", 1, 32), of("c", 1, 32), of("d", 1, 1)), "++++++-"},
		"a small module passes a large one":      {slices.Concat(of("a", 5, 30), of("a", 1, 8)), "++++-+"},
	} {
		got := ""
		for _, granted := range grant(tc.claims) {
			got += map[bool]string{true: "+", false: "-"}[granted]
		}
		if got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

// Gangway 0.4.0 runs the oldest modules that have at most 128 MiB together.
func TestGrantKeepsWhatEarlierReleasesRun(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		claims := make([]memoryRequest, random.IntN(40))
		for i := range claims {
			claims[i] = memoryRequest{fmt.Sprint(random.IntN(5)), random.IntN(maxModuleSize + 1)}
		}
		earlier, now := 0, 0
		for i, granted := range grant(claims) {
			if earlier+claims[i].size <= 128*mebibyte {
				earlier += claims[i].size
				if !granted {
					t.Fatalf("seed %d: claim %d of %v has lost its room", seed, i, claims)
				}
			}
			if granted {
				now += claims[i].size
			}
		}
		if now > 192*mebibyte {
			t.Fatalf("seed %d: %d bytes have room", seed, now)
		}
	}
}

// largeInline returns a valid module of a little more than size bytes, which makes a small object.
func largeInline(t *testing.T, size int) source {
	const customSection = 0
	module := binary.AppendUvarint(append(wasmtest.Module(t, "deny-text"), customSection), uint64(size))
	module = append(append(module, 1, 'x'), make([]byte, size-2)...)
	return source{Inline: base64.StdEncoding.EncodeToString(compress(module))}
}

// requestsOf returns plugins that are younger than those with a lower first number.
func requestsOf(namespace string, first, count int, s source) (requests []Request) {
	for i := first; i < first+count; i++ {
		r := request(s)
		r.ObjectMeta = metav1.ObjectMeta{Namespace: namespace, Name: fmt.Sprint(i), UID: types.UID(fmt.Sprint(i)), CreationTimestamp: metav1.Unix(int64(i), 0)}
		requests = append(requests, r)
	}
	return requests
}

// settle returns the results once none of the awaited plugins is pending.
func settle(t *testing.T, l *Loader, changes signal, requests, awaited []Request) map[types.NamespacedName]*policies.Plugin {
	t.Helper()
	for {
		results := l.Load(t.Context(), slices.Clone(requests))
		if !slices.ContainsFunc(awaited, func(r Request) bool { return results[r.name()].Reason == policies.ReasonPending }) {
			return results
		}
		select {
		case <-changes:
		case <-time.After(time.Minute):
			t.Fatal("a plugin stays pending")
		}
	}
}

func liveHeap() int {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func TestModulesWithoutRoomTakeNoMemory(t *testing.T) {
	const size = 15 * mebibyte
	large := largeInline(t, size)
	greedy, other := requestsOf("greedy", 0, 30, large), requestsOf("other", 30, 1, large)

	var mu sync.Mutex
	changes, before, peak := make(signal, 1), liveHeap(), 0
	l := NewLoader(func() {
		mu.Lock()
		defer mu.Unlock()
		peak = max(peak, liveHeap()-before)
		changes.send()
	})
	expectInForce := func(requests []Request, want ...Request) {
		t.Helper()
		results := settle(t, l, changes, requests, requests)
		for _, r := range requests {
			got, wantsRoom := results[r.name()], slices.ContainsFunc(want, r.same)
			if (len(got.Module) > size) != wantsRoom || strings.Contains(got.Message, "not enough space") == wantsRoom {
				t.Errorf("%s: %d bytes and %q; want room: %t", r.name(), len(got.Module), got.Message, wantsRoom)
			}
		}
		// One more module is the allowance for all else.
		if held := liveHeap() - before; held > (len(want)+1)*size {
			t.Errorf("%d modules in force hold %d MiB", len(want), held/mebibyte)
		}
	}
	expectInForce(slices.Concat(greedy, other), slices.Concat(greedy[:8], other)...)
	mu.Lock()
	// The next module is being checked while the heap is measured.
	if limit := 9*size + 8*size; peak > limit {
		t.Errorf("the loading has held %d MiB, want at most %d", peak/mebibyte, limit/mebibyte)
	}
	mu.Unlock()

	// The oldest modules that were dropped come back when there is room.
	expectInForce(slices.Concat(greedy[2:], other), slices.Concat(greedy[2:10], other)...)
}

func TestSlowServersOfOneNamespaceDelayNoOther(t *testing.T) {
	module, changes, stalled := wasmtest.Module(t, "deny-text"), make(signal, 1), make(chan struct{}, 100)
	url, l := serve(t, changes.send, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/slow" {
			stalled <- struct{}{}
			<-r.Context().Done()
			return
		}
		_, _ = w.Write(module)
	})
	l.Load(t.Context(), nil) // The first Load has more patience.
	slow := requestsOf("slow", 0, 3*maxFetches, source{URL: url + "/slow", SHA256: checksum(module)})
	l.Load(t.Context(), slow)
	for range maxFetchesOfNamespace {
		<-stalled
	}

	other := requestsOf("other", 100, 1, source{URL: url, SHA256: checksum(module)})
	if got := settle(t, l, changes, slices.Concat(slow, other), other)[other[0].name()]; got.Module == nil {
		t.Errorf("the plugin of the other namespace: %s", got.Message)
	}
}
