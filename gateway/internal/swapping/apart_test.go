package swapping

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// moment is the input of one pass.
type moment struct {
	models []Model
	nodes  []corev1.Node
	pods   []corev1.Pod
	now    time.Time
}

func (m moment) decide() []Decision {
	return decide(m.models, &Cluster{Cluster: capacity.New(m.nodes, m.pods), Pods: m.pods}, m.now)
}

// record returns the seconds of a drawn world in which a turn moves on. Its models select a zone that has only its nodes.
func record(t *testing.T, seed uint64, zone string) (moments []moment) {
	t.Helper()
	label := map[string]string{"zone": zone}
	move := func(pod *corev1.Pod) *corev1.Pod {
		pod = pod.DeepCopy()
		pod.Spec.NodeSelector, pod.Labels[names.LabelModelServing] = label, zone+pod.Labels[names.LabelModelServing]
		if pod.Spec.NodeName != "" {
			pod.Spec.NodeName = zone + pod.Spec.NodeName
		}
		return pod
	}
	j := judge(t, drawWorld(seed))
	j.judge = func(decisions []Decision) {
		if !slices.ContainsFunc(decisions, func(d Decision) bool { return d.Swap.Began.Equal(j.now) }) {
			return
		}
		next, cluster := moment{now: j.now}, j.cluster()
		for _, node := range cluster.Nodes {
			node.Name, node.Labels = zone+node.Name, label
			next.nodes = append(next.nodes, *node.Node)
		}
		for i := range cluster.Pods {
			next.pods = append(next.pods, *move(&cluster.Pods[i]))
		}
		for _, m := range j.models {
			moved := m.Model
			moved.Name, moved.FirstReplica = zone+m.Name, slices.Repeat([]*corev1.Pod{move(m.FirstReplica[0])}, m.size)
			moved.Urgent = slices.Repeat([][]*corev1.Pod{moved.FirstReplica}, len(m.Urgent))
			moved.Additional = slices.Repeat([][]*corev1.Pod{moved.FirstReplica}, len(m.Additional))
			next.models = append(next.models, moved)
		}
		moments = append(moments, next)
	}
	j.withTroubles()
	return moments
}

func TestTurnsOnOtherNodesMakeNoDifference(t *testing.T) {
	for n := *seed; n < *seed+*seeds/8; n++ {
		east, west := record(t, n, "east"), record(t, n+1000, "west")
		for i := range min(len(east), len(west)) {
			a, b := east[i], west[i]
			b.now = a.now
			both := moment{slices.Concat(a.models, b.models), slices.Concat(a.nodes, b.nodes), slices.Concat(a.pods, b.pods), a.now}
			if diff := cmp.Diff(slices.Concat(a.decide(), b.decide()), both.decide()); diff != "" {
				t.Fatalf("seed %d, moment %d (-each zone alone +in one cluster):\n%s", n, i, diff)
			}
		}
	}
}

func TestAGangThatAwaitsItsOldPodsDelaysNoOtherTurn(t *testing.T) {
	j := judge(t, newWorld(1, 1, 1, 1))
	gang, idle, waiter := j.add("gang", 2, 1), j.add("idle", 1, 1), j.add("waiter", 1, 1)
	j.start(gang, idle)
	gang.isAlwaysBusy, j.staying(gang)[0].goneAt = true, j.now.Add(2*time.Minute) // A rollout replaces it.
	j.run(2)
	j.request(waiter)
	j.run(12)
	j.expect(waiter)
	j.run(110)
	j.expect(waiter, gang)
}

// A model that counts as helped has failed its turn when it falls asleep.
func TestAModelWithoutRequestsDoesNotCountAsHelped(t *testing.T) {
	w := newWorld(1, 1)
	gave, unneeded, holder := w.add("gave", 1, 1), w.add("unneeded", 1, 1), w.add("holder", 1, 1)
	gave.Swap, gave.Use = swapstate.State{Phase: swapstate.Yielded, Began: w.now, For: w.now.Add(-time.Minute)}, demand.Wanted
	unneeded.IsAtZero, unneeded.HasScaledToZero, holder.IsAtZero, holder.HasScaledToZero = false, false, false, false
	w.replicas = []*replica{{of: unneeded, name: "pending"}, {of: holder, name: "placed", nodes: []int{0}}}
	w.observe(unneeded)
	got := decide([]Model{gave.Model, unneeded.Model, holder.Model}, w.cluster(), w.now)[1].Swap
	if diff := cmp.Diff(swapstate.State{Phase: swapstate.Unneeded, Began: w.now}, got); diff != "" {
		t.Errorf("the turn (-want +got):\n%s", diff)
	}
}

func TestModelsForDifferentGPUsAreNotInterchangeable(t *testing.T) {
	needing := func(mib string) *modelState {
		memory := corev1.NodeSelectorRequirement{Key: "nvidia.com/gpu.memory", Operator: corev1.NodeSelectorOpGt, Values: []string{mib}}
		required := &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{memory}}}}
		pod := &corev1.Pod{Spec: corev1.PodSpec{Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: required}}}}
		m := &modelState{}
		m.Model = &Model{}
		m.FirstReplica = []*corev1.Pod{pod}
		return m
	}
	p := &pass{cluster: &Cluster{Cluster: capacity.New(nil, nil)}}
	if p.areInterchangeable(needing("20000"), needing("40000")) || !p.areInterchangeable(needing("20000"), needing("20000")) {
		t.Error("the node affinity does not decide whether two models can take each other's places")
	}
}
