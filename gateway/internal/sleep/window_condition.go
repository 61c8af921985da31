package sleep

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/internal/spec/autoscalers"
)

// ConditionWindow is True on the route of a model that can sleep, while a window of one of its autoscalers holds. It then stays as
// False, so the end of the window is known to a new leader, and after the autoscaler is deleted. The message names the window.
const ConditionWindow = "gangway.dev/Window"

// WindowCondition returns ConditionWindow, or nil for a model that has had no window. stored are the conditions of its route.
//
// It reads the status of the autoscalers, and not their specs. So a model wakes after its autoscaler has tried to set the
// replicas of the window, and an autoscaler that does nothing keeps no model awake.
func WindowCondition(ctx context.Context, from client.Reader, model string, stored []metav1.Condition) (*metav1.Condition, error) {
	all, err := autoscalers.Read(ctx, from, models.RouteOf(model).Namespace)
	if err != nil {
		return nil, err
	}
	var holding []string
	for i := range all.Items {
		a := &all.Items[i]
		if windowName(a) != "" && all.SubjectOf(a).Model.Key() == model {
			holding = append(holding, fmt.Sprintf("the schedule %q of ModelAutoscaler %q", windowName(a), a.Name))
		}
	}
	switch last := meta.FindStatusCondition(stored, ConditionWindow); {
	case len(holding) > 0:
		// Each role can have an autoscaler, and a cache lists them in random order. slices.Min keeps the message stable.
		return &metav1.Condition{Type: ConditionWindow, Status: metav1.ConditionTrue, Reason: "Holds", Message: slices.Min(holding)}, nil
	case last != nil:
		return &metav1.Condition{Type: ConditionWindow, Status: metav1.ConditionFalse, Reason: "Ended", Message: last.Message}, nil
	default:
		return nil, nil
	}
}

// windowName returns the window that holds for a ModelAutoscaler, or "".
func windowName(o client.Object) string {
	a := o.(*gangwayv1alpha1.ModelAutoscaler)
	if a.Status.Schedule == nil || a.DeletionTimestamp != nil {
		return ""
	}
	return a.Status.Schedule.Window
}

// Window is WindowCondition for a model that can sleep, and nil for other models.
func (l *Loop) Window(ctx context.Context, model string, stored []metav1.Condition) (*metav1.Condition, error) {
	_, canSleep := l.sleepers()[model]
	mayHaveWindow := l.hasSeenWindow.Load() || meta.FindStatusCondition(stored, ConditionWindow) != nil
	if !canSleep || !mayHaveWindow {
		return nil, nil
	}
	return WindowCondition(ctx, l.cache, model, stored)
}

// WindowChanges passes only those events of a ModelAutoscaler that can mean the start or the end of a window.
var WindowChanges = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return windowName(e.Object) != "" },
	UpdateFunc: func(e event.UpdateEvent) bool { return windowName(e.ObjectOld) != windowName(e.ObjectNew) },
}

// RoutesOfAutoscaler returns the routes of all models that can sleep in the namespace of an autoscaler, because the
// autoscaler's own model is unknown once its RoleScalingAdapter is deleted. It sees each start of a window, so it also sets hasSeenWindow.
func (l *Loop) RoutesOfAutoscaler(_ context.Context, a client.Object) (requests []reconcile.Request) {
	if windowName(a) != "" {
		l.hasSeenWindow.Store(true)
	}
	for model := range l.sleepers() {
		if route := models.RouteOf(model); route.Namespace == a.GetNamespace() {
			requests = append(requests, reconcile.Request{NamespacedName: route})
		}
	}
	return requests
}
