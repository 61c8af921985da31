package responsewatch

import (
	"bytes"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
)

// When one data-parallel rank of vLLM crashes, the other ranks end their responses as if they were complete: with
// status 200, the usage and [DONE]. Only the finish reason differs, and few clients check it. So the proxy turns these
// truncated responses into failures.

// maxWholeResponse is the size of the largest non-streaming response that is checked for truncation before the client
// gets the status.
const maxWholeResponse = 1 << 20

var cutFailure = inference.Failure{
	Status: http.StatusBadGateway, Code: "answer_cut", Message: "the engine stopped before the response was complete; send the request again",
}

// FailIfCut turns a response that an engine crash has truncated into a failure. It must be called before Follow.
// hasCrashed is called if the engine aborts the response, and reports whether a crash is the cause.
func (a *Response) FailIfCut(hasCrashed func() bool) {
	if a.call.Work == inference.Generates && !a.call.Background {
		a.hasCrashed = hasCrashed
	}
}

// mayShowCut reports whether the given events may be the end of a truncated response that has no explicit abort. In
// Anthropic's API, vLLM shows an abort only as a missing stop reason.
func (a *Response) mayShowCut(events []byte) bool {
	return a.hasCrashed != nil && a.call.LacksStopReason(events)
}

// isCutBy reports whether an event ends the response early because the engine has crashed.
func (a *Response) isCutBy(data []byte) bool {
	return a.hasCrashed != nil && (a.call.ShowsAbort(data) || a.call.LacksStopReason(data)) && a.hasCrashed()
}

// readWhole buffers a non-streaming response, and replaces it with an error response if an engine crash truncated it.
func (a *Response) readWhole(r *http.Response) error {
	if a.hasCrashed == nil || a.events || r.ContentLength <= 0 || r.ContentLength > maxWholeResponse {
		return nil
	}
	whole := make([]byte, r.ContentLength)
	_, err := io.ReadFull(a.source, whole)
	_ = a.source.Close() // The body has already been read, so an error does not matter.
	if err != nil {
		return err
	}
	if a.call.IsAbortedWhole(whole) && a.hasCrashed() {
		whole = a.call.Dialect.Error(cutFailure, "")
		r.StatusCode, r.ContentLength = cutFailure.Status, int64(len(whole))
		r.Header.Del("Content-Length")
	}
	a.source = io.NopCloser(bytes.NewReader(whole))
	r.Body = a.source
	return nil
}
