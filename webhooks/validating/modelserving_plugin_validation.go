package validating

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/suggest"
)

var (
	rulePlugin = newRule(Rule{
		ID: "plugin", Effect: Rejects, Field: "spec.plugins[].{config,scope.target}",
		Requirement: "must be a value that the plugin supports",
		Example:     "config: {env: {LEVEL: 1}}",
		Fix:         "use the form that the message shows",
	})
	warnPlugins = newRule(Rule{
		ID: "plugins", Effect: Warns, Field: "spec.plugins[]",
		Requirement: "Gangway ignores unknown plugins, settings and roles",
		Example:     "plugins: [{name: gang}]",
		Fix:         "correct the name, or make the plugin's changes in the templates",
	})
)

func validatePlugins(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	for i := range limited(len(ms.Spec.Plugins), &errs) {
		if p := ms.Spec.Plugins[i]; plugins.IsKnown(p) {
			errs = append(errs, rulePlugin.adopt(plugins.Validate(p, path.Index(i)))...)
		}
	}
	return errs
}

func pluginWarnings(ms *workloadv1alpha1.ModelServing, path *field.Path) []Warning {
	var warnings []Warning
	for i, p := range ms.Spec.Plugins {
		at := path.Index(i)
		if !plugins.IsKnown(p) {
			warnings = append(warnings, warnPlugins.warn(at, "%s", choosePlugin(p.Name)))
			continue
		}
		for j, role := range ptr.Deref(p.Scope, workloadv1alpha1.PluginScope{}).Roles {
			if r, _ := findRole(ms, role); r == nil && len(warnings) < maxErrors {
				warnings = append(warnings, warnPlugins.warn(at.Child("scope", "roles").Index(j), "%s", chooseRole(role, roleNames(ms))))
			}
		}
		if unknown := unknownSettings(p); len(unknown) > 0 {
			warnings = append(warnings, warnPlugins.warn(at.Child("config"), "correct or remove %s", quotedList(unknown)))
		}
	}
	return warnings
}

// choosePlugin returns advice for a plugin with an unknown name or type.
func choosePlugin(name string) string {
	remedies := fmt.Sprintf("remove %q and make its changes in the templates, "+
		"or use type BuiltIn with one of %s", clip(name), quotedList(plugins.Names()))
	// Require the same first letter. Typos seldom change it, and a user who writes "gang" does not mean "sglang".
	if best, ok := suggest.Name(name, plugins.Names()); ok && best != name && strings.HasPrefix(strings.ToLower(name), best[:1]) {
		return fmt.Sprintf("did you mean %q? If not, %s", best, remedies)
	}
	return remedies
}

func unknownSettings(p workloadv1alpha1.PluginSpec) []string {
	var settings map[string]json.RawMessage
	if p.Config == nil || json.Unmarshal(p.Config.Raw, &settings) != nil {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(settings)), func(key string) bool {
		return p.Name == plugins.PodTweaks && (key == "runtimeClassName" || key == "annotations" || key == "env")
	})
}
