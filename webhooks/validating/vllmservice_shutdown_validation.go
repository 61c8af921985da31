package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

var (
	ruleShutdownArgument = newRule(Rule{
		ID: "shutdown-argument", Effect: Rejects, Field: "spec.extraArgs[]",
		Requirement: "--shutdown-timeout must be a non-negative integer number of seconds",
		Example:     "extraArgs: [--shutdown-timeout=5m]",
		Fix:         "remove the flag, and set spec.shutdownTimeoutSeconds",
	})
	warnShutdownUnknown = newRule(Rule{
		ID: "shutdown-unknown-version", Effect: Warns, Field: "spec.shutdownTimeoutSeconds",
		Requirement: "Gangway cannot determine the image's vLLM version and omits --shutdown-timeout, so terminating Pods might abort long requests",
		Example:     "image: vllm/vllm-openai:latest",
		Fix:         "set it if the image has vLLM 0.18 or later; otherwise, set gatewayRef.drainSeconds",
	})
	warnShutdownVariable = newRule(Rule{
		ID: "shutdown-variable", Effect: Warns, Field: "spec.extraArgs[]",
		Requirement: "Gangway cannot read this --shutdown-timeout value, so the Pods' grace period might be too short",
		Example:     "extraArgs: [--shutdown-timeout=$(TIMEOUT)] with envFrom",
		Fix:         "remove the flag, and set spec.shutdownTimeoutSeconds",
	})
)

func validateShutdown(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	timeout := int64(ptr.Deref(s.ShutdownTimeoutSeconds, 0))
	errs := notNegative(timeout, spec.Child("shutdownTimeoutSeconds"))
	if ref := s.GatewayRef; ref != nil {
		errs = append(errs, notNegative(int64(ptr.Deref(ref.DrainSeconds, 0)), spec.Child("gatewayRef", "drainSeconds"))...)
		errs = append(errs, validateMaxDrain(ptr.Deref(ref.MaxDrainSeconds, 0), vllmspec.DrainSeconds(s), spec.Child("gatewayRef"))...)
	}
	arg, found := vllmspec.ShutdownArgument(s)
	if !found {
		return errs
	}
	path := spec.Child("extraArgs").Index(arg.Index)
	switch seconds, valid := arg.Seconds(); {
	case !valid && !arg.HasVariable():
		errs = append(errs, ruleShutdownArgument.invalid(path, arg.Value, "%s", ruleShutdownArgument.Fix))
	case s.ShutdownTimeoutSeconds != nil && (!valid || seconds != timeout):
		errs = append(errs, ruleExtraArgs.invalid(path, engine.VLLMShutdownFlag+" "+arg.Value,
			"remove it, or change spec.shutdownTimeoutSeconds from %d", timeout))
	}
	return errs
}

func shutdownWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) []Warning {
	arg, inExtraArgs := vllmspec.ShutdownArgument(s)
	chosen := inExtraArgs || s.ShutdownTimeoutSeconds != nil || s.GatewayRef != nil && s.GatewayRef.DrainSeconds != nil
	switch support := engine.VLLMShutdownSupport(s.Image); {
	case support == engine.SupportUnknown && !chosen && s.Image != "":
		return []Warning{warnShutdownUnknown.warn(spec.Child("shutdownTimeoutSeconds"),
			"set it, for example to 120, if %q has vLLM 0.18 or later; otherwise, set gatewayRef.drainSeconds", clip(s.Image))}
	case arg.HasVariable():
		return []Warning{warnShutdownVariable.warn(spec.Child("extraArgs").Index(arg.Index), "%s", warnShutdownVariable.Fix)}
	}
	return nil
}
