package wasm

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
)

// warmingPlugin has one instance at a time, whose limit is far below the work of the actions lazy and slow. The limits count CPU
// time, so the load of the machine does not matter.
type warmingPlugin struct {
	*Plugin
	t *testing.T
}

func startWarming(t *testing.T) warmingPlugin {
	p := loadProbe(t, logr.Discard())
	p.slots, p.config.MaxTime = p.slots[:1], 10*time.Millisecond
	return warmingPlugin{p, t}
}

// expect sends a request that must pass, or else fail with the text. It returns the instance that got it.
func (p warmingPlugin) expect(action, failure string) *instance {
	p.t.Helper()
	s, err := begin(p.Plugin, action, "")
	s.Close()
	if errors.Is(err, ErrFailed) != (failure != "") || !strings.Contains(fmt.Sprint(err), failure) {
		p.t.Fatalf("%s: got %v, want %q", action, err, failure)
	}
	return s.in
}

// setPause makes a pause that has begun end after the given time, whatever the speed of the test.
func (p warmingPlugin) setPause(left time.Duration) {
	p.t.Helper()
	failed := &p.slots[0].failedWarmUps
	if failed.pausedUntil.IsZero() {
		p.t.Fatal("no pause has begun")
	}
	failed.pausedUntil = time.Now().Add(left)
}

const outOfTime = "raise sandbox.maxExecutionTimeMs"

func TestPluginWarmsUpAtItsFirstUse(t *testing.T) {
	p := startWarming(t)
	first := p.expect("", "")
	for range 40 {
		if p.expect("lazy", "") != first {
			t.Fatal("the instance was replaced")
		}
	}
}

func TestEachNewInstanceWarmsUp(t *testing.T) {
	p := startWarming(t)
	// Each round replaces a warm instance, and one that traps in the callback that warms it up.
	for total := time.Duration(0); total < warmUpTime; {
		total += p.expect("lazy", "").warmUp.used
		p.expect("trap", "unreachable")
		p.expect("lazy-and-trap", "unreachable")
	}
}

func TestSlowPluginGetsTheTimeToWarmUpOnlyOnce(t *testing.T) {
	for _, action := range []string{"loop", "slow", "lazy-and-trap"} {
		p := startWarming(t)
		for requests := 0; p.slots[0].failedWarmUps.pausedUntil.IsZero(); requests++ {
			if requests > 200 {
				t.Fatalf("%s: the time to warm up does not end", action)
			}
			s, _ := begin(p.Plugin, action, "")
			s.Close()
		}
		p.setPause(time.Hour)
		end := p.slots[0].failedWarmUps.pausedUntil
		// The work of these would end within the time to warm up.
		for range 3 {
			p.expect("slow", outOfTime)
		}
		p.expect("", "")
		if p.slots[0].failedWarmUps.pausedUntil != end {
			t.Errorf("%s: failures make the pause longer", action)
		}
		p.setPause(0)
		p.expect("slow", "")
	}
}

func TestLoopingRequestLeavesThePluginWarm(t *testing.T) {
	p := startWarming(t)
	warm := p.expect("lazy", "")
	for range 5 {
		p.expect("loop", outOfTime)
		p.setPause(time.Hour)
		p.expect("trap", "unreachable")
		p.expect("lazy", "")
	}
	p.setPause(0)
	if p.expect("lazy", "") == warm {
		t.Error("the instance that has failed stays after the pause")
	}
}
