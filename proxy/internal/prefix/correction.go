package prefix

import "math"

const (
	// Depths are sorted into classes, classesPerDoubling for each factor of 2, from 1/16 of the stated size to 256 times that.
	classesPerDoubling = 8
	statedClass        = 4 * classesPerDoubling
	depthClasses       = statedClass + 8*classesPerDoubling
	// trustPerClass is how many answers' worth of evidence it takes to move the size by one class.
	trustPerClass = 0.25
	// minEvidence is how many more it takes to leave the stated size at all.
	minEvidence = 2
)

// correction finds the size of a cache that explains the recent answers best: with hits above that depth, and misses below it. An
// engine can keep more than it says, by offloading to the host's memory, or less, if others also send it requests. Misses for other
// reasons, such as a chat template that drops earlier reasoning, happen at all depths, and move nothing while hits outnumber them.
type correction struct {
	// surplus is a fading count of the hits less the misses in each class.
	surplus [depthClasses]float64
	// classes is by how many the best size is above the stated one.
	classes int
}

// factor returns the size as a multiple of the stated one.
func (c *correction) factor() float64 {
	if c.classes == 0 {
		return 1
	}
	return math.Exp2(float64(c.classes) / classesPerDoubling)
}

// add notes whether a prefix was cached at a depth, which is a multiple of the stated size.
func (c *correction) add(depth float64, isHit bool) {
	for i := range c.surplus {
		c.surplus[i] -= c.surplus[i] / usageWindow
	}
	// Shallower prefixes fit into any size that it can choose.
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
