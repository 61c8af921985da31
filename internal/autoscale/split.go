package autoscale

import "time"

// Side identifies the old or the new replicas of a model during a rollout whose revisions serve different model names.
type Side int

const (
	// Earlier is the Side of the replicas that run a revision which the rollout replaces.
	Earlier Side = iota
	// Update is the Side of the replicas that run the newest revision.
	Update
	// Sides is the number of Side values.
	Sides
)

// Split describes how a model's replicas are divided between the old and new revisions while some model names are
// served by only one Side. In that situation, the total number of requests does not show whether another replica would
// help. If forBoth is the number of requests that any replica can serve, n replicas can handle this many requests:
//
//	useful(n) = min(all requests, min(forEarlier + forBoth, earlier(n) × Target) + min(forUpdate + forBoth, update(n) × Target))
//
// Three rules correct the replica count that the total calls for:
//
//  1. A model scales up only to the smallest count that is equally useful.
//  2. It scales up beyond that count for as long as each additional replica is useful.
//  3. It scales down only as far as each Side keeps the replicas that its own requests need.
//
// For example, take a Target of 10, and 3 earlier replicas that serve the name "first" next to a canary that serves the
// name "second":
//
//   - With a partition of 3, every added replica is a canary. With 70 requests for "first", the total calls for 7
//     replicas. But useful(7) = useful(4) = 30, so the model stays at 4. With 40 requests for "second", the total calls
//     for 4, and rule 2 raises that to 3 + 4.
//   - With a partition of 75%, 80 requests for "first" call for 8 replicas, which would be 6 + 2. Rule 1 lowers that to
//     6 + 1. With 90 requests, 7 + 2 replicas are more useful than fewer, so the model scales up despite the extra idle
//     canary, and rule 2 continues to 9 + 2.
type Split struct {
	// Divide returns how many replicas each Side is guaranteed to have at a given total. The results are fractional if
	// each replica contains servers of both Sides. Divide is nil while all replicas serve all model names.
	Divide func(replicas int) [Sides]float64
	// Step is the number of replicas that are added at a time.
	Step int
}

// nameLoad holds the number of requests that only one Side can serve, for each Side, and the total number of requests.
type nameLoad struct {
	only [Sides]int
	all  int
}

// capacity returns how many concurrent requests each Side can handle if the model has the given number of replicas.
func (p Policy) capacity(replicas int) (requests [Sides]int) {
	const roundingError = 1e-6
	sides := p.Split.Divide(replicas)
	sides[Update] = max(0, sides[Update]-float64(p.Unusable))
	for side, n := range sides {
		requests[side] = int(n*float64(p.Target) + roundingError)
	}
	return requests
}

// useful returns how many of the requests in l the given number of replicas can handle. See the formula on Split.
func (p Policy) useful(replicas int, l nameLoad) (requests int) {
	forBoth := max(0, l.all-l.only[Earlier]-l.only[Update])
	for side, most := range p.capacity(replicas) {
		requests += min(l.only[side]+forBoth, most)
	}
	return min(l.all, requests)
}

// smallestAsUseful starts at the replica count in the to argument, and lowers it for as long as the smaller count
// handles equally many requests. It does not go below the from argument. This is rule 1 of Split.
func (p Policy) smallestAsUseful(from, to int, l nameLoad) int {
	for to > from && p.useful(to-1, l) == p.useful(to, l) {
		to--
	}
	return to
}

// whileUseful raises the replica count for as long as each step lets the model handle more requests. This is rule 2 of
// Split. The result exceeds Max if Max is what limits the model.
func (p Policy) whileUseful(replicas int, l nameLoad) int {
	for replicas <= p.Max && p.useful(replicas+p.Split.Step, l) > p.useful(replicas, l) {
		replicas += p.Split.Step
	}
	return replicas
}

// keptFor returns the lowest replica count at which a Side can still handle as many of its requests as it does with the
// count in the replicas argument. This is rule 3 of Split.
func (p Policy) keptFor(side Side, requests, replicas int) int {
	taken := min(requests, p.capacity(replicas)[side])
	for replicas > 0 && p.capacity(replicas - 1)[side] >= taken {
		replicas--
	}
	return replicas
}

// applySplit corrects a Decision with the three rules of Split. The counted argument is the number of requests that
// count toward a scale-up. The keep argument is how long a Side's replicas are kept after requests that only this Side
// can serve.
func (m History) applySplit(p Policy, d Decision, counted int, keep time.Duration) Decision {
	o := m.last
	lasting, present := nameLoad{all: counted}, nameLoad{o.OnlyFor, o.Demand()}
	for side, h := range m.onlyFor {
		lasting.only[side] = -h.lows.within(o.Time, stabilizationTime(o))
	}
	// The requests that cause a surge can be too recent to appear in the lasting variable.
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
		peak := m.onlyFor[side].highs.within(o.Time, recentWindow)
		d.KeptFor[side] = d.Falling && p.keptFor(side, withMargin(peak), d.Replicas) == d.Replicas
	}
	d.Falling = d.Falling && d.KeptFor == [Sides]bool{}
	return d
}
