package arbiter

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
)

// WaitGang postpones an optional role replica that has its own gang until the required replicas have nodes.
const WaitGang action.WaitReason = "Gang"

// WaitEviction means that a replacement replica will take over when the original replica is evicted from its drained
// node.
const WaitEviction action.WaitReason = "Eviction"

// WaitNodeDisruption means that a replacement replica runs alongside a replica whose node is being terminated or is
// lost, until it takes over.
const WaitNodeDisruption action.WaitReason = "Departure"

// WaitEvicting postpones creating a role replica's missing Pods while a pending eviction of their predecessors could
// delete them, because they have the same names.
const WaitEvicting action.WaitReason = "Evicting"

// WaitProbeGrace means that the rollout budget still protects an outdated replica, because its probes have only just
// started to fail.
const WaitProbeGrace action.WaitReason = "ProbeGrace"

// WaitOwnWeights postpones creating a group's Pods because none of the revisions that the group can use has its weights
// downloaded yet.
const WaitOwnWeights action.WaitReason = "OwnWeights"

// WaitSwap postpones creating an additional replica while another model is swapped in.
const WaitSwap action.WaitReason = "Turn"

// Drain describes which of a group's writes are waiting for in-flight requests to finish.
type Drain struct {
	// Deletions lists the Pods whose in-flight requests delay a deletion.
	Deletions []string
	// Images maps a role replica's ID to the Pod whose in-flight requests delay the replica's in-place update.
	Images map[string]string
}

func (g *Group) setWait(u *target.Unit, wait action.Wait) {
	if g.waits == nil {
		g.waits = map[*target.Unit]action.Wait{}
	}
	g.waits[u] = wait
}

func (g *Group) postpone(p *Proposal, reason action.WaitReason) {
	u := p.unit()
	switch {
	case p.Reason == ReasonRecovery && reason == action.WaitRollout:
		reason = action.WaitEscalation
	case u.Pool == nil:
		// Waits are not shown for the replicas of a removed role, so record the wait on the group.
		u = &g.Unit
		if reason == action.WaitGroupBudget {
			reason = action.WaitRollout
		}
	}
	g.setWait(u, action.Wait{Reason: reason})
}

func (o *Outcome) withhold(p *Proposal) {
	wait := action.Wait{Reason: action.WaitCapacity, For: p.For}
	switch p.Reason {
	case ReasonQuota:
		wait.Reason = action.WaitQuota
	case ReasonWithheld:
		name := p.Group.Name
		if p.Replica != nil {
			name += "/" + p.Replica.ID
		}
		wait.Reason, o.Withheld = WaitSwap, append(o.Withheld, name)
	}
	p.Group.setWait(p.unit(), wait)
}

// WaitsForSwap reports whether the whole group is withheld while another model is swapped in. The group then gets no
// gang either, because a gang would reserve capacity in its queue.
func (g *Group) WaitsForSwap() bool { return g.WaitOf(&g.Unit) == WaitSwap }

// WaitOf returns why a group's or role replica's replacement, or the creation of its missing Pods, is postponed. It
// returns "" if nothing is postponed.
func (g *Group) WaitOf(u *target.Unit) action.WaitReason { return g.waits[u].Reason }

// Awaited returns the names of the groups, role replicas, roles or queue that u is waiting for.
func (o *Outcome) Awaited(g *Group, u *target.Unit) []string {
	switch g.WaitOf(u) {
	case action.WaitQueue:
		return []string{o.Refusal.Queue}
	case action.WaitDependency:
		return u.Pool.Progress.Missing
	case action.WaitCallers:
		return u.Pool.Progress.Callers
	case WaitPartner, WaitLastPartner:
		return []string{g.Split.Other(u.Pool).Role}
	case action.WaitSkew:
		return []string{u.Pool.Progress.Slowest}
	case action.WaitRollout, action.WaitEscalation:
		return o.budgets[u.Pool].waitsFor(u.Key)
	case action.WaitGroupBudget:
		return o.budgets[o.Pool].waitsFor(g.Key)
	default:
		return g.waits[u].For
	}
}

// ExhaustedBudgets returns human-readable names for the budgets and other limits that keep the plan from replacing more
// replicas.
func (o *Outcome) ExhaustedBudgets() []string {
	budgets := map[string]bool{}
	for _, g := range o.Order {
		for u, wait := range g.waits {
			switch wait.Reason {
			case action.WaitQueue:
				budgets["queue "+o.Refusal.Queue+" to be open"] = true
			case WaitHold:
				budgets["a revision that does not fail requests"] = true
			case WaitWeights:
				budgets["the weights"] = true
			case WaitReadiness:
				budgets["Kueue"] = true
			case WaitNames:
				budgets["minReadySeconds"] = true
			case action.WaitUnproven:
				budgets["a proven revision"] = true
			case WaitPartner, WaitLastPartner:
				budgets["a matching prefill and decode pair"] = true
			case action.WaitSkew:
				budgets["maxSkew"] = true
			case action.WaitDependency, action.WaitCallers:
				budgets["dependencies"] = true
			case action.WaitRollout, action.WaitGroupBudget, action.WaitEscalation:
				if wait.Reason == action.WaitRollout && u.Pool != o.Pool {
					budgets["maxUnavailable of "+u.Pool.Role] = true
				} else {
					budgets["maxUnavailable"] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(budgets))
}

// Waits returns everything that a group and its role replicas are waiting for.
func (o *Outcome) Waits(g *Group, drain Drain) (waits []action.Wait) {
	if len(drain.Deletions) > 0 {
		waits = append(waits, action.Wait{Reason: action.WaitDrain, For: slices.Compact(slices.Sorted(slices.Values(drain.Deletions)))})
	}
	waits = append(waits, o.terminationWaits(g)...)
	if !g.IsKept() {
		return waits
	}
	switch {
	case g.Target() == nil:
		waits = append(waits, action.Wait{Reason: action.WaitRevision, For: []string{o.Revisions.NameOf(g.Hash)}})
	case facts.LacksWeights(g.Target()) && !g.Available:
		waits = append(waits, action.Wait{Reason: WaitOwnWeights})
	case g.IsPendingReplacement():
		waits = append(waits, replacementWait("", g.ReplacementFor))
	case g.Outdated && o.Paused:
		waits = append(waits, action.Wait{Reason: action.WaitPaused})
	case g.Outdated && g.Protected:
		waits = append(waits, action.Wait{Reason: action.WaitPartition})
	case g.Surge && g.Available && !g.Outdated:
		waits = append(waits, action.Wait{Reason: action.WaitSurge})
	}
	if reason := g.WaitOf(&g.Unit); reason != "" {
		waits = append(waits, action.Wait{Reason: reason, For: o.Awaited(g, &g.Unit)})
	}
	return slices.Concat(waits, o.replicaWaits(g), o.graceWaits(g), o.evictionWaits(g), g.Recovery.Waits, g.updateWaits(drain))
}

func replacementWait(roleID string, d facts.NodeDisruption) action.Wait {
	wait := action.Wait{Reason: WaitNodeDisruption, RoleID: roleID, For: []string{d.Node}, Cause: d.Cause}
	if d.IsDrain {
		wait.Reason = WaitEviction
	}
	return wait
}

// terminationWaits returns the waits for the terminating Pods and gangs that must disappear before a group can be
// recreated or fully deleted.
func (o *Outcome) terminationWaits(g *Group) []action.Wait {
	terminating, stuck := action.Wait{Reason: action.WaitTerminating}, action.Wait{Reason: action.WaitForceDelete}
	for _, p := range g.AllPods() {
		if p.IsTerminating() {
			terminating.For = append(terminating.For, p.Name)
		}
		if at, ok := o.ForceDeletionTime(p.Pod); ok && o.Clock.Now.Before(at) {
			stuck.For = append(stuck.For, p.Name)
			if stuck.Until.IsZero() || at.Before(stuck.Until) {
				stuck.Until = at
			}
		}
	}
	for _, pg := range g.Gangs {
		if facts.IsEnding(pg, g.Observed) {
			terminating.For = append(terminating.For, pg.GetName())
		}
	}
	return slices.DeleteFunc([]action.Wait{terminating, stuck}, func(w action.Wait) bool { return len(w.For) == 0 })
}

func (o *Outcome) replicaWaits(g *Group) (waits []action.Wait) {
	quota := false
	for r := range g.WantedReplicas() {
		switch reason := g.WaitOf(&r.Unit); {
		case g.Gone(r.Replica):
		case reason == action.WaitQuota:
			quota = o.QuotaExceeded
		case reason != "":
			waits = append(waits, action.Wait{Reason: reason, RoleID: r.ID, For: o.Awaited(g, &r.Unit)})
		case r.Priority != target.Required && g.Target() != nil && o.Layout(g.Group).Places[r.ID].Waits:
			waits = append(waits, action.Wait{Reason: WaitGang, RoleID: r.ID})
		case r.IsPendingReplacement():
			waits = append(waits, replacementWait(r.ID, r.ReplacementFor))
		case r.Surge && r.Available:
			waits = append(waits, action.Wait{Reason: action.WaitSurge, RoleID: r.ID})
		case o.isKeptByPartition(r):
			waits = append(waits, action.Wait{Reason: action.WaitPartition, RoleID: r.ID})
		}
	}
	if quota {
		waits = append(waits, action.Wait{Reason: action.WaitQuota})
	}
	return waits
}

// graceWaits returns a WaitProbeGrace for each role replica that has only just failed a probe, if the rollout is
// waiting for a budget before it can replace that role replica or its group.
func (o *Outcome) graceWaits(g *Group) (waits []action.Wait) {
	groupWaits := !g.Serving && g.WaitOf(&g.Unit) == action.WaitRollout
	for r := range g.WantedReplicas() {
		own := g.WaitOf(&r.Unit)
		waitsForBudget := groupWaits || own == action.WaitRollout || own == action.WaitGroupBudget
		if waitsForBudget && o.ReplicaHealth(r.Replica) == facts.Unready {
			waits = append(waits, action.Wait{Reason: WaitProbeGrace, RoleID: r.ID, Until: o.GraceEnd(r.Replica)})
		}
	}
	return waits
}

func (o *Outcome) evictionWaits(g *Group) (waits []action.Wait) {
	for r := range g.WantedReplicas() {
		pods, until := o.ReservedNames(g.Ordinal, r.ID)
		if len(pods) > 0 {
			waits = append(waits, action.Wait{Reason: WaitEvicting, RoleID: r.ID, For: pods, Until: until})
		}
	}
	return waits
}

func (o *Outcome) isKeptByPartition(r *target.Replica) bool {
	return r.Protected && r.ActivePods > 0 && !o.Paused && r.Target() != o.Update
}

func (g *Group) updateWaits(drain Drain) (waits []action.Wait) {
	for _, r := range g.Replicas {
		switch pod := drain.Images[r.ID]; {
		case r.Update == nil || g.Gone(r):
		case pod != "":
			waits = append(waits, action.Wait{Reason: action.WaitImages, RoleID: r.ID, For: []string{pod}})
		default:
			waits = append(waits, action.Wait{Reason: action.WaitRestart, RoleID: r.ID})
		}
	}
	return waits
}
