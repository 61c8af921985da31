package demand

import (
	"strings"
	"time"
)

// Use is what a data plane reports, beside its state, for a model with yieldSeconds. Data planes of earlier releases report
// no Use. Its values are stored in Leases.
type Use string

// The values of a Use.
const (
	// Wanted: requests are open, and the model has no server for them.
	Wanted Use = "Wanted"
	// Diverted: no request is open, but the model's fallback or a model of its alias has lately answered in its place.
	Diverted Use = "Wished"
	// Busy: the model has servers, and has had a request within yieldSeconds.
	Busy Use = "Busy"
	// Quiet: the model has neither requests nor servers, and may be loading.
	Quiet Use = "Quiet"
	// Spare: the model has had no request for yieldSeconds.
	Spare Use = "Spare"
	// Released: the model is Spare, and the data plane holds its new requests. So its servers can stop without cutting one.
	Released Use = "Released"
)

// NeedsServer reports whether the model lacks a server for its requests.
func (u Use) NeedsServer() bool { return u == Wanted || u == Diverted }

// UseKey returns the key of a model's Use among the states that a data plane reports.
func UseKey(model string) string { return "use:" + model }

// Since returns the text of a Use in a report. The time is when requests began to wait, or when the last one ended. It is
// zero for a Use that has no such time.
func (u Use) Since(t time.Time) string {
	if t.IsZero() {
		return string(u)
	}
	return string(u) + " " + t.UTC().Format(time.RFC3339Nano)
}

// ParseUse reads what Since returns.
func ParseUse(text string) (Use, time.Time) {
	use, since, _ := strings.Cut(text, " ")
	t, _ := time.Parse(time.RFC3339Nano, since) // Without a time, it is zero.
	return Use(use), t
}
