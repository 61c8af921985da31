package swapping

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

func TestAModelThatDoesNotStartSitsOutEverLonger(t *testing.T) {
	j := judge(t, newWorld(1, 1))
	good, broken := j.add("good", 1, 1), j.add("broken", 1, 1)
	j.start(good)
	broken.isBroken, broken.isAlwaysBusy = true, true
	failTurn := func() {
		j.run(40)
		j.expect(broken)
		j.start(good)
	}
	for _, minutes := range []time.Duration{5, 10, 20, 40, 60, 60} {
		failTurn()
		j.now = j.now.Add(minutes*time.Minute - 40*time.Second)
		j.run(20)
		j.expect(good)
		j.expectWhy(broken, "other models are using the GPUs")
	}

	failTurn()
	broken.Template = "edited"
	failTurn()
	if got := broken.Swap.Failure; got.Pause != 5*time.Minute || got.Cause != "it crashes" {
		t.Errorf("the first failure after an edit is %+v", got)
	}

	broken.isBroken, j.nodes = false, []int{1, 1}
	j.run(20)
	j.expect(good, broken)
	if broken.Swap != (swapstate.State{}) {
		t.Errorf("a model that serves on a free GPU still has %+v", broken.Swap)
	}
}

func TestAFailedModelGivesWayBeforeAnIdleModel(t *testing.T) {
	j := judge(t, newWorld(1, 1, 2))
	idle, broken, waiter := j.add("idle", 1, 1), j.add("broken", 1, 2), j.add("waiter", 1, 1)
	broken.isBroken = true
	j.start(idle, broken)
	j.request(waiter)
	j.run(20)
	j.expect(idle, waiter)
}
