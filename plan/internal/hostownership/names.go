package hostownership

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// priority is how strong the claim of an object to a name is. The higher priority wins. Among equal priorities, the object
// whose HTTPRoute gets most of the name's requests wins, so that a canary does not inherit an alias that is no longer shared.
// After that, the object that came to the host first wins.
type priority int

const (
	none priority = iota
	// wanted: only the spec has the name.
	wanted
	// routed: the HTTPRoute has the name, but the manager stopped before it wrote the status.
	routed
	// standby: the object is next in line for a name that another object of its namespace has.
	standby
	// recorded: the status has the name. This counts even if the spec has dropped the name, since the HTTPRoute can still have it.
	recorded
	// served: both the status and the HTTPRoute have the name.
	served
)

func (c *claimant) priorityFor(name string) priority {
	isRecorded := slices.Contains(c.Record.Models, name)
	isRouted := c.routes(name)
	switch {
	case isRecorded && isRouted:
		return served
	case isRecorded:
		return recorded
	case !c.wants(name):
		return none
	case slices.Contains(c.Record.Standby, name):
		return standby
	case isRouted:
		return routed
	}
	return wanted
}

// candidate is a member that competes for a name.
type candidate struct {
	*claimant
	priority priority
}

// excludes reports whether a candidate that has won keeps a weaker one from the name. Two that have it on different hosts both
// stay: an earlier release has allowed that, and requests go to the narrower host.
func (c candidate) excludes(weaker candidate) bool {
	coexist := weaker.priority >= recorded && c.Host != weaker.Host
	return !coexist && hostpattern.Overlap(c.Host, weaker.Host)
}

// conflictOver returns why a member does not get a name that it wants, or nil if it gets the name.
func (h *host) conflictOver(self *claimant, name string) *Conflict {
	var winners []candidate
	for _, c := range h.candidates(self, name) {
		conflict := h.conflictWithWinners(c, name, winners)
		if c.claimant == self {
			return conflict
		}
		if conflict == nil {
			winners = append(winners, c)
		}
	}
	return h.refusal(self)
}

// candidates returns the members that compete for a name, the strongest first.
func (h *host) candidates(self *claimant, name string) (candidates []candidate) {
	for _, m := range h.members {
		// A wider host can have lost against an object that is not among the claims, and would then block the name for ever.
		lostElsewhere := m.Refused && m.isWiderThan(self)
		switch p := m.priorityFor(name); {
		case p > wanted:
			candidates = append(candidates, candidate{m, p})
		case p == none, lostElsewhere, h.refusal(m) != nil:
			continue
		case h.isLeaving(m.Namespace, name):
			// One change has moved the name between two objects of a namespace, so no plan could record the standby.
			candidates = append(candidates, candidate{m, standby})
		default:
			candidates = append(candidates, candidate{m, wanted})
		}
	}
	slices.SortFunc(candidates, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(b.routedWeight(name), a.routedWeight(name)), cmp.Compare(a.rank, b.rank))
	})
	return candidates
}

// isLeaving reports whether a member in the namespace has given up a name that its route still has.
func (h *host) isLeaving(namespace, name string) bool {
	return slices.ContainsFunc(h.members, func(m *claimant) bool {
		return m.Namespace == namespace && m.routes(name) && !m.wants(name)
	})
}

// conflictWithWinners returns why a candidate loses after the stronger ones have won, or nil.
func (h *host) conflictWithWinners(c candidate, name string, winners []candidate) *Conflict {
	var conflict *Conflict
	for _, w := range winners {
		// Two objects have shared the name, and the winner has dropped it from its spec.
		leavesIt := w.Namespace == c.Namespace && !w.wants(name) && c.routes(name)
		switch {
		case !w.excludes(c), leavesIt:
			continue
		case w.Offer.Shares(c.Offer, name):
			if w.routedWeight(name) == allRequests && !c.routes(name) {
				conflict = cmp.Or(conflict, &Conflict{AboutToShare, w.rank, name})
			}
		case w.Namespace != c.Namespace || w.priority < standby:
			return &Conflict{Taken, w.rank, name}
		default:
			conflict = cmp.Or(conflict, &Conflict{StandsBy, w.rank, name})
		}
	}
	isNewDefault := name == Default && (c.priority == wanted || c.priority == standby)
	if conflict == nil && isNewDefault {
		if i := slices.IndexFunc(h.members, c.wouldHide); i >= 0 {
			return &Conflict{HidesModels, h.members[i].rank, name}
		}
	}
	return conflict
}

// wouldHide reports whether c, as a default, would get requests for the models of another member. Gateways prefer the
// narrower host, whatever its route matches.
func (c *claimant) wouldHide(other *claimant) bool {
	names := slices.Concat(other.Record.Models, other.Routed)
	if other.rank < c.rank && !other.Refused {
		names = append(names, other.Wants...)
	}
	return other.isWiderThan(c) && slices.ContainsFunc(names, func(name string) bool { return name != Default })
}

// leaving returns the names that a member has given up, and that have a successor, but nobody else to serve them yet.
func (h *host) leaving(self *claimant) (names []string) {
	if self.isDefault() {
		return nil
	}
	for _, name := range self.Routed {
		isGivenUp := name != Default && !self.wants(name)
		isSuccessor := func(m *claimant) bool { return m.Namespace == self.Namespace && h.isAboutToServe(m, name) }
		servesIt := func(m *claimant) bool {
			return m.Namespace == self.Namespace && m.Host == self.Host && m.wants(name) && m.routes(name)
		}
		if isGivenUp && slices.ContainsFunc(h.members, isSuccessor) && !slices.ContainsFunc(h.members, servesIt) {
			names = append(names, name)
		}
	}
	return names
}

// isAboutToServe reports whether a member can expect a name that its HTTPRoute does not have yet.
func (h *host) isAboutToServe(m *claimant, name string) bool {
	if !m.wants(name) || m.routes(name) {
		return false
	}
	if m.priorityFor(name) >= standby {
		return true
	}
	// A member that was not planned since it asked for the name has no record of it, and reports no conflict over it either.
	return (!m.Refused || m.ChangedSinceRefusal) && h.refusal(m) == nil
}

// allRequests is the routedWeight of an HTTPRoute that has a name without a weight.
const allRequests = math.MaxInt32

// routedWeight says how much of a name's requests the HTTPRoute of an object asks for. It is negative if the route lacks the name.
func (c *claimant) routedWeight(name string) int32 {
	if !c.routes(name) {
		return -1
	}
	if weight, isWeighted := c.RoutedWeights[name]; isWeighted {
		return weight
	}
	return allRequests
}

func (c *claimant) routes(name string) bool { return slices.Contains(c.Routed, name) }

func (c *claimant) wants(name string) bool { return slices.Contains(c.Wants, name) }
