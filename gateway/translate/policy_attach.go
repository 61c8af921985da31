package translate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// reasonUnsupportedProxy is the reason of the condition Accepted of a policy that the data planes cannot enforce.
const reasonUnsupportedProxy gatewayv1.PolicyConditionReason = "UnsupportedProxy"

// policyOnGateway identifies a policyResult.
type policyOnGateway struct {
	policy  metav1.Object
	gateway types.NamespacedName
}

// policyPass attaches all policies. It translates only those that changed, or whose references did.
type policyPass struct {
	*translation
	// users are the Gateways whose routes refer to a backend.
	users   map[policyTarget][]*gateway
	effects map[*gateway]*policyEffects
}

// attachPolicies sets the status of the policies and their effects on each Gateway. The routes must be attached.
func (x *translation) attachPolicies() {
	x.policyResults.next()
	pass := policyPass{x, x.backendUsers(), map[*gateway]*policyEffects{}}
	for _, g := range x.gateways {
		pass.effects[g] = &policyEffects{routes: map[policyTarget]routeEffect{}, backends: map[policyTarget][]backendEffect{}}
	}
	x.result.Policies = make(map[PolicyName][]gatewayv1.PolicyAncestorStatus, len(x.index.policies.all))
	x.result.BackendTLSPolicies = map[types.NamespacedName][]gatewayv1.PolicyAncestorStatus{}
	for _, p := range x.index.policies.all {
		ancestors := pass.attachPolicy(p)
		if len(ancestors) == 0 {
			continue
		}
		if x.result.Policies[p.name] = ancestors; p.name.Kind == policies.BackendTLSPolicy {
			x.result.BackendTLSPolicies[p.name.NamespacedName] = ancestors
		}
	}
	for g, effects := range pass.effects {
		x.setEffects(g, effects)
	}
	x.reportClosed()
}

func (x *translation) backendUsers() map[policyTarget][]*gateway {
	if len(x.index.policies.all) == 0 {
		return nil
	}
	users := map[policyTarget][]*gateway{}
	for _, g := range x.gateways {
		for of := range g.backends {
			for _, t := range of.policyTargets() {
				if t.section == "" && !slices.Contains(users[t], g) {
					users[t] = append(users[t], g)
				}
			}
		}
	}
	return users
}

// attachPolicy returns the status of a policy: an entry for each target that no Gateway serves, then one for each Gateway.
func (x *policyPass) attachPolicy(p *policy) []gatewayv1.PolicyAncestorStatus {
	var ancestors []gatewayv1.PolicyAncestorStatus
	problems, former := map[*gateway]policyProblem{}, map[*gateway]policyProblem{}
	for i, ref := range p.refs {
		gateways := x.gatewaysOf(ref.policyTarget)
		if len(gateways) == 0 && !p.standard && !slices.Contains(p.refs[:i], ref) {
			ancestors = append(ancestors, x.ancestor(p, ref.reference(), x.resultOf(p, types.NamespacedName{}), x.notServed(p, i)))
			for _, g := range x.keepKeys(p) {
				former[g] = x.notServed(p, i)
			}
		}
		for _, g := range gateways {
			problem := x.attachTarget(p, i, g)
			problems[g] = cmp.Or(problems[g], problem)
		}
	}
	for g, problem := range former {
		if _, serves := problems[g]; !serves {
			problems[g] = problem
		}
	}
	for _, g := range slices.SortedFunc(maps.Keys(problems), func(a, b *gateway) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	}) {
		ancestors = append(ancestors, x.ancestor(p, gatewayReference(g.name), x.resultOf(p, g.name), problems[g]))
	}
	return ancestors
}

// keepKeys leaves the keys of a policy whose target is gone with the Gateways that had them, and returns those. Clients
// still send them, and could reach another team. Other Gateways must not learn their hashes.
func (x *policyPass) keepKeys(p *policy) (former []*gateway) {
	for _, name := range policies.GatewaysWithKeys(p.Object) {
		if g := x.gateways[name]; g != nil {
			x.effects[g].filters = append(x.effects[g].filters, x.resultOf(p, name).filters...)
			former = append(former, g)
		}
	}
	return former
}

// attachTarget adds the effect on one target, and returns why the policy does not apply to it.
func (x *policyPass) attachTarget(p *policy, index int, g *gateway) policyProblem {
	t, result, effects := p.refs[index].policyTarget, x.resultOf(p, g.name), x.effects[g]
	refuse := func(reason gatewayv1.PolicyConditionReason, format string, args ...any) policyProblem {
		return policyProblem{reason, fmt.Sprintf("spec.targetRefs[%d]: ", index) + fmt.Sprintf(format, args...)}
	}
	if !p.refs[index].supported {
		if p.standard {
			return policyProblem{}
		}
		return refuse(gatewayv1.PolicyReasonInvalid, "the kind %s of the group %q is not supported; use one of %v with its group", t.kind, p.refs[index].group, p.targets)
	}
	if result.authenticates {
		// Its keys must not reach other teams, even while it does not apply.
		effects.filters = append(effects.filters, result.filters...)
	}
	if missing := x.missingSection(t); missing != "" {
		problem := refuse(gatewayv1.PolicyReasonTargetNotFound, "%s %s has no %s with the name %q; correct or remove sectionName", t.kind, t.name.Name, missing, t.section)
		// The rule may have been renamed, or an older CRD has dropped its name.
		if result.guard && x.routeOf(t) != nil {
			return effects.close(t.withSection(""), p, problem)
		}
		if of := x.parentNamed(t.kind, t.name); result.guard && of != nil {
			return effects.detach(t, p, of.listeners, problem)
		}
		return problem
	}
	if oldest := x.index.policies.oldest(p.name.Kind, t); policies.Displaces(oldest.Object, p.Object) {
		problem := refuse(gatewayv1.PolicyReasonConflicted, "%s %s has precedence for the same target; merge the two, or delete one", p.name.Kind, oldest.GetName())
		if result.authenticates && !x.resultOf(oldest, g.name).authenticates {
			return effects.close(t, p, problem)
		}
		return problem
	}
	switch {
	case !slices.Contains(routeTargets, t.kind):
		effects.addToBackend(t, p, result)
	case result.invalid.found() && result.guard:
		return effects.close(t, p, result.invalid)
	default:
		effects.addToRoutes(t, result)
	}
	return policyProblem{}
}

func (x *translation) resultOf(p *policy, gateway types.NamespacedName) *policyResult {
	return x.policyResults.get(x.index, policyOnGateway{p.Object, gateway}, func(b *builder) *policyResult {
		result := p.translate(b, gateway)
		if !p.envoy && b.runsEnvoy(gateway) {
			result.invalid = policyProblem{reasonUnsupportedProxy, fmt.Sprintf(
				"The Gateway runs Envoy, which does not support the kind %s; set its parameter proxy to gangway", p.name.Kind)}
		}
		if result.invalid.found() {
			result.filters = nil
		}
		for i := range result.filters {
			result.filters[i].Policy = p.name.Kind + "/" + nameOf(p).String()
		}
		return &result
	})
}

// gatewaysOf returns the Gateways that serve the object of a target.
func (x *policyPass) gatewaysOf(t policyTarget) []*gateway {
	if p := x.parentNamed(t.kind, t.name); p != nil {
		return []*gateway{p.gateway}
	}
	if r := x.routeOf(t); r != nil {
		return r.gateways
	}
	return x.users[t.withSection("")]
}

// routeOf returns nil if the target is not one of our routes, or one of their rules.
func (x *translation) routeOf(t policyTarget) *attachment {
	return x.attached[RouteName{t.kind, t.name}]
}

// missingSection returns what the section of a target should name, or "" if it exists.
func (x *translation) missingSection(t policyTarget) string {
	if t.section == "" {
		return ""
	}
	what, exists := "port", false
	if p := x.parentNamed(t.kind, t.name); p != nil {
		what = "HTTP or HTTPS listener"
		exists = slices.ContainsFunc(p.listeners, func(l *listener) bool { return string(l.Name) == t.section && l.isHTTP() })
	} else if r := x.routeOf(t); r != nil {
		what = "rule"
		for i := range r.rules {
			exists = exists || r.ruleName(i) == t.section
		}
	} else if s := x.index.services[t.name]; s != nil && t.kind == kindService {
		exists = slices.ContainsFunc(s.Spec.Ports, func(port corev1.ServicePort) bool { return port.Name == t.section })
	}
	if exists {
		return ""
	}
	return what
}
