package queue

import "time"

// priorityMemory is for how long a priority is still expected after the last sign of it.
const priorityMemory = 10 * time.Minute

// highestPriority is the highest that the requests for a backend can have. The policies of a route tell it before such a request
// comes. But a backend can have several routes, so it has to be remembered.
type highestPriority struct {
	priority int
	until    time.Time
}

// note takes a sign of a priority, and reports whether the highest has changed.
func (h *highestPriority) note(priority int, now time.Time) (changed bool) {
	if priority < h.priority && now.Before(h.until) {
		return false
	}
	changed = priority != h.priority
	h.priority, h.until = priority, now.Add(priorityMemory)
	return changed
}
