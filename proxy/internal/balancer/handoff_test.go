package balancer

import (
	"math"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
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
				sent.Begin(at, p, WithResponse, time.Now())
				sent.Responded(at, http.StatusOK)
				synctest.Wait() // The engine has reported the state of its cache.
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

// Without the speed, a new Pod would not buffer the long prompts of its first burst, and short prompts would wait behind all of them.
func TestANewPodInheritsThePrefillSpeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		prompt := longPrompt(t, "first ")
		measured := func(took time.Duration) Target {
			at := oneServer(new(countingEngine))
			var sent SentPrompt
			at.Work.BeginCall(at.Server.Load)
			sent.Begin(at, prompt, AfterPrompt, time.Now())
			time.Sleep(took)
			sent.Computed(at)
			sent.End(at)
			at.Work.EndCall(true)
			return at
		}
		old := measured(time.Second)
		for name, tc := range map[string]struct {
			next Target
			want int
		}{
			"a Pod without a measurement":    {oneServer(new(countingEngine)), prompt.Size()},
			"a Pod with its own measurement": {measured(time.Second / 2), 2 * prompt.Size()},
		} {
			copyIndex(t, old.Picker, tc.next.Picker, old.Server.ID)
			if speed, isMeasured := tc.next.Picker.shared.load.PrefillSpeed(demand.Main); !isMeasured || math.Abs(speed-float64(tc.want)) > 1 {
				t.Errorf("%s: the speed is %g (measured: %t), want %d", name, speed, isMeasured, tc.want)
			}
		}
	})
}

func TestOnlyBackendsThatUseTheIndexCopyIt(t *testing.T) {
	for name, tc := range map[string]struct {
		settings      balancing.Settings
		servers, want int
	}{
		"a model":           {balancing.Settings{}, 3, 3},
		"a single server":   {balancing.Settings{}, 1, 0},
		"another algorithm": {balancing.Settings{Type: balancing.RoundRobin}, 3, 0},

		"a single server with short prompts first": {balancing.Settings{ShortPromptsFirst: true}, 1, 1},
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
