package target

import (
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
)

// Divisions returns status.nameSplit.divisions, which tells autoscalers how the replicas are divided between revisions,
// and how scaling would affect the served model names.
func (m *Model) Divisions(split *workloadv1alpha1.NameSplitStatus) []workloadv1alpha1.DivisionStatus {
	groups := m.division("", ptr.Deref(m.Spec.Replicas, 1), split)
	rollsRoles := m.Strategy.RollsRoles()
	if rollsRoles {
		groups.Growth = "" // The roles' rollouts determine the revisions in an added group.
	}
	var roles []workloadv1alpha1.DivisionStatus
	for _, role := range m.Spec.Template.Roles {
		d := m.division(role.Name, ptr.Deref(role.Replicas, 1), split)
		switch {
		case !rollsRoles && hasBoth(groups): // Scaling the role adds replicas to the groups of both revisions.
			d.Earlier, d.Update, d.Growth, d.MinReplicas = groups.Earlier, groups.Update, workloadv1alpha1.GrowthProportional, 0
			roles = append(roles, d)
		case rollsRoles && (d.Earlier > 0 || !version.SameTemplate(role.Name, m.NextCurrent(role.Name), m.Update)):
			roles = append(roles, d)
			if hasBoth(d) && d.Partition != nil && !m.Paused { // Each group has both revisions.
				groups.Earlier, groups.Update, groups.Growth = d.Earlier, d.Update, workloadv1alpha1.GrowthProportional
			}
		}
	}
	return append([]workloadv1alpha1.DivisionStatus{groups}, roles...)
}

func hasBoth(d workloadv1alpha1.DivisionStatus) bool { return d.Earlier > 0 && d.Update > 0 }

// division counts how many of a role's replicas have the update revision and how many have an earlier revision, and
// describes how scaling would change these counts. If role is "", it counts the groups instead. The wanted argument is
// the number of groups in the spec or, for a role, the number of its replicas per group.
func (m *Model) division(role string, wanted int32, split *workloadv1alpha1.NameSplitStatus) workloadv1alpha1.DivisionStatus {
	d := workloadv1alpha1.DivisionStatus{Role: role, Growth: workloadv1alpha1.GrowthUpdate}
	if m.Paused {
		d.Growth = workloadv1alpha1.GrowthPaused
	} else if m.Unproven.byRole[role] != nil {
		d.Growth = workloadv1alpha1.GrowthUnproven
	}
	kinds, pools, passed := sets.New[string](), sets.New[*Pool](), 0
	for u := range m.wantedUnits(role) {
		kinds.Insert(u.templates())
		pools.Insert(u.Pool)
		if u.origin.Outdated || !version.SameTemplate(role, u.target, m.Update) {
			d.Earlier++
			continue
		}
		d.Update++
		if u.Protected {
			passed++
		}
	}
	if partition := m.policies.of(role).partition; partitionOf(partition, 1) > 0 {
		d.Partition = new(*partition)
	}
	d.MinReplicas = minReplicas(d, wanted, int32(kinds.Delete("").Len()), split)
	if passed > 0 && d.Partition != nil && !isPercentage(d.Partition) {
		d.Partition.IntVal -= int32(passed / pools.Len()) // Raising a partition does not roll replicas back.
	}
	return d
}

// minReplicas returns the lowest replica count that keeps one replica for each set of served model names. The kinds
// argument is the number of distinct templates in use. The result exceeds the wanted count only if a model name has no
// replica. Renaming a model that has a single replica and uses a surge therefore needs no extra GPU, and neither does
// raising a partition to stop a rollout.
func minReplicas(d workloadv1alpha1.DivisionStatus, wanted, kinds int32, split *workloadv1alpha1.NameSplitStatus) int32 {
	lacksReplica := len(split.Update) > 0 && d.Update == 0 || len(split.Earlier) > 0 && d.Earlier == 0 && d.Update > 0
	// During a pause, a scale-down keeps one replica of each template regardless of the partition.
	followsPartition := d.Partition != nil && d.Growth != workloadv1alpha1.GrowthPaused
	beyondPartition := firstBeyond(d.Partition)
	switch {
	case lacksReplica && followsPartition && beyondPartition > 0:
		return beyondPartition
	case kinds < 2 && !hasBoth(d):
		return 0
	case !followsPartition:
		return min(wanted, max(2, kinds))
	case beyondPartition == 0:
		return wanted // Any scale-down would remove a canary first.
	default:
		return min(wanted, max(beyondPartition, kinds))
	}
}

// firstBeyond returns the lowest replica count at which a partition leaves at least one replica to be updated, or 0 if
// there is no such count.
func firstBeyond(partition *intstr.IntOrString) int32 {
	const largestPool = 100 // A partition of 99% needs this many replicas to leave one of them to be updated.
	for i := range largestPool {
		if size := partitionOf(partition, 1) + 1 + i; partitionOf(partition, size) < size {
			return int32(size)
		}
	}
	return 0
}

func partitionOf(partition *intstr.IntOrString, replicas int) int {
	protected, _ := intstr.GetScaledValueFromIntOrPercent(partition, replicas, true) // The result is 0 for a nil partition.
	return protected
}
