// Package plugins validates and interprets a ModelServing's spec.plugins, for the admission webhooks and the planner.
package plugins

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The names of the built-in plugins.
const (
	VLLM            = "vllm"
	SGLang          = "sglang"
	HeadlessService = "headless-service"
	LWSLabels       = "lws-standard-labels"
	PodTweaks       = "demo-pod-tweaks"
)

// Names returns the names of all built-in plugins.
func Names() []string { return []string{VLLM, SGLang, HeadlessService, LWSLabels, PodTweaks} }

// Values of scope.target.
const (
	targetAll    = "All"
	targetEntry  = "Entry"
	targetWorker = "Worker"
)

// Tweaks is the configuration of the PodTweaks plugin.
type Tweaks struct {
	RuntimeClassName string            `json:"runtimeClassName,omitempty"`
	Annotations      map[string]string `json:"annotations,omitempty"`
	Env              []corev1.EnvVar   `json:"env,omitempty"`
}

// TweaksOf decodes the configuration of a PodTweaks plugin.
func TweaksOf(p workloadv1alpha1.PluginSpec) (t Tweaks, err error) {
	if p.Config != nil && len(p.Config.Raw) > 0 {
		err = json.Unmarshal(p.Config.Raw, &t)
	}
	return t, err
}

// IsKnown reports whether p is one of Gangway's built-in plugins.
func IsKnown(p workloadv1alpha1.PluginSpec) bool {
	return slices.Contains(Names(), p.Name) && (p.Type == "" || p.Type == "BuiltIn")
}

// IsEngine reports whether p is an engine plugin (vLLM or SGLang), which package engineplugin implements. Engine
// plugins complete the templates before a revision stores them, whereas the other plugins modify each Pod that is
// created from a revision.
func IsEngine(p workloadv1alpha1.PluginSpec) bool {
	return (p.Name == VLLM || p.Name == SGLang) && IsKnown(p)
}

// Engines returns the valid engine plugins (vLLM or SGLang) in the list, in canonical form.
func Engines(all []workloadv1alpha1.PluginSpec) (engines []workloadv1alpha1.PluginSpec) {
	for _, p := range all {
		if IsEngine(p) && len(Validate(p, nil)) == 0 {
			engines = append(engines, canonical(p))
		}
	}
	return engines
}

// Validate returns the errors that prevent a known plugin from being applied. Each error's detail says how to fix it.
func Validate(p workloadv1alpha1.PluginSpec, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	switch target, at := scopeOf(p).Target, path.Child("scope", "target"); {
	case target == "":
	case p.Name == HeadlessService:
		errs = append(errs, field.Invalid(at, target, "use All, since all Pods of a role replica share the Service"))
	case IsEngine(p):
		errs = append(errs, field.Invalid(at, target, "use All, since the entry Pod and its workers form one server"))
	case target != targetEntry && target != targetWorker:
		errs = append(errs, field.Invalid(at, target, "use All, Entry or Worker"))
	}
	if p.Name != PodTweaks {
		return errs
	}
	config := path.Child("config")
	t, err := TweaksOf(p)
	if err != nil {
		return append(errs, field.Invalid(config, string(p.Config.Raw),
			`use the form {runtimeClassName: nvidia, annotations: {team: chat}, env: [{name: LEVEL, value: "1"}]}, with numbers in quotes`))
	}
	if name := t.RuntimeClassName; name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
		errs = append(errs, field.Invalid(config.Child("runtimeClassName"), name, "use the name of a RuntimeClass"))
	}
	for _, key := range slices.Sorted(maps.Keys(t.Annotations)) {
		if len(validation.IsQualifiedName(strings.ToLower(key))) > 0 {
			errs = append(errs, field.Invalid(config.Child("annotations"), key, "use a key such as example.com/team"))
		}
	}
	for i, v := range t.Env {
		if len(validation.IsRelaxedEnvVarName(v.Name)) > 0 || v.Value != "" && v.ValueFrom != nil {
			errs = append(errs, field.Invalid(config.Child("env").Index(i), v.Name, "use a name without '=', and either value or valueFrom"))
		}
	}
	return errs
}

// Effective returns the known and valid plugins that modify each Pod, in canonical form. It excludes engine plugins.
func Effective(all []workloadv1alpha1.PluginSpec) []workloadv1alpha1.PluginSpec {
	var effective []workloadv1alpha1.PluginSpec
	for _, p := range all {
		if IsKnown(p) && !IsEngine(p) && len(Validate(p, nil)) == 0 {
			effective = append(effective, canonical(p))
		}
	}
	return effective
}

// canonical returns the normalized form of a valid plugin. This form is hashed, so it must never change.
func canonical(p workloadv1alpha1.PluginSpec) workloadv1alpha1.PluginSpec {
	out := workloadv1alpha1.PluginSpec{Name: p.Name}
	if scope := scopeOf(p); scope.Target != "" || len(scope.Roles) > 0 {
		scope.Roles = slices.Compact(slices.Sorted(slices.Values(scope.Roles)))
		out.Scope = &scope
	}
	if p.Name == PodTweaks {
		// Validate has already decoded the config, so neither step can fail.
		t, _ := TweaksOf(p)
		raw, _ := json.Marshal(t)
		out.Config = &apiextensionsv1.JSON{Raw: raw}
	}
	return out
}

// OfRole returns the plugins that apply to a role, with the role names removed from their scopes.
func OfRole(all []workloadv1alpha1.PluginSpec, role string) []workloadv1alpha1.PluginSpec {
	var own []workloadv1alpha1.PluginSpec
	for _, p := range all {
		if Applies(p, role, true) || Applies(p, role, false) {
			p.Scope = &workloadv1alpha1.PluginScope{Target: scopeOf(p).Target}
			own = append(own, p)
		}
	}
	return own
}

// Applies reports whether a plugin's scope includes a role's entry Pods (if entry is true) or its worker Pods (if entry
// is false).
func Applies(p workloadv1alpha1.PluginSpec, role string, entry bool) bool {
	scope := scopeOf(p)
	return (len(scope.Roles) == 0 || slices.Contains(scope.Roles, role)) && (scope.Target == "" || entry == (scope.Target == targetEntry))
}

func scopeOf(p workloadv1alpha1.PluginSpec) workloadv1alpha1.PluginScope {
	scope := ptr.Deref(p.Scope, workloadv1alpha1.PluginScope{})
	if scope.Target == targetAll {
		scope.Target = ""
	}
	return scope
}
