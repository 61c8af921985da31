package audit

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlp"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
)

var chat = inference.Of(http.MethodPost, "/v1/chat/completions")

// bed is a Log and its endpoint on an in-memory network.
type bed struct {
	*Log
	otlptest.Receiver
	t         *testing.T
	maxExport int64
	// trouble replaces the Receiver while it is set.
	trouble atomic.Pointer[http.HandlerFunc]
	isDown  atomic.Bool

	mu sync.Mutex
	// offered has the IDs of the spans that were sent to the trouble.
	offered []string
	logged  string
}

type pipeListener struct {
	conns  chan net.Conn
	closed chan struct{}
}

func (l *pipeListener) dial() net.Conn {
	client, server := net.Pipe()
	l.conns <- server
	return client
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Close() error {
	close(l.closed)
	return nil
}

func (*pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

func withBed(t *testing.T, s auditlog.Settings, test func(*testing.T, *bed)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		b := &bed{t: t}
		defer b.start(s)()
		test(t, b)
	})
}

// start returns after the first probe.
func (b *bed) start(s auditlog.Settings) (stop func()) {
	listener := &pipeListener{conns: make(chan net.Conn), closed: make(chan struct{})}
	server := &http.Server{Handler: http.HandlerFunc(b.serve), ReadHeaderTimeout: time.Hour}
	go func() { _ = server.Serve(listener) }()
	s.Endpoint = otlp.Endpoint{URL: "http://collector.test/v1/traces"}
	b.maxExport = s.WithDefaults().MaxRecordSize
	logger := funcr.New(func(_, line string) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.logged += line + "\n"
	}, funcr.Options{})
	b.Log = New(s, logger, nil, func(context.Context, string, string) (net.Conn, error) {
		if b.isDown.Load() {
			return nil, errors.New("connection refused")
		}
		return listener.dial(), nil
	})
	synctest.Wait()
	return func() {
		b.Close()
		_ = server.Close()
	}
}

func (b *bed) serve(w http.ResponseWriter, r *http.Request) {
	if r.ContentLength > b.maxExport {
		b.t.Errorf("an export has %d bytes", r.ContentLength)
	}
	if b.isDown.Load() {
		panic(http.ErrAbortHandler)
	}
	trouble := b.trouble.Load()
	if trouble == nil {
		b.ServeHTTP(w, r)
		return
	}
	spans, _ := otlptest.Read(r)
	b.mu.Lock()
	for _, span := range spans {
		b.offered = append(b.offered, string(span.SpanId))
	}
	b.mu.Unlock()
	r.Header.Set("Spans", fmt.Sprint(len(spans)))
	(*trouble)(w, r)
}

func (b *bed) fail(h http.HandlerFunc) { b.trouble.Store(&h) }

func (b *bed) heal() {
	b.trouble.Store(nil)
	b.isDown.Store(false)
}

func respond(status int, header ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for i := 0; i < len(header); i += 2 {
			w.Header().Set(header[i], header[i+1])
		}
		w.WriteHeader(status)
		_, _ = w.Write([]byte("the endpoint quotes a prompt"))
	}
}

func (b *bed) begin(promptSize int) (*Record, error) {
	return b.Begin(&chat, "m", genai.ReadUnparsed([]byte(strings.Repeat("a", promptSize)), b.ContentLimit()))
}

// request returns whether the request was served.
func (b *bed) request(promptSize int) bool {
	r, err := b.begin(promptSize)
	if err != nil {
		b.AddUnserved(&chat, &Facts{})
		return false
	}
	r.End(&Facts{})
	return true
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (b *bed) want(counts string, state auditlog.State) {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	m := b.metrics
	got := fmt.Sprintf("exported %v, dropped %v, refused %v, unsent %v",
		testutil.ToFloat64(m.exported), testutil.ToFloat64(m.dropped), testutil.ToFloat64(m.refused), testutil.ToFloat64(m.unsent))
	if state.Enabled = true; got != counts || b.State() != state {
		b.t.Errorf("got %s with %+v, want %s with %+v\n%s", got, b.State(), counts, state, b.logged)
	}
	if strings.Contains(b.logged, "quotes a prompt") {
		b.t.Errorf("the log repeats the endpoint's message: %s", b.logged)
	}
}

func TestRecordsWaitThroughAnOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		trouble http.HandlerFunc
		failure auditlog.Failure
	}{
		"down":   {nil, auditlog.Unreachable},
		"silent": {func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, auditlog.Unreachable},
		"429":    {respond(429), auditlog.Overloaded}, "502": {respond(502), auditlog.Overloaded},
		"503": {respond(503), auditlog.Overloaded}, "504": {respond(504), auditlog.Overloaded},
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, auditlog.Settings{OnFailure: auditlog.Reject}, func(t *testing.T, b *bed) {
				b.fail(tc.trouble)
				b.isDown.Store(tc.trouble == nil)
				for range 10 {
					b.request(200 << 10)
				}
				pass(time.Minute)
				b.want("exported 0, dropped 0, refused 0, unsent 0", auditlog.State{Failure: tc.failure})
				b.heal()
				pass(exportTimeout + 2*maxBackoff)
				b.want("exported 10, dropped 0, refused 0, unsent 0", auditlog.State{})
				delivered := map[string]bool{}
				for _, span := range b.Spans() {
					delivered[string(span.SpanId)] = true
				}
				for _, id := range b.offered {
					if !delivered[id] {
						t.Fatal("a span changed its ID between attempts")
					}
				}
				if len(delivered) != 10 || b.buffer.size() != 0 {
					t.Errorf("%d spans arrived, and the buffer holds %d bytes", len(delivered), b.buffer.size())
				}
			})
		})
	}
}

func TestRetryAfterIsHonored(t *testing.T) {
	// The clock of a bubble starts at this midnight.
	for _, header := range []string{"60", "Sat, 01 Jan 2000 00:01:00 GMT"} {
		withBed(t, auditlog.Settings{}, func(_ *testing.T, b *bed) {
			b.fail(respond(http.StatusTooManyRequests, "Retry-After", header))
			b.request(1)
			pass(time.Second)
			b.heal()
			pass(58 * time.Second)
			b.want("exported 0, dropped 0, refused 0, unsent 0", auditlog.State{Failure: auditlog.Overloaded})
			pass(2 * time.Second)
			b.want("exported 1, dropped 0, refused 0, unsent 0", auditlog.State{})
		})
	}
}

func TestAFullBuffer(t *testing.T) {
	const requests = 100
	for _, action := range []auditlog.OnFailure{auditlog.Drop, auditlog.Reject} {
		withBed(t, auditlog.Settings{OnFailure: action, BufferSize: 4 << 20}, func(t *testing.T, b *bed) {
			b.isDown.Store(true)
			start, served := time.Now(), 0
			for range requests {
				if b.request(100 << 10) {
					served++
				}
			}
			if time.Since(start) != 0 || b.buffer.size() > b.buffer.limit {
				t.Errorf("%s: requests waited for %v, and the buffer holds %d bytes", action, time.Since(start), b.buffer.size())
			}
			kept := b.buffer.records - (requests - served)
			if isDrop := action == auditlog.Drop; kept < 10 || isDrop != (served == requests) || b.State().Rejecting == isDrop {
				t.Errorf("%s: %d requests were served, %d records were kept, and the state is %+v", action, served, kept, b.State())
			}
			b.heal()
			pass(time.Minute)
			b.want(fmt.Sprintf("exported %d, dropped %d, refused 0, unsent 0", kept+requests-served, served-kept), auditlog.State{Dropping: served > kept})
			if action == auditlog.Reject && served != kept || !b.request(100<<10) {
				t.Errorf("%s: %d of %d served requests have a record, or the next request was rejected", action, kept, served)
			}
		})
	}
}

func TestAnExpiredCredentialCostsOneBatch(t *testing.T) {
	for _, action := range []auditlog.OnFailure{auditlog.Drop, auditlog.Reject} {
		withBed(t, auditlog.Settings{OnFailure: action}, func(t *testing.T, b *bed) {
			open, _ := b.begin(1)
			b.fail(respond(http.StatusUnauthorized))
			b.request(1)
			pass(time.Second)
			open.End(&Facts{})
			if served := b.request(1); served != (action == auditlog.Drop) {
				t.Errorf("%s: served is %t", action, served)
			}
			pass(time.Minute)
			b.want("exported 0, dropped 0, refused 1, unsent 0", auditlog.State{Failure: auditlog.Unauthorized, Dropping: true, Rejecting: action == auditlog.Reject})
			b.heal()
			pass(lossMemory)
			b.want("exported 2, dropped 0, refused 1, unsent 0", auditlog.State{})
			if len(b.offered) != 1 {
				t.Errorf("%d spans were sent with the expired credential", len(b.offered))
			}
		})
	}
}

func TestARefusedBatchIsNotRetried(t *testing.T) {
	for name, trouble := range map[string]http.HandlerFunc{
		"400": respond(400), "404": respond(404), "500": respond(500), "a login page": respond(200, "Content-Type", "text/html"),
		"a redirect": respond(http.StatusTemporaryRedirect, "Location", "http://collector.test/elsewhere"),
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, auditlog.Settings{OnFailure: auditlog.Reject}, func(t *testing.T, b *bed) {
				b.fail(trouble)
				b.request(1)
				pass(time.Minute)
				b.want("exported 0, dropped 0, refused 1, unsent 0", auditlog.State{Failure: auditlog.Refused, Dropping: true, Rejecting: true})
				b.heal()
				pass(maxBackoff)
				if !b.request(1) || len(b.offered) != 1 {
					t.Errorf("the record was sent %d times, or the log has not recovered", len(b.offered))
				}
			})
		})
	}
}

func TestABacklogSurvivesAnEndpointThatRefusesEverything(t *testing.T) {
	for _, status := range []int{http.StatusInternalServerError, http.StatusNotFound, http.StatusUnauthorized} {
		withBed(t, auditlog.Settings{OnFailure: auditlog.Reject}, func(_ *testing.T, b *bed) {
			b.fail(respond(http.StatusServiceUnavailable))
			for range 60 {
				b.request(1)
			}
			pass(time.Minute)
			b.fail(respond(status))
			pass(3 * trialInterval)
			b.heal()
			pass(2 * maxBackoff)
			b.want("exported 60, dropped 0, refused 0, unsent 0", auditlog.State{})
		})
	}
}

func TestAnEndpointThatRefusesOnlyProbesGetsRecords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &bed{t: t}
		b.fail(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Spans") == "0" {
				w.WriteHeader(http.StatusBadRequest)
			}
		})
		defer b.start(auditlog.Settings{})()
		b.request(1)
		b.request(1)
		pass(maxBackoff)
		b.want("exported 2, dropped 0, refused 0, unsent 0", auditlog.State{})
	})
}

func TestAnEndpointThatAcceptsOnlyProbesDoesNotCountAsWorking(t *testing.T) {
	withBed(t, auditlog.Settings{OnFailure: auditlog.Reject}, func(t *testing.T, b *bed) {
		b.fail(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Spans") != "0" {
				w.WriteHeader(http.StatusBadRequest)
			}
		})
		served := 0
		for range 20 {
			if b.request(1) {
				served++
			}
			pass(time.Minute)
		}
		b.heal()
		b.request(1)
		if pass(time.Second); served != 2 || !b.request(1) {
			t.Errorf("%d requests were served without a record, or the log has not recovered", served)
		}
	})
}

func TestAPartialSuccessIsCountedAndNotRetried(t *testing.T) {
	for contentType, body := range map[string]string{
		"application/x-protobuf": "\x0a\x02\x08\x02", "application/json": `{"partialSuccess":{"rejectedSpans":"2","errorMessage":"it quotes a prompt"}}`,
	} {
		withBed(t, auditlog.Settings{OnFailure: auditlog.Reject}, func(t *testing.T, b *bed) {
			b.fail(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", contentType)
				_, _ = w.Write([]byte(body))
			})
			for range 5 {
				b.request(1)
			}
			pass(time.Minute)
			b.want("exported 3, dropped 0, refused 2, unsent 0", auditlog.State{Dropping: true})
			if len(b.offered) != 5 {
				t.Errorf("%d spans were sent", len(b.offered))
			}
		})
	}
}

func TestTheSecretIsReadForEachExport(t *testing.T) {
	dir := t.TempDir()
	write := func(value string) {
		if err := os.WriteFile(filepath.Join(dir, "authorization"), []byte(value), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(filepath.Join(dir, "..data"), 0o700); err != nil {
		t.Fatal(err)
	}
	withBed(t, auditlog.Settings{HeadersDir: dir}, func(t *testing.T, b *bed) {
		b.fail(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "Basic new" {
				w.WriteHeader(http.StatusUnauthorized)
			}
		})
		b.want("exported 0, dropped 0, refused 0, unsent 0", auditlog.State{Failure: auditlog.InvalidSecret})
		b.request(1)
		for _, step := range []struct {
			value   string
			failure auditlog.Failure
		}{{"Basic two\nlines", auditlog.InvalidSecret}, {"Basic old", auditlog.Unauthorized}} {
			write(step.value)
			pass(time.Minute)
			b.want("exported 0, dropped 0, refused 0, unsent 0", auditlog.State{Failure: step.failure})
		}
		write("\ufeffBasic new\r\n")
		pass(time.Minute)
		b.want("exported 1, dropped 0, refused 0, unsent 0", auditlog.State{})
		if strings.Contains(b.logged, "Basic") {
			t.Errorf("the log has a credential: %s", b.logged)
		}
	})
}

func TestUnservedRequestsCannotFillTheBuffer(t *testing.T) {
	withBed(t, auditlog.Settings{OnFailure: auditlog.Reject, BufferSize: 1 << 20}, func(t *testing.T, b *bed) {
		b.isDown.Store(true)
		for range 5000 {
			b.AddUnserved(&chat, &Facts{})
		}
		if used := b.buffer.size(); used > b.buffer.limit/16 || !b.request(100<<10) || b.State().Dropping || testutil.ToFloat64(b.metrics.skipped) == 0 {
			t.Errorf("they hold %d bytes, and the state is %+v", used, b.State())
		}
	})
}

func TestCloseFlushes(t *testing.T) {
	withBed(t, auditlog.Settings{}, func(_ *testing.T, b *bed) {
		b.isDown.Store(true)
		for range 30 {
			b.request(500 << 10)
		}
		pass(time.Minute)
		late, _ := b.begin(1)
		time.AfterFunc(time.Second, func() {
			b.heal()
			late.End(&Facts{})
		})
		b.Close()
		b.want("exported 31, dropped 0, refused 0, unsent 0", auditlog.State{})
	})
}

func TestCloseCountsUnsentRecordsAndWaitsOnlyForThem(t *testing.T) {
	for _, records := range []int{0, 3} {
		withBed(t, auditlog.Settings{}, func(t *testing.T, b *bed) {
			b.fail(respond(http.StatusUnauthorized))
			b.request(1)
			pass(time.Second)
			b.fail(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
			for range records {
				b.request(1)
			}
			pass(2 * maxBackoff)
			start := time.Now()
			b.Close()
			b.want(fmt.Sprint("exported 0, dropped 0, refused 1, unsent ", records), auditlog.State{Failure: auditlog.Unauthorized, Dropping: true})
			if took := time.Since(start); took != time.Duration(min(records, 1))*flushTimeout || strings.Contains(b.logged, `"records"=3`) != (records > 0) {
				t.Errorf("with %d records, Close took %v and logged %s", records, took, b.logged)
			}
		})
	}
}

func TestOpenStreamsStayWithinTheBuffer(t *testing.T) {
	const streams, bufferSize = 1000, 64 << 20
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	withBed(t, auditlog.Settings{OnFailure: auditlog.Reject, BufferSize: bufferSize}, func(t *testing.T, b *bed) {
		before := heap()
		var open []*Record
		for range streams {
			r, err := b.begin(4 << 10)
			if err != nil {
				t.Fatalf("stream %d: %v", len(open), err)
			}
			r.WriteHeader(http.StatusOK, http.Header{"Content-Type": {"text/event-stream"}})
			open = append(open, r)
		}
		event := []byte(`data: {"choices":[{"delta":{"content":"` + strings.Repeat("word ", 2000) + `"}}]}` + "\n\n")
		for range 8 { // Together, the responses are larger than the buffer.
			for _, r := range open {
				r.Write(event)
			}
		}
		if held := heap() - before; held > bufferSize {
			t.Errorf("the streams hold %d bytes", held)
		}
		for _, r := range open {
			if r.End(&Facts{}); b.buffer.size() > b.buffer.limit {
				t.Fatalf("the buffer holds %d bytes", b.buffer.size())
			}
		}
		pass(time.Minute)
		b.want("exported 1000, dropped 0, refused 0, unsent 0", auditlog.State{})
		for _, span := range b.Spans() {
			if words := strings.Count(span.Get("gen_ai.output.messages"), "word"); words < 4000 || words < 16000 && span.Get("gangway.audit.truncated") != "true" {
				t.Fatalf("a record has %d words, and truncated is %q", words, span.Get("gangway.audit.truncated"))
			}
		}
	})
}

func TestTheLargestRecordFitsItsLimit(t *testing.T) {
	withBed(t, auditlog.Settings{MaxRecordSize: auditlog.MinRecordSize}, func(t *testing.T, b *bed) {
		long := strings.Repeat("a\xff", 100_000)
		r, _ := b.begin(len(long))
		r.WriteHeader(http.StatusOK, http.Header{"Content-Type": {"text/event-stream"}})
		r.Write(fmt.Appendf(nil, "data: {\"id\":\"%s\",\"choices\":[{\"text\":\"%[1]s\"}]}\n\ndata: {\"error\":\"%[1]s\"}\n\n", long))
		facts := &Facts{RequestedModel: long, RespondingModel: long, Policy: long, User: long, Issuer: long, Subject: long, TraceID: long}
		for _, text := range []*string{
			&facts.Result.Method, &facts.Result.Scheme, &facts.Result.Host, &facts.Result.Path, &facts.Result.Client, &facts.Result.UserAgent,
			&facts.Result.RequestID, &facts.Result.Route, &facts.Result.Backend, &facts.Result.APIClient, &facts.Result.ErrorType,
		} {
			*text = long
		}
		r.End(facts)
		if size := b.buffer.size(); size > auditlog.MinRecordSize-batchEnvelope {
			t.Errorf("the record has %d bytes", size)
		}
		pass(time.Second)
		b.want("exported 1, dropped 0, refused 0, unsent 0", auditlog.State{})
	})
}
