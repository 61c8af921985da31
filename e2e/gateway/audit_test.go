package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// auditLatency is how long an export takes. A Pod that exited without waiting for its exports would lose them.
const auditLatency = 300 * time.Millisecond

// auditReceiver is an OTLP endpoint that requires a credential.
type auditReceiver struct {
	*httptest.Server
	credential string
	// isDown makes it ask for retries, and hasSeenOtherCredential says that it got one that is not its own.
	isDown, hasSeenOtherCredential atomic.Bool

	mu sync.Mutex
	// spans are keyed by their ID, because delivery is at least once.
	spans map[string]*tracepb.Span
	// delayed are the Pods whose exports wait until their drain has ended, and flushes counts those exports.
	delayed []corev1.Pod
	flushes int
}

// startAuditReceiver also creates a Secret with the name and the credential.
func startAuditReceiver(t *testing.T, ns, name string) *auditReceiver {
	t.Helper()
	// The address of a Service is one of this machine that Pods can reach.
	service := &corev1.Service{Namespace: ns, Name: name, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1}}}}
	create(t, service)
	socket, err := net.Listen("tcp", net.JoinHostPort(service.Spec.ClusterIP, "0"))
	if err != nil {
		t.Fatal(err)
	}
	r := &auditReceiver{credential: "Bearer token-of-" + name, spans: map[string]*tracepb.Span{}}
	create(t, &corev1.Secret{Namespace: ns, Name: name, StringData: map[string]string{"Authorization": r.credential}})
	r.Server = &httptest.Server{Listener: socket, Config: &http.Server{Handler: r, ReadHeaderTimeout: timeout}}
	r.Start()
	t.Cleanup(r.Close)
	return r
}

func (r *auditReceiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	switch {
	case request.Header.Get("Authorization") != r.credential:
		r.hasSeenOtherCredential.Store(true)
		w.WriteHeader(http.StatusUnauthorized)
		return
	case request.URL.Path != "/v1/traces":
		w.WriteHeader(http.StatusNotFound)
		return
	case r.isDown.Load():
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	var export collectorpb.ExportTraceServiceRequest
	if body, err := io.ReadAll(request.Body); err != nil || proto.Unmarshal(body, &export) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	address, isDelayed := r.delayedSender(&export)
	if isDelayed && gangwaytesting.Await(request.Context(), timeout, func(ctx context.Context) error { return checkDrained(ctx, address) }) != nil {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	select {
	case <-time.After(auditLatency):
	case <-request.Context().Done():
		return // The Pod did not wait for the response, so these records do not count.
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if isDelayed {
		r.flushes++
	}
	for _, resource := range export.GetResourceSpans() {
		for _, scope := range resource.GetScopeSpans() {
			for _, span := range scope.GetSpans() {
				r.spans[string(span.GetSpanId())] = span
			}
		}
	}
}

// checkDrained returns nil once a proxy Pod is shutting down and has closed its last client connection.
func checkDrained(ctx context.Context, address string) error {
	c, admin := clientFor(address), urlOf("http", address, ir.AdminPort)
	defer c.CloseIdleConnections()
	ready, readyErr := modelserver.Request(ctx, c, http.MethodGet, admin+"/readyz", "")
	metrics, err := modelserver.Request(ctx, c, http.MethodGet, admin+"/metrics", "")
	if ready.Code == http.StatusOK || !strings.Contains(string(metrics.Body), "\ngangway_proxy_client_connections 0\n") {
		return errors.Join(errors.New("the Pod is still serving"), readyErr, err)
	}
	return readyErr
}

// delayUntilDrained makes the records of some Pods depend on their final flush.
func (r *auditReceiver) delayUntilDrained(pods []corev1.Pod) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.delayed = pods
}

// delayedSender identifies a Pod by its name, because its replacement can get the same address.
func (r *auditReceiver) delayedSender(export *collectorpb.ExportTraceServiceRequest) (address string, isDelayed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, pod := range r.delayed {
		for _, spans := range export.GetResourceSpans() {
			if hasAttribute(spans.GetResource().GetAttributes(), "k8s.pod.name", pod.Name) {
				return pod.Status.PodIP, true
			}
		}
	}
	return "", false
}

func hasAttribute(attributes []*commonpb.KeyValue, key, text string) bool {
	return slices.ContainsFunc(attributes, func(a *commonpb.KeyValue) bool {
		return a.GetKey() == key && strings.Contains(a.GetValue().GetStringValue(), text)
	})
}

func (r *auditReceiver) hasReceivedFlush() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.flushes > 0
}

// count returns the number of records that contain a text in both the prompt and the response.
func (r *auditReceiver) count(text string) (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, span := range r.spans {
		if hasAttribute(span.GetAttributes(), "gen_ai.input.messages", text) && hasAttribute(span.GetAttributes(), "gen_ai.output.messages", text) {
			n++
		}
	}
	return n
}

// awaitAuditCondition waits for a part of "STATUS REASON: MESSAGE", and returns all of it.
func awaitAuditCondition(t *testing.T, g *gatewayv1.Gateway, want string) (got string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the audit log condition", func(ctx context.Context) error {
		current := &gatewayv1.Gateway{}
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(g), current); err != nil {
			return err
		}
		if c := meta.FindStatusCondition(current.Status.Conditions, conditions.AuditLogReady); c != nil {
			got = fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
		}
		if !strings.Contains(got, want) {
			return fmt.Errorf("got %q, want %q", got, want)
		}
		return nil
	})
	return got
}

func TestAuditLogOfAGatewayClass(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns := namespace(t, nil)
	receiver := startAuditReceiver(t, ns, "collector")
	s, g := slowModelServing(t, ns, refTo(hostOf(ns, "llm"))), makeGateway(ns, listener(nil))
	g.Spec.GatewayClassName = classWith(t, ns, map[string]string{
		"auditLogEndpoint": receiver.URL, "auditLogSecret": "collector", "preStop": "3s", "drainTimeout": "10s",
	})
	create(t, g, s.Object)
	address, c := s.waitReady(t), httpClient(g, nil)
	awaitTwoDataPlanes(t, ns)
	waitServed(t, c, address, "llm")
	const recording = "True Recording: All proxy Pods record requests in the audit log."
	awaitAuditCondition(t, g, recording)

	stop := modelserver.StartLoad(t.Context(), c, address, "llm")
	defer stop()
	deployment := &appsv1.Deployment{Namespace: ns, Name: names.DataPlane(g.Name, ns)}
	awaitRollout(t, deployment)
	generation := deployment.Generation
	parameters := &corev1.ConfigMap{Namespace: controlPlane.Namespace, Name: ns}
	edit(t, parameters, func(c *corev1.ConfigMap) { c.Data["auditLogOnFailure"] = "Block" })
	if got := awaitAuditCondition(t, g, `data[auditLogOnFailure]: Invalid value: "Block": must be Drop`); !strings.HasPrefix(got, recording) {
		t.Errorf("with an invalid parameter, the condition is %q", got)
	}
	awaitRollout(t, deployment)
	if deployment.Generation != generation {
		t.Errorf("an invalid parameter has changed the Deployment from generation %d to %d", generation, deployment.Generation)
	}
	edit(t, parameters, func(c *corev1.ConfigMap) { delete(c.Data, "auditLogOnFailure") })

	var oldPods corev1.PodList
	if err := k8s.List(t.Context(), &oldPods, client.InNamespace(ns), client.HasLabels{names.LabelGatewayClass}); err != nil {
		t.Fatal(err)
	}
	receiver.delayUntilDrained(oldPods.Items)
	restart(t, deployment)
	load := stop()
	t.Logf("%d requests, %d failed", load.Sent, len(load.Failed))
	if len(load.Failed) > 0 || load.Sent < 10 || load.Sent >= modelserver.MaxLoadRequests {
		t.Fatalf("%d of %d requests failed, among them %q; want none of 10 to %d", len(load.Failed), load.Sent, load.Failed[:min(3, len(load.Failed))], modelserver.MaxLoadRequests)
	}
	if !receiver.hasReceivedFlush() {
		t.Fatal("no Pod exported records after its drain")
	}
	gangwaytesting.Eventually(t, "each request has one record", func(context.Context) error {
		return gangwaytesting.Equal(load.Sent, receiver.count("one two three"))
	})
	awaitAuditCondition(t, g, recording)

	receiver.Close()
	response, err := modelserver.Request(t.Context(), c, http.MethodPost, address+"/v1/chat/completions", modelserver.ChatBody("llm", "hello", false))
	if err != nil || response.Code != http.StatusOK {
		t.Fatalf("without the endpoint, a request got status %d: %v", response.Code, err)
	}
	t.Log(awaitAuditCondition(t, g, "False Unreachable: Exports from proxy Pod"))
}

func TestAuditLogWithRejectSurvivesMistakesAndMoves(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns := namespace(t, nil)
	first, second := startAuditReceiver(t, ns, "first"), startAuditReceiver(t, ns, "second")
	s, g := slowModelServing(t, ns, refTo(hostOf(ns, "llm"))), makeGateway(ns, listener(nil))
	g.Spec.GatewayClassName = classWith(t, ns, map[string]string{
		"auditLogEndpoint": first.URL, "auditLogSecret": "first", "auditLogOnFailure": "Reject", "preStop": "3s", "drainTimeout": "3s",
	})
	create(t, g, s.Object)
	address, c := s.waitReady(t), httpClient(g, nil)
	awaitTwoDataPlanes(t, ns)
	waitServed(t, c, address, "llm")
	deployment := &appsv1.Deployment{Namespace: ns, Name: names.DataPlane(g.Name, ns)}
	awaitText(t, "audit-log.json", func(context.Context) string { return kubectl(t, "-n", ns, "describe", "secret", deployment.Name) })
	setParameters := func(data map[string]string) {
		edit(t, &corev1.ConfigMap{Namespace: controlPlane.Namespace, Name: ns}, func(c *corev1.ConfigMap) { maps.Copy(c.Data, data) })
	}
	stop := modelserver.StartLoad(t.Context(), c, address, "llm")
	defer stop()

	// Even new Pods keep recording after a typo in the path and the loss of the Secret.
	setParameters(map[string]string{"auditLogEndpoint": first.URL + "/v1/trace"})
	awaitAuditCondition(t, g, "False NewSettingsFail")
	kubectl(t, "-n", ns, "delete", "secret", "first")
	awaitAuditCondition(t, g, "the new settings fail (InvalidSecret)")
	restart(t, deployment)

	// The records that wait during an outage follow to the next endpoint.
	first.isDown.Store(true)
	awaitAuditCondition(t, g, "the endpoint asks for retries")
	setParameters(map[string]string{"auditLogEndpoint": second.URL, "auditLogSecret": "second"})
	awaitText(t, second.URL, func(context.Context) string { return kubectl(t, "-n", ns, "describe", "deployment", deployment.Name) })
	load := stop()
	if len(load.Failed) > 0 || load.Sent < 10 || load.Sent >= modelserver.MaxLoadRequests {
		t.Fatalf("%d of %d requests failed, among them %q; want none of 10 to %d", len(load.Failed), load.Sent, load.Failed[:min(3, len(load.Failed))], modelserver.MaxLoadRequests)
	}
	awaitRollout(t, deployment)
	awaitAuditCondition(t, g, "True Recording")
	if got := first.count("one two three") + second.count("one two three"); got != load.Sent || second.hasSeenOtherCredential.Load() {
		t.Errorf("%d requests have %d records; the new endpoint has seen the old credential: %t", load.Sent, got, second.hasSeenOtherCredential.Load())
	}

	// A restart during an outage is not blocked, and the status shows what it has cost.
	second.isDown.Store(true)
	response, err := modelserver.Request(t.Context(), c, http.MethodPost, address+"/v1/chat/completions", modelserver.ChatBody("llm", "hello", false))
	if err != nil || response.Code != http.StatusOK {
		t.Fatalf("during the outage, a request got status %d: %v", response.Code, err)
	}
	restart(t, deployment)
	second.isDown.Store(false)
	t.Log(awaitAuditCondition(t, g, "False RecordsLost"))
}
