package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

var (
	rulePrefillProtocol = newRule(Rule{
		ID: "prefill-protocol", Effect: Rejects, Field: "spec.gatewayRef.prefillDecode.protocol",
		Requirement: "prefillDecode must specify the engine's protocol",
		Example:     "prefillDecode: {}",
		Fix:         "use vLLM or SGLang",
	})
	rulePrefillRoles = newRule(Rule{
		ID: "prefill-roles", Effect: Rejects, Field: "spec.gatewayRef.prefillDecode.{prefillRole,decodeRole}",
		Requirement: "prefillRole and decodeRole (prefill and decode by default) must be two different roles",
		Example:     "prefillRole: prefil",
		Fix:         "use the names that the message lists",
	})
	rulePrefillFront = newRule(Rule{
		ID: "prefill-front-role", Effect: Rejects, Field: "spec.gatewayRef.role",
		Requirement: "with prefillDecode, the role that receives traffic must be the decode role",
		Example:     "role: prefill",
		Fix:         "remove role",
	})
	rulePrefillMinPrompt = newRule(Rule{
		ID: "prefill-min-prompt", Effect: Rejects, Field: "spec.gatewayRef.prefillDecode.minPromptBytes",
		Requirement: "an SGLang decode server cannot process a prompt without a prefill server",
		Example:     "minPromptBytes with protocol: SGLang",
		Fix:         "remove minPromptBytes",
	})
	warnNoConnector = newRule(Rule{
		ID: "prefill-connector", Effect: Warns, Field: "spec.template.roles.entryTemplate",
		Requirement: "the engine's arguments do not appear to enable KV cache transfer",
		Example:     "prefillDecode with vLLM but without --kv-transfer-config",
		Fix:         "add the flag that the message names",
	})
	warnReplacedConnector = newRule(Rule{
		ID: "prefill-offloading", Effect: Warns, Field: "spec.template.roles.entryTemplate",
		Requirement: "with " + engine.VLLMOffloadFlag + ", vLLM drops the connector between prefill and decode",
		Example:     "prefillDecode with --kv-offloading-size=16",
		Fix:         "remove that flag",
	})
	warnBootstrapPort = newRule(Rule{
		ID: "prefill-bootstrap-port", Effect: Warns, Field: "spec.template.roles.entryTemplate",
		Requirement: "Gangway cannot determine the SGLang bootstrap port, so it uses the default",
		Example:     "--disaggregation-bootstrap-port=$(PORT)",
		Fix:         "write the number in the flag, or in the annotation " + engine.AnnotationBootstrapPort,
	})
	warnNoSideChannel = newRule(Rule{
		ID: "prefill-running-pods", Effect: Warns, Field: "spec.gatewayRef.prefillDecode",
		Requirement: "only new Pods receive " + engine.EnvSideChannelHost + ", and prefill Pods without it do not receive requests",
		Example:     "adding prefillDecode to a running model that has a connector",
		Fix:         "replace the Pods with kubectl gangway restart",
	})
	warnDecodeAlone = newRule(Rule{
		ID: "prefill-gateway", Effect: Warns, Field: "spec.gatewayRef.prefillDecode",
		Requirement: "prefillDecode requires Gangway's own data plane, so this Gateway sends requests only to the decode role",
		Example:     "prefillDecode with an Istio Gateway",
		Fix:         "use Gangway's own Gateway and data plane, or use a router instead of prefillDecode",
	})
)

var prefillDecodePath = field.NewPath("spec", "gatewayRef", "prefillDecode")

func validatePrefillDecode(ms *workloadv1alpha1.ModelServing) (errs field.ErrorList) {
	ref, settings, path := ms.Spec.GatewayRef, prefilldecode.Of(ms), prefillDecodePath
	if ref.PrefillDecode == nil {
		return nil
	}
	if settings.Protocol == "" {
		errs = append(errs, rulePrefillProtocol.required(path.Child("protocol"), "%s", rulePrefillProtocol.Fix))
	}
	if settings.Protocol == workloadv1alpha1.ProtocolSGLang && settings.MinPromptBytes > 0 {
		errs = append(errs, rulePrefillMinPrompt.invalid(path.Child("minPromptBytes"), settings.MinPromptBytes, "%s", rulePrefillMinPrompt.Fix))
	}
	if ref.Role != "" && ref.Role != settings.DecodeRole {
		errs = append(errs, rulePrefillFront.invalid(field.NewPath("spec", "gatewayRef", "role"), ref.Role, "remove it to use %q", clip(settings.DecodeRole)))
	}
	roles := roleNames(ms)
	for _, role := range [...]struct{ field, name string }{{"prefillRole", settings.PrefillRole}, {"decodeRole", settings.DecodeRole}} {
		if len(roles) > 0 && !slices.Contains(roles, role.name) {
			errs = append(errs, rulePrefillRoles.notFound(path.Child(role.field), role.name, "add that role, or set the field: %s", chooseRole(role.name, roles)))
		}
	}
	if settings.PrefillRole == settings.DecodeRole {
		errs = append(errs, rulePrefillRoles.invalid(path.Child("prefillRole"), settings.PrefillRole, "it is also the decode role: use another one, or remove prefillDecode"))
	}
	return errs
}

// mayTransferKVCache reports whether a role has the engine flag that enables KV cache transfer for the given phase. It
// also returns true if the role uses a configuration file, which may contain any flag.
func mayTransferKVCache(role *workloadv1alpha1.Role, protocol workloadv1alpha1.PrefillDecodeProtocol, phase engine.Phase) bool {
	return slices.ContainsFunc(role.EntryTemplate.Spec.Containers, func(c corev1.Container) bool {
		text := commandline.Text(&c)
		for flag := range text.Flags() {
			name, _, _ := strings.Cut(flag.Name, ".")
			if protocol == workloadv1alpha1.ProtocolVLLM && name == engine.VLLMConnectorFlag ||
				protocol == workloadv1alpha1.ProtocolSGLang && name == engine.SGLangModeFlag && flag.Value == string(phase) {
				return true
			}
		}
		return text.Has(engine.ConfigFlag)
	})
}

func offloadsCache(role *workloadv1alpha1.Role) bool {
	return slices.ContainsFunc(role.EntryTemplate.Spec.Containers, func(c corev1.Container) bool {
		return commandline.Text(&c).Has(engine.VLLMOffloadFlag)
	})
}

func prefillDecodeWarnings(ms *workloadv1alpha1.ModelServing, s ClusterState) (warnings []Warning) {
	settings := prefilldecode.Of(ms)
	if settings.Protocol == "" || len(validatePrefillDecode(ms)) > 0 {
		return nil
	}
	if s.hasForeignDataPlane() {
		warnings = append(warnings, warnDecodeAlone.warn(prefillDecodePath, "%s", warnDecodeAlone.Fix))
	}
	for i := range ms.Spec.Template.Roles {
		role, path := &ms.Spec.Template.Roles[i], field.NewPath("spec", "template", "roles").Index(i).Child("entryTemplate")
		needs := func(phase engine.Phase, example string) {
			if !mayTransferKVCache(role, settings.Protocol, phase) {
				warnings = append(warnings, warnNoConnector.warn(path, "add %s", example))
			}
			if offloadsCache(role) {
				warnings = append(warnings, warnReplacedConnector.warn(path, "%s", warnReplacedConnector.Fix))
			}
		}
		switch isVLLM := settings.Protocol == workloadv1alpha1.ProtocolVLLM; {
		case role.Name == settings.PrefillRole && isVLLM:
			needs(engine.Prefill, `--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}`)
		case role.Name == settings.DecodeRole && isVLLM:
			needs(engine.Decode, `--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}`)
		case role.Name == settings.DecodeRole:
			needs(engine.Decode, "--disaggregation-mode=decode")
		case role.Name == settings.PrefillRole:
			needs(engine.Prefill, "--disaggregation-mode=prefill")
			if port, unreadable := engine.BootstrapPort(&role.EntryTemplate); unreadable != "" {
				warnings = append(warnings, warnBootstrapPort.warn(path, "the default is %d, not %q: %s", port, clip(unreadable), warnBootstrapPort.Fix))
			}
		}
	}
	return warnings
}

// sideChannelWarnings warns if an update enables prefillDecode for running vLLM prefill Pods that lack the side channel
// host variable, and therefore cannot be used until they are replaced.
func sideChannelWarnings(ms, old *workloadv1alpha1.ModelServing) []Warning {
	now, before := prefilldecode.Of(ms), prefilldecode.Of(old)
	hadVariable := before.Protocol == workloadv1alpha1.ProtocolVLLM && (now.PrefillRole == before.PrefillRole || now.PrefillRole == before.DecodeRole)
	if source := engineplugin.SourceOf(ms); source != nil && source.PluginOf(now.PrefillRole) != "" {
		return nil // The engine plugin adds the variable to the template, so a rollout replaces the Pods.
	}
	running, _ := findRole(old, now.PrefillRole)
	if hadVariable || running == nil || !mayTransferKVCache(running, now.Protocol, engine.Prefill) || !engine.LacksSideChannel(ms, &running.EntryTemplate.Spec) {
		return nil
	}
	return []Warning{warnNoSideChannel.warn(prefillDecodePath, "%s", warnNoSideChannel.Fix)}
}
