package demand

import (
	"cmp"
	"slices"
)

// A report has at most this many claims for any server, and as many for a single server.
const maxClaims = 8

// Claim is a number of slots that the requests of one priority hold or wait for, in one data plane.
type Claim struct {
	Priority int `json:"priority,omitempty"`
	Slots    int `json:"slots"`
	// Server is 0 if any server will do. Otherwise it is the hash of the address of a server that has not answered for
	// unusually long. The requests that are stuck there have no use for the slots of other servers.
	Server uint64 `json:"server,omitempty,string"`
	// Fillable is 0 unless requests wait because the servers have enough prompts to read. Then it is how many of the Slots the
	// requests can fill meanwhile. Releases before 0.6.0 neither send it nor pass it on, and divide the slots without it.
	Fillable int `json:"fillable,omitempty"`
}

// WaitsForPrompts reports whether requests of the claim wait because the servers have enough prompts to read.
func (c Claim) WaitsForPrompts() bool { return c.Fillable > 0 }

// Backlog returns how many of the slots are for such requests.
func (c Claim) Backlog() int { return c.Slots - c.usable() }

// usable returns how many of the slots the requests would fill if they got them now.
func (c Claim) usable() int { return min(c.Slots, cmp.Or(c.Fillable, c.Slots)) }

func (c *Claim) add(other Claim) {
	if c.WaitsForPrompts() || other.WaitsForPrompts() {
		c.Fillable = c.usable() + other.usable()
	}
	c.Slots += other.Slots
}

// MergeSlotClaims returns a short, sorted list with the same number of slots. It is nil only for nil.
//
// If there are too many claims for single servers, the last ones become claims for any server. If there are too many
// priorities, the lowest ones count as the very lowest.
func MergeSlotClaims(claims []Claim) []Claim {
	claims = addEqualClaims(slices.Clone(claims))
	forOneServer := 0
	for i := range claims {
		if claims[i].Server != 0 {
			forOneServer++
		}
		if forOneServer > maxClaims {
			claims[i].Server = 0
		}
	}

	claims = addEqualClaims(claims)
	var forAnyServer []*Claim
	for i := range claims {
		if claims[i].Server == 0 {
			forAnyServer = append(forAnyServer, &claims[i])
		}
	}
	for i := maxClaims - 1; i < len(forAnyServer); i++ {
		forAnyServer[i].Priority = forAnyServer[len(forAnyServer)-1].Priority
	}
	return addEqualClaims(claims)
}

// addEqualClaims leaves one claim for each priority and server, with the highest priority first. It reuses the list.
func addEqualClaims(claims []Claim) []Claim {
	order := func(a, b Claim) int {
		return cmp.Or(cmp.Compare(b.Priority, a.Priority), cmp.Compare(a.Server, b.Server))
	}
	slices.SortFunc(claims, order)
	sums := claims[:0]
	for _, c := range claims {
		last := len(sums) - 1
		if last >= 0 && order(sums[last], c) == 0 {
			sums[last].add(c)
		} else if c.Slots > 0 {
			sums = append(sums, c)
		}
	}
	return sums
}
