package write

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// A replica on a terminating node is kept unless it blocks something (see ../target/standby.go). If nothing evicts the
// replica, its responses are interrupted when the machine stops. The replica therefore goes on standby while its
// replacement serves: its entry Pod loses the serving label, as in any drain, and gets podreport.AnnotationStandby.
// Every plan decides this again, so the replica receives requests again as soon as the node's taint is removed or the
// replacement fails.

func isStandby(p *state.Pod) bool { return p.Annotations[podreport.AnnotationStandby] != "" }

// replacement pairs the role replicas of a ServingGroup, or a single role replica, with the substitutes that are
// waiting to take over from them.
type replacement struct{ original, substitutes []*state.Replica }

// waitingReplacements returns an entry for each ServingGroup and role replica whose pending replacement has Pods.
func waitingReplacements(o *arbiter.Outcome) (all []replacement) {
	replaces := func(substitute, u *target.Unit) bool {
		return !u.Extra && u.Pool == substitute.Pool && u.Position == substitute.Position
	}
	for _, g := range o.Groups {
		if g.IsPendingReplacement() && g.HasPods() {
			if i := slices.IndexFunc(o.Groups, func(other *arbiter.Group) bool { return other.Wanted && replaces(&g.Unit, &other.Unit) }); i >= 0 {
				all = append(all, replacement{o.Groups[i].Replicas, g.Replicas})
			}
		}
		for substitute := range g.WantedReplicas() {
			if !substitute.IsPendingReplacement() || !substitute.HasPods() {
				continue
			}
			for r := range g.WantedReplicas() {
				if replaces(&substitute.Unit, &r.Unit) {
					all = append(all, replacement{[]*state.Replica{r.Replica}, []*state.Replica{substitute.Replica}})
				}
			}
		}
	}
	return all
}

// findReplaced returns the role replicas that go on standby, because a replacement serves in their place. If possible, that is a whole
// ServingGroup, since a recovery can delete the entire group when the node is lost. If the replacement has fewer working role
// replicas, only those that depend on the node go on standby.
func (s *Selection) findReplaced(o *arbiter.Outcome) (replaced []*state.Replica) {
	if len(o.GroupsLosingNodes) == 0 {
		return nil
	}
	for _, pair := range waitingReplacements(o) {
		affected := slices.DeleteFunc(slices.Clone(pair.original), func(r *state.Replica) bool { return !o.IsOnTerminatingNode(r) })
		if len(affected) == 0 {
			continue
		}
		for _, leaving := range [][]*state.Replica{pair.original, affected} {
			if remaining, isCovered := s.targetsAfter(o, replacement{leaving, pair.substitutes}, replaced); isCovered {
				replaced = append(replaced, slices.DeleteFunc(slices.Clone(pair.original), func(r *state.Replica) bool {
					return !slices.Contains(leaving, r) && (!o.View.IsFront(r) || slices.Contains(remaining, r))
				})...)
				break
			}
		}
	}
	return replaced
}

// targetsAfter returns the request targets once a replacement serves in place of the original role replicas. isCovered is false if
// that would leave the model with fewer servers than it has without the replacement.
func (s *Selection) targetsAfter(o *arbiter.Outcome, pair replacement, replaced []*state.Replica) (targets []*state.Replica, isCovered bool) {
	without := func(others []*state.Replica) state.Gone {
		return func(r *state.Replica) bool {
			return o.Group(r.Group.Ordinal).Gone(r) || slices.Contains(replaced, r) || slices.Contains(others, r)
		}
	}
	unreliable := slices.DeleteFunc(slices.Clone(pair.substitutes), func(r *state.Replica) bool { return s.canReplace(o, r) })
	before, after := without(pair.substitutes), without(slices.Concat(pair.original, unreliable))
	shrinks := func(role workloadv1alpha1.Role) bool {
		whole := func(replicas []*state.Replica, gone state.Gone) int {
			return facts.Count(replicas, func(r *state.Replica) bool { return r.Role == role.Name && r.IsWhole(gone) })
		}
		return whole(pair.substitutes, after) < min(whole(pair.original, before), int(ptr.Deref(role.Replicas, 1)))
	}
	group := pair.substitutes[0].Group
	stopsServing := o.View.IsServing(group, without(nil)) && !o.View.IsServing(group, after)
	if len(unreliable) == len(pair.substitutes) || stopsServing || slices.ContainsFunc(o.Spec.Template.Roles, shrinks) {
		return nil, false
	}
	targets = o.View.RequestTargets(after)
	return targets, len(targets) >= len(o.View.RequestTargets(before))
}

// canReplace reports whether a replacement's role replica works and is not on a terminating node itself. It must already have the
// serving label, because the labels of different groups are written in parallel.
func (s *Selection) canReplace(o *arbiter.Outcome, r *state.Replica) bool {
	if !r.Available || o.IsOnTerminatingNode(r) || o.IsHung(r) || o.FailsRequests(r) || !s.Reaches(r.Group) {
		return false
	}
	needsLabel := o.Spec.GatewayRef != nil && (o.View.IsFront(r) || isUsablePrefill(o, r))
	return !needsLabel || isSelected(r.Entry())
}

// setAside puts the targets that have been replaced on standby, and returns the other targets. value is the value of
// their serving label.
func (s *Selection) setAside(targets []*state.Replica, value string) []*state.Replica {
	return slices.DeleteFunc(targets, func(r *state.Replica) bool {
		if !slices.Contains(s.replaced, r) {
			return false
		}
		if s.standby == nil {
			s.standby = map[*state.Pod]string{}
		}
		s.standby[r.Entry()] = value
		return true
	})
}
