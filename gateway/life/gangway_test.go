package life_test

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// This file runs Gangway's real admission checks, planners and translator, and writes their results to the simulated
// API server.

var schemas = must(admission.NewSchemas())

// admit applies the schema's defaults to a model and stores it, unless the schema or the validating webhook rejects it.
func (w *world) admit(model client.Object) error {
	kind := kindOf(model)
	u := &unstructured.Unstructured{Object: must(runtime.DefaultUnstructuredConverter.ToUnstructured(model))}
	u.SetGroupVersionKind(kind)
	must(schemas.Default(u))
	check(runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, model))
	var errs field.ErrorList
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		errs, w.warnings = admission.ModelServing(m, w.modelServing(), must(w.observer.ModelServing(context.Background(), m)).Route, true)
	case *aiinfrav1alpha1.VLLMService:
		errs, w.warnings = admission.VLLMService(m, w.vllmService(), must(w.observer.VLLMService(context.Background(), m)).Route)
	}
	if len(errs) > 0 {
		return errs.ToAggregate()
	}
	w.put(model)
	return nil
}

// runManager runs one reconcile pass of the manager for the model, if a watched object has changed or the last plan's
// requeue time has come. It reports whether a pass ran.
func (w *world) runManager() (hasPlanned bool) {
	isDue := !w.requeueAt.IsZero() && !w.now.Before(w.requeueAt)
	if !isDue && !slices.ContainsFunc(w.writes[w.planned:], w.isWatched) {
		return false
	}
	w.planned, w.requeueAt, w.failedWrites = w.version, time.Time{}, nil
	var requeueAfter time.Duration
	if ms := w.modelServing(); ms != nil {
		w.noteDeletionCauses(ms)
		snapshot := must(w.observer.ModelServing(context.Background(), ms))
		p := plan.Compute(snapshot, w.now)
		w.carryOut(p.Before)
		w.carryOutSequences(p.Sequences)
		if len(w.failedWrites) == 0 {
			w.carryOut(p.After)
		}
		p.Status, _ = p.StatusAfter(snapshot, w.failedWrites, w.now)
		if !equality.Semantic.DeepEqual(ms.Status, p.Status) {
			w.put(&workloadv1alpha1.ModelServing{TypeMeta: ms.TypeMeta, ObjectMeta: ms.ObjectMeta, Spec: ms.Spec, Status: p.Status})
		}
		w.checkMoves()
		requeueAfter = p.RequeueAfter
	} else {
		v := w.vllmService()
		p := vllm.Compute(must(w.observer.VLLMService(context.Background(), v)), w.now)
		w.carryOutSequences(p.Sequences)
		if !equality.Semantic.DeepEqual(v.Status, p.Status) {
			w.put(&aiinfrav1alpha1.VLLMService{TypeMeta: v.TypeMeta, ObjectMeta: v.ObjectMeta, Spec: v.Spec, Status: p.Status})
		}
		requeueAfter = p.RequeueAfter
	}
	if requeueAfter > 0 {
		w.requeueAt = w.now.Add(requeueAfter)
	}
	return true
}

// isWatched reports whether a write triggers a manager pass for the model. A quota change represents the retry of a
// rejected Pod, so that the retry comes at the worst moment for the other models.
func (w *world) isWatched(change write) bool {
	switch o := change.object.(type) {
	case *corev1.Pod:
		return modelOf(o) == w.name || modelOf(o) == ""
	case *appsv1.Deployment:
		return o.Name == w.name
	case *corev1.ResourceQuota:
		return len(w.failedWrites) > 0
	case *discoveryv1.EndpointSlice, *corev1.Event:
		return false
	case *workloadv1alpha1.ModelServing, *aiinfrav1alpha1.VLLMService, *gatewayv1.HTTPRoute:
		return o.GetName() == w.name || !change.keepsSpec || w.team == nil
	}
	return true
}

func (w *world) carryOutSequences(sequences []action.Sequence) {
	for _, s := range sequences {
		for _, stage := range s.Stages {
			isDone := w.carryOut(stage)
			if !isDone {
				break
			}
		}
	}
}

// createPodOf creates the Pod of an action and reports whether it succeeded. Like the manager, it creates no more Pods
// in a pass after the first rejection.
func (w *world) createPodOf(a action.Action) (isCreated bool) {
	if len(w.failedWrites) > 0 {
		return false
	}
	err := w.createPod(a.Object.(*corev1.Pod))
	if err != nil {
		w.failedWrites = []action.Fault{{Action: a, Kind: action.QuotaExceeded, Message: err.Error()}}
	}
	return err == nil
}

func (w *world) carryOut(actions []action.Action) (isDone bool) {
	isDone = true
	for _, a := range actions {
		o := clone(a.Object.(client.Object))
		stored := w.find(o, o.GetName())
		if (stored == nil) != (a.Verb == action.Create) {
			continue // The API server would reject this action, and a later pass sees why.
		}
		if pod, isPod := stored.(*corev1.Pod); isPod && a.Reason == deletioncost.Reason {
			// The action contains only the Pod's metadata.
			pod = clone(pod)
			deletioncost.Copy(pod, o)
			o = pod
		} else if isPod && a.Verb == action.Update {
			o.(*corev1.Pod).Status = *pod.Status.DeepCopy() // The API server ignores the status in an update of a Pod.
		}
		w.lastWrite = a
		w.checkCause(a, stored)
		w.checkOpenRequests(a, stored)
		w.checkDeletionOnNode(a, stored)
		w.checkActionInHold(a, stored)
		if _, isPod := o.(*corev1.Pod); isPod && a.Verb == action.Create {
			isDone = w.createPodOf(a) && isDone
			continue
		}
		switch a.Verb {
		case action.Create, action.Update:
			w.put(o)
		case action.Delete:
			w.delete(stored)
		case action.ForceDelete:
			w.remove(stored)
		}
	}
	return isDone
}

// runControlPlane translates the objects in the control plane's cache, configures the data plane with the result, and
// writes the status of each model's route.
func (c *cluster) runControlPlane(models []*world) {
	c.publishEndpoints(models)
	cached := &c.controlPlane.store
	c.controlPlane.follow(c.store, func(client.Object) bool { return true })
	c.translation = c.translator.Translate(&input.Resources{
		GatewayClasses: all[*gatewayv1.GatewayClass](cached), Gateways: all[*gatewayv1.Gateway](cached), HTTPRoutes: all[*gatewayv1.HTTPRoute](cached),
		Services: all[*corev1.Service](cached), EndpointSlices: all[*discoveryv1.EndpointSlice](cached), Pods: all[*corev1.Pod](cached),
		ModelServings: all[*workloadv1alpha1.ModelServing](cached), VLLMServices: all[*aiinfrav1alpha1.VLLMService](cached),
		Revisions: all[*appsv1.ControllerRevision](cached), Nodes: all[*corev1.Node](cached),
	})
	c.dataPlane.configure(c.translation.Snapshots[client.ObjectKeyFromObject(first[*gatewayv1.Gateway](c.store))])
	for _, m := range models {
		m.writeRouteStatus()
	}
	c.translated = c.version
}

func (w *world) writeRouteStatus() {
	route := w.route()
	if route == nil {
		return
	}
	report, reported := w.report(), clone(route)
	report.Annotate(reported)
	reported.Status.Parents = nil
	for _, parent := range w.translation.Routes[translate.RouteName{Kind: "HTTPRoute", Namespace: route.Namespace, Name: route.Name}] {
		parent.Conditions = slices.Concat(parent.Conditions, w.scaleToZeroConditions(), []metav1.Condition{report.Condition()})
		reported.Status.Parents = append(reported.Status.Parents, parent)
	}
	if !reflect.DeepEqual(route.Status, reported.Status) {
		w.put(reported)
	}
}

// scaleToZeroConditions returns the route conditions that say whether the model is idle. For a team member, they come
// from package scaletozero. For other models, they reflect the result of decideScaleToZero.
func (w *world) scaleToZeroConditions() []metav1.Condition {
	switch {
	case w.team != nil:
		return w.decided
	case w.isIdle:
		return []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionTrue}}
	}
	return []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionFalse}}
}

// report builds the control plane's report to the manager. It says which draining Pods still have open requests,
// whether a new version fails, and, if the manager has asked, how the load is spread over the Pods.
func (w *world) report() *podreport.Report {
	report := &podreport.Report{Draining: map[string]int{}, Failure: w.failure()}
	for _, p := range w.pods() {
		if key := podreport.DrainKey(p); key != "" {
			report.Draining[key] = 0
			if w.hasOpenRequest(p) {
				report.Draining[key], report.Time = 1, w.now
			}
		}
	}
	if asked := podreport.LoadQueryTime(w.conditions()); !asked.IsZero() {
		report.LoadQueryResult = &demand.Survey{Asked: asked}
		for name, requests := range w.load {
			pods := w.ask(name).pods
			for _, p := range pods {
				report.LoadQueryResult.Add(podreport.Key(p), demand.ServerState{Work: requests / len(pods)})
			}
		}
	}
	return report
}

func describeAction(a action.Action) string {
	return fmt.Sprintf("%s %s %s for %s", a.Verb, action.KindOf(a.Object), a.Object.GetName(), a.Reason)
}
