package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// steps describes what Gangway will do next for a ServingGroup. Each element of waits is an action that the planner has
// postponed, and becomes one Step. Elements that differ only in their role replica share a Step.
func (x *explanation) steps(g *plan.GroupState, waits []action.Wait) []Step {
	var out []Step
	for i, w := range waits {
		same := func(other action.Wait) bool {
			return other.Reason == w.Reason && other.Cause == w.Cause && other.Until.Equal(w.Until) && slices.Equal(other.For, w.For)
		}
		if slices.ContainsFunc(waits[:i], same) {
			continue
		}
		var units []string
		for _, other := range waits[i:] {
			if same(other) {
				units = append(units, describeUnit(other.RoleID))
			}
		}
		words, waitsFor := waitWords[w.Reason], list(w.For)
		waitsForBudget := w.Reason == action.WaitRollout || w.Reason == action.WaitGroupBudget || w.Reason == action.WaitEscalation
		if waitsForBudget {
			waitsFor = x.rolloutWaitsFor(w)
		}
		s := Step{Action: expand(words.action, list(units), waitsFor), WaitsFor: expand(words.waitsFor, list(units), waitsFor)}
		if w.Reason == action.WaitDrain || w.Reason == action.WaitImages {
			s.WaitsFor = cmp.Or(x.openRequests(w.For), s.WaitsFor)
		}
		if seconds := x.ms.Spec.MinReadySeconds; w.Reason == action.WaitUnproven && seconds > 0 {
			s.WaitsFor += fmt.Sprintf("; the new Pods must stay Ready for %d s (minReadySeconds)", seconds)
		}
		if !w.Until.IsZero() {
			s.At = new(metav1.NewTime(w.Until))
		}
		if w.Reason == action.WaitBackOff {
			s.Action += fmt.Sprintf(", because %s; this is the %s recovery in a row", w.Cause, nth(x.recoveryCount(g.Name, w.RoleID)+1))
		}
		out = append(out, s)
	}
	return out
}

// openRequests describes the in-flight requests that the Gateway reports on the given Pods. It returns "" if there are
// none.
func (x *explanation) openRequests(pods []string) string {
	var all []string
	var last time.Time
	for _, o := range x.plan.Status.OpenRequests {
		if !slices.Contains(pods, o.Pod) {
			continue
		}
		all = append(all, facts.DescribeRequests(o.Count)+" on "+o.Pod)
		if o.Deadline.After(last) {
			last = o.Deadline.Time
		}
	}
	if len(all) == 0 {
		return ""
	}
	return fmt.Sprintf("%s to finish, for at most another %s (gatewayRef.maxDrainSeconds)", list(all), duration.HumanDuration(last.Sub(x.Now)))
}

func expand(words, unitName, waitsFor string) string {
	return strings.NewReplacer("UNIT", unitName, "OBJECTS", waitsFor).Replace(words)
}

func (x *explanation) recoveryCount(group, roleID string) int32 {
	for _, r := range x.plan.Status.Recoveries {
		if r.Group == group && r.RoleID == roleID {
			return r.Count
		}
	}
	return 0
}

// rolloutWaitsFor describes the budget that a rollout step is waiting for, and the ServingGroups or role replicas that
// have used it up.
func (x *explanation) rolloutWaitsFor(w action.Wait) string {
	isServing := func(g plan.GroupState) bool { return g.Serving && !g.Outdated && slices.Contains(w.For, g.Name) }
	until, lasting := "to serve", ""
	if seconds := x.ms.Spec.MinReadySeconds; seconds > 0 {
		lasting = fmt.Sprintf(" for %d s (minReadySeconds)", seconds)
	}
	switch {
	case len(w.For) == 0:
		return "maxUnavailable to be raised above 0"
	case w.RoleID != "" && w.Reason == action.WaitRollout:
		return fmt.Sprintf("role replica %s to be available%s (the role's maxUnavailable)", list(w.For), lasting)
	case len(x.plan.Status.Evictions) > 0:
		until = "to serve after the admitted evictions"
	case w.Reason == action.WaitRollout && slices.ContainsFunc(x.plan.Groups, isServing):
		until = "to serve with the gang minimum and as many Ready role replicas as the next group"
	}
	return fmt.Sprintf("ServingGroup %s %s, because %d of %d must be serving (maxUnavailable)", list(w.For), until+lasting, x.plan.MinAvailable, ptr.Deref(x.ms.Spec.Replicas, 1))
}
