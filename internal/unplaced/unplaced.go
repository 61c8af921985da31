// Package unplaced lists the replicas of a ModelServing that have no nodes, and says which of them are further replicas. The manager
// withholds the further replicas while another model gets its turn on the GPUs, and the control plane counts on that. Both ask
// this package, so it reads only what both have: the spec, the status and the Pods.
package unplaced

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/naming"
	"github.com/gangway-serving/gangway/internal/spec/podstate"
)

// ID names a Pod of a ModelServing. Index is 0 for an entry Pod.
type ID struct {
	Group          int
	Role           string
	Replica, Index int
}

// Unit has the Pods without nodes of one optional role replica, or of all role replicas that a ServingGroup needs.
type Unit struct {
	// RoleID is empty unless the unit is an optional role replica.
	Group, RoleID string
	// Pending Pods exist, and Missing Pods do not.
	Pending []*corev1.Pod
	Missing []ID
	// IsFurther is false for the first replica, a stand-in, a surge, a replacement, and a unit that has a Pod on a node.
	IsFurther bool
}

// Model is a ModelServing with the template of its spec.
type Model struct {
	*workloadv1alpha1.ModelServing
	// Roles include what plugins add. RoleHashes are the values of the label by which Pods show their template.
	Roles      []workloadv1alpha1.Role
	RoleHashes map[string]string
}

// Units returns the units of a model that is awake. Without any Pods, the first unit is the first replica.
func (m Model) Units(pods []*corev1.Pod) (units []Unit) {
	groups := m.groups(pods)
	for _, g := range groups {
		recovers := slices.ContainsFunc(m.Status.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool { return r.Group == g.name })
		record := m.recordOf(g)
		isReplaced := record.Replacement != nil && len(record.Replacement.ScheduledReplicas) > 0
		hasStandIn := slices.ContainsFunc(m.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return s.Group == g.name })
		g.isUrgent = g.isUrgent || hasStandIn || recovers || isReplaced || len(record.SurgeReplicas) > 0
	}
	hasFirst := slices.ContainsFunc(groups, func(g *member) bool { return g.isUrgent || g.placed > 0 })
	if !hasFirst && len(groups) > 0 {
		// Under a quota, the group with the most Pods is the nearest to its start.
		slices.MaxFunc(groups, func(a, b *member) int { return len(a.active) - len(b.active) }).isUrgent = true
	}
	for _, g := range groups {
		units = append(units, m.unitsOf(g)...)
	}
	return slices.DeleteFunc(units, func(u Unit) bool { return len(u.Pending)+len(u.Missing) == 0 })
}

func (m Model) unitsOf(g *member) []Unit {
	units := []Unit{{Group: g.name, IsFurther: m.isFurther(g)}}
	needed := m.neededReplicas(g)
	for i := range m.Roles {
		role := &m.Roles[i]
		for rank, r := range m.replicas(g, role) {
			r.isUrgent = r.isUrgent || g.isExtra || slices.ContainsFunc(m.Status.Recoveries, func(record workloadv1alpha1.RecoveryStatus) bool {
				return record.Group == g.name && record.RoleID == r.name
			})
			pending, missing := slices.DeleteFunc(slices.Clone(r.active), podstate.HasNode), m.missingPods(g, role, r)
			// The spec can have more roles and replicas than a group of an earlier revision ever gets.
			isOnlyInSpec := len(r.pods) == 0 && !r.isUrgent && m.keepsEarlierRoles(g)
			switch {
			case rank >= needed[role.Name]:
				units = append(units, Unit{Group: g.name, RoleID: r.name, Pending: pending, Missing: missing, IsFurther: m.isFurther(r)})
			case !isOnlyInSpec:
				units[0].Pending, units[0].Missing = append(units[0].Pending, pending...), append(units[0].Missing, missing...)
			}
		}
	}
	return units
}

func (m Model) isFurther(unit *member) bool {
	mayLoseRevision := len(unit.pods) > 0 && m.holdsRevisions()
	return !unit.isUrgent && !mayLoseRevision && !slices.ContainsFunc(unit.pods, podstate.HasNode)
}

// neededReplicas returns how many replicas of each role are not optional in a group.
func (m Model) neededReplicas(g *member) map[string]int {
	record, policy := m.recordOf(g), m.Spec.Template.GangPolicy
	runsWithoutGang := policy == nil && m.Spec.SchedulerName != naming.SchedulerVolcano && slices.ContainsFunc(g.active, podstate.IsReady)
	needed, total := map[string]int{}, 0
	for i := range m.Roles {
		role, wanted := m.Roles[i].Name, int(ptr.Deref(m.Roles[i].Replicas, 1))
		n := gang.Required(m.ModelServing, role, wanted)
		if lowered, isLowered := record.MinRoleReplicas[role]; isLowered {
			n = int(lowered)
		} else if runsWithoutGang {
			n = 0
		}
		if minimum, isSet := ptr.Deref(policy, workloadv1alpha1.GangPolicy{}).MinRoleReplicas[role]; !isSet || minimum > 0 {
			n = max(n, 1)
		}
		if record.Replacement != nil {
			n = max(n, int(record.Replacement.ScheduledReplicas[role]))
		}
		needed[role] = n
		total += min(n, wanted)
	}
	if total == 0 {
		// Otherwise a model with only optional roles would have no first replica.
		for role := range needed {
			needed[role] = 1
		}
	}
	return needed
}

// missingPods returns the Pods that a role replica lacks. The size of an outdated replica is unknown, so only gaps below its highest
// index count. That keeps the room of an entry that stops before its workers.
func (m Model) missingPods(g *member, role *workloadv1alpha1.Role, r *member) (missing []ID) {
	exists, last, isOutdated := map[int]bool{}, 0, false
	for _, pod := range r.active {
		index := ordinalOf(pod.Name)
		exists[index], last = true, max(last, index)
		isOutdated = isOutdated || pod.Labels[naming.LabelRoleTemplateHash] != m.RoleHashes[role.Name]
	}
	size := 1 + int(role.WorkerReplicas)
	if isOutdated {
		size = min(size, last)
	}
	for index := range size {
		if !exists[index] {
			missing = append(missing, ID{Group: g.ordinal, Role: role.Name, Replica: r.ordinal, Index: index})
		}
	}
	return missing
}

func (m Model) recordOf(g *member) workloadv1alpha1.GroupStatus {
	for _, record := range m.Status.Groups {
		if record.Name == g.name {
			return record
		}
	}
	return workloadv1alpha1.GroupStatus{}
}

// keepsEarlierRoles reports whether a group has an earlier revision, and gets the roles of the spec only when it is replaced.
func (m Model) keepsEarlierRoles(g *member) bool {
	if s := m.Spec.RolloutStrategy; s != nil && s.Type == workloadv1alpha1.RoleRollingUpdate {
		return false
	}
	return len(g.active) > 0 && !strings.HasSuffix(m.Status.UpdateRevision, g.active[0].Labels[naming.LabelRevision])
}

// holdsRevisions reports whether a pause or a partition may keep units on different revisions. A unit's revision is then
// recorded only in its Pods.
func (m Model) holdsRevisions() bool {
	isSet := func(partition *intstr.IntOrString) bool { return partition != nil && *partition != intstr.FromInt32(0) }
	strategy := ptr.Deref(m.Spec.RolloutStrategy, workloadv1alpha1.RolloutStrategy{})
	holds := strategy.Paused || strategy.RollingUpdateConfiguration != nil && isSet(strategy.RollingUpdateConfiguration.Partition)
	for i := range m.Spec.Template.Roles {
		holds = holds || isSet(m.Spec.Template.Roles[i].Partition)
	}
	mayBeEdited := m.Status.ObservedGeneration != m.Generation
	return holds && (mayBeEdited || m.Status.CurrentRevision != m.Status.UpdateRevision)
}
