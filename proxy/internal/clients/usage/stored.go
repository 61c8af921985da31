package usage

import (
	"strings"

	"github.com/tidwall/gjson"
)

// Stored is what a response of the Responses API says about itself.
type Stored struct {
	// ID is the server's own.
	ID     string
	status string
	// inForeground says that its creation had the usage. Not every server tells.
	inForeground bool
}

func (s *Stored) member(name string, value gjson.Result) {
	switch name {
	case "id":
		s.ID = strings.Clone(value.Str) // A stream must not keep the whole event.
	case "status":
		s.status = strings.Clone(value.Str)
	case "background":
		s.inForeground = value.Type == gjson.False
	}
}

// EndsBackground reports whether the Tokens are all that a response in the background costs. A response that has failed without a
// usage costs nothing, as other errors of a server do. It requires Options.Stored.
func (r Result) EndsBackground() bool {
	isRunning := r.Stored.status == "queued" || r.Stored.status == "in_progress"
	hasFailed := r.Stored.status == "failed" && r.Complete
	return !r.Stored.inForeground && !isRunning && (r.Input > 0 || hasFailed)
}
