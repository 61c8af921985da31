package demand

import (
	"strings"
	"time"
)

// Use describes how a model with yieldSeconds is being used, so that the control plane can decide on model swaps. A
// proxy Pod reports it in addition to the model's state. Its values are stored in Leases.
type Use string

// These are the values of Use.
const (
	// Wanted means that the model has open requests, but no server for them.
	Wanted Use = "Wanted"
	// Diverted means that no request is open, but a recent request was served by the model's fallback or by another
	// model that shares its alias.
	Diverted Use = "Wished"
	// Busy means that the model has servers, and has had a request within yieldSeconds.
	Busy Use = "Busy"
	// Quiet means that the model has neither requests nor servers. It may be loading.
	Quiet Use = "Quiet"
	// Spare means that the model has had no request for yieldSeconds.
	Spare Use = "Spare"
	// Released means that the model has had no request for yieldSeconds, and that the proxy Pod buffers any new
	// requests. The model's servers can therefore stop without interrupting a request.
	Released Use = "Released"
)

// NeedsServer reports whether the model has demand, but no server to serve it.
func (u Use) NeedsServer() bool { return u == Wanted || u == Diverted }

// UseKey returns the key under which a proxy Pod reports a model's Use, in the same map as the states of models.
func UseKey(model string) string { return "use:" + model }

// Since formats a Use and its time for a report. t is when requests began to wait, or when the last request ended. For
// a Use that has no such time, t is zero and is omitted.
func (u Use) Since(t time.Time) string {
	if t.IsZero() {
		return string(u)
	}
	return string(u) + " " + t.UTC().Format(time.RFC3339Nano)
}

// ParseUse parses the text that Use.Since returns.
func ParseUse(text string) (Use, time.Time) {
	use, since, _ := strings.Cut(text, " ")
	t, _ := time.Parse(time.RFC3339Nano, since) // If the text has no time, t is zero.
	return Use(use), t
}
