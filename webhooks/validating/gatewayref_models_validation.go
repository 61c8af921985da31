package validating

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

var (
	ruleRefModels = newRule(Rule{
		ID: "gateway-models", Effect: Rejects, Field: "spec.gatewayRef.models",
		Requirement: "each model must be listed once, by its exact name in printable ASCII without spaces",
		Example:     "models: [qwen-*]",
		Fix:         "list the names that clients send",
	})
	ruleRefAliases = newRule(Rule{
		ID: "gateway-aliases", Effect: Rejects, Field: "spec.gatewayRef.aliases",
		Requirement: "aliases require an entry in models, follow the same rules, and count toward the limit of 64 names",
		Example:     "aliases: [chat] without models",
		Fix:         "list the engine's served model name first in models, and list every other name once",
	})
	ruleRefNamespaces = newRule(Rule{
		ID: "gateway-allowed-namespaces", Effect: Rejects, Field: "spec.gatewayRef.allowedNamespaces",
		Requirement: `each entry must be a namespace name, or "*" for all namespaces`,
		Example:     "allowedNamespaces: [team-*]",
		Fix:         "use names that kubectl get namespaces shows",
	})
	warnModelClaimed = newRule(Rule{
		ID: "model-claimed", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "another object lists the same model on this host, and the first to serve the name keeps it",
		Example:     "two ModelServings with the same host and models: [qwen]",
		Fix:         "use another name; to move a name, remove it from the other object now; to share an alias, give both objects a weight",
	})
	warnHostNotShared = newRule(Rule{
		ID: "host-not-shared", Effect: Warns, Field: "spec.gatewayRef.host",
		Requirement: "another namespace owns the host and does not allow this namespace, so this model does not receive requests",
		Example:     "models on another team's host",
		Fix:         "ask its owner to add the namespace to gatewayRef.allowedNamespaces, or use another host",
	})
	warnBodyRouting = newRule(Rule{
		ID: "gateway-body-routing", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "the Gateway might not support routing by the model name in the request body",
		Example:     "models on a third-party Gateway",
		Fix:         "set up its body-based routing, or have clients send the X-Gateway-Model-Name header",
	})
	warnAliasNotRewritten = newRule(Rule{
		ID: "gateway-aliases-not-rewritten", Effect: Warns, Field: "spec.gatewayRef.aliases",
		Requirement: "this Gateway does not rewrite request bodies, so the engine receives the alias as the model name",
		Example:     "aliases with an Istio Gateway",
		Fix:         "use Gangway's own Gateway and data plane, or configure the engine to serve the names and move them to models",
	})
)

// maxNames limits the total number of models and aliases in a gatewayRef, because they must all fit into one HTTPRoute.
const maxNames = 64

// routedNames holds the model names, aliases, traffic weight and fallback from the gatewayRef of a ModelServing or
// VLLMService, along with the model's status.host.
type routedNames struct {
	models, aliases *[]string
	weight          *int32
	fallback        string
	hostStatus      *workloadv1alpha1.HostStatus
}

func servedBy(model modelinfo.View) routedNames {
	ref := model.GatewayRef
	return routedNames{ref.Models, ref.Aliases, ref.Weight, ref.Fallback, model.Host}
}

// ownedNames returns the model names that, according to its status, the object already owns on the host in its current
// gatewayRef.
func (n routedNames) ownedNames(in route.Input) []string {
	if n.hostStatus == nil || in.Tenure.Joining {
		return nil
	}
	return n.hostStatus.Models
}

func (n routedNames) names() []string {
	return slices.Concat(ptr.Deref(n.models, nil), ptr.Deref(n.aliases, nil))
}

// field returns the field path and the validation rule for entry i of n.names(), which is either a model name or an
// alias.
func (n routedNames) field(i int, path *field.Path) (*field.Path, *Rule) {
	if models := len(ptr.Deref(n.models, nil)); i >= models {
		return path.Child("aliases").Index(i - models), ruleRefAliases
	}
	return path.Child("models").Index(i), ruleRefModels
}

func validateModels(s routedNames, path *field.Path) (errs field.ErrorList) {
	all, aliases := s.names(), ptr.Deref(s.aliases, nil)
	switch {
	case len(aliases) == 0:
	case len(aliases) == len(all):
		errs = append(errs, ruleRefAliases.required(path.Child("models"), "list the engine's served model name"))
	case len(all) > maxNames:
		errs = append(errs, ruleRefAliases.invalid(path.Child("aliases"), len(aliases), "there are %d names: remove %d", len(all), len(all)-maxNames))
	}
	for i := range limited(len(all), &errs) {
		at, rule := s.field(i, path)
		switch name := all[i]; {
		case strings.Contains(name, "*"):
			errs = append(errs, rule.invalid(at, name, "list each name, or remove models to receive the requests for all other models"))
		case !isPrintableName(name):
			errs = append(errs, rule.invalid(at, name, "use a name such as \"Qwen/Qwen3-8B\""))
		case slices.Contains(all[:i], name):
			errs = append(errs, rule.duplicate(at, name, "remove it"))
		}
	}
	return errs
}

func isPrintableName(name string) bool {
	return name != "" && !strings.ContainsFunc(name, func(r rune) bool { return r <= ' ' || r > '~' })
}

func validateAllowedNamespaces(in route.Input, path *field.Path) (errs field.ErrorList) {
	for i := range limited(len(in.AllowedNamespaces), &errs) {
		if name := in.AllowedNamespaces[i]; name != "*" && len(validation.IsDNS1123Label(name)) > 0 {
			errs = append(errs, ruleRefNamespaces.invalid(path.Child("allowedNamespaces").Index(i), name, "%s", ruleRefNamespaces.Fix))
		}
	}
	return errs
}

// claimWarnings warns about conflicts with other models whose hosts overlap with this model's host. Names that the
// model already owns do not count as conflicts.
func claimWarnings(in route.Input, s routedNames, others []route.Claim, path *field.Path) (warnings []Warning) {
	namespace, all, owned := in.Owner.Namespace, s.names(), s.ownedNames(in)
	isNew := func(name string) bool { return !slices.Contains(owned, name) }
	if len(all) == 0 && !isNew("*") || len(all) > 0 && !slices.ContainsFunc(all, isNew) {
		return nil
	}
	// A host's default model (one without gatewayRef.models) also competes with the models on a wider wildcard host,
	// because it would receive their requests.
	isWider := func(c route.Claim) bool { return slices.Contains(hostpattern.Wildcards(in.Ref.Host), c.Ref.Host) }
	competitors := slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool { return len(c.Models) > 0 && !isWider(c) })
	owners := hostOwners(in, others)
	needsPermission := slices.ContainsFunc(owners, func(owner route.Claim) bool { return !owner.Allows(namespace) })
	ask := fmt.Sprintf("ask its owner to add %q to gatewayRef.allowedNamespaces", namespace)
	if len(all) == 0 && len(competitors) > 0 {
		share := "set models"
		if needsPermission {
			share += " and " + ask
		}
		return []Warning{warnHostClaimed.warn(path.Child("host"), "%q is already used by %s: use another host or listener, or %s",
			clip(in.Ref.Host), claimants(competitors, namespace), share)}
	}
	if needsPermission {
		return []Warning{warnHostNotShared.warn(path.Child("host"), "%s, or use another host", ask)}
	}
	// Ignore namespaces that no host owner has allowed. Their names cause no conflict, and should not be revealed to
	// this namespace.
	others = slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool {
		return !slices.ContainsFunc(owners, func(owner route.Claim) bool { return owner.Allows(c.Owner.Namespace) })
	})
	own := in.Claim().Offer
	for i, name := range all {
		competitors := slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool {
			return !slices.Contains(c.Models, name) || own.Shares(c.Offer, name)
		})
		if at, _ := s.field(i, path); len(competitors) > 0 && isNew(name) {
			warnings = append(warnings, warnModelClaimed.warn(at, "%q is already listed by %s: %s", clip(name), claimants(competitors, namespace), takenNameFix(own, competitors, name)))
		}
	}
	return warnings
}

// takenNameFix returns advice for a model name that another model already lists. The advice refers to the same
// competing model that claimants names.
func takenNameFix(own sharedalias.Offer, competitors []route.Claim, name string) string {
	fix, competitor := "use another name", competitors[0]
	if i := slices.IndexFunc(competitors, func(c route.Claim) bool { return c.Owner.Namespace == own.Namespace }); i >= 0 {
		fix, competitor = fix+", or remove it there to move it here", competitors[i]
	}
	if advice := own.Advice(competitor.Offer, name); advice != "" {
		fix += "; " + advice
	}
	return fix
}

// hostOwners returns the model that owns each host that overlaps with this model's host.
func hostOwners(in route.Input, others []route.Claim) (owners []route.Claim) {
	all := slices.Clone(others)
	if !in.Owner.Created.IsZero() { // An object that is not stored yet is the newest, so it cannot be the owner.
		all = append(all, in.Claim())
	}
	seen := sets.New[string]()
	for _, other := range others {
		if common := hostpattern.Narrower(other.Ref.Host, in.Ref.Host); !seen.Has(common) {
			seen.Insert(common)
			owners = append(owners, route.HostOwner(slices.DeleteFunc(slices.Clone(all), func(c route.Claim) bool { return !hostpattern.Covers(c.Ref.Host, common) })))
		}
	}
	return owners
}

func aliasWarnings(models routedNames, s ClusterState, path *field.Path) []Warning {
	if len(ptr.Deref(models.aliases, nil)) == 0 || !s.hasForeignDataPlane() {
		return nil
	}
	return []Warning{warnAliasNotRewritten.warn(path.Child("aliases"), "%s", warnAliasNotRewritten.Fix)}
}

func bodyRoutingWarnings(in route.Input, s ClusterState, path *field.Path) []Warning {
	if len(in.Models) > 0 && runsEnvoy(s.Gateway) {
		return []Warning{warnBodyRouting.warn(path.Child("models"), "it runs Envoy: set its proxy parameter to gangway, "+
			"or have clients send the X-Gateway-Model-Name header")}
	}
	if len(in.Models) == 0 || s.Gateway == nil || s.ControllerName == names.GatewayController {
		return nil
	}
	return []Warning{warnBodyRouting.warn(path.Child("models"), "it uses the %q class: %s", clip(string(s.Gateway.Spec.GatewayClassName)), warnBodyRouting.Fix)}
}
