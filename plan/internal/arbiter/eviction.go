package arbiter

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// Evict decides whether a Pod may be evicted. After the eviction, minGroups groups must still be serving, and each role
// in the Pod's group must have the number of available replicas that minRoles gives for it. The spends result is true
// if the eviction takes down a role replica that has loaded the model. The refusal result explains why the eviction has
// to wait, and is "" if the eviction is allowed.
func Evict(m *facts.Model, pod string, minGroups int, minRoles map[string]int) (spends bool, refusal string) {
	g, victim := m.FindReplica(pod)
	if victim == nil || isTerminating(victim) {
		return false, ""
	}
	doomed := m.DoomedReplicas()
	uncounted := uncountedFor(m, victim, doomed)
	// before selects the role replicas that will be lost even without this eviction, and after selects the replicas
	// that will be lost with it.
	before := func(r *state.Replica) bool { return doomed[r] }
	after := func(r *state.Replica) bool { return doomed[r] || r == victim || m.RecreatesGroups() }
	counted := func(gone state.Gone) state.Gone {
		return func(r *state.Replica) bool { return gone(r) || uncounted[r] }
	}
	isInUse := func(r *state.Replica) bool { return m.IsLoaded(r) && !before(r) }
	lost := slices.DeleteFunc(slices.Clone(g.Replicas), func(r *state.Replica) bool { return !isInUse(r) || !after(r) })
	if len(lost) > 0 && !m.View.IsServing(g, counted(after)) {
		b := budgetOf(minGroups, m.View.Groups, func(g *state.Group) budgetUnit {
			return budgetUnit{name: g.Name, inUse: m.IsGroupLoaded(g, before), counts: m.View.IsServing(g, counted(before))}
		})
		if !b.allows(g.Name) {
			return false, rejectionMessage(b, g.Name, "ServingGroup %s would stop serving, which would leave %d, but minAvailable is %d", g.Name, b.countOthers(g.Name), minGroups)
		}
	}
	if replacementMeetsMinimums(m, g, minRoles, counted(before)) {
		return len(lost) > 0, ""
	}
	lost = append(lost, strandedBy(m, g, before, after)...)
	roles := map[string]*budget{}
	for _, r := range lost {
		if roles[r.Role] == nil {
			roles[r.Role] = budgetOf(minRoles[r.Role], g.OfRole(r.Role), func(r *state.Replica) budgetUnit {
				return budgetUnit{name: r.ID, inUse: isInUse(r), counts: r.IsWhole(counted(before))}
			})
		}
		isAllowed := roles[r.Role].take(r.ID)
		if !isAllowed {
			return false, rejectionMessage(roles[r.Role], r.ID, "role %s of ServingGroup %s would have %s, but roleMinAvailable is %d",
				r.Role, g.Name, words.Count(g.WholeReplicas(r.Role, counted(orAnyOf(after, lost))), "Ready replica"), minRoles[r.Role])
		}
	}
	return len(lost) > 0, ""
}

// uncountedFor returns the role replicas that do not count toward any minimum when victim is evicted. Replicas that
// fail requests count only if the victim fails requests too. Without that exception, the minimum could forbid the
// eviction of every failing replica.
func uncountedFor(m *facts.Model, victim *state.Replica, doomed map[*state.Replica]bool) map[*state.Replica]bool {
	uncounted := m.UncountedReplicas(doomed)
	costsOnlyFailing := m.FailsRequests(victim) && (!m.RecreatesGroups() || m.GroupFailsRequests(victim.Group))
	if costsOnlyFailing {
		return uncounted
	}
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if m.FailsRequests(r) {
				uncounted[r] = true
			}
		}
	}
	return uncounted
}

// strandedBy returns the prefill or decode replicas that an eviction leaves without a partner, in a group that keeps
// serving. They cannot work alone, so they count as lost to their role too.
func strandedBy(m *facts.Model, g *state.Group, before, after state.Gone) []*state.Replica {
	if !m.View.IsServing(g, after) {
		return nil
	}
	return slices.DeleteFunc(m.Unpaired(g, after), orAnyOf(after, m.Unpaired(g, before)))
}

func orAnyOf(gone state.Gone, others []*state.Replica) state.Gone {
	return func(r *state.Replica) bool { return gone(r) || slices.Contains(others, r) }
}

func isTerminating(r *state.Replica) bool { return r.HasPods() && r.ActivePods == 0 }

// replacementMeetsMinimums reports whether a group has a replacement group with the minimum number of available
// replicas of each role.
func replacementMeetsMinimums(m *facts.Model, g *state.Group, minRoles map[string]int, gone state.Gone) bool {
	replacement, _ := m.FindUnit(m.PendingReplacements()[facts.UnitName{Group: g.Name}])
	return replacement != nil && !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return replacement.WholeReplicas(r.Role, gone) < minRoles[r.Role] })
}

func budgetOf[T any](minimum int, all []T, describe func(T) budgetUnit) *budget {
	units := make([]budgetUnit, len(all))
	for i, u := range all {
		units[i] = describe(u)
	}
	return newBudget(minimum, units)
}

func rejectionMessage(b *budget, unit, format string, args ...any) string {
	const most = 3
	reason := fmt.Sprintf(format, args...)
	if others := b.waitsFor(unit); len(others) > 0 {
		reason += "; waiting for " + strings.Join(others[:min(most, len(others))], ", ")
	}
	return reason
}
