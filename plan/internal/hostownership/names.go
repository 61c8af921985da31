package hostownership

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// priority ranks the objects that compete for a model name. The higher priority wins. Among equal priorities, the
// object whose HTTPRoute gets most of the name's requests wins, so that a canary does not inherit an alias that is no
// longer shared. After that, the object that arrived on the host first wins.
type priority int

const (
	none priority = iota
	// wanted means that the name is only in the object's spec.
	wanted
	// routed means that the name is in the object's HTTPRoute, but the manager stopped before it wrote the status.
	routed
	// standby means that the object is next in line for a name that belongs to another object in its namespace.
	standby
	// recorded means that the name is in the object's status. This counts even if the name was removed from the spec,
	// because the HTTPRoute can still match it.
	recorded
	// served means that the name is in both the object's status and its HTTPRoute.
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

// candidate is an admitted object that competes for a model name.
type candidate struct {
	*claimant
	priority priority
}

// excludes reports whether c, which has won a model name, keeps a weaker candidate from getting that name. Two objects
// that have already recorded the name on different hosts both keep it, because an earlier release allowed that.
// Requests then go to the narrower host.
func (c candidate) excludes(weaker candidate) bool {
	coexist := weaker.priority >= recorded && c.Host != weaker.Host
	return !coexist && hostpattern.Overlap(c.Host, weaker.Host)
}

// conflictOver returns why an admitted object does not get a model name that it wants, or nil if it gets the name.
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
	return h.permissionConflict(self)
}

// candidates returns the admitted objects that compete for a model name, with the strongest first.
func (h *host) candidates(self *claimant, name string) (candidates []candidate) {
	for _, m := range h.admitted {
		// An object on a wider host may have lost a conflict to an object that is not among these claims. If the loser
		// still counted as a candidate, it would block the name forever.
		lostElsewhere := m.Refused && m.isWiderThan(self)
		switch p := m.priorityFor(name); {
		case p > wanted:
			candidates = append(candidates, candidate{m, p})
		case p == none, lostElsewhere, h.permissionConflict(m) != nil:
			continue
		case h.isLeaving(m.Namespace, name):
			// A single change moved the name between two objects in a namespace, so no plan had the chance to record
			// this object as next in line for the name. Give it that priority anyway.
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

// isLeaving reports whether an admitted object in the namespace has removed a model name from its spec, but still has
// that name in its HTTPRoute.
func (h *host) isLeaving(namespace, name string) bool {
	return slices.ContainsFunc(h.admitted, func(m *claimant) bool {
		return m.Namespace == namespace && m.routes(name) && !m.wants(name)
	})
}

// conflictWithWinners returns why a candidate cannot get a model name, given the stronger candidates that have won it.
// It returns nil if the candidate gets the name too.
func (h *host) conflictWithWinners(c candidate, name string, winners []candidate) *Conflict {
	var conflict *Conflict
	for _, w := range winners {
		// The two objects have been sharing the name, and the winner has removed it from its spec.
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
		if i := slices.IndexFunc(h.admitted, c.wouldHide); i >= 0 {
			return &Conflict{HidesModels, h.admitted[i].rank, name}
		}
	}
	return conflict
}

// wouldHide reports whether c, as the default backend of its host, would receive the requests for another object's
// model names. That can happen because Gateways prefer the more specific hostname, regardless of what its route
// matches.
func (c *claimant) wouldHide(other *claimant) bool {
	names := slices.Concat(other.Record.Models, other.Routed)
	if other.rank < c.rank && !other.Refused {
		names = append(names, other.Wants...)
	}
	return other.isWiderThan(c) && slices.ContainsFunc(names, func(name string) bool { return name != Default })
}

// leaving returns the model names that an object has removed from its spec but must keep serving. For each of these
// names, another object in the same namespace is about to take over, but no other object serves the name yet.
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
		if isGivenUp && slices.ContainsFunc(h.admitted, isSuccessor) && !slices.ContainsFunc(h.admitted, servesIt) {
			names = append(names, name)
		}
	}
	return names
}

// isAboutToServe reports whether an admitted object can expect to get a model name that is not in its HTTPRoute yet.
func (h *host) isAboutToServe(m *claimant, name string) bool {
	if !m.wants(name) || m.routes(name) {
		return false
	}
	if m.priorityFor(name) >= standby {
		return true
	}
	// An object that has not been planned since it asked for the name has no record of the name, and does not report a
	// conflict over it either.
	return (!m.Refused || m.ChangedSinceRefusal) && h.permissionConflict(m) == nil
}

// allRequests is the routedWeight for a model name that an HTTPRoute matches without a traffic weight.
const allRequests = math.MaxInt32

// routedWeight returns the traffic weight that the object's HTTPRoute gives to a model name. It returns allRequests for
// an unweighted name, and -1 if the route does not match the name.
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
