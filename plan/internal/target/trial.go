package target

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// Trial counts where the update revision runs while it is unproven: while nothing serves on it. Without a limit, each Pod
// that the model loses would come back with a revision that may never start.
type Trial struct {
	// Fallback is the newest of the revisions for everything else; nil if there is no trial.
	Fallback *state.Revision
	// fallbacks has them by Pool.Role.
	fallbacks map[string]*state.Revision
	// frozen has those of the roles that were scaled to zero while their templates were unproven.
	frozen map[string]*state.Revision
	// proven has, by hash, the revisions on which a group serves.
	proven map[string]*state.Revision
	// atRisk are the groups that cannot serve unless the update revision works. There may be limit of them.
	atRisk map[*Group]bool
	limit  int
	pools  map[*Pool]poolTrial
}

// poolTrial is the part of a Trial for a pool that has a fallback.
type poolTrial struct {
	// tried units have or get the update revision, and at most limit may. Each after the first safe ones puts its group at risk.
	tried, limit, safe int
	hasSpare           bool
}

// newTrial starts a trial only if something older works, so a model that is down is repaired at once. The trial lasts even
// if the older Pods are all lost for a moment, or scaled to zero.
func (m *Model) newTrial() Trial {
	t := Trial{
		fallbacks: map[string]*state.Revision{}, frozen: map[string]*state.Revision{}, proven: map[string]*state.Revision{}, atRisk: map[*Group]bool{},
		limit: m.Pool.Limits.MaxUnavailable + m.Pool.Limits.MaxSurge, pools: map[*Pool]poolTrial{},
	}
	for i := range m.Update.Template.Roles {
		role := &m.Update.Template.Roles[i]
		_, rescaled := m.History.Rescaled[role.Name]
		if *role.Replicas == 0 && (rescaled || m.recorded(role.Name).FallbackRevision != "") {
			if rev := m.recordedFallback(role.Name); rev != nil {
				t.frozen[role.Name] = rev
			}
		}
	}
	m.Strategy.openTrial(m, &t)
	if t.CoversGroups() {
		t.pools[m.Pool] = poolTrial{limit: math.MaxInt}
	}
	return t
}

// recordedFallback returns the fallback of a role or, with "", of the groups in the status; nil for none. A template that
// was changed at zero has none, since nothing worked that it could take away.
func (m *Model) recordedFallback(role string) *state.Revision {
	name := m.recorded(role).FallbackRevision
	if m.recorded(role).CurrentRevision == "" {
		name = cmp.Or(name, m.Status.FallbackRevision) // The status has no records of single roles.
	}
	rev := m.RevisionNamed(name)
	if !hasRole(rev, role) || matches(role, rev, m.Update) || role == "" && m.isEmptyBesideUpdate(rev) {
		return nil
	}
	if last := cmp.Or(m.RevisionNamed(m.Status.UpdateRevision), m.Update); !matches(role, last, m.Update) && m.wasAtZero(role, last) {
		return nil
	}
	return rev
}

// wasAtZero reports whether the spec of the last status, which had the revision last, wanted no Pods of a role or, with "", at all.
func (m *Model) wasAtZero(role string, last *state.Revision) bool {
	available := meta.FindStatusCondition(m.Status.Conditions, workloadv1alpha1.ConditionAvailable)
	hadReplicas := func(r workloadv1alpha1.Role) bool {
		return (role == "" || r.Name == role) && ptr.Deref(r.Replicas, 1) > 0
	}
	return available != nil && available.Reason == workloadv1alpha1.ReasonScaledToZero || !slices.ContainsFunc(last.Template.Roles, hadReplicas)
}

// FallbackOf returns the fallback that the status records for a role; nil for none.
func (t *Trial) FallbackOf(role string) *state.Revision {
	if t.CoversGroups() {
		return t.frozen[role]
	}
	return t.fallbacks[role]
}

func (t *Trial) setFallback(role string, rev *state.Revision) {
	t.fallbacks[role], t.Fallback = rev, facts.Newer(t.Fallback, rev)
}

// openRoleTrials returns the roles on trial, by the claim of their groups.
func (m *Model) openRoleTrials() (roles []*Role) {
	if m.Trial.Fallback == nil {
		return nil
	}
	for _, g := range m.byClaimToUpdate() {
		for _, role := range g.Roles {
			if m.Trial.fallbacks[role.Role] != nil {
				roles, m.Trial.pools[&role.Pool] = append(roles, role), m.roleTrial(g, role)
			}
		}
	}
	return roles
}

func (m *Model) roleTrial(g *Group, role *Role) poolTrial {
	t := poolTrial{limit: role.Limits.MaxUnavailable, safe: math.MaxInt, hasSpare: slices.ContainsFunc(role.Replicas, (*Replica).IsSpare)}
	// Surge replicas are not counted. If the ordinals that the surge added went to old replicas, others take their place.
	if !slices.ContainsFunc(role.Replicas, func(r *Replica) bool { return r.Surge }) {
		t.limit += role.Surge
	}
	if m.View.NeedsRole(g.Observed, g.target, role.Role) {
		t.safe = facts.Count(role.Replicas, func(r *Replica) bool { return !r.Surge && !r.IsSpare() }) - 1
	}
	return t
}

// byClaimToUpdate returns the wanted groups: those that have the update revision, those that the rollout deleted for it,
// new ones, and last those that lost their Pods.
func (m *Model) byClaimToUpdate() []*Group {
	whole := m.Trial.CoversGroups()
	rank := func(g *Group) int {
		switch {
		case whole && (g.ActivePods > 0 || g.Protected):
			return 0
		case m.IsReplaced(g) || whole && g.Hash == m.Update.Hash:
			return 1
		case g.Hash == "":
			return 2
		default:
			return 3
		}
	}
	wanted := slices.DeleteFunc(slices.Clone(m.Groups), func(g *Group) bool { return !g.Wanted })
	slices.SortFunc(wanted, func(a, b *Group) int { return cmp.Or(rank(a)-rank(b), b.Ordinal-a.Ordinal) })
	return wanted
}

// workingRevision returns the newest revision of the whole replicas of a role, unless one of them is updated.
func (m *Model) workingRevision(role string, groups ...*Group) (older *state.Revision, updated bool) {
	for _, g := range groups {
		for _, r := range g.OfRole(role) {
			switch {
			case !r.Available:
			case m.IsUpdated(r):
				return nil, true
			default:
				older = facts.Newer(older, m.Revisions.Get(r.Revision))
			}
		}
	}
	return older, false
}

// Allows reports whether one more unit may get the update revision.
func (t *Trial) Allows(u *Unit) bool {
	p, onTrial := t.pools[u.Pool]
	hasRoom := p.tried < p.safe || t.atRisk[u.group] || len(t.atRisk) < t.limit
	return !onTrial || p.tried < p.limit && hasRoom
}

// Add counts a unit that has or gets the update revision.
func (t *Trial) Add(u *Unit) {
	if p, onTrial := t.pools[u.Pool]; onTrial {
		if p.tried >= p.safe {
			t.atRisk[u.group] = true
		}
		p.tried++
		t.pools[u.Pool] = p
	}
}

// Clone returns a copy to which units can be added.
func (t *Trial) Clone() Trial {
	c := *t
	c.atRisk, c.pools = maps.Clone(t.atRisk), maps.Clone(t.pools)
	return c
}

// CoversGroups reports whether whole groups are on trial, and not single roles.
func (t *Trial) CoversGroups() bool { return t.fallbacks[""] != nil }

// NothingServes reports whether a trial of groups lacks a serving group to fall back on.
func (t *Trial) NothingServes() bool { return len(t.proven) == 0 }

// IsAtRisk reports whether a group cannot serve unless the update revision works.
func (t *Trial) IsAtRisk(g *Group) bool { return t.atRisk[g] }

// IsLeftOver reports whether a group is left from an earlier trial, and will not come back as it is.
func (t *Trial) IsLeftOver(g *Group) bool {
	_, proven := t.proven[g.Hash]
	return t.CoversGroups() && g.target != t.Fallback && !proven
}

// WouldBeSpare reports whether a replica without nodes would come back as a spare one, and so with the old template.
func (t *Trial) WouldBeSpare(r *Replica) bool {
	return t.pools[r.Pool].hasSpare && !facts.IsScheduled(r.Replica)
}
