package plan_test

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// groupRecord is the history of a ServingGroup that the invariants depend on.
type groupRecord struct {
	// available: every role has enough Ready role replicas. Enough is the smallest of the number at the time
	// when the group was last complete, the number in its revision, and the number in the spec. A role that
	// is scaled up therefore does not make the group unavailable. A group is complete when all of its role
	// replicas are Ready, and as many as the spec of the last pass wants.
	available bool
	// partial: each role has a Ready role replica. The planner can count such a group as available, but a
	// rollout must not delete it as an unavailable one.
	partial  bool
	baseline map[string]int
	// failed: a Pod failed or was deleted by another client, and the group has not been complete since.
	// Until then it is not available, even if each role has Ready role replicas.
	failed bool
	// wasUnavailable: the last pass that deleted Pods of it observed it as unavailable.
	wasUnavailable bool
	// cause is why the group is unavailable: "fault", "user" or "gangway"; "" while it is available.
	cause string
	// lostAt is the last resourceVersion of the cluster when the group became unavailable.
	lostAt int
	// lastPodGroup is the UID of the PodGroup of Pods that the status contains as removed.
	lastPodGroup types.UID
	// revision is that of the Pods that were created last.
	revision string
	// revisionUnknown: no object shows the revision any more.
	revisionUnknown bool
	// mayBeRemoved: the spec wants fewer groups than before. If the group has no Pods, it may have been
	// removed.
	mayBeRemoved bool
	// roles are the roles that the group has. Only a rollout removes one.
	roles map[string]bool
	// replicas are the role replicas, by ID.
	replicas map[string]*replicaRecord
}

func newGroupRecord() *groupRecord {
	return &groupRecord{cause: "gangway", roles: map[string]bool{}, replicas: map[string]*replicaRecord{}}
}

type replicaRecord struct {
	available      bool
	cause          string
	wasUnavailable bool
	lostAt         int
	// failed: one of its Pods had a fault, and the replica has not been available since.
	failed bool
	// strandedBy is the pass that decided its last deletion, if the replica had no partner left at that point.
	strandedBy *pass
}

// roleReplicaPods are the existing Pods of one role replica.
type roleReplicaPods struct {
	role    string
	ordinal int
	hash    string
	pods    []*corev1.Pod
}

func sortByReplica(pods []*corev1.Pod) map[int]map[string]*roleReplicaPods {
	out := map[int]map[string]*roleReplicaPods{}
	for _, p := range pods {
		g, id := groupOf(p), originalLabel(p, names.LabelRoleID)
		if out[g] == nil {
			out[g] = map[string]*roleReplicaPods{}
		}
		r := out[g][id]
		if r == nil {
			r = &roleReplicaPods{role: originalLabel(p, names.LabelRole), ordinal: replicaOf(p), hash: originalLabel(p, names.LabelRevision)}
			out[g][id] = r
		}
		r.pods = append(r.pods, p)
	}
	return out
}

// newest returns the latest revision of a group. RoleRollingUpdate allows several.
func (sim *simulation) newest(replicas map[string]*roleReplicaPods) string {
	hash, number := "", int64(-1)
	for _, r := range replicas {
		if t, ok := sim.template(r.hash); ok && (t.number > number || t.number == number && r.hash < hash) {
			hash, number = r.hash, t.number
		}
	}
	return hash
}

// available reports whether the entry and all workers of a role replica are Ready.
func (sim *simulation) available(r *roleReplicaPods) bool {
	t, ok := sim.template(r.hash)
	if !ok {
		return false
	}
	role, ok := t.Role(r.role)
	if !ok || len(r.pods) < 1+int(role.WorkerReplicas) {
		return false
	}
	for _, p := range r.pods {
		if !isReady(p) {
			return false
		}
	}
	return true
}

// updateRecords updates the records after a step. cause is the origin of the changes.
func (sim *simulation) updateRecords(cause string) {
	standing := sim.podsByReplica()
	for g := range standing {
		if sim.groups[g] == nil {
			sim.groups[g] = newGroupRecord()
		}
	}
	for g, a := range sim.groups {
		sim.updateRecord(g, a, standing[g], cause)
	}
}

// markFailed records that a Pod of a group failed.
func (sim *simulation) markFailed(pod *corev1.Pod) {
	sim.markUnavailable(pod)
	sim.failures.roles[originalLabel(pod, names.LabelRole)] = true
}

// markUnavailable records that a group has lost a Pod through no decision of Gangway.
func (sim *simulation) markUnavailable(pod *corev1.Pod) {
	if a := sim.groups[groupOf(pod)]; a != nil {
		a.failed = true
		if r := a.replicas[originalLabel(pod, names.LabelRoleID)]; r != nil {
			r.failed = true
		}
	}
}

// attributeTo returns the cause of an unavailability. If Gangway deleted a unit that was already
// unavailable, the cause is a fault.
func attributeTo(cause string, free bool) string {
	if cause == "gangway" && free {
		return "fault"
	}
	return cause
}

func (sim *simulation) updateRecord(g int, a *groupRecord, replicas map[string]*roleReplicaPods, cause string) {
	ms := sim.modelServing()
	readyOf, hash := map[string]int{}, sim.newest(replicas)
	group, scheduled := names.Group(modelServingName, g), map[string]int32{}
	for id, r := range replicas {
		if r.pods[0].Spec.NodeName != "" {
			scheduled[r.role]++
			if scheduled[r.role] > sim.mostScheduled[group+"/"+r.role] {
				sim.mostScheduled[group+"/"+r.role] = scheduled[r.role]
			}
		}
		ra := a.replicas[id]
		if ra == nil {
			ra = &replicaRecord{cause: "gangway"}
			a.replicas[id] = ra
		}
		now := sim.available(r)
		switch {
		case now:
			ra.cause, ra.failed = "", false
			readyOf[r.role]++
		case ra.available:
			ra.cause, ra.lostAt = attributeTo(cause, ra.wasUnavailable), sim.lastVersion
		}
		ra.available = now
	}
	for id, ra := range a.replicas {
		if replicas[id] == nil {
			if ra.available {
				ra.cause, ra.lostAt = attributeTo(cause, ra.wasUnavailable), sim.lastVersion
			}
			ra.available = false
		}
	}
	if len(replicas) == 0 {
		a.baseline, readyOf = nil, nil
		unseen := a.failed && sim.stores[podGroups].objects[group] == nil
		if unseen || a.mayBeRemoved || int(ptr.Deref(ms.Spec.Replicas, 1)) <= g || sim.hasNoPods(ms, a.revision) {
			a.revisionUnknown, a.roles = true, map[string]bool{}
		}
	}
	if len(replicas) > 0 && readyReplicas(readyOf) == len(replicas) && sim.plannedFor != nil && sim.isComplete(sim.plannedFor, hash, readyOf) && !sim.hasFrozenEngine(sim.ownedPods(), g) {
		a.baseline, a.failed = readyOf, false
		delete(sim.failures.units, group)
	}
	now := !a.failed && a.baseline != nil && sim.isServing(ms, a.baseline, hash, readyOf)
	switch {
	case now:
		a.cause = ""
	case a.available:
		a.cause, a.lostAt = attributeTo(cause, a.wasUnavailable), sim.lastVersion
	}
	a.available = now
	a.partial = len(replicas) > 0 && sim.isServing(ms, nil, hash, readyOf)
}

func readyReplicas(of map[string]int) int {
	n := 0
	for _, ready := range of {
		n += ready
	}
	return n
}

// isComplete reports whether all wanted role replicas are Ready.
func (sim *simulation) isComplete(ms *workloadv1alpha1.ModelServing, hash string, readyOf map[string]int) bool {
	t, ok := sim.template(hash)
	for i := range t.Roles {
		if readyOf[t.Roles[i].Name] < revision.RoleReplicas(ms, t.Template, t.Roles[i].Name) {
			return false
		}
	}
	return ok
}

// hasNoPods reports whether a revision wants no Pods.
func (sim *simulation) hasNoPods(ms *workloadv1alpha1.ModelServing, hash string) bool {
	t, ok := sim.template(hash)
	for i := range t.Roles {
		if revision.RoleReplicas(ms, t.Template, t.Roles[i].Name) > 0 {
			return false
		}
	}
	return ok
}

// isServing compares the Ready role replicas with the baseline.
func (sim *simulation) isServing(ms *workloadv1alpha1.ModelServing, baseline map[string]int, hash string, readyOf map[string]int) bool {
	t, ok := sim.template(hash)
	if !ok {
		return false
	}
	for i := range t.Roles {
		name := t.Roles[i].Name
		least := revision.RoleReplicas(ms, t.Template, name)
		if r := t.Roles[i].Replicas; r != nil {
			least = min(least, int(*r))
		}
		if readyOf[name] < min(least, max(1, baseline[name])) {
			return false
		}
	}
	return true
}

// recordRoleReplicas records the number of role replicas that a pass has stored.
func (sim *simulation) recordRoleReplicas(spec *workloadv1alpha1.ModelServingSpec) {
	for i := range spec.Template.Roles {
		sim.roleReplicas[spec.Template.Roles[i].Name] = int(ptr.Deref(spec.Template.Roles[i].Replicas, 1))
	}
}
