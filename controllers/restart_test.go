package controllers_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// The manager stops at a random write during creation, scaling, rollout and recovery, and a new one
// continues. The result must be the same as without restarts.
func TestManagerRestartsAtRandomWrites(t *testing.T) {
	t.Parallel()
	for seed := range uint64(6) {
		t.Run(fmt.Sprintf("seed %d", seed), func(t *testing.T) {
			if seed > 0 {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 1))
			env := newTestEnv(t)
			// restart stops the manager within the next writes, or when done returns true, and starts a
			// new one.
			restart := func(ms *workloadv1alpha1.ModelServing, done func() bool) {
				for range 4 {
					disconnected := env.net.disconnectAfter(1 + random.IntN(8))
					gangwaytesting.Eventually(env, "disconnection or completion", func(context.Context) error {
						select {
						case <-disconnected:
							return nil
						default:
						}
						if done() {
							return nil
						}
						return fmt.Errorf("neither")
					})
					env.stop()
					env.net.reconnect()
					env.start()
					if done() {
						return
					}
				}
			}
			ms := twoRoles(3).MaxUnavailable("1").Obj()
			available := func() bool {
				env.get(ms)
				s := ms.Status
				return s.ObservedGeneration == ms.Generation && s.AvailableReplicas == *ms.Spec.Replicas && s.UpdatedReplicas == *ms.Spec.Replicas
			}
			env.create(ms)
			restart(ms, available)
			env.waitForAvailable(ms, 3)

			env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](4) })
			restart(ms, available)
			env.waitForAvailable(ms, 4)

			watched := env.observe(ms, 3)
			env.change(ms, setImage(imageNew))
			restart(ms, available)
			env.waitForAvailable(ms, 4)
			if lowest := watched.stop(); lowest < 3 {
				t.Errorf("only %d of 4 groups were available at some time, with maxUnavailable 1", lowest)
			}
			if len(ms.Status.Recoveries) > 0 {
				t.Errorf("the rollout counted as a failure: %+v", ms.Status.Recoveries)
			}

			before := env.pods(ms)
			env.kubelet.Crash("ms-1-prefill-0-1")
			restart(ms, func() bool {
				now := env.pods(ms)["ms-1-prefill-0-1"]
				return now != nil && now.UID != before["ms-1-prefill-0-1"].UID && available()
			})
			env.waitForReplacement(before["ms-1-prefill-0-1"])
			env.waitForAvailable(ms, 4)
			env.expectKept(ms, before, "ms-0")
			env.expectKept(ms, before, "ms-1-decode")
			if r := ms.Status.Recoveries; len(r) != 1 || r[0].Count != 1 {
				t.Errorf("recoveries after one crash: %+v", r)
			}

			if got := len(env.allPods(ms)); got != 12 {
				t.Errorf("%d Pods, want 12", got)
			}
			for name, pod := range env.pods(ms) {
				if pod.Labels[names.LabelRevision] == "" || pod.Spec.Containers[0].Image != imageNew {
					t.Errorf("Pod %s has image %s", name, pod.Spec.Containers[0].Image)
				}
			}
			env.expectNoWrites(ms)
		})
	}
}

func TestManagerRestartsDuringCreation(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	ms := gangwaytesting.MakeModelServing("ms").Replicas(5).
		Role(gangwaytesting.MakeRole("main").Replicas(4).Workers(1).Obj()).Obj()
	env.create(ms)
	for _, n := range []int{1, 2, 3, 7, 20} {
		disconnected := env.net.disconnectAfter(n)
		env.start()
		select {
		case <-disconnected:
		case <-time.After(gangwaytesting.WaitLimit):
			t.Fatalf("fewer than %d writes", n)
		}
		env.stop()
	}
	env.net.reconnect()
	env.start()
	env.waitForAvailable(ms, 5)
	if got := len(env.allPods(ms)); got != 40 {
		t.Errorf("%d Pods, want 40", got)
	}
	env.expectNoWrites(ms)
}
