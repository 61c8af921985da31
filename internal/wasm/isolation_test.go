package wasm

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"

	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// strict is compiled once, which takes seconds.
var strict *Module

// startStrict returns the plugin of strict.go with the default memory. Its requests share one instance.
func startStrict(t testing.TB, maxTime time.Duration) *Plugin {
	t.Helper()
	var err error
	if strict == nil {
		if strict, err = Compile(wasmtest.Module(t, "strict")); err != nil {
			t.Fatal(err)
		}
	}
	p, err := strict.Start(settings.Plugin{MaxMemory: 16 << 20, MemoryGrows: true, MaxTime: maxTime}, 256<<20, logr.Discard())
	if err != nil {
		t.Fatal(err)
	}
	p.slots = p.slots[:1]
	t.Cleanup(p.Retire)
	return p
}

// client has a response that goes on. The plugin needs its own memory to get each part right.
type client struct {
	*Stream
	name, sent string
	parts      int
	server     strings.Reader
	body       io.Reader
}

func newClient(t *testing.T, p *Plugin, name string) *client {
	t.Helper()
	s, err := begin(p, "", name)
	c := &client{Stream: s, name: name}
	r := &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, ContentLength: -1, Body: io.NopCloser(&c.server)}
	if err = errors.Join(err, s.Response(r, true, true)); err != nil {
		t.Fatal(err)
	}
	c.body = r.Body
	return c
}

func (c *client) receive(part string) error {
	c.server.Reset(part)
	c.parts++
	want, got := fmt.Sprint(c.name, " ", c.parts, " ", c.sent), make([]byte, len(part)+len(c.sent)+100)
	c.sent = part
	n, err := c.body.Read(got)
	if err == nil && string(got[:n]) != want {
		err = fmt.Errorf("got %.50q, want %.50q", got[:n], want)
	}
	return err
}

func TestOneRequestCutsNoOtherStream(t *testing.T) {
	// An empty text says that the request passes. The name of a host function says that the plugin did not panic.
	for action, want := range map[string]string{
		"http call": "", "grpc call": "", "grpc stream": "", "grpc send": "", "grpc cancel": "", "foreign": "", "find queue": "", "use queue": "",
		"done": "", "root context": "", "long metric": "", "many metrics": "", "much shared data": "", "panic at the end": "",

		"line break": "proxy_add_header_map_value: an argument is invalid", "long header": "proxy_add_header_map_value: the limit",
		"long property": "proxy_set_property: the limit",
		"absent body":   "proxy_set_buffer_bytes", "invalid reply": "proxy_send_local_response", "unknown metric": "proxy_increment_metric",
		"new queue": "proxy_register_shared_queue", "grpc status": "proxy_get_status", "tcp stream": "proxy_continue_stream",

		"panic": `after logging "panic: no\n`, "allocate": "out of memory", "loop": "it ran for more", "timer": "proxy_on_tick",
	} {
		t.Run(action, func(t *testing.T) {
			p := startStrict(t, time.Minute)
			c := newClient(t, p, "a")
			before := c.receive("before")
			if action == "loop" {
				p.config.MaxTime = 10 * time.Millisecond
			}
			s, err := begin(p, action, "")
			p.config.MaxTime = time.Minute
			if s.Close(); errors.Is(err, ErrFailed) != (want != "") || !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("the request got %v, want %q", err, want)
			}
			crashes := slices.Contains([]string{"panic", "panic at the end", "allocate", "loop", "timer"}, action)
			if s.in != c.in || c.in.restored != crashes {
				t.Errorf("the instance is shared: %t; the plugin has crashed: %t", s.in == c.in, c.in.restored)
			}
			if err := errors.Join(before, c.receive("after")); err != nil {
				t.Errorf("the other stream: %v", err)
			}
		})
	}
}

func TestStreamsOutliveAnySequenceOfFailures(t *testing.T) {
	p, random := startStrict(t, time.Minute), rand.New(rand.NewPCG(1, 2))
	var clients []*client
	var parts int64
	instances := map[*instance]bool{}
	for step := range 3000 {
		if len(clients) < 8 {
			c := newClient(t, p, strconv.Itoa(step))
			clients, instances[c.in] = append(clients, c), true
		}
		i := random.IntN(len(clients))
		switch c, chance := clients[i], random.IntN(100); chance {
		case 0:
			if err := c.receive("panic"); !errors.Is(err, ErrFailed) {
				t.Fatalf("step %d: got %v after a panic", step, err)
			}
			fallthrough
		case 1:
			c.Close()
			clients = slices.Delete(clients, i, i+1)
		default:
			// Long parts fill the journal, and make the plugin collect garbage.
			if err := c.receive(strconv.Itoa(step) + strings.Repeat("x", chance/90*50_000)); err != nil {
				t.Fatalf("step %d: %v", step, err)
			}
			parts++
		}
		running := 0
		for in := range instances {
			running += int(flag(in.err == nil))
		}
		if running > 2 {
			t.Fatalf("step %d: a slot has %d instances", step, running)
		}
	}
	if got := p.Metrics()[0].Value; got != parts || len(instances) < 3 {
		t.Errorf("the plugin has counted %d of %d parts, in %d instances", got, parts, len(instances))
	}
}

// chat returns a request of about this size, with messages of 1 KB.
func chat(size int) (body []byte, messages int) {
	message := `{"role":"user","content":"` + strings.Repeat(`Some text\n`, 90) + `"}`
	messages = size / (len(message) + 1)
	return []byte(`{"messages":[` + strings.Join(slices.Repeat([]string{message}, messages), ",") + `]}`), messages
}

func post(p *Plugin, body []byte) (*Stream, http.Header, error) {
	r := httptest.NewRequest(http.MethodPost, "/", http.NoBody)
	s := p.NewStream(Exchange{Path: "/", BodySize: int64(len(body)), Budget: new(account), Failed: func(err error) error { return err }})
	defer s.Close()
	err := s.Request(r, true)
	if err == nil {
		_, _, err = s.RequestBody(r, body)
	}
	return s, r.Header, err
}

func TestLimitsGrowWithTheBody(t *testing.T) {
	p := startStrict(t, time.Minute)
	c := newClient(t, p, "a")
	sizes := append(slices.Repeat([]int{largeBody}, 10), 4*largeBody, 32<<20)
	if testing.Short() {
		sizes[len(sizes)-1] = 8 << 20
	}
	for _, size := range sizes {
		body, messages := chat(size - 100)
		s, header, err := post(p, body)
		if err != nil || header.Get("X-Messages") != strconv.Itoa(messages) {
			t.Fatalf("%d bytes: got %v and %v", size, err, header)
		}
		if shared := s.in == c.in; shared != (size <= largeBody) {
			t.Errorf("%d bytes: the instance is that of other streams: %t", size, shared)
		}
	}
	if in := p.large.instance; in.memory.bytes != nil {
		t.Errorf("%d bytes stay after the last large body", len(in.memory.bytes))
	}

	p.config.MaxTime = 10 * time.Millisecond
	want := fmt.Sprintf("more than %dms", 10+20+2*(len(c.in.memory.bytes)>>20))
	if _, _, err := post(p, append([]byte("loop"), make([]byte, 19_996)...)); !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v for 20 KB, want %q", err, want)
	}

	fixed, err := strict.Start(settings.Plugin{MaxMemory: 16 << 20, MaxTime: time.Minute}, 256<<20, logr.Discard())
	if err != nil {
		t.Fatal(err)
	}
	body, _ := chat(16 << 20)
	if _, _, err := post(fixed, body); !errors.Is(err, ErrFailed) {
		t.Errorf("got %v with more than the memory that the user has set", err)
	}
}

func TestStreamsOutliveARequestThatAlmostFillsTheMemory(t *testing.T) {
	for name, send := range map[string]func(*Plugin) error{
		"the heap may double": func(p *Plugin) error {
			_, err := begin(p, "borrow", "")
			return err
		},
		"a collection is open": func(p *Plugin) error {
			_, _, err := post(p, []byte(`{"messages":[`+strings.Repeat("{},", 50_000)+`{}]}`))
			return err
		},
	} {
		p := startStrict(t, time.Minute)
		c := newClient(t, p, "a")
		if err := send(p); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for i := range 200 {
			if err := c.receive(strings.Repeat("x", 30_000)); err != nil {
				t.Errorf("%s: part %d of another stream: %v", name, i, err)
				break
			}
		}
	}
}

// BenchmarkDecode fails if the default limits do not suffice for a plugin in Go.
func BenchmarkDecode(b *testing.B) {
	for _, size := range []int{1 << 10, 64 << 10, largeBody - 100, 32 << 20} {
		b.Run(strconv.Itoa(size), func(b *testing.B) {
			p := startStrict(b, 10*time.Millisecond)
			body, _ := chat(size)
			b.SetBytes(int64(len(body)))
			for b.Loop() {
				if _, _, err := post(p, body); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
