package plan_test

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// groupRecord holds the history of one ServingGroup that the invariants depend on. updateRecords keeps it current as
// the cluster changes.
type groupRecord struct {
	// available is true if every role has enough Ready replicas. Enough is the smallest of three numbers: the count
	// when the group was last complete (baseline), the count in its revision, and the count in the spec. Scaling a role
	// up therefore does not make the group unavailable. A group is complete when all of its role replicas are Ready,
	// and it has as many as the last pass's spec wants.
	available bool
	// partial is true if each role has at least one Ready replica. The planner may count such a group as available, but
	// a rollout must not delete it on the grounds that it is unavailable.
	partial  bool
	baseline map[string]int
	// failed is true if a Pod failed or was deleted by another client, and the group has not been complete since. A
	// failed group is not available, even if each role has Ready replicas.
	failed bool
	// wasUnavailable is true if the last pass that deleted or updated the group's Pods observed the group as
	// unavailable.
	wasUnavailable bool
	// cause is why the group is unavailable: "fault", "user" or "gangway". It is "" while the group is available.
	cause string
	// lostAt is the cluster's latest resourceVersion at the time when the group became unavailable.
	lostAt int
	// lastPodGroup is the UID of the group's PodGroup at the time when a removal of the whole group deleted its Pods.
	// New Pods must not join that PodGroup.
	lastPodGroup types.UID
	// revision is the revision hash of the group's most recently created or updated Pods. It is "" if the next Pods may
	// have another revision.
	revision string
	// revisionUnknown is true if the group's revision may no longer be recorded in any object.
	revisionUnknown bool
	// mayBeRemoved is true if the user has reduced the number of groups. If this group has no Pods, the scale-down may
	// have removed it.
	mayBeRemoved bool
	// roles contains the names of the group's roles. Only a rollout removes a role.
	roles map[string]bool
	// replicas contains the history of each role replica, keyed by its ID.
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
	// failed is true if one of the replica's Pods has failed, and the replica has not been available since.
	failed bool
	// strandedBy is the pass that decided on the replica's last deletion, if the replica had no prefill or decode
	// partner left at that point. Otherwise it is nil.
	strandedBy *pass
}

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

// newest returns the hash of the latest revision among a group's role replicas. With RoleRollingUpdate, a group can
// contain several revisions.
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

// updateRecords updates the availability history of all groups after a step or a write. cause says who made the
// changes: "fault", "user" or "gangway".
func (sim *simulation) updateRecords(cause string) {
	existing := sim.podsByReplica()
	for g := range existing {
		if sim.groups[g] == nil {
			sim.groups[g] = newGroupRecord()
		}
	}
	for g, a := range sim.groups {
		sim.updateRecord(g, a, existing[g], cause)
	}
}

// markFailed records that a Pod has failed, which makes its group unavailable and allows recoveries of its role.
func (sim *simulation) markFailed(pod *corev1.Pod) {
	sim.markUnavailable(pod)
	sim.failures.roles[originalLabel(pod, names.LabelRole)] = true
}

// markUnavailable records that a group has lost a Pod for a reason other than a decision by Gangway.
func (sim *simulation) markUnavailable(pod *corev1.Pod) {
	if a := sim.groups[groupOf(pod)]; a != nil {
		a.failed = true
		if r := a.replicas[originalLabel(pod, names.LabelRoleID)]; r != nil {
			r.failed = true
		}
	}
}

// attributeTo returns the cause to record when a group or role replica becomes unavailable. If Gangway deleted it when
// it already appeared to be unavailable, the cause is "fault".
func attributeTo(cause string, wasUnavailable bool) string {
	if cause == "gangway" && wasUnavailable {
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

// hasNoPods reports whether a revision is known and all of its roles have zero replicas.
func (sim *simulation) hasNoPods(ms *workloadv1alpha1.ModelServing, hash string) bool {
	t, ok := sim.template(hash)
	for i := range t.Roles {
		if revision.RoleReplicas(ms, t.Template, t.Roles[i].Name) > 0 {
			return false
		}
	}
	return ok
}

// isServing reports whether each role of the revision has enough Ready replicas in readyOf. A role needs its count in
// baseline, or at least one replica, but never more than its revision or the spec wants.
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

// recordRoleReplicas records each role's replica count once a pass has stored the spec's counts.
func (sim *simulation) recordRoleReplicas(spec *workloadv1alpha1.ModelServingSpec) {
	for i := range spec.Template.Roles {
		sim.roleReplicas[spec.Template.Roles[i].Name] = int(ptr.Deref(spec.Template.Roles[i].Replicas, 1))
	}
}
