// Package facts reads a snapshot: what exists, which revision it has, and how healthy it is. It decides nothing.
//
// It is the home of every question about the observed objects that needs the clock or the history. Package state only
// sorts the objects into groups and role replicas, and says which of them serve at this moment.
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

// Model is what was observed of a ModelServing.
type Model struct {
	*workloadv1alpha1.ModelServing
	View  *state.View
	Clock *Clock
	Stuck Stuck
	// GroupsLosingNodes are the names of the groups with a Pod whose node is being terminated or lost, or that has to move.
	GroupsLosingNodes []string

	Revisions *state.Revisions
	// Update is the revision of the spec.
	Update  *state.Revision
	History History
	// Download is the state of spec.weights, with the writes that its Job needs.
	Download weights.Output
	// Interim is the newest revision that has its weights, while Update lacks its own. It is nil otherwise.
	Interim *state.Revision
	// Recognized: the revision of some Pods is known only from their content.
	Recognized bool

	Schedulers schedulers.Set
	// Refusal, unless nil, is why a deleted Pod would not come back.
	Refusal *gang.Refusal
	// QuotaExceeded: a quota rejected a Pod in the previous reconciliation.
	QuotaExceeded bool
	// CreationFails is true if the previous reconciliation failed to create an object, for that or any other reason.
	CreationFails bool

	Paused bool
	// Deadline is progressDeadlineSeconds.
	Deadline time.Duration

	// Servers is what Gangway's own Gateway reports of the Pods; nil behind any other.
	Servers *podreport.Report
	// Hung are the Pods whose engines hang, by a recent report.
	Hung []*corev1.Pod
	// LoadQuery is what the Gateway has found out for a scale-down.
	LoadQuery loadquery.Query
	// DrainLimit is how long a drain may wait for the requests that Servers reports; 0 if none does.
	DrainLimit time.Duration
	// AnalyzedRevisions is the new status.judgedRevisions. Held is true if it says that the update revision, or one of its Pods, fails requests.
	AnalyzedRevisions []rolloutanalysis.Entry
	Held              bool
	// HasSuspect is true if the hold is due to a single Pod, and the update revision itself works.
	HasSuspect bool

	// failing are the Pods of the entries of AnalyzedRevisions that have a failure.
	failing    podreport.AnalyzedPods
	recoveries map[string][]workloadv1alpha1.RecoveryStatus
	memo       *Memo
	// troubledNodes are the names of the nodes that may go away. suspectsNetwork is true if most nodes are unreachable.
	troubledNodes   []string
	suspectsNetwork bool
	// busyNodes is nil until hasPodOn needs it.
	busyNodes map[string]bool
	// pairs and prefill are nil for a model without prefill and decode.
	pairs   *pairing.Rule
	prefill *state.View
}

// Read returns an error if the spec is invalid. memo may be nil.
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
	progressing, gangs := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionProgressing), schedulers.Of(gang.Support(s.Gang))
	m := &Model{
		ModelServing: ms, View: memo.view(s, revisions), Clock: clock, Stuck: stuck,
		Revisions: revisions, Update: revisions.Update, History: history,
		Schedulers: gangs, Refusal: gangs.ForSpec(ms).Refusal(),
		QuotaExceeded: progressing != nil && progressing.Reason == workloadv1alpha1.ReasonQuotaExceeded,
		CreationFails: progressing != nil && slices.Contains(creationFailures, progressing.Reason),
		Paused:        rollout.IsPaused(&ms.Spec),
		Deadline:      time.Duration(ptr.Deref(ms.Spec.Template.ProgressDeadlineSeconds, 1800)) * time.Second,
		recoveries:    map[string][]workloadv1alpha1.RecoveryStatus{}, memo: memo,
	}
	m.readWeights(&s)
	m.readPairs()
	m.readDepartures()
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
	// A restored revision would claim the Pods that still have to get the labels of another one.
	m.Recognized = m.recognizePods(strategy)
	if !m.Recognized {
		m.History.Restored = m.restoreRevisions()
	}
	m.readJudged(strategy.RollsRoles())
	return m, nil
}

func validate(spec *workloadv1alpha1.ModelServingSpec) error {
	if size := names.TotalPods(spec, ptr.Deref(spec.Replicas, 1)); size > names.MaxPods {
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

// UpdateDeadline returns when the role replicas of an in-place update must be whole.
func (m *Model) UpdateDeadline(u *workloadv1alpha1.InPlaceUpdateStatus) time.Time {
	seconds := int32(1800)
	if s := m.Spec.RolloutStrategy; s != nil && ptr.Deref(s.ProgressDeadlineSeconds, 0) > 0 {
		seconds = *s.ProgressDeadlineSeconds
	}
	start := u.Time
	if IsAwaited(m.Status.OpenRequests, u.Group) && !u.TimedOut {
		start.Time = m.Clock.Now // It has not begun, and gets a new time when it does.
	}
	return start.Add(time.Duration(seconds) * time.Second)
}

// Clock is the time of a plan. It notes the earliest time at which an answer changes, so that no deadline is missed.
type Clock struct {
	Now time.Time
	// RequeueAfter is when to plan again; 0 for never.
	RequeueAfter time.Duration
}

// RequeueAt requests another plan at t; zero for none.
func (c *Clock) RequeueAt(t time.Time) {
	if after := max(t.Sub(c.Now), time.Millisecond); !t.IsZero() && (c.RequeueAfter == 0 || after < c.RequeueAfter) {
		c.RequeueAfter = after
	}
}

// IsBefore reports whether t has not come yet, and then requests another plan at t.
func (c *Clock) IsBefore(t time.Time) bool {
	if !c.Now.Before(t) {
		return false
	}
	c.RequeueAt(t)
	return true
}

// creationFailures are the reasons with which the Progressing condition reports an object that could not be created.
var creationFailures = []string{workloadv1alpha1.ReasonQuotaExceeded, workloadv1alpha1.ReasonCreateFailed, workloadv1alpha1.ReasonNameConflict}
