package promptbatch

import (
	"bytes"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// shortAnswer is the greatest limit of tokens with which the answers of a list end at about the same time.
const shortAnswer = 5

// list decides which prompts the next part has.
type list struct {
	// content keeps the payload in memory after the chain has returned.
	content *body.Body
	payload *payload.Request
	member  payload.Field
	room    func() queue.Capacity
	rest    rest

	// perPrompt is the number of sequences that each prompt starts. isCertain says that it gets as many answers: engines differ
	// in which of n, n_cmpl and best_of they obey.
	perPrompt int64
	isCertain bool
	// hasShortAnswers is so for evaluations that only score their prompts.
	hasShortAnswers bool
	// repeated is the size of what each part has beside its prompts.
	repeated int64
	// size is that of all prompts in bytes. meanPromptSize is at least 1.
	size, meanPromptSize int64
}

// rest has the prompts that no part has had yet.
type rest struct {
	prompts payload.List
	// first is the place of the next one in the whole list.
	first, count int64
}

func newList(o *inference.Operation, p *payload.Request, content *body.Body, room func() queue.Capacity) *list {
	member, _ := o.BatchField(p)
	l := &list{
		content: content.Clone(), payload: p, member: member, room: room, rest: rest{prompts: p.List(member), count: o.Prompts(p)},
		perPrompt: o.SequencesPerPrompt(p), hasShortAnswers: hasShortAnswers(o, p), repeated: int64(len(p.Data) - len(p.Raw(member))),
	}
	l.size = int64(len(p.Raw(member)))
	l.meanPromptSize = max(1, l.size/l.rest.count)
	l.isCertain = l.perPrompt == 1 || o.HasChoices(p) && !p.Has(payload.NCmpl) && !p.Has(payload.BestOf)
	return l
}

func hasShortAnswers(o *inference.Operation, p *payload.Request) (isLimited bool) {
	for _, place := range o.Limits {
		limit, found := place.Int(p)
		if found && (limit < 0 || limit > shortAnswer) {
			return false
		}
		isLimited = isLimited || found
	}
	return isLimited
}

// nextSize returns the number of prompts for the next part, or 0 if it should wait for the end of one that runs.
//
// A part holds its slots until its longest answer ends, so it has one prompt. But a slot that changes hands is empty for one step
// of the engine, which is much for a short answer. So there a part takes all slots that are free on a server. If none are, and
// the list has none to free, it waits for a quarter: with less, it would crawl on a busy model. No part has more prompts than fit
// into the window of a server.
func (l *list) nextSize(othersRun bool) int64 {
	room := l.room()
	slots := room.Free
	switch {
	case room.Most == 0: // The queue has been removed.
		return l.rest.count
	case !l.hasShortAnswers:
		return 1
	case othersRun && int64(slots) < l.perPrompt:
		return 0
	case slots == 0:
		slots = room.Most / 4
	}
	prompts := int64(min(slots, maxWeight)) / l.perPrompt
	if room.Window > 0 {
		prompts = min(prompts, int64(room.Window)/l.meanPromptSize)
	}
	return min(max(1, prompts), l.rest.count)
}

// parameters returns what precedes and what follows the prompts in the body.
func (l *list) parameters() [][]byte {
	before, after, _ := bytes.Cut(l.payload.Data, l.payload.Raw(l.member))
	return [][]byte{before, after}
}

// take returns the edit that leaves the payload with its next prompts.
func (l *list) take(prompts int64) payload.Edit {
	l.rest.first += prompts
	l.rest.count -= prompts
	return payload.Edit{Field: l.member, Value: slices.Concat([]byte("["), l.rest.prompts.Take(int(prompts)), []byte("]"))}
}

// shareOfRest returns how much of its bytes no part has had yet.
func (l *list) shareOfRest() float64 { return float64(l.rest.prompts.Size()) / float64(l.size) }

// release frees the list. No part may be sent after that.
func (l *list) release() {
	l.content.Close()
	l.payload, l.rest.prompts = nil, payload.List{}
}
