package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

var (
	warnKeyBypassed = newRule(Rule{
		ID: "engine-key-bypassed", Effect: Warns, Field: "spec.gatewayRef.paths",
		Requirement: "vLLM's API key does not protect /invocations and some other inference paths",
		Example:     "--api-key or VLLM_API_KEY without paths",
		Fix:         "set paths: [/v1]",
	})
	warnOperatorPaths = newRule(Rule{
		ID: "operator-paths", Effect: Warns, Field: "spec.gatewayRef.paths",
		Requirement: "the engine exposes administrative paths, and only Gangway's own data plane blocks the known ones",
		Example:     "VLLM_SERVER_DEV_MODE=1 or VLLM_ALLOW_RUNTIME_LORA_UPDATING=true without paths",
		Fix:         "list the paths that clients need, such as [/v1/chat/completions, /v1/models]",
	})
	warnDefaultOutranks = newRule(Rule{
		ID: "default-with-paths", Effect: Warns, Field: "spec.gatewayRef.paths",
		Requirement: "third-party Gateways prefer the longest path, so a host's default model can capture requests for its other models",
		Example:     "paths without models on a shared host",
		Fix:         "set models, or give the other objects on the host the same paths",
	})
	warnTransferParams = newRule(Rule{
		ID: "gateway-transfer-params", Effect: Warns, Field: "spec.gatewayRef.transferParams",
		Requirement: "this Gateway does not rewrite request bodies, so clients' transfer parameters reach the engine",
		Example:     "transferParams: Remove with an Istio Gateway",
		Fix:         "use Gangway's own Gateway and data plane, or remove the parameters in your own Gateway",
	})
)

// exposure holds the settings that determine which of an engine's HTTP paths clients can reach through the Gateway.
type exposure struct {
	paths                            *[]string
	hasModels, removesTransferParams bool
	// servers are the containers of the Pods that receive requests.
	servers []corev1.Container
}

func (e exposure) warnings(s ClusterState) (warnings []Warning) {
	path := field.NewPath("spec", "gatewayRef")
	otherController := s.ControllerName != "" && s.ControllerName != names.GatewayController
	foreign := s.hasForeignDataPlane()
	if e.removesTransferParams && foreign {
		warnings = append(warnings, warnTransferParams.warn(path.Child("transferParams"), "%s", warnTransferParams.Fix))
	}
	path = path.Child("paths")
	add := func(cause, effect string) {
		warnings = append(warnings, warnOperatorPaths.warn(path, "%s %s: %s", cause, effect, warnOperatorPaths.Fix))
	}
	if e.turnsOn(engine.VLLMRuntimeAdapters) && (e.paths == nil || foreign && e.coversAdapterPaths()) {
		add(engine.VLLMRuntimeAdapters, "lets clients load and unload adapters under /v1")
	}
	if setting := e.openPrefix(); setting != "" {
		add(setting, "serves them under a prefix, where the data plane does not recognize them")
	}
	if e.paths != nil {
		if otherController && e.outranksModels(s.Claims) {
			warnings = append(warnings, warnDefaultOutranks.warn(path, "%s", warnDefaultOutranks.Fix))
		}
		return warnings
	}
	if e.turnsOn(engine.VLLMDevelopmentMode) {
		add(engine.VLLMDevelopmentMode, "lets clients stop the engine and call its workers")
	}
	if e.hasVLLMKey() {
		warnings = append(warnings, warnKeyBypassed.warn(path, "%s", warnKeyBypassed.Fix))
	}
	return warnings
}

func (e exposure) outranksModels(others []route.Claim) bool {
	isNarrowDefault := !e.hasModels && !slices.Contains(*e.paths, routerules.AllPaths)
	return isNarrowDefault && slices.ContainsFunc(others, func(c route.Claim) bool { return len(c.Models) > 0 })
}

// coversAdapterPaths reports whether the /v1 prefix exposes vLLM's endpoints for loading LoRA adapters, although the
// user did not explicitly list them.
func (e exposure) coversAdapterPaths() bool {
	asked := slices.Contains(*e.paths, routerules.AllPaths) || slices.Contains(*e.paths, "/v1/load_lora_adapter")
	return !asked && (slices.Contains(*e.paths, "/v1") || slices.Contains(*e.paths, "/v1/"))
}

// openPrefix returns the name of a flag or environment variable that moves the engine's endpoints under a path prefix
// that the route forwards entirely. It returns "" if there is none.
func (e exposure) openPrefix() string {
	for i := range e.servers {
		text := commandline.Text(&e.servers[i])
		for _, known := range engine.All() {
			flag, found := text.Last(func(name string) bool { return slices.Contains(known.PrefixFlag, name) })
			if found && e.forwardsAllBelow(flag.Value) {
				return flag.Name
			}
			if prefix := text.Variable(known.PrefixVariable); prefix != "" && e.forwardsAllBelow(prefix) {
				return known.PrefixVariable
			}
		}
	}
	return ""
}

// forwardsAllBelow reports whether the route forwards every path under prefix. It ignores the entry "/", with which the
// user deliberately exposes the engine's administrative endpoints.
func (e exposure) forwardsAllBelow(prefix string) bool {
	return e.paths == nil || slices.ContainsFunc(*e.paths, func(listed string) bool {
		return listed != routerules.AllPaths && strings.HasPrefix(prefix+"/", strings.TrimSuffix(listed, "/")+"/")
	})
}

// hasVLLMKey reports whether a container sets vLLM's API key. It ignores SGLang and llama.cpp, which have the same
// --api-key flag but protect all their inference endpoints with it.
func (e exposure) hasVLLMKey() bool {
	return slices.ContainsFunc(e.servers, func(c corev1.Container) bool {
		text := commandline.Text(&c)
		return text.Variable(engine.VLLMKey) != "" || text.Has("--api-key") && !engine.SGLang.IsMentionedBy(&c) && !engine.LlamaCpp.IsMentionedBy(&c)
	})
}

func (e exposure) turnsOn(name string) bool {
	return slices.ContainsFunc(e.servers, func(c corev1.Container) bool { return engine.TurnsOn(&c, name) })
}
