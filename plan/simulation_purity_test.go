package plan_test

import (
	"fmt"
	"reflect"
	"slices"

	apiequality "k8s.io/apimachinery/pkg/api/equality"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// checkPure checks that Compute does not change its arguments, and that its result does not depend on the
// order of the lists. It returns that result.
func (m *manager) checkPure(s state.Snapshot) plan.Plan {
	copied := deepCopy(s)
	first := plan.Compute(s, m.sim.now)
	if !semanticallyEqual(copied, s) {
		m.sim.violate("Compute changed its snapshot")
	}
	slices.Reverse(copied.Pods)
	slices.Reverse(copied.Services)
	slices.Reverse(copied.Gangs)
	slices.Reverse(copied.Revisions)
	if second := plan.Compute(copied, m.sim.now); !equalPlans(first, second) {
		m.sim.violate("Compute depends on the order of the lists:\n%s\n%s", render(first), render(second))
	}
	return first
}

// withNoise returns a copy of a snapshot in which the human-readable messages in the status are replaced with "noise".
func withNoise(s state.Snapshot) state.Snapshot {
	s.ModelServing = s.ModelServing.DeepCopy()
	st := &s.ModelServing.Status
	for i := range st.Conditions {
		st.Conditions[i].Message = "noise"
	}
	for i := range st.Recoveries {
		st.Recoveries[i].LastExit = "noise"
	}
	return s
}

// checkIgnoresMessages checks that a pass's writes do not depend on the human-readable messages in the status.
func (sim *simulation) checkIgnoresMessages(p *pass) {
	decisions := func(p plan.Plan) []any {
		return []any{p.Before, p.Sequences, p.After, p.Status.Removals, p.RequeueAfter}
	}
	if noisy := plan.Compute(withNoise(p.snapshot), sim.now); !reflect.DeepEqual(decisions(noisy), decisions(p.plan)) {
		sim.violate("messages change the plan:\n%s\n%s", render(p.plan), render(noisy))
	}
}

// semanticallyEqual reports whether a and b are equal by the API's semantic rules. It tries the stricter
// reflect.DeepEqual first, which is several times faster.
func semanticallyEqual(a, b any) bool {
	return reflect.DeepEqual(a, b) || apiequality.Semantic.DeepEqual(a, b)
}

// computeWithMemo computes a plan with the manager's plan.Memo, which remembers groups from earlier passes. It checks
// that the Memo changes neither the plan nor the revisions that the manager has to read.
func (m *manager) computeWithMemo(s state.Snapshot) plan.Plan {
	unread := m.memo.Unread(s)
	got := m.memo.Compute(s, m.sim.now)
	if len(unread.Pods) == len(s.Pods) {
		return got
	}
	if want := plan.Compute(s, m.sim.now); !reflect.DeepEqual(got, want) {
		m.sim.violate("the Memo changes the plan:\n%s\n%s", render(got), render(want))
	}
	if !slices.Equal(unread.MissingRevisions(), s.MissingRevisions()) {
		m.sim.violate("the Memo hides one of the missing revisions %v", s.MissingRevisions())
	}
	return got
}

func equalPlans(a, b plan.Plan) bool { return reflect.DeepEqual(a, b) || render(a) == render(b) }

// render formats a plan as text for comparisons and failure messages.
func render(p plan.Plan) string {
	out := ""
	list := func(title string, actions []action.Action) {
		out += title + ":"
		for _, a := range actions {
			out += fmt.Sprintf(" %s %s %s (%s)", a.Verb, kindOf(a.Object), a.Object.GetName(), a.Reason)
		}
		out += "\n"
	}
	list("before", p.Before)
	for _, l := range p.Sequences {
		for i, s := range l.Stages {
			list(fmt.Sprintf("sequence %s stage %d", l.Name, i), s)
		}
	}
	list("after", p.After)
	out += fmt.Sprintf("events: %v\nstatus first: %v, requeue after %s\nstatus: %+v\n", p.Events, p.StatusFirst, p.RequeueAfter, p.Status)
	return out
}

func deepCopy(s state.Snapshot) state.Snapshot {
	s.ModelServing = s.ModelServing.DeepCopy()
	s.Pods = copies(s.Pods)
	s.Services = copies(s.Services)
	s.Gangs = slices.Clone(s.Gangs)
	for i, o := range s.Gangs {
		s.Gangs[i] = o.DeepCopyObject().(gang.Object)
	}
	s.Revisions = copies(s.Revisions)
	return s
}

func copies[T interface{ DeepCopy() T }](in []T) []T {
	out := slices.Clone(in)
	for i, o := range in {
		out[i] = o.DeepCopy()
	}
	return out
}
