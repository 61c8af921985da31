// Package aliaspolicydiff compares the access policies of models that share an alias. A request goes to any model of
// its alias that admits it, even at weight 0, so an alias is only as protected as its most permissive model.
//
//   - clients.go compares API keys, OIDC issuers, allowedClients and each client's allowed models. authenticators.go
//     reads these from a route's policies, and requests.go searches for a request that only one of two routes admits.
//   - paths.go compares gatewayRef.paths.
//   - cors.go compares gatewayRef.cors.
//
// Each check compares what two models admit, not how their policies are written. The admission webhook and the Gateway
// translator both pass in HTTPRoutes and TokenPolicies, so a warning agrees with the later status. Only models in the
// same namespace share an alias, and messages do not name anything outside that namespace.
//
// A fallback model does not need a comparison, because its requests pass through the routes of both models.
package aliaspolicydiff

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// AliasScope is the listener, namespace and host that models must have in common to share an alias.
type AliasScope struct {
	Listener        policies.Level
	Namespace, Host string
}

// Model describes the route of a ModelServing or VLLMService that has a traffic weight, and can therefore share an
// alias.
type Model struct {
	Scope   AliasScope
	Route   policies.Level
	Aliases []string

	id      modelinfo.ID
	created time.Time
	// paths corresponds to gatewayRef.paths. cors is the route's CORS filter, or nil if gatewayRef.cors is not set.
	paths []string
	cors  *gatewayv1.HTTPCORSFilter
}

// Read builds a Model from an HTTPRoute. It returns nil unless the route was generated from the gatewayRef of a model
// with a traffic weight.
func Read(r *gatewayv1.HTTPRoute) *Model {
	id := modelinfo.ControllerOf(r)
	isOfGatewayRef := id.IsModel() && len(r.Spec.ParentRefs) == 1 && len(r.Spec.Hostnames) == 1
	if !isOfGatewayRef || r.Annotations[routerules.AnnotationWeight] == "" {
		return nil
	}
	aliases, _ := routerules.ParseAliases(r.Annotations[routerules.AnnotationAliases]) // If the annotation is invalid, the Gateway does not serve any aliases either.
	return &Model{
		Scope:   AliasScope{policies.LevelOfParent(r.Spec.ParentRefs[0], r.Namespace), r.Namespace, strings.ToLower(string(r.Spec.Hostnames[0]))},
		Route:   policies.NewLevel("HTTPRoute", r.Namespace, r.Name, ""),
		Aliases: slices.Sorted(maps.Keys(aliases)),
		id:      id, created: r.CreationTimestamp.Time, paths: pathsOf(r), cors: corsOf(r),
	}
}

func (m *Model) String() string { return fmt.Sprintf("%s %q", m.id.APIKind(), m.id.Name) }

// Gateway returns the Gateway that the model's route is attached to. A gatewayRef cannot name a ListenerSet, so the
// listener always belongs to a Gateway.
func (m *Model) Gateway() policies.Level { return m.Scope.Listener.Whole() }

// CompareAge orders models by the age of their routes, oldest first, and then by route name.
func CompareAge(a, b *Model) int {
	return cmp.Or(a.created.Compare(b.created), cmp.Compare(a.Route.Name, b.Route.Name))
}

// Difference describes one respect in which a model is more permissive than another model that shares its alias.
type Difference struct {
	// Field is the path of the differing field in the model's spec. If the models differ in their TokenPolicies, Field
	// is ClientsField, because that difference matters only if the models share an alias.
	Field string
	// Message names both models and the fix. Both models get the same message.
	Message string
}

// ClientsField is the Field of the differences that come from TokenPolicies.
const ClientsField = "spec.gatewayRef.aliases"

// pair holds two models that share an alias, in its open and strict fields. Each check method describes the requests
// that the open model admits and the strict model rejects, or returns "" if there are none.
type pair struct {
	open, strict *Model
	alias        string
	policies     []gangwayv1alpha1.TokenPolicy
}

var checks = []struct {
	field string
	check func(pair) string
}{
	{ClientsField, pair.checkClients},
	{"spec.gatewayRef.paths", pair.checkPaths},
	{"spec.gatewayRef.cors", pair.checkCORS},
}

// Compare returns the differences between the access policies of two models, at most one for each check. It returns nil
// if the models do not share an alias. all must include the TokenPolicies that target either route or their Gateway.
func Compare(a, b *Model, all []gangwayv1alpha1.TokenPolicy) (found []Difference) {
	if a.Scope != b.Scope || a.Route == b.Route {
		return nil
	}
	older, younger := a, b
	if CompareAge(a, b) > 0 {
		older, younger = b, a
	}
	// If each model admits something that the other rejects, only the younger model is told to change. Otherwise they
	// would trade settings.
	var pairs []pair
	for _, alias := range a.Aliases {
		if slices.Contains(b.Aliases, alias) {
			pairs = append(pairs, pair{younger, older, alias, all}, pair{older, younger, alias, all})
		}
	}
	for _, c := range checks {
		for _, p := range pairs {
			if problem := c.check(p); problem != "" {
				found = append(found, Difference{c.field, fmt.Sprintf("under the alias %q, %s", p.alias, problem)})
				break
			}
		}
	}
	return found
}
