package hostownership

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// host contains the objects that are admitted to a set of overlapping hosts.
type host struct {
	// admitted lists the objects that may use the hosts, in the order of their arrival. Objects that the current
	// decision admitted come last.
	admitted []*claimant
	// owners caches the results of ownersOf.
	owners map[string][]*claimant
}

// admit decides which objects may use the hosts. It keeps the previously admitted objects whose admission has not been
// revoked, and then adds the new objects that the owners allow.
func admit(all []*claimant) *host {
	h := &host{owners: map[string][]*claimant{}}
	for _, c := range all {
		if c.Unrecorded && c.hasRoute() {
			c.Record = h.inferRecord(c)
		}
		if c.Record.Admitted {
			h.admitted = append(h.admitted, c)
		}
	}
	for _, c := range slices.Clone(h.admitted) {
		if h.isRevoked(c) {
			c.PreviousState = PreviousState{}
			h.admitted = slices.DeleteFunc(h.admitted, func(m *claimant) bool { return m == c })
			clear(h.owners)
		}
	}
	// Objects that have a route go first, because an earlier plan admitted them and the manager stopped before it wrote
	// their status.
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

// inferRecord builds a Record from the HTTPRoute of an object that has no status.host. The object thereby keeps the
// names that it served under an earlier release, which compared only identical hosts.
func (h *host) inferRecord(c *claimant) Record {
	record := Record{Admitted: true, Models: c.Routed}
	if i := slices.IndexFunc(h.admitted, func(m *claimant) bool { return m.Host == c.Host }); i >= 0 {
		if first := h.admitted[i]; first.Namespace != c.Namespace && first.Allows(c.Namespace) {
			record.AdmittedBy = []types.UID{first.UID}
		}
	}
	return record
}

// addIfAllowed admits a new object if the host's owners allow its namespace, and records which owners admitted it.
func (h *host) addIfAllowed(c *claimant) {
	if c.Record.Admitted || h.permissionConflict(c) != nil {
		return
	}
	c.Record = Record{Admitted: true}
	for _, owner := range h.ownersOf(c.Host) {
		if owner.Namespace != c.Namespace || owner.isGuest() {
			c.Record.AdmittedBy = append(c.Record.AdmittedBy, owner.UID)
		}
	}
	if !slices.ContainsFunc(h.admitted, func(m *claimant) bool { return m.Host == c.Host }) {
		clear(h.owners)
	}
	h.admitted = append(h.admitted, c)
}

// isGuest reports whether another object has admitted this object to the host. It returns false for the objects of the
// namespace that was the first to use the host.
func (c *claimant) isGuest() bool { return len(c.Record.AdmittedBy) > 0 }

// isRevoked reports whether a host owner that admitted the object as a guest no longer allows the object's namespace.
// Only an owner that admitted a guest can remove it. As a result, no model stops serving when an owner is deleted and
// the host passes to the next object.
func (h *host) isRevoked(c *claimant) bool {
	return c.isGuest() && slices.ContainsFunc(h.ownersOf(c.Host), func(owner *claimant) bool {
		return slices.Contains(c.Record.AdmittedBy, owner.UID) && !owner.Allows(c.Namespace)
	})
}

// admittedBy returns the new AdmittedBy of an admitted object, which lists the owners that can revoke its admission.
// The namespace that arrived on the host first keeps that right even after it has replaced its own objects. If a guest
// (an object that another object admitted) inherits the host, it cannot remove the objects that are already admitted.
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

// permissionConflict returns a NotAllowed conflict if an owner of the host does not allow the object's namespace, and
// nil otherwise. With such a conflict, the object cannot get anything that it does not already have.
func (h *host) permissionConflict(c *claimant) *Conflict {
	for _, owner := range h.ownersOf(c.Host) {
		if !owner.Allows(c.Namespace) {
			return &Conflict{Kind: NotAllowed, Competitor: owner.rank}
		}
	}
	return nil
}

// ownersOf returns the admitted objects whose permission is needed to use a host. A wildcard host has several owners if
// it covers the hosts of several objects.
func (h *host) ownersOf(name string) []*claimant {
	owners, known := h.owners[name]
	if known {
		return owners
	}
	seen := map[string]bool{}
	for _, m := range h.admitted {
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

// ownerOf returns the owner of a host: the first admitted object of the namespace that arrived first. If that namespace
// has left, the owner is the first guest (an object that another object has admitted). At least one admitted object
// must cover the host. After an upgrade, two namespaces can both count as first. The namespace with the narrower host
// then wins, because that host gets the requests.
func (h *host) ownerOf(name string) *claimant {
	covering := slices.DeleteFunc(slices.Clone(h.admitted), func(m *claimant) bool { return !hostpattern.Covers(m.Host, name) })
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
