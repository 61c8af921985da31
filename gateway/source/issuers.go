package source

import (
	"context"
	"net/netip"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/issuers"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

// RefreshKeySet fetches an OIDC issuer's signing keys on behalf of one of the Gateway's proxy Pods, unless they were
// fetched very recently.
func (s *Source) RefreshKeySet(ctx context.Context, gateway types.NamespacedName, keySetID string) (jwks.Answer, error) {
	return s.issuers.Refresh(ctx, gateway, keySetID)
}

// keySetIDs returns the key set IDs of the OIDC issuers in all TokenPolicies.
func keySetIDs(r *input.Resources) sets.Set[string] {
	ids := sets.New[string]()
	for _, o := range r.Policies {
		if p, ok := o.(*gangwayv1alpha1.TokenPolicy); ok {
			for i := range p.Spec.JWT {
				ids.Insert(policies.KeySetID(p.Namespace, &p.Spec.JWT[i]))
			}
		}
	}
	return ids
}

// keySets returns the issuers' key sets by ID, as package issuers has stored them in ConfigMaps.
func (s *Source) keySets(r *input.Resources) map[string]policies.KeySet {
	all := map[string]policies.KeySet{}
	for _, c := range r.ConfigMaps {
		if id, isRecord := s.issuers.IDOf(c); isRecord {
			all[id] = issuers.Read(c)
		}
	}
	return all
}

// wantedIssuers returns the OIDC issuers of the policies that are in effect on a Gateway, by key set ID. Other policies
// cannot make the control plane fetch anything.
func (s *Source) wantedIssuers(r *input.Resources, result *translate.Result, clusterRanges []netip.Prefix) map[string]*issuers.DesiredIssuer {
	wanted := map[string]*issuers.DesiredIssuer{}
	for _, class := range r.GatewayClasses {
		for _, g := range r.Gateways {
			gateway := client.ObjectKeyFromObject(g)
			if string(g.Spec.GatewayClassName) != class.Name || len(result.Issuers[gateway]) == 0 {
				continue
			}
			private := s.privateRanges(r, class)
			for _, issuer := range result.Issuers[gateway] {
				w := wanted[issuer.KeySetID]
				if w == nil {
					w = &issuers.DesiredIssuer{Issuer: issuer, Proxy: r.HTTPProxy, Gateways: sets.New[types.NamespacedName]()}
					wanted[issuer.KeySetID] = w
				}
				w.Gateways.Insert(gateway)
				w.Guard.Private, w.Guard.Cluster = append(w.Guard.Private, private...), clusterRanges
				slices.SortFunc(w.Guard.Private, netip.Prefix.Compare)
				w.Guard.Private = slices.Compact(w.Guard.Private)
			}
		}
	}
	return wanted
}
