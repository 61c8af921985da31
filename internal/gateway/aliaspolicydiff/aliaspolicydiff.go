// Package aliaspolicydiff compares the guards of models that share an alias. A request goes to any model of its alias that admits it, even
// at weight 0, so an alias is as open as its most open model.
//
//   - clients.go: keys, sign-ins, allowedClients and the models of a client. authenticators.go reads these from the policies of a route, and
//     requests.go looks for a request that passes only one of two routes.
//   - paths.go: gatewayRef.paths.
//   - cors.go: gatewayRef.cors.
//
// Each compares what two models admit, and not how that is written. Admission and the translator both pass in HTTPRoutes and
// TokenPolicies, so a warning and the later status agree. Only models of one namespace share an alias, and a message names
// nothing outside of that namespace.
//
// A fallback needs no comparison, because its requests pass the routes of both models.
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

// AliasScope is what models must have in common to share an alias.
type AliasScope struct {
	Listener        policies.Level
	Namespace, Host string
}

// Model is a ModelServing or VLLMService with a weight.
type Model struct {
	Scope   AliasScope
	Route   policies.Level
	Aliases []string

	id      modelinfo.ID
	created time.Time
	// paths are as in gatewayRef.paths, and cors is nil without gatewayRef.cors.
	paths []string
	cors  *gatewayv1.HTTPCORSFilter
}

// Read returns nil unless an HTTPRoute is the route of a model with a weight.
func Read(r *gatewayv1.HTTPRoute) *Model {
	id := modelinfo.ControllerOf(r)
	isOfGatewayRef := id.IsModel() && len(r.Spec.ParentRefs) == 1 && len(r.Spec.Hostnames) == 1
	if !isOfGatewayRef || r.Annotations[routerules.AnnotationWeight] == "" {
		return nil
	}
	aliases, _ := routerules.ParseAliases(r.Annotations[routerules.AnnotationAliases]) // After an error, the Gateway knows no aliases either.
	return &Model{
		Scope:   AliasScope{policies.LevelOfParent(r.Spec.ParentRefs[0], r.Namespace), r.Namespace, strings.ToLower(string(r.Spec.Hostnames[0]))},
		Route:   policies.NewLevel("HTTPRoute", r.Namespace, r.Name, ""),
		Aliases: slices.Sorted(maps.Keys(aliases)),
		id:      id, created: r.CreationTimestamp.Time, paths: pathsOf(r), cors: corsOf(r),
	}
}

func (m *Model) String() string { return fmt.Sprintf("%s %q", m.id.APIKind(), m.id.Name) }

// Gateway returns the Gateway of a model. A gatewayRef cannot name a ListenerSet.
func (m *Model) Gateway() policies.Level { return m.Scope.Listener.Whole() }

// CompareAge sorts the oldest model first.
func CompareAge(a, b *Model) int {
	return cmp.Or(a.created.Compare(b.created), cmp.Compare(a.Route.Name, b.Route.Name))
}

// Difference is one way in which a model is more open than another.
type Difference struct {
	// Field is the part of a model's spec that has the difference or, for clients, that lets it matter.
	Field string
	// Message names both models and the way out. It is the same for both.
	Message string
}

// ClientsField is the Field of the differences that come from TokenPolicies.
const ClientsField = "spec.gatewayRef.aliases"

// pair has two models that share an alias. A check returns what the open model admits and the strict model refuses, or "".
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

// Compare returns at most one Difference for each check, and none for models that share no alias. The policies must include those
// that name the two routes or their Gateway.
func Compare(a, b *Model, all []gangwayv1alpha1.TokenPolicy) (found []Difference) {
	if a.Scope != b.Scope || a.Route == b.Route {
		return nil
	}
	older, younger := a, b
	if CompareAge(a, b) > 0 {
		older, younger = b, a
	}
	// If each model admits something that the other refuses, only the younger is told to change. Otherwise they would swap.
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
