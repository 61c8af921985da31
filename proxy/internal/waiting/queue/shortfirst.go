package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// An engine prefills prompts in their order of arrival, so a short prompt waits for every long prompt that the engine has already
// received. Backend.ShortPromptsFirst changes that order in two ways:
//
//   - Among one client's waiting requests, a prompt is ordered as if it had arrived later by its prefill time.
//   - A backend without a queue has no waiting requests to reorder. It therefore buffers long prompts while every server has a
//     prefill backlog. Short prompts go straight to a server, where they wait only for the prompt that is being processed.
//
// A buffered request takes no slot and is never rejected. It also counts as running in load reports, as it would in an engine.
//
// Use make bench-routers with USE=tuning to evaluate a change to these constants.
const (
	// A prompt is short if its prefill takes at most shortPrefill, or if it has at most shortSize uncached bytes.
	shortPrefill = 50 * time.Millisecond
	shortSize    = 4 << 10
	// maxBacklog is the remaining prefill time below which a server can receive its next long prompt. It is longer than
	// reviewInterval, so the prompt arrives before the engine runs out of work.
	maxBacklog = 400 * time.Millisecond
	// A prompt lets later prompts go first for as long as its own prefill would take, but for at most maxYield.
	// Yielding for longer would lower the mean time to first token a little more, but would raise the 99th percentile
	// by much more.
	maxYield = 10 * time.Second
	// maxBuffering limits the time in the buffer, even during a long overload or if servers prefill several prompts at a time.
	maxBuffering = 30 * time.Second
)

// buffer holds the requests that wait only for the servers to work through their prefill backlog.
type buffer struct {
	// The long field holds the long prompts. The short field holds short prompts, but only while a long prompt of a
	// higher priority is buffered, because they must not overtake that prompt.
	long, short line
}

func (b *buffer) isEmpty() bool { return b.long.isEmpty() && b.short.isEmpty() }

// outranks reports whether the buffer holds a long prompt whose priority is higher than t's.
func (b *buffer) outranks(t *Ticket) bool {
	first := b.long.first()
	return first != nil && first.Priority > t.Priority
}

// buffering is the reason why a request waits in the buffer.
type buffering uint8

const (
	notBuffered buffering = iota
	behindLongPrompts
	behindHigherPriority
)

// Buffered reports whether the request waits, or has waited, only so that other prompts can go first.
func (t *Ticket) Buffered() bool { return t.buffering != notBuffered }

func (q *queue) buffersPrompts() bool {
	return q.ShortPromptsFirst && q.Queue.RequestsPerServer == 0 && !q.isScaledToZero()
}

// bufferingFor decides whether a request to a backend without a queue has to wait in the buffer, and why.
func (q *queue) bufferingFor(t *Ticket) buffering {
	if !q.buffersPrompts() || !t.Slot {
		return notBuffered
	}
	// The cheap conditions come first, because uncachedSize compares the prompt with the cache of every server.
	hasToWaitIfLong := !q.buffer.long.isEmpty() || t.Prompt != nil && q.isBacklogged()
	switch {
	case hasToWaitIfLong && q.uncachedSize(t) > q.longestShortPrompt():
		return behindLongPrompts
	case q.buffer.outranks(t):
		return behindHigherPriority
	default:
		return notBuffered
	}
}

// releaseBuffered admits the buffered requests that can proceed. It stops after one long prompt, because that prompt is
// not counted in a server's backlog until its request has selected a server. That selection triggers the next dispatch.
func (q *queue) releaseBuffered() {
	if t := q.buffer.long.first(); t != nil {
		q.Load.OnNextPromptChange(q.lockAndDispatch)
		if !q.isBacklogged() {
			q.clients.charge(t.client, q.uncachedSize(t))
			q.admit(t, nil)
			return
		}
	}
	for t := q.buffer.short.first(); t != nil && !q.buffer.outranks(t); t = q.buffer.short.first() {
		q.admit(t, nil)
	}
}

// emptyBuffer turns the buffered requests into ordinary waiting requests. It is called when a backend stops buffering
// because it has gained a queue, has scaled to zero, or has had ShortPromptsFirst turned off.
func (q *queue) emptyBuffer() {
	for t := range q.clients.waiting {
		if !t.Buffered() {
			continue
		}
		t.leaveLine()
		q.countWaiting(t, -1)
		t.buffering = notBuffered
		q.lineUp(t)
	}
}

// releaseAnyBuffered admits one buffered request of any backend, which frees memory without a rejection. It returns
// false if no request is buffered.
func (all *Queues) releaseAnyBuffered() bool {
	for q := range all.backlogged {
		if !q.buffer.isEmpty() {
			q.admit(earlier(q.buffer.long.first(), q.buffer.short.first()), nil)
			return true
		}
	}
	return false
}

// isBacklogged reports whether every usable server has enough long prompts to stay busy. Short prompts do not count, so that a
// flood of them cannot keep a long prompt in the buffer.
func (q *queue) isBacklogged() bool {
	speed, isMeasured := q.Load.PrefillSpeed(q.prefillRole())
	if !isMeasured {
		return false
	}
	q.prefillers = q.Servers.AppendPromptServers(q.prefillers[:0])
	short, now := q.longestShortPrompt(), time.Now()
	hasCapacity := func(s *load.Server) bool { return q.Load.StreamedBacklog(s, short, now) < speed*maxBacklog.Seconds() }
	return len(q.prefillers) > 0 && !slices.ContainsFunc(q.prefillers, hasCapacity)
}

// yieldTime returns how long a request lets its client's later requests with shorter prompts go first.
func (q *queue) yieldTime(t *Ticket) time.Duration {
	speed, _ := q.Load.PrefillSpeed(q.prefillRole())
	if speed == 0 {
		return 0
	}
	limit := maxYield
	if q.Queue.RequestsPerServer > 0 {
		limit = min(limit, q.Queue.Timeout/4) // Otherwise, a short timeout would reject only the long prompts.
	}
	seconds := min(float64(q.uncachedSize(t))/speed, limit.Seconds())
	return time.Duration(seconds * float64(time.Second))
}

func (q *queue) uncachedSize(t *Ticket) int {
	if t.Prompt == nil {
		return 0
	}
	return q.Servers.Uncached(balancer.AnyServer, t.Prompt)
}

func (q *queue) longestShortPrompt() int {
	speed, _ := q.Load.PrefillSpeed(q.prefillRole())
	return max(shortSize, int(speed*shortPrefill.Seconds()))
}

func (q *queue) prefillRole() demand.Role {
	if q.HasPrefill {
		return demand.Prefill
	}
	return demand.Main
}
