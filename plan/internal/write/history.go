package write

import (
	"cmp"
	"slices"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/spec/undosettings"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// History holds a plan's ControllerRevision writes, which run before and after its sequences, and the new current
// revision.
type History struct {
	Before, After []action.Action
	Current       *state.Revision
}

// Revisions plans the ControllerRevision writes: it stores the update revision, updates older revisions, and deletes
// those beyond the history limit.
func Revisions(o *arbiter.Outcome) History {
	h := History{Current: o.NextCurrent("")}
	used := sync.OnceValue(func() map[string]bool { return usedRevisions(o, h.Current) })
	// Write the older revisions first if a role was scaled, or if a revision still inherits values from the spec. Once
	// the update revision is written, it no longer shows that a role was scaled. Also, a new revision stops older ones
	// from inheriting the spec's values (see revision.Inherit).
	if len(o.History.Rescaled) > 0 || !o.History.IsStored() {
		h.Before = slices.Concat(updateOlder(o, used, false), storeUpdate(o, h.Current))
	} else {
		h.Before = slices.Concat(storeUpdate(o, h.Current), updateOlder(o, used, true))
	}
	for _, rev := range o.History.Restored {
		h.Before = append(h.Before, action.Action{Verb: action.Create, Object: rev, Reason: reasonRevision, Optional: true})
	}
	h.After = truncate(o, used)
	return h
}

// ReasonProgress is the reason of a write that only copies information to the update revision: the rollout's status for
// backups, and the spec's other settings for rollbacks.
const ReasonProgress = "Progress"

func storeUpdate(o *arbiter.Outcome, current *state.Revision) []action.Action {
	progress := map[string]facts.Progress{"": {CurrentRevision: nameOf(current), LastServedRevision: nameOf(o.Unproven.LastServed(""))}}
	for i := range o.Spec.Template.Roles {
		role := o.Spec.Template.Roles[i].Name
		if p := (facts.Progress{CurrentRevision: nameOf(o.NextCurrent(role)), LastServedRevision: nameOf(o.Unproven.LastServed(role))}); p != (facts.Progress{}) {
			progress[role] = p
		}
	}
	update := facts.RecordProgress(o.History.Update, progress)
	// Upgrading Gangway must not cause writes, so a revision from an earlier release gets these annotations with the
	// model's next edit.
	isEdited := o.Status.ObservedGeneration != o.Generation
	hasSettings := o.History.Update.Annotations[undosettings.Annotation] != ""
	if isEdited || hasSettings || o.History.IsNew {
		update = undosettings.Write(update, o.ModelServing, o.History.WasUpdate())
	}
	keepsRecord := facts.HasProgress(o.History.Update) || hasSettings || isEdited
	switch {
	case o.History.IsNew:
		// If Pods of this revision exist, another client deleted the ControllerRevision. The write is then optional,
		// because the Pods do not depend on it.
		hasPods := slices.ContainsFunc(o.View.Pods, func(p *corev1.Pod) bool { return p.Labels[names.LabelRevision] == o.Update.Hash })
		return []action.Action{{Verb: action.Create, Object: update, Reason: reasonRevision, Optional: hasPods}}
	case !slices.Contains(o.History.Stored, o.History.Update):
		return []action.Action{{Verb: action.Update, Object: update, Reason: reasonRevision}}
	case update != o.History.Update && keepsRecord:
		return []action.Action{{Verb: action.Update, Object: update, Reason: ReasonProgress, Optional: true}}
	}
	return nil
}

// updateOlder returns the updates of older ControllerRevisions. It stores what they inherit from the spec, and restores
// the labels of the revisions in use.
//
// It also records replica counts in them. The count of a role that was scaled is recorded so that its groups scale
// while they wait for the rollout. The count of a role that was removed from the spec is recorded because the revision
// that holds the count may be deleted.
func updateOlder(o *arbiter.Outcome, used func() map[string]bool, optional bool) (updates []action.Action) {
	for _, r := range slices.SortedFunc(slices.Values(o.History.Objects), byName) {
		inherits := !slices.Contains(o.History.Stored, r)
		if r.Name == o.Update.Name || !inherits && (r.DeletionTimestamp != nil || !used()[r.Name]) {
			continue
		}
		updated := revision.RestoreLabels(o.Name, r)
		if rev := o.RevisionNamed(r.Name); rev != nil {
			updated = revision.RecordReplicas(revision.RecordReplicas(updated, removedRoles(rev, o.Update)), o.History.Rescaled)
		}
		if updated != r || inherits {
			updates = append(updates, action.Action{Verb: action.Update, Object: updated, Reason: reasonDrift, Optional: optional})
		}
	}
	return updates
}

func byName(a, b *appsv1.ControllerRevision) int { return cmp.Compare(a.Name, b.Name) }

// removedRoles returns the replica count of each role that is in rev but not in the update revision.
func removedRoles(rev, update *state.Revision) map[string]int32 {
	removed := map[string]int32{}
	for i := range rev.Template.Roles {
		if r := &rev.Template.Roles[i]; r.Replicas != nil && update.Workers(r.Name) < 0 {
			removed[r.Name] = *r.Replicas
		}
	}
	return removed
}

// truncate returns the deletions of the oldest ControllerRevisions beyond revisionHistoryLimit. Revisions in use do not
// count towards the limit.
func truncate(o *arbiter.Outcome, used func() map[string]bool) (deletes []action.Action) {
	limit := int(ptr.Deref(o.Spec.RevisionHistoryLimit, 10))
	if len(o.History.Objects) <= limit {
		return nil
	}
	unused := slices.DeleteFunc(slices.Clone(o.History.Objects), func(r *appsv1.ControllerRevision) bool { return used()[r.Name] || r.DeletionTimestamp != nil })
	slices.SortFunc(unused, func(a, b *appsv1.ControllerRevision) int {
		return cmp.Or(cmp.Compare(a.Revision, b.Revision), byName(a, b))
	})
	for _, r := range unused[:max(0, len(unused)-limit)] {
		deletes = append(deletes, action.Action{Verb: action.Delete, Object: r, Reason: reasonRevisionHistory})
	}
	return deletes
}

// usedRevisions returns the names of the ControllerRevisions that must not be deleted: those that the status refers to,
// and those that objects and recoveries use now or are about to use.
func usedRevisions(o *arbiter.Outcome, current *state.Revision) map[string]bool {
	used := map[string]bool{o.Update.Name: true, current.Name: true}
	use := func(rev *state.Revision) {
		if rev != nil {
			used[rev.Name] = true
		}
	}
	use(o.Interim)
	use(o.Unproven.Fallback)
	use(o.Unproven.LastServed(""))
	for i := range o.Spec.Template.Roles {
		use(o.NextCurrent(o.Spec.Template.Roles[i].Name))
		use(o.Unproven.FallbackOf(o.Spec.Template.Roles[i].Name))
		use(o.Unproven.LastServed(o.Spec.Template.Roles[i].Name))
	}
	for _, g := range o.Groups {
		use(g.Target())
		used[o.Revisions.NameOf(g.GangHash())] = true
		for _, r := range g.Recovery.Records {
			used[r.Revision] = true
		}
		for r := range g.WantedReplicas() {
			use(r.Target())
		}
		for _, p := range g.AllPods() {
			used[o.Revisions.NameOf(p.Revision())] = true
		}
		for _, hash := range o.PairEvidence(g.Observed) {
			used[o.Revisions.NameOf(hash)] = true
		}
	}
	return used
}
