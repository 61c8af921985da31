package proxy

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// ownModel reads a request, and responds with a status.
func ownModel(t *testing.T, status int) ir.Endpoint {
	return backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		answerWith(status, "own model")(w, r)
	}))
}

func TestFallback(t *testing.T) {
	shedding := &testPicker{pick: func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return "", &extprocv3.ImmediateResponse{Status: &typev3.HttpStatus{Code: typev3.StatusCode_TooManyRequests}}, nil
	}}
	slow := withRoutes([]*ir.Route{{
		Name: "all", Match: all, Backends: []ir.WeightedBackend{{Backend: "llm"}}, BackendTimeout: 20 * time.Millisecond, Retry: &ir.Retry{Attempts: 1},
	}}, backend(t, http.HandlerFunc(neverAnswers)))
	for name, s := range map[string]*ir.Snapshot{
		"no server":                   snapshot(),
		"no backend":                  withRoutes([]*ir.Route{{Name: "all", Match: all, Backends: []ir.WeightedBackend{{}}}}),
		"429 before the body":         snapshot(backend(t, answerWith(429, ""))),
		"500":                         snapshot(ownModel(t, 500)),
		"crash":                       snapshot(backend(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))),
		"slow attempts":               slow,
		"the picker sheds load":       withPicker(shedding.start(t), false),
		"the picker changes the body": withPicker((&testPicker{pick: anyServer}).start(t), false, ownModel(t, 503)),
		"the first reserve fails":     addProvider(t, snapshot(), answerWith(401, ""), anthropicFormat),
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, addProvider(t, s, echo))
			for _, size := range []int{1, 500_000} {
				question := strings.Replace(providerQuestion, "hi", strings.Repeat("x", size), 1)
				wantAnswer(t, b.startChat(t, question), strings.Replace(question, "chat", "theirs", 1))
			}
			if l := b.logged(t, http.StatusOK, ""); l.Fallback == "" || !strings.HasPrefix(l.Cluster, "provider") {
				t.Errorf("the log has %+v", l)
			}
		})
	}
}

func TestTheFirstFailureStandsIfAFallbackCannotTakeARequest(t *testing.T) {
	const refusingEvent = "event: error\ndata: " + `{"type":"error","error":{"type":"invalid_request_error","message":"private"}}` + "\n\n"
	busy := answerWith(503, "own model", "Retry-After", "7")
	for name, c := range map[string]struct {
		reserves        []http.HandlerFunc
		members, reason string
	}{
		"no translation":         {[]http.HandlerFunc{echo}, `"n":2`, "provider0: the field n cannot be translated"},
		"a refusal":              {[]http.HandlerFunc{(&strictProvider{refusal: newerClaude}).ServeHTTP}, `"stop":"\n"`, "provider0: status 400"},
		"an unknown model":       {[]http.HandlerFunc{answerWith(404, "private")}, `"n":1`, "provider0: status 404"},
		"a wrong credential":     {[]http.HandlerFunc{answerWith(401, "private")}, `"n":1`, "provider0: the provider rejected the AIService's credential"},
		"no retry would help":    {[]http.HandlerFunc{answerWith(429, "private", "X-Should-Retry", "false")}, `"n":1`, "provider0: status 429"},
		"a refusal in a stream":  {[]http.HandlerFunc{answerWith(200, refusingEvent, "Content-Type", "text/event-stream")}, `"stream":true`, "provider0: status 400"},
		"after another has none": {[]http.HandlerFunc{answerWith(500, "private"), answerWith(400, "private")}, `"n":1`, "provider0: status 500; provider1: status 400"},
	} {
		t.Run(name, func(t *testing.T) {
			for want, s := range map[string]*ir.Snapshot{"own model": snapshot(backend(t, busy)), "no_server": snapshot()} {
				for _, h := range c.reserves {
					addProvider(t, s, h, anthropicFormat)
				}
				s.Backends[0].Model = true
				b := newProviderBed(t, s)
				r := b.startChat(t, chatWith(c.members))
				wantAnswer(t, r, "503 Service", want)
				if l := <-b.records; l.Status != 503 || l.Cluster != "llm" || !strings.Contains(l.Fallback, c.reason) || strings.Contains(l.Error, "translated") {
					t.Errorf("the log has %+v", l)
				}
				if want == "own model" && r.Header.Get("Retry-After") != "7" {
					t.Errorf("the headers are %v", r.Header)
				}
			}
		})
	}
}

func TestTheNextFallbackGetsWhatOneCannotTake(t *testing.T) {
	b := newProviderBed(t, addProvider(t, addProvider(t, snapshot(), neverAnswers, anthropicFormat), echo))
	wantAnswer(t, b.startChat(t, chatWith(`"n":2`)), "200 OK", `"n":2`)
	b.logged(t, http.StatusOK, "")
	b.apply(t, addProvider(t, addProvider(t, snapshot(), answerWith(400, "private")), answerWith(429, "later")))
	wantAnswer(t, b.startChat(t, providerQuestion), "429 Too", "later")
}

func TestAFailureThatCannotBeKeptStillHasItsStatus(t *testing.T) {
	b := newProviderBed(t, addProvider(t, snapshot(backend(t, verbatim("HTTP/1.1 500 Failed\r\nContent-Length: 99\r\n\r\nprivate"))), answerWith(400, "private")))
	wantAnswer(t, b.startChat(t, providerQuestion), "500 Internal", "the backend responded with status 500")
}

func TestNoFallback(t *testing.T) {
	unwanted := func(http.ResponseWriter, *http.Request) { t.Error("the provider got a request") }
	for _, status := range []int{200, 400} {
		b := newProviderBed(t, addProvider(t, snapshot(ownModel(t, status)), unwanted))
		for range 10 {
			wantAnswer(t, b.startChat(t, providerQuestion), "own model")
		}
	}
	s := addProvider(t, snapshot(ownModel(t, 503)), unwanted, anthropicFormat)
	b := newProviderBed(t, s)
	wantAnswer(t, b.startChat(t, providerQuestion+strings.Repeat(" ", maxBuffered)), "own model")
	if _, got := post(t, b.client(t), strings.NewReader(providerQuestion)); got != "own model" {
		t.Errorf("with an operation that the reserve does not have: %s", got)
	}
	b.apply(t, addProvider(t, snapshot(ownModel(t, 503)), unwanted))
	wantAnswer(t, b.startPost(t, "messages", providerQuestion), "own model")
	// A rule with sessions also has other backends with the weight 0.
	b.apply(t, addProvider(t, snapshot(ownModel(t, 503)), unwanted, func(c *aiservice.Config) { c.Fallback = false }))
	wantAnswer(t, b.startChat(t, providerQuestion), "own model")
	s.Filters = nil
	b.apply(t, s)
	wantAnswer(t, b.startChat(t, providerQuestion), "own model")
}

func TestTokensOfAFallbackCount(t *testing.T) {
	s := addTokenPolicy(addProvider(t, snapshot(), countingServer), tokenpolicy.Config{TokensPerHour: 5}, "alice")
	s.Backends[0].Protocol = ir.H2C
	b := newProviderBed(t, s)
	if _, got := b.expectChat(t, http.StatusOK, "{}", asAlice, "Content-Type: application/grpc"); got != "" {
		t.Errorf("gRPC, whose tokens are not counted, got %s", got)
	}
	if _, got := b.expectChat(t, http.StatusOK, `{"stream":true,"max_tokens":1}`, asAlice); got != tokenEvent+doneEvent {
		t.Errorf("the stream is %s", got)
	}
	b.expectChat(t, http.StatusTooManyRequests, "{}", asAlice)
}
