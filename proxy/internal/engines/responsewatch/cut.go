package responsewatch

import (
	"bytes"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
)

// When one data-parallel rank of vLLM dies, the others end their answers like complete ones: with status 200, the usage and
// [DONE]. Only the reason differs, which few clients read. So the data plane makes such an answer a failure.

// maxWholeAnswer limits an answer without a stream that is read before its client gets the status.
const maxWholeAnswer = 1 << 20

var cutFailure = inference.Failure{
	Status: http.StatusBadGateway, Code: "answer_cut", Message: "the engine stopped before the response was complete; send the request again",
}

// FailIfCut must precede Follow. hasDied is called if the engine aborts the answer, and reports whether its death is the cause.
func (a *Response) FailIfCut(hasDied func() bool) {
	if a.call.Work == inference.Generates && !a.call.Background {
		a.hasDied = hasDied
	}
}

// mayShowCut is for events that show no abort otherwise.
func (a *Response) mayShowCut(events []byte) bool {
	return a.hasDied != nil && a.call.LacksStopReason(events)
}

// isCutBy reports whether an event ends the answer because its engine has died.
func (a *Response) isCutBy(data []byte) bool {
	return a.hasDied != nil && (a.call.ShowsAbort(data) || a.call.LacksStopReason(data)) && a.hasDied()
}

// readWhole reads an answer without a stream, and puts an error in its place if it was cut.
func (a *Response) readWhole(r *http.Response) error {
	if a.hasDied == nil || a.events || r.ContentLength <= 0 || r.ContentLength > maxWholeAnswer {
		return nil
	}
	whole := make([]byte, r.ContentLength)
	_, err := io.ReadFull(a.source, whole)
	_ = a.source.Close() // It has been read.
	if err != nil {
		return err
	}
	if a.call.IsAbortedWhole(whole) && a.hasDied() {
		whole = a.call.Dialect.Error(cutFailure, "")
		r.StatusCode, r.ContentLength = cutFailure.Status, int64(len(whole))
		r.Header.Del("Content-Length")
	}
	a.source = io.NopCloser(bytes.NewReader(whole))
	r.Body = a.source
	return nil
}
