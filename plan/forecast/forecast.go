// Package forecast predicts what the controllers will do after a change to a ModelServing, until the model converges.
// It runs the real planner against a simulated cluster.
//
// The simulation makes these assumptions:
//
//   - Nothing else changes: no Pod fails, is deleted or is evicted, and the spec does not change again.
//   - New Pods fit on the nodes and within the quotas, and become Ready. The exception is a template whose existing
//     Pods all fail, for example because their image does not exist. New Pods with that template fail in the same way.
//   - Pods that are starting become Ready. Pods that have a problem, or that have not become Ready within
//     progressDeadlineSeconds, stay as they are until the planner deletes them. So do Pods that have been Ready but are
//     failing their probes, and the forecast lets their grace period expire.
//   - A queue that is closed or missing stays that way, and its new Pods are not scheduled.
//   - The weights download succeeds, even if it has failed so far.
//   - Gateway controllers accept the HTTPRoute.
//   - Requests finish within gatewayRef.drainSeconds.
//   - All servers respond, and are equally busy. A held rollout stays held, and no other rollout is held.
package forecast

import (
	"fmt"
	"math"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// Input is the state from which a forecast starts.
type Input struct {
	// Snapshot holds the observed objects. Its ModelServing has the new spec and the observed status.
	Snapshot state.Snapshot
	Now      time.Time
}

// Forecast describes what the controllers will do with a ModelServing until it converges.
type Forecast struct {
	// Download describes the weights download that the new spec's Pods have to wait for. It is "" if there is none.
	Download string `json:"download,omitempty"`
	// Steps are the predicted steps, in order. Each step starts when the previous step's Pods are Ready or no longer
	// exist.
	Steps []Step `json:"steps"`

	// Created, Recreated, Deleted and Kept are sorted lists of Pod names, which compare the final state with the
	// initial state. A recreated Pod keeps its name.
	Created   []string `json:"created"`
	Recreated []string `json:"recreated"`
	Deleted   []string `json:"deleted"`
	Kept      []string `json:"kept"`
	// Restarted lists the kept Pods whose images are updated in place.
	Restarted []string `json:"restarted,omitempty"`
	// Fallback says why Pods are recreated although the updateMethod is InPlace. It is "" if that does not happen.
	Fallback string `json:"fallback,omitempty"`
	// Temporary lists the Pods that are created and then deleted again during the change, such as the Pods of surge
	// groups.
	Temporary []string `json:"temporary"`
	// NotReady lists the Pods that are not Ready in the final state.
	NotReady []Problem `json:"notReady"`

	// MinAvailable is the lowest number of available ServingGroups at any time. Desired is spec.replicas.
	MinAvailable int `json:"minAvailable"`
	Desired      int `json:"desired"`
	// MinServing is the lowest number of serving ServingGroups at any time. MinReady maps each role to its lowest
	// number of Ready replicas.
	MinServing int            `json:"minServing"`
	MinReady   map[string]int `json:"minReady"`
	// WaitsFor lists the budgets that the rollout is still waiting for in the final state.
	WaitsFor []string `json:"waitsFor,omitempty"`

	// Final is the ModelServing's final status. If the final state does not match the spec, its conditions say why.
	Final workloadv1alpha1.ModelServingStatus `json:"final"`
	// End is the final simulated state. Another forecast can start from it at a later time.
	End state.Snapshot `json:"-"`
}

// Step is one step of a forecast. It contains the writes of one plan, and the deletions that follow once the affected
// Pods have drained. It omits the label updates that route requests to Pods.
type Step struct {
	// Writes are the step's writes, in order.
	Writes []Write `json:"writes"`
	// Groups are the names of the ServingGroups whose Pods are created, deleted or updated in place, sorted by ordinal.
	Groups []string `json:"groups"`
	// Available is the number of available ServingGroups after the writes, including surge groups.
	Available int `json:"available"`
	// Serving is the number of serving ServingGroups after the writes, including surge groups.
	Serving int `json:"serving"`
	// WaitsFor lists the budgets that the step's deletions had to wait for.
	WaitsFor []string `json:"waitsFor,omitempty"`
}

// Write describes one API write that the controllers will make.
type Write struct {
	Verb action.Verb `json:"verb"`
	Kind string      `json:"kind"`
	Name string      `json:"name"`
	// Reason is a CamelCase word such as Rollout or ScaleDown.
	Reason string `json:"reason"`
}

// Problem explains why a Pod is not Ready.
type Problem struct {
	Pod string `json:"pod"`
	// Reason is one of the Ready condition's reasons, such as ImagePullFailed.
	Reason string `json:"reason"`
	// Message includes the scheduler's or the kubelet's message.
	Message string `json:"message"`
}

// extraWait is how long the simulation waits, in addition to progressDeadlineSeconds, for a decision that depends on
// time. It exceeds the planner's longest timers, which are the 10-minute timers for recoveries.
const extraWait = 15 * time.Minute

// Run returns the forecast for a change, without modifying its input. It returns an error if the controllers would
// never stop changing objects.
func Run(in Input) (Forecast, error) {
	return run(in, maxPlans(in.Snapshot), true)
}

// maxPlans returns the number of plans after which a forecast gives up with an error. A rollout needs several plans for
// each ServingGroup or, with RoleRollingUpdate, for each role replica of a group.
func maxPlans(s state.Snapshot) int {
	units := map[string]bool{}
	for _, p := range s.Pods {
		units[p.Labels[names.LabelGroup]] = true
		units[p.Labels[names.LabelRoleID]] = true
	}
	wanted := int(ptr.Deref(s.ModelServing.Spec.Replicas, 1))
	for i := range s.ModelServing.Spec.Template.Roles {
		wanted += int(ptr.Deref(s.ModelServing.Spec.Template.Roles[i].Replicas, 1))
	}
	return 100 + 15*(len(units)+wanted)
}

// simulation runs the planner repeatedly against a simulated cluster, and records the resulting steps.
type simulation struct {
	cluster
	history
	// plans is the number of plans that the simulation may still compute.
	plans      int
	lastChange time.Time
	// nextAttempt is the round count at which the repeat method next looks for a pattern. backoff is the length, in
	// rounds, of the latest pause between two attempts.
	nextAttempt, backoff int
}

// run simulates a change with at most limit plans. If repeat is true, it replays recurring patterns instead of
// computing each of their plans.
func run(in Input, limit int, repeat bool) (Forecast, error) {
	ms := in.Snapshot.ModelServing
	s := &simulation{cluster: *newCluster(in), plans: limit, lastChange: in.Now}
	s.Forecast = Forecast{MinAvailable: math.MaxInt, MinServing: math.MaxInt, MinReady: map[string]int{}, Desired: int(ptr.Deref(ms.Spec.Replicas, 1))}
	for s.plans > 0 {
		switch recorded, done := s.plan(); {
		case done:
			f := s.withSteps()
			s.report(&f)
			return f, nil
		case recorded && repeat && len(s.kubelet.starting) == 0:
			s.repeat()
		}
	}
	last := "only the status changes"
	if len(s.rounds) > 0 {
		last = "the last one is: " + s.rounds[len(s.rounds)-1].step.String()
	}
	return s.withSteps(), fmt.Errorf("the controllers would never stop changing ModelServing %q: it has not converged after %d plans; %s", ms.Name, limit, last)
}

// plan computes and applies one plan, and advances the clock to the next plan. recorded is true if the plan has added
// to the steps, and done is true if no later plan would change anything.
func (s *simulation) plan() (recorded, done bool) {
	s.plans--
	snapshot := s.snapshot()
	p := plan.Compute(withoutNewWaits(snapshot), s.now)
	if asksGateway := !podreport.LoadQueryTime(p.Status.Conditions).IsZero() && p.RequeueAfter > 0; asksGateway {
		// The simulation has no Gateway to respond to the load query, so the scale-down continues after its timeout.
		s.setStatus(p.Status)
		s.now = s.now.Add(p.RequeueAfter)
		return false, false
	}
	writes, faults := s.carryOut(p)
	status, _ := p.StatusAfter(snapshot, faults, s.now)
	recorded = s.record(snapshot.ModelServing, p, writes, &status, s.now)
	s.finishDownload(&status)
	changed := s.setStatus(status)
	if len(writes) > 0 && addsRole(s.modelServing) {
		s.recordServingDuringStartup()
	}
	podsChanged := s.advancePods()
	if podsChanged || len(writes) > 0 {
		changed, s.lastChange = true, s.now
	}
	spec := &s.modelServing.Spec
	wait := extraWait + (time.Duration(ptr.Deref(spec.Template.ProgressDeadlineSeconds, 1800))+time.Duration(spec.MinReadySeconds))*time.Second
	switch {
	case changed:
		s.now = s.now.Add(stepTime)
	case p.RequeueAfter == 0 || s.now.Sub(s.lastChange) > wait:
		return recorded, true
	case p.RequeueAfter < stepTime && p.RequeueAfter == route.Decide(snapshot.Route).RequeueAfter:
		// The model is waiting for another model's HTTPRoute, which the simulation never writes. Checking at the
		// requested interval would exhaust the plan limit.
		s.now = s.now.Add(max(time.Minute, s.now.Sub(s.lastChange)/4))
	default:
		s.now = s.now.Add(p.RequeueAfter)
	}
	return recorded, false
}

// addsRole reports whether a serving model is about to scale one of its roles up from zero.
func addsRole(ms *workloadv1alpha1.ModelServing) bool {
	return ms.Status.ServingReplicas > 0 && slices.ContainsFunc(ms.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool {
		isEmpty := func(r workloadv1alpha1.RoleStatus) bool { return r.Name == role.Name && r.Replicas == 0 }
		return ptr.Deref(role.Replicas, 1) > 0 && slices.ContainsFunc(ms.Status.Roles, isEmpty)
	})
}

// recordServingDuringStartup lowers MinServing to the number of groups that serve while the new Pods are not Ready yet.
// A group needs a role as soon as it has Pods of that role, so it can stop serving until those Pods are Ready. The next
// plan would miss that gap, because simulated Pods start immediately.
func (s *simulation) recordServingDuringStartup() {
	s.MinServing = min(s.MinServing, int(plan.Compute(s.snapshot(), s.now).Status.ServingReplicas))
}

// withoutNewWaits returns a snapshot in which Pod drains do not wait for the Gateway's reports of in-flight requests,
// because the simulation produces no such reports. Waits that are already in the observed status end when their report
// expires.
func withoutNewWaits(s state.Snapshot) state.Snapshot {
	if ms := *s.ModelServing; ms.Spec.GatewayRef != nil && len(ms.Status.OpenRequests) == 0 {
		ms.Spec.GatewayRef = new(*ms.Spec.GatewayRef)
		ms.Spec.GatewayRef.MaxDrainSeconds, s.ModelServing = new(int32(0)), &ms
	}
	return s
}

// setStatus stores the status and reports whether it has changed.
func (c *cluster) setStatus(status workloadv1alpha1.ModelServingStatus) bool {
	if equality.Semantic.DeepEqual(c.modelServing.Status, status) {
		return false
	}
	updated := *c.modelServing
	updated.Status = status
	c.modelServing = &updated
	return true
}
