package version

import "github.com/gangway-serving/gangway/plan/internal/facts"

// selectProtected returns which units (ServingGroups or role replicas) a percentage partition excludes from the
// rollout. isShort is true if fewer units are protected than the partition requires. Units with the current revision
// are selected first. Units without Pods come next, and get the current revision as a result. A unit that runs another
// revision is never selected.
func (p *Pool) selectProtected(units []Unit) (protected []bool, isShort bool) {
	protected = make([]bool, len(units))
	selected := 0
	selectUpTo := func(limit int, qualifies func(Origin) bool) {
		for i, u := range units {
			isCandidate := u.Counts && !u.Extra && !protected[i]
			if selected < limit && isCandidate && qualifies(u.Origin) {
				protected[i] = true
				selected++
			}
		}
	}
	if p.Current == p.Update {
		selectUpTo(p.Partition, p.HasCurrent)
		return protected, false
	}
	// A group that is waiting for quota ranks like a group without Pods. Becoming protected can change its size, which recreates its Pods.
	// If the group lost its protection while it had no Pods, it would be recreated in a loop.
	//
	// An empty group must not displace a group with Pods either. The surge is sized by the groups with Pods alone, so the displaced
	// group would wait forever for its surge.
	selectUpTo(p.Partition, func(o Origin) bool { return p.HasCurrent(o) && !o.Queued && !o.Empty })
	// Units with a withdrawn revision become protected when the rollout replaces them, so the limit leaves part of the
	// partition for them. The surge that was added for these units must not be protected instead, because it is removed
	// afterward.
	limit := p.Partition - min(p.Surge, p.countWithdrawn(units))
	// A unit that had the update revision comes last, so that a canary is still a canary after it recovers.
	selectUpTo(limit, func(o Origin) bool { return p.HasCurrent(o) || !o.Pinned && !SameTemplate(p.Role, o.Own, p.Update) })
	selectUpTo(limit, func(o Origin) bool { return !o.Pinned })
	return protected, selected < p.Partition
}

func (p *Pool) countWithdrawn(units []Unit) int {
	return facts.Count(units, func(u Unit) bool { return u.Counts && u.Outdated && !p.HasCurrent(u.Origin) })
}

// HasCurrent reports whether a group or role replica has or had the revision that the rollout is leaving. It assumes so
// for outdated Pods whose revision is inconclusive.
func (p *Pool) HasCurrent(o Origin) bool {
	isUnknown := o.Own == nil || facts.IsRestored(o.Own)
	if isUnknown || SameTemplate(p.Role, o.Own, p.Update) {
		return o.Outdated
	}
	return SameTemplate(p.Role, o.Own, p.Current)
}
