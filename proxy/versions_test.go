package proxy

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

func TestWhatIsEvidenceAgainstANewVersion(t *testing.T) {
	type outcome struct {
		reached        []int
		contradictions int
	}
	var (
		counts = outcome{[]int{firstNew, onlyOld}, 1}
		moves  = outcome{[]int{firstNew, onlyOld}, 0}
		passes = outcome{[]int{firstNew, secondNew}, 0}
		stays  = outcome{[]int{firstNew}, 0}
	)
	broken, refusing := answerWith(500, engineError), answerWith(400, clientError)
	// The data plane adds no option for usage to this chat, and so has no reason to correct it.
	chat := pairedChatWith(`"stream":true,"stream_options":{"include_usage":true}`)
	withImage := func(url string) string {
		return strings.Replace(streamedChat, `"hi"`, `[{"type":"image_url","image_url":{"url":"`+url+`"}}]`, 1)
	}
	for name, tc := range map[string]struct {
		atNew, atOld            http.HandlerFunc
		path, body              string
		serverErrors, allErrors outcome
	}{
		"500":                      {atNew: broken, serverErrors: counts, allErrors: counts},
		"502 without JSON":         {atNew: answerWith(502, "it broke"), serverErrors: counts, allErrors: counts},
		"an event":                 {atNew: streaming(eventOf(engineError)), serverErrors: counts, allErrors: counts},
		"an event after the role":  {atNew: streaming(roleEvent, eventOf(engineError)), serverErrors: counts, allErrors: counts},
		"an event after a token":   {atNew: streaming(tokenEvent + eventOf(engineError)), serverErrors: stays, allErrors: stays},
		"400":                      {atNew: refusing, serverErrors: stays, allErrors: counts},
		"400 in an event":          {atNew: streaming(eventOf(clientError)), serverErrors: stays, allErrors: counts},
		"404":                      {atNew: answerWith(404, `{"detail":"Not Found"}`), serverErrors: stays, allErrors: counts},
		"422":                      {atNew: answerWith(422, "invalid"), serverErrors: stays, allErrors: counts},
		"401":                      {atNew: answerWith(401, "no key"), serverErrors: stays, allErrors: stays},
		"429":                      {atNew: answerWith(429, "later"), serverErrors: passes, allErrors: passes},
		"a full queue":             {atNew: answerWith(503, fullQueue), serverErrors: passes, allErrors: passes},
		"503":                      {atNew: answerWith(503, "Loading model"), serverErrors: moves, allErrors: moves},
		"504":                      {atNew: answerWith(504, "too late"), serverErrors: moves, allErrors: moves},
		"a dead engine":            {atNew: streaming(eventOf(deadEngine)), serverErrors: moves, allErrors: moves},
		"a closed connection":      {atNew: inTurn(streaming(), closing), serverErrors: moves, allErrors: moves},
		"500 at both":              {atNew: broken, atOld: broken, serverErrors: moves, allErrors: moves},
		"400 at both":              {atNew: refusing, atOld: refusing, serverErrors: stays, allErrors: moves},
		"a bad request at the old": {atNew: broken, atOld: streaming(eventOf(clientError), doneEvent), serverErrors: moves, allErrors: moves},
		"a URL to fetch":           {atNew: broken, body: withImage("https://example.com/a.png"), serverErrors: moves, allErrors: moves},
		"an image in the request":  {atNew: broken, body: withImage("data:image/png;base64,AAAA"), serverErrors: counts, allErrors: counts},
		"a response that fails":    {atNew: broken, path: "/v1/responses", serverErrors: counts, allErrors: counts},
		"a response is refused":    {atNew: refusing, path: "/v1/responses", serverErrors: stays, allErrors: counts},
		"embeddings": {
			atNew: broken, atOld: answerWith(200, "{}"), path: "/v1/embeddings", body: `{"input":"hi"}`, serverErrors: counts, allErrors: counts,
		},
		"an unknown adapter": {
			atNew: answerWith(404, "{\"error\":{\"message\":\"The model `sql` does not exist.\"}}"), serverErrors: stays, allErrors: moves,
		},
		"the client's own option for usage": {
			atNew: answerWith(400, "unknown member stream_options"), serverErrors: stays, allErrors: counts,
		},
	} {
		if tc.atOld == nil {
			tc.atOld = streaming(answered)
		}
		for allErrors, want := range map[bool]outcome{false: tc.serverErrors, true: tc.allErrors} {
			t.Run(fmt.Sprint(name, "/AllErrors=", allErrors), func(t *testing.T) {
				b := newRollout(t, always(tc.atNew), always(tc.atOld), func(s *ir.Snapshot) { s.Backends[0].Balancing.Versions.AllErrors = allErrors })
				r, got := b.ask(t, "alice", tc.path, cmp.Or(tc.body, chat))
				if want.contradictions > 0 && (r.StatusCode != http.StatusOK || strings.Contains(got, "error")) {
					t.Errorf("the client got status %d and %q", r.StatusCode, got)
				}
				b.expectReached(t, want.reached...)
				b.expectContradictions(t, want.contradictions)
			})
		}
	}
}

func TestEvidenceAfterTheHeaders(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// Each server sends its events when the client has the headers.
		atNew, atOld   string
		contradictions int
	}{
		"an error":         {eventOf(engineError), answered, 1},
		"a refusal":        {eventOf(clientError), answered, 1},
		"a dead engine":    {eventOf(deadEngine), answered, 0},
		"an error at both": {eventOf(engineError), eventOf(engineError), 0},
	} {
		for _, isNewLate := range []bool{true, false} {
			t.Run(fmt.Sprint(name, "/the new server is late=", isNewLate), func(t *testing.T) {
				t.Parallel()
				hasHeaders, atNew := make(pause), streaming(tc.atNew)
				if isNewLate {
					atNew = inTurn(streaming(), hasHeaders.serve, atNew)
				}
				b := newRollout(t, always(atNew), always(inTurn(streaming(), hasHeaders.serve, streaming(tc.atOld))), onAllErrors)
				r := b.open(t, "alice", "", streamedChat)
				close(hasHeaders)
				got, _ := io.ReadAll(r.Body)
				if (string(got) == answered) != (tc.atOld == answered) {
					t.Errorf("the client got %q", got)
				}
				b.expectReached(t, firstNew, onlyOld)
				b.expectContradictions(t, tc.contradictions)
			})
		}
	}
}

func TestATimeoutIsNoEvidence(t *testing.T) {
	t.Parallel()
	b := newRollout(t, always(freezing()), always(streaming(answered)), withTimeouts(balancing.Timeouts{FirstToken: shortTimeout}))
	b.ask(t, "alice", "", streamedChat)
	b.expectReached(t, firstNew, onlyOld)
	b.expectContradictions(t, 0)
}

func TestThe500OfAServerThatDiesIsNoEvidence(t *testing.T) {
	b := newRollout(t, func(w http.ResponseWriter, c fleetCall) {
		_ = c.server.Listener.Close()
		answerWith(500, engineError)(w, c.Request)
	}, always(streaming(answered)))
	b.ask(t, "alice", "", streamedChat)
	b.expectReached(t, firstNew, onlyOld)
	b.expectContradictions(t, 0)
}

func TestEvidenceDuringARename(t *testing.T) {
	for name, tc := range map[string]struct {
		reached        []int
		contradictions int
	}{
		"second": {[]int{firstNew, secondNew}, 0},
		"first":  {[]int{onlyOld}, 0},
		"chat":   {[]int{firstNew, onlyOld}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRollout(t, always(answerWith(500, engineError)), always(streaming(answered)), onAllErrors, func(s *ir.Snapshot) {
				settings := s.Backends[0].Balancing
				settings.Names = &balancing.Names{Revisions: []balancing.Revision{
					{Models: []string{"first"}, Others: balancing.RefusesOthers, Servers: sortedAddresses(s.Endpoints[0].Addresses[onlyOld])},
					{Models: []string{"second"}, Others: balancing.RefusesOthers, Servers: settings.Versions.New},
				}}
				addAlias(s, "chat", "second", "llm")
				routes := s.Tables[0].Hosts[0].Routes
				routes[0].Filters = append(routes[0].Filters, routes[1].Filters...)
			})
			b.ask(t, "alice", "", askFor(name))
			b.expectReached(t, tc.reached...)
			b.expectContradictions(t, tc.contradictions)
		})
	}
}

func TestARefusalOfTheAddedUsageOptionIsNoEvidence(t *testing.T) {
	for status, reached := range map[int][]int{400: {firstNew, firstNew}, 500: {firstNew, onlyOld}} {
		t.Run(fmt.Sprint(status), func(t *testing.T) {
			b := newRollout(t, func(w http.ResponseWriter, c fleetCall) {
				if strings.Contains(c.body, "stream_options") {
					answerWith(status, "Unsupported param: stream_options")(w, c.Request)
					return
				}
				streaming(answered)(w, c.Request)
			}, always(streaming(answered)), onAllErrors)
			b.ask(t, "alice", "", streamedChat)
			b.expectReached(t, reached...)
			b.expectContradictions(t, 0)
		})
	}
}

func TestAListInPartsIsOneContradiction(t *testing.T) {
	engine := &listEngine{}
	b := newRollout(t, always(answerWith(400, clientError)), func(w http.ResponseWriter, c fleetCall) {
		c.Body = io.NopCloser(strings.NewReader(c.body))
		engine.ServeHTTP(w, c.Request)
	}, onAllErrors, withEightSlots)
	_, got := b.ask(t, "alice", "/v1/completions", listOf(-1, `"stream":true`))
	refused := slices.DeleteFunc(b.takeReached(), func(server int) bool { return server != firstNew })
	if len(refused) < 2 || strings.Contains(got, "error") {
		t.Fatalf("%d parts were refused, and the client got %q", len(refused), got)
	}
	b.expectContradictions(t, 1)
}

func TestAListOnTrialAtTwoNewServersWaitsForAnOldServer(t *testing.T) {
	t.Parallel()
	// The first part fails when the trial has both new servers. The second part stays open until the first is sent again.
	var calls atomic.Int32
	arrived := map[int32]pause{2: make(pause), 3: make(pause)}
	b := newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
		if c.Method != http.MethodPost {
			return
		}
		number := calls.Add(1)
		if own := arrived[number]; own != nil {
			close(own)
		}
		if next := arrived[number+1]; next != nil {
			next.serve(w, c.Request)
		}
		if c.number != onlyOld {
			answerWith(500, engineError)(w, c.Request)
			return
		}
		c.Body = io.NopCloser(strings.NewReader(c.body))
		new(listEngine).ServeHTTP(w, c.Request)
	}, withOneOldServer, func(s *ir.Snapshot) { s.Backends[0].Balancing.Queue = oneSlot().Queue }).orderTurns(t)
	expectList(t, b.beginList(t, `"prompt":["a","b"]`, asAlice), `"text":"a"`, `"text":"b"`)
	reached := slices.Sorted(slices.Values(b.takeReached()))
	if !slices.Equal(reached, []int{firstNew, secondNew, onlyOld, onlyOld}) {
		t.Errorf("the parts went to the servers %v", reached)
	}
}

func TestEvidenceAgainstPairs(t *testing.T) {
	for protocol, newEngine := range map[string]func(*testing.T) roleEngine{
		balancing.SGLang: func(t *testing.T) roleEngine { return newBootstrap(t) },
		balancing.VLLM:   func(t *testing.T) roleEngine { return newNIXL(t) },
	} {
		for _, failing := range []string{"pa1", "da1"} {
			for kind, fail := range map[string]http.HandlerFunc{
				"500": answerWith(500, engineError), "400": answerWith(400, clientError),
				"500 in an event": streaming(eventOf(engineError)), "400 in an event": streaming(eventOf(clientError)),
			} {
				t.Run(protocol+"/"+failing+"/"+kind, func(t *testing.T) { testEvidenceAgainstPair(t, newEngine(t), failing, kind, fail) })
			}
		}
	}
}

func testEvidenceAgainstPair(t *testing.T, engine roleEngine, failing, kind string, fail http.HandlerFunc) {
	b := newRoles(t, engine, "pa1 da1 pb1 db1")
	settings, group := b.snapshot.Backends[0].Balancing, slices.Sorted(slices.Values([]string{b.addresses["pa1"], b.addresses["da1"]}))
	settings.Type, settings.Versions = balancing.RoundRobin, &balancing.Versions{Comparison: "next", AllErrors: true, New: group}
	// A pair gets no second try after its headers. With this timeout, they are held also on a slow machine.
	settings.Timeouts.FirstToken = time.Hour
	b.apply(t, b.snapshot)
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		onlyFreesBlocks := c.get("cache_salt").Exists()
		fails := c.server == failing && c.request.Method == http.MethodPost && !onlyFreesBlocks
		if fails && c.get("kv_transfer_params.do_remote_prefill").Bool() && strings.HasPrefix(kind, "500") {
			engine.serve(httptest.NewRecorder(), c) // It reads the blocks first, since the data plane frees them only after a refusal.
		}
		switch {
		case fails && c.get("stream").Bool():
			fail(w, c.request)
		case fails: // vLLM's prefill has no events.
			answerWith(400, clientError)(w, c.request)
		}
		return fails
	})
	for range 2 { // Either group can have the first turn.
		got := b.post(http.StatusOK, "chat/completions", streamedChat)
		if got != answered {
			t.Fatalf("the client got %q", got)
		}
		b.logged(t, http.StatusOK, "")
	}
	b.awaitEvidence(t, func(e *revisionerrors.Evidence) bool { return e.New.Contradictions > 0 })

	settings.Versions = &balancing.Versions{AllErrors: true, Failed: group}
	b.apply(t, b.snapshot)
	for range 4 {
		b.post(http.StatusOK, "chat/completions", streamedChat)
		if line := b.logged(t, http.StatusOK, ""); line.Attempts != 1 || line.Endpoint != b.addresses["db1"] {
			t.Errorf("while the rollout is held, the log has %+v", line)
		}
	}
}
