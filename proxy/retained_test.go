package proxy

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"runtime"
	"strings"
	"testing"

	"go.opentelemetry.io/otel"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// The budget for bodies no longer counts a request whose answer has begun. So the data plane must keep none of its text.

const (
	// longText is the size of each text of a request. A data plane may keep half of one.
	longText = 256 << 10
	// shortText is as much as spans keep of a text, and is worth a prefix cache.
	shortText   = 300
	openStreams = 2
)

// These members of a body have LONG in the place of a long text.
const (
	longChat = `"messages":[{"role":"user","content":"LONG"}],"user":"LONG","cache_salt":"LONG","stop":["LONG"],` +
		`"tools":[{"type":"function","function":{"name":"LONG","parameters":{"type":"object"}}}]`
	longIDs = `"safety_identifier":"LONG","prompt_cache_key":"LONG","metadata":{"LONG":"LONG"},"request_id":"LONG","rid":"LONG",` +
		`"previous_response_id":"LONG","session_id":"LONG","stream_options":{"LONG":"LONG"},"instructions":"LONG","LONG":1`
	longAll = `"model":"LONG",` + longChat + "," + longIDs
)

// endlessEngine keeps nothing of a request, and never ends its answer.
func endlessEngine(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	switch {
	case r.Method != http.MethodPost:
		return
	case strings.HasSuffix(r.URL.Path, "/messages"):
		streaming("event: message_start\ndata: "+`{"type":"message_start","message":{}}`+"\n\n",
			"event: content_block_delta\ndata: "+`{"type":"content_block_delta","delta":{"type":"text_delta","text":"a"}}`+"\n\n")(w, r)
	default:
		streaming(tokenEvent)(w, r)
	}
	<-r.Context().Done()
}

func endlessModel(t *testing.T, changes ...func(*balancing.Settings)) *ir.Snapshot {
	s := queued(snapshot(backend(t, http.HandlerFunc(endlessEngine)), backend(t, http.HandlerFunc(endlessEngine))), changes...)
	s.Backends[0].Balancing.Type, s.Backends[0].Balancing.Queue.RequestsPerServer = balancing.PrefixAware, 100
	return storing(s)
}

func withLimitsOf(scope string, s *ir.Snapshot) *ir.Snapshot {
	limits := tokenpolicy.Config{Scope: scope, TokensPerHour: 1e12, RequestsPerMinute: 1e6, MaxOpenRequests: 100}
	return addTokenPolicy(s, limits, "alice")
}

func endlessPair(protocol string, prefill http.HandlerFunc) func(*testing.T) *ir.Snapshot {
	return func(t *testing.T) *ir.Snapshot {
		s := endlessModel(t)
		// The call to prefill outlives its client, and would keep the test waiting.
		at := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { prefill(w, r.WithContext(t.Context())) }))
		roles := &balancing.PrefillDecode{Protocol: protocol, Servers: []balancing.Server{{Role: balancing.Prefill, Address: hostPort(at)}}}
		for _, decode := range s.Endpoints[0].Addresses {
			roles.Servers = append(roles.Servers, balancing.Server{Role: balancing.Decode, Address: hostPort(decode)})
		}
		s.Backends[0].Balancing.PrefillDecode = roles
		return s
	}
}

func handingOver(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	_, _ = io.WriteString(w, `{"kv_transfer_params":{"remote_block_ids":[1]}}`)
}

func TestAStreamKeepsNoTextOfItsBody(t *testing.T) {
	const chat = "chat/completions"
	for name, tc := range map[string]struct {
		path, members string
		snapshot      func(*testing.T) *ir.Snapshot
	}{
		"limits for each user": {chat, longAll, func(t *testing.T) *ir.Snapshot { return withLimitsOf(tokenpolicy.ScopeUser, endlessModel(t)) }},
		"limits for each user of an older client": {chat, longChat, func(t *testing.T) *ir.Snapshot {
			return withLimitsOf(tokenpolicy.ScopeUser, endlessModel(t))
		}},
		"limits for each model of a Service": {chat, longAll, func(t *testing.T) *ir.Snapshot {
			return withLimitsOf(tokenpolicy.ScopeModel, snapshot(backend(t, http.HandlerFunc(endlessEngine))))
		}},
		"a model":           {chat, longAll, func(t *testing.T) *ir.Snapshot { return endlessModel(t) }},
		"a stored response": {"responses", longAll + `,"input":"LONG"`, func(t *testing.T) *ir.Snapshot { return endlessModel(t) }},
		"a list in parts": {"completions", `"model":"LONG","prompt":["LONG","LONG"],"suffix":"LONG"`, func(t *testing.T) *ir.Snapshot {
			s := endlessModel(t)
			s.Backends[0].Balancing.Type, s.Backends[0].Balancing.Queue.RequestsPerServer = balancing.LeastRequest, 1
			for range 3 * 2 * openStreams {
				s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, backend(t, http.HandlerFunc(endlessEngine)))
			}
			return s
		}},
		"an alias": {chat, `"model":"chat",` + longChat + "," + longIDs, func(t *testing.T) *ir.Snapshot {
			s := endlessModel(t)
			addAlias(s, "chat", "org/qwen", "llm")
			return s
		}},
		"the default of a host with models": {chat, longAll, func(t *testing.T) *ir.Snapshot {
			s := endlessModel(t)
			addModel(s, exactly("other"), "llm")
			return s
		}},
		"retries, a timeout, a mirror and a fallback": {chat, longAll, func(t *testing.T) *ir.Snapshot {
			s := endlessModel(t)
			route := firstRoute(s)
			route.Retry, route.RequestTimeout = &ir.Retry{Attempts: 1}, waitLimit
			route.Mirrors = []ir.Mirror{{Backend: "mirror", Numerator: 1, Denominator: 1}}
			s.Backends = append(s.Backends, ir.Backend{Name: "mirror", Protocol: ir.HTTP1})
			s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "mirror", Addresses: []ir.Endpoint{backend(t, http.HandlerFunc(handingOver))}})
			return addProvider(t, s, endlessEngine)
		}},
		"an endpoint picker": {chat, longAll, func(t *testing.T) *ir.Snapshot {
			return storing(withPicker((&testPicker{pick: anyServer}).start(t), false, backend(t, http.HandlerFunc(endlessEngine))))
		}},
		"a pair of vLLM":   {chat, longAll, endlessPair(balancing.VLLM, handingOver)},
		"a pair of SGLang": {chat, longAll, endlessPair(balancing.SGLang, endlessEngine)},
		"a provider":       {chat, longAll, func(t *testing.T) *ir.Snapshot { return onlyProvider(t, endlessEngine) }},
		"a translation":    {chat, `"model":"LONG",` + longChat, func(t *testing.T) *ir.Snapshot { return onlyProvider(t, endlessEngine, anthropicFormat) }},
	} {
		t.Run(name, func(t *testing.T) {
			recordSpans(t)
			b := newProviderBed(t, tc.snapshot(t), func(o *Options) { o.MaxBufferedBodySize, o.BodyBufferBudget = 32<<20, 256<<20 })
			open := func(size int) {
				for i := range openStreams {
					members := strings.ReplaceAll(tc.members, "LONG", fmt.Sprint(i)+strings.Repeat("x", size))
					text := strings.Replace(chatText(`{"stream":true,`+members+"}", asAlice), chat, tc.path, 1)
					awaitLine(t, bufio.NewReader(expectStatus(t, b.begin(t, "80", text), http.StatusOK).Body), "data:")
				}
				b.awaitFreeBudget(t)
			}
			expectToKeepNoMore(t, openStreams*longText/2, func() { open(shortText) }, func() { open(longText) })
		})
	}
}

// Spans wait for a collector, and the queue remembers clients, after the budget for headers has forgotten their request.
func TestNothingKeepsTheHeadersOfARequestThatHasEnded(t *testing.T) {
	// The span of any request takes about 4 KiB. That must be far below the limit, since it is not subtracted if the heap
	// shrinks for another reason while the short requests are sent.
	const requests, size = 100, 32 << 10
	recordSpans(t)
	s := withLimitsOf(tokenpolicy.ScopeUser, queued(countingSnapshot(t)))
	b := newBed(t, s, func(o *Options) { o.MaxHeaderSize = 8 * size })
	trustHops(t, b, s, 1)
	send := func(size int) {
		long := strings.Repeat("x", size)
		for i := range requests {
			text := chatText("{}", asAlice, "Traceparent: "+traceparent, "Tracestate: a=b"+strings.Repeat(",", size), "X-Request-Id: "+long,
				"User-Agent: "+long, "Session-Id: "+long, fmt.Sprintf("X-Forwarded-For: %s, 192.0.2.%d", long, i))
			c := b.begin(t, "80", strings.Replace(text, " HTTP/1.1", "?"+long+" HTTP/1.1", 1))
			expectStatus(t, c, http.StatusOK)
			_ = c.Close()
		}
	}
	expectToKeepNoMore(t, requests*size/2, func() { send(shortText) }, func() { send(size) })
}

// recordSpans keeps all spans of the data planes that a test starts.
func recordSpans(t *testing.T) {
	otel.SetTracerProvider(sdk.NewTracerProvider(sdk.WithSpanProcessor(tracetest.NewSpanRecorder())))
	t.Cleanup(func() { otel.SetTracerProvider(noop.NewTracerProvider()) })
}

// expectToKeepNoMore checks that long texts add at most some bytes more to the heap than short ones.
func expectToKeepNoMore(t *testing.T, limit int64, sendShort, sendLong func()) {
	t.Helper()
	sendLong() // The first requests also set up what all share, such as the buffers of a connection with HTTP/2.
	first := liveHeap()
	sendShort()
	second := liveHeap()
	sendLong()
	gangwaytesting.Eventually(t, "the long texts are gone", func(context.Context) error {
		if more := liveHeap() - second - max(0, second-first); more > limit {
			return fmt.Errorf("they keep %d KiB more than short ones; want at most %d", more>>10, limit>>10)
		}
		return nil
	})
}

func liveHeap() int64 {
	runtime.GC()
	runtime.GC() // Only this one empties the pools of buffers.
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
