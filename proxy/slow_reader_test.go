package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// longAnswer returns a stream that does not fit into the buffers of the kernel, or into the window of HTTP/2.
func longAnswer() string {
	var events strings.Builder
	for i := range 2000 {
		events.WriteString(eventOf(fmt.Sprintf(`{"choices":[{"delta":{"content":"%8000d"}}]}`, i)))
	}
	return events.String()
}

// askWithoutReading returns the body of the response to a chat.
func askWithoutReading(t *testing.T, c *http.Client) io.ReadCloser {
	t.Helper()
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://a/v1/chat/completions", strings.NewReader("{}"))
	response, err := c.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	return response.Body
}

func (b *bed) awaitReadAhead(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "a part of the answer is in memory", func(context.Context) error {
		return gangwaytesting.Equal(true, b.limits.readAhead.Used() > 0)
	})
}

// awaitNoWork waits until the model has no open work, for its queue and in the sums for the autoscaler and the drain.
func (b *bed) awaitNoWork(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "no slot is used, and no request is open", func(context.Context) error {
		slots, calls := b.limits.queues.Usage()["llm"].Used, b.upstream.Load().Of("llm").Calls(demand.Main)
		return gangwaytesting.Equal([2]int{}, [2]int{slots, calls})
	})
}

func TestAFinishedAnswerCountsNoMoreWhileItsClientReads(t *testing.T) {
	want := longAnswer()
	for form, header := range map[string][]string{"stream": {"Content-Type", "text/event-stream"}, "document": {"Content-Length", fmt.Sprint(len(want))}} {
		t.Run(form, func(t *testing.T) {
			bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
				b := newObserved(t, queued(snapshot(backend(t, answerWith(http.StatusOK, want, header...)))))
				answer := askWithoutReading(t, b.client(t, version))
				b.awaitReadAhead(t)
				b.awaitNoWork(t)
				if got, err := io.ReadAll(answer); err != nil || string(got) != want {
					t.Errorf("the client got %d of %d bytes, or others; error: %v", len(got), len(want), err)
				}
				b.logged(t, http.StatusOK, "")
			})
		})
	}
}

func TestReadingAheadEndsWithAClientThatLeavesOrNeverReads(t *testing.T) {
	t.Parallel()
	unfinished := func(w http.ResponseWriter, r *http.Request) {
		streaming(longAnswer())(w, r)
		stalling(w, r)
	}
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		t.Parallel()
		b := newObserved(t, queued(snapshot(backend(t, http.HandlerFunc(unfinished)))), impatient)
		leaving := askWithoutReading(t, b.client(t, version))
		b.awaitReadAhead(t)
		_ = leaving.Close()
		b.logged(t, http.StatusOK, request.ErrDisconnected.Message)

		askWithoutReading(t, b.client(t, version))
		b.logged(t, http.StatusOK, request.ErrSlowReader.Message)
		b.awaitNoWork(t)
		if kept := b.limits.readAhead.Used(); kept > 0 {
			t.Errorf("%d bytes are still kept", kept)
		}
	})
}
