package balancer

import "time"

// borrowUnsentSlot selects a server for one part of a prompt list when the slots of all engines are taken. Some slots
// can be reserved for later parts, which are not sent until the quarantine's isolation of the list ends. The part uses
// such a slot if its own engine is really full. Otherwise the first part would wait in a full engine while the later
// parts keep the other engines idle.
//
// Other requests must not do this. The slots that they would find usually belong to requests that are about to be sent,
// so they would give up their cached prefix and still have to wait.
func (p *Picker) borrowUnsentSlot(given *Candidate, candidates []Candidate, now time.Time) *Candidate {
	peers := p.config.Peers.Peers()
	freeSlots := func(c *Candidate) int {
		return p.queueSlots(c) - c.inEngine(peers, now) + max(0, c.Load.Unsent()-c.own)
	}
	if freeSlots(given) > 0 {
		return given
	}
	best, most := given, 0
	for i := range candidates {
		if free := freeSlots(&candidates[i]); free > most {
			best, most = &candidates[i], free
		}
	}
	return best
}
