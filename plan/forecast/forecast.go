// Package forecast predicts what the controllers do after a change of a ModelServing, until nothing changes any
// more. It runs the planner against a simulated cluster.
//
// The simulated cluster follows these assumptions:
//
//   - Nobody else changes anything: no Pod fails, is deleted or evicted, and the spec does not change again.
//   - New Pods fit on the nodes and in the quotas, and become Ready. The exception are new Pods with a template whose
//     existing Pods all fail, for example because their image does not exist: they fail in the same way.
//   - Pods that are starting become Ready. Pods that have a problem, or that have not become Ready within
//     progressDeadlineSeconds, stay as they are until the planner deletes them. So do Pods that have been Ready and
//     now fail their probes: the forecast lets their grace time pass.
//   - A queue that is closed or missing stays so, and its new Pods get no nodes.
//   - The download of the weights succeeds, also if it has failed so far.
//   - Gateway controllers accept the HTTPRoute.
//   - Requests end within gatewayRef.drainSeconds.
//   - All servers answer, and are equally busy. A rollout that is held stays so, and no other rollout is held.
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
	// Snapshot is what was observed. Its ModelServing has the new spec and the observed status.
	Snapshot state.Snapshot
	Now      time.Time
}

// Forecast is what the controllers do with a ModelServing until nothing changes any more.
type Forecast struct {
	// Download describes the download for which the Pods of the new spec wait; "" for none.
	Download string `json:"download,omitempty"`
	// Steps are in order. Each one starts when the Pods of the previous one are Ready or no longer exist.
	Steps []Step `json:"steps"`

	// Created, Recreated, Deleted and Kept are the names of Pods, sorted. They compare the state at the end with that at
	// the beginning. A recreated Pod keeps its name.
	Created   []string `json:"created"`
	Recreated []string `json:"recreated"`
	Deleted   []string `json:"deleted"`
	Kept      []string `json:"kept"`
	// Restarted are those of the kept Pods that get new images in place.
	Restarted []string `json:"restarted,omitempty"`
	// Fallback says why Pods are recreated although the updateMethod is InPlace; "" if none are.
	Fallback string `json:"fallback,omitempty"`
	// Temporary are the names of the Pods that exist neither at the beginning nor at the end, such as those of surge
	// groups.
	Temporary []string `json:"temporary"`
	// NotReady are the Pods that are not Ready at the end.
	NotReady []Problem `json:"notReady"`

	// MinAvailable is the lowest number of available ServingGroups at any time. Desired is spec.replicas.
	MinAvailable int `json:"minAvailable"`
	Desired      int `json:"desired"`
	// MinServing is the lowest number of serving ServingGroups, and MinReady that of the Ready replicas of each role.
	MinServing int            `json:"minServing"`
	MinReady   map[string]int `json:"minReady"`
	// WaitsFor are the budgets for which the rollout still waits at the end.
	WaitsFor []string `json:"waitsFor,omitempty"`

	// Final is the status at the end. If the end is not what the spec wants, its conditions say why.
	Final workloadv1alpha1.ModelServingStatus `json:"final"`
	// End is the simulated state at the end. Another forecast can start from it at a later time.
	End state.Snapshot `json:"-"`
}

// Step holds the writes of one plan, and the deletions that follow when its Pods have drained. It leaves out the labels
// that send requests to Pods.
type Step struct {
	// Writes are in order.
	Writes []Write `json:"writes"`
	// Groups are the names of the ServingGroups whose Pods are created, deleted or updated in place, by ordinal.
	Groups []string `json:"groups"`
	// Available is the number of available ServingGroups after the writes, including those of a surge.
	Available int `json:"available"`
	// Serving is like Available.
	Serving int `json:"serving"`
	// WaitsFor are the budgets for which its deletions had to wait.
	WaitsFor []string `json:"waitsFor,omitempty"`
}

// Write is one write of the controllers.
type Write struct {
	Verb action.Verb `json:"verb"`
	Kind string      `json:"kind"`
	Name string      `json:"name"`
	// Reason is a CamelCase word such as Rollout or ScaleDown.
	Reason string `json:"reason"`
}

// Problem is why a Pod is not Ready.
type Problem struct {
	Pod string `json:"pod"`
	// Reason is one of the reasons of the condition Ready, such as ImagePullFailed.
	Reason string `json:"reason"`
	// Message contains the message of the scheduler or the kubelet.
	Message string `json:"message"`
}

// patience is how long the forecast waits for a decision that depends on time, in addition to progressDeadlineSeconds.
// The longest timers of the planner are those of recoveries, with 10 minutes.
const patience = 15 * time.Minute

// Run returns the forecast for a change. It does not change its input. It returns an error if the controllers would
// never stop to change objects.
func Run(in Input) (Forecast, error) {
	return run(in, maxPlans(in.Snapshot), true)
}

// maxPlans returns the number of plans after which a forecast ends with an error. A rollout needs several plans for each
// ServingGroup or, with RoleRollingUpdate, for each role replica of a group.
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

// simulation runs the planner against a cluster.
type simulation struct {
	cluster
	history
	// plans is how many more plans it may compute.
	plans      int
	lastChange time.Time
	// nextAttempt is the number of rounds before which it does not try to repeat any, and backoff the last such pause.
	nextAttempt, backoff int
}

// run computes at most so many plans. With repeat, it does not compute those that repeat earlier ones.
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

// plan carries out one plan, and lets the time pass until the next. recorded is true if the plan has added to the steps,
// and done if no later plan would change anything.
func (s *simulation) plan() (recorded, done bool) {
	s.plans--
	snapshot := s.snapshot()
	p := plan.Compute(withoutNewWaits(snapshot), s.now)
	if asksGateway := !podreport.LoadQueryTime(p.Status.Conditions).IsZero() && p.RequeueAfter > 0; asksGateway {
		// Nobody answers here, so the scale-down goes on after its timeout.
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
	wait := patience + (time.Duration(ptr.Deref(spec.Template.ProgressDeadlineSeconds, 1800))+time.Duration(spec.MinReadySeconds))*time.Second
	switch {
	case changed:
		s.now = s.now.Add(stepTime)
	case p.RequeueAfter == 0 || s.now.Sub(s.lastChange) > wait:
		return recorded, true
	case p.RequeueAfter < stepTime && p.RequeueAfter == route.Decide(snapshot.Route).RequeueAfter:
		// The model waits for the HTTPRoute of another one, which nobody writes here. Looking that often would use up the plans.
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

// recordServingDuringStartup counts the groups that serve while the new Pods are not Ready yet. A group needs a role as soon as it has
// Pods of that role. The next plan would miss that gap, because simulated Pods start at once.
func (s *simulation) recordServingDuringStartup() {
	s.MinServing = min(s.MinServing, int(plan.Compute(s.snapshot(), s.now).Status.ServingReplicas))
}

// withoutNewWaits keeps drains from waiting for reports of open requests, which nobody writes here. Waits that were observed
// end when their report is old.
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
