package validating

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

var (
	ruleRefName = newRule(Rule{
		ID: "gateway-name", Effect: Rejects, Field: "spec.gatewayRef.{name,namespace}",
		Requirement: "the Gateway's name is required and must be a DNS-1123 subdomain, and its optional namespace must be a DNS-1123 label",
		Example:     "gatewayRef without name",
		Fix:         "use a name that kubectl get gateways -A shows",
	})
	ruleRefSection = newRule(Rule{
		ID: "gateway-section", Effect: Rejects, Field: "spec.gatewayRef.sectionName",
		Requirement: "sectionName must be the name of a Gateway listener (a DNS-1123 subdomain)",
		Example:     "gatewayRef without sectionName",
		Fix:         "use the name of a listener from the Gateway's spec.listeners",
	})
	ruleRefHost = newRule(Rule{
		ID: "gateway-host", Effect: Rejects, Field: "spec.gatewayRef.host",
		Requirement: `host must be a lowercase DNS name, optionally starting with "*."`,
		Example:     "host: https://llm.example.com:443",
		Fix:         "use the name that the message suggests",
	})
	ruleRefRole = newRule(Rule{
		ID: "gateway-role", Effect: Rejects, Field: "spec.gatewayRef.role",
		Requirement: "role must specify the role whose entry Pods receive traffic",
		Example:     "role: prefil",
		Fix:         "use the name that the message suggests, or remove the field to use the first role",
	})
	ruleRefPort = newRule(Rule{
		ID: "gateway-port", Effect: Rejects, Field: "spec.gatewayRef.port",
		Requirement: "port must be a container port in the role's entry template",
		Example:     "port: 9000 with containerPort: 8000",
		Fix:         "use one of the ports that the message lists, or add the containerPort",
	})
)

func validateRef(ref *workloadv1alpha1.GatewayReference, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	switch {
	case ref.Name == "":
		errs = append(errs, ruleRefName.required(path.Child("name"), "use a name that kubectl get gateways -A shows"))
	case len(validation.IsDNS1123Subdomain(ref.Name)) > 0:
		errs = append(errs, ruleRefName.invalid(path.Child("name"), ref.Name, "%s", gatewayNameFix(ref.Name)))
	}
	if ref.Namespace != "" && len(validation.IsDNS1123Label(ref.Namespace)) > 0 {
		errs = append(errs, ruleRefName.invalid(path.Child("namespace"), ref.Namespace, "use lowercase letters, digits and '-', "+
			"or remove it to use the object's namespace"))
	}
	switch {
	case ref.SectionName == "":
		errs = append(errs, ruleRefSection.required(path.Child("sectionName"), "use the name of a listener from the Gateway's spec.listeners"))
	case len(validation.IsDNS1123Subdomain(ref.SectionName)) > 0:
		errs = append(errs, ruleRefSection.invalid(path.Child("sectionName"), ref.SectionName, "use lowercase letters, digits, '-' and '.'"))
	}
	if ref.Host == "" {
		return append(errs, ruleRefHost.required(path.Child("host"), `add the model's hostname, for example "llm.example.com"`))
	}
	if fix := hostFix(ref.Host); fix != "" {
		errs = append(errs, ruleRefHost.invalid(path.Child("host"), ref.Host, "%s", fix))
	}
	return errs
}

// gatewayNameFix returns advice for an invalid Gateway name. It recognizes NAMESPACE/NAME, because kubectl gangway
// prints Gateways in that form.
func gatewayNameFix(written string) string {
	namespace, name, hasSlash := strings.Cut(written, "/")
	switch {
	case !hasSlash:
		return "use lowercase letters, digits, '-' and '.'"
	case len(validation.IsDNS1123Label(namespace)) == 0 && isObjectName(name):
		return fmt.Sprintf("set name to %q and namespace to %q", clip(name), namespace)
	default:
		return "use only the Gateway's name, and put its namespace in the namespace field"
	}
}

// validateCommonRef validates the gatewayRef fields that ModelServing and VLLMService have in common.
func validateCommonRef(model modelinfo.View, path *field.Path) field.ErrorList {
	in, _ := route.For(model.Object)
	ref, models := model.GatewayRef, servedBy(model)
	return slices.Concat(validateRef(ref, path), validateModels(models, path), validateAllowedNamespaces(in, path),
		validateTimeouts(in.Timeouts, path.Child("timeouts")), validatePaths(ref.Paths, len(in.Models), path.Child("paths")),
		validateScaleToZero(ref.ScaleToZero, path.Child("scaleToZero")), validateFallback(models, path.Child("fallback")),
		validateParameters(ref, models, path.Child("requestParameters")),
		validateCORS(ref.CORS, path.Child("cors")))
}

// hostFix returns advice on how to correct a host that is not a valid DNS name, or "" if the host is valid.
func hostFix(host string) string {
	bare := host
	if _, rest, ok := strings.Cut(bare, "://"); ok {
		bare = rest
	}
	bare, _, _ = strings.Cut(bare, "/")
	if h, port, err := net.SplitHostPort(bare); err == nil {
		if _, err := strconv.Atoi(port); err == nil || port == "" {
			bare = h
		}
	}
	bare = strings.Trim(bare, "[]")
	if _, err := netip.ParseAddr(bare); err == nil {
		return "an IP address is not supported: use a DNS name, for example \"llm.example.com\""
	}
	bare = strings.TrimSuffix(strings.ToLower(bare), ".")
	switch {
	case isHost(host):
		return ""
	case isHost(bare):
		return "use " + strconv.Quote(clip(bare)) + unsupportedPart(host)
	case strings.Contains(strings.TrimPrefix(bare, "*."), "*"):
		return "\"*\" is supported only as the complete first label, as in \"*.example.com\""
	case len(bare) > validation.DNS1123SubdomainMaxLength:
		return "remove " + characters(len(bare)-validation.DNS1123SubdomainMaxLength) + ": the maximum is 253"
	default:
		return "use labels of a-z, 0-9 and '-', each at most 63 characters long, separated by '.', for example \"llm.example.com\""
	}
}

// unsupportedPart explains why the scheme, path or port in host must be removed. It returns "" if host has none of
// them.
func unsupportedPart(host string) string {
	switch {
	case strings.Contains(host, "://"):
		return ": the listener's protocol defines the scheme"
	case strings.Contains(host, "/"):
		return ": a host cannot contain a path"
	case strings.Contains(host, ":"):
		return ": the listener defines the port"
	default:
		return ""
	}
}

// isHost reports whether host is a valid hostname for an HTTPRoute.
func isHost(host string) bool {
	name := strings.TrimPrefix(host, "*.")
	if len(validation.IsDNS1123Subdomain(name)) > 0 || len(host) > validation.DNS1123SubdomainMaxLength {
		return false
	}
	if _, err := netip.ParseAddr(name); err == nil {
		return false
	}
	for label := range strings.SplitSeq(name, ".") {
		if len(label) > validation.DNS1123LabelMaxLength {
			return false
		}
	}
	return true
}

// validateRefTarget validates the role and the port to which a gatewayRef sends traffic.
func validateRefTarget(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	ref := ms.Spec.GatewayRef
	roles := roleNames(ms)
	if len(roles) == 0 {
		return nil // validateRoles reports this error.
	}
	name := engine.RequestRole(ms)
	role, i := findRole(ms, name)
	if role == nil && ref.PrefillDecode != nil {
		return nil // validatePrefillDecode reports this error.
	}
	if role == nil {
		return field.ErrorList{ruleRefRole.notFound(path.Child("role"), name, "remove it to use %q, or correct it: %s", clip(roles[0]), chooseRole(name, roles))}
	}
	if ref.Port == nil {
		return nil
	}
	exposed := exposedPorts(&role.EntryTemplate.Spec)
	switch {
	case len(validation.IsValidPortNum(int(*ref.Port))) > 0:
		return field.ErrorList{ruleRefPort.invalid(path.Child("port"), *ref.Port, "use a number from 1 to 65535")}
	case len(exposed) == 0 && *ref.Port != names.DefaultPort:
		return field.ErrorList{ruleRefPort.invalid(path.Child("port"), *ref.Port,
			"role %q does not list any ports: add containerPort %d to spec.template.roles[%d].entryTemplate", clip(role.Name), *ref.Port, i)}
	case len(exposed) > 0 && !slices.Contains(exposed, *ref.Port):
		return field.ErrorList{ruleRefPort.invalid(path.Child("port"), *ref.Port,
			"role %q exposes %s: use one of them, or add containerPort %d to spec.template.roles[%d].entryTemplate",
			clip(role.Name), portList(exposed), *ref.Port, i)}
	}
	return nil
}

// exposedPorts returns the TCP ports of the containers and sidecars.
func exposedPorts(spec *corev1.PodSpec) []int32 {
	var ports []int32
	seen := sets.New[int32]()
	add := func(c *corev1.Container) {
		for _, p := range c.Ports {
			if (p.Protocol == "" || p.Protocol == corev1.ProtocolTCP) && !seen.Has(p.ContainerPort) {
				seen.Insert(p.ContainerPort)
				ports = append(ports, p.ContainerPort)
			}
		}
	}
	for i := range spec.Containers {
		add(&spec.Containers[i])
	}
	for i := range spec.InitContainers {
		if p := spec.InitContainers[i].RestartPolicy; p != nil && *p == corev1.ContainerRestartPolicyAlways {
			add(&spec.InitContainers[i])
		}
	}
	return ports
}

func portList(ports []int32) string {
	var numbers []string
	for _, p := range ports[:min(len(ports), maxListed)] {
		numbers = append(numbers, strconv.Itoa(int(p)))
	}
	return words.AndMore(strings.Join(numbers, ", "), len(ports)-maxListed)
}
