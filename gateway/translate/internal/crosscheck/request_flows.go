package crosscheck

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// requestFlow describes which TokenPolicies the requests for some rules of a route pass through, and which backends
// they reach.
type requestFlow struct {
	chain
	// isClosed is true if the rules fail closed because a policy cannot be enforced. That policy is missing from the
	// chain.
	isClosed bool
	backends []backend
	// mirrors are the objects that get copies of the requests.
	mirrors []objectindex.Ref
}

// chain is an ordered list of TokenPolicies that apply together on a Gateway. Thousands of routes can have the same
// chain, so the type is comparable and can be the key of a memo.Table.
type chain struct {
	gateway types.NamespacedName
	// names contains KIND/NAMESPACE/NAME for each policy, separated by spaces, starting with the policy that has the
	// widest scope.
	names string
}

func (c chain) policies() (all []objectindex.Ref) {
	for name := range strings.FieldsSeq(c.names) {
		parts := strings.SplitN(name, "/", 3)
		all = append(all, objectindex.NewRef(parts[0], parts[1], parts[2]))
	}
	return all
}

func (c chain) compare(other chain) int {
	return cmp.Or(objectindex.CompareNames(c.gateway, other.gateway), strings.Compare(c.names, other.names))
}

// backend is an object to which a rule sends requests.
type backend struct {
	// id is the name under which the backend's usage is recorded.
	id     string
	object objectindex.Ref
	// route is the route's name. requested is the model name that the rule matches, or "".
	route, requested string
	// isModel is false if nothing indicates that the backend is a model, as with a web application on the same Gateway.
	isModel bool
}

// newRequestFlows returns a table of each route's request flows. The flows do not depend on the content of policies, and a route's flows
// are computed only when a policy needs them.
func newRequestFlows(c *objectindex.Cluster, attachments *attachment.Attachments, all *targets.Policies) *memo.Table[objectindex.Ref, *[]requestFlow] {
	count := memo.Count(c.Policies, func(o metav1.Object, put func(struct{})) {
		if p, isTokenPolicy := o.(*gangwayv1alpha1.TokenPolicy); isTokenPolicy && needsRequestFlows(p) {
			put(struct{}{})
		}
	})
	// Routes depend on the anyPolicy table instead of on the count table, which changes with each new policy.
	anyPolicy := memo.Each(count, func(struct{}, []struct{}) *struct{} { return &struct{}{} })
	return memo.Each(attachments.Routes, func(_ objectindex.Ref, a *attachment.Attachment) *[]requestFlow {
		if anyPolicy.Get(struct{}{}) == nil {
			return nil
		}
		var found []requestFlow
		for _, binding := range a.Bindings {
			for _, rule := range a.Route.Rules {
				next := requestFlowOf(binding.Gateway, all.ForRule(binding.AttachPoint, a.Route.Ref, rule.Section))
				if next.names == "" {
					continue
				}
				if last := len(found) - 1; last < 0 || found[last].chain != next.chain || found[last].isClosed != next.isClosed {
					found = append(found, next)
				}
				found[len(found)-1].addBackends(a.Route, rule)
			}
		}
		if len(found) == 0 {
			return nil
		}
		return &found
	})
}

// needsRequestFlows reports whether checking a policy requires the routes' request flows. It is false for the most
// common policy, which sets the keys and limits for a whole Gateway.
func needsRequestFlows(p *gangwayv1alpha1.TokenPolicy) bool {
	switch {
	case policies.Spending(&p.Spec) != nil, p.Spec.Scope == tokenpolicy.ScopeUser, policies.IsolatesCaches(&p.Spec):
		return true
	case policies.Authenticates(&p.Spec):
		return slices.ContainsFunc(policies.TargetsOf(p), func(t policies.Target) bool { return t.Kind != objectindex.Gateway || t.Section != "" })
	}
	return len(p.Spec.Clients)+len(p.Spec.AllowedClients) > 0
}

func requestFlowOf(gateway types.NamespacedName, on targets.OnRule) requestFlow {
	var names []string
	for _, filter := range on.Filters {
		if filter.Name == tokenpolicy.Filter {
			names = append(names, filter.Policy)
		}
	}
	return requestFlow{chain: chain{gateway, strings.Join(names, " ")}, isClosed: on.Failure != nil}
}

func (f *requestFlow) addBackends(route *routes.Route, rule routes.Rule) {
	for _, m := range rule.Mirrors {
		if b := route.Backend(m.Backend); b != nil {
			f.mirrors = append(f.mirrors, cmp.Or(b.OfModel.Model, b.ID.Ref))
		}
	}
	requested := routes.ModelOf(rule.Route)
	for _, used := range rule.Backends {
		b := route.Backend(used.Backend)
		if b == nil {
			continue
		}
		next := backend{
			id: spending.ModelOf(b.Name), object: cmp.Or(b.OfModel.Model, b.ID.Ref),
			route: route.Name, requested: requested, isModel: b.Model || requested != "",
		}
		if !slices.Contains(f.backends, next) {
			f.backends = append(f.backends, next)
		}
	}
}
