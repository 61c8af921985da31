package sharing

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// reserveTime is how long an idle model is kept for a waiting model that also needs the GPUs of a busy model.
const reserveTime = 20 * time.Second

// askOrWait asks idle and failed models to give way, if they can make room for a waiting model.
func (p *pass) askOrWait(m *member, ahead []unit) {
	switch {
	case p.sitsOut(m):
		m.next.Why = whySitsOut
		return
	case m.AreMissing:
		m.next.Why = whyMissing
		return
	}
	holders := slices.DeleteFunc(p.poolOf(m), func(other *member) bool { return !other.isHolder() })
	eligible := slices.DeleteFunc(slices.Clone(holders), func(other *member) bool {
		return other.Priority > m.Priority || m.isAnsweredBy(other) || other.staysForWindow()
	})
	isImpatient := p.now.Sub(m.next.Turn.WaitsSince) >= m.Hold/2
	willing := slices.DeleteFunc(slices.Clone(eligible), func(other *member) bool {
		isTaken := other.next.Turn.Phase == turn.Asked
		return !other.canGiveWay() || isTaken || other.isReserved && !isImpatient
	})
	if chosen := p.choose(m, ahead, willing); chosen != nil {
		p.ask(m, chosen)
		return
	}
	needed := p.choose(m, ahead, eligible)
	p.reserve(m, needed)
	// The message blames a model that never gives way only if the other models could not make room.
	if needed == nil {
		needed = p.choose(m, ahead, holders)
	}
	m.next.Why = whyWaiting(m, needed) + p.fullLimit(m)
}

// canGiveWay is false for a model that loads, however long ago its last request was.
func (m *member) canGiveWay() bool {
	isIdle := m.Serves && (m.Use == demand.Spare || m.Use == demand.Released) && !m.IsKeptByWindow
	return (isIdle || m.hasFailed()) && !m.AreMissing && !m.CannotSleep && !m.next.IsAsleep
}

func (m *member) staysForWindow() bool { return m.IsInWindow && !m.hasFailed() }

// hasConfirmed reports whether an Asked model has no request at its servers. A failed model needs no report from its data
// planes, because the manager says that no replica serves.
func (m *member) hasConfirmed() bool {
	return m.Turn.Phase == turn.Asked && (m.Use == demand.Released || m.hasFailed())
}

// ask moves the chosen models to Asked and, once all have confirmed, to GaveWay. The waiting model then claims their room.
func (p *pass) ask(m *member, chosen []*member) {
	m.helpers = chosen
	phase := turn.GaveWay
	hasNotConfirmed := func(other *member) bool { return !other.hasConfirmed() }
	// Where the scheduler puts a model that has just woken decides who is needed.
	isBeingPlaced := func(other *member) bool {
		return other.next.Turn.Phase == turn.Woken && overlap(other.nodes, m.nodes) && !areAlike(other, m)
	}
	if slices.ContainsFunc(chosen, hasNotConfirmed) || slices.ContainsFunc(p.claimants, isBeingPlaced) || p.awaitsWithdrawal(m, chosen[0].Turn.Began) {
		phase = turn.Asked
	}
	for _, other := range chosen {
		p.enter(other, phase)
	}
	if phase == turn.Asked {
		m.next.Why = "other models have been asked to yield their GPUs"
		return
	}
	for _, other := range chosen {
		other.next.Turn.For = m.next.Turn.WaitsSince
	}
	m.next.Turn.Helped = p.now
	p.claim(m)
}

// reserve keeps the models that a waiting model needs from giving way for models behind it in the line. Otherwise a model
// that needs several others to be idle at once would wait for ever beside small models. One model that is always busy must not
// stop all turns, so the reservation expires, but not while a model that is needed still loads for its own requests.
func (p *pass) reserve(m *member, needed []*member) {
	isLoading := slices.ContainsFunc(needed, func(other *member) bool { return other.Use == demand.Wanted && !other.hasFailed() })
	for _, other := range needed {
		keptFor := min(p.now.Sub(m.next.Turn.WaitsSince), p.now.Sub(other.Since.Add(other.Yield)))
		if isLoading || keptFor < reserveTime {
			other.isReserved = true
		}
	}
}
