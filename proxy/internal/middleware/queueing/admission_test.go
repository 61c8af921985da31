package queueing

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

func TestASlotIsHeldUntilTheEngineIsDone(t *testing.T) {
	readOneByte := func(body io.ReadCloser) { _, _ = body.Read(make([]byte, 1)) }
	for name, tc := range map[string]struct {
		status   int
		length   int64
		use      func(io.ReadCloser)
		wantFree bool
	}{
		"a stream that goes on":   {http.StatusOK, -1, readOneByte, false},
		"a stream at its end":     {http.StatusOK, -1, func(body io.ReadCloser) { _, _ = io.ReadAll(body) }, true},
		"a closed stream":         {http.StatusOK, -1, func(body io.ReadCloser) { _ = body.Close() }, true},
		"an answer with a length": {http.StatusOK, 6, readOneByte, true},
		"an error":                {http.StatusInternalServerError, -1, readOneByte, true},
	} {
		queues, oneSlot := queue.New(0), queue.Limit{RequestsPerServer: 1}
		a := &admission{ticket: queues.EnterLimit(oneSlot, queue.Request{})}
		response := &http.Response{StatusCode: tc.status, ContentLength: tc.length, Body: io.NopCloser(strings.NewReader("answer"))}
		a.endWith(response)
		tc.use(response.Body)
		if free := queues.EnterLimit(oneSlot, queue.Request{}).Admitted(); free != tc.wantFree {
			t.Errorf("%s: the slot is free: %t, want %t", name, free, tc.wantFree)
		}
	}
}
