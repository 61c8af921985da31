package status_test

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

var recording = auditlog.State{Enabled: true}

// auditBed has a Gateway whose parameters ask for an audit log, and its Ready Pod pod-0, which has not reported yet.
type auditBed struct {
	*bed
	g *gatewayv1.Gateway
}

func newAuditBed(t *testing.T) auditBed {
	b := auditBed{bed: newBed(t)}
	b.g = b.gateway()
	b.dataPlane()
	b.setDataPlaneReady(corev1.ConditionTrue)
	b.publishWithEndpoint("https://collector.example")
	return b
}

func (b auditBed) publishWithEndpoint(url string) {
	r := b.read()
	r.Parameters = map[types.NamespacedName]map[string]string{client.ObjectKeyFromObject(b.g): {auditlog.EndpointParameter: url}}
	b.translate(r)
}

// addPod creates a running Pod. A finalizer keeps it terminating after its deletion.
func (b auditBed) addPod(name string, ready corev1.ConditionStatus) *corev1.Pod {
	labels := map[string]string{gatewayv1.GatewayNameLabelKey: "llm", names.LabelManagedBy: names.ManagedByGangway}
	pod := &corev1.Pod{
		Namespace: b.ns, Name: name, Labels: labels, Finalizers: []string{"example.com/test"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy", Image: "proxy"}}},
	}
	b.create(pod)
	b.change(pod, func() {
		pod.Status.Phase, pod.Status.Conditions = corev1.PodRunning, []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
	})
	return pod
}

func (b auditBed) removePod(pod *corev1.Pod) {
	b.Helper()
	b.get(pod)
	pod.Finalizers = nil
	if err := errors.Join(b.client.Update(b.Context(), pod), client.IgnoreNotFound(b.client.Delete(b.Context(), pod))); err != nil {
		b.Fatal(err)
	}
}

func (b auditBed) report(pod string, state auditlog.State) {
	b.nodes.Report(discovery.Report{Node: b.ns + "/llm/" + pod, Version: "1", Load: demand.Stored{CanReport: true, ByModel: demand.Report{}, AuditLog: state}})
}

// expectAudit waits for a part of "STATUS REASON: MESSAGE", and checks that the manual lists the reason with that status.
func (b auditBed) expectAudit(want string) {
	b.Helper()
	b.expect(b.g, func() []metav1.Condition { return b.g.Status.Conditions }, conditions.AuditLogReady, want)
	page, err := os.ReadFile("../../docs/status.md")
	c := meta.FindStatusCondition(b.g.Status.Conditions, conditions.AuditLogReady)
	if row := "| `" + c.Reason + "` | `" + string(c.Status) + "` |"; !strings.Contains(string(page), row) {
		b.Errorf("docs/status.md has no row %s (%v)", row, err)
	}
}

func (b auditBed) expectNoAudit() {
	b.Helper()
	gangwaytesting.Eventually(b, "the condition is removed", func(context.Context) error {
		b.get(b.g)
		return gangwaytesting.Equal(nil, meta.FindStatusCondition(b.g.Status.Conditions, conditions.AuditLogReady))
	})
}

func TestAuditLogIsReadyOnlyWhenAllPodsRecord(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	b.expectAudit("Unknown Pending: Waiting for a report from proxy Pod pod-0.")
	b.report("pod-0", recording)
	b.expectAudit("True Recording")

	old := b.addPod("old", corev1.ConditionTrue)
	b.expectAudit("Unknown Pending: Waiting for a report from proxy Pod old.")
	b.report("old", auditlog.State{})
	b.expectAudit("False NotRecording: Requests to proxy Pod old are not recorded. Wait for the rolling update, and check that the new Pods start.")

	// A terminating Pod still serves open connections.
	if err := b.client.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	b.addPod("starting", corev1.ConditionFalse)
	b.writer.SetInfrastructure(b.g, "replicas: Invalid value", true)
	b.expectAudit("False NotRecording: Requests to proxy Pod old are not recorded. " +
		"Changes to the parameters are not in effect, because the proxy Pods could not be updated: replicas: Invalid value")
	b.writer.SetInfrastructure(b.g, "", false)

	// Neither the Lease of the deleted Pod nor the Pod that is starting counts.
	b.removePod(old)
	b.expectAudit("True Recording")
}

func TestAuditLogConditionDescribesEachProblem(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	for _, step := range []struct {
		state auditlog.State
		want  string
	}{
		{auditlog.State{Failure: auditlog.Unreachable}, "False Unreachable: Exports from proxy Pod pod-0 are failing: the endpoint is not responding"},
		{auditlog.State{Failure: auditlog.Overloaded}, "False Overloaded"},
		{auditlog.State{Failure: auditlog.Refused}, "False Refused"},
		{auditlog.State{Failure: auditlog.CertificateError}, "False CertificateError: Exports from proxy Pod pod-0 are failing: the endpoint's TLS certificate"},
		{auditlog.State{Failure: auditlog.ProxyFailed}, "False ProxyFailed"},
		{auditlog.State{Starting: true}, "Unknown Pending: Waiting for the first export from proxy Pod pod-0."},
		{auditlog.State{Failure: auditlog.RecordsRefused}, "False RecordsRefused"},
		{auditlog.State{Stripping: true}, "False ContentRefused"},
		{auditlog.State{SwitchFailure: auditlog.Refused}, "False NewSettingsFail: The previous endpoint and credentials stay in use on proxy Pod pod-0, " +
			"because the new settings fail (Refused): the endpoint refuses"},
		{auditlog.State{Failure: auditlog.InvalidSecret}, "False InvalidSecret"},
		{auditlog.State{Failure: "a reason of a later release"}, "False ExportFailed"},
		{auditlog.State{Rejecting: true}, "False RejectingRequests: Requests to proxy Pod pod-0 get status 503"},
		{auditlog.State{Dropping: true}, "False RecordsLost: Records were lost in the last five minutes on proxy Pod pod-0. If"},
		{auditlog.State{Failure: auditlog.Unauthorized, Rejecting: true, Dropping: true}, "False Unauthorized: " +
			"Exports from proxy Pod pod-0 are failing: the endpoint does not accept the credentials; check the headers in the Secret that auditLogSecret names. " +
			"The proxy's log contains the error. Requests to proxy Pod pod-0 get status 503, because they cannot be recorded and auditLogOnFailure is Reject. " +
			"Records were lost in the last five minutes on proxy Pod pod-0."},
	} {
		step.state.Enabled = true
		b.report("pod-0", step.state)
		b.expectAudit(step.want)
	}
	written := b.g.ResourceVersion
	b.publishWithEndpoint("https://collector.example")
	gangwaytesting.Consistently(t, time.Second, "the status is at rest", func(context.Context) error {
		b.get(b.g)
		return gangwaytesting.Equal(written, b.g.ResourceVersion)
	})
}

func TestAuditLogConditionEndsWithTheLastPodThatRecords(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	b.addPod("new", corev1.ConditionTrue)
	b.report("pod-0", recording)
	b.report("new", auditlog.State{})
	b.publishWithEndpoint("")
	b.expectAudit("False NotRecording: Requests to proxy Pod new are not recorded. The parameters no longer set auditLogEndpoint.")
	b.report("pod-0", auditlog.State{})
	b.expectNoAudit()
}

func TestAuditLogIsNotReadyWhilePodsHaveOtherRules(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	publish := func(target auditlog.Target) {
		r := b.read()
		encoded, _ := json.Marshal(target)
		r.Parameters = map[types.NamespacedName]map[string]string{client.ObjectKeyFromObject(b.g): {auditlog.EndpointParameter: target.Endpoint, auditlog.TargetParameter: string(encoded)}}
		b.translate(r)
	}
	publish(auditlog.TargetOf(map[string]string{auditlog.EndpointParameter: "https://a", auditlog.ExcludeModelsParameter: "b/*,a/chat"}))
	excluded, _ := auditlog.ParseNames("a/chat b/*")
	b.report("pod-0", auditlog.State{Enabled: true, Rules: (&auditlog.Settings{OnFailure: auditlog.Drop, ExcludedModels: excluded}).RulesID()})
	b.expectAudit("True Recording")
	publish(auditlog.TargetOf(map[string]string{auditlog.EndpointParameter: "https://a"}))
	b.expectAudit("False NotRecording: The previous exclusions and auditLogOnFailure still apply on proxy Pod pod-0")

	publish(auditlog.Target{IsMistyped: true})
	b.report("pod-0", auditlog.State{})
	b.expectAudit("False NotRecording: Requests to proxy Pod pod-0 are not recorded.")
}

func TestAuditLogConditionMentionsASmallerBuffer(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	pod := b.addPod("small", corev1.ConditionTrue)
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, auditlog.ReducedSizeAnnotation, "The buffer is 128Mi instead of 1Gi.")
	if err := b.client.Update(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	b.report("pod-0", recording)
	b.report("small", recording)
	b.expectAudit("True Recording: All proxy Pods record requests in the audit log. The buffer is 128Mi instead of 1Gi.")
}

func TestALossOutlivesItsPod(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	failing := auditlog.State{Enabled: true, Process: "1", Holding: true, Failure: auditlog.Unreachable}
	b.report("pod-0", recording)

	account := &corev1.ServiceAccount{
		Namespace: b.ns, Name: names.DataPlane(b.g.Name, string(b.g.Spec.GatewayClassName)),
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(b.g, schema.GroupVersion(gatewayv1.GroupVersion).WithKind("Gateway"))},
	}
	b.create(account)
	flushed := b.addPod("flushed", corev1.ConditionTrue)
	b.report("flushed", failing)
	b.expectAudit("False Unreachable")
	b.report("flushed", auditlog.State{Enabled: true, Process: "1", Stripping: true})
	b.expectAudit("False ContentRefused")
	b.removePod(flushed)
	b.expectAudit("True Recording")
	if c := meta.FindStatusCondition(b.g.Status.Conditions, conditions.AuditRecordsLost); c != nil {
		t.Errorf("a Pod that has exported everything counts as a loss: %v", c)
	}

	killed := b.addPod("killed", corev1.ConditionTrue)
	b.report("killed", failing)
	b.expectAudit("False Unreachable")
	if b.get(account); !strings.Contains(account.Annotations["gangway.dev/audit-record-holders"], "killed") {
		t.Errorf("the next leader would find only %v", account.Annotations)
	}
	b.removePod(killed)
	b.expectAudit("False RecordsLost")
	loss := func() []metav1.Condition { return b.g.Status.Conditions }
	b.expect(b.g, loss, conditions.AuditRecordsLost, "proxy Pod killed stopped without confirming that all records were exported")

	b.report("pod-0", failing)
	b.expectAudit("False Unreachable")
	b.report("pod-0", auditlog.State{Enabled: true, Process: "restarted"})
	b.expect(b.g, loss, conditions.AuditRecordsLost, "proxy Pod pod-0 stopped")
}

func TestAuditLogOfAPodThatDoesNotReport(t *testing.T) {
	t.Parallel()
	b := newAuditBed(t)
	b.report("pod-0", recording)
	b.expectAudit("True Recording")

	// The Pod has been disconnected for almost the five minutes in which its report counts.
	lease := &coordinationv1.Lease{Namespace: b.ns, Name: "pod-0"}
	patch := client.MergeFrom(lease.DeepCopy())
	lease.Spec.HolderIdentity, lease.Spec.RenewTime = new(""), &metav1.MicroTime{Time: time.Now().Add(-298 * time.Second)}
	if err := b.client.Patch(t.Context(), lease, patch); err != nil {
		t.Fatal(err)
	}
	b.expectAudit("Unknown Pending")

	// Envoy never reports, and its Pods stay while the parameters are invalid.
	b.addPod("envoy", corev1.ConditionTrue)
	b.writer.SetInfrastructure(b.g, "is not supported when proxy is envoy", false)
	b.expectAudit("False NotRecording: Requests to proxy Pods envoy, pod-0 are not recorded.")
}
