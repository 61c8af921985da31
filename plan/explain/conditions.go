package explain

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// blocked explains why nothing is planned for a ModelServing: it is being deleted, its spec is invalid, or a scale-down
// is waiting for the Gateway.
func (x *explanation) blocked() []Finding {
	if x.ms.DeletionTimestamp != nil {
		return deleting(workloadv1alpha1.ModelServingKind, x.ms, len(x.snapshot.Pods), x.Now).Findings
	}
	c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionReady)
	if c == nil || c.Reason != workloadv1alpha1.ReasonInvalidSpec {
		return x.pendingScaleDown()
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "invalid spec, so Gangway makes no changes",
		Why: []string{c.Message}, Advice: problems[c.Reason].advice,
	}}
}

// pendingScaleDown explains a scale-down that waits a few seconds for the Gateway's load report, in order to choose
// which replicas to remove.
func (x *explanation) pendingScaleDown() []Finding {
	c := meta.FindStatusCondition(x.plan.Status.Conditions, podreport.ConditionScaleDownPending)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "about to scale down", Why: []string{c.Message},
		Next: []Step{{WaitsFor: "the Gateway to respond, for at most " + duration.HumanDuration(x.plan.RequeueAfter)}},
	}}
}

// isWriteFailure reports whether a condition says that the API server rejected one of Gangway's writes. Only the
// observed status shows this, because the planner does not know about failed writes.
func isWriteFailure(c *metav1.Condition) bool {
	return c != nil && (c.Reason == workloadv1alpha1.ReasonCreateFailed || c.Reason == workloadv1alpha1.ReasonNameConflict)
}

// ready returns the ModelServing's Ready condition, based on the current state of its objects.
func (x *explanation) ready() metav1.Condition {
	c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	// A new plan assumes that its writes succeed. If earlier writes failed and the plan still has writes, the observed
	// status is more accurate.
	writesHaveFailed := isWriteFailure(c) || isOverwritten(c, x.ms.Status.Conditions)
	if writesHaveFailed && len(x.plan.Sequences) > 0 {
		return *c
	}
	return ptr.Deref(meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionReady), metav1.Condition{})
}

func (x *explanation) failedWrites() []Finding {
	c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	if !isWriteFailure(c) || len(x.plan.Sequences) == 0 {
		return nil
	}
	f := Finding{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "the API server rejects its objects", Why: []string{c.Message},
		Next:   []Step{{Action: "retries with a back-off, at least once a minute"}},
		Advice: problems[c.Reason].advice,
	}
	if p := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionProgressing); p != nil && p.Reason == workloadv1alpha1.ReasonQuotaExceeded {
		x.addQuotaOfGroups(&f)
	}
	return []Finding{f}
}

// conditions returns the findings about the model as a whole rather than about one ServingGroup, such as problems with
// its rollout, its route or gang scheduling.
func (x *explanation) conditions() []Finding {
	out := slices.Concat(x.blocked(), x.heldRollout(), x.stuckPods(), x.unusedPrefill(), x.outsideQueue(),
		quotaAtRisk("ModelServing", x.ms.Name, x.plan.Status.Conditions),
		hungEngines("ModelServing", x.ms.Name, x.plan.Status.Conditions, nil))
	add := func(f Finding) {
		f.Subject, f.Names = "ModelServing", []string{x.ms.Name}
		out = append(out, f)
	}
	switch c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress); {
	case c == nil:
	case c.Reason == workloadv1alpha1.ReasonRolloutStalled:
		add(Finding{State: "rollout is not progressing", Why: []string{c.Message}, Advice: problems[c.Reason].advice})
	case c.Reason == workloadv1alpha1.ReasonScaledToZero && x.whyScaledToZero() == "": // A model that was scaled to zero for being idle needs no finding, because its rollout continues after the next cold start.
		add(Finding{State: "rollout suspended at zero replicas", Why: []string{c.Message}, Advice: "scale up, or change the template again to end this rollout"})
	}
	if c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady); c != nil &&
		(c.Reason == workloadv1alpha1.ReasonVolcanoNotInstalled || c.Reason == workloadv1alpha1.ReasonPodGroupsNotServed) {
		add(Finding{State: "no gang scheduling", Why: []string{c.Message}})
	}
	if refusal := x.snapshot.Schedulers.ForSpec(x.ms).Refusal(); refusal != nil {
		add(Finding{State: "new Pods cannot be scheduled", Why: []string{refusal.Message}})
	}
	// Use the observed condition, because few users are allowed to read the scheduler's configuration.
	if c := meta.FindStatusCondition(x.ms.Status.Conditions, workloadv1alpha1.ConditionSchedulingSupported); c != nil {
		add(Finding{State: "the scheduler ignores part of the spec", Why: []string{c.Message}})
	}
	if c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionRouteReady); c != nil && c.Status != metav1.ConditionTrue {
		add(routeFinding(c, x.writesOf("route")))
	}
	return out
}

func (x *explanation) stuckPods() []Finding {
	c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionPodsStuck)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "Pods are stuck terminating", Why: []string{c.Message},
		Advice: "repair or restart the node; Gangway does not force delete these Pods, because they may still be using GPUs",
	}}
}

func (x *explanation) unusedPrefill() []Finding {
	var pods []string
	for _, p := range x.snapshot.Pods {
		isServer := p.Labels[names.LabelRole] == prefilldecode.Of(x.ms).PrefillRole && p.Labels[names.LabelEntry] == names.EntryValue
		if isServer && p.DeletionTimestamp == nil && engine.LacksSideChannel(x.ms, &p.Spec) {
			pods = append(pods, p.Name)
		}
	}
	slices.Sort(pods)
	if len(pods) == 0 {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "prefill servers receive no requests",
		Why:    []string{"only newly created Pods have " + engine.EnvSideChannelHost + ", so decode servers would be unable to read from " + list(pods)},
		Advice: "replace them with kubectl gangway restart ms/" + x.ms.Name,
	}}
}

func hungEngines(kind, name string, conditions []metav1.Condition, next []Step) []Finding {
	c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionEnginesHung)
	if c == nil {
		return nil
	}
	return []Finding{{
		Subject: kind, Names: []string{name}, State: "engines are hung", Why: []string{c.Message}, Next: next,
		Advice: "if this happens again, check the engine's logs and the GPUs on its node",
	}}
}

// routeFinding explains a route that is not ready.
func routeFinding(c *metav1.Condition, next []Step) Finding {
	f := Finding{State: "route not ready", Why: []string{c.Message}, Next: next}
	if c.Reason == workloadv1alpha1.ReasonWaitingForGatewayController {
		f.Next = append(f.Next, Step{WaitsFor: "the Gateway controller to accept the route"})
	} else if len(next) == 0 {
		f.Advice = problems[workloadv1alpha1.ReasonRouteNotReady].advice
	}
	return f
}
