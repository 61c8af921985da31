package proxy

import (
	"bufio"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/packages/ssestream"
	sdk "github.com/openai/openai-go/v3/responses"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestClientsOfTheResponsesAPILearnWhyAStreamHasEnded(t *testing.T) {
	for code, server := range map[string]http.HandlerFunc{
		"betweenTokens_timeout": freezing(eventOf(`{"type":"response.output_text.delta","delta":"The"}`)),
		"no_event":              streaming(": ping\n\n"),
	} {
		b := newEngines(t, server, withOneServer, withTimeouts(balancing.Timeouts{BetweenTokens: time.Millisecond}))
		client := b.responses(t, "chat")
		stream := client.NewStreaming(t.Context(), client.params("Hello", ""))
		for stream.Next() {
			if kind := stream.Current().Type; kind != "response.output_text.delta" {
				t.Errorf("%s: the SDK took an event of the type %q for no error", code, kind)
			}
		}
		raised, ok := errors.AsType[*ssestream.StreamError](stream.Err())
		if !ok || !strings.Contains(raised.Message, code) {
			t.Fatalf("%s: the SDK reports %v", code, stream.Err())
		}
		// Codex chooses by the type, and shows the error of the response.
		var event sdk.ResponseStreamEventUnion
		if err := json.Unmarshal(raised.Event.Data, &event); err != nil {
			t.Fatal(err)
		}
		failed, ok := event.AsAny().(sdk.ResponseFailedEvent)
		if !ok || failed.Response.Error.Code != sdk.ResponseErrorCodeServerError || failed.Response.Error.Message == "" {
			t.Errorf("%s: the last event is %s", code, raised.Event.Data)
		}
	}
}

// expectRequired checks that JSON has each member that a type of OpenAI's SDK requires.
func expectRequired[T any](t *testing.T, value gjson.Result) {
	t.Helper()
	required := 0
	for field := range reflect.TypeFor[T]().Fields() {
		if !strings.Contains(field.Tag.Get("api"), "required") {
			continue
		}
		required++
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); !value.Get(name).Exists() {
			t.Errorf("%s lacks %s", value.Raw, name)
		}
	}
	if required == 0 {
		t.Errorf("the SDK marks no member of %s as required", reflect.TypeFor[T]())
	}
}

func TestAFailedResponseContinuesTheEventsOfItsServer(t *testing.T) {
	begun := "event: response.created\n" + eventOf(`{"type":"response.created","sequence_number":0,"response":{"id":"resp_1","created_at":7,"model":"chat"}}`) +
		"event: response.output_text.delta\n" + eventOf(`{"type":"response.output_text.delta","delta":"The","sequence_number":1}`)
	const half = "event: response.output_text.delta\n" + `data: {"sequence_number":2,"ty`
	for name, tc := range map[string]struct {
		server   http.HandlerFunc
		timeouts balancing.Timeouts
		number   int64
	}{
		"a cut":                     {server: inTurn(streaming(begun), closing), number: 2},
		"a cut inside an event":     {server: inTurn(streaming(begun+half), closing), number: 2},
		"a timeout inside an event": {freezing(begun + half), balancing.Timeouts{BetweenTokens: time.Millisecond}, 2},
		"no event":                  {server: streaming(": ping\n\n")},
	} {
		t.Run(name, func(t *testing.T) {
			b := newEngines(t, tc.server, withOneServer, withTimeouts(tc.timeouts), func(s *ir.Snapshot) { storing(s) })
			c := b.begin(t, "80", strings.Replace(chatText(`{"model":"chat","stream":true,"input":"hi"}`), "chat/completions", "responses", 1))
			got, err := io.ReadAll(expectStatus(t, c, http.StatusOK).Body)
			before, data, found := strings.Cut(string(got), "\n\nevent: response.failed\ndata: ")
			if err != nil || !found || strings.Count(before, "event: ") != int(tc.number) || !gjson.Valid(data) {
				t.Fatalf("got %q with the error %v", got, err)
			}
			failed := gjson.Parse(data)
			expectRequired[sdk.ResponseFailedEvent](t, failed)
			expectRequired[sdk.Response](t, failed.Get("response"))
			expectRequired[sdk.ResponseError](t, failed.Get("response.error"))
			id := failed.Get("response.id").Str
			isSameResponse := strings.Contains(before, `"id":"`+id+`"`) && failed.Get("response.created_at").Int() == 7
			if failed.Get("sequence_number").Int() != tc.number || failed.Get("response.model").Str != "chat" || isSameResponse != (tc.number > 0) {
				t.Errorf("%s follows %q", data, before)
			}
		})
	}
}

// askWith sends a request in a version of HTTP, and returns the body of its response. It calls begun when that has begun.
func (b *bed) askWith(t *testing.T, version, path, body string, begun func()) (string, error) {
	t.Helper()
	var response *http.Response
	if version == "HTTP/2" {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm:80"+path, strings.NewReader(body))
		if err == nil {
			response, err = b.client(t, (*http.Protocols).SetUnencryptedHTTP2).Do(r)
		}
		if err != nil {
			t.Fatal(err)
		}
	} else {
		response = expectStatus(t, b.begin(t, "80", strings.Replace(chatText(body), chatPath+" HTTP/1.1", path+" "+version, 1)), http.StatusOK)
	}
	defer response.Body.Close()
	begun()
	got, err := io.ReadAll(response.Body)
	return strings.ReplaceAll(string(got), keepAliveComment, ""), err
}

var httpVersions = []string{"HTTP/1.0", "HTTP/1.1", "HTTP/2"}

func TestAStreamThatBreaksEndsWithAnErrorEventAfterWholeEvents(t *testing.T) {
	const list = `{"model":"chat","stream":true,"prompt":["a","b"]}`
	for feature, change := range map[string]func(*ir.Snapshot){
		"none":        func(*ir.Snapshot) {},
		"keep-alives": withKeepAlives,
		"a limit":     func(s *ir.Snapshot) { addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e6}) },
		"a queue":     func(s *ir.Snapshot) { queued(s) }, // It sends the list in parts.
	} {
		for _, half := range []string{"", tokenEvent[:20]} {
			for _, version := range httpVersions {
				p := make(pause)
				b := newEngines(t, inTurn(streaming(tokenEvent+half), p.serve, closing), withOneServer, change)
				got, err := b.askWith(t, version, "/v1/completions", list, func() { close(p) })
				// The second part of the list can have its token before the first part's cut is known.
				tokens, last, _ := strings.Cut(got, `data: {"error":`)
				areWhole := tokens != ""
				for line := range strings.Lines(strings.ReplaceAll(tokens, "\n\n", "\n")) {
					areWhole = areWhole && gjson.Valid(strings.TrimPrefix(line, "data: "))
				}
				if err != nil || !areWhole || !strings.HasSuffix(last, `"type":"server_error"}}`+"\n\n") {
					t.Errorf("%s, %s, after %q: got %q with the error %v", feature, version, half, got, err)
				}
			}
		}
	}
}

func TestTheTimeoutOfARouteEndsAStreamWithAnErrorEvent(t *testing.T) {
	// With keep-alives, the event is the same if the time is up before the first token.
	b := newEngines(t, freezing(tokenEvent), withOneServer, withKeepAlives, func(s *ir.Snapshot) { firstRoute(s).RequestTimeout = 200 * time.Millisecond })
	got, err := io.ReadAll(b.startChat(t, streamedChat, "Content-Type", "application/json").Body)
	if err != nil || !strings.Contains(string(got), `{"error":{"code":"timeout"`) {
		t.Errorf("got %q with the error %v", got, err)
	}
}

func TestABodyThatBreaksWithoutAnErrorEventBreaksForItsClient(t *testing.T) {
	for name, tc := range map[string]struct{ path, contentType, text string }{
		"a whole answer":      {chatPath, "application/json", `{"choices":[`},
		"text as events":      {chatPath, "text/event-stream", "Once upon"},
		"an API of one's own": {"/mine", "text/event-stream", tokenEvent},
	} {
		for _, version := range httpVersions {
			p := make(pause)
			flush := func(w http.ResponseWriter, _ *http.Request) { w.(http.Flusher).Flush() }
			b := newEngines(t, inTurn(readsBody, answerWith(200, tc.text, "Content-Type", tc.contentType), flush, p.serve, closing), withOneServer)
			if got, err := b.askWith(t, version, tc.path, streamedChat, func() { close(p) }); err == nil {
				t.Errorf("%s, %s: %q looks whole", name, version, got)
			}
		}
	}
}

func TestHTTP10WithTLSTellsACutFromAnEnd(t *testing.T) {
	for _, isCut := range []bool{false, true} {
		p := make(pause)
		s := snapshot(backend(t, inTurn(streaming(tokenEvent), p.serve, func(w http.ResponseWriter, r *http.Request) {
			if isCut {
				closing(w, r)
			}
		})))
		b := newBed(t, s)
		b.secure(t, s)
		var c net.Conn = tls.Client(b.begin(t, "443", ""), &tls.Config{RootCAs: b.roots, ServerName: "llm.example.com", MinVersion: tls.VersionTLS12})
		_, _ = io.WriteString(c, "GET / HTTP/1.0\r\nHost: llm.example.com\r\n\r\n") // The response shows an error.
		body := bufio.NewReader(expectStatus(t, c, http.StatusOK).Body)
		awaitLine(t, body, "data:")
		close(p)
		if _, err := io.ReadAll(body); (err != nil) != isCut {
			t.Errorf("cut: %t; the body ends with the error %v", isCut, err)
		}
	}
}
