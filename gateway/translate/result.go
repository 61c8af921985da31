package translate

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/assembly"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/backendtls"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// collectResult returns a function that builds a Result from the current output of the translation steps, such as each
// Gateway's snapshot and the statuses of Gateways, routes and policies.
func collectResult(gateways *listeners.Gateways, p *targets.Policies, ofPolicies *memo.Table[objectindex.Ref, *[]gatewayv1.PolicyAncestorStatus], a *assembly.Assembly) func() *Result {
	type (
		parents   = []gatewayv1.RouteParentStatus
		ancestors = []gatewayv1.PolicyAncestorStatus
	)
	allGateways := memo.Collect(gateways.All, func(name types.NamespacedName, g *listeners.Gateway) (types.NamespacedName, *listeners.Gateway, bool) {
		return name, g, true
	})
	routeStatus := memo.Collect(a.RouteStatus, func(name objectindex.Ref, status *parents) (RouteName, parents, bool) {
		return RouteName(name), *status, true
	})
	poolStatus := memo.Collect(a.PoolStatus, func(name types.NamespacedName, status *parents) (types.NamespacedName, parents, bool) {
		return name, *status, true
	})
	policyStatus := memo.Collect(ofPolicies, func(name objectindex.Ref, status *ancestors) (PolicyName, ancestors, bool) {
		return PolicyName(name), *status, true
	})
	tlsStatus := memo.Collect(ofPolicies, func(name objectindex.Ref, status *ancestors) (types.NamespacedName, ancestors, bool) {
		return name.NamespacedName, *status, name.Kind == backendtls.Kind.Name
	})
	issuers := memo.Collect(p.Outcomes, func(name objectindex.Ref, o *targets.Outcome) (objectindex.Ref, issuersByGateway, bool) {
		return name, o.Issuers, len(o.Issuers) > 0
	})
	return func() *Result {
		r := &Result{
			Snapshots: map[types.NamespacedName]*ir.Snapshot{}, Gateways: map[types.NamespacedName]*gatewayv1.GatewayStatus{},
			ListenerSets: map[types.NamespacedName]*gatewayv1.ListenerSetStatus{},
			Routes:       routeStatus(), InferencePools: poolStatus(), Policies: policyStatus(), BackendTLSPolicies: tlsStatus(),
			Issuers: mergeIssuers(issuers()),
		}
		for name, g := range allGateways() {
			r.Snapshots[name], r.Gateways[name] = a.Snapshot(g), a.GatewayStatus(g)
			for _, s := range g.Sets {
				r.ListenerSets[s.NamespacedName] = a.ListenerSetStatus(s)
			}
		}
		return r
	}
}

type issuersByGateway = map[types.NamespacedName][]policies.Issuer

func mergeIssuers(byPolicy map[objectindex.Ref]issuersByGateway) issuersByGateway {
	all := issuersByGateway{}
	for _, ofPolicy := range byPolicy {
		for gateway, issuers := range ofPolicy {
			all[gateway] = append(all[gateway], issuers...)
		}
	}
	for gateway, issuers := range all {
		slices.SortFunc(issuers, func(a, b policies.Issuer) int { return cmp.Compare(a.KeySetID, b.KeySetID) })
		all[gateway] = slices.Compact(issuers)
	}
	return all
}
