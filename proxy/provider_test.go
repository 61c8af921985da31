package proxy

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/providers/providerclient"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const providerQuestion = `{"model":"chat","messages":[{"role":"user","content":"hi"}]}`

// addProvider adds an AIService with TLS to the first route, as a reserve if that has a backend.
func addProvider(t *testing.T, s *ir.Snapshot, h http.HandlerFunc, changes ...func(*aiservice.Config)) *ir.Snapshot {
	t.Helper()
	ca := newAuthority(t)
	config := aiservice.Config{
		URL:   fmt.Sprintf("https://llm.example.com:%d/base?v=1", secureBackend(t, ca, nil, h).Port),
		Model: "theirs", Header: "Api-Key", Authorities: ca.pem, MaxTokens: 9, Fallback: true,
	}
	for _, change := range changes {
		change(&config)
	}
	encoded, err := json.Marshal(config)
	if err != nil {
		t.Fatal(err)
	}
	route, name := s.Tables[0].Hosts[0].Routes[0], fmt.Sprint("provider", len(s.Filters))
	f := ir.Filter{Name: aiservice.Filter, Policy: "AIService/demo/" + name, Config: encoded, Secret: []byte("sk-provider")}
	route.Backends = append(route.Backends, ir.WeightedBackend{Backend: name})
	route.Backends[0].Weight = 1
	s.Filters, s.Endpoints = append(s.Filters, f), append(s.Endpoints, ir.Endpoints{Backend: name})
	s.Backends = append(s.Backends, ir.Backend{Name: name, Protocol: ir.HTTP1, Model: true, Filter: f.ID()})
	return s
}

func onlyProvider(t *testing.T, h http.HandlerFunc, changes ...func(*aiservice.Config)) *ir.Snapshot {
	t.Helper()
	return addProvider(t, withRoutes([]*ir.Route{{Name: "all", Match: all}}), h, changes...)
}

func anthropicFormat(c *aiservice.Config) { c.Format = aiservice.Anthropic }

// newProviderBed finds all providers on loopback, without a Guard. It reports the one at port 443 as refused.
func newProviderBed(t *testing.T, s *ir.Snapshot, options ...func(*Options)) *observed {
	t.Helper()
	b := newObserved(t, &ir.Snapshot{}, options...)
	b.providers.Dial = dialProvider
	b.apply(t, s)
	return b
}

func dialProvider(ctx context.Context, address string, _ egress.Control) (net.Conn, error) {
	if _, port, _ := net.SplitHostPort(address); port != "443" {
		return (&net.Dialer{}).DialContext(ctx, "tcp", "127.0.0.1:"+port)
	}
	return nil, &net.OpError{Op: "dial", Err: egress.ErrRefused}
}

func (b *observed) startChat(t *testing.T, question string, headers ...string) *http.Response {
	t.Helper()
	return b.startPost(t, "chat/completions", question, headers...)
}

func (b *bed) startPost(t *testing.T, operation, question string, headers ...string) *http.Response {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com/v1/"+operation+"?key=private", strings.NewReader(question))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Accept", "application/json")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	response, err := b.client(t).Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { response.Body.Close() })
	return response
}

// wantAnswer checks that the status line, the headers and the body have all parts, and nothing that is called private.
func wantAnswer(t *testing.T, r *http.Response, parts ...string) {
	t.Helper()
	var got strings.Builder
	fmt.Fprintln(&got, r.Status, r.Header)
	_, err := io.Copy(&got, r.Body)
	for _, part := range parts {
		if err != nil || !strings.Contains(got.String(), part) || strings.Contains(got.String(), "private") {
			t.Errorf("want %.100q and nothing private, got %v and %.1000s", part, err, got.String())
		}
	}
}

func answerWith(status int, body string, headers ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for i := 0; i < len(headers); i += 2 {
			w.Header().Set(headers[i], headers[i+1])
		}
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

func neverAnswers(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

func TestProviderGetsItsOwnModelAndCredential(t *testing.T) {
	s := onlyProvider(t, echo, func(c *aiservice.Config) { c.Format = aiservice.Ollama })
	s.Tables[0].Hosts[0].Routes[0].RequestHeaders = &ir.HeaderChanges{Set: []ir.Header{{Name: "X-Beta", Value: "1"}, {Name: "Authorization", Value: "private"}}}
	b := newProviderBed(t, s)
	wantAnswer(t, b.startChat(t, providerQuestion, "Cookie", "private", "Api-Key", "private", "X-Token", "private"),
		`/base/chat/completions?v=1 {"model":"theirs","messages"`, "Api-Key: sk-provider\r", "X-Beta: 1", "Content-Type: application/json")
	wantAnswer(t, b.startChat(t, `{"max_completion_tokens":3}`), `"model":"theirs","max_tokens":3`)
	wantAnswer(t, b.startChat(t, "--b\r\nContent-Disposition: form-data; name=\"model\"\r\n\r\nprivate\r\n--b--\r\n", "Content-Type", "multipart/form-data; boundary=b"),
		"\r\ntheirs\r\n--b--", "boundary=b")
	wantAnswer(t, b.startChat(t, `{"model":"a","model":"b"}`), "400 Bad")
	wantAnswer(t, b.startChat(t, providerQuestion, "Via", strings.Repeat("1.1 gangway,", 3)), "508 Loop")
	for request, want := range map[string]string{"GET /models": `"id":"theirs"`, "GET /chat/completions": "only POST", "POST /files": "only POST"} {
		if _, got := do(t, b.client(t), strings.Replace(request, " ", " http://llm.example.com/v1", 1)); !strings.Contains(got, want) {
			t.Errorf("%s: %s", request, got)
		}
	}
	s.Filters[0].Secret = []byte("sk-next")
	b.apply(t, s)
	wantAnswer(t, b.startChat(t, providerQuestion), "Api-Key: sk-next")
}

func TestProviderFailures(t *testing.T) {
	retries := func(c *aiservice.Config) { c.Retries = 2 }
	for name, c := range map[string]struct {
		provider         http.HandlerFunc
		change           func(*aiservice.Config)
		status, attempts int
		answer, log      string
	}{
		"credential":  {answerWith(401, "private"), retries, 502, 1, "provider_credential_refused", providerclient.ErrCredential.Error()},
		"quoted key":  {answerWith(403, "not sk-provider", "Set-Cookie", "private"), retries, 403, 1, "not REDACTED", ""},
		"redirect":    {answerWith(307, "", "Location", "/private"), retries, 502, 1, "provider_failed", noValidResponse + ": status 307"},
		"down":        {answerWith(500, "down"), retries, 500, 3, "down", ""},
		"long wait":   {answerWith(429, "", "Retry-After", "60"), retries, 429, 1, "Retry-After:[60]", ""},
		"certificate": {echo, func(c *aiservice.Config) { c.Authorities, c.Retries = nil, 2 }, 502, 1, "provider_failed", noValidResponse + ": tls"},
		"address":     {echo, func(c *aiservice.Config) { c.URL = "https://llm.example.com/v1" }, 502, 1, "provider_address_refused", "the Gateway does not allow the provider's address"},
		"silence":     {neverAnswers, func(c *aiservice.Config) { c.Timeout = 50 * time.Millisecond }, 504, 1, "timeout", request.ErrTimeout.Message + ": spec.timeout"},
		"format":      {answerWith(200, "private"), anthropicFormat, 502, 1, "provider_failed", noValidResponse + ": the provider's response"},
		"overloaded":  {answerWith(529, `{"error":{"message":"Full"}}`), anthropicFormat, 503, 1, `"message":"Full"`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, onlyProvider(t, c.provider, c.change))
			wantAnswer(t, b.startChat(t, providerQuestion), c.answer)
			if l := b.logged(t, c.status, c.log); l.Attempts != c.attempts {
				t.Errorf("%d attempts, want %d", l.Attempts, c.attempts)
			}
		})
	}
}

func TestProviderGetsARequestAgainAfterRetryAfter(t *testing.T) {
	t.Parallel()
	var first atomic.Pointer[time.Time]
	b := newProviderBed(t, onlyProvider(t, func(w http.ResponseWriter, r *http.Request) {
		isFirst := first.CompareAndSwap(nil, new(time.Now()))
		if isFirst || time.Since(*first.Load()) < time.Second {
			answerWith(429, "", "Retry-After", "1")(w, r)
			return
		}
		echo(w, r)
	}, func(c *aiservice.Config) { c.Retries = 1 }))
	wantAnswer(t, b.startChat(t, providerQuestion), `"content":"hi"`)
}

func TestProviderStreamsAreTranslatedAsTheyArrive(t *testing.T) {
	t.Parallel()
	b := newProviderBed(t, onlyProvider(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprintf(w, `data: {"type":"message_start","message":{"id":"%s %s"}}`+"\n\n", r.URL.Path, r.Header.Get("Anthropic-Version"))
		w.(http.Flusher).Flush()
		<-r.Context().Done()
		panic(http.ErrAbortHandler)
	}, anthropicFormat, func(c *aiservice.Config) { c.Timeout = 2 * shortTimeout }))
	stream := bufio.NewReader(b.startChat(t, providerQuestion).Body)
	if line, err := stream.ReadString('\n'); !strings.Contains(line, "chat.completion.chunk") || !strings.Contains(line, "/base/messages 2023-06-01") {
		t.Errorf("the first event is %q: %v", line, err)
	}
	if rest, err := io.ReadAll(stream); err != nil || !strings.Contains(string(rest), `data: {"error":{"code":"answer_cut"`) {
		t.Errorf("a stream that has stalled ends with %q and the error %v, want an error event", rest, err)
	}
	b.logged(t, http.StatusOK, "the response of the backend is incomplete: spec.timeout")
	wantAnswer(t, b.startChat(t, `{"n":2}`), "400 Bad", `"param":"n"`)
}
