// Package translate converts Gateway API resources into data plane configuration and status conditions.
//
// The translation is a pure function of Resources. It reads neither a cluster nor a clock, so equal objects give equal
// results on all replicas. A mistake in an object affects only what depends on that object.
//
// New lists the steps. To learn which policies apply to a route, read levels.go and decide.go in
// internal/policy/targets.
package translate

import (
	"github.com/gangway-serving/gangway/gateway/translate/input"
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

// policyKinds lists every kind of policy that the translator supports.
var policyKinds = []policy.Kind{
	token.Kind,
	wasmplugin.Kind,
	provider.Kind,
	backendlb.Kind,
	backendtls.Kind,
}

// Translator translates Resources incrementally: it caches parts of the last Result, and recomputes only what has
// changed. It is not safe for concurrent use.
type Translator struct {
	cluster *objectindex.Cluster
	result  func() *Result
}

// New returns a Translator. Each step is a package that reads only the results of earlier steps, and describes how to
// compute its own results from scratch. Package memo works out which results a change affects.
func New(o Options) *Translator {
	// Index the objects by name.
	objects := objectindex.New()

	// Decide which listeners of our Gateways are accepted, and how they share ports.
	gateways := listeners.New(objects, o.ControllerName, report.Limit(o.Limits.Listeners))

	// Resolve each backendRef, and find the backend's servers. These are separate steps so that routes do not depend on
	// Pods.
	allBackends := backends.New(objects)
	allServers := backendservers.New(objects, allBackends)

	// Translate the matches and actions of each route's rules.
	allRoutes := routes.New(objects, gateways, allBackends, routes.Limits{
		RulesPerRoute: report.Limit(o.Limits.RulesPerRoute), BackendsPerRule: report.Limit(o.Limits.BackendsPerRule),
	})

	// Decide on which listeners and hostnames each route is served.
	attachments := attachment.New(attachment.Input{
		Cluster: objects, Gateways: gateways, Servers: allServers, Routes: allRoutes, Controller: o.ControllerName,
		Limits: attachment.Limits{
			Routes: report.Limit(o.Limits.Routes), RoutesPerListener: report.Limit(o.Limits.RoutesPerListener), Endpoints: report.Limit(o.Limits.Endpoints),
		},
	})

	// Decide which policies apply where. This follows the attachments, because a policy reaches only the Gateways that
	// serve its target.
	allPolicies := targets.New(targets.Input{
		Cluster: objects, Kinds: policyKinds, Gateways: gateways, Attachments: attachments, Controller: o.ControllerName,
	})

	// Compute the status of policies, including prices and clients that do not match the targeted models or the
	// higher-level policies.
	policyStatus := crosscheck.New(objects, attachments, allPolicies)

	// Find the models that share an alias but have different access policies.
	differingAccessPolicies := aliaspolicycheck.New(objects, attachments)

	// Order each hostname's rules by precedence, together with their policies.
	allHosts := hosts.New(objects, gateways, attachments, allPolicies)

	// Assemble the Snapshots and the status.
	assembled := assembly.New(assembly.Input{
		Cluster: objects, Gateways: gateways, Backends: allBackends, Servers: allServers, Attachments: attachments,
		Policies: allPolicies, DifferingAccessPolicies: differingAccessPolicies, Hosts: allHosts, Controller: o.ControllerName,
	})
	return &Translator{cluster: objects, result: collectResult(gateways, allPolicies, policyStatus, assembled)}
}

// Translate returns the Result for r. The Result does not depend on earlier calls: a new Translator would return the
// same.
func (t *Translator) Translate(r *input.Resources) *Result {
	t.cluster.Update(r)
	return t.result()
}
