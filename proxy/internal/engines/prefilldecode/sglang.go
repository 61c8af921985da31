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
	// maxBootstrapRooms limits the prompts in one request. Each prompt gets its own bootstrap fields, so a small
	// request could otherwise make the proxy write a huge body.
	maxBootstrapRooms = 4096
)

// sgLang implements SGLang's prefill/decode protocol. Both servers get the request at the same time, with a
// bootstrap_room ID by which they find each other. Each server waits minutes for the other. The decode server gets the
// first token and the cached-token count from the prefill server, so its response does not need editing.
type sgLang struct{}

func (sgLang) plan(x *Request) (Outcome, error) {
	o, p := &x.call.Operation, x.payload
	switch prompts := o.Prompts(p); {
	case o.Prompt == nil:
		return Unsuited, nil
	case o.HasChoices(p):
		// SGLang uses the first bootstrap_room ID for all choices of a request, whichever IDs it is given. SGLang 1.0
		// rejects requests with several choices itself. In older versions, such requests hang or crash both schedulers.
		return "", reject("unsupported_value", "n is greater than 1, but this model returns only one completion per prompt; send a separate request for each completion")
	case prompts > maxBootstrapRooms:
		return "", reject("too_many_prompts", fmt.Sprintf(
			"the request has %d prompts, but this model accepts at most %d; send several requests", prompts, maxBootstrapRooms))
	case o.Stores && p.Text(payload.PreviousResponseID) != "":
		// Some clients resend the whole conversation automatically when they get this error code.
		return "", reject("previous_response_not_found",
			"previous_response_id is set, but this model's prefill servers do not store responses; send the whole conversation as the input")
	}
	return "", nil
}

func reject(code, message string) error {
	return &Refusal{inference.Failure{Status: http.StatusBadRequest, Code: code, Message: message}}
}

func (sgLang) send(x *Request, r *http.Request, to Pair) Result {
	content := body.ConcatAnyway(x.Budget, x.payload.Replace(nil, bootstrapFields(&x.call.Operation, x.payload, to))...)
	defer content.Close()
	ctx, cancelDecode := context.WithCancelCause(r.Context()) // The context ends with the request, so cancelDecode does not have to be called.
	ofPrefill := &responsewatch.Call{Operation: x.call.Operation, Background: x.call.Background}
	prefillCtx, cancelPrefill := detach(r.Context())

	// transferred is true once the decode server has generated output, and so no longer needs the prefill server.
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
			_ = response.Body.Close() // The response is discarded.
		}
		return prefillResult
	}
	// If the client disconnected or a timeout expired, cancel the prefill call with the same cause. That affects the
	// health of both servers alike, because nothing shows which server is to blame.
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
	responseBody := response.Body
	response.Body = &closer{responseBody, func() error {
		if transferred.Load() {
			cancelAfter(prefillCtx, orphanTime, cancelPrefill) // Do not abort prefill yet, because that could end the transfers for the request's other prompts.
		} else {
			stopPrefill()
		}
		return responseBody.Close()
	}}
	return Result{response, nil, balancing.Decode}
}

// readPrefill sends the prefill call and reads its response to the end. If the call fails, the Result is the error for
// a client that has not received anything yet, and the Failure is the error for a stream that has already begun.
func readPrefill(r *http.Request, to Pair, call *responsewatch.Call) (Result, *inference.Failure) {
	response, err := to.Prefill(call, r)
	_ = r.Body.Close()
	if succeeded(response, err) {
		_, err = io.Copy(io.Discard, response.Body)
		_ = response.Body.Close()
	} else if err == nil {
		return bufferFailure(response), prefillFailed(response.StatusCode)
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

// bootstrapFields returns the JSON fields that tell SGLang the prefill server's address and a new bootstrap_room ID.
// For a batch, each field is an array with one element per prompt.
func bootstrapFields(o *inference.Operation, p *payload.Request, to Pair) []byte {
	host, _, _ := net.SplitHostPort(to.PrefillAddress) // Server addresses are always valid, so this cannot fail.
	if strings.Contains(host, ":") {
		host = "[" + host + "]" // An IPv6 address needs brackets, because SGLang appends the port.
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
		each(func() string { return strconv.FormatInt(newBootstrapRoom(to), 10) }))
}

// newBootstrapRoom returns a random bootstrap_room ID that maps to the prefill server's rank. The decode server looks
// for the KV cache at the rank given by the ID modulo the number of ranks.
func newBootstrapRoom(to Pair) int64 {
	ranks := int64(max(1, to.PrefillRanks))
	return rand.Int64N(math.MaxInt64/ranks)*ranks + int64(to.PrefillRank)
}
