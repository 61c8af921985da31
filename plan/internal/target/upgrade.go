package target

import (
	"iter"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Up to Gangway 0.2, a percentage partition protected the lowest ordinals, whatever revisions they had. Now it is a share
// of the current revision. An upgrade must not replace Pods for that reason, so a pool in which the two meanings differ
// keeps the earlier one until the user changes its template or its partition. status.ordinalPartitions lists these pools.

// keptOrdinalPartitions returns the entries of status.ordinalPartitions that still apply.
func keptOrdinalPartitions(f *facts.Model, strategy Strategy) (kept []workloadv1alpha1.OrdinalPartitionStatus) {
	for _, record := range f.Status.OrdinalPartitions {
		if record == ordinalPartitionRecord(f, strategy, record.Role) {
			kept = append(kept, record)
		}
	}
	return kept
}

// ordinalPartitionRecord describes the present spec of a role or, with "", of the groups.
func ordinalPartitionRecord(f *facts.Model, strategy Strategy, role string) workloadv1alpha1.OrdinalPartitionStatus {
	record := workloadv1alpha1.OrdinalPartitionStatus{Role: role}
	if role == "" {
		record.Partition, record.TemplateHash = groupPartition(f).String(), f.Update.Hash
	}
	for _, r := range strategy.rolledRoles(f) {
		if r.Name == role {
			record.Partition, record.TemplateHash = r.Partition.String(), f.Update.Template.RoleHashes[role]
		}
	}
	return record
}

// findOrdinalPartitions returns the pools in which only the new meaning of a percentage would replace a unit, if an earlier
// release has left the model at rest.
func findOrdinalPartitions(m *Model) (found []workloadv1alpha1.OrdinalPartitionStatus) {
	if !restedUnderEarlierRelease(m.Model) {
		return nil
	}
	for _, role := range slices.Sorted(maps.Keys(m.policies)) {
		if m.policies[role].isShare && isDueOnlyAsShare(m.wantedUnits(role)) {
			found = append(found, ordinalPartitionRecord(m.Model, m.Strategy, role))
		}
	}
	return found
}

// isDueOnlyAsShare reports whether some units are due, although all outdated ones are in positions below the partition.
func isDueOnlyAsShare(units iter.Seq[*Unit]) (anyDue bool) {
	for u := range units {
		if u.origin.Outdated && u.Position >= u.Pool.Limits.Partition {
			return false
		}
		anyDue = anyDue || u.Due && u.origin.Pinned
	}
	return anyDue
}

// restedUnderEarlierRelease reports whether the status is that of the present spec, shows no rollout, and lacks the
// lastServedRevision that this release writes.
func restedUnderEarlierRelease(f *facts.Model) bool {
	hasLastServed := func(r workloadv1alpha1.RoleStatus) bool { return r.LastServedRevision != "" }
	if f.Status.LastServedRevision != "" || slices.ContainsFunc(f.Status.Roles, hasLastServed) {
		return false
	}
	isOfThisSpec := f.Status.ObservedGeneration == f.Generation && f.RevisionNamed(f.Status.UpdateRevision) == f.Update
	return isOfThisSpec && meta.IsStatusConditionFalse(f.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
}
