package controllers_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

func kueueObject(kind, name string, spec map[string]any) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	o.SetGroupVersionKind(kueue.GroupVersion.WithKind(kind))
	o.SetName(name)
	return o
}

// createPodOf creates a Pod from a Deployment's current template, as its ReplicaSet would.
func (r *routeEnv) createPodOf(d *appsv1.Deployment, name, node string) *corev1.Pod {
	r.Helper()
	template, pod := d.Spec.Template.DeepCopy(), podOfReplicaSet(d.Namespace, name, d.Name+"-abc")
	pod.Labels, pod.Annotations, pod.Spec = template.Labels, template.Annotations, template.Spec
	pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey], pod.Spec.NodeName = "abc", node
	r.create(pod)
	return pod
}

func (r *routeEnv) waitForTemplateQueue(d *appsv1.Deployment, queue string) {
	r.Helper()
	gangwaytesting.Eventually(r, "the queue in the Pod template", func(context.Context) error {
		r.waitForObject(d)
		return gangwaytesting.Equal(queue, kueue.QueueOf(&d.Spec.Template))
	})
}

// The test simulates both Kueue and the ReplicaSet controller.
func TestVLLMServiceJoinsAKueueQueue(t *testing.T) {
	t.Parallel()
	const admitted = workloadv1alpha1.ConditionGangSchedulingReady
	server := startMinimalAPIServer(t)
	r := newRouteEnvOn(t, server)
	var kueueRequests atomic.Int64
	r.net.onResponse = func(req *http.Request, _ int) {
		if strings.Contains(req.URL.Path, "kueue") {
			kueueRequests.Add(1)
		}
	}
	r.start()
	r.createBoundPVC()
	v := vllmService("qwen")
	v.Labels = map[string]string{kueue.LabelQueue: "old"}
	r.create(v)
	d := deploymentOf(v)
	r.setDeploymentReady(d)
	old := r.createPodOf(d, "old", "node")
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")
	if n := kueueRequests.Load(); n > 0 {
		t.Errorf("the manager sent %d requests for Kueue's API while Kueue was disabled", n)
	}

	r.stop()
	r.kueue = true
	r.start()
	r.waitForCondition(v, admitted, metav1.ConditionFalse, workloadv1alpha1.ReasonKueueUnavailable, "install Kueue")
	server.InstallCRDs(t, kubetest.Kueue)
	r.waitForCondition(v, admitted, metav1.ConditionFalse, workloadv1alpha1.ReasonOutsideQueue, `"old"`)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Labels[kueue.LabelQueue] = "serving" })
	r.waitForCondition(v, admitted, metav1.ConditionFalse, workloadv1alpha1.ReasonOutsideQueue, `"serving"`, "kubectl gangway restart vllm/qwen")
	r.expectNoWrites(v)
	if r.waitForObject(d); d.Generation != 1 {
		t.Fatalf("enabling Kueue has changed the Deployment: %+v", d.Spec.Template)
	}

	change(r, d, func(d *appsv1.Deployment) {
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, podmeta.AnnotationRestartedAt, "now")
	})
	r.waitForTemplateQueue(d, "serving")
	r.delete(old, client.GracePeriodSeconds(0))
	pod := r.createPodOf(d, "new", "")
	changeStatus(r, d, func(d *appsv1.Deployment) {
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 1, UpdatedReplicas: 1}
	})
	workload := kueueObject("Workload", "pod-new", map[string]any{"queueName": "serving", "podSets": []any{map[string]any{
		"name": "main", "count": int64(1), "template": map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "vllm"}}}},
	}}})
	workload.SetLabels(map[string]string{kueuepod.LabelOwnerUID: string(pod.UID)})
	workload.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(pod, corev1.SchemeGroupVersion.WithKind("Pod"))})
	r.create(workload)
	for _, message := range []string{"the ClusterQueue is inactive", "insufficient unused quota"} {
		r.must(r.client.Status().Patch(background, workload, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"status": {"conditions": [{
			"type": "QuotaReserved", "status": "False", "reason": "Pending", "message": %q, "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`, message))))
		r.waitForCondition(v, "Ready", metav1.ConditionFalse, workloadv1alpha1.ReasonWaitingForQuota, `queue "serving"`, message)
	}
	r.expectNoWrites(v)

	change(r, pod, func(pod *corev1.Pod) { pod.Spec.SchedulingGates = nil })
	r.waitForCondition(v, admitted, metav1.ConditionTrue, workloadv1alpha1.ReasonGangScheduled)
	r.expectNoWrites(v)

	// Kueue's webhook would move a Deployment without its own label to the default queue.
	r.create(kueueObject("LocalQueue", kueue.DefaultQueue, map[string]any{"clusterQueue": "all"}))
	other := vllmService("other")
	other.Labels = map[string]string{kueue.LabelQueue: "serving"}
	r.create(other)
	labeled := deploymentOf(other)
	r.waitForTemplateQueue(labeled, "serving")
	if got := fmt.Sprint(kueue.QueueOf(d), "/", kueue.QueueOf(labeled)); got != "/serving" {
		t.Errorf("the Deployments have the queue labels %q, want one only on the second", got)
	}
}

func TestSuspendedDownloadIsReportedAndLeftAlone(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	v.Spec.Storage, v.Spec.ModelPath, v.Spec.Weights = aiinfrav1alpha1.Storage{}, "Qwen/Qwen3-8B", &workloadv1alpha1.WeightsSpec{}
	r.create(v)
	job := &batchv1.Job{Namespace: v.Namespace, Name: weightsjob.Name(v)}
	r.waitForObject(job)
	change(r, job, func(job *batchv1.Job) { job.Labels[kueue.LabelQueue], job.Spec.Suspend = kueue.DefaultQueue, new(true) })
	r.waitForCondition(v, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionFalse, workloadv1alpha1.ReasonWaitingForQuota, `queue "default"`, string(job.UID))
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, workloadv1alpha1.ReasonWeightsPending, "weights.jobPod.labels")
	r.expectNoWrites(v)
}
