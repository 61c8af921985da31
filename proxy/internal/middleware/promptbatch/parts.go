package promptbatch

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// parts sends the parts of a prompt list as separate requests, and tracks their progress. It is driven by the goroutine
// that reads the merged response, so the parts stop when the client disconnects, and cannot pile up for a client that
// does not read.
type parts struct {
	req *request.Request
	// The whole field is the attempt that the earlier middleware sees. The message field is that attempt's HTTP
	// request, which contains the entire prompt list.
	whole   *request.Attempt
	message *http.Request
	next    middleware.Handler
	list    *list
	buffer  reorderBuffer
	// tracked is the initial quarantine state, which each part gets a copy of.
	tracked requestquarantine.Request

	events chan partEvent
	closed chan struct{}
	// open lists the parts that have not been merged into the response yet, in list order. running counts the parts
	// that have slots. waiting is the part that is still waiting for slots, or nil.
	open    []*part
	running int
	waiting *part
	// latest is the queue ticket of the most recently admitted part. started is true once any part has been admitted.
	latest  *queue.Ticket
	started bool
	// isBackingOff is true if no further part may be sent until a running part has ended.
	isBackingOff bool
	// missedFallback is true if the prompt list had a fallback or another alternative backend, but can no longer move
	// there because its response has begun. It is copied to request.Request.MissedFallback for each remaining part of
	// the list.
	missedFallback bool
}

// part is a request that contains a subset of a list's prompts.
type part struct {
	// from is the unsent remainder of the list as it was before this part was taken from it. It is kept so that the
	// part's prompts can be put back.
	from    rest
	prompts int64
	// isEarly is true if the part was sent while other parts were running.
	isEarly bool
	// attempt may only be used by the part's sender goroutine until the part has ended.
	attempt  *request.Attempt
	cancel   context.CancelFunc
	buffered bufferedPart
	// counted is how many of the times that this part was sent have already been recorded in the Attempt of the whole
	// list.
	counted int
	// response is set if the part has ended with a response that still has to be read.
	response *http.Response
	stream   stream
	// isOver is true once the part has been removed from the open parts.
	isOver bool
}

func newParts(req *request.Request, whole *request.Attempt, r *http.Request, l *list, next middleware.Handler) (*parts, error) {
	tracked, err := whole.Call.Quarantine.Split(r.Context(), l.parameters()...)
	if err != nil {
		l.release()
		return nil, err
	}
	whole.NeedPlainResponse(r)
	all := &parts{req: req, whole: whole, message: r, next: next, list: l, tracked: tracked, events: make(chan partEvent), closed: make(chan struct{})}
	all.buffer.budget = req.Body.Budget
	return all, nil
}

func (all *parts) areJoined() bool { return len(all.open) == 0 && all.list.rest.count == 0 }

// await sends the next part if it is due, and then waits for the next event of any part that affects the response.
func (all *parts) await() (partEvent, error) {
	for {
		if err := context.Cause(all.message.Context()); err != nil {
			return partEvent{}, err
		}
		all.sendNext()
		n := all.receive()
		if n.kind == panicked {
			panic(n.err) // Panic again on the request's goroutine, where net/http logs the panic and ends only this request.
		}
		if n.part.isOver {
			n.discard()
			continue
		}
		all.report(n)
		if isOwn := all.follow(n); !isOwn {
			return n, nil
		}
	}
}

func (all *parts) receive() partEvent {
	if all.running == 0 {
		defer all.req.PauseTimeout()()
	}
	return <-all.events
}

func (all *parts) sendNext() {
	isHeldBack := all.running > 0 && all.isBackingOff || len(all.open) > 0 && all.buffer.isFull()
	if all.waiting != nil || all.list.rest.count == 0 || isHeldBack {
		return
	}
	size, canShrink := all.list.nextSize(all.running > 0)
	if size == 0 {
		return
	}
	all.list.mustShrink = false
	p := &part{from: all.list.rest, prompts: size, isEarly: all.running > 0}
	whole, prompts := all.list.payload, all.list.take(p.prompts)
	// Give each part its own context. Middleware derives contexts that it never cancels, and for a long list these
	// would pile up in the request's context.
	ctx, cancel := context.WithCancel(all.message.Context())
	s := &sender{part: p, list: all.message.Context(), passesOn: all.list.isCertain, events: all.events, closed: all.closed}
	s.req = all.newRequest(p, s.tellAdmitted)
	s.req.Attempt.CanShrink = canShrink
	p.attempt, p.cancel = s.req.Attempt, cancel
	p.buffered.begin(&all.buffer, all.list.repeated)
	all.open, all.waiting = append(all.open, p), p
	all.latest.HandOnRest()
	r := all.message.Clone(ctx)
	all.req.Go(func() { s.run(r, whole, prompts, all.next) })
}

func (all *parts) newRequest(p *part, admitted func()) *request.Request {
	req := all.req.NewPart(all.whole, admitted)
	req.MissedFallback = all.missedFallback
	attempt, l := req.Attempt, all.list
	attempt.Sequences = weight(p.prompts * l.perPrompt)
	attempt.LaterSequences = min(weight(l.rest.count*l.perPrompt), maxWeight-attempt.Sequences)
	attempt.Call.Quarantine, attempt.Call.Whole = all.tracked, all.whole.Call
	if !all.started {
		// The first part reserves the rate limit tokens for the whole list. That uses the list's request, which is safe
		// because the list does nothing but wait in the meantime.
		req.Usage.Limits = all.req.Usage.Limits
	}
	req.Body.CloseOnRelease(l.content.Clone()) // While a part waits, the memory of its whole list is attributed to it.
	// Other requests have freed their body by the time their response begins. A list still holds its body, so it must
	// remain evictable.
	req.Body.Budget.Reservation().SetState(fairshare.Busy)
	return req
}

// report applies an event from one part of a prompt list to the request for the whole list. The middleware earlier in
// the chain sees only that request.
func (all *parts) report(n partEvent) {
	req, p := all.req, n.part
	all.whole.NoteParts(n.times-p.counted, n.server)
	p.counted = n.times
	if n.kind == began || n.kind == ended {
		req.Log.Record = n.pair
	}
	if p == all.waiting && !p.isEarly {
		req.Log.QueueDuration += n.queueDuration
	}
	// Stop updating these fields once an engine has worked on a part of the prompt list. From then on, the list must be
	// charged even if its client disconnects while a later part waits.
	if !all.started {
		// Check both requests for an abandoned wait. A wait for rate limit tokens is recorded in the request for the
		// whole list, and a wait for slots is recorded in the request for this part of the list.
		req.Usage.Sent, req.Usage.Abandoned = time.Now(), req.Usage.Abandoned || n.abandoned
	}
}

// follow updates the state of the list's parts after an event from one of them. It returns true if the event is fully
// handled and does not affect the response.
func (all *parts) follow(n partEvent) (isOwn bool) {
	p, wasWaiting := n.part, n.part == all.waiting
	switch {
	case n.kind == admitted:
		all.waiting, all.latest, all.started = nil, n.ticket, true
		all.running++
		p.from.prompts = payload.List{} // This reference would keep the whole list in memory.
		if all.list.rest.count == 0 {
			all.list.release()
		}
		all.whole.Parts.Sent++
		all.whole.Parts.Unsent = all.list.unsentFraction()
		return true
	case n.kind != ended:
		return false
	}
	p.response = n.response
	if !wasWaiting {
		all.running--
		all.isBackingOff = false
		return false
	}
	all.waiting = nil
	switch {
	case errors.Is(n.err, queue.ErrShrink):
		all.list.mustShrink = true
	case n.err != nil && p.isEarly:
		// The part may have failed only because the other parts occupy the slots or the memory, so retry later.
		all.isBackingOff = true
	default:
		return false
	}
	all.list.rest = p.from
	all.end(p)
	return true
}

// end releases a part's resources, and cancels its request if the engine is still working on it.
func (all *parts) end(p *part) {
	if p.response != nil {
		_ = p.response.Body.Close() // The remaining response is discarded.
	}
	p.cancel()
	all.detach(p)
}

// detach removes a part from the open parts and returns its response, which the caller must close.
func (all *parts) detach(p *part) *http.Response {
	p.buffered.end()
	p.isOver = true
	if i := slices.Index(all.open, p); i >= 0 {
		all.open = slices.Delete(all.open, i, i+1)
	}
	return p.response
}

// endAllBut ends all parts of the prompt list except the kept argument, which can be nil. It also stops further parts
// from being sent.
func (all *parts) endAllBut(kept *part) {
	// Go backward to end the waiting part first. Otherwise it would get the slots that the other parts free.
	for _, p := range slices.Backward(slices.Clone(all.open)) {
		if p != kept {
			all.end(p)
		}
	}
	all.list.rest.count = 0
}

// close ends all parts. It does not wait for their goroutines, because a call to a prefill or decode server can
// continue for a long time.
func (all *parts) close() {
	select {
	case <-all.closed:
		return
	default:
	}
	close(all.closed)
	all.endAllBut(nil)
	all.list.release()
}
