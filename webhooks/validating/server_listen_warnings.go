package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
)

var (
	warnLocalhost = newRule(Rule{
		ID: "engine-localhost", Effect: Warns, Field: serverArgsFields,
		Requirement: "the engine accepts connections only from its own Pod, so requests and probes cannot reach it",
		Example:     "args: [--host=127.0.0.1], or SGLang without --host or its plugin",
		Fix:         "pass --host=0.0.0.0",
	})
	warnOtherPort = newRule(Rule{
		ID: "engine-other-port", Effect: Warns, Field: serverArgsFields,
		Requirement: "requests go to a port that the engine does not listen on",
		Example:     "args: [--port=9000] with containerPort: 8000",
		Fix:         "pass the port that the message names",
	})
	warnModelNotServed = newRule(Rule{
		ID: "model-not-served", Effect: Warns, Field: "spec.gatewayRef.models",
		Requirement: "vLLM returns 404 for model names that it does not serve",
		Example:     "modelName: qwen with models: [chat]",
		Fix:         "use the name of the model and list other names in aliases, or add the name to --served-model-name or --lora-modules",
	})
)

// listenWarnings warns if requests cannot reach a server, because it listens only on localhost or on the wrong port. It
// skips headless workers, which do not accept requests.
func listenWarnings(s server) []Warning {
	port := s.ListenPort()
	mayHaveProxy := s.hasSidecar() && (port == 0 || port != s.requestPort || s.IsPortOfSidecar(port))
	switch flag := s.LocalFlag(); {
	case s.IsHeadless, s.Engine == nil, mayHaveProxy:
		return nil
	case flag != "":
		return []Warning{warnLocalhost.warn(s.argsPath, "replace %s with --host=0.0.0.0", flag)}
	case s.ListensLocally() && !s.hasPlugin: // For a role with an engine plugin, another warning lists the flags that the plugin cannot add.
		return []Warning{warnLocalhost.warn(s.argsPath, "this is the default for %s: %s", s.Engine.Name, warnLocalhost.Fix)}
	case port > 0 && s.requestPort > 0 && port != s.requestPort && s.service == nil: // In a VLLMService, a --port that contradicts spec.port is already an error.
		return []Warning{warnOtherPort.warn(s.argsPath, "it listens on %d: pass --port=%d", port, s.requestPort)}
	default:
		return nil
	}
}

// servedModelWarnings warns if a server would reject a model name that is listed in gatewayRef.models.
func servedModelWarnings(servers []server) (warnings []Warning) {
	isReported := map[string]bool{}
	for _, s := range servers {
		served, flags := s.NamesAt(s.requestPort), "the arguments of role "+clip(s.Role)
		if s.service != nil {
			flags = "spec.extraArgs"
		}
		for i, name := range s.models {
			if served.Refuses(name) && !isReported[name] && len(warnings) < maxErrors {
				isReported[name] = true
				warnings = append(warnings, warnModelNotServed.warn(field.NewPath("spec", "gatewayRef", "models").Index(i),
					"use %[1]q with aliases: [%[2]q], or add [--served-model-name, %[1]q, %[2]q] to %[3]s", clip(served.Base[0]), clip(name), flags))
			}
		}
	}
	return warnings
}
