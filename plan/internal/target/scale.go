package target

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/scale"
	"github.com/gangway-serving/gangway/plan/state"
)

// protects reports whether a partition that is a number keeps the rollout from the unit in a position.
func (p *Pool) protects(position int) bool { return !p.isShare && position < p.Limits.Partition }

func isPercentage(v *intstr.IntOrString) bool { return v != nil && v.Type == intstr.String }

// change has the sorted positions or, after assign, ordinals that a pool gains and loses.
type change struct{ add, remove []int }

func decide(units []scale.Unit, n int) change {
	add, remove := scale.Decide(units, n)
	return change{add, remove}
}

// resize decides which units a pool gains and loses. existing are those that have Pods, and used is the surge so far.
func resize[T member](m *Model, p *Pool, existing []T, used int) change {
	units := scaleUnits(m, p, existing)
	keepsDue := func(c change) bool {
		return slices.ContainsFunc(existing, func(e T) bool { return e.unit().Due && c.wants(e.scaleUnit().Ordinal, true) })
	}
	switch {
	case max(used, p.Surge) == 0:
	case len(units) <= p.Wanted+used || !keepsDue(change{}):
		return p.preferSurge(units)
	case !keepsDue(decide(units, p.Wanted)):
		p.Surge = 0 // Scaling down leaves nothing to replace.
	}
	return decide(units, p.Wanted+p.Surge)
}

// scaleUnits describes units for scaling down. That keeps finished work, and the best units of a share.
func scaleUnits[T member](m *Model, p *Pool, existing []T) []scale.Unit {
	// Groups whose roles have partitions are outdated because the user wants that.
	keepsWork := !m.Paused && m.Trial.fallbacks[p.Role] == nil && (p.Role != "" || !m.hasRolePartition())
	units := make([]scale.Unit, len(existing))
	var share []scale.Unit
	for i, e := range existing {
		u := e.scaleUnit()
		// Of two units of equal size, the updated one counts as the larger.
		if u.Size *= 2; keepsWork && !u.Down && !e.unit().outdated {
			u.Size++
		}
		if u.Protected = p.protects(u.Ordinal); p.isShare && m.hasCurrent(e.unit()) {
			share = append(share, u)
		}
		units[i] = u
	}
	if len(share) > 0 {
		best := decide(share, p.Limits.Partition)
		for i, e := range existing {
			units[i].Protected = m.hasCurrent(e.unit()) && best.wants(units[i].Ordinal, true)
		}
	}
	return units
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
	p := &Pool{Wanted: int(ptr.Deref(m.Spec.Replicas, 1)), seating: m.groupSeating()}
	if m.IsAsleep() {
		p.Wanted = 0
	}
	p.Limits, _ = rollout.GroupLimits(&m.Spec, p.Wanted) // facts.Read has validated them.
	if s := m.Spec.RolloutStrategy; p.Limits.Partition > 0 {
		p.isShare = isPercentage(s.RollingUpdateConfiguration.Partition)
	}
	return p
}

func (m *Model) newGroup(observed *state.Group) *Group {
	g := &Group{Group: m.ReadGroup(observed)}
	g.Unit = Unit{Key: g.Name, Pool: m.Pool, group: g}
	m.Pool.place(&g.Unit, g.Ordinal)
	g.standing = m.Strategy.groupStanding(m, g)
	return g
}

// scaleGroups decides which groups should exist.
func (m *Model) scaleGroups() {
	existing := slices.DeleteFunc(byPosition(m.Groups), func(g *Group) bool { return !g.HasPods() })
	due, used := facts.Count(existing, func(g *Group) bool { return g.Due }), int(m.Status.SurgeReplicas)
	if m.Pool.Wanted > 0 {
		m.Pool.Surge = m.surge(used, m.maxSurge(m.Pool), due, func() bool { return used == 0 || m.areSettled(existing, used) })
	}
	c := m.assign(m.Pool, poolName{}, resize(m, m.Pool, existing, used))
	for _, ordinal := range c.add {
		if m.View.Group(ordinal) == nil {
			m.Groups = append(m.Groups, m.newGroup(&state.Group{Ordinal: ordinal, Name: names.Group(m.Name, ordinal)}))
		}
	}
	slices.SortFunc(m.Groups, func(a, b *Group) int { return a.Ordinal - b.Ordinal })
	for _, g := range m.Groups {
		if g.Wanted = c.wants(g.Ordinal, g.HasPods()); !g.HasPods() {
			m.Pool.place(&g.Unit, g.Ordinal)
			m.inheritGroup(g)
		}
	}
	extras := m.Pool.Surge
	for _, g := range slices.Backward(byPosition(m.Groups)) {
		if g.Wanted {
			g.Surge, extras = extras > 0, extras-1
		}
	}
}

func (g *Group) scaleUnit() scale.Unit {
	u := scale.Unit{Ordinal: g.Position, Terminating: g.ActivePods == 0, Available: g.Available, Down: !g.Serving}
	if !g.Available && g.HoldsNodes() {
		u.Size = 1 + g.CountWhole(nil) // A group that loads is worth more than one that waits for nodes.
	}
	for _, r := range g.Replicas {
		u.Cost += r.Cost
	}
	return u
}

func (r *Replica) scaleUnit() scale.Unit {
	u := scale.Unit{Ordinal: r.Position, Terminating: r.ActivePods == 0, Available: r.Available, Down: !r.Available, Cost: r.Cost}
	if facts.IsScheduled(r.Replica) {
		u.Size = 1
	}
	return u
}

// preferSurge removes the units of a surge before others, unless that leaves too few serving or available.
func (p *Pool) preferSurge(units []scale.Unit) change {
	plain := decide(units, p.Wanted+p.Surge)
	left := func(c change, works func(scale.Unit) bool) int {
		return min(p.Wanted, facts.Count(units, func(u scale.Unit) bool { return works(u) && c.wants(u.Ordinal, true) }))
	}
	serves, isAvailable := func(u scale.Unit) bool { return !u.Down }, func(u scale.Unit) bool { return u.Available }
	marked := slices.Clone(units)
	for i := range marked {
		marked[i].Surge, marked[i].Down = marked[i].Ordinal >= p.Wanted, false
	}
	if c := decide(marked, p.Wanted+p.Surge); left(c, serves) >= left(plain, serves) && left(c, isAvailable) >= left(plain, isAvailable) {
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
		case slices.ContainsFunc(g.Replicas, m.IsFresh):
			return false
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
		role.Pool = m.rolePools[name]
		g.Roles[i], role.Role = role, name
		if m.scaleRole(g, role); role.Surge > 0 {
			surges = with(surges, name, role.Surge)
		}
	}
	g.Record.SurgeReplicas = surges
	for _, r := range g.Replicas {
		if isHeld := m.Paused && r.ActivePods > 0; !hasRole(g.target, r.Role) && !isHeld {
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
	observed := g.OfRole(role.Role)
	role.seating = m.roleSeating(g, role.Role)
	replicas := make([]Replica, len(observed))
	role.Replicas = make([]*Replica, len(observed))
	for i, r := range observed {
		role.Replicas[i] = m.initReplica(&replicas[i], r, g, role)
	}
	aimAll(m, &role.Pool, role.Replicas, func(u *Unit) bool { return u.pinned })
	c := m.assign(&role.Pool, poolName{g.Name, role.Role}, m.resizeRole(g, role))
	role.Replicas = slices.DeleteFunc(role.Replicas, func(r *Replica) bool {
		unwanted := !c.wants(r.Ordinal, r.HasPods())
		if unwanted {
			g.Surplus = append(g.Surplus, &Replica{Replica: r.Replica, Unit: Unit{Pool: &role.Pool}})
		}
		return unwanted
	})
	for _, ordinal := range c.add {
		g.inheritReplica(role, ordinal)
		if g.Replica(role.Role, ordinal) == nil {
			added := &state.Replica{Group: g.Observed, Role: role.Role, Ordinal: ordinal, ID: names.RoleReplica(role.Role, ordinal)}
			role.Replicas = append(role.Replicas, m.initReplica(&Replica{}, added, g, role))
		} else {
			role.place(&replicas[slices.Index(observed, g.Replica(role.Role, ordinal))].Unit, ordinal)
		}
	}
	slices.SortFunc(role.Replicas, func(a, b *Replica) int { return cmp.Or(a.Position-b.Position, a.Ordinal-b.Ordinal) })
	aimAll(m, &role.Pool, role.Replicas, func(*Unit) bool { return true })
	role.markSurge()
}

func (m *Model) initReplica(r *Replica, observed *state.Replica, g *Group, role *Role) *Replica {
	r.Replica, r.Unit = observed, Unit{Key: observed.ID, Pool: &role.Pool, group: g}
	role.place(&r.Unit, r.Ordinal)
	r.standing = m.Strategy.replicaStanding(m, r)
	return r
}

// resizeRole sets the size of the pool of a role, whose Replicas are still the observed ones.
func (m *Model) resizeRole(g *Group, role *Role) change {
	holders := role.Replicas
	if role.seating != nil {
		holders = byPosition(holders)
	}
	existing, used := facts.Count(holders, (*Replica).HasPods), int(g.Record.SurgeReplicas[role.Role])
	wanted, ofOldSpec := m.wantedReplicas(g, role.Role)
	if role.Wanted = wanted; ofOldSpec {
		role.Wanted = max(wanted, existing)
	}
	if most := min(m.maxSurge(&role.Pool), role.Wanted); most > 0 && (used > 0 || g.Outdated) {
		role.Surge = m.roleSurge(role, holders, used, most)
	}
	if existing == role.Wanted+role.Surge && role.Surge <= used {
		return change{}
	}
	return resize(m, &role.Pool, slices.DeleteFunc(slices.Clone(holders), func(r *Replica) bool { return !r.HasPods() }), used)
}

func (m *Model) roleSurge(role *Role, holders []*Replica, used, most int) int {
	due, active, whole, starting := 0, 0, 0, false
	for _, r := range holders {
		if r.ActivePods == 0 {
			continue
		}
		if active++; r.Due {
			due++
		}
		// The lowest ordinals stay. A surge replica takes the place of one for which there is no room.
		if r.IsWhole(m.IsFresh) {
			whole++
		} else if whole < role.Wanted && !m.WaitsForNodes(r.Replica) && (r.Complete || !m.QuotaExceeded) {
			starting = true
		}
	}
	return m.surge(used, most, due, func() bool { return !starting && (active >= role.Wanted+used || m.QuotaExceeded) })
}

// markSurge decides which replicas the role could do without: the highest ordinals, apart from old replicas that work.
func (role *Role) markSurge() {
	left := role.Surge
	for _, r := range slices.Backward(role.Replicas) {
		if left > 0 && !(r.Due && r.Available) && !r.Protected && !r.isExtra {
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
