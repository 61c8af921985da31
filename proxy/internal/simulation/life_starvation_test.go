package simulation

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// With shortPromptsFirst, a request may be overtaken by requests that its client has sent up to this much later. The
// limits keep a steady flow of short prompts from starving a long one.
const maxOvertakingInQueue, maxOvertakingInBuffer = 10 * time.Second, 30 * time.Second

// noRequestStarves checks that no request is overtaken by a much later request of the same client. No priority or
// fairness rule separates the requests of one client.
func (ck *checker) noRequestStarves() {
	for r := range ck.requests {
		// If a request has tried several models, the access log does not show when it waited for which model.
		tried := ck.modelsTriedBy(r)
		if waitedForSeveralModels.Applies(len(tried) > 1) || len(tried) == 0 {
			continue
		}
		if returnedToItsModel.Applies(ck.hasReturnedTo(r, tried[0])) {
			continue
		}
		limit := maxOvertakingInQueue
		if tried[0].NoQueue {
			limit = maxOvertakingInBuffer
		}
		later := ck.lastToOvertake(r, tried[0])
		if later != nil && later.sent-r.sent > limit+step {
			detail := fmt.Sprintf("%v, sent at %v, reached an engine before %v, sent at %v", later, later.sent, r, r.sent)
			ck.violate(violation{kind: "a request starves", detail: detail}, r)
		}
	}
}

// hasReturnedTo reports whether a request left the model m because m was down, and came back because no fallback could
// take it. It then joins the end of the queue, as a retry would, and the access log does not show when.
func (ck *checker) hasReturnedTo(r *request, m *model) bool {
	line := ck.world.log.lines[r.number][0]
	return m.Outage.Kind != "" && line.Cluster == m.backendName() && strings.Contains(line.Fallback, m.backendName())
}

// lastToOvertake returns the latest request of the same client and proxy Pod that reached the model m while r was still
// waiting for it, or nil.
func (ck *checker) lastToOvertake(r *request, m *model) (last *request) {
	// For a prompt list, the log has the sum of the waits of all parts, so cap the wait at the arrival of the first
	// part.
	queued := time.Duration(ck.world.log.lines[r.number][0].QueueDuration * float64(time.Second))
	waitedUntil := min(r.sent+queued, r.closed, cmp.Or(r.reached, r.closed))
	for other := range ck.requests {
		isLater := other.Name == r.Name && other.plane == r.plane && other.sent > r.sent
		if isLater && len(other.engines) > 0 && other.engines[0].model == m && other.reached < waitedUntil {
			last = other
		}
	}
	return last
}
