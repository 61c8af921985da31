package life_test

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks invariant 10: a replica leaves a node on which it has failed to start three times, if its revision
// has served before. It moves at most three times until it serves, and never if the user has turned moves off. A held
// version counts as unproven.

const startsBeforeAMove, maxMoves = 3, 3

// startups is what the checks for moves off failing nodes have observed about the engines' startups.
type startups struct {
	haveServed sets.Set[types.UID]
	// servedRevisions holds the revisions that have had a replica whose Pods were all Ready for minReadySeconds.
	servedRevisions sets.Set[string]
	// failing holds the role replicas that have crashed since they last served.
	failing  map[string]*failingReplica
	allMoves int
	lastMove lastMove
	// lackingBeforePlan is the number of Pods that had no node after the last scheduler pass.
	lackingBeforePlan int
}

type failingReplica struct {
	revision    string
	neverStarts bool
	// failedOn holds the nodes on which a Pod of the replica has crashed by itself, and not because its worker did.
	failedOn sets.Set[string]
	// needless counts, by Pod name, the crashes that happened although nothing prevented a move. It is cleared when any
	// replica moves.
	needless       map[string]int
	crashes, moves int
	// earlierMoves is how many of the moves may have been made by an earlier replica with the same name.
	earlierMoves int
}

func (m manifest) leavesFailingNodes() bool {
	return m.ms != nil && ptr.Deref(m.ms.Spec.Template.LeaveFailingNodes, m.ms.Spec.RecoveryPolicy != workloadv1alpha1.RecoverNone)
}

// noteServers records which Pods and revisions have served. It runs after the kubelets in each round.
func (w *world) noteServers() {
	pods := w.pods()
	w.forgetSupersededMoves(pods)
	down := replicasOf(only(pods, func(p *corev1.Pod) bool { return !isReady(p) }))
	for _, p := range only(pods, isReady) {
		if !isWorker(p) {
			delete(w.failing, roleReplicaOf(p))
		}
		if !down.Has(replicaOf(p)) {
			w.haveServed.Insert(p.UID)
		}
		if !down.Has(replicaOf(p)) && w.hasProvenItself(p) && !w.lacksFailingReplica(p, pods) {
			w.servedRevisions.Insert(revisionOf(p))
		}
	}
}

// lacksFailingReplica reports whether a role in p's group has no Pod, because its only Pod was lost while it failed to
// start with p's revision. The remaining Pods are all Ready then, but they do not show that the revision works.
func (w *world) lacksFailingReplica(p *corev1.Pod, pods []*corev1.Pod) bool {
	for name, r := range w.failing {
		group, roleID, _ := strings.Cut(name, "/")
		hasRole := func(other *corev1.Pod) bool {
			return replicaOf(other) == group && strings.HasPrefix(roleID, other.Labels[names.LabelRole]+"-")
		}
		if group == replicaOf(p) && r.revision == revisionOf(p) && !slices.ContainsFunc(pods, hasRole) {
			return true
		}
	}
	return false
}

func (w *world) hasProvenItself(p *corev1.Pod) bool {
	ms := w.modelServing()
	return ms != nil && slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && w.Since(c.LastTransitionTime.Time) > time.Duration(ms.Spec.MinReadySeconds)*time.Second
	})
}

func (w *world) failingReplicaOf(p *corev1.Pod) *failingReplica {
	name, revision := roleReplicaOf(p), revisionOf(p)
	if w.failing[name] == nil || w.failing[name].revision != revision {
		w.failing[name] = &failingReplica{revision: revision, failedOn: sets.New[string](), needless: map[string]int{}}
	}
	return w.failing[name]
}

// forgetReplacedRevisions runs after an edit, and removes from servedRevisions the revisions that have been replaced.
// Such a revision is unproven again if the edit returns to it.
func (w *world) forgetReplacedRevisions() {
	for revision := range w.servedRevisions {
		hasIt := func(p *corev1.Pod) bool { return revisionOf(p) == revision }
		if !slices.ContainsFunc(w.pods(), hasIt) && slices.ContainsFunc(w.pods(), isReady) {
			w.servedRevisions.Delete(revision)
		}
	}
}

// forgetStartups forgets the failed startups of a Pod that a scale-down removes. If the Pod is the only canary and is
// down, no evidence remains that its revision has served, so that is forgotten too.
func (w *world) forgetStartups(pod *corev1.Pod) {
	delete(w.failing, roleReplicaOf(pod))
	hasItsRevision := func(p *corev1.Pod) bool {
		return revisionOf(p) == revisionOf(pod) && roleReplicaOf(p) != roleReplicaOf(pod)
	}
	if !isReady(pod) && !slices.ContainsFunc(w.pods(), hasItsRevision) && slices.ContainsFunc(w.pods(), isReady) {
		w.servedRevisions.Delete(revisionOf(pod))
	}
}

// forgetSupersededMoves discounts the moves of each role replica that other replicas have superseded. A later replica
// with the same name is a new replica, and may move three times again.
func (w *world) forgetSupersededMoves(pods []*corev1.Pod) {
	ms := w.modelServing()
	if ms == nil || len(w.failing) == 0 {
		return
	}
	existing, wanted := sets.New[string](), 0
	for _, p := range pods {
		existing.Insert(roleReplicaOf(p))
	}
	for _, role := range ms.Spec.Template.Roles {
		wanted += int(*ms.Spec.Replicas * *role.Replicas)
	}
	for name, r := range w.failing {
		if !existing.Has(name) && existing.Len() >= wanted {
			r.earlierMoves = r.moves
		}
	}
}

// noteCrash counts a failed startup of p, and checks that its replica is moved before too many of them. It is called
// just before the engine exits. A crash of a serving engine does not count as a failed startup.
func (w *world) noteCrash(p *corev1.Pod) {
	if isReady(p) && !isWorker(p) {
		return
	}
	r := w.failingReplicaOf(p)
	r.crashes++
	r.neverStarts = failingTags.MatchString(p.Spec.Containers[0].Image)
	if w.cannotPrepareGPU(p) || w.isInCrashLoop(p) {
		r.failedOn.Insert(p.Spec.NodeName)
	}
	if !w.couldMove(p) {
		return
	}
	r.needless[p.Name]++
	// The margin allows for a worker, whose crash under load looks like a failed startup, and for the backoff of a
	// recovery.
	if r.needless[p.Name] > startsBeforeAMove+2 {
		w.violate("no move: Pod %s has failed to start %d times on %s, beside nodes that work", p.Name, r.needless[p.Name], p.Spec.NodeName)
	}
}

// couldMove reports whether Gangway should be able to fix pod by moving it to another node, and no other replica might
// be moving.
func (w *world) couldMove(pod *corev1.Pod) bool {
	works := func(node *corev1.Node) bool { return *w.machine(node.Name) == machine{} }
	mayBeMoving := func(p *corev1.Pod) bool {
		other := w.failing[roleReplicaOf(p)]
		return other != nil && other.moves > 0 && roleReplicaOf(p) != roleReplicaOf(pod)
	}
	// An engine also fails while another Pod of its replica is on a lost node, so such failures do not point to a GPU.
	isLostPartner := func(p *corev1.Pod) bool { return roleReplicaOf(p) == roleReplicaOf(pod) && w.machineOf(p).isSilent() }
	r := w.failingReplicaOf(pod)
	return editable(w.model()).leavesFailingNodes() && w.machineOf(pod).hasBrokenGPU && w.servedRevisions.Has(r.revision) && r.moves < maxMoves &&
		!w.isHeldPod(pod) && w.hasCapacityToMove(pod) && !slices.ContainsFunc(w.pods(), isLostPartner) &&
		len(pod.Spec.NodeSelector) == 0 && slices.ContainsFunc(w.openNodes(), works) && !slices.ContainsFunc(w.pods(), mayBeMoving)
}

// checkMoves checks the moves that the manager has just begun, and runs after each manager pass. It reads them from the
// status, because nothing else distinguishes a move from other recoveries.
func (w *world) checkMoves() {
	begun := 0
	for _, record := range w.modelServing().Status.FailedStarts {
		replica, n := record.Group+"/"+record.RoleID, len(record.Moves)
		switch {
		case n == 0 || !record.Moves[n-1].Time.Time.Equal(w.now):
		case w.usesSwapping() && w.isIdle: // A swap has taken the replica off its node. checkExclusion checks the consequences.
			if r := w.failing[replica]; r != nil {
				r.moves, r.earlierMoves = n, 0
				clear(r.needless)
			}
		default:
			begun++
			w.noteMove()
			w.lastMove.group = record.Group
			w.checkMove(replica, record.Moves[n-1].Node)
		}
	}
	// A replacement replica also takes over if an ordinary recovery deletes the failing replica. That does not count as
	// a move, because the recovery would have released the GPUs anyway.
	isNew := func(move workloadv1alpha1.MoveStatus) bool { return move.Time.Time.Equal(w.now) }
	isRecovered := func(p *corev1.Pod) bool { return w.deletedFor[p.UID] == "Recovery" }
	if slices.ContainsFunc(w.modelServing().Status.AvoidedNodes, isNew) && !slices.ContainsFunc(w.pods(), isRecovered) {
		w.noteMove()
	}
	if begun > 1 {
		w.violate("moves at once: %d replicas leave their nodes", begun)
	}
}

func (w *world) checkMove(replica, node string) {
	r := cmp.Or(w.failing[replica], &failingReplica{})
	own := only(w.pods(), func(p *corev1.Pod) bool { return roleReplicaOf(p) == replica })
	isThere := func(p *corev1.Pod) bool { return p.Spec.NodeName == node }
	switch {
	case !editable(w.model()).leavesFailingNodes():
		w.violate("unwanted move: %s leaves %s, although leaveFailingNodes is off", replica, node)
	case r.crashes < startsBeforeAMove:
		w.violate("early move: %s leaves %s after %d failed starts", replica, node, r.crashes)
	case r.neverStarts:
		w.violate("hopeless move: %s leaves %s, although its revision has never served", replica, node)
	case r.moves-r.earlierMoves == maxMoves:
		w.violate("endless moves: %s leaves %s after %d moves in vain", replica, node, r.moves)
	case moveBlamesEither.Applies(r.moves == 0 && w.modelServing().Spec.RecoveryPolicy == workloadv1alpha1.RecoverNone &&
		slices.ContainsFunc(own, isWorker) && slices.ContainsFunc(own, isThere)):
		// An entry Pod and its worker then restart independently, so the first move can blame either node.
		// docs/recovery.md documents this limit.
	case !r.failedOn.Has(node):
		w.violate("wrong node: %s leaves %s, and has failed because of %v", replica, node, sets.List(r.failedOn))
	}
	w.allMoves++
	r.moves, r.crashes = r.moves+1, 0
	for _, each := range w.failing {
		clear(each.needless)
	}
}
