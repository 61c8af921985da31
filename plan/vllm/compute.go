package vllm

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

// These are the values of action.Action.Reason for a VLLMService's writes.
const (
	reasonCreate    = "Create"
	reasonDrift     = "Drift"
	reasonNotWanted = "NotWanted"
)

// Compute returns the plan for a VLLMService. The plan is empty for a VLLMService that is being deleted, because the
// garbage collector deletes its objects and its status stays as it is.
func Compute(s Snapshot, now time.Time) Plan {
	if s.VLLMService.DeletionTimestamp != nil {
		return Plan{Status: *s.VLLMService.Status.DeepCopy()}
	}
	if adoptions := adopt(s); len(adoptions) > 0 {
		p := Plan{Status: *s.VLLMService.Status.DeepCopy()}
		p.addSequence("adopt", adoptions)
		return p
	}
	s = decide(s, nil, now)
	routed := route.Decide(s.Route)
	p := Plan{RequeueAfter: routed.RequeueAfter}
	if down := findScaleDown(s, now); down.loadQuery.Wait > 0 {
		p.requeueWithin(down.loadQuery.Wait)
	} else {
		p.addSequence("workload", down.costActions(s), deploymentActions(s))
	}
	p.addSequence("weights", s.download.Actions)
	p.requeueWithin(s.download.RequeueAt.Sub(now))
	// The Service is created before the HTTPRoute that refers to it.
	p.addSequence("route", append([][]action.Action{serviceActions(s)}, routed.Stages...)...)
	p.addSequence("monitoring", serviceMonitorActions(s))
	hung := findHangs(s, now)
	p.addSequence("recovery", hung.actions())
	p.requeueWithin(hung.until.Sub(now))
	lost, recheck := forceDeleteLostPods(s, now)
	p.addSequence("cleanup", append(deleteFinishedPods(s), lost...))
	p.requeueWithin(recheck)
	_, nextVerdict := analyzeStartup(s, nil, now)
	p.requeueWithin(nextVerdict)
	if slices.ContainsFunc(s.Pods, podstate.MayAwaitDevices) {
		p.requeueWithin(podstate.DeviceCheckInterval)
	}
	p.requeueWithin(s.admission.recheck.Sub(now))
	p.Status = newStatus(s, routed, nil, now)
	p.Events = conditionEvents(s.VLLMService.Status.Conditions, p.Status.Conditions)
	if slices.ContainsFunc(p.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == v1alpha1.ReasonNameConflict }) {
		// A change to the conflicting object may not trigger an event, because not all kinds and labels are watched.
		p.requeueWithin(conflictRetry)
	}
	return p
}

// decide adds to a snapshot the decisions that both the writes and the status depend on.
func decide(s Snapshot, faults []action.Fault, now time.Time) Snapshot {
	s = withRecord(withWeightsDefaults(withoutQueue(s)))
	s = withTemplate(withWeights(s, faults, now))
	return withAdmission(withServedRevisions(withSwapStatus(withScaleToZero(s))), now)
}

// adopt returns the writes that adopt orphaned objects, which have the VLLMService's labels but no controller.
func adopt(s Snapshot) []action.Action {
	all := s.Route.Adoptions()
	if s.Deployment != nil {
		all = append(all, s.Route.Owner.Adopt(s.Deployment, s.Route.Labels)...)
	}
	if s.ServiceMonitor != nil {
		all = append(all, s.Route.Owner.Adopt(s.ServiceMonitor, s.Route.Labels)...)
	}
	return all
}

// conflictRetry is how long to wait before checking a name conflict again if no watch event arrives.
const conflictRetry = time.Minute

// StatusAfter returns the status and the Events after the plan for s was carried out. faults lists the writes that
// failed.
func (p Plan) StatusAfter(s Snapshot, faults []action.Fault, now time.Time) (v1alpha1.VLLMServiceStatus, []action.Event) {
	if len(faults) == 0 || s.VLLMService.DeletionTimestamp != nil {
		return p.Status, p.Events
	}
	s = decide(s, faults, now)
	st := newStatus(s, route.Decide(s.Route).WithFaults(faults), faults, now)
	return st, conditionEvents(s.VLLMService.Status.Conditions, st.Conditions)
}

// requeueWithin requests another reconciliation after d at the latest. It ignores a duration that is zero or negative.
func (p *Plan) requeueWithin(d time.Duration) {
	isEarlier := p.RequeueAfter == 0 || d < p.RequeueAfter
	if d > 0 && isEarlier {
		p.RequeueAfter = d
	}
}

func (p *Plan) addSequence(name string, stages ...[]action.Action) {
	stages = action.Stages(stages...)
	if len(stages) > 0 {
		p.Sequences = append(p.Sequences, action.Sequence{Name: name, Stages: stages})
	}
}

func deploymentActions(s Snapshot) []action.Action {
	switch current := s.Deployment; {
	case current == nil && s.awaitsWeights():
		return nil
	case current == nil:
		d := newDeployment(s.VLLMService, s.template.record)
		*d.Spec.Replicas -= s.withheld
		recordWeights(d, s)
		s.template.writeTo(&d.ObjectMeta)
		submit(d, s)
		return []action.Action{{Verb: action.Create, Object: d, Reason: reasonCreate}}
	case !s.Route.Owner.Owns(current) || current.DeletionTimestamp != nil:
		return nil
	}
	updated, changed := deploymentUpdate(s)
	if !changed {
		return nil
	}
	return []action.Action{{Verb: action.Update, Object: updated, Reason: reasonDrift}}
}

func serviceMonitorActions(s Snapshot) []action.Action {
	current := s.ServiceMonitor
	owned := current != nil && s.Route.Owner.Owns(current) && current.GetDeletionTimestamp() == nil
	switch {
	case !s.ServiceMonitorInstalled:
		return nil
	case !monitored(s.VLLMService):
		if owned {
			return []action.Action{{Verb: action.Delete, Object: current, Reason: reasonNotWanted}}
		}
		return nil
	case current == nil:
		return []action.Action{{Verb: action.Create, Object: ServiceMonitor(s.VLLMService), Reason: reasonCreate}}
	case !owned:
		return nil
	}
	updated, changed := serviceMonitorUpdate(s.VLLMService, current)
	if !changed {
		return nil
	}
	return []action.Action{{Verb: action.Update, Object: updated, Reason: reasonDrift}}
}
