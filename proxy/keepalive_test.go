package proxy

import (
	"bufio"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const (
	chatPath         = "/v1/chat/completions"
	keepAliveComment = ": keep-alive\n\n"
)

// withKeepAlives sends them so often that no test has to wait for one.
func withKeepAlives(s *ir.Snapshot) {
	if s.Backends[0].Balancing == nil {
		s.Backends[0].Balancing = &balancing.Settings{}
	}
	s.Backends[0].Balancing.KeepAlive = 2 * time.Millisecond
}

func keptAlive(s *ir.Snapshot) *ir.Snapshot {
	withKeepAlives(s)
	return s
}

// pause is a step of a server that lasts until the test sends or closes.
type pause chan struct{}

func (p pause) serve(_ http.ResponseWriter, r *http.Request) {
	select {
	case <-p:
	case <-r.Context().Done():
	}
}

func readsBody(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body) }

// lateModel has one server, which reads a request and answers after the pause.
func lateModel(t *testing.T, p pause, answer http.HandlerFunc) *ir.Snapshot {
	return keptAlive(modelWith("", []ir.Endpoint{backend(t, inTurn(readsBody, p.serve, answer))}))
}

// keptStream is a response with the status 200 and keep-alives.
type keptStream struct {
	t         *testing.T
	header    http.Header
	body      *bufio.Reader
	keepAlive string
	close     func() error
}

// openKept returns when a request has had its first keep-alives.
func openKept(t *testing.T, c *http.Client, path, body, keepAlive string, headers ...string) *keptStream {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), waitLimit)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm:80"+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	response, err := c.Do(r)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("got %v with the error %v", response, err)
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	s := &keptStream{t, response.Header, bufio.NewReader(response.Body), keepAlive, response.Body.Close}
	s.expect("")
	return s
}

// expect reads a text, and then two keep-alives. More can precede the text.
func (s *keptStream) expect(text string) {
	s.t.Helper()
	for read := ""; !strings.HasSuffix(read, text+s.keepAlive+s.keepAlive); {
		c, err := s.body.ReadByte()
		read += string(c)
		if err != nil || len(strings.ReplaceAll(read, s.keepAlive, "")) > len(text)+len(s.keepAlive) {
			s.t.Fatalf("read %q with the error %v, want %q and keep-alives", read, err, text)
		}
	}
}

// rest returns the stream up to its end, without keep-alives. A space is one only at the start of a line.
func (s *keptStream) rest() string {
	s.t.Helper()
	text, err := io.ReadAll(s.body)
	if err != nil {
		s.t.Fatalf("after %q: %v", text, err)
	}
	if s.keepAlive == " " {
		return strings.Trim(string(text), " ")
	}
	return strings.ReplaceAll(string(text), s.keepAlive, "")
}

func (s *keptStream) expectRest(want string) {
	s.t.Helper()
	if got := s.rest(); got != want {
		s.t.Errorf("the stream ends with %q, want %q", got, want)
	}
}

func TestKeepAlivesBeforeTheHeadersAndBeforeAndBetweenTokens(t *testing.T) {
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		p := make(pause)
		afterPause := func(h http.HandlerFunc) http.HandlerFunc { return inTurn(p.serve, h) }
		early := func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusEarlyHints) }
		s := lateModel(t, p, inTurn(early, streaming(), afterPause(streaming(tokenEvent)), afterPause(streaming(answered))))
		b := newObserved(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}))
		stream := openKept(t, b.client(t, version), chatPath, streamedChat, keepAliveComment)
		p <- struct{}{}
		stream.expect("")
		silence := time.Now()
		p <- struct{}{}
		stream.expect(tokenEvent)
		p <- struct{}{}
		stream.expectRest(answered)
		r := b.logged(t, http.StatusOK, "")
		if r.KeepAlives < 6 || r.Bytes != int64(len(tokenEvent+answered)) || r.OutputTokens != 2 || r.FirstByte < silence.Sub(r.Time).Seconds()-1e-3 {
			t.Errorf("the log has %+v, and the first token came after %s", r, silence)
		}
	})
}

func TestKeepAlivesWhileARequestWaitsInTheDataPlane(t *testing.T) {
	oneOpen := tokenpolicy.Config{
		OnLimit: tokenpolicy.Queue, QueueLength: 1, QueueSeconds: 3600,
		MaxOpenRequests: 1,
	}
	for name, s := range map[string]*ir.Snapshot{
		"for a slot":          queued(countingSnapshot(t)),
		"for its other calls": addTokenPolicy(modelWith("", countingSnapshot(t).Endpoints[0].Addresses), oneOpen, "alice"),
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, keptAlive(s))
			first := b.begin(t, "80", chatText(endlessStream, asAlice))
			for lines := bufio.NewScanner(first); lines.Scan() && !strings.HasPrefix(lines.Text(), "data"); {
				// With keep-alives, only a token shows that the request has its place.
			}
			stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, asAlice)
			awaitMetric(t, "the second request waits", b.metrics.models.Waiting, 1)
			stream.expect("")
			_ = first.Close()
			stream.expectRest(answered)
		})
	}
	t.Run("for a cold start", func(t *testing.T) {
		b := newBed(t, keptAlive(sleepingModel(time.Hour)))
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment)
		b.apply(t, keptAlive(sleepingModel(time.Hour, backend(t, http.HandlerFunc(countingServer)))))
		stream.expectRest(answered)
	})
}

func TestARefusalAfterAKeepAliveIsAnErrorEventOfTheAPI(t *testing.T) {
	const details = `{"code":"queue_full","message":"`
	for _, tc := range []struct{ path, agent, keepAlive, want string }{
		{chatPath, "", keepAliveComment, `data: {"error":` + details},
		{"/v1/completions", "", keepAliveComment, `data: {"error":` + details},
		{"/v1/responses", "", keepAliveComment, "event: response.failed\n" + `data: {"error":` + details},
		{"/v1/responses", "codex_exec/1", "event: keepalive\n" + eventOf(`{"type":"keepalive","sequence_number":0}`), "event: response.failed\n" + `data: {"error":` + details},
		{"/v1/messages", "", "event: ping\n" + eventOf(`{"type": "ping"}`), "event: error\n" + `data: {"error":` + details},
		{"/api/chat", "", " ", `{"error":"`},
	} {
		t.Run(tc.path+tc.agent, func(t *testing.T) {
			s := addTokenPolicy(queued(countingSnapshot(t), func(s *balancing.Settings) { s.Queue.MaxWaiting = 2 }), tokenpolicy.Config{TokensPerHour: 1e6}, "alice", "bob")
			b := newObserved(t, s)
			b.occupy(t, asBob)
			b.enqueue(t, 1, "{}", asAlice)
			b.apply(t, keptAlive(queued(s, func(s *balancing.Settings) { s.Queue.MaxWaiting = 2 })))
			stream := openKept(t, b.client(t), tc.path, streamedChat, tc.keepAlive, asAlice, "User-Agent: "+tc.agent)
			b.awaitWaiting(t, 2)
			b.begin(t, "80", chatText("{}", asBob))
			if got := stream.rest(); !strings.HasPrefix(got, tc.want) || !strings.HasSuffix(got, "\n") {
				t.Errorf("got %q, want the start %q", got, tc.want)
			}
			if r := b.logged(t, http.StatusTooManyRequests, "the"); r.KeepAlives == 0 || r.InputTokens+r.OutputTokens > 0 {
				t.Errorf("the log has %+v", r)
			}
			b.refused(t, request.LimitQueueFull, 1)
		})
	}
}

func TestAResponseThatIsNoStreamAfterAKeepAlive(t *testing.T) {
	compressed := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		w.WriteHeader(http.StatusBadRequest)
		z := gzip.NewWriter(w)
		_, _ = io.WriteString(z, clientError)
		_ = z.Close()
	}
	for name, tc := range map[string]struct {
		answer        http.HandlerFunc
		status        int
		code, message string
		logged        string
	}{
		"a bad request":    {answerWith(400, clientError), 400, "BadRequestError", "too long", ""},
		"compressed":       {compressed, 400, "BadRequestError", "too long", ""},
		"plain text":       {answerWith(503, "two\n\nlines\n"), 503, "", "two\n\nlines", ""},
		"no text":          {answerWith(404, ""), 404, "", "Not Found", ""},
		"a failed stream":  {streaming(eventOf(engineError)), 500, "InternalServerError", "it broke", "the stream failed"},
		"no response":      {closing, 502, "no_response", request.ErrNoResponse.Message, "127.0.0.1"},
		"a whole answer":   {answerWith(200, `{"usage":{"prompt_tokens":10}}`), 502, "no_stream", errNoStream.Message, errNoStream.Message},
		"a redirect":       {answerWith(307, "", "Location", "/"), 502, "no_stream", errNoStream.Message, errNoStream.Message},
		"unknown encoding": {answerWith(200, "x", "Content-Type", "text/event-stream", "Content-Encoding", "br"), 502, "no_stream", errNoStream.Message, errNoStream.Message},
	} {
		t.Run(name, func(t *testing.T) {
			p := make(pause)
			b := newEngines(t, inTurn(readsBody, p.serve, tc.answer), withOneServer, withKeepAlives, func(s *ir.Snapshot) {
				addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6})
			})
			stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, "Accept-Encoding: gzip")
			close(p)
			kind := map[bool]string{true: "server_error", false: "invalid_request_error"}[tc.status >= 500]
			stream.expectRest(eventOf(fmt.Sprintf(`{"error":{"code":%q,"message":%q,"param":null,"type":%q}}`, tc.code, tc.message, kind)))
			if r := b.logged(t, tc.status, tc.logged); r.InputTokens+r.OutputTokens > 0 {
				t.Errorf("the client has paid: %+v", r)
			}
			b.expectMetric(t, "gangway_proxy_requests_total", fmt.Sprintf(`{code="%dxx",route="all"} 1`, tc.status/100))
		})
	}
}

func TestARequestWithoutAStreamGetsNoKeepAlives(t *testing.T) {
	p := make(pause)
	b := newObserved(t, lateModel(t, p, answerWith(400, clientError)))
	whole := b.begin(t, "80", chatText(`{"stream":false}`))
	awaitMetric(t, "it has arrived", b.metrics.models.Requests, 1)
	// A later request shows that several intervals have passed.
	later := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment)
	_ = later.close()
	b.logged(t, statusDisconnected, request.ErrDisconnected.Message)
	close(p)
	if got, _ := io.ReadAll(expectStatus(t, whole, http.StatusBadRequest).Body); string(got) != clientError {
		t.Errorf("got %q", got)
	}
}

func TestAQuickResponseKeepsItsStatusAndHeaders(t *testing.T) {
	for status, answer := range map[int]http.HandlerFunc{
		400: answerWith(400, clientError, "X-Engine", "a"), 200: answerWith(200, answered, "Content-Type", "text/event-stream", "X-Engine", "a"),
	} {
		s := modelWith("", []ir.Endpoint{backend(t, answer)})
		s.Backends[0].Balancing.KeepAlive, s.Backends[0].Balancing.Session = time.Hour, balancing.Session{Name: "chat"}
		h, _ := newBed(t, s).expectChat(t, status, streamedChat)
		if h.Get("X-Engine") != "a" || h.Get("Set-Cookie") == "" || (h.Get("X-Accel-Buffering") == "no") != (status == 200) {
			t.Errorf("status %d has the headers %v", status, h)
		}
	}
}

func TestTheHeadersOfTheFirstKeepAlive(t *testing.T) {
	s := lateModel(t, make(pause), closing)
	route := s.Tables[0].Hosts[0].Routes[0]
	route.CORS = &ir.CORS{AllowOrigins: []string{"https://app.example"}, AllowCredentials: true}
	route.ResponseHeaders = &ir.HeaderChanges{Set: []ir.Header{{Name: "Cache-Control", Value: "no-store"}}}
	b := newBed(t, s)
	got := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, "Origin: https://app.example", "X-Request-Id: 7", "Anthropic-Version: 1").header
	got.Del("Date")
	if err := gangwaytesting.Equal(http.Header{
		"Content-Type": {"text/event-stream"}, "Cache-Control": {"no-store"}, "X-Accel-Buffering": {"no"}, "X-Request-Id": {"7"}, "Request-Id": {"7"},
		"Access-Control-Allow-Origin": {"https://app.example"}, "Access-Control-Allow-Credentials": {"true"}, "Vary": {"Origin"},
	}, got); err != nil {
		t.Error(err)
	}
	if h := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, "Origin: https://other.example").header; h["Access-Control-Allow-Origin"] != nil {
		t.Errorf("a page that the filter does not allow gets %v", h)
	}
}

func TestTheFirstKeepAliveHasTheHeadersOfLimits(t *testing.T) {
	limits := tokenpolicy.Config{TokensPerHour: 1e6, RequestsPerMinute: 100}
	expect := func(t *testing.T, h http.Header) {
		t.Helper()
		for _, name := range []string{"Limit-Tokens", "Remaining-Tokens", "Reset-Tokens", "Limit-Requests", "Remaining-Requests", "Reset-Requests"} {
			if h.Get("X-Ratelimit-"+name) == "" {
				t.Errorf("%v lacks %s", h, name)
			}
		}
	}
	t.Run("at a server", func(t *testing.T) {
		b := newBed(t, addTokenPolicy(keptAliveAfterASecond(lateModel(t, make(pause), closing)), limits))
		expect(t, b.earlyHeader(t))
	})
	t.Run("in the queue", func(t *testing.T) {
		s := addTokenPolicy(queued(countingSnapshot(t)), limits, "alice", "bob")
		b := newBed(t, s)
		b.occupy(t, asBob)
		b.apply(t, keptAliveAfterASecond(s))
		expect(t, b.earlyHeader(t, asAlice))
	})
}

// keptAliveAfterASecond gives the links of a busy machine the time to run before the first keep-alive.
func keptAliveAfterASecond(s *ir.Snapshot) *ir.Snapshot {
	keptAlive(s).Backends[0].Balancing.KeepAlive = time.Second
	return s
}

// earlyHeader returns the headers of a stream that has no response yet. The stream stays open, since a client that gives up can
// eject its server.
func (b *bed) earlyHeader(t *testing.T, headers ...string) http.Header {
	t.Helper()
	c := b.begin(t, "80", chatText(streamedChat, headers...))
	return expectStatus(t, c, http.StatusOK).Header
}

func TestTheFirstKeepAliveStartsASessionWithTheServerThatHasTheRequest(t *testing.T) {
	asked := make(chan int, 1)
	server := func(number int) ir.Endpoint {
		return backend(t, inTurn(readsBody, func(_ http.ResponseWriter, r *http.Request) {
			asked <- number
			if r.Header["Cookie"] == nil {
				<-r.Context().Done()
			}
		}, streaming(answered)))
	}
	s := keptAliveAfterASecond(modelWith(balancing.RoundRobin, []ir.Endpoint{server(1), server(2)}))
	s.Backends[0].Balancing.Session = balancing.Session{Name: "chat"}
	b := newBed(t, s)
	cookie, _, _ := strings.Cut(b.earlyHeader(t).Get("Set-Cookie"), ";")
	if cookie == "" {
		t.Fatal("the headers have no cookie")
	}
	first := <-asked
	for range 2 {
		if b.expectChat(t, http.StatusOK, streamedChat, "Cookie: "+cookie); <-asked != first {
			t.Error("the session has another server")
		}
	}
}

// Dify and `vllm bench serve` cut a stream at blank lines, and skip each block that begins with a colon.
func TestAClientThatCutsAtBlankLinesLosesNoEvent(t *testing.T) {
	dataOf := func(stream string) (data string) {
		for block := range strings.SplitAfterSeq(stream, "\n\n") {
			if !strings.HasPrefix(block, ":") {
				data += block
			}
		}
		return data
	}
	t.Run("to keep-alives", func(t *testing.T) {
		p := make(pause)
		b := newBed(t, lateModel(t, p, inTurn(streaming(tokenEvent, tokenEvent[:20]), p.serve, streaming(tokenEvent[20:], doneEvent))))
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment)
		p <- struct{}{}
		stream.expect(tokenEvent)
		close(p)
		if rest, err := io.ReadAll(stream.body); dataOf(string(rest)) != answered || err != nil {
			t.Errorf("got %q with the error %v", rest, err)
		}
	})
	t.Run("to the pings of a translated stream", func(t *testing.T) {
		const ping = "event: ping\ndata: {\"type\":\"ping\"}\n\n"
		b := newProviderBed(t, onlyProvider(t, streaming(strings.ReplaceAll(anthropicStream, "\n\n", "\n\n"+ping)), anthropicFormat))
		_, got := b.expectChat(t, http.StatusOK, streamedChat)
		if !strings.Contains(got, keepAliveComment) || strings.Count(dataOf(got), "data: ") != strings.Count(got, "data: ") {
			t.Errorf("got %q", got)
		}
		if _, got = b.expectChat(t, http.StatusOK, streamedChat, "User-Agent: OpenAI/Go 1.12.0"); !strings.Contains(got, ": keep-alive\ndata") {
			t.Errorf("OpenAI's SDK gets %q", got)
		}
	})
}

func TestWithoutACORSFilterTheEngineStillDecidesWhatAPageReads(t *testing.T) {
	const page = "https://app.example"
	for _, tc := range []struct{ origin, allowed, want string }{
		{page, "*", answered},
		{page, page, answered},
		{"http://llm:80", "", answered},
		{page, "", "origin_not_allowed"},
		{page, "https://other.example", "origin_not_allowed"},
	} {
		p := make(pause)
		b := newBed(t, lateModel(t, p, answerWith(200, answered, "Content-Type", "text/event-stream", "Access-Control-Allow-Origin", tc.allowed)))
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, "Origin: "+tc.origin)
		close(p)
		got := stream.rest()
		if !strings.Contains(got, tc.want) || strings.Contains(got, tokenEvent) != (tc.want == answered) {
			t.Errorf("%s, where the engine allows %q: got %q", tc.origin, tc.allowed, got)
		}
		if tc.origin == page && stream.header.Get("Access-Control-Allow-Origin") != page {
			t.Errorf("the page cannot read the stream: %v", stream.header)
		}
	}
}

func TestARequestStillMovesAfterKeepAlives(t *testing.T) {
	const role = `{"choices":[{"delta":{"role":"assistant"}}]}`
	// Without keep-alives, the comment would release the headers, and no fallback could take over.
	dying := func(p pause) http.HandlerFunc {
		return inTurn(streaming(": ping\n\n", eventOf(role)), p.serve, closing)
	}
	t.Run("to another server", func(t *testing.T) {
		p := make(pause)
		b := newEngines(t, dying(p), withKeepAlives)
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment)
		close(p)
		stream.expectRest(answered)
	})
	t.Run("to an AIService of another format", func(t *testing.T) {
		p, atProvider := make(pause), make(pause)
		provider := inTurn(readsBody, atProvider.serve, streaming(anthropicStream))
		b := newProviderBed(t, addProvider(t, lateModel(t, p, dying(p)), provider, anthropicFormat))
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment)
		close(p)
		atProvider <- struct{}{}
		if got := stream.rest(); !strings.HasPrefix(got, `data: {"choices"`) || !strings.HasSuffix(got, doneEvent) {
			t.Errorf("got %q", got)
		}
		if r := b.logged(t, http.StatusOK, ""); r.Fallback == "" {
			t.Errorf("the log has %+v", r)
		}
	})
}

func TestTimeoutsDoNotCountKeepAlives(t *testing.T) {
	const limit = 50 * time.Millisecond
	for code, tc := range map[string]struct {
		server   http.HandlerFunc
		timeouts balancing.Timeouts
	}{
		"timeout":               {freezing(), balancing.Timeouts{FirstToken: limit}},
		"betweenTokens_timeout": {freezing(tokenEvent), balancing.Timeouts{BetweenTokens: limit}},
	} {
		b := newEngines(t, tc.server, withOneServer, withKeepAlives, withTimeouts(tc.timeouts))
		// On a busy machine, the timeout can precede the first keep-alive.
		got, _ := io.ReadAll(b.startChat(t, streamedChat, "Content-Type", "application/json").Body)
		if !strings.Contains(string(got), `"code":"`+code) {
			t.Errorf("%s: got %q", code, got)
		}
		b.expectMetric(t, "gangway_proxy_requests_total", `{code="5xx",route="all"} 1`)
	}
}

func TestPluginsSeeNoKeepAlivesAndCanStillRefuse(t *testing.T) {
	for do, tc := range map[string]struct{ contentType, want string }{
		"wrap-parts": {"text/event-stream", "[" + answered + "]"}, "reply-to-response": {"application/json", `"message":"no"`},
	} {
		p := make(pause)
		s := lateModel(t, p, answerWith(200, answered, "Content-Type", tc.contentType))
		b := newBed(t, addPlugin(t, s, wasmtest.Module(t, "probe"), probePlugin("a")))
		stream := openKept(t, b.client(t), chatPath, streamedChat, keepAliveComment, "X-Do: "+do)
		close(p)
		if got := stream.rest(); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %q", do, got)
		}
	}
}

func TestKeepAlivesBetweenThePartsOfAList(t *testing.T) {
	p, engine := make(pause), &listEngine{}
	b := newBed(t, keptAlive(queued(snapshot(backend(t, inTurn(p.serve, engine.ServeHTTP))))))
	stream := openKept(t, b.client(t), "/v1/completions", `{"model":"chat","stream":true,"prompt":["a","b"]}`, keepAliveComment)
	const answer = `{"id":"cmpl-1","model":"chat","choices":[{"index":%d,"text":%q}]}`
	p <- struct{}{}
	stream.expect(eventOf(fmt.Sprintf(answer, 0, "a")))
	p <- struct{}{}
	stream.expectRest(eventOf(fmt.Sprintf(answer, 1, "b")) + doneEvent)
}

func TestKeepAlivesDuringPrefill(t *testing.T) {
	p, b := make(pause), newRoles(t, newNIXL(t), "pa1 da1", withKeepAlives)
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		p.serve(w, c.request)
		return false
	})
	stream := openKept(t, b.client(t), chatPath, pairedChatWith(`"stream":true`), keepAliveComment)
	close(p)
	if got := stream.rest(); !strings.HasSuffix(got, doneEvent) {
		t.Errorf("got %q", got)
	}
}

func TestAResponseThatBeganWithKeepAlivesIsStored(t *testing.T) {
	p, stored := make(pause), newStore()
	s := storing(keptAlive(snapshot(backend(t, inTurn(p.serve, stored.ServeHTTP)))))
	client := newBed(t, s).responses(t, "chat")
	stream := client.NewStreaming(t.Context(), client.params("Hello", "")) // It returns with the first keep-alive.
	close(p)
	var id string
	for stream.Next() {
		id = stream.Current().Response.ID
	}
	if got, err := client.get(id); stream.Err() != nil || err != nil || got.ID != id || id == stored.ownIDs()[0] {
		t.Errorf("the stream has the ID %q and the error %v; retrieved %v with %v", id, stream.Err(), got, err)
	}
}
