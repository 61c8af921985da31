package state

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
)

// readPairs sets up the rule that decides which prefill and decode replicas can work together. It does nothing for a
// model without prefill and decode roles.
func (v *View) readPairs() {
	v.prefillRole = prefilldecode.Of(v.ModelServing).PrefillRole
	if v.prefillRole == "" {
		return
	}
	v.pairs = pairing.New(slices.Collect(maps.Keys(v.Revisions.objects)), func(hash string) *pairing.Revision {
		if rev := v.Revisions.Get(hash); rev != nil {
			return modelnames.ForPairing(v.ModelServing, rev.Template)
		}
		return nil
	})
}

// hasPair returns false if a group has fully Ready decode replicas, but all of them lack a compatible prefill server.
func (v *View) hasPair(g *Group, gone Gone) bool {
	if v.pairs == nil || !g.Mixed {
		return true
	}
	isDecode := func(r *Replica) bool { return r.IsWhole(gone) && v.IsFront(r) }
	isPaired := func(r *Replica) bool { return isDecode(r) && !v.lacksPrefill(g, r, gone) }
	return slices.ContainsFunc(g.Replicas, isPaired) || !slices.ContainsFunc(g.Replicas, isDecode)
}

// lacksPrefill reports whether a decode replica needs a prefill server, and is compatible with none of its group's
// fully Ready prefill replicas. It returns false if the group has no such replicas at all, because hasRoles checks that
// case.
func (v *View) lacksPrefill(g *Group, decode *Replica, gone Gone) bool {
	if v.pairs == nil || !g.Mixed {
		return false
	}
	hasOthers := false
	for _, r := range g.Replicas {
		if !r.IsWhole(gone) || !v.isOfRole(r, v.prefillRole) {
			continue
		}
		if v.pairs.Pairs(r.origin(), decode.origin()) {
			return false
		}
		hasOthers = true
	}
	return hasOthers && v.NeedsRole(g, v.Revisions.Update, v.prefillRole)
}

func (r *Replica) origin() pairing.Origin {
	return pairing.Origin{Role: r.Role, Revision: r.Revision, RoleHash: r.RoleHash}
}
