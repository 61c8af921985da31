package preview

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/scalingschedule"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// followSchedules simulates the Gateway's reaction when the input activates an autoscaler schedule for a model that is
// scaled to zero: it marks the model as not idle in the route's status. It also adds a warning to o.
func (p *planner) followSchedules(ctx context.Context, in *route.Input, replicas *int32, o *Object) error {
	scaledToZero := route.Asleep(*in, nil, false)
	if scaledToZero == nil || scaledToZero.Status != metav1.ConditionTrue || ptr.Deref(replicas, 1) == 0 {
		return nil
	}
	all, err := readScalers(ctx, p.after.store, o.Namespace, p.autoscalers)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all.inForce, func(a gangwayv1alpha1.ModelAutoscaler) bool {
		isInInput := slices.ContainsFunc(p.autoscalers, func(b gangwayv1alpha1.ModelAutoscaler) bool { return b.Namespace == a.Namespace && b.Name == a.Name })
		return isInInput && all.SubjectOf(&a).Model == modelinfo.NewID(o.Kind, o.Namespace, o.Name) && p.activatedSchedule(&a) != ""
	})
	if i < 0 {
		return nil
	}
	a := &all.inForce[i]
	o.scalesUpFromZero = true
	warning := fmt.Sprintf("the model is scaled to zero, and the schedule %q of ModelAutoscaler %q scales it up", p.activatedSchedule(a), a.Name)
	if modelinfo.UsesSwapping(in.ScaleToZero) {
		warning += " when it can be swapped in; models that are busy or have an active schedule do not yield their GPUs"
	}
	o.Warnings = append(o.Warnings, warning)
	in.HTTPRoute = in.HTTPRoute.DeepCopy()
	for _, parent := range in.HTTPRoute.Status.Parents {
		if idle := meta.FindStatusCondition(parent.Conditions, names.ConditionIdle); idle != nil {
			idle.Status = metav1.ConditionFalse
		}
	}
	return nil
}

// activatedSchedule returns the name of the schedule that becomes active when an autoscaler is applied, or "". It also
// returns "" if a schedule is already active. A model that is scaled to zero despite an active schedule is at zero for
// a reason that no schedule changes.
func (p *planner) activatedSchedule(a *gangwayv1alpha1.ModelAutoscaler) string {
	if a.Status.Schedule != nil && a.Status.Schedule.Window != "" {
		return ""
	}
	windows, _ := scalingschedule.At(&a.Spec, p.now) // The autoscaler also ignores a schedule that it cannot parse.
	return windows.Window
}
