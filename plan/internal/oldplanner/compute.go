package oldplanner

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/coordination"
	"github.com/gangway-serving/gangway/internal/scheduler"
	"github.com/gangway-serving/gangway/internal/scheduler/volcano"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// routeSequence is the name of the sequence that writes the route's objects.
const routeSequence = "route"

// Compute returns the writes that bring a ModelServing closer to its spec. It does not change its
// arguments.
//
// A ModelServing that is being deleted is left to the garbage collector. One whose spec is invalid, and
// passed admission nevertheless, is left unchanged, and its status reports the reason.
func Compute(s state.Snapshot, now time.Time) Plan { return compute(s, now, nil).plan }

func compute(s state.Snapshot, now time.Time, memo *Memo) *computation {
	ms := s.ModelServing
	if ms.DeletionTimestamp != nil {
		return &computation{plan: Plan{Status: *ms.Status.DeepCopy()}}
	}
	if adoptions := adopt(s); len(adoptions) > 0 {
		// Other decisions would take these objects for missing.
		return &computation{plan: Plan{Sequences: []action.Sequence{{Name: adoptSequence, Stages: adoptions}}, Status: *ms.Status.DeepCopy()}}
	}
	c := newComputation(s, now)
	c.memo = memo
	if err := c.read(); err != nil {
		st, events := status.InvalidSpec(ms, err.Error(), now)
		return &computation{plan: Plan{Status: st, Events: events}}
	}
	for _, step := range steps {
		step(c)
	}
	return c
}

// steps are the decisions, in order: each one depends only on those before it.
var steps = []func(*computation){
	(*computation).findRunning,
	(*computation).assessGroups,
	(*computation).findFallback,
	(*computation).scaleGroups,
	(*computation).readGroupRecords,
	(*computation).limitUnprovenGroups,
	(*computation).scaleRoles,
	(*computation).prioritizeReplicas,
	(*computation).coordinateRoles,
	(*computation).limitUnprovenReplicas,
	(*computation).findDeletedPods,
	(*computation).recoverGroups,
	(*computation).openBudget,
	(*computation).rolloutGroups,
	(*computation).rolloutRoles,
	(*computation).escalate,
	(*computation).reserveCapacity,
	(*computation).spendQuota,
	(*computation).selectServingPods,
	(*computation).selectCountedPods,
	(*computation).keepEvictions,
	(*computation).recordDecisions,
	(*computation).recordUpdates,
	(*computation).planWrites,
	(*computation).updateCurrentRevision,
	(*computation).updateRevisions,
	(*computation).truncateHistory,
	(*computation).reportStatus,
}

// computation is the state of one call of Compute. Each step sets fields that later steps read.
type computation struct {
	snapshot state.Snapshot
	ms       *workloadv1alpha1.ModelServing
	now      time.Time
	memo     *Memo

	scheduler scheduler.Scheduler
	// refusal, unless nil, is why a deleted Pod would not come back. Rollouts and escalations then wait.
	refusal *scheduler.Refusal

	byRole, paused bool
	replicas       int
	deadline       time.Duration
	limits         rollout.Limits
	roleLimits     map[string]rollout.Limits
	// coordination is nil without a valid roleCoordination.
	coordination       *coordination.Policy
	coordinationErrors field.ErrorList
	// sleep is the condition Asleep, or nil.
	sleep *metav1.Condition

	view      *state.View
	revisions *state.Revisions
	update    *state.Revision
	// current is the hash of the revision that outdated groups have.
	current        string
	collisionCount *int32
	updateObject   *appsv1.ControllerRevision
	// stored are the ControllerRevisions as observed, without what they inherit in this plan.
	stored []*appsv1.ControllerRevision
	// rescaled are the roles whose replicas have just changed without a change of the template.
	rescaled map[string]int32
	// used is the result of usedRevisions.
	used map[string]bool

	groups      []*group
	surge       int
	removals    removals
	trial       trial
	disruptions disruptions
	reservation reservation
	selection   selection
	// oldRecoveries is the observed status.recoveries, by group.
	oldRecoveries map[string][]workloadv1alpha1.RecoveryStatus
	gangs         gangs
	route         route.Output
	plan          Plan
}

func newComputation(s state.Snapshot, now time.Time) *computation {
	ms, gangScheduler := s.ModelServing, volcano.Of(s.Gang)
	return &computation{
		snapshot: s, ms: ms, now: now,
		scheduler: gangScheduler, refusal: gangScheduler.Refusal(),
		byRole: rollout.IsRoleRollingUpdate(&ms.Spec), paused: rollout.IsPaused(&ms.Spec),
		replicas: int(ptr.Deref(ms.Spec.Replicas, 1)),
		deadline: time.Duration(ptr.Deref(ms.Spec.Template.ProgressDeadlineSeconds, 1800)) * time.Second,
	}
}

// read validates the spec and resolves the revisions and the limits.
func (c *computation) read() error {
	if size := names.TotalPods(&c.ms.Spec, int32(c.replicas)); size > names.MaxPods {
		return fmt.Errorf("spec.replicas: all ServingGroups together would have %d Pods, and a cluster has at most %d; lower replicas, or the replicas or workerReplicas of a role", size, names.MaxPods)
	}
	for i := range c.ms.Spec.Template.Roles {
		r := &c.ms.Spec.Template.Roles[i]
		if r.WorkerReplicas > 0 && r.WorkerTemplate == nil {
			return fmt.Errorf("spec.template.roles[%s].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0", r.Name)
		}
	}
	c.stored, c.snapshot.Revisions = c.snapshot.Revisions, revision.Inherit(c.ms, c.snapshot.Revisions)
	c.plan.Status.PluginsRecorded = slices.Equal(c.stored, c.snapshot.Revisions)
	update, create, collisionCount, err := revision.Resolve(c.ms, c.snapshot.Revisions)
	if err != nil {
		return err
	}
	c.updateObject, c.collisionCount = update, collisionCount
	switch {
	case create:
		// With Pods of this revision, the object was deleted by another client. The Pods do not depend on it.
		c.plan.Before = []action.Action{{Verb: action.Create, Object: update, Reason: reasonRevision, Optional: c.hasPods(update)}}
	case !slices.Contains(c.stored, update):
		c.plan.Before = []action.Action{{Verb: action.Update, Object: update, Reason: reasonRevision}}
	}
	if c.revisions, err = state.NewRevisions(c.ms.Name, c.snapshot.Revisions, update); err != nil {
		return err
	}
	c.update = c.revisions.Update
	c.decideSleep()
	if c.limits, err = rollout.GroupLimits(&c.ms.Spec, c.replicas); err != nil {
		return err
	}
	c.roleLimits = map[string]rollout.Limits{}
	for i := range c.ms.Spec.Template.Roles {
		r := &c.ms.Spec.Template.Roles[i]
		if c.roleLimits[r.Name], err = rollout.RoleLimits(r, int(ptr.Deref(r.Replicas, 1))); err != nil {
			return err
		}
	}
	c.findRescaledRoles()
	c.view = c.memo.view(c.snapshot, c.revisions)
	c.recognizePods()
	c.findCurrentRevision()
	c.oldRecoveries = map[string][]workloadv1alpha1.RecoveryStatus{}
	for _, r := range c.ms.Status.Recoveries {
		c.oldRecoveries[r.Group] = append(c.oldRecoveries[r.Group], r)
	}
	c.removals = newRemovals(c.ms.Status.Removals)
	c.gangs = gangs{computation: c}
	return nil
}

// hasPods reports whether there are Pods of a revision.
func (c *computation) hasPods(r *appsv1.ControllerRevision) bool {
	return slices.ContainsFunc(c.snapshot.Pods, func(p *corev1.Pod) bool {
		return p.Labels[names.LabelRevision] == r.Labels[names.LabelRevision]
	})
}

// requeueAt requests another reconciliation at t; zero for none.
func (c *computation) requeueAt(t time.Time) {
	if t.IsZero() {
		return
	}
	after := max(t.Sub(c.now), time.Millisecond)
	if c.plan.RequeueAfter == 0 || after < c.plan.RequeueAfter {
		c.plan.RequeueAfter = after
	}
}

// isBefore reports whether t has not come yet, and then requests another reconciliation at t.
func (c *computation) isBefore(t time.Time) bool {
	if !c.now.Before(t) {
		return false
	}
	c.requeueAt(t)
	return true
}
