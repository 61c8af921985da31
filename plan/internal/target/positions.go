package target

import (
	"cmp"
	"maps"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Scaling and partitions count positions, and the position of a unit is its ordinal. But some units cannot be replaced under
// their name: one with a Pod that cannot stop, and one that must serve until its successor does, because its node is drained.
// The successor is a stand-in: it has a free ordinal, and the position of the unit that it replaces. So a drain changes
// neither the number of units nor what a partition protects. status.standIns has the positions.
//
// Three groups, of which 0 is on a drained node:
//
//  1. An eviction is refused. Group 3 is added beside group 0, in position 0. Scaling sees only group 0 there.
//  2. Group 3 serves, so the eviction passes. Group 0 no longer serves, and is ousted: scaling now sees group 3.
//  3. Had the node been uncordoned before, group 3 would have been ousted.

// seat is the position of a unit. With a node, the unit is beside the one that has the position and a Pod on that node.
type seat struct {
	position int
	node     string
}

// occupant is a unit with Pods.
type occupant struct {
	ordinal  int
	replicas []*state.Replica
	// serves: it can answer requests. counts: it has for minReadySeconds.
	serves, counts bool
	// stuck: it cannot be completed, because a Pod that cannot stop has one of its names.
	stuck bool
}

func (u *occupant) hasPod(is func(*state.Pod) bool) bool {
	return slices.ContainsFunc(u.replicas, func(r *state.Replica) bool { return slices.ContainsFunc(r.Pods, is) })
}

// yieldsTo reports whether the stand-in of a drained unit takes over. isEvicted: the unit has lost its Pods on the node.
// Another failure is no reason to delete it while the stand-in still loads, or finds no nodes.
func (u *occupant) yieldsTo(standIn *occupant, isEvicted bool) bool {
	if u.serves {
		return isEvicted && standIn.counts
	}
	return standIn.serves || isEvicted
}

// mayServe reports whether a stand-in serves, or has nodes and time left to start.
func (m *Model) mayServe(u *occupant) bool {
	isLate := func(p *state.Pod) bool {
		return p.IsTerminating() || !m.Clock.IsBefore(p.CreationTimestamp.Add(m.Deadline))
	}
	isBlocked := func(r *state.Replica) bool { return r.Removing || m.WaitsForNodes(r) }
	return u != nil && (u.serves || !u.hasPod(isLate) && !slices.ContainsFunc(u.replicas, isBlocked))
}

// seating maps the ordinals of a pool to positions. It is nil while they are the same.
type seating struct {
	seats map[int]seat
	// occupants are the units with Pods, by ordinal. holders has, by position, the ordinals of those that scaling sees.
	occupants map[int]*occupant
	holders   map[int]int
	// beside maps the ordinal of each stand-in that is added to its position to that of the drained unit.
	beside map[int]int
	// former maps the ordinal of each unit that this plan adds for a stuck one to the ordinal of that.
	former map[int]int
	// ousted are the ordinals of the units that have lost their position to another one.
	ousted map[int]bool
	// isStuck reports whether a Pod that cannot stop has a name of the unit with an ordinal.
	isStuck func(ordinal int) bool
}

// poolName names the pool of a role in a group; the zero value is that of the groups.
type poolName struct{ group, role string }

func (m *Model) unitName(p poolName, ordinal int) facts.UnitName {
	if p.role == "" {
		return facts.UnitName{Group: names.Group(m.Name, ordinal)}
	}
	return facts.UnitName{Group: p.group, RoleID: names.RoleReplica(p.role, ordinal)}
}

// readSeats returns status.standIns by pool and ordinal.
func (m *Model) readSeats() map[poolName]map[int]seat {
	all := map[poolName]map[int]seat{}
	for _, s := range m.Status.StandIns {
		var pool poolName
		ordinal, ok := names.GroupOrdinal(m.Name, s.Group)
		if s.RoleID != "" {
			pool.group = s.Group
			_, pool.role, ordinal, _, ok = names.ParsePod(m.Name, names.Pod(s.Group, s.RoleID, 0))
		}
		if all[pool] == nil {
			all[pool] = map[int]seat{}
		}
		if ok && s.Position >= 0 {
			all[pool][ordinal] = seat{int(s.Position), s.Node}
		}
	}
	return all
}

// groupSeating moves a group only if it has nothing left. Otherwise it is enough to move the role replica.
func (m *Model) groupSeating() *seating {
	return m.newSeating(poolName{}, func() (all []*occupant) {
		for _, g := range m.View.Groups {
			if g.HasPods() {
				u := &occupant{ordinal: g.Ordinal, replicas: g.Replicas, stuck: g.ActivePods == 0 && m.Stuck.Units[facts.UnitName{Group: g.Name}]}
				if isLost := m.RecreatesGroups() && u.hasPod((*state.Pod).IsDeletedExternally); !isLost {
					u.serves, u.counts = m.View.IsServing(g, nil), m.View.IsServing(g, m.IsFresh)
				}
				all = append(all, u)
			}
		}
		return all
	})
}

// roleSeating lets a group that starts anew start without stand-ins.
func (m *Model) roleSeating(g *Group, role string) *seating {
	if !g.HasPods() {
		return nil
	}
	return m.newSeating(poolName{g.Name, role}, func() (all []*occupant) {
		for _, r := range g.OfRole(role) {
			if r.HasPods() {
				all = append(all, &occupant{
					ordinal: r.Ordinal, replicas: []*state.Replica{r}, serves: r.Available, counts: r.IsWhole(m.IsFresh),
					stuck: !r.Complete && m.Stuck.Units[facts.UnitName{Group: g.Name, RoleID: r.ID}],
				})
			}
		}
		return all
	})
}

func (m *Model) newSeating(pool poolName, occupants func() []*occupant) *seating {
	if len(m.seats[pool])+len(m.Stuck.Pods)+len(m.Status.Drains) == 0 {
		return nil
	}
	s := &seating{
		seats: map[int]seat{}, occupants: map[int]*occupant{}, holders: map[int]int{}, beside: map[int]int{}, ousted: map[int]bool{},
		former: map[int]int{}, isStuck: func(ordinal int) bool { return m.Stuck.Units[m.unitName(pool, ordinal)] },
	}
	maps.Copy(s.seats, m.seats[pool])
	for _, u := range occupants() {
		s.occupants[u.ordinal] = u
		own, recorded := s.seats[u.ordinal]
		// A unit that has neither a record nor its position is what is left of one that was replaced.
		if _, taken := s.holders[s.position(u.ordinal)]; !u.stuck && own.node == "" && (recorded || !taken) {
			s.holders[s.position(u.ordinal)] = u.ordinal
		}
	}
	for _, ordinal := range slices.Sorted(maps.Keys(s.seats)) {
		if s.seats[ordinal].node != "" {
			s.settle(m, ordinal)
		}
	}
	for ordinal := range s.occupants {
		_, isBeside := s.beside[ordinal]
		s.ousted[ordinal] = !isBeside && !s.holds(ordinal)
	}
	return s
}

// settle decides whether a stand-in takes over, stays beside the drained unit, or is no longer needed.
func (s *seating) settle(m *Model, ordinal int) {
	own, standIn := s.seats[ordinal], cmp.Or(s.occupants[ordinal], &occupant{stuck: s.isStuck(ordinal)})
	holder, held := s.holders[own.position]
	switch {
	case standIn.stuck:
	case !held:
		if s.seats[ordinal] = (seat{position: own.position}); s.occupants[ordinal] != nil {
			s.holders[own.position] = ordinal
		}
	default:
		node := m.DrainedNode(s.occupants[holder].replicas, own.node)
		if s.occupants[ordinal] != nil && s.occupants[holder].yieldsTo(standIn, node == "" && m.IsDrained(own.node)) {
			s.holders[own.position] = ordinal
		} else if node != "" {
			s.seats[ordinal], s.beside[ordinal] = seat{own.position, node}, holder
		}
	}
}

func (s *seating) position(ordinal int) int {
	if s != nil {
		if own, recorded := s.seats[ordinal]; recorded {
			return own.position
		}
	}
	return ordinal
}

// holds reports whether scaling sees a unit that has Pods.
func (s *seating) holds(ordinal int) bool {
	holder, held := s.holders[s.position(ordinal)]
	return held && holder == ordinal
}

// byPosition returns the units that scaling sees, sorted by position.
func byPosition[T member](units []T) []T {
	units = slices.DeleteFunc(slices.Clone(units), func(u T) bool { return u.unit().isExtra })
	slices.SortStableFunc(units, func(a, b T) int { return a.unit().Position - b.unit().Position })
	return units
}

// maxSurge returns what the drains leave of maxSurge for a rollout. A stand-in that cannot start gives way, since the new
// template may be the cure.
func (m *Model) maxSurge(p *Pool) int {
	left := p.Limits.MaxSurge
	if s := p.seating; s != nil {
		for ordinal := range s.beside {
			if m.mayServe(s.occupants[ordinal]) {
				left--
			}
		}
	}
	return max(0, left)
}

// assign turns a change of the positions of a pool into one of its ordinals, and adds stand-ins as far as maxSurge allows.
func (m *Model) assign(p *Pool, pool poolName, c change) change {
	s := p.seating
	if s == nil {
		return c
	}
	for _, position := range c.remove {
		delete(s.holders, position)
	}
	// Own ordinals come first, so that no stand-in takes one.
	for _, choose := range [...]func(int) (int, bool){s.knownOrdinal, s.freeOrdinal} {
		for _, position := range c.add {
			if _, held := s.holders[position]; held {
				continue
			}
			if ordinal, found := choose(position); found {
				s.noteFormer(ordinal, position)
				s.holders[position], s.seats[ordinal] = ordinal, seat{position: position}
			}
		}
	}
	m.surgeForDrains(p)
	wanted := map[int]bool{}
	for _, ordinal := range slices.Concat(slices.Collect(maps.Values(s.holders)), slices.Collect(maps.Keys(s.beside))) {
		wanted[ordinal] = true
	}
	m.recordSeats(s, pool, wanted)
	return change{
		add:    slices.DeleteFunc(slices.Sorted(maps.Keys(wanted)), func(ordinal int) bool { return s.occupants[ordinal] != nil }),
		remove: slices.DeleteFunc(slices.Sorted(maps.Keys(s.occupants)), func(ordinal int) bool { return wanted[ordinal] }),
	}
}

// knownOrdinal returns the ordinal that a position had last, unless that cannot be used.
func (s *seating) knownOrdinal(position int) (ordinal int, usable bool) {
	ordinal = position
	_, taken := s.seats[position]
	for other, own := range s.seats {
		if own.position == position && s.occupants[other] == nil && (ordinal == position || other < ordinal) {
			ordinal, taken = other, false
		}
	}
	return ordinal, !taken && s.occupants[ordinal] == nil && !s.isStuck(ordinal)
}

// noteFormer notes the stuck unit, if any, from which an ordinal takes over a position.
func (s *seating) noteFormer(ordinal, position int) {
	for _, former := range append(slices.Sorted(maps.Keys(s.seats)), position) {
		if s.position(former) == position && s.isStuck(former) {
			s.former[ordinal] = former
			return
		}
	}
}

func (s *seating) formerOf(ordinal int) (former int, found bool) {
	if s != nil {
		former, found = s.former[ordinal]
	}
	return former, found
}

// inheritGroup gives the stand-in of a stuck group its past, so that a pause or a partition keeps its revision.
func (m *Model) inheritGroup(g *Group) {
	if former, found := m.Pool.seating.formerOf(g.Ordinal); found {
		past := m.ReadGroup(cmp.Or(m.View.Group(former), &state.Group{Ordinal: former, Name: names.Group(m.Name, former)}))
		g.Hash, g.Recoveries = past.Hash, slices.Clone(past.Recoveries)
		for i := range g.Recoveries {
			g.Recoveries[i].Group, g.Recoveries[i].ProgressingSince = g.Name, nil
		}
		g.standing = m.Strategy.groupStanding(m, g)
	}
}

// inheritReplica does the same for a role replica.
func (g *Group) inheritReplica(role *Role, ordinal int) {
	former, found := role.seating.formerOf(ordinal)
	isFormer := func(r workloadv1alpha1.RecoveryStatus) bool {
		return found && r.RoleID == names.RoleReplica(role.Role, former)
	}
	if i := slices.IndexFunc(g.Recoveries, isFormer); i >= 0 {
		g.Recoveries = slices.Clone(g.Recoveries)
		g.Recoveries[i].RoleID, g.Recoveries[i].ProgressingSince = names.RoleReplica(role.Role, ordinal), nil
	}
}

func (s *seating) freeOrdinal(int) (ordinal int, found bool) {
	for ; ; ordinal++ {
		if _, taken := s.seats[ordinal]; !taken && s.occupants[ordinal] == nil && !s.isStuck(ordinal) {
			return ordinal, true
		}
	}
}

// keepStandIns keeps as many of those beside a drained unit as there is room for, and returns the room that is left.
func (m *Model) keepStandIns(s *seating, room int) int {
	standIns := slices.Sorted(maps.Keys(s.beside))
	for _, mayServe := range [...]bool{true, false} {
		for _, ordinal := range standIns {
			switch drained, isBeside := s.beside[ordinal]; {
			case !isBeside || m.mayServe(s.occupants[ordinal]) != mayServe:
			case s.holds(drained) && room > 0:
				room--
			default:
				delete(s.beside, ordinal)
			}
		}
	}
	return room
}

// surgeForDrains puts a stand-in beside each unit whose eviction was refused, within what the rollout leaves of maxSurge.
func (m *Model) surgeForDrains(p *Pool) {
	s := p.seating
	room := m.keepStandIns(s, p.Limits.MaxSurge-p.Surge)
	// A role replica cannot help where an eviction costs the whole group.
	if m.Refusal != nil || p.Role != "" && m.RecreatesGroups() {
		return
	}
	for _, position := range slices.Sorted(maps.Keys(s.holders)) {
		u := s.occupants[s.holders[position]]
		if room <= 0 || u == nil || !u.serves || s.hasStandIn(position) {
			continue
		}
		if node := m.DrainedNode(u.replicas, ""); node != "" {
			ordinal, _ := s.freeOrdinal(position)
			s.seats[ordinal], s.beside[ordinal] = seat{position, node}, u.ordinal
			room--
		}
	}
}

func (s *seating) hasStandIn(position int) bool {
	for _, own := range s.seats {
		if own.position == position && own.node != "" {
			return true
		}
	}
	return false
}

// recordSeats keeps the seat of a unit that is not wanted until its Pods are gone, so that each plan ousts the same one.
func (m *Model) recordSeats(s *seating, pool poolName, wanted map[int]bool) {
	for _, ordinal := range slices.Sorted(maps.Keys(s.seats)) {
		own := s.seats[ordinal]
		if exists := wanted[ordinal] || s.occupants[ordinal] != nil; exists && own != (seat{position: ordinal}) {
			name := m.unitName(pool, ordinal)
			m.StandIns = append(m.StandIns, workloadv1alpha1.StandInStatus{Group: name.Group, RoleID: name.RoleID, Position: int32(own.position), Node: own.node})
		}
	}
}

// Ousts reports whether the unit with an ordinal is not wanted because another one has its position.
func (p *Pool) Ousts(ordinal int) bool {
	s := p.seating
	return s != nil && (s.ousted[ordinal] || s.occupants[ordinal] == nil && s.isStuck(ordinal))
}

// place sets what follows from the position of a unit.
func (p *Pool) place(u *Unit, ordinal int) {
	u.Position = p.seating.position(ordinal)
	if s := p.seating; s != nil {
		if _, isBeside := s.beside[ordinal]; isBeside {
			u.Relieves = s.seats[ordinal].node
		}
		u.isExtra = u.Relieves != "" || s.ousted[ordinal]
	}
	u.Protected = p.protects(u.Position)
}
