package facts

import (
	"iter"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/state"
)

// In a model with prefill and decode roles, a replica of either role works only with a partner, which is a compatible
// replica of the other role in the same group. Package pairing decides which replicas are compatible, and so form a
// pair. A group is split while some of its prefill and decode replicas are incompatible, which happens only during a
// RoleRollingUpdate that changes the weights. Nothing in this file affects any other group.

// readPairs sets up the rule that decides which prefill and decode replicas are compatible. It does nothing for a model
// without those roles.
func (m *Model) readPairs() {
	role := prefilldecode.Of(m.ModelServing).PrefillRole
	if role == "" {
		return
	}
	// This view tracks the prefill role through a rollout that renames it, just as m.View tracks the decode role.
	m.prefill = new(*m.View)
	m.prefill.RequestRole = role
	hashes := []string{m.Update.Hash}
	for _, o := range m.History.Objects {
		hashes = append(hashes, m.Revisions.HashOf(o.Name))
	}
	m.pairs = pairing.New(hashes, func(hash string) *pairing.Revision {
		if rev := m.Revisions.Get(hash); rev != nil {
			return modelnames.ForPairing(m.ModelServing, rev.Template)
		}
		return nil
	})
}

// IsPrefill reports whether a role replica is a prefill server.
func (m *Model) IsPrefill(r *state.Replica) bool {
	return m.prefill != nil && m.prefill.IsFront(r) && !m.View.IsFront(r)
}

// originOf returns the role and template hashes that a role replica would have with revision rev, or its current ones
// if rev is nil.
func originOf(r *state.Replica, rev *state.Revision) pairing.Origin {
	if rev == nil {
		return pairing.Origin{Role: r.Role, Revision: r.Revision, RoleHash: r.RoleHash}
	}
	return pairing.Origin{Role: r.Role, Revision: rev.Hash, RoleHash: rev.Template.RoleHashes[r.Role]}
}

// WouldPair reports whether a prefill and a decode replica, given in either order, would be compatible with each other
// if a had the revision ofA and b had the revision ofB. A nil revision means the replica's current revision.
func (m *Model) WouldPair(a *state.Replica, ofA *state.Revision, b *state.Replica, ofB *state.Revision) bool {
	if m.View.IsFront(a) {
		return m.pairs.Pairs(originOf(b, ofB), originOf(a, ofA))
	}
	return m.pairs.Pairs(originOf(a, ofA), originOf(b, ofB))
}

// areOpposite reports whether one of two role replicas is a prefill server and the other is a decode server.
func (m *Model) areOpposite(a, b *state.Replica) bool {
	return m.View.IsFront(a) && m.IsPrefill(b) || m.View.IsFront(b) && m.IsPrefill(a)
}

// ArePartners reports whether two role replicas in a group are a prefill and a decode replica that can work together.
func (m *Model) ArePartners(a, b *state.Replica) bool {
	return m.areOpposite(a, b) && m.WouldPair(a, nil, b, nil)
}

// HasPartner reports whether a prefill or decode replica has a compatible replica of the other role in its group that
// meets a condition.
func (m *Model) HasPartner(r *state.Replica, is func(*state.Replica) bool) bool {
	return slices.ContainsFunc(r.Group.Replicas, func(other *state.Replica) bool { return is(other) && m.ArePartners(r, other) })
}

// NeedsPairs reports whether a group needs both a prefill and a decode replica in order to serve.
func (m *Model) NeedsPairs(g *Observed) bool {
	return m.prefill != nil && m.View.NeedsRole(g, m.Update, m.prefill.RequestRole) && m.View.NeedsRole(g, m.Update, m.View.RequestRole)
}

// IsSplit reports whether a group needs both prefill and decode, and contains a prefill and a decode replica that
// cannot work together.
func (m *Model) IsSplit(g *Observed) bool {
	if !g.Mixed || !m.NeedsPairs(g) {
		return false
	}
	for prefill, decode := range m.combinations(g) {
		if !m.pairs.Pairs(prefill, decode) {
			return true
		}
	}
	return false
}

// combinations yields every combination of a prefill template and a decode template that a group's active replicas use.
func (m *Model) combinations(g *Observed) iter.Seq2[pairing.Origin, pairing.Origin] {
	var prefill, decode []pairing.Origin
	for _, r := range g.Replicas {
		switch origin := originOf(r, nil); {
		case r.ActivePods == 0, slices.Contains(prefill, origin), slices.Contains(decode, origin):
		case m.View.IsFront(r):
			decode = append(decode, origin)
		case m.IsPrefill(r):
			prefill = append(prefill, origin)
		}
	}
	return func(yield func(prefill, decode pairing.Origin) bool) {
		for _, p := range prefill {
			for _, d := range decode {
				if !yield(p, d) {
					return
				}
			}
		}
	}
}

// Unpaired returns the available prefill and decode replicas that have no available partner. A replica for which the
// gone function returns true does not count as a partner. Unpaired returns nil unless IsSplit is true for the group.
func (m *Model) Unpaired(g *Observed, gone state.Gone) (unpaired []*state.Replica) {
	if !m.IsSplit(g) {
		return nil
	}
	isWhole := func(r *state.Replica) bool { return r.IsWhole(gone) }
	for _, r := range g.Replicas {
		if needsPartner := m.View.IsFront(r) || m.IsPrefill(r); needsPartner && r.Available && !m.HasPartner(r, isWhole) {
			unpaired = append(unpaired, r)
		}
	}
	return unpaired
}

// PairEvidence returns the hashes of the revisions that prove a group's prefill and decode replicas to be compatible.
// These revisions need not have any Pods.
func (m *Model) PairEvidence(g *Observed) (hashes []string) {
	if m.pairs == nil || !g.Mixed {
		return nil
	}
	for prefill, decode := range m.combinations(g) {
		evidence := m.pairs.Evidence(prefill, decode)
		hashes = append(hashes, evidence[:]...)
	}
	return hashes
}
