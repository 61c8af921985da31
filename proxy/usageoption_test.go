package proxy

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// refusingIf counts its requests, and gives those whose body has a text to refusal.
func refusingIf(text string, refusal http.HandlerFunc, requests *atomic.Int32) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		data, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(data))
		if strings.Contains(string(data), text) {
			refusal(w, r)
		} else {
			countingServer(w, r)
		}
	}
}

func TestAServerThatRefusesTheUsageOption(t *testing.T) {
	for name, refusal := range map[string]http.HandlerFunc{
		"by name":     answerWith(400, "unknown member stream_options"),
		"in general":  answerWith(422, "invalid request"),
		"with 500":    answerWith(500, "Unsupported param: stream_options"),
		"in an event": streaming(eventOf(`{"error":{"message":"stream_options: not permitted","code":400}}`)),
	} {
		var requests atomic.Int32
		strict := refusingIf("stream_options", refusal, &requests)
		for kind, s := range map[string]*ir.Snapshot{
			"model": modelWith("", []ir.Endpoint{backend(t, strict)}), "provider": onlyProvider(t, strict), "fallback": addProvider(t, snapshot(), strict),
		} {
			b := newProviderBed(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}))
			requests.Store(0)
			// An event can quote the client, so it is not believed for other requests.
			for _, want := range []int32{2, map[bool]int32{false: 3, true: 4}[name == "in an event"]} {
				if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered || requests.Load() != want {
					t.Errorf("%s, %s: got %q after %d requests", name, kind, got, requests.Load())
				}
				if r := b.logged(t, http.StatusOK, ""); r.OutputTokens != 1 || r.InputTokens == 0 {
					t.Errorf("%s, %s: the log has %+v", name, kind, r)
				}
			}
		}
	}
}

func TestTheServerThatRefusesTheUsageOptionGetsTheRequestAgain(t *testing.T) {
	var requests atomic.Int32
	b := newEngines(t, refusingIf("stream_options", answerWith(400, "unknown member stream_options"), &requests), func(s *ir.Snapshot) {
		addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}).Backends[0].Balancing.Type = balancing.RoundRobin
	})
	b.expectChat(t, http.StatusOK, streamedChat)
	if requests.Load() != 2 {
		t.Errorf("it got %d requests, want 2", requests.Load())
	}
}

func TestABadRequestDoesNotTurnCountingOff(t *testing.T) {
	var requests atomic.Int32
	s := modelWith("", []ir.Endpoint{backend(t, refusingIf("bad", answerWith(400, "too long"), &requests))})
	b := newObserved(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}))
	// Once the server is known to accept the option, a bad request is sent only once.
	for _, want := range []int32{3, 5} {
		b.expectChat(t, http.StatusBadRequest, `{"stream":true,"prompt":"bad"}`)
		b.logged(t, http.StatusBadRequest, "")
		b.expectChat(t, http.StatusOK, streamedChat)
		if r := b.logged(t, http.StatusOK, ""); r.InputTokens != 10 || requests.Load() != want {
			t.Errorf("after %d requests the log has %+v", requests.Load(), r)
		}
	}
}

func TestAStrictServerAfterARollout(t *testing.T) {
	var requests atomic.Int32
	model := func(h http.HandlerFunc) *ir.Snapshot {
		return addTokenPolicy(modelWith("", []ir.Endpoint{backend(t, h)}), tokenpolicy.Config{TokensPerHour: 1e6})
	}
	lenient, strict := model(countingServer), model(refusingIf("stream_options", answerWith(400, "invalid request"), &requests))
	b := newObserved(t, lenient)
	for i, s := range []*ir.Snapshot{lenient, strict, lenient} {
		b.apply(t, s)
		if _, got := b.expectChat(t, http.StatusOK, streamedChat); got != answered {
			t.Errorf("step %d: got %q", i, got)
		}
		// One server that refuses does not end exact counting on those that accept.
		if r := b.logged(t, http.StatusOK, ""); (r.InputTokens == 10) != (s == lenient) {
			t.Errorf("step %d: the log has %+v", i, r)
		}
	}
}
