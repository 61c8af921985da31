package admin

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func (p parents) addPolicies(objects *input.Resources, result *translate.Result) {
	all := slices.Clone(objects.Policies)
	for _, o := range objects.BackendTLSPolicies {
		all = append(all, o)
	}
	for _, o := range all {
		kind, fields := policies.Read(o)
		key := types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetName()}
		policy := adminapi.Policy{Kind: kind.Name, Name: key.String()}
		if fields.Self {
			policy.Targets = []string{kind.Name + "/" + policy.Name}
		}
		for _, t := range fields.Targets {
			policy.Targets = append(policy.Targets, path.Join(reference(t.Kind, nil, key.Namespace, t.Name), string(ptr.Deref(t.SectionName, ""))))
		}
		problems := map[*gateway][]string{}
		// unserved collects the conditions of the policy's targets that do not belong to any Gateway.
		var unserved []metav1.Condition
		for _, status := range result.Policies[translate.PolicyName{Kind: kind.Name, NamespacedName: key}] {
			if g := p.find(key.Namespace, status.AncestorRef); g != nil {
				problems[g] = appendProblems(problems[g], status.Conditions)
			} else {
				unserved = append(unserved, status.Conditions...)
			}
		}
		if len(problems) == 0 && len(unserved) > 0 && !fields.Self {
			// If a target's name is misspelled, any Gateway that serves the namespace could be missing its access
			// policy, so show the policy on all of them.
			for _, g := range p {
				if g.namespaces.Has(key.Namespace) {
					problems[g] = nil
				}
			}
		}
		for g := range problems {
			policy.Gateway, policy.Problems = g.name, appendProblems(problems[g], unserved)
			g.policies = append(g.policies, policy)
		}
	}
	for _, g := range p {
		slices.SortFunc(g.policies, func(a, b adminapi.Policy) int {
			return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
		})
	}
}

// addPolicies adds the policies that apply to the request. First come the policies whose filters are on the route, in
// filter order. They are followed by all other policies that target an object on the request's path: backend policies,
// and policies that are not in effect.
func (e *explanation) addPolicies(object *route, source *ir.Route) {
	if object == nil || e.Listener == nil {
		return
	}
	left := slices.Clone(e.gateway.policies)
	take := func(applies func(adminapi.Policy) bool) {
		for _, p := range left {
			if applies(p) {
				e.Policies = append(e.Policies, p)
			}
		}
		left = slices.DeleteFunc(left, applies)
	}
	for _, f := range source.Filters {
		take(func(p adminapi.Policy) bool { return p.Kind+"/"+p.Name == f.Policy })
	}
	for _, target := range e.targets(object) {
		take(func(p adminapi.Policy) bool { return slices.Contains(p.Targets, target) })
	}
}

// addAllowedClients adds to the result what happens to other clients if the route is restricted by allowedClients. This
// is needed because an explanation is not for any particular client.
func (e *explanation) addAllowedClients(source *ir.Route) {
	outcome := "receive status 404"
	if len(e.AliasMembers) > 1 {
		outcome = "are routed to another model of the alias that allows them"
	}
	for _, f := range source.Filters {
		if f.Name == tokenpolicy.AllowedClientsFilter && source.Closed == "" {
			e.Result += "; clients that are not in the allowedClients of " + strings.Replace(f.Policy, "/", " ", 1) + " " + outcome
		}
	}
}

// targets returns the objects that the request passes through, in the format of adminapi.Policy.Targets.
func (e *explanation) targets(object *route) []string {
	parent, own := "Gateway/"+e.Gateway, object.Kind+"/"+object.Name
	if set := e.Listener.ListenerSet; set != "" {
		parent = "ListenerSet/" + set
	}
	targets := []string{"Gateway/" + e.Gateway, parent, parent + "/" + e.Listener.Name, own, own + "/" + object.rules[e.Route.Rule]}
	for _, b := range e.Backends {
		targets = append(targets, e.gateway.backendTargets(b.Name)...)
	}
	return targets
}

// backendTargets returns the policy targets for a backend named KIND/NAMESPACE/NAME/PORT: the backend's object and, for
// a Service, also its port and the model that owns it.
func (g *gateway) backendTargets(backend string) []string {
	parts := strings.Split(backend, "/")
	if len(parts) < 4 {
		return []string{backend}
	}
	targets := []string{path.Join(parts[:3]...)}
	for _, s := range g.objects.Services {
		if parts[0] != "Service" || s.Namespace != parts[1] || s.Name != parts[2] {
			continue
		}
		for _, port := range s.Spec.Ports {
			if strconv.Itoa(int(port.Port)) == parts[3] {
				targets = append(targets, targets[0]+"/"+port.Name)
			}
		}
		if model := modelinfo.ControllerOf(s); model.IsModel() {
			targets = append(targets, model.Key())
		}
	}
	return targets
}
