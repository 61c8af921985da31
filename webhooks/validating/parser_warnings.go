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

// roleParserWarnings warns if an update removes a role's tool-calling or parser flags. It compares each role with the
// old role of the same name. A new role that receives the requests is compared with the role that received them before.
// The engine plugins must already have expanded both models.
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

// parserWarnings warns if an edit removes a server's tool-calling or parser flags. The server would still pass its
// probes, but would no longer do what its clients expect.
func parserWarnings(now, before *engine.Server, args *field.Path) []Warning {
	dropped := now.DroppedParserFlags(before)
	if len(dropped) == 0 {
		return nil
	}
	return []Warning{warnParserDropped.warn(args, "keep %s", words.Join(dropped))}
}
