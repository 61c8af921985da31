package proxy

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// bootstrap is SGLang with --disaggregation-mode. A server refuses a request without a room, and waits until the other one
// has come there. What would crash a scheduler or wait for its timeout fails the test.
type bootstrap struct {
	t *testing.T
	// current says that it reads the room of every operation. Before, it dropped those of messages and responses.
	current bool
	// afterMeeting runs on prefill, when decode can already answer. It can be nil.
	afterMeeting func(c *roleCall)

	mu    sync.Mutex
	rooms map[int64]*room
	open  int
}

type room struct {
	// calls has one for each role. met is closed by the second.
	calls map[string]*roleCall
	met   chan struct{}
}

func newBootstrap(t *testing.T) *bootstrap { return &bootstrap{t: t, rooms: map[int64]*room{}} }

func (*bootstrap) protocol() string { return balancing.SGLang }

func (s *bootstrap) unfinished() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Repeat("a call that waits; ", s.open)
}

func (s *bootstrap) serve(w http.ResponseWriter, c *roleCall) {
	const noRoom = `{"object":"error","message":"Invalid request: Disaggregated request received without bootstrap room id.","code":400}`
	drops := !s.current && (c.request.URL.Path == "/v1/messages" || c.request.URL.Path == "/v1/responses")
	switch {
	case strings.HasSuffix(c.request.URL.Path, "tokenize"):
		_, _ = io.WriteString(w, "{}")
		return
	case drops, !c.get("bootstrap_room").Exists():
		answerWith(http.StatusBadRequest, noRoom)(w, c.request)
		return
	case c.get("stream").Bool():
		streaming()(w, c.request)
	}
	defer s.leave()
	for _, r := range s.enter(c) {
		select {
		case <-r.met:
		case <-c.request.Context().Done():
			return
		}
	}
	if c.Role == balancing.Prefill && s.afterMeeting != nil {
		s.afterMeeting(c)
	}
	roleAnswer(w, c, 64, "")
}

// sequences returns 0 for a single one, which takes no lists.
func sequences(c *roleCall) (n int) {
	if prompt := c.get("[prompt,text].0"); !strings.Contains(c.request.URL.Path, "chat") && prompt.IsArray() && prompt.Get("0").Type != gjson.Number {
		n = len(prompt.Array())
	}
	return n
}

// hasChoices reports whether SGLang copies a sequence, and its room with it.
func hasChoices(c *roleCall) bool {
	at := map[string]string{"/v1/responses": "none", "/v1/generate": "[sampling_params.n,sampling_params.0.n].0"}[c.request.URL.Path]
	return c.get(cmp.Or(at, "n")).Int() > 1
}

func (s *bootstrap) enter(c *roleCall) (rooms []*room) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open++
	if hasChoices(c) {
		s.t.Errorf("%s uses one room for all choices of %s", c.server, c.body)
		return nil
	}
	members := c.get("[bootstrap_host,bootstrap_port,bootstrap_room]").Array()
	for _, m := range members {
		if n := sequences(c); len(members) != 3 || m.IsArray() != (n > 0) || len(m.Array()) != max(n, 1) {
			s.t.Errorf("%s got no room for each of %d sequences: %s", c.server, n, c.body)
			return nil
		}
	}
	for i, number := range members[2].Array() {
		id, err := strconv.ParseInt(number.Raw, 10, 64)
		if s.rooms[id] == nil {
			s.rooms[id] = &room{calls: map[string]*roleCall{}, met: make(chan struct{})}
		}
		r := s.rooms[id]
		if err != nil || id < 0 || r.calls[c.Role] != nil {
			s.t.Errorf("%s got the room %s, which is invalid or was used", c.server, number.Raw)
			return nil
		}
		r.calls[c.Role], rooms = c, append(rooms, r)
		if len(r.calls) < 2 {
			continue
		}
		prefill, decode := r.calls[balancing.Prefill], r.calls[balancing.Decode]
		at := decode.get("bootstrap_host").Array()[i].Str + ":" + decode.get("bootstrap_port").Array()[i].Raw
		if at != fmt.Sprint("127.0.0.1:", prefill.BootstrapPort) || prefill.Group != decode.Group || prefill.body != decode.body {
			s.t.Errorf("%s with %s cannot meet %s with %s", decode.server, decode.body, prefill.server, prefill.body)
		}
		close(r.met)
	}
	return rooms
}

func (s *bootstrap) leave() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open--
}

func TestSGLangMeetsForEachOperation(t *testing.T) {
	engine := newBootstrap(t)
	engine.current = true
	b := newRoles(t, engine, "pa1 da1 pb1 db1")
	requests := []string{
		`completions {"prompt":["one"]`, `completions {"prompt":[[1],[2]],"n":1`, `generate {"text":"a","sampling_params":{"n":1}`,
		`chat/completions {"messages":[],"prompt":["a","b"]`, `responses {"input":"a","n":2`, `generate {"text":["a","b"]`, `invocations {"messages":[]`,
	}
	for path, start := range pairedOperations {
		requests = append(requests, path+" "+start)
	}
	for _, request := range requests {
		for _, stream := range []string{"", `,"stream":true,"stream_options":{"include_usage":true}`} {
			path, start, _ := strings.Cut(request, " ")
			answer := b.post(http.StatusOK, path, start+stream+"}")
			calls, l := b.take("pd"), b.logged(t, http.StatusOK, "")
			if !strings.HasPrefix(calls[1].body, start+stream+`,"bootstrap_host":`) || stream == "" && !strings.Contains(answer, calls[1].server) {
				t.Errorf("%s: decode got %s, and the client %s", request, calls[1].body, answer)
			}
			got := fmt.Sprintln(l.Prefill, l.Endpoint, l.InputTokens, l.CachedTokens)
			if want := fmt.Sprintln(b.addresses[calls[0].server], b.addresses[calls[1].server], 100, 64); got != want {
				t.Errorf("%s: the log has %s, want %s", request, got, want)
			}
		}
	}
	b.expectOutcome("transferred", 2*len(requests))
}

func TestRequestsThatSGLangCannotServe(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "da1 pb1")
	for request, want := range map[string]string{
		"chat/completions " + pairedChat:                                 `503 .*no_server.*both a prefill and a decode`,
		`completions {"prompt":[` + strings.Repeat(`"",`, 4096) + `""]}`: `400 .*too_many_prompts`,
		`responses {"input":"a","previous_response_id":"r"}`:             `400 .*previous_response_not_found`,
		"tokenize " + pairedChat:                                         `200`,
	} {
		b.expectAnswers(t, map[string]string{"POST /v1/" + request: "^" + want}, "Content-Type: application/json")
	}
	b.take("d")
	b.expectOutcome("no_prefill", 1)
}

func TestSGLangGetsNoRequestForSeveralChoices(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1")
	for _, request := range []string{
		"chat/completions " + pairedChatWith(`"n":2`), "invocations " + pairedChatWith(`"n":"2"`), `completions {"prompt":["a","b"],"n":2.0}`,
		`generate {"text":"a","sampling_params":{"n":2}}`, `generate {"text":["a"],"sampling_params":[{"n":2}]}`,
		`generate {"text":"a","sampling_params":{"n":1,"\u006e":2}}`,
	} {
		b.expectAnswers(t, map[string]string{"POST /v1/" + request: "^400 .*n is greater than 1"}, "Content-Type: application/json")
	}
	b.take("")
}

func TestAnOperationWhoseRoomSGLangDropsHarmsNoOther(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 pa2 da1 da2")
	for range 4 {
		for _, path := range []string{"messages", "responses"} {
			if answer := b.post(http.StatusBadRequest, path, pairedOperations[path]+"}"); !strings.Contains(answer, "without bootstrap room") {
				t.Errorf("the client got %s in place of the reason", answer)
			}
		}
	}
	b.expectEjected(t, 0)
	b.post(http.StatusOK, "chat/completions", pairedChat)
}

func TestAFailedCallToSGLangEndsTheOther(t *testing.T) {
	crash := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	for name, c := range map[string]struct {
		failure http.HandlerFunc
		status  int
	}{
		"a refusal": {answerWith(400, clientError), 400}, "an error": {answerWith(500, engineError), 500},
		"an error event": {streaming(eventOf(engineError)), 500}, "a crash": {crash, 502},
	} {
		for _, role := range []string{balancing.Prefill, balancing.Decode} {
			t.Run(name+" of "+role, func(t *testing.T) {
				b := newRoles(t, newBootstrap(t), "pa1 da1")
				b.failFirst(role, c.failure)
				// On a busy machine, the headers of decode can have gone out.
				got := b.answer(t, "POST /v1/chat/completions "+pairedChatWith(`"stream":true,"stream_options":{"include_usage":true}`), "Content-Type: application/json")
				if !strings.HasPrefix(got, fmt.Sprint(c.status)) && !strings.HasPrefix(got, `200 data: {"error"`) {
					t.Errorf("the client got %s, want status %d", got, c.status)
				}
				for _, role := range []string{balancing.Prefill, balancing.Decode} {
					b.expectMetric(t, "gangway_proxy_role_open_requests", `role="`+role+`",route="all"} 0`)
				}
			})
		}
	}
}

func TestAStreamOfSGLangEndsWithTheFailureOfPrefill(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1 da2")
	begun := make(chan struct{})
	b.failFirst(balancing.Prefill, func(w http.ResponseWriter, r *http.Request) {
		b.await(begun)
		answerWith(500, engineError)(w, r)
	})
	response := expectStatus(t, b.begin(t, "80", chatText(streamedChat)), http.StatusOK)
	close(begun)
	if text, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(text), "prefill_failed") {
		t.Errorf("the stream has %s: %v", text, err)
	}
	b.logged(t, http.StatusOK, "the stream failed with status 500")
	b.expectEjected(t, 0) // Decode was silent for a reason.
}

func TestEachAttemptAtSGLangHasANewRoom(t *testing.T) {
	for _, role := range []string{balancing.Prefill, balancing.Decode} {
		b := newRoles(t, newBootstrap(t), "pa1 pa2 da1 da2")
		b.failFirst(role, answerWith(503, fullQueue))
		b.post(http.StatusOK, "chat/completions", pairedChat)
		if l := b.logged(t, http.StatusOK, ""); l.Attempts != 2 {
			t.Errorf("after a full %s server, the log has %+v", role, l)
		}
	}
	for _, servers := range []string{"pa1- da1 pb1 db1", "pa1 da1- pb1 db1", "pa1 da1- da2"} {
		b := newRoles(t, newBootstrap(t), servers)
		for range 4 {
			b.post(http.StatusOK, "chat/completions", pairedChat)
		}
	}
}

func TestAClientThatLeavesEndsBothCallsToSGLang(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1")
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		freezing()(w, c.request)
		return true
	})
	client := b.begin(t, "80", chatText(streamedChat))
	b.take("pd")
	_ = client.Close()
	for _, role := range []string{balancing.Prefill, balancing.Decode} {
		b.expectMetric(t, "gangway_proxy_role_open_requests", `role="`+role+`",route="all"} 0`)
	}
}

func TestTheAnswerOfSGLangsPrefillIsReadToItsEnd(t *testing.T) {
	engine, answered := newBootstrap(t), make(chan struct{})
	b := newRoles(t, engine, "pa1 da1")
	engine.afterMeeting = func(*roleCall) { b.await(answered) }
	b.post(http.StatusOK, "chat/completions", pairedChat)
	b.logged(t, http.StatusOK, "")
	b.expectMetric(t, "gangway_proxy_role_open_requests", `role="prefill",route="all"} 1`)
	close(answered)
	b.expectMetric(t, "gangway_proxy_role_request_duration_seconds", `_count{error_type="",model="llm",role="prefill",route="all"} 1`)
}
