package picking

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

func copyIndex(t *testing.T, from, to *Picker, server uint64) {
	t.Helper()
	for number := 0; ; number++ {
		segment, exists := from.Export(server, number)
		if !exists {
			return
		}
		if _, err := to.Import(server, segment); err != nil {
			t.Fatal(err)
		}
	}
}

func TestANewPodNoticesARestartThatItsPeerHasMissed(t *testing.T) {
	for _, hasRestarted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			engine, prompt := new(countingEngine), longPrompt(t, "first ")
			send := func(at Target, p *prefix.Prompt) {
				var sent SentPrompt
				at.Work.BeginCall(at.Server.Load)
				sent.Begin(at, p, WithAnswer, time.Now())
				sent.Responded(at, http.StatusOK)
				synctest.Wait() // The engine has responded to the question about its cache.
				sent.End(at)
				at.Work.EndCall(true)
			}
			old, next := oneServer(engine), oneServer(engine)
			engine.generated.Store(100)
			send(old, prompt)
			if hasRestarted {
				engine.generated.Store(1)
			}
			copyIndex(t, old.Picker, next.Picker, old.Server.ID)
			send(next, longPrompt(t, "second "))
			if isCached(next, prompt) == hasRestarted {
				t.Errorf("the engine has restarted: %t; its prompt is cached: %[1]t", hasRestarted)
			}
		})
	}
}

func TestOnlyBackendsThatUseTheIndexCopyIt(t *testing.T) {
	for name, tc := range map[string]struct {
		settings      balancing.Settings
		servers, want int
	}{
		"a model":           {balancing.Settings{}, 3, 3},
		"a single server":   {balancing.Settings{}, 1, 0},
		"another algorithm": {balancing.Settings{Type: balancing.RoundRobin}, 3, 0},
	} {
		if got := isolatedPlanes(t, 1, tc.servers, tc.settings)[0].IndexedServers(); len(got) != tc.want {
			t.Errorf("%s: %d servers are copied, want %d", name, len(got), tc.want)
		}
	}
}

func TestRequestsForSegmentsThatDoNotExistAreIgnored(t *testing.T) {
	p := isolatedPlanes(t, 1, 2, balancing.Settings{})[0]
	used := p.send(longPrompt(t, "first ")).Server.ID
	for _, tc := range []struct {
		server uint64
		number int
		want   bool
	}{{used, 0, true}, {used, -1, false}, {used, prefix.MaxSegments, false}, {used + 1, 0, false}} {
		if _, exists := p.Export(tc.server, tc.number); exists != tc.want {
			t.Errorf("%+v: the segment exists: %t", tc, exists)
		}
	}
}
