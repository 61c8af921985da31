// Package forecasttest helps tests to check a forecast against what the controllers really did.
package forecasttest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// Observed describes what really happened after a change to a ModelServing.
type Observed struct {
	// Before and After are the Pods before the change and in the final state.
	Before, After []*corev1.Pod
	// Statuses are all versions of the status that the controllers wrote for the new spec, oldest first.
	Statuses []workloadv1alpha1.ModelServingStatus
}

type summary struct {
	Created, Recreated, Deleted, Kept []string
	Ready                             bool
	// Final is the final status without its conditions, group records and rollout resume time, which depend on timing.
	Final workloadv1alpha1.ModelServingStatus
}

// Compare describes the first difference between a forecast and what happened, followed by the forecast's steps. It
// returns "" if they agree. Having more available ServingGroups than predicted does not count as a difference.
func Compare(f forecast.Forecast, o Observed) string {
	problem := compare(f, o)
	if problem == "" {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s\nforecast:\n", problem)
	for _, s := range f.Steps {
		fmt.Fprintf(&b, "  %d available after %s\n", s.Available, s)
	}
	return b.String()
}

func compare(f forecast.Forecast, o Observed) string {
	if len(o.Statuses) == 0 {
		return "the controllers wrote no status"
	}
	final := o.Statuses[len(o.Statuses)-1]
	want := summary{slices.Clone(f.Created), slices.Clone(f.Recreated), slices.Clone(f.Deleted), slices.Clone(f.Kept), isReady(f.Final), f.Final}
	got := summary{[]string{}, []string{}, []string{}, []string{}, isReady(final), final}
	want.Final.Conditions, got.Final.Conditions = nil, nil
	want.Final.Groups, got.Final.Groups = nil, nil
	want.Final.RolloutResumeTime, got.Final.RolloutResumeTime = nil, nil
	old := map[string]types.UID{}
	for _, p := range o.Before {
		old[p.Name] = p.UID
	}
	for _, p := range o.After {
		switch old[p.Name] {
		case "":
			got.Created = append(got.Created, p.Name)
		case p.UID:
			got.Kept = append(got.Kept, p.Name)
		default:
			got.Recreated = append(got.Recreated, p.Name)
		}
		delete(old, p.Name)
	}
	for name := range old {
		got.Deleted = append(got.Deleted, name)
	}
	for _, s := range []summary{want, got} {
		for _, list := range [][]string{s.Created, s.Recreated, s.Deleted, s.Kept} {
			slices.Sort(list)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		return "(-forecast +observed):\n" + diff
	}
	for i := range o.Statuses {
		if n := int(o.Statuses[i].AvailableReplicas); n < f.MinAvailable {
			return fmt.Sprintf("only %d ServingGroups were available at some time, fewer than the %d in the forecast", n, f.MinAvailable)
		}
		if n := int(o.Statuses[i].ServingReplicas); n < f.MinServing {
			return fmt.Sprintf("only %d ServingGroups served at some time, fewer than the %d in the forecast", n, f.MinServing)
		}
	}
	return compareOrder(f, o.Statuses)
}

func isReady(s workloadv1alpha1.ModelServingStatus) bool {
	return meta.IsStatusConditionTrue(s.Conditions, workloadv1alpha1.ConditionReady)
}

// compareOrder describes two ServingGroups whose Pods were deleted in a different order than the forecast predicts. It
// returns "" if the order matches.
func compareOrder(f forecast.Forecast, statuses []workloadv1alpha1.ModelServingStatus) string {
	step, isTemporary := map[string]int{}, map[string]bool{}
	for i, s := range f.Steps {
		for _, w := range s.Writes {
			// Skip new Pods, because a group that is added on an older revision is replaced sooner if it is still
			// starting.
			isNew := slices.Contains(f.Created, w.Name) || w.Reason == "Rollout" && slices.Contains(f.Temporary, w.Name)
			if w.Kind != "Pod" || w.Verb != action.Delete || isNew {
				continue
			}
			for _, g := range s.Groups {
				if _, known := step[g]; !known && strings.HasPrefix(w.Name, g+"-") {
					step[g], isTemporary[g] = i, slices.Contains(f.Temporary, w.Name)
				}
			}
		}
	}
	// The real order comes from status.removals, where the controllers record each deletion before they carry it out.
	seen, last := map[string]bool{}, ""
	for i := range statuses {
		latest := last
		for _, r := range statuses[i].Removals {
			if _, known := step[r.Group]; !known || seen[r.Group] || r.Reason == "MakeRoom" {
				continue // A group can be removed although it has no Pods, because it still has a PodGroup.
			}
			if r.Reason == "Rollout" && isTemporary[r.Group] {
				continue // A surge group starts on an older revision if the new revision proves itself later than the forecast assumes.
			}
			seen[r.Group] = true
			if last != "" && step[r.Group] < step[last] {
				return fmt.Sprintf("Pods of ServingGroup %s were deleted after those of %s", r.Group, last)
			}
			if latest == "" || step[r.Group] > step[latest] {
				latest = r.Group
			}
		}
		last = latest
	}
	return ""
}
