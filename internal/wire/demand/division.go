package demand

import "slices"

// division gives the slots of a backend to the data planes, one slot at a time. Each data plane computes it from the same
// claims, so they agree on who has which slot without talking to each other.
type division struct {
	capacity *Capacity
	// own is the index of the data plane that computes it, and turn is the current TimeSlice.
	own, turn int
	// nextServer has for each data plane the index of the server on which it looks for its next slot.
	nextServer []int

	// free has the slots that nobody has got, and leftByOthers also those of the own data plane.
	free, leftByOthers Share
	ownSlots           []int
	// unmet has the priorities for which another data plane has got fewer slots than it claims, or waits for prompts to be read.
	unmet []int
}

func newDivision(c *Capacity, a *BackendAdvice, turn int64) *division {
	d := &division{
		capacity:     c,
		own:          a.Own,
		turn:         int(turn),
		free:         c.spread(c.Slots()),
		leftByOthers: c.spread(c.Slots()),
		ownSlots:     make([]int, len(c.Servers)),
	}
	// The data planes begin as far apart as they can.
	for plane := range a.SlotClaims {
		d.nextServer = append(d.nextServer, plane*len(c.Servers)/len(a.SlotClaims))
	}
	return d
}

// grant serves the claims of all data planes, from the highest priority down.
func (d *division) grant(claims [][]Claim) {
	var priorities []int
	for _, c := range slices.Concat(claims...) {
		priorities = append(priorities, c.Priority)
	}
	slices.Sort(priorities)
	for _, priority := range slices.Backward(slices.Compact(priorities)) {
		d.grantPriority(claims, priority)
	}
}

func (d *division) grantPriority(claims [][]Claim, priority int) {
	wanted := make([]int, len(claims))
	for plane := range claims {
		for _, c := range claims[plane] {
			if c.Priority != priority {
				continue
			}
			if c.WaitsForPrompts() && plane != d.own {
				d.unmet = append(d.unmet, priority)
			}
			if c.Server == 0 {
				wanted[plane] += c.usable()
			} else {
				d.grantOnServer(plane, c)
			}
		}
	}
	d.grantInRounds(wanted, d.capacity.MayUseReserve(priority))
	for plane, missing := range wanted {
		if missing > 0 && plane != d.own {
			d.unmet = append(d.unmet, priority)
		}
	}
}

// othersWaitAbove reports whether requests of a higher priority than this one wait in another data plane.
func (d *division) othersWaitAbove(priority int) bool {
	return len(d.unmet) > 0 && slices.Max(d.unmet) > priority
}

// grantOnServer serves a claim for a single server. It takes nothing if that server has no slots.
func (d *division) grantOnServer(plane int, c Claim) {
	server, found := slices.BinarySearch(d.capacity.Servers, c.Server)
	if !found {
		return
	}
	mayUseReserve := d.capacity.MayUseReserve(c.Priority)
	for n := 0; n < c.Slots && d.free.has(server, mayUseReserve); n++ {
		d.give(plane, server, mayUseReserve)
	}
}

// grantInRounds gives each data plane one slot in each round, until all have what they want or no slot is left. It
// subtracts these slots from wanted.
func (d *division) grantInRounds(wanted []int, mayUseReserve bool) {
	planes := d.order(wanted, mayUseReserve)
	for len(planes) > 0 {
		for _, plane := range planes {
			server, found := d.findSlot(plane, mayUseReserve)
			if !found {
				return
			}
			d.give(plane, server, mayUseReserve)
			d.nextServer[plane] = server + 1
			wanted[plane]--
		}
		planes = slices.DeleteFunc(planes, func(plane int) bool { return wanted[plane] == 0 })
	}
}

// order returns the data planes that want slots. With fewer slots than data planes, a fixed order would starve the last.
func (d *division) order(wanted []int, mayUseReserve bool) []int {
	var planes []int
	for plane, slots := range wanted {
		if slots > 0 {
			planes = append(planes, plane)
		}
	}
	first := 0
	switch {
	case !mayUseReserve && d.free.Unreserved < len(planes):
		// They take turns, because one slot for each would fill the reserve.
		first = d.turn % len(planes)
	case d.free.Slots() < len(planes):
		// Each puts itself first, and so sends one request. The engine serves these in their order of arrival.
		first = max(0, slices.Index(planes, d.own))
	}
	return slices.Concat(planes[first:], planes[:first])
}

func (d *division) findSlot(plane int, mayUseReserve bool) (server int, found bool) {
	servers := len(d.free.Servers)
	for i := range servers {
		server = (d.nextServer[plane] + i) % servers
		if d.free.has(server, mayUseReserve) {
			return server, true
		}
	}
	return 0, false
}

func (d *division) give(plane, server int, mayUseReserve bool) {
	d.free.take(server, mayUseReserve)
	if plane == d.own {
		d.ownSlots[server]++
	} else {
		d.leftByOthers.take(server, mayUseReserve)
	}
}

func (s *Share) has(server int, mayUseReserve bool) bool {
	hasUnreserved := s.Unreserved > 0 && s.Servers[server].Unreserved > 0
	return s.Servers[server].Slots > 0 && (mayUseReserve || hasUnreserved)
}

func (s *Share) take(server int, mayUseReserve bool) {
	s.Servers[server].Slots--
	if !mayUseReserve {
		s.Servers[server].Unreserved--
		s.Unreserved--
	}
}
