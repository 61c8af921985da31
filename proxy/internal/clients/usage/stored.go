package usage

import (
	"strings"

	"github.com/tidwall/gjson"
)

// Stored holds the ID and status of a response from the Responses API, which the server can store for later retrieval.
type Stored struct {
	// ID is the response ID as the server sent it.
	ID     string
	status string
	// inForeground is true if the response has "background": false, so its usage was already reported when it was
	// created. Not every server sends that field.
	inForeground bool
}

func (s *Stored) readField(name string, value gjson.Result) {
	switch name {
	case "id":
		s.ID = strings.Clone(value.Str) // Copy the string, so that a long stream does not keep the whole event in memory.
	case "status":
		s.status = strings.Clone(value.Str)
	case "background":
		s.inForeground = value.Type == gjson.False
	}
}

// EndsBackground reports whether r describes a finished background response, so that Tokens is its final cost. A
// response that failed without a usage costs nothing, like other server errors. EndsBackground requires Options.Stored.
func (r Result) EndsBackground() bool {
	isRunning := r.Stored.status == "queued" || r.Stored.status == "in_progress"
	hasFailed := r.Stored.status == "failed" && r.Complete
	return !r.Stored.inForeground && !isRunning && (r.Input > 0 || hasFailed)
}
