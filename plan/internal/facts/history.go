package facts

import (
	"maps"
	"math"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// History holds a ModelServing's ControllerRevisions.
type History struct {
	// Stored are the ControllerRevisions as observed. Objects are the same revisions, completed from the spec with the
	// fields that Kthena or an earlier Gangway did not store.
	Stored, Objects []*appsv1.ControllerRevision
	// Update is the desired ControllerRevision for the update revision. IsNew is true if it does not exist yet.
	Update         *appsv1.ControllerRevision
	IsNew          bool
	CollisionCount *int32
	// Restored are lost ControllerRevisions that were rebuilt from their Pods. The planner uses them only once they are
	// stored.
	Restored []*appsv1.ControllerRevision
	// Rescaled maps each role whose replica count has just changed, without a template change, to its new count.
	Rescaled map[string]int32
}

func readHistory(ms *workloadv1alpha1.ModelServing, stored []*appsv1.ControllerRevision) (h History, err error) {
	h.Stored, h.Objects = stored, revision.Inherit(ms, stored)
	h.Update, h.IsNew, h.CollisionCount, err = revision.Resolve(ms, h.Objects)
	if err != nil {
		return h, err
	}
	if old := h.named(h.Update.Name); old != nil && old != h.Update && old.Revision == h.Update.Revision {
		was := revision.RecordedReplicas(old)
		h.Rescaled = revision.RecordedReplicas(h.Update)
		maps.DeleteFunc(h.Rescaled, func(role string, n int32) bool { had, known := was[role]; return !known || had == n })
	}
	return h, nil
}

// IsStored reports whether all revisions are stored in full, so that none still needs fields that it inherits from the
// spec.
func (h *History) IsStored() bool { return slices.Equal(h.Stored, h.Objects) }

// WasUpdate reports whether the update revision was already the newest revision in the previous reconciliation.
func (h *History) WasUpdate() bool {
	old := h.named(h.Update.Name)
	return old != nil && old.Revision == h.Update.Revision
}

// named returns the ControllerRevision with the given name as the previous reconciliation left it, or nil if it is new.
func (h *History) named(name string) *appsv1.ControllerRevision {
	if i := slices.IndexFunc(h.Objects, func(o *appsv1.ControllerRevision) bool { return o.Name == name }); i >= 0 {
		return h.Objects[i]
	}
	return nil
}

// Created returns when a ControllerRevision was created, or the zero time if it does not exist.
func (h *History) Created(name string) time.Time {
	if o := h.named(name); o != nil {
		return o.CreationTimestamp.Time
	}
	return time.Time{}
}

// PreviousReplicas returns the replica count that the spec had for a role in the previous reconciliation, or
// math.MaxInt if that is unknown.
func (h *History) PreviousReplicas(role string) int {
	if old := h.named(h.Update.Name); old != nil {
		if n, known := revision.RecordedReplicas(old)[role]; known {
			return int(n)
		}
	}
	return math.MaxInt
}

// RevisionNamed returns the revision in the named ControllerRevision, or nil if that object does not exist or is
// invalid.
func (m *Model) RevisionNamed(name string) *state.Revision {
	return m.Revisions.Get(m.Revisions.HashOf(name))
}

// HasNoReplicas reports whether all roles of a revision have zero replicas, so that a group with that revision has no
// Pods.
func (m *Model) HasNoReplicas(rev *state.Revision) bool {
	return !slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return revision.RoleReplicas(m.ModelServing, rev.Template, r.Name) > 0
	})
}

// IsUpdated reports whether a role replica has the template that its role has in the update revision.
func (m *Model) IsUpdated(r *state.Replica) bool {
	return m.Update.Matches(r.Role, r.Revision, r.RoleHash)
}

// Newer returns the newer of two revisions. Either revision may be nil.
func Newer(a, b *state.Revision) *state.Revision {
	if a == nil || b != nil && b.Number > a.Number {
		return b
	}
	return a
}
