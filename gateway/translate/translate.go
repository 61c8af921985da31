// Package translate makes the configuration of data planes and the conditions of status of Gateway API resources.
//
// It is a pure function of Resources: it reads neither a cluster nor a clock, and equal objects give equal results on
// all replicas. A mistake in an object affects only what depends on this object.
//
// New lists the steps. To learn which policies apply to a route, read levels.go and decide.go in internal/policy/targets.
package translate

import (
	"github.com/gangway-serving/gangway/gateway/translate/internal/aliaspolicycheck"
	"github.com/gangway-serving/gangway/gateway/translate/internal/assembly"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/crosscheck"
	"github.com/gangway-serving/gangway/gateway/translate/internal/hosts"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/backendlb"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/backendtls"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/provider"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/token"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/wasmplugin"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// policyKinds has a line for each kind of policy.
var policyKinds = []policy.Kind{
	token.Kind,
	wasmplugin.Kind,
	provider.Kind,
	backendlb.Kind,
	backendtls.Kind,
}

// Translator keeps parts of the last Result, to translate only what changed. Its methods must not be called at the same
// time.
type Translator struct {
	cluster *objectindex.Cluster
	result  func() *Result
}

// New returns a Translator. Each of its steps is a package that reads only the results of earlier ones, and says how to compute
// its own from nothing. Package memo finds out which of them a change concerns.
func New(o Options) *Translator {
	// The objects, by name.
	objects := objectindex.New()

	// Which listeners of our Gateways are accepted, and how they share their ports.
	gateways := listeners.New(objects, o.ControllerName, report.Limit(o.Limits.Listeners))

	// What a backendRef stands for, and which servers that has. The two are apart so that no route depends on a Pod.
	allBackends := backends.New(objects)
	allServers := backendservers.New(objects, allBackends)

	// What the rules of a route match, and what they do.
	allRoutes := routes.New(objects, gateways, allBackends, routes.Limits{
		RulesPerRoute: report.Limit(o.Limits.RulesPerRoute), BackendsPerRule: report.Limit(o.Limits.BackendsPerRule),
	})

	// On which listeners and host names a route is served.
	attachments := attachment.New(attachment.Input{
		Cluster: objects, Gateways: gateways, Servers: allServers, Routes: allRoutes, Controller: o.ControllerName,
		Limits: attachment.Limits{
			Routes: report.Limit(o.Limits.Routes), RoutesPerListener: report.Limit(o.Limits.RoutesPerListener), Endpoints: report.Limit(o.Limits.Endpoints),
		},
	})

	// Which policies apply where. A policy reaches only the Gateways that serve its target, so this follows the attachments.
	allPolicies := targets.New(targets.Input{
		Cluster: objects, Kinds: policyKinds, Gateways: gateways, Attachments: attachments, Controller: o.ControllerName,
	})

	// The status of policies, with the prices and clients that do not fit the models behind them and the policies above them.
	policyStatus := crosscheck.New(objects, attachments, allPolicies)

	// The models that share an alias, but not their guards.
	differingGuards := aliaspolicycheck.New(objects, attachments)

	// The rules of each host name, with their policies, by their precedence.
	allHosts := hosts.New(objects, gateways, attachments, allPolicies)

	// The Snapshots and the status.
	assembled := assembly.New(assembly.Input{
		Cluster: objects, Gateways: gateways, Backends: allBackends, Servers: allServers, Attachments: attachments,
		Policies: allPolicies, DifferingAccessPolicies: differingGuards, Hosts: allHosts, Controller: o.ControllerName,
	})
	return &Translator{cluster: objects, result: collectResult(gateways, allPolicies, policyStatus, assembled)}
}

// Translate returns the Result of r. It depends on nothing else: a new Translator returns the same.
func (t *Translator) Translate(r *Resources) *Result {
	t.cluster.Update((*objectindex.Objects)(r))
	return t.result()
}
