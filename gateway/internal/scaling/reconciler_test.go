package scaling

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	without := []kubetest.Optional{kubetest.Volcano, kubetest.GatewayAPI}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{Without: without}, &server)
}

const (
	modelServing = "{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: qwen}"
	vllmService  = "{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: qwen}"
)

func adapter(role string) string {
	return "{apiVersion: gangway.dev/v1alpha1, kind: RoleScalingAdapter, name: " + role + "}"
}

// loads is a demand.Source.
type loads map[string]demand.Total

func (l loads) Total(_ context.Context, model string) (demand.Total, error) { return l[model], nil }

// bed runs passes on an API server, with a simulated clock. It has a ModelServing of 1 group, with adapters for its two roles.
type bed struct {
	*testing.T
	*Reconciler
	namespace string
	time      *clocktesting.FakeClock
	loads     loads
	events    *events.FakeRecorder
}

func newBed(t *testing.T) *bed {
	b := &bed{T: t, namespace: server.Namespace(t, nil), time: clocktesting.NewFakeClock(time.Now()), loads: loads{}, events: events.NewFakeRecorder(100)}
	b.elect()
	ms := gangwaytesting.MakeModelServing("qwen").Namespace(b.namespace).UID("").GatewayRef("llm", "http", "llm.example.com").
		Role(gangwaytesting.MakeRole("prefill").Obj()).Role(gangwaytesting.MakeRole("decode").Obj()).Obj()
	b.must(server.Client.Create(t.Context(), ms))
	b.patch(modelServing, "spec: {gatewayRef: {prefillDecode: {}}}")
	b.patch(modelServing, "status: {servingReplicas: 1}")
	for _, role := range []string{"prefill", "decode"} {
		b.create(adapter(role), "spec: {modelServing: qwen, replicas: 1, role: "+role+"}")
		b.patch(adapter(role), condition("Ready", "True", "Scaled"))
	}
	return b
}

func condition(name, status, reason string) string {
	return fmt.Sprintf("status: {conditions: [{type: %s, status: %q, reason: %s, message: because, lastTransitionTime: '2026-01-01T00:00:00Z'}]}", name, status, reason)
}

// elect starts a new leader.
func (b *bed) elect() {
	b.Reconciler = NewReconciler(server.Client, server.Client, b.loads, b.time, b.events, nil)
}

func (b *bed) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func (b *bed) object(ref string) *unstructured.Unstructured {
	b.Helper()
	var r gangwayv1alpha1.ScaleTargetRef
	b.must(yaml.Unmarshal([]byte(ref), &r))
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": r.APIVersion, "kind": r.Kind, "metadata": map[string]any{"namespace": b.namespace, "name": r.Name},
	}}
}

func (b *bed) create(ref, fields string) {
	b.Helper()
	o := b.object(ref)
	b.must(yaml.Unmarshal([]byte(fields), &o.Object))
	b.must(server.Client.Create(b.Context(), o))
}

func (b *bed) patch(ref, fields string) {
	b.Helper()
	raw, err := yaml.YAMLToJSON([]byte(fields))
	b.must(err)
	if patch := client.RawPatch(types.MergePatchType, raw); strings.HasPrefix(fields, "status") {
		b.must(server.Client.Status().Patch(b.Context(), b.object(ref), patch))
	} else {
		b.must(server.Client.Patch(b.Context(), b.object(ref), patch))
	}
}

func autoscaler(name string) string {
	return "{apiVersion: gangway.dev/v1alpha1, kind: ModelAutoscaler, name: " + name + "}"
}

func (b *bed) autoscale(name, target string) {
	b.Helper()
	b.create(autoscaler(name), "spec: {maxReplicas: 8, targetRequests: 10, scaleDownDelay: 1m, scaleTargetRef: "+target+"}")
}

func (b *bed) load(main, prefill int, missing string) {
	total := demand.Total{Missing: missing}
	total.Requests[demand.Main].Open, total.Requests[demand.Prefill].Waiting = main, prefill
	b.loads[modelinfo.NewID("ModelServing", b.namespace, "qwen").Key()] = total
}

func (b *bed) get(name string) *gangwayv1alpha1.ModelAutoscaler {
	b.Helper()
	a := &gangwayv1alpha1.ModelAutoscaler{}
	b.must(server.Client.Get(b.Context(), client.ObjectKey{Namespace: b.namespace, Name: name}, a))
	return a
}

// expect runs a pass every 10 s for some seconds. It then checks the replicas of the target, and "REASON: MESSAGE" of Ready.
func (b *bed) expect(name string, seconds int, replicas int64, state string) {
	b.Helper()
	for range seconds / 10 {
		b.time.Step(10 * time.Second)
		_, err := b.Reconcile(b.Context(), ctrl.Request{Namespace: b.namespace, Name: name})
		b.must(err)
	}
	a := b.get(name)
	ref, ready := a.Spec.ScaleTargetRef, a.Status.Conditions[0]
	target := b.object(fmt.Sprintf("{apiVersion: %s, kind: %s, name: %s}", ref.APIVersion, ref.Kind, ref.Name))
	b.must(client.IgnoreNotFound(server.Client.Get(b.Context(), client.ObjectKeyFromObject(target), target)))
	if got, _, _ := unstructured.NestedInt64(target.Object, "spec", "replicas"); got != replicas || !strings.Contains(ready.Reason+": "+ready.Message, state) {
		b.Fatalf("%d replicas with %+v, want %d and %q", got, a.Status, replicas, state)
	}
}

func (b *bed) expectEvents(want ...string) {
	b.Helper()
	if len(b.events.Events) != len(want) {
		b.Fatalf("%d Events, want %q", len(b.events.Events), want)
	}
	for _, part := range want {
		if got := <-b.events.Events; !strings.Contains(got, part) {
			b.Errorf("Event %q, want %q", got, part)
		}
	}
}

func TestFollowsTheLoadAndRests(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", modelServing)
	b.load(30, 5, "")
	b.expect("a", 10, 4, "ReplicasLoading: 1 of 4")
	b.expectEvents(`Normal ScaledUp scaled ModelServing "qwen" from 1 to 4 replicas, with 30 open and 5 waiting`)
	b.patch(modelServing, "status: {servingReplicas: 4}")
	b.expect("a", 10, 4, "Scaled: the replicas can handle 40 requests")
	steady := b.get("a")
	if s := steady.Status; s.Requests != 35 || s.DesiredReplicas != 4 || s.ServingReplicas != 4 || s.LastScaleTime == nil || testutil.ToFloat64(b.metrics.desired) != 4 {
		t.Errorf("status %+v", s)
	}
	for _, requests := range []int{28, 40, 26, 33, 27, 39} {
		b.load(requests, 0, "")
		b.expect("a", 40, 4, "Scaled")
	}
	if now := b.get("a"); now.ResourceVersion != steady.ResourceVersion {
		t.Errorf("a steady load has changed the status to %+v", now.Status)
	}

	b.load(90, 0, "")
	b.expect("a", 10, 4, "Scaled: the backlog exceeds 40 requests")

	b.load(0, 0, "")
	b.expect("a", 50, 4, "ScaleDownDelayed")
	b.elect()
	b.expect("a", 70, 4, "ScaleDownDelayed")
	b.load(0, 0, "proxy Pod x is not connected")
	b.expect("a", 120, 4, "ReportsMissing: not scaling down, because the request count may be incomplete: proxy Pod x")
	b.load(0, 0, "")
	b.patch(modelServing, condition("Asleep", "True", "Idle"))
	b.patch(modelServing, "status: {servingReplicas: 0}")
	b.expect("a", 70, 2, "Asleep")
	b.expect("a", 140, 1, "Asleep")
	b.expectEvents("Warning ReportsMissing", "ScaledDown", "ScaledDown")

	b.patch(modelServing, "spec: {replicas: 0}")
	b.load(30, 0, "")
	b.expect("a", 10, 0, "ScaledToZero")

	b.must(server.Client.Delete(t.Context(), steady))
	_, err := b.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(steady)})
	if left := len(b.histories) + testutil.CollectAndCount(b.metrics.desired); err != nil || left > 0 {
		t.Errorf("a deleted autoscaler has left %d entries: %v", left, err)
	}
}

func TestFollowsSequencesWhileItsMetricCountsRequests(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", modelServing)
	var total demand.Total
	total.Requests[demand.Main].Open, total.Sequences[demand.Main].Open = 2, 35
	b.loads[modelinfo.NewID("ModelServing", b.namespace, "qwen").Key()] = total
	b.expect("a", 10, 4, "ReplicasLoading: 1 of 4")
	if requests := testutil.ToFloat64(b.metrics.requests); requests != 2 {
		t.Errorf("the metric has %g requests, want 2", requests)
	}
}

func TestEventsExplainRequestsThatWereTurnedAwayAndTheEndOfABurst(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", modelServing)
	requests := [demand.Roles]demand.Requests{{Open: 10, TurnedAway: 20}, {TurnedAway: 10}}
	b.loads[modelinfo.NewID("ModelServing", b.namespace, "qwen").Key()] = demand.Total{Requests: requests}
	b.expect("a", 20, 4, "ReplicasLoading")
	b.load(5, 0, "")
	b.expect("a", 20, 1, "Scaled")
	b.expectEvents("30 more would be open if none had been rejected", "the burst ended")
}

func TestRolesFollowTheirOwnLoad(t *testing.T) {
	b := newBed(t)
	b.autoscale("p", adapter("prefill"))
	b.autoscale("d", adapter("decode"))
	b.load(15, 500, "")
	b.expect("p", 10, 8, "AtMaxReplicas")
	b.expect("d", 10, 2, "ReplicasLoading")
	for name, want := range map[string]float64{"p": 1, "d": 0} {
		b.must(gangwaytesting.Equal(want, testutil.ToFloat64(b.metrics.atMax.WithLabelValues(b.namespace+"/"+name))))
	}

	b.patch(modelServing, "spec: {replicas: 2, template: {gangPolicy: {minRoleReplicas: {decode: 2}}}}")
	b.expect("d", 10, 4, "ReplicasLoading")
	b.patch(adapter("decode"), condition("Ready", "False", "UpdateRejected"))
	b.load(70, 0, "")
	b.expect("d", 10, 4, `UpdateRejected: RoleScalingAdapter "decode" reports: because`)

	// The role has more replicas than its adapter, so it is a removal that was refused.
	b.patch(modelServing, readyReplicas("decode", 6))
	b.expect("d", 30, 7, "UpdateRejected")
}

func readyReplicas(role string, n int) string {
	return fmt.Sprintf("status: {roles: [{name: %s, replicas: %d, readyReplicas: %[2]d, updatedReplicas: %[2]d}]}", role, n)
}

func TestRoleDoesNotGrowWhileAnotherLoads(t *testing.T) {
	b := newBed(t)
	b.autoscale("d", adapter("decode"))
	b.patch(modelServing, "status: {servingReplicas: 0}")
	b.patch(modelServing, readyReplicas("decode", 1))
	b.expect("d", 10, 1, "ReplicasLoading: 0 of 1")
	stored := b.object(autoscaler("d"))
	b.must(server.Client.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
	if status := stored.Object["status"].(map[string]any); status["requests"] != int64(0) || status["servingReplicas"] != int64(0) {
		t.Errorf("kubectl get shows no zeros for %v", status)
	}
	for requests := 1; requests <= 60; requests += 3 {
		b.load(requests, 0, "")
		b.expect("d", 10, 1, "ReplicasLoading")
	}
}

func TestVLLMServiceAndItsNamespace(t *testing.T) {
	b, other := newBed(t), newBed(t)
	const spec = "spec: {image: vllm, modelPath: /m, modelName: m, resources: {}, storage: {pvcName: m, mountPath: /m}}"
	other.create(vllmService, spec)
	b.autoscale("a", vllmService)
	b.loads[modelinfo.NewID("VLLMService", b.namespace, "qwen").Key()] = demand.Total{Requests: [demand.Roles]demand.Requests{{Open: 21}}}
	b.expect("a", 10, 0, `TargetNotFound: VLLMService "qwen" does not exist in this namespace`)
	b.create(vllmService, spec)
	b.patch(vllmService, condition("DeploymentReady", "False", "ReplicaFailure"))
	b.expect("a", 10, 1, "Unschedulable")
	b.patch(vllmService, "status: {conditions: []}")
	b.expect("a", 30, 3, "ReplicasLoading")
}

func TestAddsNothingWhileAPodHasNoNode(t *testing.T) {
	b := newBed(t)
	b.patch(modelServing, "spec: {replicas: 3}")
	pod := &corev1.Pod{
		Namespace: b.namespace, Name: "p", Labels: map[string]string{names.LabelModelServing: "qwen", names.LabelRole: "decode"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "a", Image: "a"}}},
	}
	b.must(server.Client.Create(t.Context(), pod))
	b.time.SetTime(pod.CreationTimestamp.Time)
	b.patch("{apiVersion: v1, kind: Pod, name: p}", condition("PodScheduled", "False", "Unschedulable"))
	b.autoscale("a", modelServing)
	b.load(70, 0, "")
	b.expect("a", 30, 3, `Unschedulable: not scaling up until there is capacity for the replicas already requested: Pod "p" is not scheduled: because`)
	b.expectEvents("Warning Unschedulable")
	b.must(gangwaytesting.Equal(1.0, testutil.ToFloat64(b.metrics.unschedulable)))

	b.must(server.Client.Delete(t.Context(), b.get("a")))
	b.autoscale("p", adapter("prefill"))
	b.load(0, 20, "")
	b.expect("p", 10, 1, "Unschedulable")
	b.patch(modelServing, readyReplicas("prefill", 1))
	b.expect("p", 20, 2, "ReplicasLoading")
}

func TestGivesWayToOtherAutoscalers(t *testing.T) {
	b := newBed(t)
	b.load(30, 0, "")
	b.autoscale("a", modelServing)
	b.autoscale("b", modelServing)
	b.autoscale("c", adapter("decode"))
	b.expect("b", 10, 1, `OtherAutoscaler: the older ModelAutoscaler "a"`)
	b.expect("c", 10, 1, `OtherAutoscaler: the older ModelAutoscaler "a"`)

	const hpa = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: keda-hpa-qwen}"
	for _, target := range []string{modelServing, adapter("prefill")} {
		b.create(hpa, "spec: {maxReplicas: 3, scaleTargetRef: "+target+"}")
		b.expect("a", 10, 1, `OtherAutoscaler: HorizontalPodAutoscaler "keda-hpa-qwen"`)
		b.must(server.Client.DeleteAllOf(t.Context(), &autoscalingv2.HorizontalPodAutoscaler{}, client.InNamespace(b.namespace)))
	}
	b.create(hpa, "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: example.com/v1, kind: ModelServing, name: qwen}}")
	b.expect("a", 10, 3, "ReplicasLoading")
}

// limit makes the API server refuse more replicas of the ModelServing.
func (b *bed) limit(replicas int, message string) {
	b.Helper()
	server.RejectUpdates(b, b.namespace, "modelservings/scale", fmt.Sprintf("object.spec.replicas <= %d", replicas), message)
	more := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas+1))
	gangwaytesting.Eventually(b, "the policy refuses", func(ctx context.Context) error {
		err := server.Client.SubResource("scale").Patch(ctx, b.object(modelServing), more, client.DryRunAll)
		return gangwaytesting.Equal(true, apierrors.IsInvalid(err))
	})
}

func TestReportsARejectedNumber(t *testing.T) {
	b := newBed(t)
	b.limit(1, "a policy says "+strings.Repeat("no", 20000))
	b.autoscale("a", modelServing)
	b.load(30, 0, "")
	b.expect("a", 20, 1, "UpdateRejected: cannot scale from 1 to 3 replicas: ")
	b.expect("a", 0, 1, "a policy says no")
	b.expectEvents("Warning UpdateRejected")
}

func TestGrowsAsFarAsALimitAllows(t *testing.T) {
	b := newBed(t)
	b.limit(3, "too many")
	b.autoscale("a", modelServing)
	b.load(80, 0, "")
	b.expect("a", 30, 3, "UpdateRejected: cannot scale from 3 to 8")
	b.expectEvents("from 1 to 2", "from 2 to 3", "Warning UpdateRejected")
}
