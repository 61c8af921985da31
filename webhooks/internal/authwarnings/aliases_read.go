package authwarnings

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/aliaspolicydiff"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/names"
)

// Aliases reads the models that can share an alias in the applied object's namespace, and their TokenPolicies. It reads
// nothing unless the applied object is a TokenPolicy or a model with a traffic weight.
func (r Reader) Aliases(ctx context.Context, applied metav1.Object) (a Aliases, _ error) {
	if _, isPolicy := applied.(*gangwayv1alpha1.TokenPolicy); !isPolicy && AliasMemberOf(applied) == nil {
		return a, nil
	}
	byGateway, err := r.aliasMembersByGateway(ctx, applied.GetNamespace())
	if err != nil || len(byGateway) == 0 {
		return a, err
	}
	var visible []policies.Level
	namespaces := sets.New(applied.GetNamespace())
	for gateway, models := range byGateway {
		if !r.MayGet("gateways", gateway) {
			a.Models, a.Policies = append(a.Models, models...), append(a.Policies, unknownKeysOn(gateway))
			continue
		}
		found, err := getAll[gatewayv1.Gateway](ctx, r.Live, gateway)
		if err != nil {
			return Aliases{}, err
		}
		if !slices.ContainsFunc(found, r.ignoresWeights) { // Keep the models of a missing Gateway, which may be applied next.
			a.Models = append(a.Models, models...)
			visible = append(visible, models[0].Gateway())
			namespaces.Insert(gateway.Namespace)
		}
	}
	slices.SortFunc(a.Models, aliaspolicydiff.CompareAge)
	for namespace := range namespaces {
		stored, err := r.policies(ctx, namespace, nil)
		if err != nil {
			return Aliases{}, err
		}
		for _, p := range stored {
			isOn := func(gateway policies.Level) bool { return policies.NamesPartOf(&p, gateway) }
			if namespace == applied.GetNamespace() || slices.ContainsFunc(visible, isOn) {
				a.Policies = append(a.Policies, p)
			}
		}
	}
	return a, nil
}

func (r Reader) aliasMembersByGateway(ctx context.Context, namespace string) (_ map[client.ObjectKey][]*aliaspolicydiff.Model, err error) {
	byGateway := map[client.ObjectKey][]*aliaspolicydiff.Model{}
	for _, all := range []client.ObjectList{&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}} {
		err = errors.Join(err, list(ctx, r.Live, all, client.InNamespace(namespace)), meta.EachListItem(all, func(o runtime.Object) error {
			if m := AliasMemberOf(o.(client.Object)); m != nil {
				gateway := m.Gateway().NamespacedName
				byGateway[gateway] = append(byGateway[gateway], m)
			}
			return nil
		}))
	}
	return byGateway, err
}

func (r Reader) ignoresWeights(g *gatewayv1.Gateway) bool {
	return !r.MayBeOurs(g) || meta.IsStatusConditionTrue(g.Status.Conditions, names.ConditionEnvoy)
}

// unknownKeysOn returns a placeholder for the policies of a Gateway that the requester may not get. A team is then
// still warned about its own policies, but cannot infer the Gateway's clients from the warnings.
func unknownKeysOn(gateway client.ObjectKey) gangwayv1alpha1.TokenPolicy {
	target := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "Gateway", Name: gatewayv1.ObjectName(gateway.Name)}
	return gangwayv1alpha1.TokenPolicy{
		Namespace: gateway.Namespace,
		Spec: gangwayv1alpha1.TokenPolicySpec{
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}},
			APIKeys:    &gangwayv1alpha1.TokenPolicyKeys{Secret: aliaspolicydiff.AnyClient},
		},
	}
}
