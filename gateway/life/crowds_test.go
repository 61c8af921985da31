package life_test

import (
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// This file checks part of invariant 10: moving a replica off a failing node never costs the replica the GPUs that it
// had. In these lives, called crowds, engines fail to start in a cluster with few free GPUs, while other Pods wait for
// any GPU that becomes free.

// moveTime is how long a move is watched. It is long enough for the moved replica's Pods to stop and be recreated.
const moveTime = 2 * time.Minute

// lastMove is a snapshot of the model and the Pods that compete with it, taken when a replica was last moved off a
// failing node.
type lastMove struct {
	at         time.Time
	generation int64
	// group is the ServingGroup that was moved. It is empty if a replacement replica took over instead.
	group string
	// lacking is the number of the model's Pods that had no node before the move.
	lacking int
	// competitors holds the Pods of other models and tools that were waiting for a node.
	competitors sets.Set[types.UID]
}

// crowdFeatures lists the optional features of the model whose engines fail, each with the percentage of lives that use
// it.
var crowdFeatures = []feature{
	{name: "never-sleeps", percent: 70},
	{name: "recovers-in-place", percent: 70},
	{name: "surge", percent: 60},
	{name: "two-replicas", percent: 40},
	{name: "workers", percent: 25},
	{name: "pair", percent: 15},
	{name: "rolls-roles", percent: 25},
	{name: "loads-slowly", percent: 40},
	{name: "stops-slowly", percent: 40},
}

func drawCrowd(random *rand.Rand) life {
	nodes := pick(random, "1+1", "1+1", "1+1+1", "2+1", "2+2", "1+1+1+1", "1")
	limit := pick(random, "", "", "", " quota=2", " quota=3", " queue=1", " queue=2")
	model := "a " + modelServing
	for _, f := range crowdFeatures {
		if random.IntN(100) < f.percent {
			model += " " + f.name
		}
	}
	script := life{teamOfModels + " nodes=" + nodes + limit + pick(random, "", " packs"), model, "a edit leave=true", "clients a=1", "wait 5m"}
	if random.IntN(3) == 0 {
		script = append(script, "b "+pick(random, modelServing, vllmService), "clients b=1", "wait 2m")
	}
	script = append(script, "foreign "+pick(random, "0", "1", "1", "2"), "wait 10s",
		"a "+pick(random, "break-gpu one", "break-gpu last", "crash-everywhere one"))
	steps := []string{
		"foreign 0", "foreign 1", "nodes " + nodes + "+1", "nodes " + nodes + "+1", "repair-gpus", "wait 0s",
		"a edit image=v0.36.1", "a edit partition=1,flag=4096", "a scale 1", "a scale 2",
	}
	for range 3 {
		script = append(script, pick(random, "wait 2m", "wait 4m", "wait 6m"), pick(random, steps...))
	}
	return append(script, "wait 3m", "repair-gpus")
}

func (t *team) repairGPUs() {
	t.tell("# Engines can start on all nodes again.")
	clear(t.machines)
	for _, m := range t.members {
		m.failsEverywhere = false
	}
}

func (w *world) lackingPods() int {
	return len(only(w.pods(), func(p *corev1.Pod) bool { return isPending(p) && !w.isReplacement(p) }))
}

// noteMove takes the lastMove snapshot. It is called when the manager has begun a move, or has let a replacement
// replica take over from a replica that fails to start.
func (w *world) noteMove() {
	w.lastMove = lastMove{at: w.now, generation: w.model().GetGeneration(), lacking: w.lackingBeforePlan, competitors: sets.New[types.UID]()}
	for _, p := range only(w.allPods(), isPending) {
		if modelOf(p) != w.name {
			w.lastMove.competitors.Insert(p.UID)
		}
	}
}

// checkMoveKeepsGPUs checks that a recently moved replica is not left waiting while a competing Pod has been scheduled.
// It runs after each scheduler pass.
func (w *world) checkMoveKeepsGPUs() {
	if w.modelServing() == nil {
		return
	}
	move := &w.lastMove
	w.lackingBeforePlan = w.lackingPods()
	if w.Since(move.at) > moveTime || w.model().GetGeneration() != move.generation || w.lackingPods() <= move.lacking {
		return
	}
	hasMovedAndWaits := func(p *corev1.Pod) bool { return replicaOf(p) == move.group && isPending(p) }
	if move.group != "" && w.hasOutdatedPods() && !slices.ContainsFunc(w.pods(), hasMovedAndWaits) {
		return // The waiting Pods belong to another ServingGroup, which the rollout has deleted.
	}
	for _, p := range only(w.allPods(), isPlaced) {
		if move.competitors.Has(p.UID) {
			w.violate("move costs GPUs: %s has moved a replica, whose Pods now wait while Pod %s has a node", w.name, p.Name)
		}
	}
}

// hasCapacityToMove reports whether pod's replica is certain to fit on working nodes, which requires that no Pod is
// waiting for a node.
func (w *world) hasCapacityToMove(pod *corev1.Pod) bool {
	if w.team == nil {
		return true
	}
	isOwn := func(p *corev1.Pod) bool { return modelOf(p) == w.name && replicaOf(p) == replicaOf(pod) }
	free := w.vacancyBeside(slices.DeleteFunc(w.allPods(), isOwn))
	for i, node := range all[*corev1.Node](w.store) {
		if w.machine(node.Name).hasBrokenGPU {
			free.nodes[i] = 0
		}
	}
	return !slices.ContainsFunc(w.allPods(), isPending) && free.canStart(len(only(w.pods(), isOwn)), gpusOf(pod))
}

// mayBeReplacedForFailedStarts reports whether p has failed to start often enough to get a replacement replica, and may
// have no other node to move to.
func (w *world) mayBeReplacedForFailedStarts(p *corev1.Pod) bool {
	r := w.failing[roleReplicaOf(p)]
	return r != nil && r.crashes >= startsBeforeAMove && !r.neverStarts && editable(w.model()).leavesFailingNodes() &&
		(w.team != nil || len(p.Spec.NodeSelector) > 0 || len(w.openNodes()) < 2)
}
