package scaletozero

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
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// ConditionSchedule is True on the route of a model that can scale to zero while a schedule of one of its autoscalers is active.
// Afterwards it remains as False, so the end of the schedule is still known to a new leader, or after the autoscaler is deleted.
// The message names the schedule.
const ConditionSchedule = "gangway.dev/Window"

// ScheduleCondition returns ConditionSchedule, or nil for a model that never had an active schedule. stored are the conditions of
// its route.
//
// It reads the autoscalers' status instead of their spec. A model therefore scales up only after its autoscaler has tried to set
// the schedule's replicas, and an autoscaler that is not working does not keep a model running.
func ScheduleCondition(ctx context.Context, from client.Reader, model string, stored []metav1.Condition) (*metav1.Condition, error) {
	all, err := modelautoscalers.ReadForModel(ctx, from, modelinfo.ParseKey(model))
	if err != nil {
		return nil, err
	}
	var active []string
	for i := range all.Items {
		a := &all.Items[i]
		if activeSchedule(a) != "" {
			active = append(active, fmt.Sprintf("the schedule %q of ModelAutoscaler %q", activeSchedule(a), a.Name))
		}
	}
	switch last := meta.FindStatusCondition(stored, ConditionSchedule); {
	case len(active) > 0:
		// Each role can have an autoscaler, and a cache lists them in random order. slices.Min keeps the message stable.
		return &metav1.Condition{Type: ConditionSchedule, Status: metav1.ConditionTrue, Reason: "Holds", Message: slices.Min(active)}, nil
	case last != nil:
		return &metav1.Condition{Type: ConditionSchedule, Status: metav1.ConditionFalse, Reason: "Ended", Message: last.Message}, nil
	default:
		return nil, nil
	}
}

// activeSchedule returns the name of a ModelAutoscaler's active schedule, or "".
func activeSchedule(o client.Object) string {
	a := o.(*gangwayv1alpha1.ModelAutoscaler)
	if a.Status.Schedule == nil || a.DeletionTimestamp != nil {
		return ""
	}
	return a.Status.Schedule.Window
}

// Schedule returns the ScheduleCondition of a model that can scale to zero, and nil for other models.
func (l *Loop) Schedule(ctx context.Context, model string, stored []metav1.Condition) (*metav1.Condition, error) {
	_, canScaleToZero := l.models()[model]
	mayHaveSchedule := l.hasSeenSchedule.Load() || meta.FindStatusCondition(stored, ConditionSchedule) != nil
	if !canScaleToZero || !mayHaveSchedule {
		return nil, nil
	}
	return ScheduleCondition(ctx, l.cache, model, stored)
}

// ScheduleChanges is a predicate that passes only the ModelAutoscaler events that can mark the start or the end of a
// schedule.
var ScheduleChanges = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return activeSchedule(e.Object) != "" },
	UpdateFunc: func(e event.UpdateEvent) bool { return activeSchedule(e.ObjectOld) != activeSchedule(e.ObjectNew) },
}

// RoutesOfAutoscaler returns the routes of all models that can scale to zero in an autoscaler's namespace. It cannot
// return only the route of the autoscaler's own model, because that model is unknown once its RoleScalingAdapter is
// deleted. The method is called whenever a schedule starts, so it also sets hasSeenSchedule.
func (l *Loop) RoutesOfAutoscaler(_ context.Context, a client.Object) (requests []reconcile.Request) {
	if activeSchedule(a) != "" {
		l.hasSeenSchedule.Store(true)
	}
	for model := range l.models() {
		if route := modelbackends.RouteOf(model); route.Namespace == a.GetNamespace() {
			requests = append(requests, reconcile.Request{NamespacedName: route})
		}
	}
	return requests
}
