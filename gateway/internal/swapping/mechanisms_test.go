package swapping

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/internal/wire/turn"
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
				o.Claims = append(o.Claims, *nvidia.Allocated("a", "old", "0", []string{"gpu-1"}, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gone"}}))
			}
		})
	})
	j.run(20)
	if !j.serves(first) || !j.serves(second) {
		j.fail("both models should serve")
	}
}

// useKueue replaces the limit of a world's only node with a ClusterQueue. The world's scheduler then acts as Kueue.
func (w *world) useKueue(queue capacity.ClusterQueue) {
	for _, m := range w.models {
		for _, pod := range m.FirstReplica {
			pod.Labels[kueuepod.LabelQueue] = "team"
		}
	}
	w.describe = func(nodes []corev1.Node, pods []corev1.Pod) *capacity.Cluster {
		setNames(pods)
		queue.Quota = corev1.ResourceList{gpu: nodes[0].Status.Allocatable[gpu]}
		if !queue.HasCohort {
			nodes[0].Status.Allocatable[gpu] = resource.MustParse("100")
		}
		k := capacity.Kueue{IsInstalled: true, LocalQueues: map[types.NamespacedName]*capacity.ClusterQueue{{Namespace: "a", Name: "team"}: &queue}}
		for i := range pods {
			if pod := &pods[i]; pod.Spec.NodeName != "" {
				owners := []metav1.OwnerReference{{Kind: "Pod", Name: pod.Name}}
				k.Workloads = append(k.Workloads, capacity.Workload{ObjectMeta: metav1.ObjectMeta{Namespace: "a", Name: pod.Name, OwnerReferences: owners}, ClusterQueue: queue.Name})
			}
		}
		return capacity.NewView(&corev1.NodeList{Items: nodes}, pods, capacity.Rules{Kueue: k}).Cluster
	}
}

func TestModelsInAFullKueueQueueAreSwapped(t *testing.T) {
	for want, queue := range map[string]capacity.ClusterQueue{
		"; ClusterQueue gpus is full": {Name: "gpus"},
		"; it may still have to wait for Kueue, because model swapping does not consider how much quota Kueue can borrow or must lend": {Name: "gpus", HasCohort: true},
	} {
		j, first, second := runOneOfTwo(t, 1, func(w *world) { w.useKueue(queue) })
		first.isAlwaysBusy = true
		j.request(first)
		second.held = nil
		j.run(5)
		j.request(second)
		j.run(5)
		if second.Swap.Phase != turn.Waiting || !strings.HasSuffix(second.why, want) {
			j.fail("the second model is %q because %q, want %q", second.Swap.Phase, second.why, want)
		}
		first.isAlwaysBusy = false
		j.run(40)
		if !first.IsAtZero || !j.serves(second) {
			j.fail("the models were not swapped")
		}
	}
}

func TestNoModelIsSwappedOutForOneThatKueueWouldNeverAdmit(t *testing.T) {
	for name, edit := range map[string]func(*corev1.Pod){
		"a missing queue": func(pod *corev1.Pod) { pod.Labels[kueuepod.LabelQueue] = "missing" },
		"more than the quota": func(pod *corev1.Pod) {
			pod.Spec.Containers[0].Resources.Limits = corev1.ResourceList{gpu: resource.MustParse("2")}
		},
	} {
		j, first, second := runOneOfTwo(t, 1, func(w *world) { w.useKueue(capacity.ClusterQueue{Name: "gpus", HasCohort: true}) })
		edit(second.FirstReplica[0])
		j.run(60)
		if !j.serves(first) || slices.ContainsFunc(j.log, func(line string) bool { return strings.Contains(line, string(turn.Asked)) }) {
			j.fail("%s: the first model was asked to yield", name)
		}
	}
}
