package proxy

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
)

const roleEvent = `data: {"choices":[{"delta":{"role":"assistant"}}]}` + "\n\n"

// failuresBeforeOutput have no text that the data plane knows.
var failuresBeforeOutput = map[string]http.HandlerFunc{
	"status 500":              answerWith(http.StatusInternalServerError, engineError),
	"status 502 without JSON": answerWith(http.StatusBadGateway, "it broke"),
	"an event":                streaming(eventOf(engineError), doneEvent),
	"an event after the role": streaming(roleEvent, eventOf(engineError), doneEvent),
	"no event":                streaming(),
	"a closed connection":     closing,
	"a stream that is cut":    inTurn(streaming(roleEvent), closing),
}

// numberedChat differs from the chats with other numbers.
func numberedChat(n int) string { return strings.Replace(streamedChat, "hi", fmt.Sprint("hi ", n), 1) }

func TestAnyFailureBeforeOutputMovesTheRequestAndIsBlamedOnItsServer(t *testing.T) {
	for name, fail := range failuresBeforeOutput {
		t.Run(name, func(t *testing.T) {
			b := newEngines(t, fail)
			for range 3 {
				b.expectEjected(t, 0)
				if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || b.logged(t, http.StatusOK, "").Attempts < 2 {
					t.Errorf("the client got %q", got)
				}
			}
			b.expectEjected(t, 1)
		})
	}
}

func TestARequestThatFailsEverywhereReachesTwoServersAndEjectsNone(t *testing.T) {
	for name, fail := range failuresBeforeOutput {
		t.Run(name, func(t *testing.T) {
			b := newFleet(t, 4, func(w http.ResponseWriter, c fleetCall) { fail(w, c.Request) })
			for n := range 12 {
				r, _ := b.ask(t, []string{"alice", "bob"}[n%2], "", numberedChat(n))
				if reached := b.takeReached(); r.StatusCode < http.StatusInternalServerError || len(reached) != 2 {
					t.Fatalf("status %d after the servers %v", r.StatusCode, reached)
				}
			}
			b.expectMetric(t, "gangway_proxy_upstream_ejections_total", "total 0")
		})
	}
}

func TestTwoBrokenServersDoNotExcuseEachOther(t *testing.T) {
	b := newFleet(t, 4, func(w http.ResponseWriter, c fleetCall) {
		if c.number < 2 {
			answerWith(http.StatusInternalServerError, engineError)(w, c.Request)
			return
		}
		streaming(answered)(w, c.Request)
	})
	for n := range 40 {
		b.ask(t, "alice", "", numberedChat(n))
	}
	b.expectEjected(t, 2)
}

// A request with side effects is not retried, so no other server can show whether the request is at fault.
func TestRequestsOfOneClientThatCannotMoveEjectNoServer(t *testing.T) {
	b := newEngines(t, answerWith(http.StatusInternalServerError, engineError), withClients)
	ask := func(client string) {
		t.Helper()
		expectStatus(t, b.begin(t, "80", strings.Replace(chatText(`{"conversation":"c"}`, client), "chat/completions", "responses", 1)), http.StatusInternalServerError)
		if r := b.logged(t, http.StatusInternalServerError, ""); r.Attempts != 1 {
			t.Errorf("the log has %+v", r)
		}
	}
	for range 10 {
		ask(asAlice)
	}
	b.expectMetric(t, "gangway_proxy_upstream_ejections_total", "total 0")
	ask(asBob)
	b.expectEjected(t, 1)
}

func TestAStreamMovesAfterItsHeadersWhileItHasNoEvent(t *testing.T) {
	t.Parallel()
	const keepAlive = ": ping\n\n"
	errorAtSecond := `data: {"error":{"code":"BadRequestError","message":"too long","param":null,"type":"invalid_request_error"}}` + "\n\n"
	for name, tc := range map[string]struct {
		// The first server sends before, and goes on with after when the client has the headers.
		before        string
		after, second http.HandlerFunc
		want          string
		reached       int
	}{
		"an error":              {"", streaming(eventOf(engineError), doneEvent), streaming(answered), answered, 2},
		"a dead engine":         {"", streaming(eventOf(deadEngine), doneEvent), streaming(answered), answered, 2},
		"a full queue":          {"", streaming(eventOf(fullQueue), doneEvent), streaming(answered), answered, 2},
		"no event":              {"", streaming(), streaming(answered), answered, 2},
		"a closed connection":   {"", closing, streaming(answered), answered, 2},
		"after an opening":      {roleEvent, closing, streaming(roleEvent, answered), roleEvent + answered, 2},
		"after keep-alives":     {keepAlive, closing, streaming(answered), keepAlive + answered, 2},
		"a refusal at the next": {"", closing, answerWith(http.StatusBadRequest, clientError), errorAtSecond, 2},
		"an answer":             {roleEvent, streaming(answered), closing, roleEvent + answered, 1},
		"a bad request":         {"", streaming(eventOf(clientError)), closing, eventOf(clientError), 1},
		"an error after output": {"", streaming(tokenEvent + eventOf(engineError)), closing, tokenEvent + eventOf(engineError), 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var calls atomic.Int32
			hasHeaders := make(chan struct{})
			b := newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
				attempt := calls.Add(1)
				if attempt > 1 {
					tc.second(w, c.Request)
					return
				}
				streaming(tc.before)(w, c.Request)
				select {
				case <-hasHeaders:
					tc.after(w, c.Request)
				case <-c.Context().Done():
				}
			})
			r := b.open(t, "alice", "", streamedChat)
			close(hasHeaders)
			got, err := io.ReadAll(r.Body)
			reached := slices.Compact(b.takeReached())
			if string(got) != tc.want || err != nil || len(reached) != tc.reached {
				t.Errorf("the client got %q and %v from the servers %v", got, err, reached)
			}
			b.awaitFreeBudget(t)
		})
	}
}

func TestAClientThatLeavesAfterTheLastEventIsNoError(t *testing.T) {
	for path, last := range map[string]string{
		"/v1/chat/completions": doneEvent,
		"/v1/responses":        eventOf(`{"type":"response.completed","response":{}}`),
		"/v1/messages":         eventOf(`{"type":"message_stop"}`),
	} {
		b := newFleet(t, 1, func(w http.ResponseWriter, c fleetCall) { freezing(tokenEvent, last)(w, c.Request) })
		r := b.open(t, "alice", path, streamedChat)
		if _, err := io.ReadFull(r.Body, make([]byte, len(tokenEvent+last))); err != nil {
			t.Fatal(err)
		}
		_ = r.Body.Close()
		b.logged(t, http.StatusOK, "")
	}
}
