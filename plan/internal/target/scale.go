package target

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/scale"
	"github.com/gangway-serving/gangway/plan/state"
)

// protects reports whether the partition keeps the rollout from the unit with an ordinal.
func (p *Pool) protects(ordinal int) bool { return ordinal < p.Limits.Partition }

// change has the sorted ordinals that a pool gains and loses.
type change struct{ add, remove []int }

// resize decides which units a pool gains and loses. units are those that have Pods.
func (p *Pool) resize(units []scale.Unit) change {
	add, remove := scale.Decide(units, p.Wanted+p.Surge)
	return change{add, remove}
}

func (c change) wants(ordinal int, hasPods bool) bool {
	_, added := slices.BinarySearch(c.add, ordinal)
	_, removed := slices.BinarySearch(c.remove, ordinal)
	return added || hasPods && !removed
}

// surge returns how many units a rollout adds. It has added used ones so far, and has due ones left to replace.
func (m *Model) surge(used, most, due int, isSettled func() bool) int {
	return rollout.Surge(used, most, due, m.Paused || m.Refusal != nil, due == 0 && isSettled())
}

func (m *Model) groupPool() *Pool {
	p := &Pool{Wanted: int(ptr.Deref(m.Spec.Replicas, 1))}
	if m.IsAsleep() {
		p.Wanted = 0
	}
	p.Limits, _ = rollout.GroupLimits(&m.Spec, p.Wanted) // facts.Read has validated them.
	return p
}

func (m *Model) newGroup(observed *state.Group) *Group {
	g := &Group{Group: m.ReadGroup(observed)}
	g.Unit = Unit{Key: g.Name, Pool: m.Pool, Protected: m.Pool.protects(g.Ordinal), group: g}
	m.aimGroup(g)
	g.Available = m.IsAvailable(g, nil)
	return g
}

// scaleGroups decides which groups should exist.
func (m *Model) scaleGroups() {
	existing := slices.DeleteFunc(slices.Clone(m.Groups), func(g *Group) bool { return !g.HasPods() })
	units := make([]scale.Unit, len(existing))
	for i, g := range existing {
		units[i] = g.scaleUnit()
	}
	due, used := facts.Count(existing, func(g *Group) bool { return g.Due }), int(m.Status.SurgeReplicas)
	m.Pool.Surge = m.surge(used, m.Pool.Limits.MaxSurge, due, func() bool { return used == 0 || m.areSettled(existing, used) })
	c := m.Pool.resize(units)
	if max(used, m.Pool.Surge) > 0 {
		c = m.Pool.preferSurge(units, c)
	}
	for _, ordinal := range c.add {
		if m.View.Group(ordinal) == nil {
			m.Groups = append(m.Groups, m.newGroup(&state.Group{Ordinal: ordinal, Name: names.Group(m.Name, ordinal)}))
		}
	}
	slices.SortFunc(m.Groups, func(a, b *Group) int { return a.Ordinal - b.Ordinal })
	for _, g := range m.Groups {
		g.Wanted, g.Surge = c.wants(g.Ordinal, g.HasPods()), m.Pool.Surge > 0 && g.Ordinal >= m.Pool.Wanted
	}
}

func (g *Group) scaleUnit() scale.Unit {
	u := scale.Unit{Ordinal: g.Ordinal, Protected: g.Protected, Terminating: g.ActivePods == 0, Available: g.Available, Down: !g.Serving}
	if !g.Available {
		u.Size = g.CountWhole(nil)
	}
	for _, r := range g.Replicas {
		u.Cost += r.Cost
	}
	return u
}

// preferSurge removes the units of a surge instead of those of plain, unless that leaves too few serving or available.
func (p *Pool) preferSurge(units []scale.Unit, plain change) change {
	left := func(c change, works func(scale.Unit) bool) int {
		return min(p.Wanted, facts.Count(units, func(u scale.Unit) bool { return works(u) && c.wants(u.Ordinal, true) }))
	}
	serves, isAvailable := func(u scale.Unit) bool { return !u.Down }, func(u scale.Unit) bool { return u.Available }
	marked := slices.Clone(units)
	for i := range marked {
		marked[i].Surge, marked[i].Down = marked[i].Ordinal >= p.Wanted, false
	}
	if c := p.resize(marked); left(c, serves) >= left(plain, serves) && left(c, isAvailable) >= left(plain, isAvailable) {
		return c
	}
	return plain
}

// areSettled reports whether a rollout no longer needs its surge groups: all groups exist, and the lowest ones, as many as
// the spec wants, are as available as they can be. A surge group can take the place of one for which there is no room.
func (m *Model) areSettled(existing []*Group, surge int) bool {
	if len(existing) < m.Pool.Wanted+surge && !m.HasNoReplicas(m.Update) && !m.QuotaExceeded {
		return false
	}
	settled := 0
	for _, g := range existing {
		switch {
		case settled == m.Pool.Wanted:
		case g.Available, g.Serving && m.LacksOnlyRoom(g.Observed):
			settled++
		case !m.LacksCapacity(g.Observed, g.target):
			return false
		}
	}
	return true
}

// assignRecords gives the groups their entries of status.groups. A group that was deleted comes back with the lowest
// free ordinal, so an entry can pass to a group of another name.
func (m *Model) assignRecords() {
	var left []workloadv1alpha1.GroupStatus
	for _, record := range m.Status.Groups {
		ordinal, _ := names.GroupOrdinal(m.Name, record.Name)
		switch i, found := m.Index(ordinal); {
		case found && m.Groups[i].Wanted:
			m.Groups[i].Record = record
		case !found || !m.Groups[i].HasPods():
			left = append(left, record)
		}
	}
	for _, g := range m.Groups {
		if len(left) > 0 && g.Wanted && g.Record.Name == "" && !g.HasPods() {
			g.Record, left = left[0], left[1:]
		}
	}
}

// scaleRoles decides which role replicas a group should have.
func (m *Model) scaleRoles(g *Group) {
	if !g.Wanted || g.target == nil {
		return
	}
	var surges map[string]int32
	roles := make([]Role, len(g.target.Template.Roles))
	g.Roles = make([]*Role, len(roles))
	for i := range roles {
		role, name := &roles[i], g.target.Template.Roles[i].Name
		g.Roles[i], role.Role, role.Limits = role, name, m.roleLimits[name]
		if m.scaleRole(g, role); role.Surge > 0 {
			surges = with(surges, name, role.Surge)
		}
	}
	g.Record.SurgeReplicas = surges
	for _, r := range g.Replicas {
		if !hasRole(g.target, r.Role) {
			g.Surplus = append(g.Surplus, &Replica{Replica: r})
		}
	}
}

// with adds a number to a map of a record, which is nil while it is empty.
func with(numbers map[string]int32, role string, n int) map[string]int32 {
	if numbers == nil {
		numbers = map[string]int32{}
	}
	numbers[role] = int32(n)
	return numbers
}

func (m *Model) scaleRole(g *Group, role *Role) {
	name, c := role.Role, m.resizeRole(g, &role.Pool)
	replicas := make([]Replica, 0, role.Wanted+role.Surge)
	for _, r := range g.OfRole(name) {
		if c.wants(r.Ordinal, r.HasPods()) {
			replicas = append(replicas, Replica{Replica: r})
		} else {
			g.Surplus = append(g.Surplus, &Replica{Replica: r, Unit: Unit{Pool: &role.Pool}})
		}
	}
	for _, ordinal := range c.add {
		if g.Replica(name, ordinal) == nil {
			replicas = append(replicas, Replica{Replica: &state.Replica{Group: g.Observed, Role: name, Ordinal: ordinal, ID: names.RoleReplica(name, ordinal)}})
		}
	}
	role.Replicas = make([]*Replica, len(replicas))
	for i := range replicas {
		r := &replicas[i]
		role.Replicas[i], r.Unit = r, Unit{Key: r.ID, Pool: &role.Pool, Protected: role.protects(r.Ordinal), group: g}
		m.aim(&r.Unit, m.Strategy.replicaStanding(m, r))
	}
	slices.SortFunc(role.Replicas, func(a, b *Replica) int { return a.Ordinal - b.Ordinal })
	role.markSurge()
}

// resizeRole sets the size of the pool of a role.
func (m *Model) resizeRole(g *Group, p *Pool) change {
	observed, used := g.OfRole(p.Role), int(g.Record.SurgeReplicas[p.Role])
	existing := facts.Count(observed, (*state.Replica).HasPods)
	wanted, ofOldSpec := m.wantedReplicas(g, p.Role)
	if p.Wanted = wanted; ofOldSpec {
		p.Wanted = max(wanted, existing)
	}
	if most := min(p.Limits.MaxSurge, p.Wanted); most > 0 && (used > 0 || g.Outdated) {
		p.Surge = m.roleSurge(observed, p, used, most)
	}
	if existing == p.Wanted+p.Surge {
		return change{}
	}
	var units []scale.Unit
	for _, r := range observed {
		u := scale.Unit{
			Ordinal: r.Ordinal, Protected: p.protects(r.Ordinal), Surge: used > 0 && r.Ordinal >= p.Wanted,
			Terminating: r.ActivePods == 0, Available: r.Available, Down: !r.Available, Cost: r.Cost,
		}
		if facts.IsScheduled(r) {
			u.Size = 1
		}
		if r.HasPods() {
			units = append(units, u)
		}
	}
	return p.resize(units)
}

func (m *Model) roleSurge(observed []*state.Replica, p *Pool, used, most int) int {
	due, active, whole, starting := 0, 0, 0, false
	for _, r := range observed {
		if r.ActivePods == 0 {
			continue
		}
		if active++; !m.Paused && !p.protects(r.Ordinal) && !m.IsUpdated(r) {
			due++
		}
		// The lowest ordinals stay. A surge replica takes the place of one for which there is no room.
		if r.Available {
			whole++
		} else if whole < p.Wanted && !m.WaitsForNodes(r) && (r.Complete || !m.QuotaExceeded) {
			starting = true
		}
	}
	return m.surge(used, most, due, func() bool { return !starting && (active >= p.Wanted+used || m.QuotaExceeded) })
}

// markSurge decides which replicas the role could do without: the highest ordinals, apart from old replicas that work.
func (role *Role) markSurge() {
	left := role.Surge
	for _, r := range slices.Backward(role.Replicas) {
		if left > 0 && !(r.Due && r.Available) && !r.Protected {
			r.Surge = true
			left--
		}
	}
}

// wantedReplicas returns how many replicas of a role a group should have. If the spec changed that number together with the
// template, a group that is due keeps the old one: the new number is meant for the new Pods, which may have another size.
func (m *Model) wantedReplicas(g *Group, role string) (n int, ofOldSpec bool) {
	n = revision.RoleReplicas(m.ModelServing, g.target.Template, role)
	if _, rescaled := m.History.Rescaled[role]; rescaled || !g.Due {
		return n, false
	}
	r, _ := g.target.Template.Role(role)
	own := int(ptr.Deref(r.Replicas, 1))
	return own, own != n
}

// IsAvailable reports whether all wanted Pods of a group exist and are Ready.
func (m *Model) IsAvailable(g *Group, gone state.Gone) bool {
	if g.target != nil {
		return g.IsAvailable(g.target, func(role string) int { n, _ := m.wantedReplicas(g, role); return n }, gone)
	}
	// Without a revision, the spec has the numbers. A role that is no longer in the spec needs all of its replicas.
	isShort := func(r workloadv1alpha1.Role) bool {
		return g.WholeReplicas(r.Name, gone) < int(ptr.Deref(r.Replicas, 1))
	}
	isBroken := func(r *state.Replica) bool { return r.HasPods() && !r.Available && !hasRole(m.Update, r.Role) }
	return !g.Removing && g.ActivePods > 0 && !slices.ContainsFunc(m.Spec.Template.Roles, isShort) && !slices.ContainsFunc(g.Replicas, isBroken)
}
