package source

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=aiservices;backendlbpolicies;tokenpolicies;wasmplugins,verbs=get;list;watch
// +kubebuilder:rbac:groups=gangway.dev,resources=aiservices/status;backendlbpolicies/status;tokenpolicies/status;wasmplugins/status,verbs=update

func newPolicies(s *Source) []*kind[client.Object] {
	kinds := make([]*kind[client.Object], len(policies.Kinds))
	for i, k := range policies.Kinds {
		kinds[i] = newKind[client.Object](s, k.New(), k.CRD, policyChanged)
	}
	return kinds
}

func policyChanged(before, now client.Object) bool {
	return specChanged(before, now) || !slices.Equal(policies.GatewaysWithKeys(before), policies.GatewaysWithKeys(now))
}

// addPolicies adds all policies to r. It must be called after the routes were read, so that a route is never translated
// without a policy that arrived before the route.
func (s *Source) addPolicies(r *input.Resources) {
	for _, k := range s.policyKinds {
		for _, o := range k.objects() {
			if p, ok := o.(*gatewayv1.BackendTLSPolicy); ok {
				r.BackendTLSPolicies = append(r.BackendTLSPolicies, p)
			} else {
				r.Policies = append(r.Policies, o)
			}
		}
	}
}
