package promptbatch

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// maxShortOutput is the highest output token limit at which all completions of a prompt list finish at about the same
// time.
const maxShortOutput = 5

// list is a request's list of prompts. It decides which prompts go into the next part (a request with a subset of the
// prompts).
type list struct {
	// content is a reference to the request body, which keeps payload in memory after the middleware chain has
	// returned.
	content  *body.Body
	payload  *payload.Request
	field    payload.Field
	capacity func() queue.Capacity
	rest     rest
	// mustShrink is true if the queue has rejected the previous part with queue.ErrShrink.
	mustShrink bool

	// perPrompt is the number of sequences that each prompt starts. isCertain is true if each prompt is known to get
	// exactly that many completions, which is not a given because engines differ in which of n, n_cmpl and best_of they
	// obey.
	perPrompt int64
	isCertain bool
	// hasShortOutputs is true if the request allows at most maxShortOutput output tokens, as in evaluations that only
	// score their prompts.
	hasShortOutputs bool
	// repeated is the size in bytes of the body without its prompts, which every part repeats.
	repeated int64
	// size is the total size of the prompts in bytes. meanPromptSize is their mean size, and at least 1.
	size, meanPromptSize int64
}

// rest holds the prompts that have not been assigned to a part yet.
type rest struct {
	prompts payload.List
	// first is the index of the next prompt in the whole list, and count is the number of remaining prompts.
	first, count int64
}

func newList(o *inference.Operation, p *payload.Request, content *body.Body, capacity func() queue.Capacity) *list {
	field, _ := o.BatchField(p)
	l := &list{
		content: content.Clone(), payload: p, field: field, capacity: capacity, rest: rest{prompts: p.List(field), count: o.Prompts(p)},
		perPrompt: o.SequencesPerPrompt(p), hasShortOutputs: hasShortOutputs(o, p), repeated: int64(len(p.Data) - len(p.Raw(field))),
	}
	l.size = int64(len(p.Raw(field)))
	l.meanPromptSize = max(1, l.size/l.rest.count)
	l.isCertain = l.perPrompt == 1 || o.HasChoices(p) && !p.Has(payload.NCmpl) && !p.Has(payload.BestOf)
	return l
}

func hasShortOutputs(o *inference.Operation, p *payload.Request) (isLimited bool) {
	for _, place := range o.Limits {
		limit, found := place.Int(p)
		if found && (limit < 0 || limit > maxShortOutput) {
			return false
		}
		isLimited = isLimited || found
	}
	return isLimited
}

// nextSize returns the number of prompts for the next part of the list, or 0 if that part should wait until a running
// part ends. canShrink is true if the queue may reject the part with queue.ErrShrink instead of making it wait.
//
// A part occupies its slots until its longest completion ends, so it normally gets one prompt. However, a slot that
// passes to another request stays empty for one engine step, which is significant for short outputs. With short
// outputs, a part therefore takes all free slots of a server.
//
// If no slot is free and the list has no running part that will free any, a part with short outputs waits for a quarter
// of the slots. With fewer slots, the list would progress very slowly on a busy model. A part with several prompts is
// also limited to what fits into a server's prompt window.
//
// Another request can take the free slots before the part reaches the queue. If the part has several prompts and needs
// more than a quarter of the slots, the queue can then reject it with queue.ErrShrink. Its replacement has one prompt
// or needs at most a quarter of the slots, so it waits instead.
func (l *list) nextSize(othersRun bool) (prompts int64, canShrink bool) {
	capacity := l.capacity()
	slots, quarter := capacity.Free, capacity.Most/4
	switch {
	case capacity.Most == 0: // The queue has been removed, so send all remaining prompts at once.
		return l.rest.count, false
	case !l.hasShortOutputs:
		return 1, false
	case l.mustShrink:
		slots = min(cmp.Or(slots, quarter), quarter)
	case othersRun && int64(slots) < l.perPrompt:
		return 0, false
	case slots == 0:
		slots = quarter
	}
	prompts = int64(min(slots, maxWeight)) / l.perPrompt
	if capacity.Window > 0 {
		prompts = min(prompts, int64(capacity.Window)/l.meanPromptSize)
	}
	prompts = min(max(1, prompts), l.rest.count)
	return prompts, prompts > 1 && prompts*l.perPrompt > int64(quarter)
}

// parameters returns the bytes of the request body before and after the list of prompts.
func (l *list) parameters() [][]byte {
	before, after, _ := bytes.Cut(l.payload.Data, l.payload.Raw(l.field))
	return [][]byte{before, after}
}

// take removes the given number of prompts from the remaining list, and returns the edit that makes the payload contain
// only these prompts.
func (l *list) take(prompts int64) payload.Edit {
	l.rest.first += prompts
	l.rest.count -= prompts
	return payload.Edit{Field: l.field, Value: slices.Concat([]byte("["), l.rest.prompts.Take(int(prompts)), []byte("]"))}
}

// unsentFraction returns the fraction of the list's bytes that has not been assigned to a part yet.
func (l *list) unsentFraction() float64 { return float64(l.rest.prompts.Size()) / float64(l.size) }

// release frees the list's memory. No part may be sent afterward.
func (l *list) release() {
	l.content.Close()
	l.payload, l.rest.prompts = nil, payload.List{}
}
