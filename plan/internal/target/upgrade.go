package target

import (
	"iter"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Up to Gangway 0.2, a percentage partition protected the lowest ordinals regardless of their revisions. In later
// releases, it keeps that percentage of the groups or replicas on the current revision, regardless of their ordinals.
// An upgrade must not replace Pods, so a pool in which the two meanings differ keeps the earlier meaning until the user
// changes its template or partition. status.ordinalPartitions lists these pools.

// keptOrdinalPartitions returns the entries of status.ordinalPartitions that still apply, because their template and
// partition have not changed.
func keptOrdinalPartitions(f *facts.Model, strategy Strategy) (kept []workloadv1alpha1.OrdinalPartitionStatus) {
	for _, record := range f.Status.OrdinalPartitions {
		if record == ordinalPartitionRecord(f, strategy, record.Role) {
			kept = append(kept, record)
		}
	}
	return kept
}

// ordinalPartitionRecord returns the status.ordinalPartitions entry that matches the present spec of a role or, if role
// is "", of the groups.
func ordinalPartitionRecord(f *facts.Model, strategy Strategy, role string) workloadv1alpha1.OrdinalPartitionStatus {
	record := workloadv1alpha1.OrdinalPartitionStatus{Role: role}
	if role == "" {
		record.Partition, record.TemplateHash = groupPartition(f).String(), f.Update.Hash
	}
	for _, r := range rolledRoles(f, strategy) {
		if r.Name == role {
			record.Partition, record.TemplateHash = r.Partition.String(), f.Update.Template.RoleHashes[role]
		}
	}
	return record
}

// findOrdinalPartitions returns status.ordinalPartitions entries for the pools whose percentage partition must keep its
// meaning from Gangway 0.2. In these pools, the newer meaning would replace Pods that the older meaning keeps. It
// returns nil unless Gangway 0.2 or earlier wrote the status.
func findOrdinalPartitions(m *Model) (found []workloadv1alpha1.OrdinalPartitionStatus) {
	if !wasSettledByEarlierRelease(m.Model) {
		return nil
	}
	for _, role := range slices.Sorted(maps.Keys(m.policies)) {
		if m.policies[role].isPercentage && isDueOnlyByPercentage(m.wantedUnits(role)) {
			found = append(found, ordinalPartitionRecord(m.Model, m.Strategy, role))
		}
	}
	return found
}

// isDueOnlyByPercentage reports whether some groups or replicas are due for an update, even though the ordinal-based
// partition of Gangway 0.2 would protect every outdated group or replica.
func isDueOnlyByPercentage(units iter.Seq[*Unit]) (anyDue bool) {
	for u := range units {
		if u.origin.Outdated && u.Position >= u.Pool.Limits.Partition {
			return false
		}
		anyDue = anyDue || u.Due && u.origin.Pinned
	}
	return anyDue
}

// wasSettledByEarlierRelease reports whether Gangway 0.2 or earlier left the model without a rollout in progress. The
// status must match the spec, show no rollout, and lack the revisions that later releases record.
func wasSettledByEarlierRelease(f *facts.Model) bool {
	hasRevision := func(r workloadv1alpha1.RoleStatus) bool { return r.LastServedRevision != "" || r.CurrentRevision != "" }
	if f.Status.LastServedRevision != "" || slices.ContainsFunc(f.Status.Roles, hasRevision) {
		return false
	}
	isUpToDate := f.Status.ObservedGeneration == f.Generation && f.RevisionNamed(f.Status.UpdateRevision) == f.Update
	return isUpToDate && meta.IsStatusConditionFalse(f.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
}
