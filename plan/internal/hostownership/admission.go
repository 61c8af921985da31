package hostownership

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// host has the objects that may use some hosts that overlap.
type host struct {
	// members are in the order of their arrival, those that were admitted in this decision last.
	members []*claimant
	// owners caches the results of ownersOf.
	owners map[string][]*claimant
}

// admit returns the host with its members: the earlier members whose admission still stands, and then the new objects that
// the owners allow.
func admit(all []*claimant) *host {
	h := &host{owners: map[string][]*claimant{}}
	for _, c := range all {
		if c.Unrecorded && c.hasRoute() {
			c.Record = h.inferRecord(c)
		}
		if c.Record.Admitted {
			h.members = append(h.members, c)
		}
	}
	for _, c := range slices.Clone(h.members) {
		if h.isRevoked(c) {
			c.PreviousState = PreviousState{}
			h.members = slices.DeleteFunc(h.members, func(m *claimant) bool { return m == c })
			clear(h.owners)
		}
	}
	// Objects with a route go first: an earlier plan has admitted them, and the manager stopped before it wrote their status.
	for _, c := range all {
		if c.hasRoute() {
			h.addIfAllowed(c)
		}
	}
	for _, c := range all {
		if !c.hasRoute() {
			h.addIfAllowed(c)
		}
	}
	return h
}

func (c *claimant) hasRoute() bool { return len(c.Routed) > 0 }

// inferRecord lets an object keep what it served under an earlier release, which compared only equal hosts.
func (h *host) inferRecord(c *claimant) Record {
	record := Record{Admitted: true, Models: c.Routed}
	if i := slices.IndexFunc(h.members, func(m *claimant) bool { return m.Host == c.Host }); i >= 0 {
		if first := h.members[i]; first.Namespace != c.Namespace && first.Allows(c.Namespace) {
			record.AdmittedBy = []types.UID{first.UID}
		}
	}
	return record
}

// addIfAllowed makes a new object a member if the owners allow its namespace, and records which of them have admitted it.
func (h *host) addIfAllowed(c *claimant) {
	if c.Record.Admitted || h.refusal(c) != nil {
		return
	}
	c.Record = Record{Admitted: true}
	for _, owner := range h.ownersOf(c.Host) {
		if owner.Namespace != c.Namespace || owner.isGuest() {
			c.Record.AdmittedBy = append(c.Record.AdmittedBy, owner.UID)
		}
	}
	if !slices.ContainsFunc(h.members, func(m *claimant) bool { return m.Host == c.Host }) {
		clear(h.owners)
	}
	h.members = append(h.members, c)
}

// isGuest is false in the namespace that came to the host first.
func (c *claimant) isGuest() bool { return len(c.Record.AdmittedBy) > 0 }

// isRevoked reports whether an owner that has let a member in does not allow it any more. No other owner can remove it, so
// nothing stops when an object is deleted and the host passes to the next.
func (h *host) isRevoked(c *claimant) bool {
	return c.isGuest() && slices.ContainsFunc(h.ownersOf(c.Host), func(owner *claimant) bool {
		return slices.Contains(c.Record.AdmittedBy, owner.UID) && !owner.Allows(c.Namespace)
	})
}

// admittedBy returns the next AdmittedBy of a member. The namespace that came first can still revoke the admission of
// guests after it has replaced its own objects. A guest that inherits the host cannot remove the members that are there.
func (h *host) admittedBy(c *claimant) []types.UID {
	if !c.isGuest() {
		return nil
	}
	var admittedBy []types.UID
	for _, owner := range h.ownersOf(c.Host) {
		takesOver := !owner.isGuest() && owner.Allows(c.Namespace)
		if takesOver || slices.Contains(c.Record.AdmittedBy, owner.UID) {
			admittedBy = append(admittedBy, owner.UID)
		}
	}
	if len(admittedBy) == 0 {
		return c.Record.AdmittedBy
	}
	return admittedBy
}

// refusal returns why an object can get nothing that it does not have yet, or nil.
func (h *host) refusal(c *claimant) *Conflict {
	for _, owner := range h.ownersOf(c.Host) {
		if !owner.Allows(c.Namespace) {
			return &Conflict{Kind: NotAllowed, Competitor: owner.rank}
		}
	}
	return nil
}

// ownersOf returns the members whose permission a host needs. A wildcard has several if it covers their hosts.
func (h *host) ownersOf(name string) []*claimant {
	owners, known := h.owners[name]
	if known {
		return owners
	}
	seen := map[string]bool{}
	for _, m := range h.members {
		if common := hostpattern.Narrower(name, m.Host); !seen[common] && hostpattern.Overlap(name, m.Host) {
			seen[common] = true
			if owner := h.ownerOf(common); !slices.Contains(owners, owner) {
				owners = append(owners, owner)
			}
		}
	}
	h.owners[name] = owners
	return owners
}

// ownerOf returns the first member of the namespace that came to a host first, or the first guest if that has left. Some
// member must cover the host. After an upgrade, two namespaces can have come first: then the narrower host counts, which
// is the one that gets the requests.
func (h *host) ownerOf(name string) *claimant {
	covering := slices.DeleteFunc(slices.Clone(h.members), func(m *claimant) bool { return !hostpattern.Covers(m.Host, name) })
	var first *claimant
	for _, m := range covering {
		isNarrowest := first == nil || first.isWiderThan(m)
		if !m.isGuest() && isNarrowest {
			first = m
		}
	}
	if first == nil {
		return covering[0]
	}
	return covering[slices.IndexFunc(covering, func(m *claimant) bool { return m.Namespace == first.Namespace && !m.isGuest() })]
}

func (c *claimant) isWiderThan(other *claimant) bool {
	return c.Host != other.Host && hostpattern.Covers(c.Host, other.Host)
}
