// Package promptbatch is the link that weighs a request, and runs a list of prompts in parts if it is too heavy for its slots.
//
// An engine starts a sequence for each answer to each prompt, and serves sequences in their order of arrival. So a list of a
// thousand prompts would pass the queue of the data plane as one request, and then keep all others waiting in the engine.
//
// The parts run at the same time, on any servers, and only the next one waits in the queue. Each passes the later links as a
// request of its own: it waits for its slots, selects a server, and is retried alone. The earlier links and the client see one
// request and one answer. So the list is charged once, and a fallback gets all of it or nothing. The quarantine also
// counts it as one request, and lets only two servers begin with it.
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

// maxWeight is about the most that an engine runs at once. A request that asks for a billion answers weighs no more, or it
// would scale its model up in the moment before the engine refuses it.
const maxWeight = 1024

func weight(sequences int64) int { return int(min(sequences, maxWeight)) }

// Queues says how many slots a request may use.
type Queues interface {
	Capacity(cluster string, priority int) queue.Capacity
}

// New returns the link.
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
			room := func() queue.Capacity { return queues.Capacity(attempt.Backend(), req.Client.Accounts.Priority()) }
			if !t.IsQueued() || fits(sequences, len(p.Data), room()) || !req.Operation().CanSplit(p) {
				return next(req, attempt, r)
			}
			all, err := newParts(req, attempt, r, newList(req.Operation(), p, body.Of(r), room), next)
			if err != nil {
				return nil, err
			}
			return join(all)
		}
	}
}

// payloadToWeigh returns nil for a request that weighs one. That includes a batch of embeddings, which takes an engine only a
// moment.
func payloadToWeigh(req *request.Request, attempt *request.Attempt, r *http.Request) (*payload.Request, error) {
	call := attempt.Call
	if call == nil || call.Work != inference.Generates {
		return nil, nil
	}
	if req.Body.Scanned() == nil && !isWorthAScan(req.Operation(), body.Of(r)) {
		return nil, nil
	}
	return req.Body.Peek(r)
}

// isWorthAScan is for a body that no earlier link has needed.
func isWorthAScan(o *inference.Operation, content *body.Body) bool {
	if content == nil {
		return false
	}
	if data, isLoaded := content.Borrow(); isLoaded {
		return o.MayStartSeveral(data)
	}
	// The body of an operation without prompts can be a long upload, which its server wants while it arrives.
	return o.Known() && (o.Prompt != nil || o.Batch != nil)
}

// fits reports whether a request of a size in bytes can run in one piece. Others would wait for all prompts of a larger one.
func fits(sequences int64, size int, room queue.Capacity) bool {
	hasQueue := room.Most > 0
	fitsWindow := room.Window == 0 || size <= room.Window
	return !hasQueue || sequences <= int64(room.Most) && fitsWindow
}
