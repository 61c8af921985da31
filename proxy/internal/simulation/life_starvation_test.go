package simulation

import (
	"cmp"
	"fmt"
	"time"
)

// A request may be overtaken by requests that its client has sent up to this much later, as docs/load-balancing.md states.
const maxOvertakingInQueue, maxOvertakingInBuffer = 10 * time.Second, 30 * time.Second

// noRequestStarves compares each request with the later requests of its own client, which no priority or fairness rule separates.
func (j *judge) noRequestStarves() {
	for r := range j.requests {
		// If a request has tried several models, the log does not show when it waited for which.
		tried := j.modelsTriedBy(r)
		if waitedForSeveralModels.Applies(len(tried) > 1) || len(tried) == 0 {
			continue
		}
		limit := maxOvertakingInQueue
		if tried[0].NoQueue {
			limit = maxOvertakingInBuffer
		}
		later := j.lastToOvertake(r, tried[0])
		if later != nil && later.sent-r.sent > limit+step {
			detail := fmt.Sprintf("%v, sent at %v, reached an engine before %v, sent at %v", later, later.sent, r, r.sent)
			j.violate(violation{kind: "a request starves", detail: detail}, r)
		}
	}
}

// lastToOvertake returns the latest request of the same client that reached a model while a request was still waiting for it.
func (j *judge) lastToOvertake(r *request, m *model) (last *request) {
	// A list logs the sum of the waits of its parts, so the arrival of its first part limits the time.
	queued := time.Duration(j.world.log.lines[r.number][0].QueueDuration * float64(time.Second))
	waitedUntil := min(r.sent+queued, r.closed, cmp.Or(r.reached, r.closed))
	for other := range j.requests {
		isLater := other.Name == r.Name && other.plane == r.plane && other.sent > r.sent
		if isLater && len(other.engines) > 0 && other.engines[0].model == m && other.reached < waitedUntil {
			last = other
		}
	}
	return last
}
