package oldplanner

import (
	"cmp"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// findCurrentRevision reads the current revision from the status. When the status names none, or one that
// does not exist, it is the oldest revision.
func (c *computation) findCurrentRevision() {
	c.current = c.revisions.HashOf(c.ms.Status.CurrentRevision)
	if c.revisions.Get(c.current) != nil {
		return
	}
	oldest := c.update
	for _, o := range c.snapshot.Revisions {
		if r := c.revisions.Get(c.revisions.HashOf(o.Name)); r != nil && r.Number < oldest.Number {
			oldest = r
		}
	}
	c.current = oldest.Hash
}

// updateCurrentRevision sets the current revision to the update revision once every group has that, and
// to the oldest revision in use once no group has the current one. It does not change while Pods
// terminate or the model sleeps: a protected group that is created again may need it.
func (c *computation) updateCurrentRevision() {
	done, unused, terminating, kept := true, true, false, 0
	oldest := c.update
	for _, g := range c.groups {
		if g.decision != remove {
			kept++
			done = done && g.decision == keep && g.available && !g.outdated
			unused = unused && g.ActivePods > 0 && g.revisionHash != c.current
		}
		terminating = terminating || g.TerminatingPods > 0
		if own := c.revisions.Get(g.revisionHash); own != nil && own.Number < oldest.Number {
			oldest = own
		}
	}
	switch {
	case kept < c.replicas, terminating, c.isAsleep():
	case done:
		c.current = c.update.Hash
	case unused:
		c.current = oldest.Hash
	}
}

// updateRevisions restores the labels of the ControllerRevisions in use. It also records in them how many replicas
// a role had when it was removed from the spec, because the revision that has this number may be deleted. The update
// revision has its own update.
func (c *computation) updateRevisions() {
	byName := slices.SortedFunc(slices.Values(c.snapshot.Revisions), func(a, b *appsv1.ControllerRevision) int {
		return cmp.Compare(a.Name, b.Name)
	})
	// The update revision shows that a role was scaled only until it is written, and a new one ends the inheritance.
	first := len(c.rescaled) > 0 || !c.plan.Status.PluginsRecorded
	var updates []action.Action
	for _, r := range byName {
		inherits := !slices.Contains(c.stored, r)
		if r.Name == c.update.Name || !inherits && (r.DeletionTimestamp != nil || !c.usedRevisions()[r.Name]) {
			continue
		}
		updated := revision.RestoreLabels(c.ms.Name, r)
		if rev := c.revisions.Get(c.revisions.HashOf(r.Name)); rev != nil {
			updated = revision.RecordReplicas(revision.RecordReplicas(updated, c.removedRoles(rev)), c.rescaled)
		}
		if updated != r || inherits {
			updates = append(updates, action.Action{Verb: action.Update, Object: updated, Reason: reasonDrift, Optional: !first})
		}
	}
	at := len(c.plan.Before)
	if first {
		at = 0
	}
	c.plan.Before = slices.Insert(c.plan.Before, at, updates...)
}

// findRescaledRoles compares the replicas in the spec with those that the update revision has recorded. Older revisions
// record such a change too, so that their groups scale while they wait for the rollout.
func (c *computation) findRescaledRoles() {
	for _, stored := range c.snapshot.Revisions {
		if stored == c.updateObject || stored.Name != c.update.Name || stored.Revision != c.update.Number {
			continue
		}
		was := revision.RecordedReplicas(stored)
		c.rescaled = revision.RecordedReplicas(c.updateObject)
		maps.DeleteFunc(c.rescaled, func(role string, n int32) bool { old, known := was[role]; return !known || old == n })
	}
}

// removedRoles returns the replicas of the roles that a revision has and the spec does not.
func (c *computation) removedRoles(rev *state.Revision) map[string]int32 {
	var removed map[string]int32
	for i := range rev.Template.Roles {
		if r := &rev.Template.Roles[i]; r.Replicas != nil && c.update.Workers(r.Name) < 0 {
			if removed == nil {
				removed = map[string]int32{}
			}
			removed[r.Name] = *r.Replicas
		}
	}
	return removed
}

// truncateHistory deletes the oldest ControllerRevisions beyond revisionHistoryLimit. Revisions in use do
// not count.
func (c *computation) truncateHistory() {
	limit := int(ptr.Deref(c.ms.Spec.RevisionHistoryLimit, 10))
	if len(c.snapshot.Revisions) <= limit {
		return
	}
	var unused []*appsv1.ControllerRevision
	for _, r := range c.snapshot.Revisions {
		if !c.usedRevisions()[r.Name] && r.DeletionTimestamp == nil {
			unused = append(unused, r)
		}
	}
	slices.SortFunc(unused, func(a, b *appsv1.ControllerRevision) int {
		return cmp.Or(cmp.Compare(a.Revision, b.Revision), cmp.Compare(a.Name, b.Name))
	})
	for _, r := range unused[:max(0, len(unused)-limit)] {
		c.plan.After = append(c.plan.After, action.Action{Verb: action.Delete, Object: r, Reason: reasonRevisionHistory})
	}
}

// usedRevisions returns the names of the ControllerRevisions in use: the update, current and fallback one, and those of
// Pods, PodGroups and recoveries.
func (c *computation) usedRevisions() map[string]bool {
	if c.used != nil {
		return c.used
	}
	c.used = map[string]bool{
		c.update.Name:                  true,
		c.revisions.NameOf(c.current):  true,
		c.plan.Status.FallbackRevision: true,
	}
	for _, r := range c.plan.Status.Recoveries {
		c.used[r.Revision] = true
	}
	for _, g := range c.groups {
		// New Pods get this revision.
		if g.target != nil {
			c.used[g.target.Name] = true
		}
		for i := range g.roles {
			for _, r := range g.roles[i].replicas {
				if r.target != nil {
					c.used[r.target.Name] = true
				}
			}
		}
	}
	for _, g := range c.view.Groups {
		if g.PodGroup != nil {
			c.used[c.revisions.NameOf(g.PodGroup.Labels[names.LabelRevision])] = true
		}
		for _, r := range g.Replicas {
			for _, p := range r.Pods {
				c.used[c.revisions.NameOf(p.Revision())] = true
			}
		}
	}
	return c.used
}
