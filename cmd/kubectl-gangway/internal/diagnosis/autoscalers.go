package diagnosis

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
)

// overdueAfter is how late a scheduled change of replicas can be before the autoscaler is reported as overdue. It
// allows for a leader change in the control plane, and for a user's clock that runs slightly fast.
const overdueAfter = time.Minute

// addAutoscalers adds findings that explain the replica counts of the model and its roles. Only the control plane knows
// the load, so the findings repeat the status of the ModelAutoscalers.
func (a *Result) addAutoscalers(ctx context.Context, c client.Reader, m evidence.Model) error {
	model := m.View().ID
	all, err := modelautoscalers.Read(ctx, c, model.Namespace)
	if apierrors.IsForbidden(err) {
		if !slices.Contains(a.Missing, err.Error()) {
			a.Missing = append(a.Missing, err.Error())
		}
		return nil
	}
	hasAutoscaler := slices.ContainsFunc(all.Items, func(item gangwayv1alpha1.ModelAutoscaler) bool { return all.SubjectOf(&item).Model == model })
	for i := range all.Items {
		subject := all.SubjectOf(&all.Items[i])
		mayBeMistyped := !hasAutoscaler && subject.Model.Kind == model.Kind
		mayBeMeant := lacksTarget(&all.Items[i]) && (mayBeMistyped || isNamedAfter(subject.Model.Name, m))
		if subject.Model == model || mayBeMeant {
			a.Findings = append(a.Findings, autoscalerFinding(&all.Items[i], subject.Role, m.Now))
		}
	}
	return err
}

// isNamedAfter reports whether name is the model's name or has the form MODEL-ROLE. The name is the only hint of which
// model a missing RoleScalingAdapter belonged to.
func isNamedAfter(name string, m evidence.Model) bool {
	model := m.View().ID.Name
	hasName := func(role workloadv1alpha1.Role) bool { return name == model+"-"+role.Name }
	return name == model || m.ModelServing != nil && slices.ContainsFunc(m.ModelServing.ModelServing.Spec.Template.Roles, hasName)
}

func lacksTarget(a *gangwayv1alpha1.ModelAutoscaler) bool {
	ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == gangwayv1alpha1.ReasonTargetNotFound
}

func autoscalerFinding(a *gangwayv1alpha1.ModelAutoscaler, role string, now time.Time) explain.Finding {
	f := explain.Finding{Subject: "ModelAutoscaler", Names: []string{a.Name}, State: "is inactive"}
	if role != "" {
		role = " of role " + role
	}
	schedule := ptr.Deref(a.Status.Schedule, gangwayv1alpha1.ScheduleStatus{})
	if status := a.Status; status.DesiredReplicas > 0 {
		least := max(*a.Spec.MinReplicas, schedule.MinReplicas)
		f.State = fmt.Sprintf("sets the replicas%s to %d, between %d and %d", role, status.DesiredReplicas, least, a.Spec.MaxReplicas)
		f.Why = []string{fmt.Sprintf("open and waiting requests when its status last changed: %d", status.Requests)}
	}
	if ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady); ready != nil {
		f.Why = append(f.Why, ready.Reason+": "+ready.Message)
		if schedule.Message != "" && schedule.Message != ready.Message {
			f.Why = append(f.Why, schedule.Message)
		}
	}
	if change, err := time.Parse(time.RFC3339, schedule.NextChange); err == nil && now.Sub(change) > overdueAfter {
		// The other details are dropped, because the rest of the status is equally stale and would mislead.
		f.State = "is overdue"
		f.Why = []string{"a schedule should have started or ended at " + schedule.NextChange + ", but the autoscaler has not acted"}
		f.Advice = "check that the control plane, gangway-gateway, is running, and read its log"
	}
	return f
}

// holderScalers returns a function that looks up the autoscalers of a model that holds GPUs. The function caches the
// result for each model.
func holderScalers(ctx context.Context, c client.Reader) capacity.ScalerLookup {
	known := map[modelinfo.ID]map[string]capacity.Scaler{}
	return func(holder modelinfo.ID) map[string]capacity.Scaler {
		if holder.IsModel() && known[holder] == nil {
			// The error is ignored because users often cannot read the other model's namespace. The advice then names
			// only that model.
			known[holder], _ = modelautoscalers.ReadScalers(ctx, c, holder)
		}
		return known[holder]
	}
}
