package proxy

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func probePlugin(name string) settings.Plugin {
	return settings.Plugin{Name: name, RootID: "probe", Configuration: name, OnRequest: true, OnResponse: true, OnStreamChunk: true}
}

// addPlugin attaches a plugin to the first route.
func addPlugin(t *testing.T, s *ir.Snapshot, module []byte, p settings.Plugin) *ir.Snapshot {
	t.Helper()
	p.MaxMemory, p.MaxTime = cmp.Or(p.MaxMemory, 16<<20), cmp.Or(p.MaxTime, time.Minute)
	config, err := json.Marshal(p)
	if err != nil {
		t.Fatal(err)
	}
	s.Filters = append(s.Filters, ir.Filter{Name: settings.Filter, Policy: p.Name, Config: config, Secret: module})
	route := s.Tables[0].Hosts[0].Routes[0]
	route.Filters = append(route.Filters, ir.FilterRef{Name: settings.Filter, Policy: p.Name, Optional: p.FailOpen})
	return s
}

// pluginBackend echoes requests, except at a few paths.
func pluginBackend(t *testing.T) *ir.Snapshot {
	mux := http.NewServeMux()
	mux.HandleFunc("/", echo)
	mux.HandleFunc("/size", func(w http.ResponseWriter, r *http.Request) {
		n, _ := io.Copy(io.Discard, r.Body)
		fmt.Fprint(w, n)
	})
	mux.HandleFunc("/large", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", fmt.Sprint(2*maxBuffered))
		_, _ = w.Write(make([]byte, 2*maxBuffered))
	})
	mux.HandleFunc("/trailers", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Trailer", "X-Sum")
		fmt.Fprint(w, "text")
		w.Header().Set("X-Sum", "1")
	})
	mux.HandleFunc("/events", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprint(w, "data: 1\n\n")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})
	return snapshot(backend(t, mux))
}

// pluginCase has a part of "STATUS [X-SEEN] BODY TRAILERS", or of the client's error.
type pluginCase struct{ do, argument, value, path, body, want string }

func (tc pluginCase) check(t *testing.T, b *bed) {
	t.Helper()
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm"+cmp.Or(tc.path, "/v1?q"), strings.NewReader(tc.body))
	r.Header = http.Header{"X-Do": {tc.do}, "X-Argument": {tc.argument}, "X-Value": {tc.value}, "Connection": {"x-config"}}
	response, err := b.client(t).Do(r)
	got := fmt.Sprint(err)
	if err == nil {
		defer response.Body.Close()
		var text []byte
		if tc.path == "/events" {
			text, err = bufio.NewReader(response.Body).ReadBytes('\n')
		} else {
			text, err = io.ReadAll(response.Body)
		}
		got = fmt.Sprintf("%d %s %s %v", response.StatusCode, response.Header["X-Seen"], text, response.Trailer)
		if err != nil {
			got = err.Error()
		}
	}
	if !strings.Contains(got, tc.want) {
		t.Errorf("%s %s: got %.500q, want %.100q", tc.do, tc.argument, got, tc.want)
	}
}

func TestPluginABI(t *testing.T) {
	registry, module := prometheus.NewPedanticRegistry(), wasmtest.Module(t, "probe")
	b := newBed(t, addPlugin(t, pluginBackend(t), module, probePlugin("a")), func(o *Options) { o.Registry = registry })
	long := strings.Repeat("x", 100_000)
	for _, tc := range []pluginCase{
		{want: "200 [a200] POST llm /v1?q \n"},
		{want: "X-Config: a\r\n"},
		{do: "set", argument: ":path", value: "/a/../b?c", want: "POST llm /b?c "},
		{do: "set", argument: "host", value: "other", want: "POST other /v1"},
		// The host refuses these two values.
		{do: "set", argument: ":method", value: "GET / HTTP/1.1", want: "503 []"},
		{do: "set", argument: "x-do", value: "aCRLFX-Extra: b", want: "503 []"},
		{do: "set", argument: "content-length", value: "1", body: "abc", want: "?q abc\n"},
		{do: "remove", argument: "x-do", want: "X-Config: a\r\nX-Forwarded"},
		{do: "pairs", want: "X-Result: x-config pairs\r\n"},
		{do: "property", argument: "request.url_path", want: "X-Result: /v1\r\n"},
		{do: "property", argument: "source.address", want: "X-Result: 127.0.0.1:"},
		{do: "property", argument: "own", want: "X-Result: value\r\n"},
		{do: "count", want: "X-Result: 1\r\n"},
		{do: "count", want: "X-Result: 2\r\n"},
		{do: "call", want: "X-Result: 10\r\n"},
		{do: "delay", want: "X-Result: resumed\r\n"},
		{do: "status", want: "202 [a200]"},
		{do: "reply", want: "403 [reply] no"},
		{do: "reply-to-body", body: "abc", want: "403 [reply] no"},
		{do: "reply-to-response", want: "403 [reply] no"},
		{do: "close", want: "EOF"},
		{do: "wrap-request", body: long, want: "?q [" + long + "]\n"},
		{do: "wrap-whole", body: long, want: "[POST llm /v1?q " + long},
		{do: "wrap-whole", path: "/size", want: "200 [a200] [0] "},
		{do: "wrap-whole", path: "/large", want: "502 [] the response is too large"},
		{do: "wrap-parts", path: "/events", want: "[data: 1\n"},
		{path: "/size", body: strings.Repeat(long, 20), want: " 2000000 "},
		{path: "/trailers", want: "text map[X-Sum:[1] X-Trailers:[1]]"},
		{do: "pause", body: "abc", want: "503 [] a plugin on the route failed"},
		{do: "invalid-reply", want: "503 []"},
		{do: "trap", want: "503 []"},
		{do: "metrics", want: "200 "},
		{do: "metrics", want: "200 "},
	} {
		tc.check(t, b)
	}

	families, err := registry.Gather()
	got := ""
	for _, f := range families {
		if name, ok := strings.CutPrefix(f.GetName(), "gangway_proxy_wasm_"); ok {
			m := f.GetMetric()[0]
			got += fmt.Sprint(name, "=", m.GetCounter().GetValue()+m.GetGauge().GetValue()+m.GetSummary().GetSampleSum(), " ")
		}
	}
	if want := "events_total=4 failures_total=5 samples=8 value=3 "; got != want || err != nil {
		t.Errorf("the metrics are %s (%v), want %s", got, err, want)
	}

	// The plugin keeps its state, also if the control plane has lost the module.
	b.apply(t, addPlugin(t, pluginBackend(t), nil, probePlugin("a")))
	pluginCase{do: "count", want: "X-Result: 3\r\n"}.check(t, b)
	b.apply(t, addPlugin(t, snapshot(), module, probePlugin("a")))
	pluginCase{want: "503 [a503] the backend has no server"}.check(t, b)
	b.apply(t, addPlugin(t, snapshot(backend(t, websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) }))), module, probePlugin("a")))
	echoes(t, b.webSocket(t))
	b.apply(t, addPlugin(t, addPlugin(t, pluginBackend(t), module, probePlugin("a")), module, probePlugin("b")))
	pluginCase{want: "X-Config: a\r\nX-Config: b\r\n"}.check(t, b)
	pluginCase{want: "[b200 a200]"}.check(t, b)
}

func TestPluginSettings(t *testing.T) {
	module, lenient := wasmtest.Module(t, "probe"), probePlugin("a")
	lenient.FailOpen, lenient.OnStreamChunk = true, false
	for _, tc := range []struct {
		module []byte
		plugin settings.Plugin
		cases  []pluginCase
	}{
		{module, lenient, []pluginCase{
			{do: "trap", body: "abc", want: "200 [] POST llm /v1?q abc\n"},
			{do: "wrap-and-trap", path: "/size", want: "200 [] 0 "},
			{do: "wrap-parts", path: "/events", want: "200 [a200] data: 1\n"},
			{do: "reply", want: "403 "},
		}},
		{module, settings.Plugin{Name: "a", RootID: "probe", OnResponse: true}, []pluginCase{{do: "reply", want: "200 [200]"}}},
		{module, settings.Plugin{Name: "a", RootID: "header", OnRequest: true}, []pluginCase{{want: "X-Plugin: set"}}},
		{[]byte("text"), lenient, []pluginCase{{want: "200 []"}}},
		{[]byte("text"), probePlugin("a"), []pluginCase{{want: "503 []"}}},
		{nil, probePlugin("a"), []pluginCase{{want: "503 []"}}},
	} {
		b := newBed(t, addPlugin(t, pluginBackend(t), tc.module, tc.plugin))
		for _, c := range tc.cases {
			c.check(t, b)
		}
	}
}

func TestAChangedPluginHoldsNoRequest(t *testing.T) {
	// The plugin logs while it starts, so the log can hold it there.
	module, held := wasmtest.Module(t, "probe"), make(chan struct{})
	b := newBed(t, addPlugin(t, pluginBackend(t), module, probePlugin("a")), func(o *Options) {
		o.Log = funcr.New(func(_, line string) {
			if strings.Contains(line, "configured: slow") {
				<-held
			}
		}, funcr.Options{})
	})
	pluginCase{want: "[a200]"}.check(t, b)
	changed := probePlugin("a")
	for _, changed.Configuration = range []string{"slow", "slower"} {
		b.apply(t, addPlugin(t, pluginBackend(t), module, changed))
		pluginCase{want: "[a200]"}.check(t, b)
	}
	close(held)
	gangwaytesting.Eventually(t, "the last version serves", func(context.Context) error {
		r, _ := do(t, b.client(t), "GET http://llm.example.com/")
		return gangwaytesting.Equal(true, strings.Contains(fmt.Sprint(r.Header), "[slower200]"))
	})
	pluginCase{want: "[slower200]"}.check(t, b)
}

func TestPluginExample(t *testing.T) {
	p := settings.Plugin{Name: "a", Configuration: "\ufeffPRIVATE KEY \r\n\r\ngithub_pat_", OnRequest: true, MaxMemory: maxBuffered / 2}
	b := newBed(t, addPlugin(t, pluginBackend(t), wasmtest.Module(t, "deny-text"), p))
	for _, tc := range []pluginCase{
		{body: "PRIVATE KE", want: "200 "},
		{body: "a PRIVATE KEY", want: `400 [] {"error":`},
		{body: strings.Repeat("x", 15<<16-3) + "github_pat_", want: `"code":"denied_text"`},
	} {
		tc.check(t, b)
	}
}

func TestPluginsSeeCompressedPrompts(t *testing.T) {
	const compressed = "Content-Encoding: gzip"
	module, p := wasmtest.Module(t, "deny-text"), settings.Plugin{Name: "a", Configuration: "PRIVATE KEY", OnRequest: true}
	prompt := func(text string) string { return zip(`{"prompt":"` + strings.Repeat(text, 100) + `"}`) }
	for name, s := range map[string]*ir.Snapshot{
		"provider": onlyProvider(t, echo),
		"fallback": addProvider(t, snapshot(), echo),
		"limit":    addTokenPolicy(pluginBackend(t), tokenpolicy.Config{TokensPerHour: 1e9}),
		"usage":    addTokenPolicy(pluginBackend(t), keeping(t, "")),
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, addPlugin(t, s, module, p))
			b.expectChat(t, http.StatusBadRequest, prompt("PRIVATE KEY"), compressed)
			if _, got := b.expectChat(t, http.StatusOK, prompt("hello"), compressed); !strings.Contains(got, "hello") || strings.Contains(got, compressed) {
				t.Errorf("the server got %q", got)
			}
		})
	}
	// The body for another server stays as it is, and this plugin refuses it.
	newBed(t, addPlugin(t, pluginBackend(t), module, p)).expectChat(t, http.StatusUnsupportedMediaType, prompt("hello"), compressed)
}
