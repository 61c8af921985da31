package prefix

import "math"

const (
	// Cache depths are bucketed into logarithmic classes, with classesPerDoubling classes for each factor of 2. They
	// range from 1/16 of the cache size that the engine states to 256 times that size.
	classesPerDoubling = 8
	statedClass        = 4 * classesPerDoubling
	depthClasses       = statedClass + 8*classesPerDoubling
	// trustPerClass is the evidence, measured in responses, that is needed to move the estimated cache size by one of
	// these depth classes.
	trustPerClass = 0.25
	// minEvidence is the evidence, measured in responses, that is needed in addition to trustPerClass before the
	// estimate deviates at all from the cache size that the engine states.
	minEvidence = 2
)

// correction estimates a cache's real size as the size that best explains recent responses: prefixes at a smaller depth
// should be hits, and deeper prefixes should be misses. An engine can cache more than it reports, by offloading to host
// memory, or less, if it also gets requests from elsewhere. Misses for other reasons, such as a chat template that
// drops earlier reasoning, occur at all depths, and do not affect the estimate as long as hits outnumber them.
type correction struct {
	// surplus is a decaying count of hits minus misses for each depth class.
	surplus [depthClasses]float64
	// The classes field is the number of depth classes by which the estimated cache size exceeds the size that the
	// engine states. It is negative if the cache seems smaller.
	classes int
}

// factor returns the estimated cache size as a multiple of the size that the engine states.
func (c *correction) factor() float64 {
	if c.classes == 0 {
		return 1
	}
	return math.Exp2(float64(c.classes) / classesPerDoubling)
}

// add records a cache hit or miss for a prefix at the given depth, and updates the estimated cache size. The depth is a
// multiple of the cache size that the engine states.
func (c *correction) add(depth float64, isHit bool) {
	for i := range c.surplus {
		c.surplus[i] -= c.surplus[i] / usageWindow
	}
	// Ignore prefixes below the lowest class, because they fit into any size that can be chosen.
	if class := math.Floor(statedClass + classesPerDoubling*math.Log2(depth)); class >= 0 {
		vote := -1.0
		if isHit {
			vote = 1
		}
		c.surplus[int(min(class, depthClasses-1))] += vote
	}

	explained, best := 0.0, math.Inf(-1)
	for class, surplus := range &c.surplus {
		classes := class - statedClass
		score := explained
		if classes != 0 {
			score -= minEvidence + trustPerClass*math.Abs(float64(classes))
		}
		if score > best {
			best, c.classes = score, classes
		}
		explained += surplus
	}
}
