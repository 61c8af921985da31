package prefilldecode

import (
	"context"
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

// maxPrefillResponse limits the size of a prefill response. It is large enough for the KV cache block IDs of several
// million tokens.
const maxPrefillResponse = 4 << 20

const (
	// orphanTime is the timeout for a call that no client is waiting for.
	orphanTime = 2 * time.Minute
	// streamGrace is how long a decode server gets to send its first token after the client has disconnected.
	streamGrace = 30 * time.Second
	// nonStreamGrace is how long a decode server is assumed to need for reading the KV cache. It applies to
	// non-streaming responses, which do not show when the transfer is done.
	nonStreamGrace = 5 * time.Second
)

// handOver manages one KV cache transfer in vLLM. The prefill server keeps the cache blocks of an attempt until a
// decode engine has read them.
//
// The proxy avoids aborting either call while the blocks may be allocated. An abort that coincides with the last
// prefill step strands the blocks until a timeout, and crashes vLLM 0.10. An abort that reaches the decode server
// before its engine has the request also strands them.
type handOver struct {
	to        Pair
	request   *http.Request
	operation inference.Operation
	// payload is the client's parsed request body, and content owns its memory.
	payload *payload.Request
	content *body.Body
	budget  *body.Budget
	series  *Series
	calls   *background

	// params is the kv_transfer_params value from the prefill response, or empty if prefill offered no blocks. If
	// params is set, calling done allows the prefill Pod to be deleted again.
	params string
	done   func()
	usage  prefillUsage
}

// prefill sends the prefill call, and stores any transfer parameters from the response. It returns nil after a 2xx
// response, whatever the body contains, and otherwise the failure.
func (h *handOver) prefill(ctx context.Context) (failure *Result) {
	content := body.ConcatAnyway(h.budget, oneToken(&h.operation, h.payload, askForHandOver)...)
	response, err := h.to.Prefill(&responsewatch.Call{Operation: h.operation}, withBody(ctx, h.request, content))
	content.Close()
	if err != nil {
		return &Result{Err: err, Role: balancing.Prefill}
	}
	if response.StatusCode/100 != 2 {
		return new(bufferFailure(response))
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

// load reads and parses the prefill response. readable is false if the body is too long or is not JSON. Only connection
// failures are returned as errors.
func (h *handOver) load(response *http.Response) (readable bool, _ error) {
	if response.ContentLength > maxPrefillResponse {
		return false, nil
	}
	budget := h.budget
	if usual := response.ContentLength >= 0 && response.ContentLength <= int64(len(h.payload.Data))+body.Small; usual {
		budget = &body.Overdraft
	}
	responseBody := body.New(io.LimitReader(response.Body, maxPrefillResponse), response.ContentLength, budget)
	defer responseBody.Close()
	if err := responseBody.Load(); err != nil && responseBody.Err() != nil {
		return false, responseBody.Err()
	}
	data, complete := responseBody.Borrow()
	readable = complete && gjson.ValidBytes(data)
	if readable {
		h.read(data)
	}
	return readable, nil
}

// read extracts the transfer parameters and the usage from the prefill response.
func (h *handOver) read(responseBody []byte) {
	params := gjson.GetBytes(responseBody, "kv_transfer_params")
	blocks := params.Get("remote_block_ids")
	// An empty block list would crash the decode engine. Newer vLLM versions send a nested list for each kind of layer.
	noBlocks := blocks.IsArray() && strings.Trim(blocks.Raw, "[], \t\r\n") == ""
	if params.IsObject() && strings.Contains(params.Raw, ":") && !noBlocks {
		h.params, h.done, h.usage = params.Raw, sync.OnceFunc(h.to.HandOver()), usageOf(gjson.GetBytes(responseBody, "usage"))
	}
}

// end frees the client's request body. No further call can be made afterwards.
func (h *handOver) end() {
	h.content.Close()
	h.payload, h.request, h.params = nil, nil, ""
}

// release frees the prefill server's KV cache blocks when no client needs them any more. vLLM has no API for that, so
// release makes a decode server read the blocks and generate one token.
func (h *handOver) release() {
	defer h.end()
	if h.params == "" {
		return
	}
	defer h.done()
	ctx, cancel := detach(h.request.Context())
	defer cancel(nil)
	cancelAfter(ctx, orphanTime, cancel)
	content := body.ConcatAnyway(h.budget, oneToken(&h.operation, h.payload, h.params, releaseFields(&h.operation, h.payload)...)...)
	defer content.Close()
	response, err := h.to.DecodeOnAnyServer(&responsewatch.Call{Operation: h.operation}, withBody(ctx, h.request, content))
	if !succeeded(response, err) {
		h.series.stranded.Inc()
	}
	if err == nil {
		_, _ = io.CopyN(io.Discard, response.Body, maxPrefillResponse) // Drain the body, so that the connection can be reused.
		_ = response.Body.Close()
	}
}

// decode sends the client's request with the transfer parameters to the decode server, and cleans up after the
// transfer.
func (h *handOver) decode(call *responsewatch.Call) (*http.Response, error) {
	client := h.request.Context()
	ctx, cancel := detach(client)
	// The over channel is closed once an abort can no longer do harm. Until then, the decode server can still reject
	// the request.
	over := make(chan struct{})
	closeOver := sync.OnceFunc(func() { close(over) })
	wasRead := func() { closeOver(); h.done() }
	var rejected atomic.Bool
	wasNotRead := func(failure *inference.Failure) {
		if isRejection(failure) {
			rejected.Store(true)
			closeOver()
			return
		}
		if aborted := ctx.Err() != nil; !aborted {
			h.series.stranded.Inc()
		}
		wasRead()
	}
	h.cancelLate(client, call, over, cancel)

	content := body.ConcatAnyway(h.budget, h.payload.Replace(nil, transferField(h.params))...)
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
	if isClosed(over) && !rejected.Load() {
		h.end()
	} else {
		h.calls.run(func() {
			<-over
			if rejected.Load() {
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
				wasNotRead(noResponse())
			default: // The stream ended normally, without any tokens.
				wasRead()
			}
		})
	}
	if client.Err() != nil {
		_ = response.Body.Close() // The client is gone, so the response is discarded.
		return nil, context.Cause(client)
	}
	return h.usage.insert(response)
}

// failureOf returns the failure of a call, whether it shows as an error, a status or a stream event, or nil if the call
// succeeded. It can read from r's body, so the caller must use the returned response instead of r.
func failureOf(call *responsewatch.Call, r *http.Response, err error) (*http.Response, *inference.Failure) {
	switch {
	case err != nil:
		return r, noResponse()
	case call.Failure != nil, r.StatusCode/100 == 2:
		return r, call.Failure
	}
	text, r := responsewatch.Refusal(r)
	return r, inference.ReadError(r.StatusCode, text)
}

func noResponse() *inference.Failure { return &inference.Failure{Status: http.StatusBadGateway} }

// isRejection reports whether a working decode server rejected the request without running it. The proxy then releases
// the prefill server's KV cache blocks. Since 0.21, vLLM frees the blocks itself if its handler rejects a request. It
// does not free them if the rejection comes from the validation before the handler, or from the engine client after it.
// The response does not show which step rejected the request, but a second release only makes the prefill server log an
// error.
//
// Other failures are only counted as stranded transfers. The request may have crashed the decode server, and the
// release call would crash the next server.
func isRejection(f *inference.Failure) bool { return f.ByClient() || f.Full() }

// cancelLate cancels the decode call after the client's context ends. If the client disconnected, the call gets a grace
// period to finish the KV cache transfer. A timeout cancels the call immediately, because the client is still waiting.
func (h *handOver) cancelLate(client context.Context, call *responsewatch.Call, over <-chan struct{}, cancel context.CancelCauseFunc) {
	servers, start, streams, tracked := h.to.Servers, time.Now(), call.Streams, call.Quarantine
	context.AfterFunc(client, func() {
		if cause := context.Cause(client); isClosed(over) || !errors.Is(cause, context.Canceled) {
			cancel(cause)
			return
		}
		servers.GiveUp(client, balancing.Decode)
		grace := nonStreamGrace - time.Since(start)
		switch {
		case tracked.IsPartOfFailedList(): // The request is one part of a prompt list that has already failed. It may be about to crash this engine too, so cancel it immediately. A crash is worse than KV cache blocks that are stranded on the prefill server.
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

// closeLate wraps a stream so that Close first reads up to the first token, which shows that the KV cache transfer is
// done. If the stream ends without a token, noToken is called and must close the over channel.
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
