package badnodemoves

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// hasServed reports whether there is evidence that a replica's revision has served on any node.
func hasServed(m *target.Model, r *target.Replica) bool {
	own, ofGroups, ofRole := r.Target(), m.Unproven.LastServed(""), m.Unproven.LastServed(r.Role)
	if own == ofGroups || version.SameTemplate(r.Role, own, ofRole) {
		return true
	}
	// Once a canary serves, the status names the canary's revision as the last to have served. The older revision that
	// the partition protects has served before it.
	hasProvenSuccessor := own != m.Update && (ofGroups != nil || ofRole != nil)
	isCurrent := own == m.RevisionNamed(m.Status.CurrentRevision) || version.SameTemplate(r.Role, own, m.NextCurrent(r.Role))
	if hasProvenSuccessor && isCurrent {
		return true
	}
	proves := func(other *state.Replica) bool {
		return other.Revision == own.Hash && m.ReplicaHealth(other) == facts.Stable
	}
	return slices.ContainsFunc(m.Groups, func(g *target.Group) bool { return slices.ContainsFunc(g.OfRole(r.Role), proves) })
}

// newEntry creates the entry for a failing replica. If the replica's revision has never served, it sets the record's
// state to RevisionUnproven immediately, so a record with any other state proves that the revision has served.
func newEntry(m *target.Model, g *target.Group, r *target.Replica) *Entry {
	record := workloadv1alpha1.FailedStartsStatus{Group: g.Name, RoleID: r.ID, Revision: r.Target().Name}
	if !hasServed(m, r) && !losesItsProof(m, r) {
		record.State = workloadv1alpha1.ReasonRevisionUnproven
	}
	return &Entry{Replica: r, Record: record}
}

func (e *Entry) staysUnproven(m *target.Model) bool {
	isWanted := e.Replica != nil && e.Replica.Target() != nil
	return e.Record.State == workloadv1alpha1.ReasonRevisionUnproven && (!isWanted || !hasServed(m, e.Replica))
}

// losesItsProof reports whether the status is about to lose its evidence that a replica's revision has served. An entry
// for the replica then preserves that evidence.
func losesItsProof(m *target.Model, r *target.Replica) bool {
	own, last := r.Target(), target.RecordedLastServed(m.Model, r.Role)
	if version.SameTemplate(r.Role, own, last) {
		// When the only canary goes down, the status again names the older revision as the last to have served.
		return !hasServed(m, r)
	}
	// The oldest of three revisions stops being the current revision when a recovery deletes its last Pod.
	return own != m.Update && last != nil && last != m.Update && own.Name == m.Status.CurrentRevision
}
