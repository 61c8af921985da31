package validating

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/route"
)

const engineArgsField = "*Template.spec.containers[].args"

var (
	ruleOneEngine = newRule(Rule{
		ID: "engine-plugins", Effect: Rejects, Field: "spec.plugins[].name",
		Requirement: "a role cannot use both the vllm and sglang plugins",
		Example:     "plugins: [{name: vllm}, {name: sglang}]",
		Fix:         "remove one, or give each its own scope.roles",
	})
	ruleEngineContainer = newRule(Rule{
		ID: "engine-container", Effect: Rejects, Field: "*Template.spec.containers",
		Requirement: "each role in an engine plugin's scope must have one container that runs that engine",
		Example:     "plugins: [{name: vllm}] with a router role",
		Fix:         "name the container after the plugin, or list only the other roles in scope.roles",
	})
	ruleEngineModel = newRule(Rule{
		ID: "engine-model", Effect: Rejects, Field: engineArgsField,
		Requirement: "the engine requires a model",
		Example:     "plugins: [{name: vllm}] without weights or args",
		Fix:         "set spec.weights, or make the model's name or path the first argument",
	})
	ruleEngineProtocol = newRule(Rule{
		ID: "engine-protocol", Effect: Rejects, Field: "spec.gatewayRef.prefillDecode.protocol",
		Requirement: "the protocol must match the engine in both roles",
		Example:     "protocol: SGLang with the vllm plugin",
		Fix:         "change the protocol or the plugin",
	})
	ruleEngineName = newRule(Rule{
		ID: "engine-served-name", Effect: Rejects, Field: "spec.gatewayRef.models[]",
		Requirement: "a served model name cannot start with '-' or, in SGLang, contain ':'",
		Example:     `models: ["qwen:8b"] with the sglang plugin`,
		Fix:         "use another name, and move this one to gatewayRef.aliases",
	})
	warnEngineNames = newRule(Rule{
		ID: "engine-one-name", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "SGLang accepts only one served model name, so the plugin passes only the first",
		Example:     "models: [qwen, chat] with the sglang plugin",
		Fix:         "move the others to gatewayRef.aliases",
	})
	warnEngineFlags = newRule(Rule{
		ID: "engine-flags-withheld", Effect: Warns, Field: engineArgsField,
		Requirement: "the plugin does not edit scripts or override --config files",
		Example:     `command: [sh, -c, "vllm serve /model"] with workerReplicas: 1`,
		Fix:         "pass the arguments that the message lists",
	})
	warnEnginePort = newRule(Rule{
		ID: "engine-port", Effect: Warns, Field: "spec.gatewayRef.port",
		Requirement: "requests go to the Pod's first port, which is not the engine's port",
		Example:     "a sidecar with a port, listed before the engine",
		Fix:         "set the port that should receive the requests",
	})
	warnEnginePortTaken = newRule(Rule{
		ID: "engine-port-taken", Effect: Warns, Field: engineArgsField,
		Requirement: "the engine cannot listen on a port that another container uses",
		Example:     "a proxy on port 8000 alongside vLLM without --port",
		Fix:         "use --port to give the engine another port",
	})
	warnEngineProbe = newRule(Rule{
		ID: "engine-probe", Effect: Warns, Field: "*Template.spec.containers[].readinessProbe",
		Requirement: "the plugin cannot find a port to probe, so the Pod can become Ready before the model loads",
		Example:     "args: [--host=127.0.0.1]",
		Fix:         "add a readinessProbe",
	})
	warnEngineBackend = newRule(Rule{
		ID: "engine-transfer-backend", Effect: Warns, Field: engineArgsField,
		Requirement: "SGLang prefill and decode roles must use the same transfer backend",
		Example:     "only the prefill role requests rdma/ib",
		Fix:         "set " + engine.TransferBackendFlag + " in both roles",
	})
	warnEngineRDMA = newRule(Rule{
		ID: "engine-rdma-unused", Effect: Warns, Field: engineArgsField,
		Requirement: "the KV cache might be transferred over TCP even if the Pod supports RDMA",
		Example:     "a privileged SGLang Pod with hostNetwork",
		Fix:         "choose the network as the message says",
	})
)

// engineRole is a role, as the user wrote it, to which the vllm or sglang plugin applies.
type engineRole struct {
	*workloadv1alpha1.Role
	index  int
	path   *field.Path
	plugin string
	// entry and worker describe the engine in the role's entry and worker Pods. Each is nil if the plugin did not find
	// the engine's container, and worker is also nil if the role has no workers.
	entry, worker *engineplugin.Server
}

func engineRoles(ms *workloadv1alpha1.ModelServing) (roles []engineRole) {
	source := engineplugin.SourceOf(ms)
	if source == nil {
		return nil
	}
	for i := range source.Roles {
		role := &source.Roles[i]
		if plugin := source.PluginOf(role.Name); plugin != "" {
			entry, worker := source.Servers(role)
			roles = append(roles, engineRole{role, i, field.NewPath("spec", "template", "roles").Index(i), plugin, entry, worker})
		}
	}
	return roles
}

// derivesWorkers reports whether the plugin derives the role's worker template from its entry template.
func (r engineRole) derivesWorkers() bool { return r.worker != nil && r.WorkerTemplate == nil }

// writtenServers returns the role's servers whose templates the user wrote: the entry, and the worker unless its
// template is derived.
func (r engineRole) writtenServers() []*engineplugin.Server {
	if r.worker == nil || r.WorkerTemplate == nil {
		return []*engineplugin.Server{r.entry}
	}
	return []*engineplugin.Server{r.entry, r.worker}
}

// containerPath returns the field path of the container that defines a server. For a derived worker, that container is
// in the entry template.
func (r engineRole) containerPath(s *engineplugin.Server) *field.Path {
	template := "entryTemplate"
	if s.IsWorker && r.WorkerTemplate != nil {
		template = "workerTemplate"
	}
	return r.path.Child(template, "spec", "containers").Index(s.Index)
}

// inDerivedTemplate returns a function that reports whether a field path is inside a worker template that a plugin
// derives from the entry template. Problems in a derived template are reported for the entry template instead, where
// the user can fix them.
func inDerivedTemplate(ms *workloadv1alpha1.ModelServing) func(path string) bool {
	var prefixes []string
	for _, r := range engineRoles(ms) {
		if r.WorkerTemplate == nil {
			prefixes = append(prefixes, r.path.Child("workerTemplate").String())
		}
	}
	return func(path string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
	}
}

// withoutPluginRepeats drops the warnings about derived worker templates, and about KV cache connectors that an engine
// plugin did not add. The rules in this file already explain why the plugin did not add the connector.
func withoutPluginRepeats(ms *workloadv1alpha1.ModelServing, warnings []Warning) []Warning {
	roles, isDerived := engineRoles(ms), inDerivedTemplate(ms)
	return slices.DeleteFunc(warnings, func(w Warning) bool {
		hasPlugin := slices.ContainsFunc(roles, func(r engineRole) bool { return strings.HasPrefix(w.Field, r.path.String()) })
		return isDerived(w.Field) || hasPlugin && w.Rule == warnNoConnector.ID
	})
}

func validateEngines(ms *workloadv1alpha1.ModelServing, state ClusterState) (errs field.ErrorList) {
	roles := engineRoles(ms)
	for i := range limited(len(roles), &errs) {
		for _, err := range validateEngineRole(ms, roles[i], state) {
			// Several roles can report the same error for a field outside the roles, so keep only the first.
			if !slices.ContainsFunc(errs, func(e *field.Error) bool { return e.Field == err.Field && e.Origin == err.Origin }) {
				errs = append(errs, err)
			}
		}
	}
	return errs
}

func validateEngineRole(ms *workloadv1alpha1.ModelServing, r engineRole, state ClusterState) (errs field.ErrorList) {
	for i, p := range ms.Spec.Plugins {
		if plugins.IsEngine(p) && p.Name != r.plugin && plugins.Applies(p, r.Name, true) {
			return field.ErrorList{ruleOneEngine.invalid(field.NewPath("spec", "plugins").Index(i).Child("name"), p.Name,
				"role %q already has %s: %s", clip(r.Name), r.plugin, ruleOneEngine.Fix)}
		}
	}
	switch {
	case r.entry == nil:
		return field.ErrorList{noEngineContainer(r, &r.EntryTemplate, "entryTemplate")}
	case r.worker == nil && r.WorkerReplicas > 0:
		return field.ErrorList{noEngineContainer(r, r.WorkerTemplate, "workerTemplate")}
	}
	errs = validateEngineRoute(engine.RouteOf(ms), r)
	for _, s := range r.writtenServers() {
		if s.LacksModel() {
			errs = append(errs, ruleEngineModel.required(r.containerPath(s).Child("args"), "%s", ruleEngineModel.Fix))
		}
	}
	return append(errs, validateLayout(r, roleLayout{ms: ms, index: r.index, state: state})...)
}

// validateEngineRoute checks the gatewayRef settings that a role's engine plugin uses: the prefill/decode protocol and
// the served model names.
func validateEngineRoute(ref engine.Route, r engineRole) (errs field.ErrorList) {
	isPrefillOrDecode := ref.Protocol != "" && (r.Name == ref.PrefillRole || r.Name == ref.DecodeRole)
	if isPrefillOrDecode && ref.Protocol != string(r.entry.Engine.Protocol) {
		errs = append(errs, ruleEngineProtocol.invalid(prefillDecodePath.Child("protocol"), ref.Protocol,
			"role %q uses the %s plugin: use %s, or change the plugin", clip(r.Name), r.plugin, r.entry.Engine.Protocol))
	}
	for i, name := range r.entry.ServedNames() {
		isRefused := strings.HasPrefix(name, "-") || r.plugin == plugins.SGLang && i == 0 && strings.Contains(name, ":")
		if at := slices.Index(ref.Models, name); isRefused && at >= 0 {
			errs = append(errs, ruleEngineName.invalid(field.NewPath("spec", "gatewayRef", "models").Index(at), name, "%s", ruleEngineName.Fix))
		}
	}
	return errs
}

func noEngineContainer(r engineRole, template *workloadv1alpha1.PodTemplateSpec, name string) *field.Error {
	var containers []string
	fix := fmt.Sprintf("if role %q runs %s, give its container that name; if not,", clip(r.Name), r.plugin)
	for i := range template.Spec.Containers {
		c := &template.Spec.Containers[i]
		containers = append(containers, c.Name)
		if other := engine.Named(r.plugin).OtherServer(c); other != "" {
			fix = fmt.Sprintf("role %q runs %s instead of %s: change the plugins, or", clip(r.Name), other, r.plugin)
		}
	}
	return ruleEngineContainer.invalid(r.path.Child(name, "spec", "containers"), strings.Join(containers, ", "),
		"%s list only the other roles in the plugin's scope.roles", fix)
}

func engineWarnings(ms *workloadv1alpha1.ModelServing) (warnings []Warning) {
	roles := slices.DeleteFunc(engineRoles(ms), func(r engineRole) bool { return r.entry == nil })
	for _, r := range roles {
		warnings = slices.Concat(warnings, withheldFlagWarnings(r), enginePortWarnings(ms, r))
		if unused := r.entry.UnusedRDMA(); unused != "" {
			warnings = append(warnings, warnEngineRDMA.warn(r.containerPath(r.entry).Child("args"), "%s", unused))
		}
	}
	if slices.ContainsFunc(roles, func(r engineRole) bool { return r.plugin == plugins.SGLang && len(r.entry.ServedNames()) > 1 }) {
		warnings = append(warnings, warnEngineNames.warn(field.NewPath("spec", "gatewayRef", "models"), "%s", warnEngineNames.Fix))
	}
	return append(warnings, transferBackendWarnings(roles)...)
}

func withheldFlagWarnings(r engineRole) (warnings []Warning) {
	for _, s := range r.writtenServers() {
		withheld := strings.Join(s.Withheld(), " ")
		if r.derivesWorkers() && slices.Contains(r.worker.Withheld(), "--headless") {
			withheld = strings.TrimSpace(withheld + " --headless (workers only)")
		}
		if withheld != "" {
			warnings = append(warnings, warnEngineFlags.warn(r.containerPath(s).Child("args"), "pass %s", clipDetail(withheld)))
		}
	}
	return warnings
}

func enginePortWarnings(ms *workloadv1alpha1.ModelServing, r engineRole) []Warning {
	port := r.entry.Port()
	if port == 0 && r.entry.Container().ReadinessProbe == nil {
		return []Warning{warnEngineProbe.warn(r.containerPath(r.entry).Child("readinessProbe"), "%s", warnEngineProbe.Fix)}
	}
	if port > 0 && r.entry.IsPortOfSidecar(port) {
		return []Warning{warnEnginePortTaken.warn(r.containerPath(r.entry).Child("args"), "both use %d: %s", port, warnEnginePortTaken.Fix)}
	}
	ref := ms.Spec.GatewayRef
	if port == 0 || ref == nil || ref.Port != nil {
		return nil
	}
	backend := route.ForModelServing(ms).Backend
	if !r.entry.TakesRequests || backend.Port == port {
		return nil
	}
	return []Warning{warnEnginePort.warn(field.NewPath("spec", "gatewayRef", "port"), "set it to %d for the engine, "+
		"or to %d if that port belongs to a proxy", port, backend.Port)}
}

func transferBackendWarnings(roles []engineRole) []Warning {
	pair := slices.DeleteFunc(slices.Clone(roles), func(r engineRole) bool {
		return r.entry.TransferBackend() == "" || r.entry.TransferBackend() == commandline.Unreadable
	})
	if len(pair) != 2 || pair[0].entry.TransferBackend() == pair[1].entry.TransferBackend() {
		return nil
	}
	has := func(r engineRole) string {
		return fmt.Sprintf("%s uses %q", clip(r.Name), clip(r.entry.TransferBackend()))
	}
	return []Warning{warnEngineBackend.warn(pair[1].containerPath(pair[1].entry).Child("args"), "%s and %s: %s", has(pair[0]), has(pair[1]), warnEngineBackend.Fix)}
}
