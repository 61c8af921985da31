package health

import (
	"math/bits"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// A healthy engine can be silent for 20 ms or for minutes, depending on the model, its hardware and the request. So the
// proxy measures how long each kind of request usually waits at a model's servers.

const (
	// smallBody is the body size in bytes below which a request is in the smallest size class. Even a slow engine
	// processes a prompt of that size in a second.
	smallBody = 4 << 10
	// fewSequences is the number of sequences below which a request is timed like a request for a single sequence.
	fewSequences = 4
	// assumedMean and assumedLongest are the mean and longest durations that are assumed for a non-streaming response,
	// until a response of that kind has been measured.
	assumedMean    = 5 * time.Second
	assumedLongest = 30 * time.Second
)

// output is the kind of engine output that a request is waiting for.
type output uint8

const (
	firstToken output = iota
	nextToken
	wholeResponse
	// embedding covers all responses without generated tokens, such as embeddings and rerank scores.
	embedding
)

// waitKind classifies a request's wait for output, so that waits of the same kind take a similar time.
type waitKind struct {
	awaits output
	// size is the class (see classOf) of the request body's size. length is the class of the output token limit, for
	// non-streaming responses.
	size, length uint8
	// sequences is the class (see classOf) of the request's number of sequences. It matters because an engine needs
	// several rounds for a request that has more prompts than the engine has slots.
	sequences uint8
}

// classOf puts n into a logarithmic bucket: 0 for n <= 0, 1 for 1 to 3, 2 for 4 to 15, and so on.
func classOf(n int64) uint8 { return uint8((bits.Len64(uint64(max(0, n))) + 1) / 2) }

// waitKindOf returns the kind of a request's wait for its first output.
func waitKindOf(call *responsewatch.Call, r *http.Request, ofPrefill bool) waitKind {
	kind := waitKind{size: classOf(r.ContentLength / smallBody)}
	switch {
	case call.Streams, call.MaxTokens == 1, ofPrefill:
		kind.awaits = firstToken
	case call.Work == inference.Reads:
		kind.awaits = embedding
	default:
		kind.awaits, kind.length = wholeResponse, classOf(call.MaxTokens)
	}
	return kind
}

// latency holds moving averages of a wait time and of its deviation, with the weights that TCP uses for round-trip
// times (RFC 6298).
type latency struct{ mean, deviation time.Duration }

// latencies holds the usual wait time for each kind of wait, across all servers of a Group.
type latencies map[waitKind]latency

func (all latencies) add(kind waitKind, wait time.Duration) {
	l, known := all[kind]
	if !known {
		l = latency{mean: wait, deviation: wait / 3}
	}
	l.deviation += ((wait - l.mean).Abs() - l.deviation) / 4
	l.mean += (wait - l.mean) / 8
	all[kind] = l
}

// usual returns the mean time for a kind of wait, and a time that a healthy server rarely exceeds. It uses assumptions
// for kinds that have not been measured.
func (all latencies) usual(kind waitKind) (mean, longest time.Duration) {
	if l, known := all[kind]; known {
		return l.mean, l.mean + max(4*l.deviation, l.mean/2)
	}
	if kind.awaits == nextToken {
		return 0, 0
	}
	prompt := assumedPromptTime(kind.size)
	if kind.awaits == wholeResponse {
		return prompt + assumedMean, prompt + assumedLongest
	}
	// This kind of wait has not been measured, so use the other kinds of wait to tell whether the model is slow.
	var slowest time.Duration
	for _, l := range all {
		slowest = max(slowest, l.mean)
	}
	assumed := prompt + min(slowest, assumedMean)
	return assumed, assumed
}

// longestOfAll returns a wait time that a healthy server rarely exceeds for any of the measured kinds of request.
func (all latencies) longestOfAll() (longest time.Duration) {
	for kind := range all {
		_, ofKind := all.usual(kind)
		longest = max(longest, ofKind)
	}
	return longest
}

// assumedPromptTime returns the assumed time to process a prompt of a size class. It allows one second for every full
// smallBody bytes in the largest request body of the class. The result is at most assumedLongest.
func assumedPromptTime(size uint8) time.Duration {
	seconds := int64(1)<<(2*size) - 1
	return time.Duration(min(seconds, int64(assumedLongest/time.Second))) * time.Second
}
