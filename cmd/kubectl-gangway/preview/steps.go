package preview

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/state"
)

// step is a row in the printed rollout table. It lists the Pods that are created, deleted, recreated or updated at the
// same time.
type step struct {
	groups                      []string
	created, deleted, recreated []string
	// updated are the Pods that are updated in place.
	updated []string
	reasons []string
	// serving is the number of ServingGroups that can serve requests during the step.
	serving int
	// waitsFor describes the rollout budgets and other limits that the step's deletions have to wait for.
	waitsFor []string
}

// steps converts a forecast to the rows of the rollout table. A Pod that is deleted in one forecast step and created in
// the next appears in a single row, as recreated. If inPairs is true (see rollsOutPairs), the deletion of a prefill
// server that only waits for its decode servers to drain appears in the same row as those servers.
func steps(f *forecast.Forecast, inPairs bool) []*step {
	var all []*step
	for _, s := range f.Steps {
		next := &step{groups: s.Groups, serving: s.Serving, waitsFor: s.WaitsFor}
		for _, w := range s.Writes {
			if w.Kind != "Pod" || w.Verb == action.Update && w.Reason != action.ReasonInPlace {
				continue
			}
			switch w.Verb {
			case action.Create:
				next.created = append(next.created, w.Name)
			case action.Update:
				next.updated = append(next.updated, w.Name)
			default:
				next.deleted = append(next.deleted, w.Name)
			}
			if !slices.Contains(next.reasons, w.Reason) {
				next.reasons = append(next.reasons, w.Reason)
			}
		}
		if len(all) > 0 {
			last := all[len(all)-1]
			isStarting := len(next.created) > 0
			last.recreate(next)
			if inPairs && isStarting && len(next.created) == 0 && len(next.waitsFor) == 0 {
				last.join(next)
			}
		}
		if len(next.created)+len(next.deleted)+len(next.updated) > 0 {
			all = append(all, next)
		}
	}
	return all
}

// recreate moves the Pod creations of the next step into s, and marks them as recreations. It does nothing unless s
// deletes all of those Pods.
func (s *step) recreate(next *step) {
	if len(next.created) == 0 || slices.ContainsFunc(next.created, func(name string) bool { return !slices.Contains(s.deleted, name) }) {
		return
	}
	s.recreated = append(s.recreated, next.created...)
	s.deleted = slices.DeleteFunc(s.deleted, func(name string) bool { return slices.Contains(next.created, name) })
	next.created = nil
	next.reasons = slices.DeleteFunc(next.reasons, func(reason string) bool { return reason == "Create" })
}

// join moves the Pod deletions of the next step into s, because the Pods of s are still starting when those deletions
// happen. It does nothing if the next step affects ServingGroups that s does not.
func (s *step) join(next *step) {
	if slices.ContainsFunc(next.groups, func(g string) bool { return !slices.Contains(s.groups, g) }) {
		return
	}
	s.deleted, next.deleted = append(s.deleted, next.deleted...), nil
	s.serving = min(s.serving, next.serving)
}

// rollsOutPairs reports whether a model uses prefill-decode disaggregation, and its roles wait for each other during a
// rollout.
func rollsOutPairs(s state.Snapshot, now time.Time) bool {
	if prefilldecode.Of(s.ModelServing).Protocol == "" {
		return false
	}
	return meta.FindStatusCondition(plan.Compute(s, now).Status.Conditions, workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked) != nil
}

// pods summarizes what happens to the step's Pods, as in "4 recreated, 2 deleted".
func (s *step) pods() string {
	return counts(len(s.created), len(s.recreated), len(s.updated), len(s.deleted), 0)
}

func counts(created, recreated, updated, deleted, kept int) string {
	var parts []string
	for _, part := range []struct {
		n    int
		text string
	}{{created, "created"}, {recreated, "recreated"}, {updated, "updated in place"}, {deleted, "deleted"}, {kept, "kept"}} {
		if part.n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", part.n, part.text))
		}
	}
	return strings.Join(parts, ", ")
}

// otherWrites summarizes a forecast's writes for the model's route, and the number of adopted objects. If no Pods
// change, it also counts the updated PodGroups.
func otherWrites(f *forecast.Forecast, podsChange bool) string {
	var all []string
	podGroups, adopted := map[string]bool{}, 0
	for _, s := range f.Steps {
		for _, w := range s.Writes {
			switch {
			case strings.HasPrefix(w.Reason, "Route"):
				all = append(all, fmt.Sprintf("%s %s %sd", w.Kind, w.Name, strings.ToLower(string(w.Verb))))
			case w.Reason == action.ReasonAdopt:
				adopted++
			case w.Kind == "PodGroup" && w.Verb == action.Update:
				podGroups[w.Name] = true
			}
		}
	}
	if adopted > 0 {
		all = append(all, fmt.Sprintf("%d adopted", adopted))
	}
	if n := len(podGroups); n > 0 && !podsChange {
		all = append(all, words.Count(n, "PodGroup")+" updated")
	}
	return strings.Join(all, ", ")
}
