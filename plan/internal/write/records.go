package write

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Records holds the part of the status that another manager needs in order to finish this plan after a restart.
type Records struct {
	Status workloadv1alpha1.ModelServingStatus
	// Changed is true if the records must be written before the plan's sequences run.
	Changed bool
	// Events report in-place updates, and drains that have reached their time limit.
	Events []action.Event
}

// Record returns the status records for the arbiter's decisions and their writes, such as removals, recoveries and
// in-place updates.
func Record(o *arbiter.Outcome, w *Writes) Records {
	var r Records
	old, st := &o.Status, &r.Status
	earlier, current := indexRemovals(old.Removals), removals{}
	for i, g := range o.Groups {
		st.Recoveries = append(st.Recoveries, g.Recovery.Records...)
		st.OpenRequests, r.Events = append(st.OpenRequests, w.Groups[i].OpenRequests...), append(r.Events, w.Groups[i].Events...)
		for _, key := range w.Groups[i].canceled {
			delete(earlier, key)
		}
		if len(earlier) > 0 {
			current.keepUnfinished(g, earlier)
		}
		if g.LosesReplicas() || len(o.PodDeletions(g)) > 0 {
			current.addDeletions(o, g)
		}
	}
	st.Removals, st.Groups, st.SurgeReplicas = current.list(o.Name), groupRecords(o), int32(o.Pool.Surge)
	st.FailedStarts, st.AvoidedNodes = o.Moves.Records(), o.Moves.Avoided
	st.Weights = o.Download.Records
	st.JudgedRevisions = o.AnalyzedRevisions
	st.StandIns, st.OrdinalPartitions = o.Replacements, o.OrdinalPartitions
	// Until PluginsRecorded is set, a Pod's revision can still be recognized from the Pod's content.
	st.PluginsRecorded = o.History.IsStored() && (o.Status.PluginsRecorded || !o.Recognized)
	st.FallbackRevision, st.LastServedRevision = nameOf(o.Unproven.Fallback), nameOf(o.Unproven.LastServed(""))
	for i := range o.Spec.Template.Roles {
		role := o.Spec.Template.Roles[i].Name
		st.Roles = append(st.Roles, workloadv1alpha1.RoleStatus{
			Name: role, CurrentRevision: nameOf(o.NextCurrent(role)),
			FallbackRevision: nameOf(o.Unproven.FallbackOf(role)), LastServedRevision: nameOf(o.Unproven.LastServed(role)),
		})
	}
	r.keepEvictions(o)
	r.recordUpdates(o)
	// Once the update revision is written, only the status shows that a role with an unproven revision was scaled to
	// zero.
	r.Changed = recordsDiffer(old, st) || len(o.History.Rescaled) > 0 && o.Unproven.Fallback != nil
	return r
}

func recordsDiffer(old, st *workloadv1alpha1.ModelServingStatus) bool {
	same := equality.Semantic.DeepEqual
	return !same(old.Removals, st.Removals) || !same(old.Recoveries, st.Recoveries) || !same(old.Groups, st.Groups) ||
		!same(old.JudgedRevisions, st.JudgedRevisions) || !same(old.FailedStarts, st.FailedStarts) ||
		!same(old.InPlaceUpdates, st.InPlaceUpdates) || !slices.Equal(old.StandIns, st.StandIns) || old.SurgeReplicas != st.SurgeReplicas
}

func nameOf(rev *state.Revision) string {
	if rev == nil {
		return ""
	}
	return rev.Name
}

func groupRecords(o *arbiter.Outcome) (records []workloadv1alpha1.GroupStatus) {
	rolling := slices.ContainsFunc(o.Groups, func(g *arbiter.Group) bool { return g.Outdated })
	for _, g := range o.Groups {
		record := g.Record
		record.Name, record.Replacement = g.Name, g.Replacement
		if g.Replacement != nil && (o.StaysAvailable(g) || !rolling && o.IsSettled(g)) {
			record.Replacement = nil
		}
		hasContent := record.Replacement != nil || len(record.MinRoleReplicas)+len(record.SurgeReplicas) > 0
		if g.Wanted && hasContent {
			records = append(records, record)
		}
	}
	return records
}

// keepEvictions copies the eviction and node drain records that still apply to the new status. An eviction record ends
// when its Pod no longer exists or when it expires. A node drain record protects the replacement Pods, so it ends only
// when it expires.
func (r *Records) keepEvictions(o *arbiter.Outcome) {
	for _, d := range o.Status.Drains {
		if o.Clock.IsBefore(d.Time.Add(facts.EvictionTimeout)) {
			kept := d.DeepCopy()
			kept.Admitted = slices.DeleteFunc(kept.Admitted, func(e workloadv1alpha1.AdmittedEviction) bool { return !o.IsEvictionInFlight(e) })
			r.Status.Drains = append(r.Status.Drains, *kept)
		}
	}
	for _, e := range o.Status.Evictions {
		if slices.ContainsFunc(o.View.Pods, func(p *corev1.Pod) bool { return p.UID == e.UID }) && o.Clock.IsBefore(e.Time.Add(facts.EvictionTimeout)) {
			r.Status.Evictions = append(r.Status.Evictions, e)
		}
	}
}

func (r *Records) recordUpdates(o *arbiter.Outcome) {
	for i := range o.Status.InPlaceUpdates {
		old := &o.Status.InPlaceUpdates[i]
		ordinal, _ := names.GroupOrdinal(o.Name, old.Group)
		if g := o.Group(ordinal); g != nil {
			r.continueUpdate(o, g, old)
		}
	}
	for _, g := range o.Order {
		if u := g.NewUpdate; u != nil {
			r.Status.InPlaceUpdates = append(r.Status.InPlaceUpdates, *u)
			r.reportUpdate(o, u, corev1.EventTypeNormal, workloadv1alpha1.EventInPlaceUpdateStarted, "has started")
		}
	}
}

func (r *Records) continueUpdate(o *arbiter.Outcome, g *arbiter.Group, old *workloadv1alpha1.InPlaceUpdateStatus) {
	u, whole, deadline := *old, 0, o.UpdateDeadline(old)
	u.RoleIDs = nil
	for _, replica := range g.Replicas {
		if replica.Update == old {
			u.RoleIDs = append(u.RoleIDs, replica.ID)
		} else if replica.Available && slices.Contains(old.RoleIDs, replica.ID) {
			whole++
		}
	}
	if whole > 0 && whole == len(old.RoleIDs) {
		r.reportUpdate(o, old, corev1.EventTypeNormal, workloadv1alpha1.EventInPlaceUpdateCompleted, "is complete")
	}
	if len(u.RoleIDs) == 0 {
		return
	}
	if waitEnds := facts.IsAwaited(o.Status.OpenRequests, g.Name) && !facts.IsAwaited(r.Status.OpenRequests, g.Name); waitEnds && !old.TimedOut {
		u.Time = metav1.NewTime(o.Clock.Now.Truncate(time.Second)) // Time spent waiting for open requests does not count towards the deadline.
	}
	u.TimedOut = !o.Clock.IsBefore(deadline)
	if u.TimedOut && !old.TimedOut {
		r.reportUpdate(o, &u, corev1.EventTypeWarning, workloadv1alpha1.EventInPlaceUpdateTimeout,
			fmt.Sprintf("is not complete after %s: %s is not Ready; recoveryPolicy applies", deadline.Sub(old.Time.Time), u.RoleIDs[0]))
	}
	r.Status.InPlaceUpdates = append(r.Status.InPlaceUpdates, u)
}

func (r *Records) reportUpdate(o *arbiter.Outcome, u *workloadv1alpha1.InPlaceUpdateStatus, eventType, reason, outcome string) {
	units := o.Strategy.UnitsOf(u.RoleIDs)
	what := words.AndMore(facts.DescribeUnit(u.Group, units[0]), len(units)-1)
	r.Events = append(r.Events, action.Event{
		Type: eventType, Reason: reason, Field: names.UnitField(u.Group, units[0]),
		Message: fmt.Sprintf("the in-place update of %s to revision %s %s", what, u.Revision, outcome),
	})
}
