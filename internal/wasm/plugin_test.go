package wasm

import (
	"bytes"
	"errors"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"weak"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"

	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

var probeConfig = settings.Plugin{Name: "ns/probe", RootID: "probe", Configuration: "text", MaxMemory: 16 << 20, MaxTime: time.Minute}

func loadProbe(t testing.TB, log logr.Logger) *Plugin {
	t.Helper()
	m, err := Compile(wasmtest.Module(t, "probe"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := m.Start(probeConfig, 0, log)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Retire)
	return p
}

type account int64

func (a *account) Resize(from, to int64) error {
	*a += account(to - from)
	return nil
}

func begin(p *Plugin, action, argument string) (*Stream, error) {
	r := httptest.NewRequest(http.MethodGet, "/", http.NoBody)
	r.Header = http.Header{"X-Do": {action}, "X-Argument": {argument}}
	s := p.NewStream(Exchange{Scheme: "http", Path: "/", Budget: new(account), Failed: func(err error) error { return err }})
	result := s.Request(r, true)
	return s, result
}

func TestCheck(t *testing.T) {
	probe := wasmtest.Module(t, "probe")
	renamed := func(from, to string) []byte { return bytes.ReplaceAll(probe, []byte(from), []byte(to)) }
	for _, tc := range []struct {
		module []byte
		config settings.Plugin
		kind   error
		text   string
	}{
		{[]byte("<html>"), probeConfig, ErrModule, "header of a WebAssembly module"},
		{probe[:len(probe)/2], probeConfig, ErrModule, "truncated"},
		{renamed("version_0_2_0", "version_0_1_0"), probeConfig, ErrModule, "neither proxy_abi_version_0_2_0"},
		{renamed("proxy_log", "open_file"), probeConfig, ErrModule, `imports "open_file"`},
		{renamed("proxy_close_stream", "proxy_get_property"), probeConfig, ErrModule, "does not match the ABI"},
		{probe, settings.Plugin{}, ErrMemory, "starts with 65536 bytes"},
		{probe, settings.Plugin{RootID: "other", MaxMemory: 1 << 20}, ErrStart, "root id: other"},
		{probe, settings.Plugin{RootID: "probe", Configuration: "call", MaxMemory: 1 << 20}, ErrConfig, "proxy_http_call was rejected: plugins cannot use the network"},
		{probe, settings.Plugin{RootID: "probe", Configuration: "metric", MaxMemory: 1 << 20}, ErrConfig, "proxy_increment_metric was rejected: the body or metric"},
		{wasmtest.Module(t, "deny-text"), settings.Plugin{MaxMemory: 1 << 20}, ErrConfig, "config is empty"},
	} {
		if err := Check(tc.module, tc.config); !errors.Is(err, tc.kind) || !strings.Contains(err.Error(), tc.text) {
			t.Errorf("got %v, want %q with %q", err, tc.kind, tc.text)
		}
	}
	if err := Check(probe, probeConfig); err != nil {
		t.Error(err)
	}
}

func TestFailureEndsOnlyItsRequest(t *testing.T) {
	p := loadProbe(t, logr.Discard())
	for action, want := range map[string]string{
		"trap": "unreachable", "allocate": "unreachable", "descend": "stack overflow", "loop": "more than 10ms", "branch": "more than 10ms",
	} {
		// Far more requests are open than there are instances.
		const each = 20
		var open []*Stream
		for range each * len(p.slots) {
			s, err := begin(p, "", "")
			if err != nil {
				t.Fatal(err)
			}
			open = append(open, s)
		}
		if strings.Contains(want, "10ms") {
			p.config.MaxTime = 10 * time.Millisecond
		}
		go runtime.GC() // It waits until the plugin can be preempted.
		failed, err := begin(p, action, "")
		if failed.Close(); !errors.Is(err, ErrFailed) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", action, err, want)
		}
		p.config.MaxTime = probeConfig.MaxTime
		lost := 0
		for _, s := range open {
			if s.Response(&http.Response{StatusCode: http.StatusOK, Header: http.Header{}}, true, true) != nil {
				lost++
			}
			s.Close()
		}
		if lost != 0 {
			t.Errorf("%s: %d of %d other requests failed", action, lost, len(open))
		}
	}
}

func TestOnlyTheHeadersThatAPluginAddsAreLimited(t *testing.T) {
	p := loadProbe(t, logr.Discard())
	half := strings.Repeat("x", maxHeadersSize/2)
	for name, tc := range map[string]struct {
		header http.Header
		want   error
	}{
		// These have 60,000 bytes in a request, which the data plane admits.
		"many fields": {http.Header{"X-Do": {"set"}, "X-Argument": {"b"}, "X-Value": {"c"}, "A": make([]string, 15_000)}, nil},
		"all are set": {http.Header{"X-Do": {"pairs"}, "A": {half, half}}, nil},
		"a long copy": {http.Header{"X-Do": {"set"}, "X-Argument": {"b"}, "X-Value": {half + half}}, ErrFailed},
	} {
		r := httptest.NewRequest(http.MethodGet, "/", http.NoBody)
		r.Header = tc.header
		s := p.NewStream(Exchange{Scheme: "http", Path: "/", Budget: new(account), Failed: func(err error) error { return err }})
		if err := s.Request(r, true); !errors.Is(err, tc.want) || err == nil && (r.Header["X-Config"] == nil || r.Header.Get("X-Do") == "") {
			t.Errorf("%s: got %v, want %v and the headers of the plugin", name, err, tc.want)
		}
		s.Close()
	}
}

func TestAModuleDoesNotKeepItsRetiredPlugins(t *testing.T) {
	m := loadProbe(t, logr.Discard()).module
	for _, requests := range []string{"none", "open", "late"} {
		p, err := m.Start(probeConfig, 0, logr.Discard())
		if err != nil {
			t.Fatal(err)
		}
		if requests == "late" {
			p.Retire()
		}
		if requests == "none" {
			p.Retire()
		} else {
			s, err := begin(p, "", "")
			if requests == "open" {
				p.Retire()
			}
			if err := errors.Join(err, s.Response(&http.Response{StatusCode: http.StatusOK, Header: http.Header{}}, true, true)); err != nil {
				t.Fatal(err)
			}
			s.Close()
		}
		kept := weak.Make(p)
		if runtime.GC(); kept.Value() != nil {
			t.Errorf("requests: %s; the plugin stays in memory", requests)
		}
	}
	runtime.KeepAlive(m)
}

func TestLog(t *testing.T) {
	var lines []string
	p := loadProbe(t, funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}))
	if _, err := begin(p, "log", "a\nb"); err != nil {
		t.Fatal(err)
	}
	if want := `"plugin"="ns/probe" "severity"="warn" "text"="a\nb"`; len(lines) != 1 || !strings.HasSuffix(lines[0], want) {
		t.Errorf("got %q, want %s", lines, want)
	}
}

func TestRefusedCallIsLoggedWithItsCause(t *testing.T) {
	var lines []string
	p := loadProbe(t, funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}))
	// The plugin handles the first refusals itself. The last failure has nothing to do with one.
	for _, action := range []string{"call", "call", "call", "call-or-trap", "call", "call", "trap"} {
		s, _ := begin(p, action, "")
		s.Close()
	}
	want := []string{
		`"function"="proxy_http_call" "cause"="plugins cannot use the network"`,
		`unreachable, after proxy_http_call was rejected: plugins cannot use the network"`,
		`unreachable"`,
	}
	if !slices.EqualFunc(lines, want, strings.Contains) {
		t.Errorf("got %q, want lines with %q", lines, want)
	}
}

// FuzzHostFunctions calls them as a plugin could: with any arguments, and any content in its memory.
func FuzzHostFunctions(f *testing.F) {
	functions := maps.Clone(proxyFunctions)
	maps.Copy(functions, wasiFunctions)
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(functions)), func(name string) bool { return name == "abort" || name == "proc_exit" })
	random := rand.NewChaCha8([32]byte{})
	pairs := (&headers{fields: []field{{":path", "/a"}, {"b", "c"}}}).serialize()
	for _, content := range [][]byte{pairs, pairs[:len(pairs)-2], []byte(":path\r\nhost"), bytes.Repeat([]byte{0xff}, 32), make([]byte, 32)} {
		calls := make([]byte, 9*5000)
		_, _ = random.Read(calls)
		f.Add(calls, content)
	}
	p := loadProbe(f, logr.Discard())
	f.Fuzz(func(t *testing.T, calls, content []byte) {
		s, err := begin(p, "", "")
		if err != nil {
			t.Fatal(err)
		}
		in, body := s.in, []byte("the body")
		in.slot.Lock()
		s.request.body.add(body)
		content = content[:min(len(content), 1024)]
		at := uint64(in.allocate(2048))
		for call := range slices.Chunk(calls[:len(calls)/9*9], 9) {
			in.module.Memory().Write(uint32(at), content)
			end := uint64(in.module.Memory().Size())
			values := []uint64{0, 0, 1, 2, 5, 7, 200, at, at, at + 5, uint64(len(content)), end - 3, end, 1 << 31, 1<<32 - 1, 1<<32 + at}
			var args []uint64
			for _, b := range call[1:] {
				args = append(args, values[int(b)%len(values)])
			}
			in.stream = s
			if !survives(t, func() { functions[names[int(call[0])%len(names)]].call(in, args) }) {
				break
			}
		}
		h := &s.request.headers
		if again, ok := parseHeaders(h.serialize()); !ok || !slices.Equal(again.fields, h.fields) {
			t.Errorf("the headers are not valid: %q", h.fields)
		}
		in.end(errors.New("its memory is overwritten"))
		in.slot.Unlock()
		s.Close()
		if used := *s.Budget.(*account); used != 0 || string(body) != "the body" {
			t.Errorf("%d bytes are still charged, and the original body is %q", used, body)
		}
	})
}

// survives reports whether a host function returns. It may end the instance, but not by a mistake of its own.
func survives(t *testing.T, call func()) bool {
	defer func() {
		if err, ok := recover().(runtime.Error); ok {
			t.Fatal(err)
		}
	}()
	call()
	return true
}
