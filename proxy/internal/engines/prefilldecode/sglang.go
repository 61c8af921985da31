package prefilldecode

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

const (
	defaultBootstrapPort = 8998
	// maxRooms limits what a small request can make the data plane write.
	maxRooms = 4096
)

// sgLang sends both servers the request at once, with a room in which they meet. Each waits for the other, for minutes.
// Decode gets the first token and the count of cached tokens from prefill, so its answer needs no edit.
type sgLang struct{}

func (sgLang) plan(x *Request) (Outcome, error) {
	o, p := &x.call.Operation, x.payload
	switch prompts := o.Prompts(p); {
	case o.Prompt == nil:
		return Unsuited, nil
	case o.HasChoices(p):
		// Whatever rooms it gets, SGLang sends all choices to the first. Version 1.0 refuses that itself; in older
		// ones they hang there, or crash both schedulers.
		return "", refuse("unsupported_value", "n is greater than 1, but this model returns only one completion per prompt; send a separate request for each completion")
	case prompts > maxRooms:
		return "", refuse("too_many_prompts", fmt.Sprintf(
			"the request has %d prompts, but this model accepts at most %d; send several requests", prompts, maxRooms))
	case o.Stores && p.Text(payload.PreviousResponseID) != "":
		// After this code, some clients do so by themselves.
		return "", refuse("previous_response_not_found",
			"previous_response_id is set, but this model's prefill servers do not store responses; send the whole conversation as the input")
	}
	return "", nil
}

func refuse(code, message string) error {
	return &Refusal{inference.Failure{Status: http.StatusBadRequest, Code: code, Message: message}}
}

func (sgLang) send(x *Request, r *http.Request, to Pair) Result {
	content := body.ConcatAnyway(x.Budget, x.payload.Replace(nil, bootstrapMembers(&x.call.Operation, x.payload, to))...)
	defer content.Close()
	ctx, cancelDecode := context.WithCancelCause(r.Context()) // It ends with the request.
	ofPrefill := &responsewatch.Call{Operation: x.call.Operation, Background: x.call.Background}
	prefillCtx, cancelPrefill := detach(r.Context())

	// transferred says that decode has generated something, and needs prefill no more.
	var transferred atomic.Bool
	var prefillResult Result
	ended, toPrefill := make(chan struct{}), withBody(prefillCtx, r, content.Clone())
	x.calls.run(func() {
		defer close(ended)
		defer cancelPrefill(nil)
		result, failure := readPrefill(toPrefill, to, ofPrefill)
		if failure != nil && prefillCtx.Err() == nil && !transferred.Load() {
			prefillResult = result
			cancelDecode(&responsewatch.Interruption{Failure: failure})
		}
	})

	response, err := to.Decode(withBody(ctx, r, content), func() { transferred.Store(true) })
	if responsewatch.Interrupted(ctx) != nil {
		<-ended
		if err == nil {
			_ = response.Body.Close() // Nobody reads it.
		}
		return prefillResult
	}
	// If the client has left or the time is up, prefill is judged like decode: nothing shows which of them is to blame.
	stopPrefill := func() {
		if errors.Is(err, context.DeadlineExceeded) {
			cancelPrefill(err)
		}
		cancelPrefill(cmp.Or[error](context.Cause(ctx), &responsewatch.Interruption{}))
	}
	if !succeeded(response, err) {
		stopPrefill()
		return Result{response, err, balancing.Decode}
	}
	x.Record.Outcome = Transferred
	if !sse.Is(response.Header) {
		transferred.Store(true)
	}
	answer := response.Body
	response.Body = &closer{answer, func() error {
		if transferred.Load() {
			cancelAfter(prefillCtx, orphanTime, cancelPrefill) // An abort could end the transfers of further prompts.
		} else {
			stopPrefill()
		}
		return answer.Close()
	}}
	return Result{response, nil, balancing.Decode}
}

// readPrefill makes the call to prefill and reads its answer to the end. If it fails, the result is for a client that has nothing
// yet, and the Failure for a stream that has begun.
func readPrefill(r *http.Request, to Pair, call *responsewatch.Call) (Result, *inference.Failure) {
	response, err := to.Prefill(call, r)
	_ = r.Body.Close()
	if succeeded(response, err) {
		_, err = io.Copy(io.Discard, response.Body)
		_ = response.Body.Close()
	} else if err == nil {
		return keep(response), prefillFailed(response.StatusCode)
	}
	switch f := call.Failure; {
	case f != nil:
		text := call.Dialect.Error(*f, "")
		return Result{Role: balancing.Prefill, Response: &http.Response{
			StatusCode: f.Status, Header: http.Header{"Content-Type": {"application/json"}},
			ContentLength: int64(len(text)), Body: io.NopCloser(bytes.NewReader(text)),
		}}, f
	case err != nil:
		return Result{Err: err, Role: balancing.Prefill}, prefillFailed(http.StatusBadGateway)
	}
	return Result{}, nil
}

func prefillFailed(status int) *inference.Failure {
	return &inference.Failure{Status: max(status, http.StatusBadRequest), Code: "prefill_failed", Message: "the request failed on the prefill server"}
}

// bootstrapMembers returns the members that name new rooms. A batch has lists.
func bootstrapMembers(o *inference.Operation, p *payload.Request, to Pair) []byte {
	host, _, _ := net.SplitHostPort(to.PrefillAddress) // The addresses of servers are valid.
	if strings.Contains(host, ":") {
		host = "[" + host + "]" // SGLang appends the port.
	}
	prompts := o.Prompts(p)
	each := func(value func() string) string {
		if prompts == 0 {
			return value()
		}
		values := make([]string, prompts)
		for i := range values {
			values[i] = value()
		}
		return "[" + strings.Join(values, ",") + "]"
	}
	return fmt.Appendf(nil, `"bootstrap_host":%s,"bootstrap_port":%s,"bootstrap_room":%s`,
		each(func() string { return strconv.Quote(host) }),
		each(func() string { return strconv.Itoa(cmp.Or(to.BootstrapPort, defaultBootstrapPort)) }),
		each(func() string { return strconv.FormatInt(newRoom(to), 10) }))
}

// newRoom returns a random one for the rank of prefill. Decode looks for the cache at the room modulo the number of ranks.
func newRoom(to Pair) int64 {
	ranks := int64(max(1, to.PrefillRanks))
	return rand.Int64N(math.MaxInt64/ranks)*ranks + int64(to.PrefillRank)
}
