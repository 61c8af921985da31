package simulation

import (
	"context"
	"fmt"
	"math"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/proxy"
)

// This file simulates the OTLP endpoint of the audit log and its failures.

// never is later than any event of a run.
const never = time.Duration(math.MaxInt64 / 2)

// auditHost is one of the hosts that auditLogEndpoint can name. Each has its own credential.
type auditHost string

const originalHost, mistypedHost, newHost auditHost = "10.9.9.1:4318", "10.9.9.2:4318", "10.9.9.3:4318"

func (h auditHost) credential() string { return "Bearer key-of-" + string(h) }

func (h auditHost) destination() *auditlog.Destination {
	return &auditlog.Destination{ID: string(h), Endpoint: otlpsettings.Endpoint{URL: "http://" + string(h)}, Headers: http.Header{"Authorization": {h.credential()}}}
}

// endpointFailure is a way in which the audit log's endpoint fails. Its value completes the sentence "The endpoint
// ...".
type endpointFailure string

const (
	throttles           endpointFailure = "responds with status 429"
	throttlesWithDelay  endpointFailure = "responds with status 429 and Retry-After"
	isDown              endpointFailure = "responds with status 503"
	isDownWithDelay     endpointFailure = "responds with status 503 and Retry-After"
	failsAll            endpointFailure = "responds with status 500"
	failsRecords        endpointFailure = "responds with status 500, except to probes"
	deniesAccess        endpointFailure = "responds with status 401"
	lacksPath           endpointFailure = "responds with status 404"
	refusesConnections  endpointFailure = "refuses connections"
	isSilent            endpointFailure = "never responds"
	losesResponses      endpointFailure = "stores each batch, and then closes the connection"
	acceptsPartially    endpointFailure = "rejects half of each batch in a partial success"
	isFlaky             endpointFailure = "fails half of the exports in random ways"
	limitsSize          endpointFailure = "responds with status 413 to large exports"
	refusesPoisonRecord endpointFailure = "responds with status 400 to each export that contains a prompt of " + poisonClient
)

var endpointFailures = []endpointFailure{
	throttles, failsAll, refusesConnections, refusesPoisonRecord, isDownWithDelay, failsRecords, isSilent, acceptsPartially,
	deniesAccess, losesResponses, limitsSize, throttlesWithDelay, lacksPath, isFlaky, isDown,
}

const (
	// exportSizeLimit is above the size of an ordinary record, and below the size of the largest prompts.
	exportSizeLimit = 16 << 10
	poisonClient    = "poison"
)

type failureWindow struct {
	period
	failure endpointFailure
}

// auditEndpoint simulates the audit log's OTLP endpoint on all of its hosts. It records each export, and which proxy
// Pod sent it.
type auditEndpoint struct {
	*auditSettings
	order      *turnstile
	headersDir string
	// published is the host that the proxy Pods are currently configured to export to.
	published auditHost

	mu sync.Mutex
	// origin is the clock time at which the scenario began. It is zero while the first proxy Pods start.
	origin  time.Time
	pods    map[int]*exportingPod
	records map[string]*exportedRecord
	// wrongCredentials describes the exports that lacked the credential of their host.
	wrongCredentials []string
}

// exportingPod is the history of one proxy Pod's exports.
type exportingPod struct {
	started, stopped time.Duration
	exports          int
	// firstConfirmed is when the endpoint first confirmed an export, and lastFailed is when an export last failed.
	firstConfirmed, lastFailed time.Duration
	// lockouts are the periods from a probe that the endpoint rejects with a permanent error until the next export that
	// it confirms.
	lockouts []period
}

// exportedRecord is the export history of one request's audit record.
type exportedRecord struct {
	// stored contains each copy of the record that the endpoint has kept.
	stored []otlptest.Span
	// confirmed is when the endpoint first confirmed the record, and lastSent is when the record was last exported.
	confirmed, lastSent time.Duration
	// wasRefused is true if the record was in an export that failed in a way that OTLP does not retry.
	wasRefused bool
	// isUnacceptable is true if the endpoint rejected an export of only this record, because of its size or its
	// content.
	isUnacceptable bool
}

// reaction describes how the audit endpoint handles one export.
type reaction struct {
	// status is 0 if the endpoint sends no response.
	status     int
	retryAfter string
	// stored is the number of spans that the endpoint keeps, counted from the start of the export.
	stored       int
	hangs        bool
	blamesRecord bool
}

func newAuditEndpoint(t *testing.T, w *world) *auditEndpoint {
	e := &auditEndpoint{
		auditSettings: &w.auditSettings, order: w.order, headersDir: t.TempDir(), published: originalHost,
		pods: map[int]*exportingPod{}, records: map[string]*exportedRecord{},
	}
	if err := os.WriteFile(filepath.Join(e.headersDir, "Authorization"), []byte(originalHost.credential()), 0o600); err != nil {
		t.Fatal(err)
	}
	return e
}

// enableAuditLog configures a proxy Pod to export to the simulated audit endpoint. The Pod gets its own listener for
// each host, because a simulated connection does not show which Pod opened it.
func (w *world) enableAuditLog(t *testing.T, options *proxy.Options, pod int) {
	e, listeners := w.audit, map[auditHost]string{}
	e.locked(func() {
		e.pods[pod] = &exportingPod{started: e.now(), stopped: never, firstConfirmed: never}
	})
	for i, host := range []auditHost{originalHost, mistypedHost, newHost} {
		listeners[host] = fmt.Sprintf("10.9.%d.%d:4318", i, pod)
		listener := w.network.listen(listeners[host])
		server := &http.Server{ReadHeaderTimeout: time.Hour, Handler: http.HandlerFunc(func(response http.ResponseWriter, r *http.Request) {
			e.serve(response, r, host, pod)
		})}
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(func() { _ = server.Close() })
	}
	options.AuditLog = &auditlog.Settings{
		Endpoint: originalHost.destination().Endpoint, HeadersDir: e.headersDir, OnFailure: w.AuditOnFailure,
		BufferSize: int64(w.AuditBufferSize), MaxRecordSize: auditRecordSize, ExcludedModels: must(auditlog.ParseNames(w.AuditExcludes)),
	}
	options.TestHooks.DialAuditLog = func(ctx context.Context, _, address string) (net.Conn, error) {
		if !e.acceptsConnection(auditHost(address), pod) {
			return nil, syscall.ECONNREFUSED
		}
		return w.network.dial(ctx, listeners[auditHost(address)])
	}
}

func (e *auditEndpoint) locked(f func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	f()
}

// now returns the time since the scenario began. It reads the simulated clock, because world.now does not advance while
// the test waits for the proxies to recover.
func (e *auditEndpoint) now() time.Duration {
	if e.origin.IsZero() {
		return 0
	}
	return time.Since(e.origin)
}

// begin marks the current time as the start of the scenario. It does nothing if e is nil.
func (e *auditEndpoint) begin() {
	if e != nil {
		e.locked(func() { e.origin = time.Now() })
	}
}

// noteStop records that a proxy Pod has finished its shutdown. It does nothing if e is nil.
func (e *auditEndpoint) noteStop(pod int) {
	if e != nil {
		e.locked(func() { e.pods[pod].stopped = e.now() })
	}
}

// publish updates the published host, and reports whether the operator has changed auditLogEndpoint since the last
// call. It returns false if e is nil.
func (e *auditEndpoint) publish(now time.Duration) (hasChanged bool) {
	if e == nil {
		return false
	}
	previous := e.published
	e.published = e.AuditMove.hostAt(now)
	return e.published != previous
}

// filters returns the filter that configures the proxy Pods with the published endpoint. It returns nil if e is nil.
func (e *auditEndpoint) filters() []ir.Filter {
	if e == nil {
		return nil
	}
	return []ir.Filter{{Name: auditlog.Filter, Policy: "Gateway/" + gatewayName, Secret: e.published.destination().Encode()}}
}

// failureOf returns the current failure of a host, or "" if the host works.
func (e *auditEndpoint) failureOf(host auditHost) endpointFailure {
	now, move := e.now(), e.AuditMove
	switch {
	case host == mistypedHost:
		return move.ofMistypedHost
	case host == originalHost && move.ofOriginalHost != "" && now >= move.begins:
		return move.ofOriginalHost
	}
	for _, window := range e.AuditFailures {
		if window.contains(now) {
			return window.failure
		}
	}
	return ""
}

func (e *auditEndpoint) acceptsConnection(host auditHost, pod int) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.failureOf(host) != refusesConnections {
		return true
	}
	if host != mistypedHost {
		e.pods[pod].lastFailed = e.now()
	}
	return false
}

func (e *auditEndpoint) serve(w http.ResponseWriter, r *http.Request, host auditHost, pod int) {
	spans, err := otlptest.Read(r)
	// Some real endpoints reject empty exports, so the simulated endpoint always rejects them.
	if err != nil || len(spans) == 0 {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	var v reaction
	e.locked(func() {
		if got := r.Header.Values("Authorization"); !slices.Equal(got, []string{host.credential()}) {
			e.wrongCredentials = append(e.wrongCredentials, fmt.Sprintf("proxy Pod %d sends %q to %s at %v", pod, got, host, e.now()))
		}
		v = e.decide(host, pod, spans, r.ContentLength)
		if host != mistypedHost { // A mistyped host's responses must never excuse a violation.
			e.noteExport(e.pods[pod], spans, v)
		}
	})
	if v.hangs {
		<-r.Context().Done()
		e.locked(func() { e.pods[pod].lastFailed = e.now() })
	}
	if v.status == 0 {
		panic(http.ErrAbortHandler) // This closes the connection without a response.
	}
	if v.retryAfter != "" {
		w.Header().Set("Retry-After", v.retryAfter)
	}
	w.Header().Set("Content-Type", "application/x-protobuf")
	w.WriteHeader(v.status)
	if rejected := int64(len(spans) - v.stored); v.status == http.StatusOK && rejected > 0 {
		partial := &collectorpb.ExportTracePartialSuccess{RejectedSpans: rejected}
		_, _ = w.Write(must(proto.Marshal(&collectorpb.ExportTraceServiceResponse{PartialSuccess: partial})))
	}
}

var statusOfFailure = map[endpointFailure]int{
	throttles: http.StatusTooManyRequests, throttlesWithDelay: http.StatusTooManyRequests,
	isDown: http.StatusServiceUnavailable, isDownWithDelay: http.StatusServiceUnavailable,
	failsAll: http.StatusInternalServerError, deniesAccess: http.StatusUnauthorized, lacksPath: http.StatusNotFound,
}

func (e *auditEndpoint) decide(host auditHost, pod int, spans []otlptest.Span, size int64) reaction {
	failure, isProbe := e.failureOf(host), spans[0].IsProbe()
	e.pods[pod].exports++
	if failure == isFlaky {
		choices := []endpointFailure{isDown, failsAll, losesResponses, "", "", ""}
		failure = choices[e.order.positionOf("export", pod, e.pods[pod].exports)%uint64(len(choices))]
	}
	isPoison := func(s otlptest.Span) bool {
		return strings.Contains(s.Get("gen_ai.input.messages"), text(poisonClient, 0))
	}
	switch {
	case failure == throttlesWithDelay, failure == isDownWithDelay:
		return reaction{status: statusOfFailure[failure], retryAfter: strconv.Itoa(int(exportRetryAfter.Seconds()))}
	case statusOfFailure[failure] != 0:
		return reaction{status: statusOfFailure[failure]}
	case failure == refusesConnections: // The export reused a connection that was opened before the failure.
		return reaction{}
	case failure == isSilent:
		return reaction{hangs: true}
	case failure == failsRecords && !isProbe:
		return reaction{status: http.StatusInternalServerError}
	case failure == limitsSize && size > exportSizeLimit:
		return reaction{status: http.StatusRequestEntityTooLarge, blamesRecord: true}
	case slices.ContainsFunc(spans, isPoison): // A poison record is rejected even after the failure's period has ended.
		return reaction{status: http.StatusBadRequest, blamesRecord: true}
	case failure == losesResponses:
		return reaction{stored: len(spans)}
	case failure == acceptsPartially && !isProbe:
		return reaction{status: http.StatusOK, stored: len(spans) / 2}
	}
	return reaction{status: http.StatusOK, stored: len(spans)}
}

func (e *auditEndpoint) noteExport(p *exportingPod, spans []otlptest.Span, v reaction) {
	now := e.now()
	isConfirmed := v.status == http.StatusOK && v.stored == len(spans)
	isRefused := !isConfirmed && !slices.Contains([]int{0, http.StatusTooManyRequests, http.StatusServiceUnavailable}, v.status)
	isLockedOut := len(p.lockouts) > 0 && p.lockouts[len(p.lockouts)-1].Until == never
	switch {
	case isConfirmed && isLockedOut:
		p.lockouts[len(p.lockouts)-1].Until = now
	case isRefused && spans[0].IsProbe() && !isLockedOut:
		p.lockouts = append(p.lockouts, period{From: now, Until: never})
	}
	if isConfirmed {
		p.firstConfirmed = min(p.firstConfirmed, now)
	} else {
		p.lastFailed = now
	}
	for i, span := range spans {
		if span.Get("http.request.method") != http.MethodPost { // The span belongs to a probe, or to the fetch of a background response.
			continue
		}
		record := e.recordWithID(span.Get("gangway.request_id"))
		record.lastSent, record.wasRefused = now, record.wasRefused || isRefused
		record.isUnacceptable = record.isUnacceptable || v.blamesRecord && len(spans) == 1
		if i < v.stored {
			record.stored = append(record.stored, span)
		}
		if isConfirmed {
			record.confirmed = min(record.confirmed, now)
		}
	}
}

func (e *auditEndpoint) recordWithID(id string) *exportedRecord {
	if e.records[id] == nil {
		e.records[id] = &exportedRecord{confirmed: never}
	}
	return e.records[id]
}

// receipt records that an engine or a provider has received a request.
type receipt struct {
	backend string
	at      time.Duration
	// isEarly is true if the audit endpoint had not yet confirmed any export from the request's proxy Pod.
	isEarly bool
}

// noteReceipt records, for the audit checks, that a backend has received a request. It is called before the engine
// decides whether to serve the prompt, because a backend that rejects a prompt has still seen it.
func (w *world) noteReceipt(e *engine, r *request) {
	if w.audit == nil || r == nil {
		return
	}
	got := receipt{backend: e.backendName()}
	if e.isProvider {
		got.backend = r.deployment.providerBackend()
	}
	w.audit.locked(func() { got.isEarly = w.audit.pods[r.pod].firstConfirmed == never })
	w.locked(func() {
		got.at = w.now
		r.receipts = append(r.receipts, got)
	})
}
