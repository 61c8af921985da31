package batch

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/link"
	"github.com/gangway-serving/gangway/proxy/internal/pool"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// parts cuts a list of prompts into requests, and sends them.
type parts struct {
	req *request.Request
	// whole is the attempt that the earlier links know, and message their request with the whole list.
	whole   *request.Attempt
	message *http.Request
	room    func() queue.Room
	next    link.Handler

	// content keeps the payload in memory after the chain has returned.
	content *body.Body
	payload *payload.Request
	member  payload.Member
	// unsent has the prompts that no part has had yet. They are left in number, and each starts perPrompt sequences.
	unsent          payload.List
	left, perPrompt int64
	// started is when the first part went to its server, or zero.
	started time.Time
}

// part is a request with some of the prompts, whose response has begun.
type part struct {
	prompts  int64
	attempt  *request.Attempt
	response *http.Response
	cancel   context.CancelFunc
}

func newParts(req *request.Request, whole *request.Attempt, r *http.Request, p *payload.Request, room func() queue.Room, next link.Handler) *parts {
	whole.NeedPlainResponse(r)
	whole.Call.Quarantine.Identify() // This takes the body of the client, which later parts no longer have.
	o := req.Operation()
	member, _ := o.BatchMember(p)
	return &parts{
		req: req, whole: whole, message: r, room: room, next: next,
		content: body.Of(r).Clone(), payload: p, member: member,
		unsent: p.List(member), left: o.Prompts(p), perPrompt: o.SequencesPerPrompt(p),
	}
}

// nextSize returns the number of prompts for the next part.
//
// A part takes the slots that are free now. If it always waited for all slots of a server, one long chat would leave the others
// idle. If none are free, it waits for a quarter: with less, a list would crawl on a busy model.
func (all *parts) nextSize() int64 {
	room := all.room()
	slots := room.Free
	switch {
	case room.Most == 0: // The queue has been removed.
		return all.left
	case slots == 0:
		slots = room.Most / 4
	}
	return min(max(1, int64(min(slots, maxWeight))/all.perPrompt), all.left)
}

// sendNext sends the next part, unless the request has ended.
func (all *parts) sendNext() (*part, error) {
	if err := context.Cause(all.message.Context()); err != nil {
		return nil, err
	}
	p := &part{prompts: all.nextSize(), attempt: all.req.NewPart(all.whole)}
	all.left -= p.prompts
	p.attempt.Sequences = weight(p.prompts * all.perPrompt)
	p.attempt.LaterSequences = min(weight(all.left*all.perPrompt), maxWeight-p.attempt.Sequences)
	p.attempt.Call.Quarantine.Partial = all.left > 0

	// Links derive contexts that they never cancel. Those of a long list would pile up in that of the request.
	ctx, cancel := context.WithCancel(all.message.Context())
	response, err := all.send(ctx, p)
	if err != nil {
		cancel()
		return nil, err
	}
	p.response, p.cancel = response, cancel
	return p, nil
}

func (all *parts) send(ctx context.Context, p *part) (*http.Response, error) {
	bodies := &all.req.Body
	release := bodies.Scope()
	defer release()
	bodies.Hold(all.content.Clone()) // A part that waits counts with the memory of its list.
	// Other requests have freed their body when their response begins. A list still has it, and so can be evicted.
	bodies.Budget.Claim().SetState(pool.Busy)

	r := all.message.Clone(ctx)
	prompts := slices.Concat([]byte("["), all.unsent.Take(int(p.prompts)), []byte("]"))
	if err := bodies.SetPayload(r, all.payload.With(payload.Edit{Member: all.member, Value: prompts})); err != nil {
		return nil, err
	}
	response, err := all.next(all.req, p.attempt, r)
	all.report(p)
	return response, err
}

// report tells the earlier links what the start of a part means for the whole list.
func (all *parts) report(p *part) {
	all.whole.Call.Failure, all.whole.Call.Begun = p.attempt.Call.Failure, p.attempt.Call.Begun
	usage := all.req.Usage
	if all.started.IsZero() {
		all.started = usage.Sent
		return
	}
	// An engine has worked since the first part, so the list is not free if its client leaves while a later part waits.
	usage.Sent, usage.Abandoned = all.started, false
}

// release frees the list. No part may be sent after that.
func (all *parts) release() { all.content.Close() }

// end frees the slots of a part, and stops its engine if that still works.
func (p *part) end() {
	_ = p.response.Body.Close() // Nobody reads any more.
	p.cancel()
}

func (p *part) succeeds() bool { return p.response.StatusCode/100 == 2 }
