package e2e

import (
	"context"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// restartManager stops the manager, without time to finish, and starts a new one.
func restartManager(t *testing.T) {
	t.Helper()
	killManager(t)
	if err := startManager(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func TestManagerRestartWritesNothing(t *testing.T) {
	ms := sample(t)
	create(t, ms)
	waitStable(t, ms)
	before := writtenByGangway(t, ms)
	restartManager(t)
	// When the new manager has handled a newer object, it has also handled the older ones.
	probe := singleRole(t, 1, 0)
	create(t, probe)
	waitReady(t, probe)
	if diff := cmp.Diff(before, writtenByGangway(t, ms)); diff != "" {
		t.Errorf("the new manager changed objects (-before +after):\n%s", diff)
	}
}

func TestRolloutCompletesWhenTheManagerIsKilled(t *testing.T) {
	gangwaytesting.Variant(t)
	seed := uint64(time.Now().UnixNano())
	t.Logf("seed %d", seed)
	random := rand.New(rand.NewPCG(seed, 1))
	ms := singleRole(t, 6, 1)
	create(t, ms)
	verify := monitorGroups(t, ms, 2)
	for i := range 4 {
		// The random delay is part of the test: the manager is killed while it is at work.
		timer := time.NewTimer(time.Duration(random.IntN(1500)) * time.Millisecond)
		<-timer.C
		restartManager(t)
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(i+2)) })
	}
	waitStable(t, ms)
	verify(0)
	checkImage(t, mustPods(t, ms, nil), imageName(5))
}

func TestWebhookOutageBlocksOnlyGangwayPods(t *testing.T) {
	ms := singleRole(t, 2, 0)
	create(t, ms)
	waitReady(t, ms)
	killManager(t)
	restarted := false
	t.Cleanup(func() {
		if !restarted {
			_ = startManager(context.Background())
		}
	})

	unrelated := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: imageName(1)}}}}
	unrelated.Namespace, unrelated.Name = ms.Namespace, "unrelated"
	create(t, unrelated)

	own := mustPods(t, ms, nil)[0]
	clone := &corev1.Pod{Spec: *own.Spec.DeepCopy()}
	clone.Namespace, clone.Name, clone.Labels = own.Namespace, "clone", own.Labels
	clone.Spec.NodeName = ""
	if err := k8s.Create(t.Context(), clone); err == nil || !strings.Contains(err.Error(), "failed calling webhook") {
		t.Errorf("want the error of the unavailable webhook for a Pod with the labels of a group, got %v", err)
	}

	if err := startManager(t.Context()); err != nil {
		t.Fatal(err)
	}
	restarted = true
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	waitReady(t, ms)
}
