package health

import (
	"math/bits"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// A healthy engine can be silent for 20 ms or for minutes, depending on the model, its hardware and the request. So the data
// plane measures how long the requests of each kind wait at the servers of a model.

const (
	// smallBody is the size of the smallest class of requests. A slow engine reads such a prompt in a second.
	smallBody = 4 << 10
	// A request for fewer than fewSequences answers is timed like a single answer.
	fewSequences = 4
	// assumedMean and assumedLongest stand in for the times of an answer without a stream, until such an answer has been measured.
	assumedMean    = 5 * time.Second
	assumedLongest = 30 * time.Second
)

// output is what a request waits for.
type output uint8

const (
	firstToken output = iota
	nextToken
	wholeAnswer
	// embedding stands for all answers without generated tokens.
	embedding
)

// waitKind groups the waits that take a similar time.
type waitKind struct {
	awaits output
	// size is the class of the body's size. length is the class of the limit on the tokens of a whole answer.
	size, length uint8
	// sequences is the class of the number of answers. A list with more prompts than its engine has slots takes several rounds.
	sequences uint8
}

// classOf returns 0 for 0 or less, and one more for each factor of four.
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
		kind.awaits, kind.length = wholeAnswer, classOf(call.MaxTokens)
	}
	return kind
}

// latency has moving averages of a wait and of its deviation, with the weights that TCP uses for round trips (RFC 6298).
type latency struct{ mean, deviation time.Duration }

// latencies has the usual waits at all servers of a Group.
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

// usual returns the mean wait of a kind, and a time that a healthy server rarely exceeds.
func (all latencies) usual(kind waitKind) (mean, longest time.Duration) {
	if l, known := all[kind]; known {
		return l.mean, l.mean + max(4*l.deviation, l.mean/2)
	}
	if kind.awaits == nextToken {
		return 0, 0
	}
	prompt := assumedPromptTime(kind.size)
	if kind.awaits == wholeAnswer {
		return prompt + assumedMean, prompt + assumedLongest
	}
	// The other kinds show whether the model is slow.
	var slowest time.Duration
	for _, l := range all {
		slowest = max(slowest, l.mean)
	}
	assumed := prompt + min(slowest, assumedMean)
	return assumed, assumed
}

// longestOfAll returns a time that no kind of request which was measured usually exceeds.
func (all latencies) longestOfAll() (longest time.Duration) {
	for kind := range all {
		_, ofKind := all.usual(kind)
		longest = max(longest, ofKind)
	}
	return longest
}

// assumedPromptTime allows a second for each whole smallBody in the largest body of a class, up to assumedLongest.
func assumedPromptTime(size uint8) time.Duration {
	seconds := int64(1)<<(2*size) - 1
	return time.Duration(min(seconds, int64(assumedLongest/time.Second))) * time.Second
}
