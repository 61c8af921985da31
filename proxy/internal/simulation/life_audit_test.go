package simulation

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlp"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/internal/simulation/twin"
)

// This file adds the audit log to a life, and compares its records with what the clients sent and received.

const auditAddress = "10.9.9.9:4318"

type auditSettings struct {
	// HasAuditLog turns on the audit log. Its endpoint fails for the first AuditOutage.
	HasAuditLog bool
	AuditOutage time.Duration
}

func addAuditLog(s *setup, random *rand.Rand) {
	s.HasAuditLog, s.AuditOutage = true, pick(random, 0, 10*time.Second)
	s.before(fmt.Sprintf("Set auditLogEndpoint and auditLogOnFailure: Reject. The endpoint responds with status 503 for the first %v.", s.AuditOutage))
}

func (w *world) startAuditEndpoint(t *testing.T) {
	end := time.Now().Add(w.AuditOutage)
	server := &http.Server{ReadHeaderTimeout: time.Hour, Handler: http.HandlerFunc(func(response http.ResponseWriter, r *http.Request) {
		if time.Now().Before(end) {
			response.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		w.audit.ServeHTTP(response, r)
	})}
	listener := w.network.listen(auditAddress)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
}

func (w *world) enableAuditLog(options *proxy.Options) {
	// The buffer holds the largest burst of any trouble, so that the audit log rejects nothing.
	options.AuditLog = &auditlog.Settings{Endpoint: otlp.Endpoint{URL: "http://" + auditAddress}, OnFailure: auditlog.Reject, BufferSize: 1 << 30}
	twin.Of(options).DialAuditLog = func(ctx context.Context, _, address string) (net.Conn, error) { return w.network.dial(ctx, address) }
}

// awaitAuditRecords lets the simulated clock pass the delay of the last batch.
func (w *world) awaitAuditRecords() {
	if w.HasAuditLog {
		time.Sleep(time.Second)
		w.settled(func() { w.now += time.Second })
	}
}

func (j *judge) eachRequestHasOneAuditRecord() {
	if !j.world.HasAuditLog {
		return
	}
	records := map[string][]otlptest.Span{}
	for _, span := range j.world.audit.Spans() {
		if span.Get("http.request.method") == http.MethodPost { // Fetching a background response has a record of its own.
			records[span.Get("gangway.request_id")] = append(records[span.Get("gangway.request_id")], span)
		}
	}
	for r := range j.requests {
		own := records[strconv.Itoa(r.number)]
		// A request whose client left before the proxy read it has no line in the access log either.
		if want := len(j.world.log.lines[r.number]); len(own) != want {
			j.violate(violation{kind: "a request does not have one record", detail: fmt.Sprintf("%v has %d instead of %d", r, len(own), want)}, r)
		} else if want == 1 && (r.seenBy != nil || r.result.outcome == answered) {
			j.compareAuditRecord(r, own[0])
		}
	}
}

func (j *judge) compareAuditRecord(r *request, span otlptest.Span) {
	expect := func(holds bool, kind string) {
		if !holds {
			j.violate(violation{kind: kind, detail: fmt.Sprintf("%v %s with %d tokens, and has the record %.3000v", r, r.result.outcome, r.receivedTokens, span)}, r)
		}
	}
	input, output := span.Get("gen_ai.input.messages"), span.Get("gen_ai.output.messages")
	isTruncated := auditRecordIsTruncated.Applies(span.Get("gangway.audit.truncated") != "")
	const word = "why "
	expect(gjson.Valid(input) && (isTruncated || strings.Count(input, word) == strings.Count(string(r.body()), word)), "the record has another prompt")
	expect(span.Get("gen_ai.request.model") == r.way().name, "the record names another requested model")
	expect(!strings.Contains(span.String(), r.apiKey()), "the record contains the API key")

	// A client that leaves or loses its connection has not read everything that it was sent.
	tokens, hasReadAll := strings.Count(output, tokenText), r.result.outcome == answered || r.result.outcome == refused
	expect(isTruncated || tokens == r.receivedTokens || tokens > r.receivedTokens && !hasReadAll, "the record has another response")
	expect(r.result.outcome != refused || span.Get("error.type") != "", "the record of a failed request shows no error")
	if r.result.outcome == answered {
		name, backend := r.answerer()
		expect(span.Get("gangway.backend") == backend, "the record names another backend")
		expect(r.lastEngine().isProvider || span.Get("gen_ai.response.model") == name, "the record names another responding model")
	}
}
