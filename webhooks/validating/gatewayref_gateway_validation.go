package validating

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/route"
)

var (
	ruleListenerProtocol = newRule(Rule{
		ID: "listener-protocol", Effect: Rejects, Field: "spec.gatewayRef.sectionName",
		Requirement: "the listener's protocol must be HTTP or HTTPS",
		Example:     "sectionName of a TCP listener",
		Fix:         "use an HTTP or HTTPS listener of the Gateway",
	})
	ruleListenerAdmits = newRule(Rule{
		ID: "listener-admits", Effect: Rejects, Field: "spec.gatewayRef.sectionName",
		Requirement: "the listener's allowedRoutes must allow HTTPRoutes from this namespace",
		Example:     "a Gateway in another namespace with the default allowedRoutes",
		Fix:         "allow the namespace in allowedRoutes, add the labels of its selector to the namespace, or use another listener",
	})
	ruleListenerHost = newRule(Rule{
		ID: "listener-host", Effect: Rejects, Field: "spec.gatewayRef.host",
		Requirement: "the host must match the listener's hostname",
		Example:     "host: llm.other.com on a listener with hostname *.example.com",
		Fix:         "use a host that matches, or another listener",
	})
	ruleGatewayRequired = newRule(Rule{
		ID: "gateway-required", Effect: Rejects, Field: "spec.gatewayRef",
		Requirement: "with --require-gateway, the Gateway and its listener must exist",
		Example:     "gatewayRef to a Gateway that does not exist yet",
		Fix:         "create the Gateway first, or correct the name",
	})
	warnGatewayMissing = newRule(Rule{
		ID: "gateway-missing", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "the Gateway or its listener does not exist",
		Example:     "gatewayRef to a Gateway that is created later",
		Fix:         "create the Gateway, or correct the name; Gangway then creates the HTTPRoute",
	})
	warnGatewayAPI = newRule(Rule{
		ID: "gateway-api-not-installed", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "the Gateway API is not installed, so Gangway cannot create an HTTPRoute",
		Example:     "gatewayRef on a cluster without the Gateway API",
		Fix:         "install the Gateway API; Gangway then creates the HTTPRoute",
	})
	warnGatewayUnchecked = newRule(Rule{
		ID: "gateway-unchecked", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "Gangway could not read the Gateway in time to validate the reference",
		Example:     "gatewayRef while the manager is starting",
		Fix:         "check the object's RouteReady condition",
	})
	warnHostClaimed = newRule(Rule{
		ID: "host-claimed", Effect: Warns, Field: "spec.gatewayRef.host",
		Requirement: "another object uses the same host and listener, and the first to claim the host receives the traffic",
		Example:     "two ModelServings with the same host or overlapping wildcards",
		Fix:         "use another host or listener, or share the host with gatewayRef.models",
	})
)

func modelServingGateway(ms *workloadv1alpha1.ModelServing, s ClusterState) (field.ErrorList, []Warning) {
	ref := ms.Spec.GatewayRef
	if ref == nil {
		return nil, nil
	}
	in := route.ForModelServing(ms)
	errs, warnings := validateGateway(modelinfo.Of(ms), in, s)
	exposed := exposure{paths: ref.Paths, hasModels: len(in.Models) > 0, removesTransferParams: ref.TransferParams == workloadv1alpha1.TransferParamsRemove}
	if role, _ := findRole(ms, engine.RequestRole(ms)); role != nil {
		exposed.servers = role.EntryTemplate.Spec.Containers
	}
	return errs, slices.Concat(warnings, gatewayRefListWarnings(ref.Paths, ref.Models, ref.Aliases), exposed.warnings(s), prefillDecodeWarnings(ms, s),
		corsWarnings(ref.CORS), parameterWarnings(ref), unreachedRanksWarnings(s, modelServingServers(ms)...))
}

func vllmServiceGateway(v *aiinfrav1alpha1.VLLMService, s ClusterState) (field.ErrorList, []Warning) {
	ref := v.Spec.GatewayRef
	if ref == nil {
		return nil, nil
	}
	in := route.ForVLLMService(v)
	errs, warnings := validateGateway(modelinfo.Of(v), in, s)
	exposed := exposure{
		paths: ref.Paths, hasModels: len(in.Models) > 0, removesTransferParams: ref.TransferParams == aiinfrav1alpha1.TransferParamsRemove,
		servers: []corev1.Container{{Command: v.Spec.Command, Args: v.Spec.ExtraArgs, Env: v.Spec.Env}},
	}
	return errs, slices.Concat(warnings, gatewayRefListWarnings(ref.Paths, ref.Models, ref.Aliases), exposed.warnings(s),
		corsWarnings(modelinfo.Of(v).GatewayRef.CORS), parameterWarnings(modelinfo.Of(v).GatewayRef), unreachedRanksWarnings(s, vllmServer(&v.Spec)))
}

// validateGateway validates a model's gatewayRef against the Gateway that it names and the other models on its host. It
// skips these checks if validateRef finds errors in the reference's own fields.
func validateGateway(model modelinfo.View, in route.Input, s ClusterState) (field.ErrorList, []Warning) {
	ref, models := model.GatewayRef, servedBy(model)
	path := field.NewPath("spec", "gatewayRef")
	switch s.GatewayAPI {
	case Absent:
		return nil, []Warning{warnGatewayAPI.warn(path, "install it: Gangway then creates the HTTPRoute")}
	case Unknown:
		return nil, []Warning{warnGatewayUnchecked.warn(path, "check the object's RouteReady condition")}
	}
	if len(validateRef(ref, path)) > 0 {
		return nil, nil
	}
	conflicts := append(claimWarnings(in, models, s.Claims, path), choiceWarnings(in, models, s.Claims, path)...)
	if s.GatewayHidden {
		return nil, conflicts
	}
	r := route.Resolve(*in.Ref, s.Gateway, in.Owner.Namespace, s.NamespaceLabels)
	errs, warnings := validateResolution(r, ref, s, path)
	if len(errs) == 0 {
		warnings = slices.Concat(warnings, conflicts, bodyRoutingWarnings(in, s, path), aliasWarnings(models, s, path),
			ignoredChoiceWarnings(models, s, path), timeoutWarnings(in, s, path), scaleToZeroWarnings(in, s, path),
			ignoredParametersWarnings(ref, s, path.Child("requestParameters")))
	}
	return errs, warnings
}

func validateResolution(r route.Resolution, ref *workloadv1alpha1.GatewayReference, s ClusterState, path *field.Path) (field.ErrorList, []Warning) {
	section, host := path.Child("sectionName"), path.Child("host")
	switch r.Reason {
	case route.GatewayNotFound:
		return missingGateway(r, s, path.Child("name"), ref.Name)
	case route.ListenerNotFound:
		return missingGateway(r, s, section, ref.SectionName)
	case route.ListenerProtocolNotHTTP:
		return field.ErrorList{ruleListenerProtocol.invalid(section, ref.SectionName,
			"%s; use an HTTP or HTTPS listener of the Gateway", clipDetail(r.Message))}, nil
	case route.NotAllowedByListener:
		errs := field.ErrorList{ruleListenerAdmits.invalid(section, ref.SectionName,
			"%s; allow it in the Gateway, or use another listener", clipDetail(r.Message))}
		return append(errs, validateHostname(r, ref.Host, host)...), nil
	case route.HostnameMismatch:
		return validateHostname(r, ref.Host, host), nil
	default:
		return nil, nil
	}
}

func missingGateway(r route.Resolution, s ClusterState, path *field.Path, value string) (field.ErrorList, []Warning) {
	if s.RequireGateway {
		return field.ErrorList{ruleGatewayRequired.notFound(path, value, "%s", clipDetail(r.Message))}, nil
	}
	return nil, []Warning{warnGatewayMissing.warn(path, "%s; Gangway creates the HTTPRoute as soon as it exists", clipDetail(r.Message))}
}

// validateHostname checks that the model's host matches the listener's hostname. It also runs if the listener does not
// allow the route, so that the response contains both errors.
func validateHostname(r route.Resolution, host string, path *field.Path) field.ErrorList {
	if r.Listener == nil || r.Listener.Hostname == nil {
		return nil
	}
	hostname := string(*r.Listener.Hostname)
	if hostpattern.Overlap(hostname, host) {
		return nil
	}
	return field.ErrorList{ruleListenerHost.invalid(path, host,
		"listener %q has hostname %s: use a host that matches, or another listener", clip(string(r.Listener.Name)), describeHosts(hostname))}
}

func describeHosts(hostname string) string {
	if len(hostname) > 2 && hostname[0] == '*' {
		return fmt.Sprintf("%q (names that end with %q)", clip(hostname), clip(hostname[1:]))
	}
	return fmt.Sprintf("%q", clip(hostname))
}

// claimants names, for use in a message, one of the models that use the same host. It does not name a model in another
// namespace, which the requester may not be allowed to read.
func claimants(claims []route.Claim, namespace string) string {
	for _, c := range claims {
		if c.Owner.Namespace == namespace {
			return fmt.Sprintf("%s %q", c.Owner.Kind, clip(c.Owner.Name))
		}
	}
	return "an object in another namespace"
}
