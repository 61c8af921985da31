package life_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// turnRounds are enough for a turn, with the drains of the model that gives way.
const turnRounds = 20

// neighbor stands in for a second model with yieldSeconds. It needs all the room of the cluster, which is counted in Pods. Its
// Pods come and go as soon as it is decided.
type neighbor struct {
	sharing.Model
	size int
}

// takeTurns lets the model give way to a neighbor, and ask for its room again at once. It has promise 5.
func (w *world) takeTurns() {
	if models.ScaleToZero(w.model()).Yield == 0 || **editable(w.model()).replicas == 0 || w.isIdle || w.usedRoom() == 0 {
		return
	}
	load, wasFull, room := maps.Clone(w.load), w.isFull, w.room
	defer func() {
		w.tell("# The neighbor is deleted.")
		w.load, w.isFull, w.room, w.turn, w.translated = load, wasFull, room, turn.Turn{}, 0
		w.wake()
		w.noteRollout()
	}()
	w.tell("# The cluster is full, the model is idle, and a request waits for a neighbor with yieldSeconds.")
	clear(w.load)
	w.isFull, w.room = true, w.usedRoom()
	n := newNeighbor(w.room)
	isAwake := func() bool { return !n.IsAsleep }
	hasTurn := w.awaitTurn(n, demand.Spare, isAwake)
	if w.owesTurn(n) && w.turn.Phase == turn.GaveWay {
		// A rollout can keep the model awake for most of those rounds. The turn that has begun since gets rounds of its own.
		hasTurn = w.awaitTurn(n, demand.Spare, isAwake)
	}
	switch {
	case hasTurn && w.turn.Phase == turn.GaveWay:
		w.gaveWay++
		w.returnFrom(n)
	case w.owesTurn(n):
		w.violate("no turn: the neighbor is %s, and the model is %q and says: %s", n.Turn.Phase, w.turn.Phase, w.asleep().Message)
	}
}

// owesTurn reports whether the neighbor waits for a model that does not say why it keeps its Pods.
func (w *world) owesTurn(n *neighbor) bool {
	return n.IsAsleep && w.asleep().Reason != turn.ReasonCannotGiveWay && w.hasOnlyReadyPods()
}

func (w *world) asleep() *metav1.Condition {
	return meta.FindStatusCondition(w.conditions(), workloadv1alpha1.ConditionAsleep)
}

func (w *world) hasOnlyReadyPods() bool {
	return len(w.pods()) > 0 && !slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool { return !isReady(p) })
}

func (w *world) returnFrom(n *neighbor) {
	w.tell("# A request comes for the model while the neighbor is busy.")
	n.Use = demand.Busy
	// A replica that has grown beyond the cluster wakes at once, since no turn could help it.
	if w.awaitTurn(n, demand.Wanted, func() bool { return !w.isIdle }) {
		if len(w.workload().Replica) <= n.size {
			w.violate("turn taken: the model wakes while the neighbor is busy")
		}
		return
	}
	if len(w.pods()) > 0 {
		w.violate("Pods out of turn: the model has %d Pods while it waits", len(w.pods()))
	}
	w.tell("# The neighbor becomes idle.")
	n.Use = demand.Spare
	isScheduled := func() bool { return !w.isIdle && w.turn.Phase == turn.None }
	if !w.awaitTurn(n, demand.Wanted, isScheduled) && (w.isIdle || w.workload().Replicas == 1 && w.hasAllPods()) {
		w.violate("no turn back: the model is %q with %d Pods, for a room of %d", w.turn.Phase, len(w.pods()), w.room)
	}
}

// hasAllPods is false while the manager creates no Pods, as before a download has ended.
func (w *world) hasAllPods() bool { return len(w.pods()) >= len(w.workload().Replica) }

func newNeighbor(size int) *neighbor {
	n := &neighbor{size: size, Model: sharing.Model{
		Owner: capacity.Owner{Namespace: namespace, Kind: capacity.KindModelServing, Name: "neighbor"}, Hold: time.Hour,
		IsAsleep: true, Reports: sharing.Reports{Use: demand.Wanted},
	}}
	labels := map[string]string{names.LabelModelServing: n.Name, names.LabelGroup: n.Name}
	n.Replica = slices.Repeat([]*corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Labels: labels}}}, size)
	n.Replicas, n.HasSlept = 1, true
	return n
}

func (w *world) workload() sharing.Workload {
	if ms := w.modelServing(); ms != nil {
		return sharing.OfModelServing(ms, nil)
	}
	return sharing.OfVLLMService(w.vllmService(), nil)
}

// awaitTurn lets the leader decide after each round, until something has happened.
func (w *world) awaitTurn(n *neighbor, use demand.Use, hasHappened func() bool) bool {
	for range turnRounds {
		w.round()
		w.decideTurns(n, use)
		if hasHappened() || w.violation != nil {
			return w.violation == nil
		}
	}
	return false
}

func (w *world) decideTurns(n *neighbor, use demand.Use) {
	holdsRequests := slices.ContainsFunc(w.dataPlane.snapshot.Backends, func(b ir.Backend) bool { return b.ScaleToZero.HoldsRequests })
	if use == demand.Spare && holdsRequests {
		use = demand.Released
	}
	if n.Use == demand.Spare && n.Turn.Phase.HoldsRequests() {
		n.Use = demand.Released
	}
	settings := models.ScaleToZero(w.model())
	own := sharing.Model{
		Owner: models.OwnerOf(settings.Model), Yield: settings.Yield, Hold: settings.Hold, Turn: w.turn, IsAsleep: w.isIdle,
		Reports: sharing.Reports{Use: use}, Workload: w.workload(),
	}
	decisions := sharing.Decide([]sharing.Model{own, n.Model}, w.sharedCluster(n), w.now)
	if w.turn.Phase == turn.GaveWay && !own.HasSlept && !decisions[0].IsAsleep {
		w.violate("gave way in vain: the manager has kept the model awake, and had not said so before")
	}
	w.turn, w.translated = decisions[0].Turn, 0
	if decisions[0].IsAsleep {
		w.isIdle = true
	} else {
		w.wake()
	}
	n.Turn, n.IsAsleep, n.HasSlept = decisions[1].Turn, decisions[1].IsAsleep, decisions[1].IsAsleep
	w.room = n.size
	if !n.IsAsleep {
		w.room = 0
	}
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
	for _, p := range n.Replica {
		if !n.IsAsleep {
			pods = append(pods, corev1.Pod{ObjectMeta: p.ObjectMeta, Spec: corev1.PodSpec{NodeName: node.Name}})
		}
	}
	return &sharing.Cluster{Cluster: capacity.New([]corev1.Node{node}, pods), Pods: pods}
}

// A step that does not apply does nothing, so the lives alone would not show that any model gives way.
func TestModelsGiveWayUnlessARolloutKeepsThem(t *testing.T) {
	l := newLives(t)
	paused := []string{"ModelServing gives-way four-replicas surge", "edit image=v0.36.1", "rounds 5", "gangway pause", "rest", "give-way"}
	for _, test := range []struct {
		script life
		turns  int
	}{
		{life{"VLLMService gives-way", "trip give-way"}, 1},
		{life{"ModelServing pair workers gives-way", "trip give-way"}, 1},
		{paused, 0},
		{slices.Concat(paused, []string{"gangway resume", "rest", "trip give-way"}), 1},
	} {
		if w, _ := l.live(test.script); w.violation != nil || w.gaveWay != test.turns {
			t.Errorf("the model gave way %d times, want %d: %s", w.gaveWay, test.turns, l.describe(test.script))
		}
	}
}
