package promptbatch

import (
	"context"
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

// parts sends the parts of a list, and follows them. It belongs to the goroutine that reads the answer, so the parts stop when the
// client leaves, and cannot pile up for one that does not read.
type parts struct {
	req *request.Request
	// whole is the attempt that the earlier links know, and message their request with the whole list.
	whole   *request.Attempt
	message *http.Request
	next    middleware.Handler
	list    *list
	shelf   reorderBuffer
	// tracked is what the quarantine knows of each part at its start.
	tracked requestquarantine.Request

	news   chan partEvent
	closed chan struct{}
	// open are the parts that have not been joined, in their order. running counts those that have slots, and waiting is the
	// one that has none yet, or nil.
	open    []*part
	running int
	waiting *part
	// latest is the ticket of the last part that was admitted. started says that there is such a part.
	latest  *queue.Ticket
	started bool
	// isSetBack says that no part is sent until one has ended.
	isSetBack bool
	// missedFallback is copied to request.Request.MissedFallback for each remaining part.
	missedFallback bool
}

// part is a request with some of the prompts.
type part struct {
	// from is the rest of the list before the part was taken from it.
	from    rest
	prompts int64
	// isEarly says that it was sent while others ran.
	isEarly bool
	// attempt belongs to the sender until the part has ended.
	attempt *request.Attempt
	cancel  context.CancelFunc
	kept    bufferedPart
	// counted is how many times the whole attempt knows it to have been sent.
	counted int
	// response is set when it has ended with one that is left to read.
	response *http.Response
	stream   stream
	// isOver says that it is no longer open.
	isOver bool
}

func newParts(req *request.Request, whole *request.Attempt, r *http.Request, l *list, next middleware.Handler) (*parts, error) {
	tracked, err := whole.Call.Quarantine.Split(r.Context(), l.parameters()...)
	if err != nil {
		l.release()
		return nil, err
	}
	whole.NeedPlainResponse(r)
	all := &parts{req: req, whole: whole, message: r, next: next, list: l, tracked: tracked, news: make(chan partEvent), closed: make(chan struct{})}
	all.shelf.budget = req.Body.Budget
	return all, nil
}

func (all *parts) areJoined() bool { return len(all.open) == 0 && all.list.rest.count == 0 }

// await sends the next part if it is time for that, and returns the next news of any part.
func (all *parts) await() (partEvent, error) {
	for {
		if err := context.Cause(all.message.Context()); err != nil {
			return partEvent{}, err
		}
		all.sendNext()
		n := all.receive()
		if n.kind == panicked {
			panic(n.err) // Here net/http logs it, and it ends only this request.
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
	return <-all.news
}

func (all *parts) sendNext() {
	isHeldBack := all.running > 0 && all.isSetBack || len(all.open) > 0 && all.shelf.isFull()
	if all.waiting != nil || all.list.rest.count == 0 || isHeldBack {
		return
	}
	p := &part{from: all.list.rest, prompts: all.list.nextSize(all.running > 0), isEarly: all.running > 0}
	if p.prompts == 0 {
		return
	}
	whole, prompts := all.list.payload, all.list.take(p.prompts)
	// Links derive contexts that they never cancel. Those of a long list would pile up in that of the request.
	ctx, cancel := context.WithCancel(all.message.Context())
	s := &sender{part: p, list: all.message.Context(), passesOn: all.list.isCertain, news: all.news, closed: all.closed}
	s.req = all.newRequest(p, s.tellAdmitted)
	p.attempt, p.cancel = s.req.Attempt, cancel
	p.kept.begin(&all.shelf, all.list.repeated)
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
		// The first part reserves the tokens of all. That uses the request of the list, which does nothing but wait meanwhile.
		req.Usage.Limits = all.req.Usage.Limits
	}
	req.Body.CloseOnRelease(l.content.Clone()) // A part that waits counts with the memory of its list.
	// Other requests have freed their body when their response begins. A list still has it, and so can be evicted.
	req.Body.Budget.Reservation().SetState(fairshare.Busy)
	return req
}

// report tells the earlier links what some news means for the whole list.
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
	// Once an engine has worked on a part, the list is not free if its client leaves while a later one waits.
	if !all.started {
		// A wait for tokens is noted in the request of the list, and one for slots in that of the part.
		req.Usage.Sent, req.Usage.Abandoned = time.Now(), req.Usage.Abandoned || n.abandoned
	}
}

// follow notes what a part does, and reports whether that is of no concern to the answer.
func (all *parts) follow(n partEvent) (isOwn bool) {
	p, wasWaiting := n.part, n.part == all.waiting
	switch {
	case n.kind == admitted:
		all.waiting, all.latest, all.started = nil, n.ticket, true
		all.running++
		p.from.prompts = payload.List{} // It would keep the whole list in memory.
		if all.list.rest.count == 0 {
			all.list.release()
		}
		all.whole.Parts.Sent++
		all.whole.Parts.Unsent = all.list.shareOfRest()
		return true
	case n.kind != ended:
		return false
	}
	p.response = n.response
	if !wasWaiting {
		all.running--
		all.isSetBack = false
		return false
	}
	all.waiting = nil
	if n.err == nil || !p.isEarly {
		return false
	}
	// It may have lacked only the slots or the memory that the other parts have.
	all.list.rest, all.isSetBack = p.from, true
	all.end(p)
	return true
}

// end frees what a part has, and stops its engine if that still works.
func (all *parts) end(p *part) {
	if p.response != nil {
		_ = p.response.Body.Close() // Nobody reads any more.
	}
	p.cancel()
	all.detach(p)
}

// detach forgets a part, and leaves its response to the caller.
func (all *parts) detach(p *part) *http.Response {
	p.kept.end()
	p.isOver = true
	if i := slices.Index(all.open, p); i >= 0 {
		all.open = slices.Delete(all.open, i, i+1)
	}
	return p.response
}

// endAllBut ends the other parts, and sends no further one. The part can be nil.
func (all *parts) endAllBut(kept *part) {
	// The one that waits is first, or it would get the slots of the others.
	for _, p := range slices.Backward(slices.Clone(all.open)) {
		if p != kept {
			all.end(p)
		}
	}
	all.list.rest.count = 0
}

// close ends all parts. It does not wait for them, because a call to prefill or decode can go on for long.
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
