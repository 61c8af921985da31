package oldplanner

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/scale"
	"github.com/gangway-serving/gangway/plan/state"
)

// scaleGroups decides which groups should exist, including those of a surge.
func (c *computation) scaleGroups() {
	outdated := 0
	units := make([]scale.Unit, 0, len(c.groups))
	for _, g := range c.groups {
		if !g.HasPods() {
			continue
		}
		if g.waiting {
			outdated++
		}
		u := scale.Unit{Ordinal: g.Ordinal, Protected: g.protected, Surge: g.Ordinal >= c.replicas, Terminating: g.ActivePods == 0, Available: g.available}
		if u.Down = !g.serving; !g.available {
			u.Size = g.wholeReplicas()
		}
		for _, r := range g.Replicas {
			u.Cost += r.Cost
		}
		units = append(units, u)
	}
	used := int(c.ms.Status.SurgeReplicas)
	c.surge = rollout.Surge(used, c.limits.MaxSurge, outdated, c.paused || c.refusal != nil, outdated == 0 && c.isSurgeDone(units, used))

	add, removed := c.chooseOrdinals(units, used)
	wanted := make(map[int]bool, len(add))
	for _, ordinal := range add {
		wanted[ordinal] = true
		if c.view.Group(ordinal) == nil {
			c.groups = append(c.groups, c.assess(&state.Group{Ordinal: ordinal, Name: names.Group(c.ms.Name, ordinal)}))
		}
	}
	slices.SortFunc(c.groups, func(a, b *group) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	for _, g := range c.groups {
		_, toRemove := slices.BinarySearch(removed, g.Ordinal)
		// A group without Pods that is not wanted may still have a PodGroup or Services.
		if toRemove || (!g.HasPods() && !wanted[g.Ordinal]) {
			g.decision, g.reason = remove, reasonScaleDown
		}
	}
}

// chooseOrdinals returns the ordinals of the groups to add and to remove. Surge groups are removed first,
// unless that leaves fewer serving or available groups than the spec wants.
func (c *computation) chooseOrdinals(units []scale.Unit, used int) (add, removed []int) {
	wanted := c.replicas + c.surge
	plain := slices.Clone(units)
	for i := range plain {
		plain[i].Surge = false
	}
	add, removed = scale.Decide(plain, wanted)
	if max(used, c.surge) == 0 {
		return add, removed
	}
	surgeFirst := slices.Clone(units)
	for i := range surgeFirst {
		surgeFirst[i].Down = false
	}
	_, spares := scale.Decide(surgeFirst, wanted)
	serving, available := leftAfterRemoval(units, spares)
	if s, a := leftAfterRemoval(units, removed); serving >= min(c.replicas, s) && available >= min(c.replicas, a) {
		return add, spares
	}
	return add, removed
}

// leftAfterRemoval returns how many units still serve, and are available, when some are removed.
func leftAfterRemoval(units []scale.Unit, removed []int) (serving, available int) {
	for _, u := range units {
		if _, toRemove := slices.BinarySearch(removed, u.Ordinal); toRemove {
			continue
		}
		if !u.Down {
			serving++
		}
		if u.Available {
			available++
		}
	}
	return serving, available
}

func (c *computation) isSurge(g *group) bool { return c.surge > 0 && g.Ordinal >= c.replicas }

// isSurgeDone reports whether a rollout no longer needs its surge groups: all groups exist, and the lowest ones, as many
// as the spec wants, are settled. A surge group can take the place of one for which there is no room.
func (c *computation) isSurgeDone(units []scale.Unit, surge int) bool {
	if surge == 0 {
		return true
	}
	if len(units) < c.replicas+surge && !c.hasNoReplicas(c.update) && !c.isQuotaExceeded() {
		return false
	}
	settled := 0
	for _, u := range units {
		switch g := c.group(u.Ordinal); {
		case settled == c.replicas:
		case c.isSettled(g):
			settled++
		case !c.lacksCapacity(g):
			return false
		}
	}
	return true
}
