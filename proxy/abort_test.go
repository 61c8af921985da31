package proxy

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

const (
	abortEvent   = `data: {"choices":[{"index":1,"delta":{},"finish_reason":"abort"}]}` + "\n\n"
	abortedWhole = `{"choices":[{"finish_reason":"stop"},{"finish_reason":"abort"}],"usage":{"prompt_tokens":7,"completion_tokens":2}}`
)

func (b *engines) expectFailures(t *testing.T, errorType, count string) {
	t.Helper()
	b.expectMetric(t, "gen_ai_server_request_duration_seconds", `_count{error_type="`+errorType+`",model="llm",route="all"} `+count)
}

func TestAnAbortedAnswerCountsAsFailed(t *testing.T) {
	const whole = `{"model":"chat"}`
	for name, c := range map[string]struct{ path, body, answer string }{
		"a stream":            {"", streamedChat, tokenEvent + abortEvent + doneEvent},
		"one without a token": {"", streamedChat, abortEvent + doneEvent},
		"a whole answer":      {"", whole, abortedWhole},
		"SGLang's own path":   {"/generate", streamedChat, eventOf(`{"text":"a","meta_info":{"finish_reason":{"type":"abort","status_code":null}}}`)},
		"a response":          {"/v1/responses", whole, `{"status":"cancelled"}`},
		"the stream of one":   {"/v1/responses", streamedChat, tokenEvent + eventOf(`{"type":"response.completed","response":{"status":"cancelled"}}`)},
	} {
		t.Run(name, func(t *testing.T) {
			b := newFleet(t, 2, func(w http.ResponseWriter, call fleetCall) {
				switch {
				case call.number == 1:
					streaming(answered)(w, call.Request)
				case c.body == whole:
					answerWith(http.StatusOK, c.answer)(w, call.Request)
				default:
					streaming(c.answer)(w, call.Request)
				}
			})
			aborted := 0
			for range 10 {
				if _, got := b.ask(t, "alice", c.path, c.body); got == c.answer {
					aborted++
					b.logged(t, http.StatusOK, "the engine aborted the response")
				} else {
					b.logged(t, http.StatusOK, "")
				}
			}
			if aborted != 3 || !b.hasEjected(t) {
				t.Errorf("clients got %d aborted answers, want 3 and then an ejection", aborted)
			}
			b.expectFailures(t, "5xx", "3")
		})
	}
}

func TestAnAnswerThatItsClientAbortsBlamesNoServer(t *testing.T) {
	ejectsAtOnce := func(s *ir.Snapshot) { s.Backends[0].Balancing.Outliers.Failures = 1 }
	opensOperatorPaths := func(s *ir.Snapshot) {
		route := s.Tables[0].Hosts[0].Routes[0]
		route.Filters = append(route.Filters, ir.FilterRef{Name: routerules.Filter, Policy: routerules.Rules{Open: routerules.AllPaths}.Encode(), Optional: true})
	}
	t.Run("by an ID from the answer", func(t *testing.T) {
		asked := make(chan struct{})
		b := newFleet(t, 2, func(w http.ResponseWriter, c fleetCall) {
			if c.URL.Path == "/abort_requests" {
				close(asked)
				return
			}
			streaming(tokenEvent)(w, c.Request)
			select {
			case <-asked:
			case <-c.Context().Done():
			}
			_, _ = io.WriteString(w, abortEvent+doneEvent)
		}, ejectsAtOnce, opensOperatorPaths)
		stream := b.open(t, "alice", "", streamedChat)
		b.ask(t, "alice", "/abort_requests", `{"request_ids":["chatcmpl-1"]}`)
		if got, _ := io.ReadAll(stream.Body); string(got) != tokenEvent+abortEvent+doneEvent {
			t.Errorf("the client got %q", got)
		}
		b.expectFailures(t, "499", "1")
		if b.hasEjected(t) {
			t.Error("a server was ejected")
		}
	})
	t.Run("by its own ID, through another data plane", func(t *testing.T) {
		b := newFleet(t, 2, func(w http.ResponseWriter, c fleetCall) { answerWith(http.StatusOK, abortedWhole)(w, c.Request) }, ejectsAtOnce)
		b.ask(t, "alice", "", `{"model":"chat","rid":"mine"}`)
		if line := b.logged(t, http.StatusOK, "the response was aborted on behalf of a client"); line.InputTokens != 7 {
			t.Errorf("the client pays for %d tokens of its prompt, want 7", line.InputTokens)
		}
		b.expectFailures(t, "499", "1")
		if b.hasEjected(t) {
			t.Error("a server was ejected")
		}
	})
}

func TestAnAbortedAnswerClearsNoRequest(t *testing.T) {
	for _, body := range []string{poison, strings.Replace(poison, "true", "false", 1)} {
		steps := make(chan func(http.ResponseWriter, fleetCall), 3)
		dies := crashes["it exits"]
		steps <- dies
		steps <- func(w http.ResponseWriter, c fleetCall) {
			if body == poison {
				streaming(tokenEvent, abortEvent, doneEvent)(w, c.Request)
			} else {
				answerWith(http.StatusOK, abortedWhole)(w, c.Request)
			}
		}
		steps <- dies
		b := newFleet(t, 6, func(w http.ResponseWriter, c fleetCall) {
			if c.Method == http.MethodPost && len(steps) > 0 {
				(<-steps)(w, c)
			}
		})
		b.ask(t, "alice", "", body)
		if r, _ := b.ask(t, "alice", "", body); r.StatusCode != http.StatusUnprocessableEntity {
			t.Errorf("after its second death, %s got status %d", body, r.StatusCode)
		}
	}
}

func TestAnAbortedPartFailsItsList(t *testing.T) {
	b := newFleet(t, 1, func(w http.ResponseWriter, c fleetCall) {
		reason := "stop"
		if strings.Contains(c.body, "second") {
			reason = "abort"
		}
		answerWith(http.StatusOK, `{"choices":[{"index":0,"text":"a","finish_reason":"`+reason+`"}]}`)(w, c.Request)
	}, func(s *ir.Snapshot) { queued(s) })
	b.ask(t, "alice", "/v1/completions", `{"model":"chat","prompt":["first","second","third"]}`)
	if line := b.logged(t, http.StatusOK, "the engine aborted the response"); line.Attempts != 3 {
		t.Errorf("the list has had %d parts, want 3", line.Attempts)
	}
}

func TestAnAbortOfDecodeCountsForItsRole(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1")
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		if c.Role == balancing.Decode {
			streaming(tokenEvent, abortEvent, doneEvent)(w, c.request)
		} else {
			streaming(answered)(w, c.request)
		}
		return true
	})
	b.expectChat(t, http.StatusOK, streamedChat)
	b.logged(t, http.StatusOK, "the engine aborted the response")
	b.expectMetric(t, "gangway_proxy_role_request_duration_seconds", `_count{error_type="5xx",model="llm",role="decode",route="all"} 1`)
}
