package advicetest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
	"github.com/gangway-serving/gangway/webhooks/mutating"
)

// deployment is what the planner makes of a model that no webhook has stopped, if all of its Pods start.
type deployment struct {
	// model has its status, of which conditions and weights are a part.
	model      client.Object
	conditions []metav1.Condition
	weights    []workloadv1alpha1.WeightsStatus
	pods       []*corev1.Pod
	route      route.Input
	// forecast is set for a ModelServing, and workload for a VLLMService.
	forecast forecast.Forecast
	workload *appsv1.Deployment
	// endless is set if the planner never comes to rest.
	endless error
	// now is a time after the last change.
	now time.Time
}

const day = 24 * time.Hour

// deploy runs the planner for the model under a key.
func (w *world) deploy(key string) *deployment {
	if w.deployments[key] != nil {
		return w.deployments[key]
	}
	before := &deployment{now: start}
	if w.running != nil && key == "model" {
		before = w.running.deploy(key)
	}
	var d *deployment
	switch model := w.object(key).(type) {
	case *workloadv1alpha1.ModelServing:
		d = w.deployModelServing(model, before)
	case *aiinfrav1alpha1.VLLMService:
		d = w.deployVLLMService(model, before)
	}
	for i, pod := range d.pods {
		d.pods[i] = pod.DeepCopy()
		if ms, isModelServing := d.model.(*workloadv1alpha1.ModelServing); isModelServing {
			injection, _ := mutating.ForPod(pod, ms) // The Pods are its own.
			injection.Apply(d.pods[i])
		}
		d.pods[i].Status.PodIP = fmt.Sprintf("10.%d.0.%d", len(key), i+1)
		d.pods[i].Status.PodIPs = []corev1.PodIP{{IP: d.pods[i].Status.PodIP}}
	}
	w.deployments[key] = d
	return d
}

// snapshotOf returns a new spec beside the objects of an earlier one.
func (w *world) snapshotOf(ms *workloadv1alpha1.ModelServing, before *deployment) state.Snapshot {
	s := before.forecast.End
	if s.ModelServing != nil {
		ms.Status, ms.Generation = s.ModelServing.Status, s.ModelServing.Generation+1
	}
	s.ModelServing, s.Schedulers, s.Route = ms, schedulers.Set{Volcano: *w.volcano(ms.Annotations)}, w.routeInput(ms)
	s.Route.Service, s.Route.HTTPRoute = before.route.Service, before.route.HTTPRoute
	if k := w.settings().Kueue; k.Enabled {
		s.Schedulers.Kueue = k.scheduler()
	}
	if ms.Spec.Weights != nil {
		s.Weights.Claim = w.claim(ms.Spec.Weights.ClaimName)
	}
	return s
}

func (w *world) forecast(s state.Snapshot, now time.Time) forecast.Forecast {
	w.t.Helper()
	f, err := forecast.Run(forecast.Input{Snapshot: s, Now: now})
	if err != nil {
		w.t.Fatal(err)
	}
	return f
}

func (w *world) deployModelServing(ms *workloadv1alpha1.ModelServing, before *deployment) *deployment {
	f, err := forecast.Run(forecast.Input{Snapshot: w.snapshotOf(ms, before), Now: before.now})
	if err != nil {
		return &deployment{model: ms, endless: err}
	}
	pods := slices.SortedFunc(slices.Values(f.End.Pods), func(a, b *corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return &deployment{
		model: f.End.ModelServing, conditions: f.Final.Conditions, weights: f.Final.Weights,
		pods: pods, route: f.End.Route, forecast: f, now: before.now.Add(day),
	}
}

func (w *world) deployVLLMService(v *aiinfrav1alpha1.VLLMService, before *deployment) *deployment {
	d := &deployment{model: v, workload: before.workload, route: before.route, now: before.now}
	if was, isUpdate := before.model.(*aiinfrav1alpha1.VLLMService); isUpdate {
		v.Status, v.Generation = was.Status, was.Generation+1
	}
	// The download, the host and the route each take a pass or two.
	for range 5 {
		s := vllm.Snapshot{VLLMService: v, Deployment: d.workload, PVC: w.claim(v.Spec.Storage.PVCName), Route: w.routeInput(v)}
		s.Route.Service, s.Route.HTTPRoute = d.route.Service, d.route.HTTPRoute
		s.Kueue.Scheduler = w.settings().Kueue.scheduler()
		if v.Spec.Weights != nil {
			s.Weights.Claim = w.claim(v.Spec.Weights.ClaimName)
		}
		p := vllm.Compute(s, d.now)
		d.route, d.now, v.Status = s.Route, d.now.Add(time.Minute), p.Status
		v.Status.Weights, _ = weightsjob.AssumeComplete(v.Status.Weights, v.Status.Conditions)
		for _, sequence := range p.Sequences {
			for _, a := range slices.Concat(sequence.Stages...) {
				d.store(a)
			}
		}
	}
	d.conditions, d.weights = v.Status.Conditions, v.Status.Weights
	for i := 0; d.workload != nil && i < int(*d.workload.Spec.Replicas); i++ {
		pod := &corev1.Pod{ObjectMeta: d.workload.Spec.Template.ObjectMeta, Spec: d.workload.Spec.Template.Spec}
		pod.Namespace, pod.Name = v.Namespace, fmt.Sprint(v.Name, "-", i)
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
		d.pods = append(d.pods, pod)
	}
	return d
}

// store carries out a write for a VLLMService.
func (d *deployment) store(a action.Action) {
	switch obj := a.Object.(type) {
	case *appsv1.Deployment:
		d.workload = obj
	case *corev1.Service:
		d.route.Service = obj
	case *gatewayv1.HTTPRoute:
		obj.CreationTimestamp = metav1.NewTime(start)
		d.route.HTTPRoute = obj
		if a.Verb == action.Delete {
			d.route.HTTPRoute = nil
		}
	}
}

// objects returns one object of each sort that Gangway has written. Of the Pods, the first and the last differ most.
func (d *deployment) objects() (all []client.Object) {
	if end := d.forecast.End; len(end.Pods) > 0 {
		all = append(all, unscheduled(d.pods[0]), unscheduled(d.pods[len(d.pods)-1]))
		for _, service := range end.Services {
			all = append(all, service)
		}
		if len(end.Gangs) > 0 {
			all = append(all, end.Gangs[0])
		}
	}
	if d.workload != nil {
		all = append(all, d.workload, d.route.Service)
	}
	if d.route.HTTPRoute != nil {
		all = append(all, d.route.HTTPRoute)
	}
	return all
}

// unscheduled returns a copy of a Pod without the node that the forecast has chosen.
func unscheduled(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	if pod.Spec.NodeName == "node-0" {
		pod.Spec.NodeName = ""
	}
	return pod
}

// rollOut returns the world after a change of all images to a later version.
func (w *world) rollOut() *world {
	const image = `"vllm/vllm-openai:v0.37.0"`
	roles, isModelServing := w.value("roles").([]any)
	if !isModelServing {
		return w.updated("spec.image: " + image)
	}
	var edits []string
	for i := range roles {
		edits = append(edits, fmt.Sprintf("roles.%d.entryTemplate.spec.containers.0.image: %s", i, image))
	}
	return w.updated(strings.Join(edits, ", "))
}
