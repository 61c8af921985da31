package demand

import (
	"cmp"
	"slices"
)

// maxClaims limits the slot claims in a report. A report has at most this many claims that any server can satisfy, and
// this many claims that are tied to a specific server.
const maxClaims = 8

// Claim is the number of queue slots that one proxy Pod's requests of one priority occupy or are waiting for.
type Claim struct {
	Priority int `json:"priority,omitempty"`
	Slots    int `json:"slots"`
	// Server is 0 if any server can satisfy the claim. Otherwise it is the hashed address of a server that has not
	// responded for an unusually long time. Requests that are stuck on that server cannot use the slots of other
	// servers.
	Server uint64 `json:"server,omitempty,string"`
	// Fillable applies while requests wait because the servers already have enough prompts to process. It is how many
	// of the Slots the requests can fill during that time. It is 0 if no request waits for that reason.
	Fillable int `json:"fillable,omitempty"`
}

// WaitsForPrompts reports whether some of the claim's requests are waiting because the servers already have enough
// prompts to process.
func (c Claim) WaitsForPrompts() bool { return c.Fillable > 0 }

// Backlog returns how many of the claimed slots are for requests that are waiting because the servers already have
// enough prompts to process.
func (c Claim) Backlog() int { return c.Slots - c.usable() }

// usable returns how many of the claimed slots the requests could fill immediately.
func (c Claim) usable() int { return min(c.Slots, cmp.Or(c.Fillable, c.Slots)) }

func (c *Claim) add(other Claim) {
	if c.WaitsForPrompts() || other.WaitsForPrompts() {
		c.Fillable = c.usable() + other.usable()
	}
	c.Slots += other.Slots
}

// MergeSlotClaims condenses claims into a short, sorted list with the same total number of slots. It returns nil only
// if claims is nil.
//
// If too many claims are tied to specific servers, the last ones become claims for any server. If there are too many
// priorities, the claims with the lowest priorities are merged into one claim, which gets the very lowest priority.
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

// addEqualClaims sums the claims that have the same priority and server, and sorts the result with the highest priority
// first. It overwrites its argument.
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
