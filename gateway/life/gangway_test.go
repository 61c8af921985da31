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
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/spec/deletioncost"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/servers"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// This file calls admission, the planners and the translator, and stores what they return.

var schemas = must(admission.NewSchemas())

// admit stores a model with its defaults, unless its schema or the webhook refuses it.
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

// runManager makes one pass, if an object has changed or the last plan has asked for it.
func (w *world) runManager() (hasPlanned bool) {
	isDue := !w.requeueAt.IsZero() && !w.now.Before(w.requeueAt)
	if w.planned == w.version && !isDue {
		return false
	}
	w.planned, w.requeueAt = w.version, time.Time{}
	var requeueAfter time.Duration
	if ms := w.modelServing(); ms != nil {
		p := plan.Compute(must(w.observer.ModelServing(context.Background(), ms)), w.now)
		w.carryOut(slices.Concat(p.Before, actionsOf(p.Sequences), p.After))
		if !equality.Semantic.DeepEqual(ms.Status, p.Status) {
			w.put(&workloadv1alpha1.ModelServing{TypeMeta: ms.TypeMeta, ObjectMeta: ms.ObjectMeta, Spec: ms.Spec, Status: p.Status})
		}
		requeueAfter = p.RequeueAfter
	} else {
		v := w.vllmService()
		p := vllm.Compute(must(w.observer.VLLMService(context.Background(), v)), w.now)
		w.carryOut(actionsOf(p.Sequences))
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

func actionsOf(sequences []action.Sequence) (list []action.Action) {
	for _, s := range sequences {
		list = append(list, slices.Concat(s.Stages...)...)
	}
	return list
}

func (w *world) carryOut(actions []action.Action) {
	for _, a := range actions {
		o := clone(a.Object.(client.Object))
		stored := w.find(o, o.GetName())
		if (stored == nil) != (a.Verb == action.Create) {
			continue // The API server refuses it, and a later pass sees why.
		}
		if pod, isPod := stored.(*corev1.Pod); isPod && a.Reason == deletioncost.Reason {
			// The action has only the metadata.
			pod = clone(pod)
			deletioncost.Copy(pod, o)
			o = pod
		}
		w.lastWrite = a
		w.checkCause(a, stored)
		w.checkOpenRequests(a, stored)
		switch a.Verb {
		case action.Create, action.Update:
			w.put(o)
		case action.Delete:
			w.delete(stored)
		case action.ForceDelete:
			w.remove(stored)
		}
	}
}

// runControlPlane translates the objects as its cache has them, configures the data plane, and writes the status of the route.
func (w *world) runControlPlane() {
	w.publishEndpoints()
	c := w.controlPlane
	c.follow(w.store, func(client.Object) bool { return true })
	result := w.translator.Translate(&translate.Resources{
		GatewayClasses: all[*gatewayv1.GatewayClass](&c.store), Gateways: all[*gatewayv1.Gateway](&c.store), HTTPRoutes: all[*gatewayv1.HTTPRoute](&c.store),
		Services: all[*corev1.Service](&c.store), EndpointSlices: all[*discoveryv1.EndpointSlice](&c.store), Pods: all[*corev1.Pod](&c.store),
		ModelServings: all[*workloadv1alpha1.ModelServing](&c.store), VLLMServices: all[*aiinfrav1alpha1.VLLMService](&c.store),
		Revisions: all[*appsv1.ControllerRevision](&c.store),
	})
	w.dataPlane.configure(result.Snapshots[client.ObjectKeyFromObject(first[*gatewayv1.Gateway](w.store))])
	for _, m := range w.both() {
		m.writeRouteStatus(result)
	}
}

func (w *world) writeRouteStatus(result *translate.Result) {
	route := w.route()
	if route == nil {
		return
	}
	report, reported := w.report(), clone(route)
	report.Annotate(reported)
	reported.Status.Parents = nil
	for _, parent := range result.Routes[translate.RouteName{Kind: "HTTPRoute", NamespacedName: types.NamespacedName{Namespace: route.Namespace, Name: route.Name}}] {
		idle := metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse}
		if w.isIdle {
			idle.Status = metav1.ConditionTrue
		}
		parent.Conditions = append(slices.Clone(parent.Conditions), idle, report.Condition())
		if c := w.turn.Condition(); c != nil {
			parent.Conditions = append(parent.Conditions, *c)
		}
		reported.Status.Parents = append(reported.Status.Parents, parent)
	}
	if !reflect.DeepEqual(route.Status, reported.Status) {
		w.put(reported)
	}
}

// report says which drains have ended, and how the load is spread if the manager asks.
func (w *world) report() *servers.Report {
	report := &servers.Report{Draining: map[string]int{}}
	for _, p := range w.pods() {
		if key := servers.DrainKey(p); key != "" {
			report.Draining[key] = 0
			if w.hasOpenRequest(p) {
				report.Draining[key], report.Time = 1, w.now
			}
		}
	}
	if asked := servers.SurveyAsked(w.conditions()); !asked.IsZero() {
		report.Survey = &demand.Survey{Asked: asked}
		for name, requests := range w.load {
			pods := w.ask(name).pods
			for _, p := range pods {
				report.Survey.Add(servers.Key(p), demand.ServerState{Work: requests / len(pods)})
			}
		}
	}
	return report
}

func describeAction(a action.Action) string {
	return fmt.Sprintf("%s %s %s for %s", a.Verb, action.KindOf(a.Object), a.Object.GetName(), a.Reason)
}
