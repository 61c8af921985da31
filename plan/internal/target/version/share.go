package version

import "github.com/gangway-serving/gangway/plan/internal/facts"

// selectShare returns which units a percentage protects, and whether they are too few. It takes the units with the current
// revision first, and then units without Pods, which thereby get that revision. It never takes a unit that runs another one.
func (p *Pool) selectShare(units []Unit) (inShare []bool, isShort bool) {
	inShare = make([]bool, len(units))
	selected := 0
	selectUpTo := func(limit int, qualifies func(Origin) bool) {
		for i, u := range units {
			isCandidate := u.Counts && !u.Extra && !inShare[i]
			if selected < limit && isCandidate && qualifies(u.Origin) {
				inShare[i] = true
				selected++
			}
		}
	}
	selectUpTo(p.Partition, p.HasCurrent)
	if p.Current == p.Update {
		return inShare, false
	}
	// Units of a withdrawn revision fill the share when the rollout replaces them. The surge that it adds for them goes
	// away afterwards, so it must not take their places in the share.
	limit := p.Partition - min(p.Surge, p.countWithdrawn(units))
	// A unit that had the update revision comes last, so that a canary which recovers stays a canary.
	selectUpTo(limit, func(o Origin) bool { return !o.Pinned && !SameTemplate(p.Role, o.Own, p.Update) })
	selectUpTo(limit, func(o Origin) bool { return !o.Pinned })
	return inShare, selected < p.Partition
}

func (p *Pool) countWithdrawn(units []Unit) int {
	return facts.Count(units, func(u Unit) bool { return u.Counts && u.Outdated && !p.HasCurrent(u.Origin) })
}

// HasCurrent reports whether a unit has or had the current revision of a rollout. Outdated Pods get the benefit of the
// doubt if their revision does not tell.
func (p *Pool) HasCurrent(o Origin) bool {
	isUnknown := o.Own == nil || facts.IsRestored(o.Own)
	if isUnknown || SameTemplate(p.Role, o.Own, p.Update) {
		return o.Outdated
	}
	return SameTemplate(p.Role, o.Own, p.Current)
}
