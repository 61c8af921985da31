package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/status"
)

func (s *Step) setWrites(modelServing string, writes []action.Action) {
	s.Writes, s.Groups = nil, []string{}
	var ordinals []int
	for _, a := range writes {
		s.Writes = append(s.Writes, NewWrite(a))
		changesOnlyMetadata := a.Verb == action.Update && a.Reason != action.ReasonInPlace
		if _, isPod := a.Object.(*corev1.Pod); !isPod || changesOnlyMetadata {
			continue
		}
		if g, _, _, _, ok := names.ParsePod(modelServing, a.Object.GetName()); ok {
			ordinals = append(ordinals, g)
		}
	}
	slices.Sort(ordinals)
	for _, g := range slices.Compact(ordinals) {
		s.Groups = append(s.Groups, names.Group(modelServing, g))
	}
}

// NewWrite returns the Write that describes a planner's action.
func NewWrite(a action.Action) Write {
	return Write{Verb: a.Verb, Kind: action.KindOf(a.Object), Name: a.Object.GetName(), Reason: a.Reason}
}

// String returns the step's writes on one line.
func (s Step) String() string {
	all := make([]string, len(s.Writes))
	for i, w := range s.Writes {
		all[i] = fmt.Sprintf("%s %s %s (%s)", w.Verb, w.Kind, w.Name, w.Reason)
	}
	return strings.Join(all, ", ")
}

// report fills in the parts of f that compare the final state with the initial state.
func (c *cluster) report(f *Forecast) {
	f.Created, f.Recreated, f.Deleted, f.Kept, f.Temporary, f.NotReady = []string{}, []string{}, []string{}, []string{}, []string{}, []Problem{}
	f.Final, f.End = c.modelServing.Status, c.snapshot()
	for _, p := range c.pods.list {
		was, existed := c.kubelet.initial[p.Name]
		switch {
		case !existed:
			f.Created = append(f.Created, p.Name)
		case was.UID == p.UID:
			f.Kept = append(f.Kept, p.Name)
			if !sameImages(was, p) {
				f.Restarted = append(f.Restarted, p.Name)
			}
		default:
			f.Recreated = append(f.Recreated, p.Name)
		}
		reason, message, _ := status.DiagnosePods(c.observed.Blockers, p)
		if p.DeletionTimestamp != nil {
			reason, message = workloadv1alpha1.ReasonPodTerminating, fmt.Sprintf("Pod %q is stuck in Terminating", p.Name)
		}
		if reason != "" {
			f.NotReady = append(f.NotReady, Problem{Pod: p.Name, Reason: reason, Message: message})
		}
	}
	for name := range c.kubelet.initial {
		if _, exists := c.pods.get(name); !exists {
			f.Deleted = append(f.Deleted, name)
		}
	}
	for name := range c.temporary {
		if _, exists := c.pods.get(name); !exists {
			f.Temporary = append(f.Temporary, name)
		}
	}
	for _, list := range [][]string{f.Created, f.Recreated, f.Deleted, f.Kept, f.Restarted, f.Temporary} {
		slices.SortFunc(list, c.compareNames)
	}
	slices.SortFunc(f.NotReady, func(a, b Problem) int { return c.compareNames(a.Pod, b.Pod) })
}

// compareNames orders Pod names by their numeric ordinals, so that m-2-a-0-0 precedes m-10-a-0-0.
func (c *cluster) compareNames(a, b string) int {
	g, role, r, n, _ := names.ParsePod(c.modelServing.Name, a)
	g2, role2, r2, n2, _ := names.ParsePod(c.modelServing.Name, b)
	return cmp.Or(cmp.Compare(g, g2), cmp.Compare(role, role2), cmp.Compare(r, r2), cmp.Compare(n, n2), cmp.Compare(a, b))
}
