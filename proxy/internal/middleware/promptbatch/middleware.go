// Package promptbatch is the middleware that computes how many sequences a request starts, and splits a list of prompts
// into parts if it is too large to run in a server's slots at once.
//
// An engine starts one sequence for each completion of each prompt, and serves sequences in order of arrival. A list of
// a thousand prompts would therefore pass the proxy's queue as a single request, and then keep all other requests
// waiting in the engine.
//
// The parts run concurrently on any servers, and only the next part waits in the queue. Each part passes through the
// later middleware as a separate request: it waits for its slots, selects a server, and is retried on its own. The
// earlier middleware and the client see one request and one response. So the list is charged once, and a fallback gets
// either all of it or none of it. The quarantine, which tracks requests that crash servers, also counts the list as one
// request, and lets only two servers start on it.
package promptbatch

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// maxWeight caps the number of sequences that one request counts for. It is about the most that an engine runs at once.
// Without the cap, a request for a billion completions would scale its model up in the moment before the engine rejects
// it.
const maxWeight = 1024

func weight(sequences int64) int { return int(min(sequences, maxWeight)) }

// Queues reports how many slots of a backend cluster a request with a given priority may use.
type Queues interface {
	Capacity(cluster string, priority int) queue.Capacity
}

// New returns the middleware that counts a request's sequences and splits large lists of prompts.
func New(queues Queues) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if t.Config.Provider(t.Destination.Cluster) != nil {
			return next // An AIService has neither slots nor replicas.
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			p, err := payloadToWeigh(req, attempt, r)
			if err != nil {
				return nil, err
			}
			if p == nil {
				return next(req, attempt, r)
			}
			sequences := req.Operation().Sequences(p)
			attempt.Sequences = weight(sequences)
			if sequences == 1 {
				return next(req, attempt, r)
			}
			capacity := func() queue.Capacity { return queues.Capacity(attempt.Backend(), req.Client.Accounts.Priority()) }
			if !t.IsQueued() || fits(sequences, len(p.Data), capacity()) || !req.Operation().CanSplit(p) {
				return next(req, attempt, r)
			}
			all, err := newParts(req, attempt, r, newList(req.Operation(), p, body.Of(r), capacity), next)
			if err != nil {
				return nil, err
			}
			return join(all)
		}
	}
}

// payloadToWeigh returns the parsed request body if it is needed to count the request's sequences, or nil if the
// request counts as one sequence. A batch of embeddings counts as one, because an engine processes it in a moment.
func payloadToWeigh(req *request.Request, attempt *request.Attempt, r *http.Request) (*payload.Request, error) {
	call := attempt.Call
	if call == nil || call.Work != inference.Generates {
		return nil, nil
	}
	if req.Body.Scanned() == nil && !isWorthAScan(req.Operation(), body.Of(r)) {
		return nil, nil
	}
	p, err := req.Body.Peek(r)
	if p == nil && err == nil && req.Operation().IsCertain() {
		err = req.Body.RejectHiddenFields(r) // Otherwise a request with any number of sequences would take only one slot.
	}
	return p, err
}

// isWorthAScan reports whether a body that no earlier middleware has parsed might start several sequences, and so
// should be parsed.
func isWorthAScan(o *inference.Operation, content *body.Body) bool {
	if content == nil {
		return false
	}
	if data, isLoaded := content.Borrow(); isLoaded {
		return o.MayStartSeveral(data)
	}
	// The body of an operation without prompts can be a long upload, which should be streamed to the server as it
	// arrives.
	return o.Known() && (o.Prompt != nil || o.Batch != nil)
}

// fits reports whether a request with the given number of sequences and size in bytes can run without being split. If a
// larger request were sent whole, other requests would have to wait for all of its prompts.
func fits(sequences int64, size int, capacity queue.Capacity) bool {
	hasQueue := capacity.Most > 0
	fitsWindow := capacity.Window == 0 || size <= capacity.Window
	return !hasQueue || sequences <= int64(capacity.Most) && fitsWindow
}
