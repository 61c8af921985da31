package preview

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Deployment describes what would happen to a VLLMService's Deployment and its other objects. Kubernetes, not Gangway,
// creates and deletes the Deployment's Pods.
type Deployment struct {
	// Download describes the weights download that the new Pods wait for, or is empty if there is none.
	Download string `json:"download,omitempty"`
	// Writes lists the API writes that Gangway would make, in order.
	Writes []forecast.Write `json:"writes"`

	// Created, Recreated, Deleted and Kept count the Pods by what happens to them.
	Created   int `json:"created"`
	Recreated int `json:"recreated"`
	Deleted   int `json:"deleted"`
	Kept      int `json:"kept"`

	// Desired is the VLLMService's spec.replicas.
	Desired int `json:"desired"`
	// Surge is the number of extra Pods that may exist while Pods are being replaced.
	Surge int `json:"surge"`
	// Problem explains why the end result would differ from the spec. It is empty if the result matches.
	Problem string `json:"problem,omitempty"`

	// unavailable is the maximum number of Pods that are unavailable at the same time during the rollout.
	unavailable int
	// after is the Deployment's spec after the change.
	after *appsv1.DeploymentSpec
}

func (p *planner) vllmService(ctx context.Context, result applied, o *Object) error {
	v, old, err := typed[aiinfrav1alpha1.VLLMService](result)
	if err != nil {
		return err
	}
	if err := p.markOutsideQueue(result, &v.Status.Conditions); err != nil {
		return err
	}
	adoptions, err := p.after.adopt(ctx, v, p.now)
	if err != nil {
		return err
	}
	snapshot, err := p.after.vllmService(ctx, v)
	if err != nil {
		return err
	}
	p.useFinalClaims(&snapshot.Route)
	o.failsRequests = old != nil && failsRequests(admission.VLLMService(v, old, snapshot.Route))
	p.after.assumeController(&snapshot.Route) // This comes after the admission check, which must not warn about an assumed controller.
	if err := p.followSchedules(ctx, &snapshot.Route, v.Spec.Replicas, o); err != nil {
		return err
	}
	snapshot, pending := afterDownload(snapshot, p.now)
	o.Deployment = deployment(snapshot, p.now)
	o.Deployment.Download, o.Deployment.Writes = pending, append(adoptions, o.Deployment.Writes...)
	o.demands, o.usesSwapping = o.Deployment.demands(v.Namespace, snapshot.Pods), usesSwapping(v)
	o.needsNewQuota = kueue.ManagesAny(snapshot.Pods)
	if d := snapshot.Deployment; d != nil {
		o.Serving = int(d.Status.AvailableReplicas)
	}
	o.MinServing = max(0, min(o.Serving, o.Deployment.Desired)-o.Deployment.unavailable)
	return nil
}

// planAfterLoadQuery computes a VLLMService's plan, skipping the few seconds in which a scale-down waits for the
// Gateway to report each Pod's load. It backdates the query, so that the wait has already expired.
func planAfterLoadQuery(s vllm.Snapshot, now time.Time) vllm.Plan {
	s.VLLMService = s.VLLMService.DeepCopy()
	conditions := &s.VLLMService.Status.Conditions
	meta.RemoveStatusCondition(conditions, podreport.ConditionScaleDownPending)
	*conditions = append(*conditions, metav1.Condition{Type: podreport.ConditionScaleDownPending, LastTransitionTime: metav1.NewTime(now.Add(-time.Hour))})
	return vllm.Compute(s, now)
}

// afterPause returns a paused Deployment as it would be after one more reconcile. To scale a Deployment during a
// rollout, Gangway pauses it for one reconcile.
func afterPause(s vllm.Snapshot, paused *appsv1.Deployment, now time.Time) *appsv1.Deployment {
	s.Deployment = paused
	for _, sequence := range planAfterLoadQuery(s, now).Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if written, ok := a.Object.(*appsv1.Deployment); ok {
				return written
			}
		}
	}
	return paused
}

// workloadActions returns a plan's actions in order. It omits the actions for the weights download Job, which the
// preview assumes to have finished.
func workloadActions(p vllm.Plan) (actions []action.Action) {
	for _, sequence := range p.Sequences {
		if sequence.Name != "weights" {
			actions = append(actions, slices.Concat(sequence.Stages...)...)
		}
	}
	return actions
}

func deployment(s vllm.Snapshot, now time.Time) *Deployment {
	d, p := &Deployment{Writes: []forecast.Write{}}, planAfterLoadQuery(s, now)
	after := s.Deployment
	for _, a := range workloadActions(p) {
		d.Writes = append(d.Writes, forecast.NewWrite(a))
		if written, ok := a.Object.(*appsv1.Deployment); ok && a.Verb != action.Delete {
			after = written
		}
	}
	d.Desired = int(ptr.Deref(s.VLLMService.Spec.Replicas, 1))
	for _, c := range p.Status.Conditions {
		lacksRoute := c.Type == aiinfrav1alpha1.ConditionRouteReady && c.Status == metav1.ConditionFalse && c.Reason != workloadv1alpha1.ReasonWaitingForGatewayController
		// An unbound PersistentVolumeClaim is not a problem, because some are bound only once a Pod uses them.
		lacksVolume := c.Type == aiinfrav1alpha1.ConditionStorageReady && c.Status == metav1.ConditionFalse && c.Reason != aiinfrav1alpha1.ReasonPVCNotBound
		if lacksRoute && d.Problem == "" || lacksVolume || c.Reason == aiinfrav1alpha1.ReasonNameConflict {
			d.Problem = c.Message
		}
	}
	if after != nil && after.Spec.Paused {
		after = afterPause(s, after, now)
	}
	d.countPods(s, after)
	return d
}

// countPods predicts how many Pods the Deployment controller creates, recreates, deletes and keeps when the Deployment
// changes to after.
func (d *Deployment) countPods(s vllm.Snapshot, after *appsv1.Deployment) {
	before := 0
	if s.Deployment != nil {
		if !s.Route.Owner.Owns(s.Deployment) {
			return
		}
		before = int(ptr.Deref(s.Deployment.Spec.Replicas, 1))
	}
	desired := int(ptr.Deref(after.Spec.Replicas, 1))
	same := min(before, desired)
	d.after = &after.Spec
	d.Created, d.Deleted = desired-same, before-same
	if s.Deployment == nil || equality.Semantic.DeepEqual(s.Deployment.Spec.Template, after.Spec.Template) {
		d.Kept = same
		return
	}
	if after.Spec.Paused {
		d.Kept = same
		d.Problem = fmt.Sprintf("the Deployment is paused, so its Pods are not replaced; resume it with kubectl rollout resume deployment/%s", after.Name)
		return
	}
	d.Recreated = same
	rolling := after.Spec.Strategy.RollingUpdate
	if after.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || rolling == nil {
		d.unavailable = same
		return
	}
	// Round as the Deployment controller does: the surge up, and the unavailable Pods down.
	surge, _ := intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(rolling.MaxSurge, intstr.FromInt32(0)), desired, true)
	unavailable, _ := intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(rolling.MaxUnavailable, intstr.FromInt32(0)), desired, false)
	if surge == 0 && unavailable == 0 {
		unavailable = 1
	}
	d.Surge, d.unavailable = surge, unavailable
}
