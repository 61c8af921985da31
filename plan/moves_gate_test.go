package plan_test

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"

	estimate "github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/plan"
)

// gatedCluster has models that share a manager. Each has failed to start three times on its own node. It runs in a synctest bubble.
type gatedCluster struct {
	*moveroom.Gate
	models    []movingFixture
	spareGPUs string
	reads     atomic.Int32
	// fault replaces the read of the cluster if it is set.
	fault func(context.Context) error
}

func newGatedCluster(t *testing.T, spareGPUs string, names ...string) *gatedCluster {
	t.Helper()
	c := &gatedCluster{spareGPUs: spareGPUs}
	c.Gate = &moveroom.Gate{Now: time.Now, Read: c.read}
	for _, name := range names {
		ms := gpuModel(gpuRole("a")).MaxSurge("1")
		ms.ObjectMeta.Namespace = name
		f := newMovingFixture(t, ms)
		f.pod(failingPod).Spec.NodeName = "of-" + name
		for range 1 + 3 {
			f.exitWith(failingPod, bucketError)
			f.fixture.next()
		}
		c.models = append(c.models, f)
	}
	return c
}

func (c *gatedCluster) read(ctx context.Context) (estimate.View, error) {
	c.reads.Add(1)
	if c.fault != nil {
		return estimate.View{}, c.fault(ctx)
	}
	var summary estimate.Summary
	for _, f := range c.models {
		for _, pod := range f.Pods {
			summary.Add(pod)
		}
	}
	return summary.View(&corev1.NodeList{Items: []corev1.Node{*nodeWithGPUs("spare", c.spareGPUs)}}, estimate.Rules{}), nil
}

// reconcile uses the gate as the manager does, and then lets a read finish.
func (c *gatedCluster) reconcile(f movingFixture) plan.Plan {
	defer synctest.Wait()
	ms, pods := f.ModelServing.DeepCopy(), slices.Clone(f.Pods)
	defer c.Release(ms)
	f.Moves = c.Confirm(f.t.Context(), ms, pods, f.Nodes)
	synctest.Wait()
	p := f.fixture.next()
	c.Planned(ms, pods, &p.Status)
	return p
}

// run reconciles some models every two seconds.
func (c *gatedCluster) run(d time.Duration, models ...movingFixture) {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(2 * time.Second) {
		for _, f := range models {
			c.reconcile(f)
		}
	}
}

func TestModelsThatFailTogetherDoNotMoveToTheSameGPU(t *testing.T) {
	for spareGPUs, want := range map[string]string{"1": "NoCapacity", "2": "Moving of-second"} {
		synctest.Test(t, func(t *testing.T) {
			c := newGatedCluster(t, spareGPUs, "first", "second")
			first, second := c.models[0], c.models[1]
			c.reconcile(first) // This only starts the read.
			c.reconcile(first)
			first.expectMoves("Moving of-first")

			// The first model has no Pod, so the spare GPU looks free.
			first.removePods(failingPod)
			c.run(time.Minute, second)
			if p := c.reconcile(second); len(writes(p)) > 0 || p.Status.FailedStarts[0].State != "" || p.RequeueAfter != 5*time.Second {
				t.Fatalf("writes %v, next plan after %v, failed startups %+v", writes(p), p.RequeueAfter, p.Status.FailedStarts)
			}

			if len(first.createPending()) != 1 {
				t.Fatal("the first model has no new Pod")
			}
			first.Pods[0].UID = types.UID("new")
			c.run(4*time.Second, first, second)
			second.expectMoves(want)
		})
	}
}

func TestAViewThatHasConfirmedAMoveStillShowsALackOfCapacity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newGatedCluster(t, "1", "first", "second")
		first, second := c.models[0], c.models[1]
		second.pod(failingPod).Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Ti")}
		c.run(4*time.Second, first)
		first.removePods(failingPod)
		first.createPending()
		first.Pods[0].UID = types.UID("new")
		c.run(2*time.Second, first, second)
		second.expectMoves("NoCapacity")
	})
}

func TestAModelThatDoesNotMoveDoesNotBlockOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newGatedCluster(t, "1", "first", "second")
		first, second := c.models[0], c.models[1]
		c.reconcile(first)
		c.Confirm(t.Context(), first.ModelServing, first.Pods, first.Nodes)
		c.reconcile(second)
		second.expectMoves("")
		c.Release(first.ModelServing)
		c.reconcile(second)
		second.expectMoves("Moving of-second")

		// The second model never gets its new Pod.
		second.removePods(failingPod)
		c.run(5*time.Minute+4*time.Second, first)
		first.expectMoves("Moving of-first")
	})
}

func TestAModelThatIsDeletedDuringItsMoveDoesNotBlockOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newGatedCluster(t, "1", "first", "second")
		first, second := c.models[0], c.models[1]
		c.run(4*time.Second, first)
		first.expectMoves("Moving of-first")
		c.Forget(types.NamespacedName{Namespace: "first", Name: "ms"})
		c.run(12*time.Second, second)
		second.expectMoves("Moving of-second")
	})
}

func TestTheClusterIsReadLessOftenWhileItStaysFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newGatedCluster(t, "0", "first", "second")
		for _, want := range []int32{10, 5} {
			c.reads.Store(0)
			if c.run(10*time.Minute, c.models...); c.reads.Load() != want {
				t.Errorf("%d reads in ten minutes, want %d", c.reads.Load(), want)
			}
			c.models[1].expectMoves("NoCapacity")
		}
		c.spareGPUs = "1"
		c.run(2*time.Minute, c.models[0])
		c.models[0].expectMoves("Moving of-first")
	})
}

func TestAFailedReadOfTheClusterConfirmsNoMove(t *testing.T) {
	for name, fault := range map[string]func(context.Context) error{
		"an error":    func(context.Context) error { return errors.New("too many requests") },
		"no response": func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newGatedCluster(t, "1", "first")
				f, began := c.models[0], time.Now()
				c.fault = fault
				if c.reconcile(f); time.Since(began) > 0 {
					t.Errorf("the reconcile was blocked for %v", time.Since(began))
				}
				if c.run(time.Minute, f); c.reads.Load() != 1 {
					t.Errorf("%d reads in a minute", c.reads.Load())
				}
				c.run(10*time.Second, f)
				f.expectMoves("NoCapacity")
				c.fault = nil
				c.run(time.Minute, f)
				f.expectMoves("Moving of-first")
			})
		})
	}
}
