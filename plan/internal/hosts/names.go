package hosts

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/spec/hostpattern"
)

// title is the right of an object to a name. The greater one wins, and of equal ones that of the first on the host.
type title int

const (
	none title = iota
	// wanted: only the spec has it.
	wanted
	// routed: the manager has stopped between the HTTPRoute and the status.
	routed
	standby
	// recorded counts even if the spec has dropped the name, since the HTTPRoute can still have it.
	recorded
	served
)

func (c *claimant) titleTo(name string) title {
	switch isRecorded, isRouted := slices.Contains(c.Record.Models, name), slices.Contains(c.Routed, name); {
	case isRecorded && isRouted:
		return served
	case isRecorded:
		return recorded
	case !slices.Contains(c.Wants, name):
		return none
	case slices.Contains(c.Record.Standby, name):
		return standby
	case isRouted:
		return routed
	}
	return wanted
}

// bid is a member that competes for a name.
type bid struct {
	*claimant
	title title
}

// excludes reports whether a bid that has won keeps a weaker one from the name. Two that have it on different hosts both
// stay: an earlier release has allowed that, and requests go to the narrower host.
func (b bid) excludes(weaker bid) bool {
	coexist := weaker.title >= recorded && b.Host != weaker.Host
	return !coexist && hostpattern.Overlap(b.Host, weaker.Host)
}

// contest returns nil if a member gets a name that it wants.
func (h *host) contest(self *claimant, name string) *Conflict {
	var winners []bid
	for _, b := range h.bids(self, name) {
		conflict := h.obstacle(b, name, winners)
		if b.claimant == self {
			return conflict
		}
		if conflict == nil {
			winners = append(winners, b)
		}
	}
	return h.refusal(self)
}

// bids returns those for a name, the strongest first.
func (h *host) bids(self *claimant, name string) (bids []bid) {
	for _, m := range h.members {
		// A wider host can have lost against an object that is not among the claims, and would then block the name for ever.
		lostElsewhere := m.Refused && m.isWiderThan(self)
		if t := m.titleTo(name); t > wanted || t == wanted && !lostElsewhere && h.refusal(m) == nil {
			if t == wanted && h.isLeaving(m.Namespace, name) {
				t = standby // Both specs have changed at once.
			}
			bids = append(bids, bid{m, t})
		}
	}
	slices.SortFunc(bids, func(a, b bid) int { return cmp.Or(cmp.Compare(b.title, a.title), cmp.Compare(a.rank, b.rank)) })
	return bids
}

// isLeaving reports whether a member in the namespace has given up a name that its route still has.
func (h *host) isLeaving(namespace, name string) bool {
	return slices.ContainsFunc(h.members, func(m *claimant) bool {
		return m.Namespace == namespace && slices.Contains(m.Routed, name) && !slices.Contains(m.Wants, name)
	})
}

// obstacle returns why a bid loses after the stronger ones have won, or nil.
func (h *host) obstacle(b bid, name string, winners []bid) *Conflict {
	var conflict *Conflict
	for _, w := range winners {
		if !w.excludes(b) {
			continue
		}
		if w.Namespace != b.Namespace || w.title < standby {
			return &Conflict{Taken, w.rank, name}
		}
		conflict = cmp.Or(conflict, &Conflict{StandsBy, w.rank, name})
	}
	if isNew := b.title == wanted || b.title == standby; conflict == nil && name == Default && isNew {
		if i := slices.IndexFunc(h.members, b.wouldHide); i >= 0 {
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

// leaving returns the names that a member has given up, and that their successor does not serve yet.
func (h *host) leaving(self *claimant) (names []string) {
	if self.isDefault() {
		return nil
	}
	for _, name := range self.Routed {
		awaits := func(m *claimant) bool {
			if m.Namespace != self.Namespace || !slices.Contains(m.Wants, name) || slices.Contains(m.Routed, name) {
				return false
			}
			// A successor that was not planned yet has no title, and no conflict.
			return m.titleTo(name) >= standby || !m.Refused && h.refusal(m) == nil
		}
		if name != Default && !slices.Contains(self.Wants, name) && slices.ContainsFunc(h.members, awaits) {
			names = append(names, name)
		}
	}
	return names
}
