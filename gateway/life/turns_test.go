package life_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// This file has promise 5: an idle model gives way unless it says that it cannot, never in vain, and gets its turn again.
//
// These are the exceptions, which docs/guides/many-models.md has as limits:
//   - A neighbor that never starts keeps its room until 30 minutes after its last request, because it seems to be loading.
//   - A model keeps its Pods after all if its download ends just as it gives way, because that starts a rollout.

// turnRounds are enough for a turn, with the drains of the model that gives way.
const turnRounds = 20

// clients says whether the model has requests while it takes turns.
type clients bool

const (
	idleClients clients = false
	busyClients clients = true
)

// besideNeighbor fills the cluster with the model, and lets a request wait for a neighbor while story runs.
func (w *world) besideNeighbor(p pace, story func(*neighbor)) {
	if models.ScaleToZero(w.model()).Yield == 0 || **editable(w.model()).replicas == 0 || w.isIdle || w.usedRoom() == 0 {
		return
	}
	load, wasFull, room := maps.Clone(w.load), w.isFull, w.room
	w.tell("# The cluster is full, and a request waits for a neighbor with yieldSeconds.")
	size := w.usedRoom()
	w.isFull, w.room = true, size
	story(newNeighbor(size, p))
	w.tell("# The neighbor is deleted, and a request comes for the model.")
	gone := newNeighbor(size, p)
	gone.hasRequests = false
	isBack := w.awaitTurn(gone, busyClients, func() bool { return !w.isIdle && !w.turn.Phase.HoldsRequests() })
	if !isBack {
		w.violate("turn left: the model is %q without a neighbor", w.turn.Phase)
	}
	w.load, w.isFull, w.room, w.turn, w.translated = load, wasFull, room, turn.Turn{}, 0
	w.noteRollout()
}

// stayBusy lets a neighbor wait while the model has requests.
func (w *world) stayBusy() {
	w.besideNeighbor(neighbors["to-a-slow-model"], w.keepTurn)
}

// keepTurn has promise 7 for turns: a model with requests keeps its room, also while it loads or rolls out. A recovery is
// the exception: while the model has no Pods, nothing claims its room. docs/guides/many-models.md has that limit.
func (w *world) keepTurn(n *neighbor) {
	w.tell("# Both models have requests.")
	n.hasRequests = true
	hasLostTurn := w.awaitTurn(n, busyClients, func() bool { return w.isIdle || w.holdsRequests() || n.holdsRoom() })
	if hasLostTurn && w.struck.Len() == 0 {
		w.violate("turn lost: the model has requests and is %q, and the neighbor is %q", w.turn.Phase, n.Turn.Phase)
	}
}

// takeTurns lets the model give way to one of the neighbors, and ask for its room again at once.
func (w *world) takeTurns(kind string) {
	p, isKnown := neighbors[kind]
	if !isKnown {
		panic(fmt.Sprintf("there is no neighbor %q", kind))
	}
	w.besideNeighbor(p, w.giveWay)
}

func (w *world) giveWay(n *neighbor) {
	w.tell("# The model is idle.")
	w.endRequests()
	isAwake := func() bool { return !n.IsAsleep }
	hasTurn := w.awaitTurn(n, idleClients, isAwake)
	if w.owesTurn(n) && w.turn.Phase == turn.GaveWay {
		// A rollout can keep the model awake for most of those rounds. The turn that has begun since gets rounds of its own.
		hasTurn = w.awaitTurn(n, idleClients, isAwake)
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
	w.tell("# A request comes for the model while the neighbor starts for its own requests.")
	// A replica that has grown beyond the cluster wakes at once, since no turn could help it.
	if w.awaitTurn(n, busyClients, func() bool { return !w.isIdle }) {
		if len(w.workload().Replica) <= n.size {
			w.violate("turn taken: the model wakes while the neighbor is busy")
		}
		return
	}
	if len(w.pods()) > 0 {
		w.violate("Pods out of turn: the model has %d Pods while it waits", len(w.pods()))
	}
	w.tell("# The requests for the neighbor end.")
	n.hasRequests = false
	if !n.Serves {
		w.tell("# The neighbor has never started, and keeps its room for %s.", patience)
		w.now = w.now.Add(patience)
	}
	isStopping := w.awaitTurn(n, busyClients, n.isStopping)
	if isStopping {
		w.tell("# A request comes for the neighbor while its Pods take %s to stop.", n.stop)
		n.hasRequests = true
	}
	isScheduled := func() bool { return !w.isIdle && w.turn.Phase == turn.None }
	hasTurn := w.awaitTurn(n, busyClients, isScheduled)
	switch {
	case hasTurn:
		w.keepTurn(n)
	case w.isIdle || w.workload().Replicas == 1 && w.hasAllPods():
		w.violate("no turn back: the model is %q with %d Pods, for a room of %d", w.turn.Phase, len(w.pods()), w.room)
	}
}

// hasAllPods is false while the manager creates no Pods, as before a download has ended.
func (w *world) hasAllPods() bool { return len(w.pods()) >= len(w.workload().Replica) }

func (w *world) workload() sharing.Workload {
	if ms := w.modelServing(); ms != nil {
		return sharing.OfModelServing(ms, w.pods(), nil)
	}
	return sharing.OfVLLMService(w.vllmService(), w.pods(), nil)
}

// awaitTurn lets the leader decide after each round, until something has happened.
func (w *world) awaitTurn(n *neighbor, c clients, hasHappened func() bool) bool {
	for range turnRounds {
		w.round()
		n.runPods(w.now, w.usedRoom() == 0)
		n.report(w.now)
		w.room = n.size
		if n.holdsRoom() {
			w.room = 0
		}
		w.decideTurns(n, useOf(c == busyClients, len(w.served) > 0, w.holdsRequests()))
		if hasHappened() || w.violation != nil {
			return w.violation == nil
		}
	}
	return false
}

func (w *world) holdsRequests() bool {
	return slices.ContainsFunc(w.dataPlane.snapshot.Backends, func(b ir.Backend) bool { return b.ScaleToZero.HoldsRequests })
}

func (w *world) decideTurns(n *neighbor, use demand.Use) {
	settings := models.ScaleToZero(w.model())
	own := sharing.Model{
		Owner: models.OwnerOf(settings.Model), Yield: settings.Yield, Hold: settings.Hold, Turn: w.turn, IsAsleep: w.isIdle,
		Reports: sharing.Reports{Use: use}, Workload: w.workload(),
	}
	decisions := sharing.Decide([]sharing.Model{own, n.Model}, w.sharedCluster(n), w.now)
	if w.turn.Phase == turn.GaveWay && !own.HasSlept && !decisions[0].IsAsleep && !w.hasGotWeightsSince(w.turn.Began) {
		w.violate("gave way in vain: the manager has kept the model awake, and had not said so before")
	}
	w.turn, w.translated = decisions[0].Turn, 0
	if decisions[0].IsAsleep {
		w.isIdle = true
	} else {
		w.wake()
	}
	n.Turn, n.IsAsleep = decisions[1].Turn, decisions[1].IsAsleep
}

func (w *world) hasGotWeightsSince(t time.Time) bool {
	c := meta.FindStatusCondition(w.conditions(), workloadv1alpha1.ConditionWeightsReady)
	return c != nil && c.Status == metav1.ConditionTrue && c.LastTransitionTime.After(t)
}

// A step that does not apply does nothing, so the lives alone would not show that any model gives way.
func TestModelsGiveWayUnlessARolloutKeepsThem(t *testing.T) {
	l := newLives(t)
	paused := []string{"ModelServing gives-way four-replicas surge", "edit image=v0.36.1", "rounds 5", "gangway pause", "rest", "give-way to-a-slow-model"}
	for _, test := range []struct {
		script life
		turns  int
	}{
		{life{"VLLMService gives-way", "trip give-way"}, 1},
		{life{"ModelServing pair workers gives-way", "trip give-way"}, 1},
		{life{"ModelServing gives-way", "give-way to-a-broken-model", "give-way to-a-stuck-model"}, 2},
		{paused, 0},
		{slices.Concat(paused, []string{"gangway resume", "rest", "trip give-way"}), 1},
	} {
		if w, _ := l.live(test.script); w.violation != nil || w.gaveWay != test.turns {
			t.Errorf("the model gave way %d times, want %d: %s", w.gaveWay, test.turns, l.describe(test.script))
		}
	}
}
