package autoscale

import "time"

// Side is one of the two kinds of replicas of a model whose revisions know different names.
type Side int

const (
	// Earlier replicas have a revision that the rollout leaves.
	Earlier Side = iota
	// Update replicas have the newest revision.
	Update
	// Sides is their number.
	Sides
)

// Split says which replicas a model has while some of its names are known to only one Side. Then the sum of the requests does
// not tell what a replica is good for. With forBoth as the requests that any replica can answer, n replicas take
//
//	useful(n) = min(all requests, min(forEarlier + forBoth, earlier(n) × Target) + min(forUpdate + forBoth, update(n) × Target))
//
// Three rules correct the number that the sum gives:
//
//  1. A model grows only to the smallest number that is as useful.
//  2. It grows beyond that number for as long as each further replica is useful.
//  3. It shrinks only as far as each Side keeps the replicas that its own requests need.
//
// Take a Target of 10, and 3 earlier replicas with the name "first" beside a canary with the name "second":
//
//   - Under a partition of 3, every added replica is a canary. With 70 requests for "first", the sum asks for 7 replicas. But
//     useful(7) = useful(4) = 30, so 4 stay. With 40 requests for "second", the sum asks for 4, and rule 2 makes that 3 + 4.
//   - Under a partition of 75%, 80 requests for "first" ask for 8 replicas, which are 6 + 2. Rule 1 makes that 6 + 1. With 90
//     requests, 7 + 2 are more useful than fewer, so the model grows past the idle canary, and by rule 2 on to 9 + 2.
type Split struct {
	// Divide returns how many of some replicas each Side is sure to have. They are fractions if each replica has servers of both
	// Sides. Divide is nil while all replicas know all names.
	Divide func(replicas int) [Sides]float64
	// Step is the number of replicas that are added together.
	Step int
}

// nameLoad has the requests that only one Side can answer, and all requests.
type nameLoad struct {
	only [Sides]int
	all  int
}

// capacity returns the requests that each Side takes at a number of replicas.
func (p Policy) capacity(replicas int) (requests [Sides]int) {
	const roundingError = 1e-6
	sides := p.Split.Divide(replicas)
	sides[Update] = max(0, sides[Update]-float64(p.Unusable))
	for side, n := range sides {
		requests[side] = int(n*float64(p.Target) + roundingError)
	}
	return requests
}

// useful applies the formula.
func (p Policy) useful(replicas int, l nameLoad) (requests int) {
	forBoth := max(0, l.all-l.only[Earlier]-l.only[Update])
	for side, most := range p.capacity(replicas) {
		requests += min(l.only[side]+forBoth, most)
	}
	return min(l.all, requests)
}

// smallestAsUseful applies rule 1.
func (p Policy) smallestAsUseful(from, to int, l nameLoad) int {
	for to > from && p.useful(to-1, l) == p.useful(to, l) {
		to--
	}
	return to
}

// whileUseful applies rule 2. The result is above Max if that is what limits the model.
func (p Policy) whileUseful(replicas int, l nameLoad) int {
	for replicas <= p.Max && p.useful(replicas+p.Split.Step, l) > p.useful(replicas, l) {
		replicas += p.Split.Step
	}
	return replicas
}

// keptFor applies rule 3: it returns the fewest replicas at which a Side takes as many of its requests as it does now.
func (p Policy) keptFor(side Side, requests, replicas int) int {
	taken := min(requests, p.capacity(replicas)[side])
	for replicas > 0 && p.capacity(replicas - 1)[side] >= taken {
		replicas--
	}
	return replicas
}

// followNames corrects a Decision by the rules of Split. Of all requests, counted may add replicas. Those for the names of a
// Side keep their replicas for the time keep.
func (m History) followNames(p Policy, d Decision, counted int, keep time.Duration) Decision {
	o := m.last
	lasting, present := nameLoad{all: counted}, nameLoad{o.OnlyFor, o.Demand()}
	for side, h := range m.onlyFor {
		lasting.only[side] = -h.lows.within(o.Time, chanceTime(o))
	}
	// The requests that cause a surge can be too young to be in lasting.
	cause := lasting
	if n := p.smallestAsUseful(max(o.Replicas, p.Min), d.Replicas, present); n < d.Replicas && o.OnlyFor != [Sides]int{} {
		d.Replicas, d.AboveMax, cause = n, false, present
	}
	from := max(d.Replicas, o.Replicas)
	if n := p.whileUseful(from, lasting); n > from && lasting.only != [Sides]int{} && !o.LacksCapacity {
		d.Replicas, d.AboveMax = min(n, p.Max), n > p.Max
	}
	for side := range Sides {
		kept := p.keptFor(side, m.onlyFor[side].highs.within(o.Time, keep), o.Replicas)
		d.Replicas = max(d.Replicas, min(kept, p.Max))
	}

	has, next := p.capacity(d.Replicas), p.capacity(d.Replicas+p.Split.Step)
	d.Falling = p.fewerWouldDo(d)
	for side := range Sides {
		d.Starved[side] = cause.only[side] > has[side] && next[side] <= has[side]
		peak := m.onlyFor[side].highs.within(o.Time, recently)
		d.KeptFor[side] = d.Falling && p.keptFor(side, amply(peak), d.Replicas) == d.Replicas
	}
	d.Falling = d.Falling && d.KeptFor == [Sides]bool{}
	return d
}
