package prefilldecode

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// maxAnswer is enough for the ids of the blocks of several million tokens.
const maxAnswer = 4 << 20

const (
	// orphanTime limits a call that no client waits for.
	orphanTime = 2 * time.Minute
	// streamGrace is how long decode has for its first token after the client has left.
	streamGrace = 30 * time.Second
	// answerGrace is how long decode is assumed to need for a hand-over. An answer without a stream does not show it.
	answerGrace = 5 * time.Second
)

// handOver is the blocks that a prefill server of vLLM keeps for one attempt, until a decode engine has read them.
//
// Neither call is aborted while they may be kept. An abort that meets the last step of prefill leaves the blocks to a timeout,
// and crashes vLLM 0.10. One that reaches decode before its engine has the request leaves them too.
type handOver struct {
	to        Pair
	request   *http.Request
	operation inference.Operation
	// content holds the memory of payload.
	payload *payload.Request
	content *body.Body
	budget  *body.Budget
	series  *Series
	calls   *background

	// params is empty unless prefill has handed something over. Then done lets its Pod go.
	params string
	done   func()
	usage  prefillUsage
}

// prefill makes the first call. It returns nil if the server has answered, whatever it has said.
func (h *handOver) prefill(ctx context.Context) (failure *Result) {
	content := body.ConcatAnyway(h.budget, oneToken(&h.operation, h.payload, askForHandOver)...)
	response, err := h.to.Prefill(&responsewatch.Call{Operation: h.operation}, withBody(ctx, h.request, content))
	content.Close()
	if err != nil {
		return &Result{Err: err, Role: balancing.Prefill}
	}
	if response.StatusCode/100 != 2 {
		return new(keep(response))
	}
	defer response.Body.Close()
	readable, err := h.load(response)
	if !readable {
		h.series.stranded.Inc()
	}
	if err != nil {
		return &Result{Err: err, Role: balancing.Prefill}
	}
	return nil
}

// load reads the answer of prefill, unless that is too long or no JSON. Its errors are those of the connection.
func (h *handOver) load(response *http.Response) (readable bool, _ error) {
	if response.ContentLength > maxAnswer {
		return false, nil
	}
	budget := h.budget
	if usual := response.ContentLength >= 0 && response.ContentLength <= int64(len(h.payload.Data))+body.Small; usual {
		budget = &body.Overdraft
	}
	answer := body.New(io.LimitReader(response.Body, maxAnswer), response.ContentLength, budget)
	defer answer.Close()
	if err := answer.Load(); err != nil && answer.Err() != nil {
		return false, answer.Err()
	}
	data, complete := answer.Borrow()
	readable = complete && isJSON(data)
	if readable {
		h.read(data)
	}
	return readable, nil
}

// isJSON prefers gjson, which is several times as fast for the ids of blocks, but has no limit for its recursion.
func isJSON(data []byte) bool {
	if shallow := bytes.Count(data, []byte("["))+bytes.Count(data, []byte("{")) <= payload.MaxDepth; shallow {
		return gjson.ValidBytes(data)
	}
	return json.Valid(data)
}

// read takes what it needs from the answer of prefill.
func (h *handOver) read(answer []byte) {
	params := gjson.GetBytes(answer, "kv_transfer_params")
	blocks := params.Get("remote_block_ids")
	// An empty list would crash decode's engine. Later versions have one list for each kind of layer.
	noBlocks := blocks.IsArray() && strings.Trim(blocks.Raw, "[], \t\r\n") == ""
	if params.IsObject() && strings.Contains(params.Raw, ":") && !noBlocks {
		h.params, h.done, h.usage = params.Raw, sync.OnceFunc(h.to.HandOver()), usageOf(gjson.GetBytes(answer, "usage"))
	}
}

// end frees the body of the client, after which no further call can be made.
func (h *handOver) end() {
	h.content.Close()
	h.payload, h.request, h.params = nil, nil, ""
}

// release frees the blocks that no client needs any more. vLLM has no request for that, so decode reads them for one token.
func (h *handOver) release() {
	defer h.end()
	if h.params == "" {
		return
	}
	defer h.done()
	ctx, cancel := detach(h.request.Context())
	defer cancel(nil)
	cancelAfter(ctx, orphanTime, cancel)
	content := body.ConcatAnyway(h.budget, oneToken(&h.operation, h.payload, h.params, releaseMembers(&h.operation, h.payload)...)...)
	defer content.Close()
	response, err := h.to.DecodeOnAnyServer(&responsewatch.Call{Operation: h.operation}, withBody(ctx, h.request, content))
	if !succeeded(response, err) {
		h.series.stranded.Inc()
	}
	if err == nil {
		_, _ = io.CopyN(io.Discard, response.Body, maxAnswer) // Only then can the connection be used again.
		_ = response.Body.Close()
	}
}

// decode makes the second call, and ends the hand-over.
func (h *handOver) decode(call *responsewatch.Call) (*http.Response, error) {
	client := h.request.Context()
	ctx, cancel := detach(client)
	// over is closed when an abort can do no more harm. Until then, decode can still refuse the request.
	over := make(chan struct{})
	closeOver := sync.OnceFunc(func() { close(over) })
	wasRead := func() { closeOver(); h.done() }
	var refused atomic.Bool
	wasNotRead := func(failure *inference.Failure) {
		if isRefusal(failure) {
			refused.Store(true)
			closeOver()
			return
		}
		if aborted := ctx.Err() != nil; !aborted {
			h.series.stranded.Inc()
		}
		wasRead()
	}
	h.cancelLate(client, call, over, cancel)

	content := body.ConcatAnyway(h.budget, h.payload.Replace(nil, transferMember(h.params))...)
	response, err := h.to.Decode(withBody(ctx, h.request, content), wasRead)
	content.Close()

	response, failure := failureOf(call, response, err)
	switch {
	case isClosed(over):
	case failure != nil:
		wasNotRead(failure)
	case !sse.Is(response.Header):
		wasRead()
	}
	if isClosed(over) && !refused.Load() {
		h.end()
	} else {
		h.calls.run(func() {
			<-over
			if refused.Load() {
				h.release()
			} else {
				h.end()
			}
		})
	}
	if !succeeded(response, err) {
		return response, err
	}
	if sse.Is(response.Header) {
		response.Body = closeLate(response.Body, over, cancel, func(err error) {
			switch {
			case call.Failure != nil:
				wasNotRead(call.Failure)
			case !errors.Is(err, io.EOF):
				wasNotRead(noAnswer())
			default: // The answer is empty.
				wasRead()
			}
		})
	}
	if client.Err() != nil {
		_ = response.Body.Close() // Nobody reads it.
		return nil, context.Cause(client)
	}
	return h.usage.insert(response)
}

// failureOf returns the response that takes the place of r, and nil unless the call has failed, with its status or with an event.
func failureOf(call *responsewatch.Call, r *http.Response, err error) (*http.Response, *inference.Failure) {
	switch {
	case err != nil:
		return r, noAnswer()
	case call.Failure != nil, r.StatusCode/100 == 2:
		return r, call.Failure
	}
	text, r := responsewatch.Refusal(r)
	return r, inference.ReadError(r.StatusCode, text)
}

func noAnswer() *inference.Failure { return &inference.Failure{Status: http.StatusBadGateway} }

// isRefusal reports whether decode works, and has not run the request. Then its hand-over is released. From 0.21 on, vLLM frees
// the blocks itself if its handler refuses a request, but not if the validation before or the engine's client after it does, and
// the answer does not show which it was. A second release only makes prefill log an error.
//
// Other failures are counted instead: the request may have crashed decode, and its release would crash the next.
func isRefusal(f *inference.Failure) bool { return f.ByClient() || f.Full() }

// cancelLate ends the second call after the context of its client. A timeout ends it at once, since that client still waits.
func (h *handOver) cancelLate(client context.Context, call *responsewatch.Call, over <-chan struct{}, cancel context.CancelCauseFunc) {
	servers, start, streams, tracked := h.to.Servers, time.Now(), call.Streams, call.Quarantine
	context.AfterFunc(client, func() {
		if cause := context.Cause(client); isClosed(over) || !errors.Is(cause, context.Canceled) {
			cancel(cause)
			return
		}
		servers.GiveUp(client, balancing.Decode)
		grace := answerGrace - time.Since(start)
		switch {
		case tracked.IsPartOfFailedList(): // The part may be about to crash this engine too, which is worse than stranded blocks.
			grace = 0
		case streams:
			grace = streamGrace
		}
		select {
		case <-over:
		case <-time.After(grace):
		}
		cancel(&responsewatch.Interruption{})
	})
}

// closeLate returns the body of a stream that is read up to its first token before it is closed. If it ends without one, noToken
// has to close over.
func closeLate(stream io.ReadCloser, over <-chan struct{}, cancel context.CancelCauseFunc, noToken func(error)) io.ReadCloser {
	return &closer{stream, func() error {
		if !isClosed(over) {
			defer time.AfterFunc(streamGrace, func() { cancel(&responsewatch.Interruption{}) }).Stop()
			for buffer := make([]byte, 512); !isClosed(over); {
				if _, err := stream.Read(buffer); err != nil && !isClosed(over) {
					noToken(err)
				}
			}
		}
		return stream.Close()
	}}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
