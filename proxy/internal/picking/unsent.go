package picking

import "time"

// aheadOfUnsent selects a server for a request when the slots of all engines are taken. Some slots can belong to requests that have
// not been sent, such as the parts of a list that wait for their trial to end. The request uses such a slot if its own engine is
// really full. Otherwise the first part of a list would wait in a full engine while the later parts keep the other engines idle.
func (p *Picker) aheadOfUnsent(given *Candidate, candidates []Candidate, now time.Time) *Candidate {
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
