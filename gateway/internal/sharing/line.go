package sharing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// split returns a line for each set of models that compete for nodes, directly or through others. So a turn on some nodes
// never waits for a turn on other nodes.
func (p *pass) split(line []*member) (lines [][]*member) {
	cleared := p.soon(p.members)
	for _, m := range line {
		m.nodes = m.reach(cleared)
	}
	for len(line) > 0 {
		var together []*member
		together, line = cutCompetitors(line)
		lines = append(lines, together)
	}
	return lines
}

// cutCompetitors separates the first model of a line and its competitors from the rest. Both parts keep their order.
func cutCompetitors(line []*member) (together, rest []*member) {
	found := []*member{line[0]}
	for i := 0; i < len(found); i++ {
		for _, m := range line {
			if !slices.Contains(found, m) && m.sharesNodeWith(found[i]) {
				found = append(found, m)
			}
		}
	}
	for _, m := range line {
		if slices.Contains(found, m) {
			together = append(together, m)
		} else {
			rest = append(rest, m)
		}
	}
	return together, rest
}

func (m *member) sharesNodeWith(other *member) bool {
	return m.nodes.Intersection(other.nodes).Len() > 0
}

// serve decides for the models in a line. Those that have got their turn keep it, even against a model that has waited
// longer: that model was overtaken, and the GPUs were not freed for it. A model in a rollout keeps the room of its old Pods.
func (p *pass) serve(line []*member, present *capacity.Cluster) {
	p.claims, p.claimants = nil, nil
	var others []*member
	for _, m := range line {
		hasTurn := m.Turn.Phase == turn.Next || m.Turn.Phase == turn.Woken || m.next.Turn.Helped.After(m.Turn.Began)
		comesFirst := hasTurn || m.CannotSleep
		if !comesFirst || !p.giveRoom(m, present) {
			others = append(others, m)
		}
	}
	for _, m := range others {
		if !p.giveRoom(m, present) {
			p.findRoom(m, present)
		}
	}
	p.wake(present)
}

// giveRoom decides for a model if nobody has to give way for it.
func (p *pass) giveRoom(m *member, present *capacity.Cluster) (isDecided bool) {
	isOverdue := m.Turn.Phase == turn.Woken && p.now.Sub(m.Turn.Began) >= schedulerTime
	isUnneeded := m.next.Turn.WaitsSince.IsZero() && !m.AreMissing
	rivals := p.rivalsOf(m, present)
	switch {
	case isUnneeded && (isOverdue || !p.hasRoomSoon(m, nil, nil)):
		p.enter(m, turn.Unneeded)
	case isOverdue && present.HasRoom(m.Replica):
		// The scheduler wants something that the estimate does not count. The room is free for others again.
		p.enter(m, turn.Woken)
	case !m.IsAsleep && p.hasRoomSoon(m, nil, nil):
		p.enter(m, turn.Woken)
		p.claim(m)
	case !p.hasRoomSoon(m, rivals, nil):
		return false
	default:
		p.enter(m, turn.Next)
		p.claim(m)
	}
	return true
}

// findRoom decides for a model that has no room unless others give way.
func (p *pass) findRoom(m *member, present *capacity.Cluster) {
	sharers := slices.DeleteFunc(slices.Clone(p.members), func(other *member) bool { return other.Pool != m.Pool })
	if !p.soon(sharers).HasRoom(m.Replica) {
		p.enter(m, turn.Woken)
		return
	}
	if m.next.Turn.WaitsSince.IsZero() {
		p.enter(m, turn.Woken) // Reports are missing, so it is not known whether a request waits.
		return
	}
	p.enter(m, turn.Waiting)
	if m.Turn.Phase == turn.Next && p.hasPlacedSince(m.Turn.Began, m.nodes) {
		m.next.Turn.Helped = time.Time{} // Its room went to another model that takes turns, so nobody has slept in vain.
	}
	switch helped := m.next.Turn.Helped; {
	case m.AreMissing:
		m.next.Why = whyMissing
	case !helped.IsZero() && p.now.Sub(helped) < helpTime:
		m.next.Why = "other Pods have taken the GPUs that were freed for it, and no further model gives way"
	default:
		p.askOrWait(m, sharers, p.rivalsOf(m, present))
	}
}

// askOrWait asks the idle ones among the models that share with a waiting model, if they can make room for it.
func (p *pass) askOrWait(m *member, sharers []*member, rivals []rival) {
	holders := slices.DeleteFunc(sharers, func(other *member) bool { return !other.hasReplica() && !other.CannotSleep })
	equals := slices.DeleteFunc(slices.Clone(holders), func(other *member) bool { return other.Priority > m.Priority })
	isImpatient := p.now.Sub(m.next.Turn.WaitsSince) >= m.Hold/2
	willing := slices.DeleteFunc(slices.Clone(equals), func(other *member) bool {
		isTaken := other.next.Turn.Phase == turn.Asked
		return !other.canGiveWay() || isTaken || other.isReserved && !isImpatient
	})
	if chosen := p.choose(m, rivals, willing); chosen != nil {
		p.ask(m, chosen)
		return
	}
	needed := p.choose(m, rivals, equals)
	p.reserve(m, needed)
	m.next.Why = whyWaiting(m, needed, needed == nil && p.hasRoomSoon(m, rivals, holders))
}

func (m *member) canGiveWay() bool {
	return (m.Use == demand.Spare || m.Use == demand.Released) && !m.CannotSleep && !m.next.IsAsleep
}

// ask lets some models give way for a model, in two steps.
func (p *pass) ask(m *member, chosen []*member) {
	phase := turn.GaveWay
	hasNotConfirmed := func(other *member) bool { return other.Turn.Phase != turn.Asked || other.Use != demand.Released }
	// Where the scheduler puts a model that has just woken decides who is needed.
	isBeingPlaced := func(other *member) bool { return other.next.Turn.Phase == turn.Woken && !areAlike(other, m) }
	if slices.ContainsFunc(chosen, hasNotConfirmed) || slices.ContainsFunc(p.claimants, isBeingPlaced) {
		phase = turn.Asked
	}
	for _, other := range chosen {
		p.enter(other, phase)
	}
	if phase == turn.Asked {
		m.next.Why = "idle models are asked to give way"
		return
	}
	for _, other := range chosen {
		other.next.Turn.For = m.next.Turn.WaitsSince
	}
	p.enter(m, turn.Next)
	m.next.Turn.Helped = p.now
	p.claim(m)
}

// reserve keeps the idle ones of the models that a waiting model needs from those behind it in the line. Otherwise a model
// that needs several others to be idle at once would wait for ever beside small ones. One model that is always busy must not
// stop all turns, so the reservation expires, but not while a model that is needed still loads for its own requests.
func (p *pass) reserve(m *member, needed []*member) {
	isLoading := slices.ContainsFunc(needed, func(other *member) bool { return other.Use == demand.Wanted })
	for _, other := range needed {
		keptFor := min(p.now.Sub(m.next.Turn.WaitsSince), p.now.Sub(other.Since.Add(other.Yield)))
		if isLoading || keptFor < reserveTime {
			other.isReserved = true
		}
	}
}

// whyMissing does not name the data plane, which can be of another namespace.
const whyMissing = "no model gives way while the report of a data plane is missing, or comes from an earlier release"

// whyWaiting says why the models that a model needs do not give way.
func whyWaiting(m *member, needed []*member, isOutranked bool) string {
	const kept = "the GPUs that it needs are kept by "
	if isOutranked {
		return kept + "a model of a higher priority"
	}
	for _, cause := range []struct {
		words   string
		applies func(*member) bool
	}{
		{kept + "a model that cannot sleep now, as during a rollout", func(o *member) bool { return o.CannotSleep }},
		{kept + "a busy model", (*member).hasRequests},
		{whyMissing, func(o *member) bool { return o.AreMissing }},
		{kept + "a model that is loading", func(o *member) bool { return o.Use == demand.Quiet }},
	} {
		if !slices.ContainsFunc(needed, cause.applies) {
			continue
		}
		var names []string
		for _, other := range needed {
			if cause.applies(other) && other.Namespace == m.Namespace && cause.words != whyMissing {
				names = append(names, other.Kind+"/"+other.Name)
			}
		}
		slices.Sort(names)
		return strings.TrimSuffix(cause.words+": "+strings.Join(names, ", "), ": ")
	}
	return "models that have waited longer come first"
}

// searchWork bounds the search for the fewest GPUs. One estimate costs about as much as the cluster has nodes and Pods.
const searchWork = 1_000_000

// choose returns the candidates that free the fewest GPUs and make room for a model, or nil if none do.
func (p *pass) choose(m *member, rivals []rival, candidates []*member) []*member {
	// A large rival can take all that many models free, and yet not fit into the room of a few.
	chosen := p.fewest(candidates, func(gone []*member) bool { return p.hasRoomSoon(m, nil, gone) })
	if chosen == nil || p.hasRoomSoon(m, rivals, chosen) {
		return chosen
	}
	return p.fewest(candidates, func(gone []*member) bool { return p.hasRoomSoon(m, rivals, gone) })
}

// fewest searches the sets of candidates that are enough. It tries to spare each candidate, beginning with those that cannot
// give way and those that were used last. So the first set that it finds has no model in vain, and has the longest idle ones. A
// later set replaces it only if it has fewer GPUs. In a large cluster, the search can end before it has seen all sets.
func (p *pass) fewest(candidates []*member, isEnough func(gone []*member) bool) (best []*member) {
	if len(candidates) == 0 || !isEnough(candidates) {
		return nil
	}
	lastUse := func(m *member) int64 {
		if !m.canGiveWay() {
			return p.now.UnixNano()
		}
		return m.Since.UnixNano()
	}
	candidates = slices.Clone(candidates)
	slices.SortStableFunc(candidates, func(a, b *member) int { return cmp.Compare(lastUse(b), lastUse(a)) })

	var bestGPUs int64
	estimates := min(5000, 2*len(candidates)+searchWork/(1+len(p.cluster.Nodes)+len(p.cluster.Pods)))
	var search func(chosen, open []*member, gpus int64)
	search = func(chosen, open []*member, gpus int64) {
		if best != nil && (gpus >= bestGPUs || estimates <= 0) {
			return
		}
		if len(open) == 0 {
			best, bestGPUs = chosen, gpus
			return
		}
		estimates--
		if isEnough(slices.Concat(chosen, open[1:])) {
			search(chosen, open[1:], gpus)
		}
		search(append(slices.Clip(chosen), open[0]), open[1:], gpus+open[0].gpus)
	}
	search(nil, candidates, 0)
	return best
}
