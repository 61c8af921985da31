package life_test

import (
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// gracePeriod is that of the neighbor's Pods.
	gracePeriod = 40 * time.Second
	never       = time.Duration(math.MaxInt64)
	// patience is how long after its last request a data plane keeps a model awake that has not served yet.
	patience = 30 * time.Minute
)

// pace is how long the Pods of a neighbor take to load, and to stop.
type pace struct{ load, stop time.Duration }

var neighbors = map[string]pace{
	"to-a-slow-model":   {load: time.Minute, stop: gracePeriod},
	"to-a-broken-model": {load: never, stop: gracePeriod},
	// A driver that hangs keeps these Pods far beyond their grace period.
	"to-a-stuck-model": {load: roundTime, stop: gracePeriod + 90*time.Second},
}

// neighbor stands in for a second model with yieldSeconds, with its manager, its Pods and its reports. It needs all the room
// of the cluster, which is counted in Pods.
type neighbor struct {
	sharing.Model
	pace
	size int
	// pods are one gang, so they are all in the same state. They have been in it since changedAt.
	pods      []corev1.Pod
	changedAt time.Time
	// hasRequests is set by the steps.
	hasRequests bool
	lastRequest time.Time
}

func newNeighbor(size int, p pace) *neighbor {
	n := &neighbor{size: size, pace: p, hasRequests: true, Model: sharing.Model{
		Owner: capacity.Owner{Namespace: namespace, Kind: capacity.KindModelServing, Name: "neighbor"}, Hold: time.Hour, IsAsleep: true,
	}}
	labels := map[string]string{names.LabelModelServing: n.Name, names.LabelGroup: n.Name}
	n.Replica = slices.Repeat([]*corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Labels: labels}}}, size)
	n.Replicas, n.HasSlept = 1, true
	return n
}

func (n *neighbor) holdsRoom() bool  { return len(n.pods) > 0 && n.pods[0].Spec.NodeName != "" }
func (n *neighbor) isStopping() bool { return len(n.pods) > 0 && n.pods[0].DeletionTimestamp != nil }

// runPods takes one step in a round. hasRoom says that no Pod of the model is on the node.
func (n *neighbor) runPods(now time.Time, hasRoom bool) {
	change := func(do func(*corev1.Pod)) {
		for i := range n.pods {
			do(&n.pods[i])
		}
		n.changedAt = now
	}
	isDraining := n.IsAsleep && !n.HasSlept
	n.HasSlept = n.IsAsleep
	switch {
	case isDraining:
	case n.isStopping():
		if now.Sub(n.changedAt) >= n.stop {
			n.pods = nil
		}
	case n.HasSlept && n.holdsRoom():
		change(func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.NewTime(now.Add(gracePeriod))) })
	case n.HasSlept:
		n.pods = nil
	case len(n.pods) == 0:
		n.pods = slices.Repeat([]corev1.Pod{*n.Replica[0]}, n.size)
		change(func(p *corev1.Pod) { p.CreationTimestamp = metav1.NewTime(now) })
	case !n.holdsRoom() && hasRoom:
		change(func(p *corev1.Pod) { p.Spec.NodeName = "node-0" })
	}
	n.Serves = n.holdsRoom() && !n.HasSlept && !n.isStopping() && now.Sub(n.changedAt) >= n.load
}

func (n *neighbor) report(now time.Time) {
	n.Use = useOf(n.hasRequests, n.Serves, n.Turn.Phase.HoldsRequests())
	switch {
	case n.hasRequests:
		n.lastRequest = now
	case !n.IsAsleep && !n.Serves && now.Sub(n.lastRequest) < patience:
		n.Use = demand.Quiet
	}
}

// useOf stands in for what the data planes report of a model.
func useOf(hasRequests, hasServer, holdsRequests bool) demand.Use {
	switch {
	case hasRequests && hasServer && !holdsRequests:
		return demand.Busy
	case hasRequests:
		return demand.Wanted
	case holdsRequests:
		return demand.Released
	}
	return demand.Spare
}

// sharedCluster has one node, on which only the number of Pods is scarce.
func (w *world) sharedCluster(n *neighbor) *sharing.Cluster {
	node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-0"}, Status: corev1.NodeStatus{Allocatable: corev1.ResourceList{}}}
	for _, p := range slices.Concat(w.pods(), w.workload().Replica) {
		for name := range capacity.Requests(p) {
			node.Status.Allocatable[name] = resource.MustParse("100T")
		}
	}
	node.Status.Allocatable[corev1.ResourcePods] = *resource.NewQuantity(int64(n.size), resource.DecimalSI)
	var pods []corev1.Pod
	for _, p := range w.pods() {
		if p.Status.Phase != corev1.PodFailed {
			pods = append(pods, *p)
		}
	}
	pods = append(pods, n.pods...)
	return &sharing.Cluster{Cluster: capacity.New([]corev1.Node{node}, pods), Pods: pods}
}
