// Package policy says what a kind of policy gives to the translator. Each kind is a package in kinds that translates one policy,
// without a look at its targets or at other policies. Package targets decides where the result applies.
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

// RouteTargets are the targets of policies that handle requests.
var RouteTargets = []string{objectindex.Gateway, objectindex.ListenerSet, objectindex.HTTPRoute, objectindex.GRPCRoute}

// ReasonUnsupportedProxy is the reason of the condition Accepted of a policy that the data planes cannot enforce.
const ReasonUnsupportedProxy = "UnsupportedProxy"

// Kind is a kind of policies.
type Kind struct {
	Name string
	// Targets are the kinds that they apply to.
	Targets []string
	// WorksOnEnvoy: Envoy can enforce them.
	WorksOnEnvoy bool
	// IsStandard: other controllers implement the kind too, so targets that we do not serve are not reported.
	IsStandard bool
	// Translate returns what a policy becomes on a Gateway. That name is empty if no Gateway serves a target.
	Translate func(c *objectindex.Cluster, p metav1.Object, gateway types.NamespacedName) Result
}

// Typed returns the Translate of a Kind, given a function for its Go type.
func Typed[P metav1.Object](f func(*objectindex.Cluster, P, types.NamespacedName) Result) func(*objectindex.Cluster, metav1.Object, types.NamespacedName) Result {
	return func(c *objectindex.Cluster, p metav1.Object, gateway types.NamespacedName) Result {
		return f(c, p.(P), gateway)
	}
}

// Result is what a policy becomes on a Gateway.
type Result struct {
	StatusDetails
	Effects
}

// StatusDetails is what the status says of a policy, whatever its targets are.
type StatusDetails struct {
	// Invalid and Unresolved are the problems of the conditions Accepted and ResolvedRefs. Only the first stops the policy.
	Invalid, Unresolved report.Problem
	// Note is added to the message of an accepted policy.
	Note    string
	Ignored report.Ignored
	// UsageAtRisk is the problem of that condition.
	UsageAtRisk report.Problem
}

// Effects are what a policy does to a target that it applies to.
type Effects struct {
	// Filters handle the requests of the target. A backend has at most one. Those of an invalid policy are dropped.
	Filters []ir.Filter
	// IsAccessPolicy: if the policy is invalid, or its rule or listener is gone, routes respond with status 503 rather than be served
	// without it. A guard that loses a conflict is only skipped.
	IsAccessPolicy bool
	// Authenticates: the policy asks for a key or a token. If it loses a conflict to one that does not, routes respond with status 503.
	Authenticates bool
	// IsPrivate: the policy admits only some clients. Routes respond with status 503 if it loses any conflict, or if neither it
	// nor a policy above it Authenticates.
	IsPrivate bool
	// Issuers are those whose keys the control plane must fetch.
	Issuers []policies.Issuer

	// OnBackend changes a target that is a backend, also if the policy is invalid. Optional.
	OnBackend BackendChange
	// RemovesServers: OnBackend leaves the target without servers, because the policy is invalid.
	RemovesServers bool
}

// BackendChange is a plain value, so that it can be compared with the last one.
type BackendChange interface {
	Apply(Backend) Backend
}

// Backend is a backend as the data planes of one Gateway get it.
type Backend struct {
	ir.Backend
	Addresses []ir.Endpoint
	// Secrets are those that it refers to.
	Secrets []ir.Secret
	// FollowsTLSListener: it gets the connections of a listener that has terminated TLS.
	FollowsTLSListener bool
}

// NewFilter returns a Filter whose configuration is a struct of plain values.
func NewFilter(name string, config any, secret []byte) ir.Filter {
	encoded, err := json.Marshal(config)
	if err != nil {
		panic(err)
	}
	return ir.Filter{Name: name, Config: encoded, Secret: secret}
}
