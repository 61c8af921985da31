package validating

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

var (
	warnConfigOverridden = newRule(Rule{
		ID: "config-overridden", Effect: Warns, Field: "spec.extraArgs[]",
		Requirement: "Gangway's default flags override the settings in the --config file",
		Example:     "extraArgs: [--config, /etc/vllm/config.yaml] without engineArgs.omit",
		Fix:         "add their fields to spec.engineArgs.omit, and set spec.shutdownTimeoutSeconds",
	})
	warnConfigJoined = newRule(Rule{
		ID: "config-joined", Effect: Warns, Field: serverArgsFields,
		Requirement: "vLLM may ignore --config=FILE without an error",
		Example:     "extraArgs: [--config=/etc/vllm/config.yaml]",
		Fix:         "write --config and the file as two separate entries",
	})
)

// configWarnings warns about flags from Gangway that would override the settings in vLLM's --config file. Gangway
// cannot read the file itself.
func configWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, extraArgs *field.Path) []Warning {
	config, found := vllmspec.ExtraArgs(s).Last(func(name string) bool { return name == engine.ConfigFlag })
	if !found {
		return nil
	}
	path := extraArgs.Index(config.Index)
	var warnings []Warning
	var fields, flags []string
	for _, arg := range vllmspec.DefaultedArgs(&s.EngineArgs) {
		if !arg.Omitted && arg.Value == arg.Default {
			fields, flags = append(fields, string(arg.Field)), append(flags, arg.Flag+" "+arg.Value)
		}
	}
	if len(fields) > 0 {
		warnings = append(warnings, warnConfigOverridden.warn(path,
			"add %s to spec.engineArgs.omit, or vLLM receives %s", strings.Join(fields, ", "), strings.Join(flags, " ")))
	}
	_, inExtraArgs := vllmspec.ShutdownArgument(s)
	if !inExtraArgs && s.ShutdownTimeoutSeconds == nil && engine.VLLMShutdownSupport(s.Image) == engine.Supported {
		warnings = append(warnings, warnConfigOverridden.warn(path,
			"if the file sets a shutdown timeout, set spec.shutdownTimeoutSeconds to the same value, so that the grace period covers it"))
	}
	return warnings
}

func joinedConfigWarnings(s server) []Warning {
	config, found := s.Arguments().Last(func(name string) bool { return name == engine.ConfigFlag })
	if !found || s.Engine != engine.VLLM || config.Words[0] == config.Name || s.service == nil && !s.IsDirect() {
		return nil
	}
	return []Warning{warnConfigJoined.warn(s.pathOf(config), "%s", warnConfigJoined.Fix)}
}
