package modelstatus

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/plan/explain"
)

// age matches the text in a finding that says how long a Pod has been in its state. Merge ignores this text, because
// the Pods of one model are often created a second apart.
var age = regexp.MustCompile(` \(for \w+\)`)

// Merge combines findings that differ only in the object's name and age into one finding with all of the names.
func Merge(findings []explain.Finding) []explain.Finding {
	var out []explain.Finding
	index := map[string]int{}
	for _, f := range findings {
		key := age.ReplaceAllString(fmt.Sprint(f.Subject, f.State, f.Why, f.Next, f.Advice), "")
		if len(f.Names) > 0 {
			key = strings.ReplaceAll(key, f.Names[0], "NAME")
		}
		i, found := index[key]
		if !found {
			index[key] = len(out)
			out = append(out, f)
			continue
		}
		out[i].Names = slices.Concat(out[i].Names, f.Names)
	}
	return out
}

// sortFindings moves the findings about the model's healthy components (see Part) to the end. An example is a component
// that is only waiting for a rollout.
func (m *Model) sortFindings() {
	works := map[string]bool{}
	for _, part := range m.Parts {
		works[part.Kind+" "+part.Name] = part.Healthy
	}
	last := func(f explain.Finding) int {
		if len(f.Names) > 0 && works[f.Subject+" "+f.Names[0]] {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(m.Findings, func(a, b explain.Finding) int { return last(a) - last(b) })
}
