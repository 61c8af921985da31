package demand

import "math"

// Share returns how many of the slots of a backend a data plane may fill, if the other data planes have these requests, in
// ascending order. Each keeps what it needs of an equal part, and the rest is divided again (max-min fairness).
//
// The data plane's own requests do not matter, so one that was idle can use its part before anyone has heard of them. Until
// the others have, the engines have more requests than slots. That is the better error: those wait in the engine, whereas an
// empty slot wastes a GPU. For the same reason, the others count with the least that their smoothed numbers can mean.
//
// With 32 slots, a data plane gets 32 beside an idle one, 29 beside one with 4 requests, and 16 beside one with 1000.
func Share(slots int, others []int) int {
	left := float64(slots)
	for i, requests := range others {
		equalPart, needed := left/float64(len(others)-i+1), max(0, float64(requests)-tolerance(requests))
		left -= min(needed, equalPart)
	}
	return max(1, int(math.Ceil(left-roundingError)))
}

// roundingError keeps a sum of fractions that is just above a whole number from being rounded up.
const roundingError = 1e-9
