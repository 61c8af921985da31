package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

var warnParserDropped = newRule(Rule{
	ID: "edit-drops-parser", Effect: Warns, Field: "args, spec.extraArgs",
	Requirement: "the edit removes a tool-calling or parser flag, so tool requests can fail or responses can contain raw markup",
	Example:     "omitting --tool-call-parser=hermes when changing the image",
	Fix:         "keep the flag",
})

// roleParserWarnings compares each role with the role that had its name. A new role that takes requests is compared with the
// role that took them before. Plugins have completed both models.
func roleParserWarnings(ms, old *workloadv1alpha1.ModelServing) (warnings []Warning) {
	model, oldModel := engine.ModelOf(ms), engine.ModelOf(old)
	for i := range model.Roles[:min(len(model.Roles), maxErrors)] {
		role := &model.Roles[i]
		before, _ := findRole(old, role.Name)
		if before == nil && role.Name == engine.RequestRole(ms) {
			before, _ = findRole(old, engine.RequestRole(old))
		}
		if before == nil {
			continue
		}
		entry := model.Entry(role)
		containers := field.NewPath("spec", "template", "roles").Index(i).Child("entryTemplate", "spec", "containers")
		warnings = append(warnings, parserWarnings(entry, oldModel.Entry(before), containers.Index(entry.Index).Child("args"))...)
	}
	return warnings
}

// parserWarnings warns of a server that would pass its probes, and no longer do what its clients ask for.
func parserWarnings(now, before *engine.Server, args *field.Path) []Warning {
	dropped := now.DroppedParserFlags(before)
	if len(dropped) == 0 {
		return nil
	}
	return []Warning{warnParserDropped.warn(args, "keep %s", words.Join(dropped))}
}
