package swapping

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

func setNames(pods []corev1.Pod) {
	for i := range pods {
		pods[i].Name = fmt.Sprint("pod-", i)
	}
}

// useDRA makes a world's nodes and Pods use DRA in place of the device plugin.
func (w *world) useDRA(edit func(*nvidia.Objects)) {
	var ofModels nvidia.Objects
	for _, m := range w.models {
		for _, pod := range m.FirstReplica {
			ofModels.Request(pod.Namespace, &pod.Spec)
		}
	}
	w.describe = func(nodes []corev1.Node, pods []corev1.Pod) *capacity.Cluster {
		setNames(pods)
		objects := nvidia.Migrate(nodes, pods)
		objects.Templates = append(objects.Templates, ofModels.Templates...)
		edit(objects)
		read := objects.Read()
		read.Now = w.now
		return capacity.NewView(&corev1.NodeList{Items: nodes}, pods, capacity.Rules{DRA: capacity.NewDRA(read, pods)}).Cluster
	}
}

func TestDRAGivesTheSameDecisionsAsTheDevicePlugin(t *testing.T) {
	turns := 0
	for n := *seed; n < *seed+*seeds/10; n++ {
		live := func(w *world) []string {
			j := judge(t, w)
			if n%2 == 0 {
				j.answerAll()
			} else {
				j.withTroubles()
			}
			turns += j.turns
			return j.log
		}
		withDRA := drawWorld(n)
		withDRA.useDRA(func(*nvidia.Objects) {})
		if diff := cmp.Diff(live(drawWorld(n)), live(withDRA)); diff != "" {
			t.Fatalf("seed %d: -device plugin +DRA:\n%s", n, diff)
		}
	}
	if turns < int(*seeds)/10 {
		t.Errorf("%d swaps leave too little to compare", turns)
	}
}

// runOneOfTwo returns a world in which the first of two models is idle on one GPU, and the second has just received a request.
func runOneOfTwo(t *testing.T, gpus int, prepare func(*world)) (j *judged, first, second *simulated) {
	t.Helper()
	j = judge(t, newWorld(1, gpus))
	first, second = j.add("first", 1, 1), j.add("second", 1, 1)
	prepare(j.world)
	j.request(first)
	j.run(30)
	if !j.serves(first) {
		j.fail("the first model does not start")
	}
	j.request(second)
	return j, first, second
}

func TestAClaimThatOutlivesItsPodDoesNotCostAnotherModelItsGPU(t *testing.T) {
	j, first, second := runOneOfTwo(t, 2, func(w *world) {
		w.useDRA(func(o *nvidia.Objects) {
			if len(o.Claims) == 1 {
				o.Claims = append(o.Claims, *nvidia.Allocated("a", "old", "0", []string{"gpu-1"}, &corev1.Pod{Name: "gone"}))
			}
		})
	})
	j.run(20)
	if !j.serves(first) || !j.serves(second) {
		j.fail("both models should serve")
	}
}
