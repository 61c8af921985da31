package serve

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// awaitNote waits for the API server's caches, until a dry run says a text.
func (w *world) awaitNote(text string, args ...string) {
	w.Helper()
	gangwaytesting.Eventually(w, "a dry run says "+text, func(context.Context) error {
		if notes := w.serve(append(args, qwen, "--dry-run")...).succeeds("kind: ModelServing").stderr.String(); !strings.Contains(notes, text) {
			return errors.New(notes)
		}
		return nil
	})
}

func (w *world) wantNoModel() {
	w.Helper()
	var models workloadv1alpha1.ModelServingList
	w.must(server.Client.List(w.Context(), &models, client.InNamespace(w.namespace)))
	w.must(gangwaytesting.Equal(0, len(models.Items)))
}

// setQuota does the work of the quota's controller, which does not run here.
func (w *world) setQuota(hard, used string) {
	w.Helper()
	quota := &corev1.ResourceQuota{Namespace: w.namespace, Name: "team"}
	w.must(client.IgnoreNotFound(server.Client.Delete(w.Context(), quota)))
	w.must(yaml.Unmarshal([]byte(hard), &quota.Spec.Hard))
	w.must(server.Client.Create(w.Context(), quota))
	quota.Status.Hard = quota.Spec.Hard
	w.must(yaml.Unmarshal([]byte(used), &quota.Status.Used))
	w.must(server.Client.Status().Update(w.Context(), quota))
}

func TestRestrictedNamespace(t *testing.T) {
	w := newWorld(t)
	w.must(server.Client.Patch(t.Context(), &corev1.Namespace{Name: w.namespace}, client.RawPatch(types.MergePatchType,
		[]byte(`{"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}, "annotations": {"openshift.io/sa.scc.uid-range": "5000/10"}}}`))))
	w.awaitNote("violates PodSecurity", "--host-path=/mnt/models")
	w.serve(qwen, "--host-path=/mnt/models").fails("would reject the model's Pods", "use --claim instead of --host-path")

	// A user who cannot read the namespace learns of its level only from the API server.
	w.create(`
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: team}
rules: [{apiGroups: ["*"], resources: [modelservings, gateways, services, pods], verbs: ["*"]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: team}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: team}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}]`)
	server.AwaitPermission(t, "jane", w.namespace, "pods")
	w.serve(qwen, "--as=jane", "--gpu-memory=80Gi").fails(`violates PodSecurity "restricted:latest"`, "add --restricted")
	w.wantNoModel()
	w.serve(qwen, "--as=jane", "--gpu-memory=80Gi", "--wait=false", "--restricted", "--name=of-jane", "--served-name=jane").succeeds("created").lacks("PodSecurity")

	for _, args := range [][]string{nil, {"--claim=models"}, {"--nodes=2"}, {"--engine=sglang"}} {
		w.serve(append(args, qwen, "--wait=false", "--overwrite")...).succeeds().lacks("PodSecurity")
		w.must(gangwaytesting.Equal(5000, *w.model().Spec.Template.Roles[0].EntryTemplate.Spec.SecurityContext.RunAsUser))
	}
}

func TestLimitRange(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: v1
kind: LimitRange
metadata: {name: small}
spec: {limits: [{type: Container, default: {memory: 1Gi}, max: {memory: 4Gi}}, {type: Pod, max: {ephemeral-storage: 10Gi}}]}`)
	w.awaitNote("would reject the model's Pods")
	w.serve(qwen).fails("memory", "--limits=")
	w.serve(qwen, "--limits=memory=8Gi,ephemeral-storage=1Gi", "--claim=models").fails("maximum memory usage per Container is 4Gi", "set --requests and --limits")
	w.serve(qwen, "--limits=memory=4Gi,ephemeral-storage=1Gi").fails("maximum ephemeral-storage usage per Pod is 10Gi", "add --claim")
	w.serve(qwen, "--limits=memory=4Gi", "--requests=memory=5Gi").fails("--requests=memory=5Gi is above --limits=memory=4Gi")
	w.serve(qwen, "--limits=nvidia.com/gpu=1").fails(`--limits="nvidia.com/gpu=1" is invalid`)
	w.wantNoModel()
	w.serve(qwen, "--limits=memory=4Gi,ephemeral-storage=1Gi", "--claim=models", "--wait=false").succeeds("created").lacks("would re")
	w.must(gangwaytesting.Equal("4Gi", engineOf(w.model()).Resources.Requests.Memory().String()))
}

func TestQuota(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: v1
kind: Pod
metadata: {name: notebook}
spec: {containers: [{name: main, image: notebook, resources: {limits: {nvidia.com/gpu: 1}}}]}`)
	w.setQuota("{limits.cpu: 64, requests.nvidia.com/gpu: 4}", "{limits.cpu: 0, requests.nvidia.com/gpu: 1}")
	w.awaitNote("must specify limits.cpu")
	serve := func(args ...string) *call { return w.serve(append(args, qwen, "--wait=false", "--limits=cpu=8")...) }
	w.serve(qwen).fails("must specify limits.cpu", "--limits=cpu=")
	// Each Pod alone would pass.
	serve("--gpus=4", "--nodes=2").fails("quota team has 3 of requests.nvidia.com/gpu left, and 2 Pods would need 4", "ask for a higher quota")
	serve("--replicas=4").fails("and 4 Pods would need 4")
	serve("--gpus=8", "--share-gpus").fails("has 4 of requests.nvidia.com/gpu left, and 1 Pod would need 8")
	w.wantNoModel()
	serve("--gpus=2").succeeds("created").reads("/apis", 0) // kubectl's cache has all APIs that it needs.

	ms := w.model()
	w.setQuota("{}", "{}")
	for name, phase := range map[string]corev1.PodPhase{"server": corev1.PodRunning, "evicted": corev1.PodFailed} {
		pod := &corev1.Pod{
			Namespace: w.namespace, Name: name, Labels: map[string]string{podmeta.LabelModelServing: ms.Name},
			Spec: ms.Spec.Template.Roles[0].EntryTemplate.Spec,
		}
		gangwaytesting.Eventually(t, "the quota admits the Pod", func(ctx context.Context) error { return server.Client.Create(ctx, pod) })
		pod.Status.Phase = phase
		w.must(server.Client.Status().Update(t.Context(), pod))
	}
	w.setQuota("{limits.cpu: 64, requests.nvidia.com/gpu: 4}", "{limits.cpu: 8, requests.nvidia.com/gpu: 3}")
	serve("--gpus=2").succeeds("unchanged")
	serve("--gpus=4", "--overwrite").fails("has 3 of requests.nvidia.com/gpu left")
	serve("--gpus=2", "--name=second", "--served-name=second").fails("has 1 of requests.nvidia.com/gpu left")
	serve("--gpus=2", "--name=second", "--served-name=second", "--share-gpus").succeeds("created", "must wait for its quota", "scale down ms/qwen3-8b")
	serve("--gpus=1", "--dry-run").succeeds().reads("/modelservings/"+ms.Name, 1).reads("/resourcequotas", 1)
	serve("--gpus=1", "--overwrite").succeeds("configured").reads("/resourcequotas", 1)
}

// The limit of a download is the engine's plus the weights, unless that is above the maximum and the weights fit all the same.
func TestQuotaWithALimitRange(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec: {limits: [{type: Container, default: {cpu: 8}, max: {ephemeral-storage: 20Gi}}]}`)
	w.setQuota("{limits.cpu: 20, limits.ephemeral-storage: 45Gi}", "{limits.cpu: 0, limits.ephemeral-storage: 0}")
	w.awaitNote("maximum ephemeral-storage usage per Container is 20Gi", "--limits=ephemeral-storage=10Gi")
	serve := func(args ...string) *call {
		return w.serve(append(args, qwen, "--wait=false", "--limits=ephemeral-storage=20Gi")...)
	}
	serve("--replicas=3").fails("has 20 of limits.cpu left, and 3 Pods would need 24")
	serve("--replicas=3", "--limits=cpu=2").fails("has 45Gi of limits.ephemeral-storage left, and 3 Pods would need 60Gi")
	serve("--replicas=2").succeeds("created").lacks("would re")
}

func TestAdmissionThatNeverAnswersInTime(t *testing.T) {
	w := newWorld(t)
	var isAsked atomic.Bool
	silent := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		isAsked.Store(true)
		_, _ = io.Copy(io.Discard, r.Body) // Only then does the server notice that the client has left.
		<-r.Context().Done()
	}))
	t.Cleanup(silent.Close)
	policy := &admissionv1.ValidatingWebhookConfiguration{Name: w.namespace, Webhooks: []admissionv1.ValidatingWebhook{{
		Name: "silent.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
		ClientConfig:      admissionv1.WebhookClientConfig{URL: &silent.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: silent.Certificate().Raw})},
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: w.namespace}},
		Rules: []admissionv1.RuleWithOperations{{
			Operations: []admissionv1.OperationType{admissionv1.Create},
			APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"},
		}},
	}}}
	w.must(server.Client.Create(t.Context(), policy))
	t.Cleanup(func() { w.must(server.Client.Delete(context.Background(), policy)) })
	gangwaytesting.Eventually(t, "the API server asks the policy", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		pod := &corev1.Pod{
			Namespace: w.namespace, Name: "probe",
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "vllm", Image: "vllm"}}},
		}
		_ = server.Client.Create(ctx, pod, client.DryRunAll) // It fails once the policy applies.
		return gangwaytesting.Equal(true, isAsked.Load())
	})

	w.serve(qwen, "--wait=false").succeeds("ms/qwen3-8b created", "gangway why ms/qwen3-8b",
		"note: could not check whether namespace "+w.namespace+" accepts the model's Pods: the API server or a webhook for Pods did not respond")
}

func TestADryRunNeedsNoListOfPods(t *testing.T) {
	w := newWorld(t)
	w.failingResource = "pods"
	w.serve(qwen, "--dry-run").succeeds("could not check whether the nodes have enough capacity").admitted()
	w.serve(qwen, "--wait=false").fails("the API server is overloaded")
}
