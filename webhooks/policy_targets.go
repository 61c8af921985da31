package webhooks

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// targetKinds maps each kind of policy target that the manager is allowed to read to an empty object of that kind.
var targetKinds = map[schema.GroupKind]client.Object{
	{Kind: "Service"}: &corev1.Service{},
	{Group: gatewayv1.GroupName, Kind: "Gateway"}:     &gatewayv1.Gateway{},
	{Group: gatewayv1.GroupName, Kind: "ListenerSet"}: &gatewayv1.ListenerSet{},
	{Group: gatewayv1.GroupName, Kind: "HTTPRoute"}:   &gatewayv1.HTTPRoute{},
	{Group: gatewayv1.GroupName, Kind: "GRPCRoute"}:   &gatewayv1.GRPCRoute{},

	{Group: workloadv1alpha1.GroupName, Kind: workloadv1alpha1.ModelServingKind}:     &workloadv1alpha1.ModelServing{},
	{Group: aiinfrav1alpha1.GroupName, Kind: aiinfrav1alpha1.VLLMServiceKind}:        &aiinfrav1alpha1.VLLMService{},
	{Group: gangwayv1alpha1.GroupName, Kind: gangwayv1alpha1.RoleScalingAdapterKind}: &gangwayv1alpha1.RoleScalingAdapter{},
}

// targetReader reads the objects that a policy or a ModelAutoscaler targets.
type targetReader struct {
	from      client.Reader
	namespace string
}

// readAll reads the targets and returns them keyed by their index in refs. It omits targets of an unknown kind and
// targets whose lookup fails.
func (r targetReader) readAll(ctx context.Context, refs []policies.Target) (map[int]validating.PolicyTarget, error) {
	targets := map[int]validating.PolicyTarget{}
	var errs []error
	for i, ref := range refs {
		empty := targetKinds[schema.GroupKind{Group: ref.Group, Kind: ref.Kind}]
		if empty == nil {
			continue
		}
		target, err := r.read(ctx, ref.Name, empty.DeepCopyObject().(client.Object))
		if err != nil {
			errs = append(errs, fmt.Errorf("read %s %q: %w", ref.Kind, ref.Name, err))
			continue
		}
		targets[i] = target
	}
	return targets, errors.Join(errs...)
}

func (r targetReader) read(ctx context.Context, name string, into client.Object) (target validating.PolicyTarget, err error) {
	target.Object, err = r.get(ctx, name, into)
	if err != nil {
		return target, err
	}
	switch o := into.(type) {
	case *workloadv1alpha1.ModelServing, *aiinfrav1alpha1.VLLMService:
		target.Model = target.Object
	case *gangwayv1alpha1.RoleScalingAdapter:
		target.Model, err = r.get(ctx, o.Spec.ModelServing, &workloadv1alpha1.ModelServing{})
	case *corev1.Service, *gatewayv1.HTTPRoute:
		_, isService := o.(*corev1.Service)
		target.Model, err = r.modelOf(ctx, name, isService)
	}
	return target, err
}

// modelOf returns the model for which Gangway creates a Service (if isService is true) or an HTTPRoute with this name.
// It returns nil if there is no such model.
func (r targetReader) modelOf(ctx context.Context, name string, isService bool) (metav1.Object, error) {
	ms, v := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}
	if model, err := r.get(ctx, name, ms); err != nil || ms.Spec.GatewayRef != nil {
		return model, err
	}
	// A VLLMService gets a Service even without a gatewayRef.
	if model, err := r.get(ctx, name, v); err != nil || v.Spec.GatewayRef != nil || isService {
		return model, err
	}
	return nil, nil
}

// get reads the named object from the reader's namespace. It returns nil if the object or its kind does not exist.
func (r targetReader) get(ctx context.Context, name string, into client.Object) (metav1.Object, error) {
	key := client.ObjectKey{Namespace: r.namespace, Name: name}
	if !namecheck.CanExist(key) {
		return nil, nil
	}
	switch err := r.from.Get(ctx, key, into); {
	case modelautoscalers.IsAbsent(err):
		return nil, nil
	case err != nil:
		return nil, err
	}
	return into, nil
}
