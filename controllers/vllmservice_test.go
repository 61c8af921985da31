package controllers_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestVLLMServiceBecomesReady(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), v)
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "ReplicasNotReady", "0 of 1 replicas are Ready")
	r.setDeploymentReady(deploymentOf(v))
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")
	r.waitForCondition(v, "Available", metav1.ConditionTrue, "ReplicasReady")
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionTrue, "RolledOut")
	r.waitForCondition(v, "StorageReady", metav1.ConditionTrue, "PVCBound")

	want := aiinfrav1alpha1.VLLMServiceStatus{
		ObservedGeneration: v.Generation, Phase: "Running", Message: "1 of 1 replicas are Ready",
		Replicas: 1, ReadyReplicas: 1, LabelSelector: "gangway.dev/vllmservice=qwen",
		DeploymentName: "qwen", ServiceName: "qwen", HTTPRouteName: "qwen",
		GatewayRefName: "llm", GatewayRefNamespace: r.infra, Address: "http://qwen.example.com",
		Conditions: v.Status.Conditions,
		Host:       &aiinfrav1alpha1.HostStatus{Claim: r.infra + "/llm/http/qwen.example.com", Admitted: true, Models: []string{"*"}},
	}
	if diff := cmp.Diff(want, v.Status); diff != "" {
		t.Errorf("status (-want +got):\n%s", diff)
	}
	r.expectNoWrites(v)
}

// The status in the cache can be older than the one that the API server has. Then a pass does not notice that it has to
// write, and the next one must.
func TestOutdatedStatusIsCorrected(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	r.setDeploymentReady(deploymentOf(v))
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")
	r.expectNoWrites(v)
	changeStatus(r, v, func(v *aiinfrav1alpha1.VLLMService) {
		for i := range v.Status.Conditions {
			v.Status.Conditions[i].Status = metav1.ConditionFalse
		}
	})
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")
}

// The planner sets all defaults, so a second pass finds no difference between its objects and those of the
// API server.
func TestSecondPassWritesNothingForEverySpec(t *testing.T) {
	t.Parallel()
	inputs, err := filepath.Glob("../plan/vllm/testdata/*.in.yaml")
	if err != nil || len(inputs) == 0 {
		t.Fatalf("no golden files (%v)", err)
	}
	r := newRouteEnv(t)
	for _, in := range inputs {
		name := strings.TrimSuffix(filepath.Base(in), ".in.yaml")
		t.Run(name, func(t *testing.T) {
			r := *r
			r.TB = t
			data, err := os.ReadFile(in)
			if err != nil {
				t.Fatal(err)
			}
			v := &aiinfrav1alpha1.VLLMService{}
			if err := yaml.UnmarshalStrict(data, v); err != nil {
				t.Fatal(err)
			}
			v.ObjectMeta = metav1.ObjectMeta{Name: name}
			if v.Spec.GatewayRef != nil {
				// Each input gets a Gateway of its own, since several can name the same one.
				v.Spec.GatewayRef.Namespace, v.Spec.GatewayRef.Name = r.infra, name
				r.create(r.gateway(name))
			}
			r.create(v)
			if v.Spec.Weights != nil {
				r.create(claim())
				r.endDownload(v, completeReport)
			}
			r.waitForObserved(v)
			r.setDeploymentReady(deploymentOf(v))
			if v.Spec.GatewayRef != nil {
				r.accept(v)
			}
			r.waitForCondition(v, "DeploymentReady", metav1.ConditionTrue, "RolledOut")
			r.expectNoWrites(v)
		})
	}
}

func TestRolloutRestartIsKept(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	r.create(v)
	d := deploymentOf(v)
	r.waitForObject(d)
	// The patch of kubectl rollout restart.
	patch := `{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"2026-01-02T03:04:05Z"}}}}}`
	if err := r.client.Patch(background, d, client.RawPatch(types.StrategicMergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
	r.setDeploymentReady(d)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.EngineArgs.MaxNumSeqs = 16 })
	gangwaytesting.Eventually(r, "the new argument", func(context.Context) error {
		r.waitForObject(d)
		if !strings.Contains(strings.Join(d.Spec.Template.Spec.Containers[0].Args, " "), "--max-num-seqs 16") {
			return fmt.Errorf("args are %q", d.Spec.Template.Spec.Containers[0].Args)
		}
		return nil
	})
	if got := d.Spec.Template.Annotations["kubectl.kubernetes.io/restartedAt"]; got != "2026-01-02T03:04:05Z" {
		t.Errorf("the restart annotation was removed: %q", got)
	}
	r.expectNoWrites(v)
}

func TestScaleSubresourceScales(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	r.setDeploymentReady(deploymentOf(v))
	r.waitForCondition(v, "Available", metav1.ConditionTrue, "ReplicasReady")

	// An HPA reads the selector of the scale, then updates the replicas.
	scale := &autoscalingv1.Scale{}
	if err := r.client.SubResource("scale").Get(background, v, scale); err != nil {
		t.Fatal(err)
	}
	if scale.Status.Replicas != 1 || scale.Status.Selector != "gangway.dev/vllmservice=qwen" {
		t.Errorf("the scale is %+v", scale.Status)
	}
	scale.Spec.Replicas, scale.ResourceVersion = 3, "" // The status may still change.
	if err := r.client.SubResource("scale").Update(background, v, client.WithSubResourceBody(scale)); err != nil {
		t.Fatal(err)
	}
	d := deploymentOf(v)
	gangwaytesting.Eventually(r, "new replicas of the Deployment", func(context.Context) error {
		r.waitForObject(d)
		if *d.Spec.Replicas != 3 {
			return fmt.Errorf("it has %d", *d.Spec.Replicas)
		}
		return nil
	})
	r.waitForCondition(v, "Available", metav1.ConditionFalse, "ReplicasNotReady", "1 of 3")
	r.setDeploymentReady(d)
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready", "3 of 3")
	r.expectNoWrites(v)

	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Replicas = ptr.To[int32](0) })
	gangwaytesting.Eventually(r, "zero replicas of the Deployment", func(context.Context) error {
		r.waitForObject(d)
		if *d.Spec.Replicas != 0 {
			return fmt.Errorf("it has %d", *d.Spec.Replicas)
		}
		return nil
	})
	r.setDeploymentReady(d)
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready", "spec.replicas is 0")
}

func TestChangedDeploymentIsRestored(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	r.create(v)
	d := deploymentOf(v)
	r.waitForObject(d)
	want := d.Spec.DeepCopy()
	change(r, d, func(d *appsv1.Deployment) {
		d.Spec.Replicas = ptr.To[int32](7)
		d.Spec.Template.Spec.Containers[0].Image = "example.com/other:1"
		d.Spec.Template.Spec.NodeSelector = map[string]string{"changed": "true"}
		d.Labels["team"] = "mine"
	})
	gangwaytesting.Eventually(r, "the original Deployment", func(context.Context) error {
		r.waitForObject(d)
		if diff := cmp.Diff(*want, d.Spec); diff != "" {
			return fmt.Errorf("(-want +got):\n%s", diff)
		}
		return nil
	})
	if d.Labels["team"] != "mine" {
		t.Error("the label of another client was removed")
	}
	r.delete(d)
	r.waitForObject(d)
	r.expectNoWrites(v)
}

func TestLabelsAreAddedAndRemoved(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Labels = map[string]string{"a": "1", "b": "1"} })
	r.create(v)
	d, s := deploymentOf(v), serviceOf(v)
	r.waitForObject(d)
	r.waitForObject(s)
	for _, obj := range []client.Object{d, s} {
		if obj.GetLabels()["a"] != "1" || obj.GetLabels()["b"] != "1" {
			t.Errorf("%T has labels %v", obj, obj.GetLabels())
		}
	}
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Labels = map[string]string{"b": "2"} })
	gangwaytesting.Eventually(r, "removal of label a and change of b", func(context.Context) error {
		r.waitForObject(d)
		r.waitForObject(s)
		for _, labels := range []map[string]string{d.Labels, s.Labels, d.Spec.Template.Labels} {
			if _, ok := labels["a"]; ok || labels["b"] != "2" {
				return fmt.Errorf("labels are %v", labels)
			}
		}
		return nil
	})
	r.expectNoWrites(v)
}

func TestPersistentVolumeClaimIsWatched(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	r.create(v)
	r.waitForCondition(v, "StorageReady", metav1.ConditionFalse, "PVCNotFound", `"models"`)
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "PVCNotFound")
	pvc := claim()
	r.create(pvc)
	r.waitForCondition(v, "StorageReady", metav1.ConditionFalse, "PVCNotBound", "Pending")
	changeStatus(r, pvc, func(pvc *corev1.PersistentVolumeClaim) { pvc.Status.Phase = corev1.ClaimBound })
	r.waitForCondition(v, "StorageReady", metav1.ConditionTrue, "PVCBound")
	changeStatus(r, pvc, func(pvc *corev1.PersistentVolumeClaim) { pvc.Status.Phase = corev1.ClaimLost })
	r.waitForCondition(v, "StorageReady", metav1.ConditionFalse, "PVCLost")
	if v.Status.Phase != aiinfrav1alpha1.PhaseFailed {
		t.Errorf("the phase is %q", v.Status.Phase)
	}
}

func TestPodErrorsAreReported(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	r.waitForObject(deploymentOf(v))
	template := deploymentOf(v)
	r.waitForObject(template)
	pod := &corev1.Pod{
		Name: "qwen-abc", Labels: template.Spec.Template.Labels,
		Spec: template.Spec.Template.Spec,
	}
	r.create(pod)
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "ReplicasNotReady", `0 of 1 replicas are Ready; Pod "qwen-abc"`)
	changeStatus(r, pod, func(pod *corev1.Pod) {
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
			Name: "vllm", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{
				Reason: "ImagePullBackOff", Message: "not found",
			}},
		}}
	})
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "ImagePullFailed", `container "vllm"`, "not found")
	r.waitForCondition(v, "Available", metav1.ConditionFalse, "ImagePullFailed")
	r.delete(pod, client.GracePeriodSeconds(0))
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "ReplicasNotReady")
}

func TestDeploymentAndServiceOfAnotherOwnerAreNotChanged(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	labels := map[string]string{"app": "web"}
	d := &appsv1.Deployment{
		Name: "qwen",
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: "example.com/web:1"}}},
			},
		},
	}
	s := &corev1.Service{
		Name: "qwen",
		Spec: corev1.ServiceSpec{Selector: labels, Ports: []corev1.ServicePort{{Port: 80}}},
	}
	r.create(d, s, r.gateway("llm"))
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(v)
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionFalse, "NameConflict", `Deployment "qwen"`)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "NameConflict", `Service "qwen"`)
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "NameConflict")
	if v.Status.Phase != aiinfrav1alpha1.PhaseFailed || v.Status.DeploymentName != "" || v.Status.ServiceName != "" {
		t.Errorf("the status is %+v", v.Status)
	}
	if r.exists(routeOf(v)) {
		t.Error("an HTTPRoute was created for the Service of another owner")
	}
	for _, before := range []client.Object{d, s} {
		now := before.DeepCopyObject().(client.Object)
		r.waitForObject(now)
		if diff := cmp.Diff(before.GetResourceVersion(), now.GetResourceVersion()); diff != "" {
			t.Errorf("%T was changed", before)
		}
	}
}

// Without the webhook such a name is admitted, and the controller reports the error of the API server.
// (Since Kubernetes 1.37 a Service name may begin with a digit. It may never contain a dot.)
func TestInvalidServiceNameIsReported(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen.v2")
	r.create(v)
	// Each version of Kubernetes has its own words for the rule.
	refusal := r.client.Create(background, &corev1.Service{
		Namespace: v.Namespace, Name: v.Name,
		Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone},
	})
	if refusal == nil {
		t.Fatal("the API server accepts the name")
	}
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "CreateFailed", "metadata.name", refusal.Error())
	if v.Status.Phase != aiinfrav1alpha1.PhaseFailed || v.Status.ServiceName != "" {
		t.Errorf("the status is %+v", v.Status)
	}
}

func TestNothingIsRecreatedDuringForegroundDeletion(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), v)
	r.waitForObject(routeOf(v))
	r.waitForObserved(v)
	r.delete(v, client.PropagationPolicy(metav1.DeletePropagationForeground))
	r.catchUp(v)
	before := len(r.net.writes())
	// The garbage collector deletes the dependents first.
	for _, obj := range []client.Object{deploymentOf(v), serviceOf(v), routeOf(v)} {
		r.delete(obj)
		r.waitForDeletion(obj)
	}
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.EngineArgs.MaxNumSeqs = 9 })
	r.catchUp(append(dependentKinds(v), v)...)
	r.expectSkipped(v)
	if wrote := r.net.writes()[before:]; len(wrote) > 0 {
		t.Errorf("during the deletion: %v", wrote)
	}
	for _, obj := range []client.Object{deploymentOf(v), serviceOf(v), routeOf(v)} {
		if r.exists(obj) {
			t.Errorf("%T was recreated", obj)
		}
	}
}

func TestExceededDeploymentQuotaIsReported(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	quota := &corev1.ResourceQuota{
		Name: "none",
		Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"count/deployments.apps": *zero}},
	}
	r.create(quota)
	changeStatus(r, quota, func(q *corev1.ResourceQuota) {
		q.Status.Hard = q.Spec.Hard
		q.Status.Used = corev1.ResourceList{"count/deployments.apps": *zero}
	})
	v := vllmService("qwen")
	r.create(v)
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionFalse, "CreateFailed", "exceeded quota")
	r.waitForCondition(v, "Ready", metav1.ConditionFalse, "CreateFailed", "exceeded quota")
	r.delete(quota)
	r.waitForObject(deploymentOf(v))
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionFalse, "DeploymentProgressing")
}
