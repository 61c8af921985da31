package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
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
	ruleRefNamespaces = newRule(Rule{
		ID: "gateway-allowed-namespaces", Effect: Rejects, Field: "spec.gatewayRef.allowedNamespaces",
		Requirement: "each entry must be the name of a namespace, or \"*\" for all",
		Example:     "allowedNamespaces: [team-*]",
		Fix:         "use names that kubectl get namespaces shows",
	})
	warnModelClaimed = newRule(Rule{
		ID: "model-claimed", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "another object has the same model on the same host; the first on the host gets its requests",
		Example:     "two ModelServings with the same host and models: [qwen]",
		Fix:         "use another name, or change the other object",
	})
	warnHostNotShared = newRule(Rule{
		ID: "host-not-shared", Effect: Warns, Field: "spec.gatewayRef.host",
		Requirement: "the first object on the host is in another namespace and does not allow this one, which gets no requests",
		Example:     "models on the host of another team",
		Fix:         "ask its owner to add the namespace to gatewayRef.allowedNamespaces, or use another host",
	})
	warnBodyRouting = newRule(Rule{
		ID: "gateway-body-routing", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "the Gateway is not known to read the model from the body of a request",
		Example:     "models on a Gateway of another implementation",
		Fix:         "set up its body-based routing, or let clients send the header X-Gateway-Model-Name",
	})
	warnModelNotServed = newRule(Rule{
		ID: "model-not-served", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "vLLM answers 404 for a model that it does not know",
		Example:     "modelName: qwen with models: [chat]",
		Fix:         "use spec.modelName, or add the name to --served-model-name or --lora-modules in extraArgs",
	})
)

func validateModels(in route.Input, path *field.Path) (errs field.ErrorList) {
	for i := range limited(len(in.Models), &errs) {
		switch name, at := in.Models[i], path.Child("models").Index(i); {
		case strings.Contains(name, "*"):
			errs = append(errs, ruleRefModels.invalid(at, name, "list each name, or remove models to get the requests for all other models"))
		case name == "" || strings.ContainsFunc(name, func(r rune) bool { return r <= ' ' || r > '~' }):
			errs = append(errs, ruleRefModels.invalid(at, name, "use a name such as \"Qwen/Qwen3-8B\""))
		case slices.Contains(in.Models[:i], name):
			errs = append(errs, ruleRefModels.duplicate(at, name, "remove it"))
		}
	}
	for i := range limited(len(in.AllowedNamespaces), &errs) {
		if name := in.AllowedNamespaces[i]; name != "*" && len(validation.IsDNS1123Label(name)) > 0 {
			errs = append(errs, ruleRefNamespaces.invalid(path.Child("allowedNamespaces").Index(i), name, "%s", ruleRefNamespaces.Fix))
		}
	}
	return errs
}

// claimWarnings describes the conflicts with the other objects on the host.
func claimWarnings(in route.Input, others []route.Claim, path *field.Path) (warnings []Warning) {
	if len(others) == 0 {
		return nil
	}
	namespace := in.Owner.Namespace
	defaults := slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool { return len(c.Models) > 0 })
	if len(in.Models) == 0 && len(defaults) > 0 {
		return []Warning{warnHostClaimed.warn(path.Child("host"), "%q is the host of %s: use another host or listener, or set models",
			clip(in.Ref.Host), claimants(defaults, namespace))}
	}
	owner := route.HostOwner(others)
	if !in.Owner.Created.IsZero() { // An object that is not stored yet is the youngest.
		owner = route.HostOwner([]route.Claim{owner, in.Claim()})
	}
	if !owner.Allows(namespace) {
		return []Warning{warnHostNotShared.warn(path.Child("host"), "ask its owner to add %q to gatewayRef.allowedNamespaces, or use another host", namespace)}
	}
	for i, name := range in.Models {
		rivals := slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool {
			return !owner.Allows(c.Owner.Namespace) || !slices.Contains(c.Models, name)
		})
		if len(rivals) > 0 {
			warnings = append(warnings, warnModelClaimed.warn(path.Child("models").Index(i), "%q is a model of %s: use another name",
				clip(name), claimants(rivals, namespace)))
		}
	}
	return warnings
}

func bodyRoutingWarnings(in route.Input, s ClusterState, path *field.Path) []Warning {
	if len(in.Models) > 0 && runsEnvoy(s.Gateway) {
		return []Warning{warnBodyRouting.warn(path.Child("models"), "it runs Envoy: set its parameter proxy to gangway, or let clients send the header X-Gateway-Model-Name")}
	}
	if len(in.Models) == 0 || s.Gateway == nil || s.ControllerName == names.GatewayController {
		return nil
	}
	return []Warning{warnBodyRouting.warn(path.Child("models"), "it has the class %q: %s", clip(string(s.Gateway.Spec.GatewayClassName)), warnBodyRouting.Fix)}
}

// servedModelWarnings rejects nothing, because vLLM can load adapters while it runs.
func servedModelWarnings(s *aiinfrav1alpha1.VLLMServiceSpec) (warnings []Warning) {
	// vLLM looks for an adapter of any name in this directory.
	if slices.ContainsFunc(s.Env, func(e corev1.EnvVar) bool { return e.Name == "VLLM_LORA_RESOLVER_CACHE_DIR" }) {
		return nil
	}
	// An adapter is NAME=PATH, or a JSON object.
	words := strings.FieldsFunc(strings.Join(s.ExtraArgs, " "), func(r rune) bool { return strings.ContainsRune(` ="`, r) })
	for i, name := range ptr.Deref(s.GatewayRef.Models, nil) {
		if name != s.ModelName && !slices.Contains(words, name) {
			warnings = append(warnings, warnModelNotServed.warn(field.NewPath("spec", "gatewayRef", "models").Index(i),
				"use %[1]q, or add [--served-model-name, %[1]q, %[2]q] to spec.extraArgs", clip(s.ModelName), clip(name)))
		}
	}
	return warnings
}
