package swapping

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

func TestAWaitingModelGetsTheGPUsOfAStandbyReplica(t *testing.T) {
	for name, test := range map[string]struct {
		// drainsFor is how long ago the replica was released.
		drainsFor     time.Duration
		isUnrequested bool
		pool          string
		wantRelease   bool
		wantIdle      swapstate.Phase
	}{
		"before an idle model is swapped out": {pool: "a", wantRelease: true},
		"while it drains":                     {pool: "a", drainsFor: time.Second, wantRelease: true},
		"unless its drain is slow":            {pool: "a", drainsFor: time.Minute, wantRelease: true, wantIdle: swapstate.Asked},
		"but not in another pool":             {pool: "other", wantIdle: swapstate.Asked},
		"but not without a request":           {pool: "a", isUnrequested: true},
	} {
		t.Run(name, func(t *testing.T) {
			// The bystander belongs to a third pool, and needs the only free node, which is too small for the waiting model.
			w := newWorld(1, 2, 2, 2, 1)
			owner, idle, waiting, bystander := w.add("owner", 1, 2), w.add("idle", 1, 2), w.add("waiting", 1, 2), w.add("bystander", 1, 1)
			owner.Replicas, owner.isAlwaysBusy, owner.Pool, bystander.Pool = 2, true, test.pool, "third"
			w.request(idle)
			w.run(20)
			waiting.Use, waiting.Since, bystander.Use, bystander.Since = demand.Wanted, w.now, demand.Wanted, w.now.Add(time.Second)
			if test.isUnrequested {
				waiting.Use, waiting.IsAtZero, waiting.HasScaledToZero, waiting.LacksCapacity = demand.Quiet, false, false, true
			}
			cluster := w.cluster()
			owner.Standby = []*corev1.Pod{&cluster.Pods[0]}
			if test.drainsFor > 0 {
				owner.Swap.StandbyNeeded = w.now.Add(-test.drainsFor)
			}

			got := decide([]Model{owner.Model, idle.Model, waiting.Model, bystander.Model}, cluster, w.now)
			wantClaim := test.wantRelease && test.wantIdle == swapstate.None
			if got[0].Swap.ReleasesStandby() != test.wantRelease || (got[2].Swap.Phase == swapstate.Next) != wantClaim {
				t.Errorf("the owner has %+v and the waiting model %+v, want a release: %t", got[0].Swap, got[2].Swap, test.wantRelease)
			}
			if got[1].Swap.Phase != test.wantIdle {
				t.Errorf("the idle model is in phase %q, want %q", got[1].Swap.Phase, test.wantIdle)
			}
			if phase := got[3].Swap.Phase; phase != swapstate.Next && phase != swapstate.Activated {
				t.Errorf("the bystander does not get its free GPU: %+v", got[3].Swap)
			}
		})
	}
}
