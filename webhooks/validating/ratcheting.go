package validating

import (
	"fmt"
	"regexp"
	"strconv"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// pathNormalizer replaces the list indexes in a field path with item names, so that an error keeps its path when
// another item is inserted before it.
type pathNormalizer func(path string) string

// ratchet splits the errors of an updated object into new errors and errors that the old object also has, and returns
// the latter as warnings. Two errors are equal if they have the same rule, path, value and message. A message contains
// all values that its rule compares, so changing any of them makes the error count as new.
func ratchet(errs, oldErrs field.ErrorList, normalize, normalizeOld pathNormalizer) (field.ErrorList, []Warning) {
	known := map[string]int{}
	for _, err := range oldErrs {
		known[errorKey(err, normalizeOld)]++
	}
	var added, kept field.ErrorList
	for _, err := range errs {
		if key := errorKey(err, normalize); known[key] > 0 {
			known[key]--
			kept = append(kept, err)
			continue
		}
		added = append(added, err)
	}
	return added, asWarnings(kept)
}

const acceptedAsUnchanged = " (accepted, since the update does not change it)"

func asWarnings(errs field.ErrorList) []Warning {
	var warnings []Warning
	for _, err := range errs {
		warnings = append(warnings, Warning{
			Rule:    err.Origin,
			Field:   err.Field,
			Message: err.ErrorBody() + acceptedAsUnchanged,
		})
	}
	return warnings
}

func errorKey(err *field.Error, normalize pathNormalizer) string {
	if err.Origin == ruleEvictionRole.ID {
		return err.Origin + err.Field // Ignore the message, which lists the other roles and may change with them.
	}
	if err.Origin == ruleReplacementNameLength.ID {
		return err.Origin // The message has the highest ordinals, but a model that lacks the space must still be able to scale.
	}
	if err.Origin == ruleCoordinationRole.ID {
		return fmt.Sprint(err.Origin, err.BadValue) // This message also lists the other roles.
	}
	detail := err.Detail
	if err.Origin == ruleEngineNodes.ID || err.Origin == ruleEngineRanks.ID || err.Origin == ruleEngineGPUs.ID {
		detail = layoutAdvice.ReplaceAllString(detail, "")
	}
	return fmt.Sprintf("%s\x00%s\x00%v\x00%s\x00%s",
		err.Origin, normalize(err.Field), err.BadValue, err.Type, roleIndex.ReplaceAllString(detail, "roles[]"))
}

// These phrases begin the advice in an error about the engine's ranks or GPUs. A field.Error has no separate field for
// advice, so the messages and layoutAdvice share these constants.
const (
	adviceSetWorkers = "set workerReplicas"
	adviceLower      = ", or lower the "
	adviceAddFlag    = ": add a flag such as"
)

// layoutAdvice matches the advice at the end of an error about the engine's ranks or GPUs. errorKey ignores the advice,
// because an edit to unrelated fields can change it without changing the error.
var layoutAdvice = regexp.MustCompile(`(, (or )?` + regexp.QuoteMeta(adviceSetWorkers) +
	`|` + regexp.QuoteMeta(adviceLower) + `|` + regexp.QuoteMeta(adviceAddFlag) + `).*`)

var (
	roleIndex      = regexp.MustCompile(`roles\[\d+\]`)
	rolePrefix     = regexp.MustCompile(`^spec\.template\.roles\[(\d+)\]`)
	containerIndex = regexp.MustCompile(`^(.*\.(entryTemplate|workerTemplate)\.spec\.(containers|initContainers))\[(\d+)\]`)
)

// modelServingPath returns a pathNormalizer that replaces the role and container indexes in a field path with their
// names in ms.
func modelServingPath(ms *workloadv1alpha1.ModelServing) pathNormalizer {
	return func(path string) string {
		m := rolePrefix.FindStringSubmatchIndex(path)
		if m == nil {
			return path
		}
		i, err := strconv.Atoi(path[m[2]:m[3]])
		if err != nil || i >= len(ms.Spec.Template.Roles) {
			return path
		}
		role := &ms.Spec.Template.Roles[i]
		return "spec.template.roles[" + role.Name + "]" + containerPath(role, path[m[1]:])
	}
}

// containerPath replaces the container index in a field path with the container's name.
func containerPath(role *workloadv1alpha1.Role, path string) string {
	m := containerIndex.FindStringSubmatch(path)
	if m == nil {
		return path
	}
	template := &role.EntryTemplate
	if m[2] == "workerTemplate" {
		template = role.WorkerTemplate
	}
	i, err := strconv.Atoi(m[4])
	if err != nil || template == nil {
		return path
	}
	containers := template.Spec.Containers
	if m[3] == "initContainers" {
		containers = template.Spec.InitContainers
	}
	if i >= len(containers) {
		return path
	}
	return m[1] + "[" + containers[i].Name + "]" + path[len(m[0]):]
}
