// Package policy defines the interface between the translator and each kind of policy. Each kind has a package under
// kinds, which translates one policy without considering its targets or other policies. Package targets decides where
// the result applies.
package policy

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// RouteTargets lists the kinds that can be targeted by policies that process requests.
var RouteTargets = []string{objectindex.Gateway, objectindex.ListenerSet, objectindex.HTTPRoute, objectindex.GRPCRoute}

// ReasonUnsupportedProxy is the reason in a policy's Accepted condition if the Gateway's proxy, such as Envoy, cannot
// enforce the policy.
const ReasonUnsupportedProxy = "UnsupportedProxy"

// Kind describes a kind of policy, and how to translate it.
type Kind struct {
	Name string
	// Targets lists the kinds of objects that such a policy can target.
	Targets []string
	// WorksOnEnvoy is true if Envoy can enforce this kind of policy.
	WorksOnEnvoy bool
	// IsStandard is true if other controllers also implement this kind. The status then omits targets that this
	// controller does not serve.
	IsStandard bool
	// Translate returns the result of a policy on one Gateway. The Gateway's name is empty when the status is computed
	// for a target that no Gateway serves.
	Translate func(c *objectindex.Cluster, p metav1.Object, gateway types.NamespacedName) Result
}

// Typed adapts a translation function for a specific policy type to the signature of Kind.Translate.
func Typed[P metav1.Object](f func(*objectindex.Cluster, P, types.NamespacedName) Result) func(*objectindex.Cluster, metav1.Object, types.NamespacedName) Result {
	return func(c *objectindex.Cluster, p metav1.Object, gateway types.NamespacedName) Result {
		return f(c, p.(P), gateway)
	}
}

// Result is the translation of a policy for one Gateway: its status details and its effects.
type Result struct {
	StatusDetails
	Effects
}

// StatusDetails contains the parts of a policy's status that do not depend on its targets.
type StatusDetails struct {
	// Invalid is the problem for the Accepted condition, and Unresolved is the problem for the ResolvedRefs condition.
	// Only Invalid stops the policy from being enforced.
	Invalid, Unresolved report.Problem
	// Note is appended to the message of the Accepted condition if the policy is accepted.
	Note    string
	Ignored report.Ignored
	// UsageAtRisk is the problem to report in the UsageAtRisk condition, if any.
	UsageAtRisk report.Problem
}

// Effects describes what a policy does to each target that it applies to.
type Effects struct {
	// Filters process the target's requests. A backend can have at most one. The Filters of an invalid policy are
	// dropped.
	Filters []ir.Filter
	// IsAccessPolicy is true if requests must not be served without the policy, so it fails closed. If such a policy is
	// invalid, or the rule that it targets is gone, routes respond with status 503 instead of being served without the
	// policy. The same applies if the listener that it targets is gone, and only one other listener could be that
	// listener's replacement. An access policy that loses a conflict is merely skipped, except as described for
	// Authenticates and IsPrivate.
	IsAccessPolicy bool
	// Authenticates is true if the policy requires an API key or a token. If it loses a conflict to a policy that does
	// not, routes respond with status 503.
	Authenticates bool
	// IsPrivate is true if the policy admits only specific clients. Routes respond with status 503 if such a policy
	// loses any conflict. They also do so if neither this policy nor a higher-level policy authenticates clients.
	IsPrivate bool
	// Issuers are the OIDC issuers whose keys the control plane must fetch.
	Issuers []policies.Issuer

	// OnBackend optionally modifies a target that is a backend. It applies even if the policy is invalid.
	OnBackend BackendChange
	// RemovesServers is true if OnBackend removes all of the target's servers because the policy is invalid.
	RemovesServers bool
}

// BackendChange is a modification that a policy makes to a backend. Implementations are plain values instead of
// functions, so that a change can be compared with the previous one.
type BackendChange interface {
	Apply(Backend) Backend
}

// Backend is a backend as the proxy Pods of one Gateway receive it.
type Backend struct {
	ir.Backend
	Addresses []ir.Endpoint
	// Secrets are the Secrets that the backend's configuration refers to.
	Secrets []ir.Secret
	// FollowsTLSListener is true if the backend receives connections from a TLS listener that has terminated TLS.
	FollowsTLSListener bool
}

// NewFilter returns a Filter with config encoded as JSON. config must consist of plain values, because NewFilter panics
// if it cannot be encoded.
func NewFilter(name string, config any, secret []byte) ir.Filter {
	encoded, err := json.Marshal(config)
	if err != nil {
		panic(err)
	}
	return ir.Filter{Name: name, Config: encoded, Secret: secret}
}
