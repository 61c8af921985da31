package scaling

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// target is what an autoscaler needs to know about the object that it scales, independent of the object's kind.
type target struct {
	object  client.Object
	subject modelautoscalers.Subject
	// modelServing is nil for a VLLMService.
	modelServing *workloadv1alpha1.ModelServing
	// The field named only is set if the target is the prefill or the decode role. Each of these roles scales on just
	// its own requests.
	only              *demand.Role
	replicas, serving int
	// unusable counts the replicas of a new revision that will not serve, because they do not fit on any node or
	// because they fail requests.
	unusable int
	// least is the lowest replica count that the model accepts.
	least int
	// conditions are the conditions in the model's status.
	conditions []metav1.Condition
	// inactive, if set, says why the autoscaler must not scale at all. capacityProblem, if set, says why it must not
	// add replicas.
	inactive, capacityProblem *readyCondition
}

// partOf returns the part of the model's load that the target carries.
func (t target) partOf(load [demand.Roles]demand.Requests) demand.Requests {
	if t.only != nil {
		return load[*t.only]
	}
	// A request is in only one role at a time, so the counts can be added. It always finishes in the main role.
	all, prefill := load[demand.Main], load[demand.Prefill]
	all.Open, all.Waiting = all.Open+prefill.Open, all.Waiting+prefill.Waiting
	all.TurnedAway += prefill.TurnedAway
	return all
}

// readTarget reads the object that an autoscaler scales, and determines whether it can be scaled. It reads only objects
// in the autoscaler's namespace.
func readTarget(ctx context.Context, from client.Reader, a *gangwayv1alpha1.ModelAutoscaler, now time.Time) (target, error) {
	all, err := modelautoscalers.ReadForAutoscaler(ctx, from, a)
	if err != nil {
		return target{}, err
	}
	t := target{subject: all.SubjectOf(a)}
	t.inactive, err = findCompetitor(ctx, from, all, a)
	if err != nil || t.inactive != nil {
		return t, err
	}
	get := func(kind, name string, into client.Object) bool {
		if err = from.Get(ctx, client.ObjectKey{Namespace: a.Namespace, Name: name}, into); err != nil && !modelautoscalers.IsAbsent(err) {
			err = fmt.Errorf("get %s %q: %w", kind, name, err)
		} else if err != nil || into.GetDeletionTimestamp() != nil {
			err, t.inactive = nil, failing(gangwayv1alpha1.ReasonTargetNotFound, "%s %q does not exist in this namespace: create it, or delete this ModelAutoscaler", kind, name)
		}
		return err == nil && t.inactive == nil
	}
	ms, service, adapter := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}, &gangwayv1alpha1.RoleScalingAdapter{}
	switch ref := a.Spec.ScaleTargetRef; {
	case ref.Kind == workloadv1alpha1.ModelServingKind && get(ref.Kind, ref.Name, ms):
		t.object, t.modelServing, t.conditions = ms, ms, ms.Status.Conditions
		t.replicas, t.serving = int(ptr.Deref(ms.Spec.Replicas, 1)), int(ms.Status.ServingReplicas)
	case ref.Kind == aiinfrav1alpha1.VLLMServiceKind && get(ref.Kind, ref.Name, service):
		t.object, t.conditions = service, service.Status.Conditions
		t.replicas, t.serving = int(ptr.Deref(service.Spec.Replicas, 1)), int(service.Status.ReadyReplicas)
	case ref.Kind == gangwayv1alpha1.RoleScalingAdapterKind && get(ref.Kind, ref.Name, adapter) && get(workloadv1alpha1.ModelServingKind, adapter.Spec.ModelServing, ms):
		t = roleTarget(adapter, ms)
	}
	switch {
	case err != nil || t.inactive != nil:
	case t.replicas == 0:
		t.inactive = failing(gangwayv1alpha1.ReasonScaledToZero, "the target has 0 replicas, which disables autoscaling: scale it to 1 or more")
	case t.capacityProblem == nil && t.serving < t.replicas:
		t.capacityProblem, t.unusable, err = findCapacityProblem(ctx, from, t, now)
	}
	t.unusable = max(t.unusable, heldGroups(t))
	return t, err
}

func roleTarget(adapter *gangwayv1alpha1.RoleScalingAdapter, ms *workloadv1alpha1.ModelServing) target {
	role, groups := adapter.Spec.Role, int(ptr.Deref(ms.Spec.Replicas, 1))
	t := target{
		object: adapter, subject: modelautoscalers.Subject{Model: modelinfo.Of(ms).ID, Role: role},
		replicas: int(ptr.Deref(adapter.Spec.Replicas, 0)), modelServing: ms, conditions: ms.Status.Conditions,
	}
	for _, r := range ms.Status.Roles {
		// The role's replicas count as serving only if the model serves, because requests also wait for the other
		// roles, which can take longer to load.
		if r.Name == role && ms.Status.ServingReplicas > 0 {
			t.serving = int(r.ReadyReplicas)
		}
	}
	if gang := ms.Spec.Template.GangPolicy; gang != nil {
		t.least = groups * int(gang.MinRoleReplicas[role])
	}
	switch roles := prefilldecode.Of(ms); role {
	case roles.PrefillRole:
		t.only = new(demand.Prefill)
	case roles.DecodeRole:
		t.only = new(demand.Main)
	}
	const says = "RoleScalingAdapter %q reports: %s"
	switch ready := meta.FindStatusCondition(adapter.Status.Conditions, gangwayv1alpha1.ConditionReady); {
	case ready == nil:
		t.inactive = failing(gangwayv1alpha1.ReasonTargetNotFound, "the manager has not processed RoleScalingAdapter %q yet", adapter.Name)
	case ready.Reason == gangwayv1alpha1.ReasonScaled:
	case ready.Reason == gangwayv1alpha1.ReasonUpdateRejected:
		t.capacityProblem = failing(ready.Reason, says, adapter.Name, ready.Message)
	case ready.Reason == gangwayv1alpha1.ReasonScaledToZero:
		t.inactive = failing(ready.Reason, says, adapter.Name, ready.Message)
	default:
		t.inactive = failing(gangwayv1alpha1.ReasonTargetNotFound, says, adapter.Name, ready.Message)
	}
	return t
}
