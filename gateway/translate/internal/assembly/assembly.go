// Package assembly is the last translation step. It combines the results of the other steps into each Gateway's
// Snapshot and each object's status.
package assembly

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/hosts"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Input contains the results of the earlier translation steps, which the assembly step combines.
type Input struct {
	Cluster     *objectindex.Cluster
	Gateways    *listeners.Gateways
	Backends    *backends.Backends
	Servers     *backendservers.Finder
	Attachments *attachment.Attachments
	Policies    *targets.Policies
	Hosts       *hosts.Hosts
	Controller  gatewayv1.GatewayController
	// DifferingAccessPolicies contains, by route, the problems of models that share an alias but have different access
	// policies. Package aliaspolicycheck computes it.
	DifferingAccessPolicies *memo.Table[objectindex.Ref, *report.Problem]
}

// Assembly provides the final results of a translation: the Snapshots and the status of objects.
type Assembly struct {
	// RouteStatus and PoolStatus contain the status.parents entries of routes and InferencePools.
	RouteStatus *memo.Table[objectindex.Ref, *[]gatewayv1.RouteParentStatus]
	PoolStatus  *memo.Table[types.NamespacedName, *[]gatewayv1.RouteParentStatus]

	in Input
	// These tables contain the parts of each Gateway's Snapshot. Each part is recomputed independently.
	listeners *memo.Table[types.NamespacedName, *[]ir.Listener]
	filters   *memo.Table[types.NamespacedName, *[]ir.Filter]
	backends  *memo.Table[types.NamespacedName, []ir.Backend]
	endpoints *memo.Table[types.NamespacedName, []ir.Endpoints]
	secrets   *memo.Table[types.NamespacedName, []ir.Secret]
}

// New adds the assembly step to the translator.
func New(in Input) *Assembly {
	used := memo.Each(in.Attachments.Uses, func(use attachment.BackendUse, _ []struct{}) *policy.Backend { return in.backend(use) })
	return &Assembly{
		in:          in,
		RouteStatus: memo.Each(in.Attachments.Routes, in.routeStatus),
		PoolStatus:  memo.Each(in.Cluster.InferencePools, in.poolStatus),
		listeners:   memo.Each(in.Gateways.All, in.listeners),
		filters:     memo.Each(in.Gateways.All, in.filters),
		backends: memo.Group(used, func(a, b ir.Backend) int { return strings.Compare(a.Name, b.Name) },
			func(use attachment.BackendUse, b *policy.Backend, put func(types.NamespacedName, ir.Backend)) {
				put(use.Gateway, b.Backend)
			}),
		endpoints: memo.Group(used, func(a, b ir.Endpoints) int { return strings.Compare(a.Backend, b.Backend) },
			func(use attachment.BackendUse, b *policy.Backend, put func(types.NamespacedName, ir.Endpoints)) {
				put(use.Gateway, ir.Endpoints{Backend: b.Name, Addresses: b.Addresses})
			}),
		secrets: memo.Group(used, func(a, b ir.Secret) int { return strings.Compare(a.Name, b.Name) },
			func(use attachment.BackendUse, b *policy.Backend, put func(types.NamespacedName, ir.Secret)) {
				for _, s := range b.Secrets {
					put(use.Gateway, s)
				}
			}),
	}
}

// Snapshot returns the configuration for a Gateway's proxy Pods. The Snapshot shares its large parts with the Assembly
// instead of copying them.
func (a *Assembly) Snapshot(g *listeners.Gateway) *ir.Snapshot {
	name := g.NamespacedName
	s := &ir.Snapshot{
		Gateway:           name,
		Listeners:         *a.listeners.Get(name),
		Backends:          a.backends.Get(name),
		Endpoints:         a.endpoints.Get(name),
		Secrets:           g.Secrets,
		ClientCertificate: g.ClientCertificate,
		Filters:           *a.filters.Get(name),
	}
	if ofBackends := a.secrets.Get(name); len(ofBackends) > 0 {
		s.Secrets = listeners.SortSecrets(slices.Concat(g.Secrets, ofBackends))
	}
	for _, port := range g.Ports {
		for _, t := range port.Tables {
			if t.Chain.Table != "" {
				s.Tables = append(s.Tables, ir.RouteTable{Name: t.Chain.Table, Hosts: a.in.Hosts.OfTable.Get(t.ID)})
			}
		}
	}
	slices.SortFunc(s.Tables, func(a, b ir.RouteTable) int { return strings.Compare(a.Name, b.Name) })
	return s
}

func (in Input) listeners(_ types.NamespacedName, g *listeners.Gateway) *[]ir.Listener {
	var all []ir.Listener
	for _, port := range g.Ports {
		l := ir.Listener{Port: port.Number, UDP: port.UDP}
		for _, t := range port.Tables {
			l.Chains = append(l.Chains, in.chains(t)...)
		}
		all = append(all, l)
	}
	return &all
}

// chains returns the Chains for a listener table. HTTP needs a single Chain. Other protocols get one Chain for each
// host, and the host's first rule receives all connections.
func (in Input) chains(t listeners.Table) (chains []ir.Chain) {
	if t.Chain.Table != "" {
		return []ir.Chain{t.Chain}
	}
	for _, h := range in.Hosts.OfTable.Get(t.ID) {
		chain := t.Chain
		chain.ServerNames = listeners.ServerNames(h.Domain)
		if len(h.Routes) > 0 {
			chain.Backends = h.Routes[0].Backends
		}
		chains = append(chains, chain)
	}
	return chains
}

// filters returns the Filters of a Gateway's policies, plus the Filters that configure the Gateway itself. Routes do
// not refer to the Gateway's own Filters. A proxy Pod that does not support such a Filter is therefore not sent it, and
// still serves all routes.
func (in Input) filters(name types.NamespacedName, g *listeners.Gateway) *[]ir.Filter {
	all := in.Policies.Filters.Get(name)
	if in.Cluster.RunsEnvoy(name) {
		return &all
	}
	add := func(f ir.Filter) {
		f.Policy = objectindex.Gateway + "/" + name.String()
		i, _ := slices.BinarySearchFunc(all, f, targets.CompareFilters)
		all = slices.Insert(slices.Clip(all), i, f)
	}
	// The Gateway's UID is the seed for the IDs of stored responses. Sessions use a UID as their seed too. Without a
	// UID, anyone could derive the key.
	if g.UID != "" {
		add(ir.Filter{Name: balancing.ResponsesFilter, Secret: []byte(g.UID)})
	}
	audit := in.auditDestination(name)
	if audit != nil {
		add(ir.Filter{Name: auditlog.Filter, Secret: audit.Encode()})
	}
	// The Pods keep their audit log while its parameters are invalid, so they still need the company's outbound HTTP
	// proxy and CA certificates.
	mayExport := in.Cluster.Parameter(name, auditlog.TargetParameter) != ""
	if !mayExport && !slices.ContainsFunc(all, func(f ir.Filter) bool { return f.Name == aiservice.Filter }) {
		return &all
	}
	// A provider's URL must not resolve to an address inside the cluster.
	if ranges := in.Cluster.Parameter(name, egress.ClusterParameter); ranges != "" {
		add(policy.NewFilter(egress.ClusterFilter, egress.ParseRanges(ranges), nil))
	}
	proxy := in.Cluster.HTTPProxy(name)
	if proxy.URL != "" || proxy.Authorities != "" {
		add(policy.NewFilter(egress.ProxyFilter, proxy, nil))
	}
	if proxy.Login != "" {
		add(ir.Filter{Name: egress.LoginFilter, Secret: []byte(proxy.Login)})
	}
	return &all
}

// auditDestination returns the destination of a Gateway's audit log, or nil if the Gateway has no valid audit log
// parameters.
func (in Input) auditDestination(gateway types.NamespacedName) *auditlog.Destination {
	target := auditlog.DecodeTarget(in.Cluster.Parameter(gateway, auditlog.TargetParameter))
	if target.Endpoint == "" {
		return nil
	}
	secret := cmp.Or(in.Cluster.Secrets.Get(types.NamespacedName{Namespace: gateway.Namespace, Name: target.Secret}), &corev1.Secret{})
	return new(target.WithSecret(string(secret.UID), secret.Data))
}
