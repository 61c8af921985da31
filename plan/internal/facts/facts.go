// Package facts is the planner's first stage. It reads a snapshot and determines which objects exist, which revisions
// they have, and how healthy they are. It makes no decisions.
//
// Anything about the observed objects that depends on the current time or on the revision history belongs here. Package
// state only sorts the objects into groups and role replicas, and says which of them are serving at this moment.
package facts

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/internal/loadquery"
	"github.com/gangway-serving/gangway/plan/internal/rolloutanalysis"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// Model holds the observed facts about a ModelServing and its objects.
type Model struct {
	*workloadv1alpha1.ModelServing
	View  *state.View
	Clock *Clock
	Stuck Stuck
	// GroupsLosingNodes are the names of the groups with a Pod whose node is being terminated or is lost, or that has
	// to move to another node.
	GroupsLosingNodes []string

	Revisions *state.Revisions
	// Update is the update revision, which corresponds to the current spec.
	Update  *state.Revision
	History History
	// Download is the state of the download of spec.weights, including the writes that its Job needs.
	Download weights.Output
	// Interim is the newest revision whose weights are downloaded. It is set only while the update revision is still
	// waiting for its own weights.
	Interim *state.Revision
	// Recognized is true if the revision of some Pods was identified from their content, because their labels do not
	// name a known revision.
	Recognized bool

	Schedulers *schedulers.Set
	// Refusal, if not nil, is why the scheduler would not accept new Pods, so that a deleted Pod would not come back.
	Refusal *gang.Refusal
	// QuotaExceeded is true if a quota rejected a Pod in the previous reconciliation.
	QuotaExceeded bool
	// CreationFails is true if the previous reconciliation failed to create an object, because of a quota or for any
	// other reason.
	CreationFails bool

	Paused bool
	// Deadline is spec.template.progressDeadlineSeconds as a duration, with its default applied.
	Deadline time.Duration

	// Servers is the report about the model's Pods from Gangway's own Gateway. It is nil with any other Gateway.
	Servers *podreport.Report
	// Hung lists the Pods whose engines are hung, according to a recent report from the Gateway.
	Hung []*corev1.Pod
	// LoadQuery holds the per-server load that the Gateway has reported for a scale-down.
	LoadQuery loadquery.Query
	// DrainLimit is how long a Pod drain may wait for the in-flight requests that Servers reports. It is 0 if drains do
	// not wait for such reports.
	DrainLimit time.Duration
	// AnalyzedRevisions is the new value of status.judgedRevisions. Held is true if it shows that the update revision,
	// or one of its Pods, fails requests, so that the rollout is held.
	AnalyzedRevisions []rolloutanalysis.Entry
	Held              bool
	// HasSuspect is true if the rollout is held because a single Pod fails requests, while the update revision itself
	// works.
	HasSuspect bool

	// failing selects the Pods of the revisions that AnalyzedRevisions records as failing requests.
	failing    podreport.AnalyzedPods
	recoveries map[string][]workloadv1alpha1.RecoveryStatus
	memo       *Memo
	// disruptedNodes are the names of the nodes that have a termination notice, are shutting down or are unreachable.
	// suspectsNetwork is true if most nodes are unreachable, which suggests a network failure.
	disruptedNodes  []string
	suspectsNetwork bool
	// busyNodes records which nodes run a non-terminating Pod of this model. hasPodOn builds it on first use.
	busyNodes map[string]bool
	// pairs decides which prefill and decode replicas can work together, and prefill is a copy of View that treats the
	// prefill role as the request role. Both are nil for a model without prefill and decode roles.
	pairs   *pairing.Rule
	prefill *state.View
}

// Read derives the facts about a ModelServing from a snapshot. It returns an error if the spec is invalid. memo may be
// nil.
func Read(s state.Snapshot, now time.Time, strategy Strategy, memo *Memo) (*Model, error) {
	m, err := read(s, now, strategy, memo)
	if err != nil {
		return nil, err
	}
	if revised := m.withoutRevocableSteps(strategy); revised != nil {
		s.ModelServing = revised
		return read(s, now, strategy, memo)
	}
	return m, nil
}

func read(s state.Snapshot, now time.Time, strategy Strategy, memo *Memo) (*Model, error) {
	s.ModelServing = withRecordedProgress(s.ModelServing, s.Revisions)
	ms := s.ModelServing
	if err := validate(&engineplugin.Expand(ms).Spec); err != nil {
		return nil, err
	}
	history, err := readHistory(ms, s.Revisions)
	if err != nil {
		return nil, err
	}
	revisions, err := state.NewRevisions(ms.Name, history.Objects, history.Update)
	if err != nil {
		return nil, err
	}
	clock := &Clock{Now: now}
	stuck := findStuck(&s, clock)
	s.Revisions, s.Pods = history.Objects, stuck.without(s.Pods)
	stuck.withoutGangs(&s)
	progressing := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionProgressing)
	m := &Model{
		ModelServing: ms, View: memo.view(s, revisions), Clock: clock, Stuck: stuck,
		Revisions: revisions, Update: revisions.Update, History: history,
		Schedulers: &s.Schedulers, Refusal: s.Schedulers.ForSpec(ms).Refusal(),
		QuotaExceeded: progressing != nil && progressing.Reason == workloadv1alpha1.ReasonQuotaExceeded,
		CreationFails: progressing != nil && slices.Contains(creationFailures, progressing.Reason),
		Paused:        rollout.IsPaused(&ms.Spec),
		Deadline:      time.Duration(ptr.Deref(ms.Spec.Template.ProgressDeadlineSeconds, 1800)) * time.Second,
		recoveries:    map[string][]workloadv1alpha1.RecoveryStatus{}, memo: memo,
	}
	m.readWeights(&s)
	m.readPairs()
	m.readNodeDisruptions()
	m.Servers = podreport.Read(s.Route.HTTPRoute, ms.UID)
	if m.Servers != nil {
		m.DrainLimit = modelinfo.DrainLimit(ms.Spec.GatewayRef)
	}
	m.LoadQuery = loadquery.Read(ms.Status.Conditions, m.Servers, now)
	m.Hung = slices.DeleteFunc(hungengines.Pods(m.Servers, s.Pods, now), m.waitsForOthers)
	clock.RequeueAt(hungengines.Expiry(m.Servers, now))
	for _, r := range ms.Status.Recoveries {
		r.HungPod = hungPodOf(r)
		m.recoveries[r.Group] = append(m.recoveries[r.Group], r)
	}
	// Restore lost revisions only after the Pods that recognizePods has identified were relabeled. Otherwise, a
	// restored revision would be assigned the Pods that are about to get another revision's labels.
	m.Recognized = m.recognizePods(strategy)
	if !m.Recognized {
		m.History.Restored = m.restoreRevisions()
	}
	m.readRolloutAnalysis(strategy.RollsRoles())
	return m, nil
}

func validate(spec *workloadv1alpha1.ModelServingSpec) error {
	if size := modelinfo.TotalPods(spec, ptr.Deref(spec.Replicas, 1)); size > names.MaxPods {
		return fmt.Errorf("spec.replicas: all ServingGroups together would have %d Pods, and a cluster has at most %d; lower replicas, or the replicas or workerReplicas of a role", size, names.MaxPods)
	}
	_, malformed := rollout.GroupLimits(spec, 0)
	for i := range spec.Template.Roles {
		r := &spec.Template.Roles[i]
		if r.WorkerReplicas > 0 && r.WorkerTemplate == nil {
			return fmt.Errorf("spec.template.roles[%s].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0", r.Name)
		}
		if malformed == nil {
			_, malformed = rollout.RoleLimits(r, 0)
		}
	}
	return malformed
}

// UpdateDeadline returns the time by which the role replicas in an in-place update must be available again.
func (m *Model) UpdateDeadline(u *workloadv1alpha1.InPlaceUpdateStatus) time.Time {
	seconds := int32(1800)
	if s := m.Spec.RolloutStrategy; s != nil && ptr.Deref(s.ProgressDeadlineSeconds, 0) > 0 {
		seconds = *s.ProgressDeadlineSeconds
	}
	start := u.Time
	if IsAwaited(m.Status.OpenRequests, u.Group) && !u.TimedOut {
		start.Time = m.Clock.Now // The update is still waiting for in-flight requests, and its time is reset when it really begins.
	}
	return start.Add(time.Duration(seconds) * time.Second)
}

// Clock holds the current time for a plan. It also tracks the earliest future time at which a time-based decision
// changes, so that the model is reconciled again and no deadline is missed.
type Clock struct {
	Now time.Time
	// RequeueAfter is how soon to compute the next plan. It is 0 if no requeue is needed.
	RequeueAfter time.Duration
}

// RequeueAt requests another plan no later than t. It does nothing if t is zero.
func (c *Clock) RequeueAt(t time.Time) {
	if after := max(t.Sub(c.Now), time.Millisecond); !t.IsZero() && (c.RequeueAfter == 0 || after < c.RequeueAfter) {
		c.RequeueAfter = after
	}
}

// IsBefore reports whether t is still in the future. If so, it also requests another plan at t.
func (c *Clock) IsBefore(t time.Time) bool {
	if !c.Now.Before(t) {
		return false
	}
	c.RequeueAt(t)
	return true
}

// creationFailures are the reasons with which the Progressing condition reports an object that could not be created.
var creationFailures = []string{workloadv1alpha1.ReasonQuotaExceeded, workloadv1alpha1.ReasonCreateFailed, workloadv1alpha1.ReasonNameConflict}
