package translate

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
)

// policyKindOf has a case for each of policies.Kinds.
func policyKindOf(o metav1.Object) policyKind {
	switch p := o.(type) {
	case *gangwayv1alpha1.BackendLBPolicy:
		return policyKind{targets: balancingTargets, envoy: true, translate: bind(p, (*builder).balancingPolicy)}
	case *gangwayv1alpha1.AIService:
		return policyKind{targets: []string{kindAIService}, translate: bind(p, (*builder).aiService)}
	case *gangwayv1alpha1.WasmPlugin:
		return policyKind{targets: routeTargets, envoy: true, translate: bind(p, (*builder).wasmPlugin)}
	case *gatewayv1.BackendTLSPolicy:
		return policyKind{targets: []string{kindService}, envoy: true, standard: true, translate: bind(p, (*builder).tlsPolicy)}
	case *gangwayv1alpha1.TokenPolicy:
		return policyKind{targets: routeTargets, translate: bind(p, (*builder).tokenPolicy)}
	default:
		panic("not a policy")
	}
}

// routeTargets are the targets of policies that handle requests.
var routeTargets = []string{kindGateway, kindListenerSet, kindHTTPRoute, kindGRPCRoute}

// policyKind says how the policies of a kind are attached.
type policyKind struct {
	// targets are the kinds that they apply to.
	targets []string
	// envoy: Envoy can enforce them.
	envoy bool
	// standard: other controllers implement the kind too, so targets that we do not serve are not reported.
	standard bool
	// translate gets an empty name if no Gateway serves a target.
	translate func(b *builder, gateway types.NamespacedName) policyResult
}

func bind[P any](p P, translate func(*builder, P, types.NamespacedName) policyResult) func(*builder, types.NamespacedName) policyResult {
	return func(b *builder, gateway types.NamespacedName) policyResult { return translate(b, p, gateway) }
}

// policyResult is what a policy becomes on a Gateway.
type policyResult struct {
	// filters handle the requests of the targets. A backend has at most one.
	filters []ir.Filter
	// backend changes a target that is a backend, also if the policy is invalid. Optional.
	backend func(*ir.Backend, *ir.Endpoints)
	// secrets are the certificate authorities that it then refers to.
	secrets []ir.Secret
	// removesServers: backend leaves the target without servers, because the policy is invalid.
	removesServers bool

	// guard: where the policy cannot be enforced, its routes respond with status 503.
	guard bool
	// authenticates: they also do if it loses a conflict to a policy that lets everybody in.
	authenticates bool

	// invalid and unresolved are the problems of the conditions Accepted and ResolvedRefs. Only the first stops the policy.
	invalid, unresolved policyProblem
	// note is added to the message of an accepted policy.
	note       string
	conditions []metav1.Condition
}

// policyProblem is the reason of a condition, with its message. It is empty if there is none.
type policyProblem struct {
	reason  gatewayv1.PolicyConditionReason
	message string
}

func (p policyProblem) found() bool { return p.reason != "" }

// newFilter returns a Filter whose configuration is a struct of plain values.
func newFilter(name string, config any, secret []byte) ir.Filter {
	encoded, err := json.Marshal(config)
	if err != nil {
		panic(err)
	}
	return ir.Filter{Name: name, Config: encoded, Secret: secret}
}
