package demand

import "slices"

// division distributes a backend's slots among the proxy Pods, one slot at a time. Every proxy Pod computes the
// division from the same claims, so the Pods agree on the result without communicating with each other.
type division struct {
	capacity *Capacity
	// own is the index of the proxy Pod that computes the division, and timeSlice is the current TimeSlice.
	own, timeSlice int
	// nextServer contains, for each proxy Pod, the index of the server at which the search for its next slot starts.
	nextServer []int

	// The free field contains the slots that have not been granted yet. leftByOthers contains those slots plus the
	// slots granted to this proxy Pod.
	free, leftByOthers Share
	ownSlots           []int
	// unmet lists the priorities at which another proxy Pod still has demand. That Pod either was granted fewer slots
	// than it asked for, or has requests that wait for the servers to process earlier prompts.
	unmet []int
}

func newDivision(c *Capacity, a *BackendAdvice, timeSlice int64) *division {
	d := &division{
		capacity:     c,
		own:          a.Own,
		timeSlice:    int(timeSlice),
		free:         c.spread(c.Slots()),
		leftByOthers: c.spread(c.Slots()),
		ownSlots:     make([]int, len(c.Servers)),
	}
	// Spread the proxy Pods' starting servers as far apart as possible.
	for plane := range a.SlotClaims {
		d.nextServer = append(d.nextServer, plane*len(c.Servers)/len(a.SlotClaims))
	}
	return d
}

// grant assigns slots to the claims of all proxy Pods, starting with the highest priority.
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

// othersWaitAbove reports whether another proxy Pod has waiting requests with a higher priority than the given
// priority.
func (d *division) othersWaitAbove(priority int) bool {
	return len(d.unmet) > 0 && slices.Max(d.unmet) > priority
}

// grantOnServer grants a claim that is tied to one server, as far as that server has free slots. It never grants slots
// on another server.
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

// grantInRounds gives each proxy Pod one slot per round, until every Pod has the slots that it wants or no slot is
// left. The wanted argument holds the number for each Pod, and the granted slots are subtracted from it.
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

// order returns the indexes of the proxy Pods that want slots, in the order in which they get them. If there are fewer
// slots than Pods, the order is rotated, because a fixed order would starve the last Pods.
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
		// Giving one slot to every proxy Pod would use up the reserved slots, so rotate over time which Pod goes first.
		first = d.timeSlice % len(planes)
	case d.free.Slots() < len(planes):
		// Each proxy Pod puts itself first when it computes this order, and therefore sends one request. The engine
		// serves these requests in order of arrival.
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
