package validating

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

var (
	ruleVLLMProbe = newRule(Rule{
		ID: "vllm-probe", Effect: Rejects, Field: "spec.{startup,liveness,readiness}Probe.path",
		Requirement: "a probe's path must start with '/'",
		Example:     "readinessProbe: {path: health}",
		Fix:         "add the '/'",
	})
	ruleMonitoring = newRule(Rule{
		ID: "monitoring", Effect: Rejects, Field: "spec.monitoring",
		Requirement: "the path must start with '/', the interval must be a duration such as 30s, and the labels must be valid",
		Example:     "interval: 30 seconds",
		Fix:         "correct the field that the message names",
	})
	ruleStrategy = newRule(Rule{
		ID: "vllm-strategy", Effect: Rejects, Field: "spec.strategy",
		Requirement: "the strategy must be Recreate without rollingUpdate, or RollingUpdate with maxUnavailable or maxSurge above 0",
		Example:     "type: Recreate with rollingUpdate",
		Fix:         "correct the field that the message names",
	})
	ruleShmSize = newRule(Rule{
		ID: "shm-size", Effect: Rejects, Field: "spec.shmSize",
		Requirement: "the size of /dev/shm must be greater than 0",
		Example:     "shmSize: \"0\"",
		Fix:         "use a value such as 8Gi, or remove it",
	})
)

// validateVLLMPod validates the VLLMService fields that the Pod template's dry run does not cover, because the API
// server has no rule for them or they are outside the template.
func validateVLLMPod(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	var errs field.ErrorList
	if s.ShmSize != nil && s.ShmSize.Sign() <= 0 {
		errs = append(errs, ruleShmSize.invalid(spec.Child("shmSize"), s.ShmSize.String(), "use a value such as 8Gi, or remove it"))
	}
	for _, p := range []struct {
		field string
		probe *aiinfrav1alpha1.Probe
	}{
		{"startupProbe", s.StartupProbe}, {"livenessProbe", s.LivenessProbe}, {"readinessProbe", s.ReadinessProbe},
	} {
		if p.probe != nil && p.probe.Path != "" && !strings.HasPrefix(p.probe.Path, "/") {
			errs = append(errs, ruleVLLMProbe.invalid(spec.Child(p.field, "path"), p.probe.Path, "use %q", clip("/"+p.probe.Path)))
		}
	}
	errs = append(errs, validateMonitoring(s.Monitoring, spec.Child("monitoring"))...)
	return append(errs, validateStrategy(s.Strategy, spec.Child("strategy"))...)
}

// duration matches a Prometheus duration with units from hours to milliseconds.
var duration = regexp.MustCompile(`^(\d{1,6}h)?(\d{1,6}m)?(\d{1,6}s)?(\d{1,6}ms)?$`)

func validateMonitoring(m *aiinfrav1alpha1.Monitoring, path *field.Path) field.ErrorList {
	if m == nil {
		return nil
	}
	var errs field.ErrorList
	if m.Path != "" && !strings.HasPrefix(m.Path, "/") {
		errs = append(errs, ruleMonitoring.invalid(path.Child("path"), m.Path, "use %q", clip("/"+m.Path)))
	}
	if m.Interval != "" && (!duration.MatchString(m.Interval) || strings.Trim(m.Interval, "0hms") == "") {
		errs = append(errs, ruleMonitoring.invalid(path.Child("interval"), m.Interval, `use a value such as "30s"`))
	}
	for _, key := range slices.Sorted(maps.Keys(m.Labels)) {
		if len(validation.IsQualifiedName(key))+len(validation.IsValidLabelValue(m.Labels[key])) > 0 {
			errs = append(errs, ruleMonitoring.invalid(path.Child("labels").Key(clip(key)), m.Labels[key], "correct the key or the value"))
		}
	}
	return errs
}

func validateStrategy(s *appsv1.DeploymentStrategy, path *field.Path) field.ErrorList {
	if s == nil {
		return nil
	}
	rolling := path.Child("rollingUpdate")
	switch s.Type {
	case appsv1.RecreateDeploymentStrategyType:
		if s.RollingUpdate != nil {
			return field.ErrorList{ruleStrategy.invalid(path.Child("type"), string(s.Type), "remove rollingUpdate, or use type RollingUpdate")}
		}
		return nil
	case "", appsv1.RollingUpdateDeploymentStrategyType:
	default:
		return field.ErrorList{ruleStrategy.invalid(path.Child("type"), string(s.Type), "use Recreate or RollingUpdate")}
	}
	if s.RollingUpdate == nil {
		return nil
	}
	u := s.RollingUpdate
	errs := validateIntOrPercent(u.MaxUnavailable, true, rolling.Child("maxUnavailable"))
	errs = append(errs, validateIntOrPercent(u.MaxSurge, false, rolling.Child("maxSurge"))...)
	// A Deployment rounds maxUnavailable down, so 0% is 0. An unset maxSurge is not zero, because it defaults to 25%.
	if u.MaxUnavailable != nil && isZero(u.MaxUnavailable) && u.MaxSurge != nil && isZero(u.MaxSurge) {
		errs = append(errs, ruleStrategy.invalid(rolling.Child("maxUnavailable"), *u.MaxUnavailable, "increase this field or maxSurge to 1 or more"))
	}
	return errs
}
