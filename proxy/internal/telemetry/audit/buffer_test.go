package audit

import (
	"errors"
	"fmt"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// fill returns the number of requests that were served before the first rejection.
func (b *bed) fill(owner fairshare.Owner) (served int) {
	for b.requestTo(owner, 10<<10) {
		served++
	}
	return served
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
			if time.Since(start) != 0 || b.buffer.size() > b.buffer.limit() {
				t.Errorf("%s: requests waited for %v, and the buffer holds %d bytes", action, time.Since(start), b.buffer.size())
			}
			kept := b.buffer.served.records
			if isDrop := action == auditlog.Drop; kept < 10 || isDrop != (served == requests) || isDrop == (served == kept) || b.State().Rejecting == isDrop {
				t.Errorf("%s: %d requests were served, %d records were kept, and the state is %+v", action, served, kept, b.State())
			}
			b.heal()
			pass(time.Minute)
			b.want(strings.TrimSuffix(fmt.Sprintf("exported %d, dropped %d", kept, served-kept), ", dropped 0"), auditlog.State{Dropping: served > kept})
			if !b.request(100 << 10) {
				t.Errorf("%s: the next request was rejected", action)
			}
		})
	}
}

func TestOneTeamCannotUseUpTheBuffer(t *testing.T) {
	withBed(t, rejecting, func(t *testing.T, b *bed) {
		b.isDown.Store(true)
		first, sibling := b.fill(research), b.fill(fairshare.Owner{Namespace: research.Namespace, Model: "research/chat"})
		for i := range 20 {
			b.fill(fairshare.Owner{Namespace: research.Namespace, Model: fmt.Sprint("research/", i)})
		}
		second, third := b.fill(fairshare.Owner{Namespace: "support", Model: "support/chat"}), b.fill(fairshare.Owner{Namespace: "sales", Model: "sales/chat"})
		if first < 8000 || sibling < 500 || second < 500 || third < 50 {
			t.Errorf("the first team's models got %d and %d requests, and the other teams %d and %d", first, sibling, second, third)
		}
		if b.Begin(&chat, Prompt{}).Check(t.Context(), research) == nil {
			t.Error("a request to the first team would wait in a queue only to be rejected")
		}
		b.heal()
	})
}

func TestOnlyRequestsThatReachNoBackendLoseTheirContent(t *testing.T) {
	const size = 250 << 10
	withBed(t, rejecting, func(t *testing.T, b *bed) {
		var queued []*Record
		for range 1000 {
			queued = append(queued, b.Begin(&chat, promptOf(size)))
		}
		if b.buffer.size() != 0 {
			t.Errorf("queued requests hold %d bytes", b.buffer.size())
		}
		b.isDown.Store(true)
		for _, r := range queued {
			r.ReleaseBody(research)
			r.End(&Facts{})
		}
		if !b.request(size + 1) {
			t.Error("the requests that timed out in the queue keep another from being served")
		}
		b.heal()
		pass(time.Minute)
		b.want("exported 1001", auditlog.State{})
		kinds := map[string]int{}
		for _, span := range b.Spans() {
			kinds[fmt.Sprint(promptSize(span), " ", span.Get("gangway.audit.truncated"))]++
		}
		if len(kinds) != 3 || kinds[fmt.Sprint(size, " ")] < 10 || kinds["0 true"] < 900 || kinds[fmt.Sprint(size+1, " ")] != 1 {
			t.Errorf("the records by prompt size and truncation are %v", kinds)
		}
	})
}

func TestUnservedRequestsCannotFillTheBuffer(t *testing.T) {
	withBed(t, auditlog.Settings{OnFailure: auditlog.Reject, BufferSize: 1 << 20}, func(t *testing.T, b *bed) {
		b.isDown.Store(true)
		for range 5000 {
			b.Begin(&chat, Prompt{}).End(&Facts{})
		}
		if used := b.buffer.size(); used > b.buffer.limit()/16 || !b.request(100<<10) || b.State().Dropping || testutil.ToFloat64(b.metrics.skipped) == 0 {
			t.Errorf("they hold %d bytes, and the state is %+v", used, b.State())
		}
	})
}

func TestRejectEndsAResponseThatCannotBeRecorded(t *testing.T) {
	withBed(t, auditlog.Settings{OnFailure: auditlog.Reject, BufferSize: 4 << 20}, func(t *testing.T, b *bed) {
		b.isDown.Store(true)
		r, _ := b.begin(research, 50<<10)
		b.fill(research)
		r.WriteHeader(http.StatusOK, http.Header{"Content-Type": {"text/event-stream"}})
		event, sent := []byte(`data: {"choices":[{"delta":{"content":"`+strings.Repeat("word ", 100)+`"}}]}`+"\n\n"), 0
		var err error
		for ; sent < 100_000; sent += 100 {
			if err = r.Write(event); err != nil {
				break
			}
		}
		r.End(&Facts{})
		b.heal()
		pass(time.Minute)
		span := b.Spans()[len(b.Spans())-1]
		if words := strings.Count(span.Get("gen_ai.output.messages"), "word"); !errors.Is(err, ErrUnavailable) || words < sent || promptSize(span) != 50<<10 {
			t.Errorf("%d words were sent before the error %v, and the record has %d, with a prompt of %d bytes", sent, err, words, promptSize(span))
		}
	})
}

func TestOpenStreamsStayWithinTheBuffer(t *testing.T) {
	const streams, bufferSize = 1000, 64 << 20
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	withBed(t, auditlog.Settings{BufferSize: bufferSize}, func(t *testing.T, b *bed) {
		before := heap()
		var open []*Record
		for range streams {
			r, err := b.begin(research, 4<<10)
			if err != nil {
				t.Fatalf("stream %d: %v", len(open), err)
			}
			r.WriteHeader(http.StatusOK, http.Header{"Content-Type": {"text/event-stream"}})
			open = append(open, r)
		}
		event := []byte(`data: {"choices":[{"delta":{"content":"` + strings.Repeat("word ", 2000) + `"}}]}` + "\n\n")
		for range 8 { // Together, the responses are larger than the buffer.
			for _, r := range open {
				if err := r.Write(event); err != nil {
					t.Fatal(err)
				}
			}
		}
		if held := heap() - before; held > bufferSize {
			t.Errorf("the streams hold %d bytes", held)
		}
		for _, r := range open {
			if r.End(&Facts{}); b.buffer.size() > b.buffer.limit() {
				t.Fatalf("the buffer holds %d bytes", b.buffer.size())
			}
		}
		pass(time.Minute)
		b.want("exported 1000", auditlog.State{})
		for _, span := range b.Spans() {
			if words := strings.Count(span.Get("gen_ai.output.messages"), "word"); words < 4000 || promptSize(span) != 4<<10 || words < 16000 && span.Get("gangway.audit.truncated") != "true" {
				t.Fatalf("a record has %d words, and truncated is %q", words, span.Get("gangway.audit.truncated"))
			}
		}
	})
}

func TestTheLargestRecordFitsItsLimit(t *testing.T) {
	withBed(t, auditlog.Settings{MaxRecordSize: auditlog.MinRecordSize}, func(t *testing.T, b *bed) {
		long := strings.Repeat("\x00\x00\x00\xff", 100_000)
		r, _ := b.begin(research, len(long))
		r.WriteHeader(http.StatusOK, http.Header{"Content-Type": {"text/event-stream"}})
		_ = r.Write(fmt.Appendf(nil, "data: {\"id\":\"%s\",\"choices\":[{\"text\":\"%[1]s\"}]}\n\ndata: {\"error\":\"%[1]s\"}\n\n", long))
		facts := &Facts{RequestedModel: long, RespondingModel: long, Policy: long, User: long, Issuer: long, Subject: long, TraceID: long}
		for _, text := range []*string{
			&facts.Result.Method, &facts.Result.Scheme, &facts.Result.Host, &facts.Result.Path, &facts.Result.Client, &facts.Result.UserAgent,
			&facts.Result.RequestID, &facts.Result.Route, &facts.Result.Backend, &facts.Result.APIClient, &facts.Result.ErrorType,
		} {
			*text = long
		}
		facts.Backends = slices.Repeat([]string{strings.Repeat("b", 300)}, 100)
		r.End(facts)
		if size := b.buffer.size(); size > auditlog.MinRecordSize-batchEnvelope {
			t.Errorf("the record has %d bytes", size)
		}
		pass(time.Second)
		b.want("exported 1", auditlog.State{})
		span := b.Spans()[0]
		if text := fmt.Sprint(span.GetName(), span.GetStatus(), span.GetAttributes()); strings.Contains(text, "\x00") || strings.Contains(text, `\x00`) || strings.Contains(text, `u0000`) {
			t.Errorf("the record contains NUL: %v", span)
		}
	})
}
