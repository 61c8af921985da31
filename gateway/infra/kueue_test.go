package infra

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// mockKueue combines Kueue's mutating and validating webhooks for Deployments.
type mockKueue struct{ hasDefaultQueue atomic.Bool }

func (k *mockKueue) Handle(_ context.Context, request admission.Request) admission.Response {
	var d, old appsv1.Deployment
	if err := json.Unmarshal(request.Object.Raw, &d); err != nil {
		return admission.Denied(err.Error())
	}
	if kueue.QueueOf(&d) == "" && k.hasDefaultQueue.Load() {
		metav1.SetMetaDataLabel(&d.ObjectMeta, kueue.LabelQueue, kueue.DefaultQueue)
	}
	queue := kueue.QueueOf(&d)
	if queue != "" {
		metav1.SetMetaDataLabel(&d.Spec.Template.ObjectMeta, kueue.LabelQueue, queue)
		metav1.SetMetaDataLabel(&d.Spec.Template.ObjectMeta, kueuepod.LabelManaged, "true")
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, kueuepod.Prefix+"pod-suspending-parent", "deployment")
	}
	isUpdate := json.Unmarshal(request.OldObject.Raw, &old) == nil
	if isUpdate && queue != kueue.QueueOf(&old) && (old.Status.ReadyReplicas > 0 || queue == "") {
		return admission.Denied("field is immutable")
	}
	mutated, _ := json.Marshal(&d) // It was decoded from JSON.
	return admission.PatchResponseFromRaw(request.Object.Raw, mutated)
}

// addDefaultQueue installs the mock with a default queue.
func (f *fixture) addDefaultQueue() *mockKueue {
	f.Helper()
	k := &mockKueue{}
	k.hasDefaultQueue.Store(true)
	hook := httptest.NewTLSServer(&admission.Webhook{Handler: k})
	f.Cleanup(hook.Close)
	configuration := &admissionregistrationv1.MutatingWebhookConfiguration{
		Name: f.namespace,
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name: "vdeployment.kb.io", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionregistrationv1.SideEffectClassNone),
			ClientConfig: admissionregistrationv1.WebhookClientConfig{
				URL: &hook.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: hook.Certificate().Raw}),
			},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.namespace}},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
				APIGroups:  []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments"},
			}},
		}},
	}
	f.create(configuration)
	f.Cleanup(func() {
		if err := server.Client.Delete(context.Background(), configuration); err != nil {
			f.Error(err)
		}
	})
	probe := &appsv1.Deployment{Namespace: f.namespace, Name: "probe", Spec: f.running().Spec}
	gangwaytesting.Eventually(f, "the webhook is called", func(ctx context.Context) error {
		d := probe.DeepCopy()
		return errors.Join(server.Client.Create(ctx, d, client.DryRunAll), gangwaytesting.Equal(kueue.DefaultQueue, kueue.QueueOf(d)))
	})
	return k
}

// addProxyPod does the work of Kubernetes' controllers for one Pod, which is Ready unless it has a gate.
func (f *fixture) addProxyPod(name string, gates ...corev1.PodSchedulingGate) *corev1.Pod {
	f.Helper()
	d := f.running()
	pod := &corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
	pod.Namespace, pod.Name, pod.Spec.SchedulingGates = f.namespace, name, gates
	f.create(pod)
	if len(gates) == 0 {
		f.setReadyReplicas(d, 1)
	}
	return pod
}

func (f *fixture) setReadyReplicas(d *appsv1.Deployment, replicas int32) {
	f.Helper()
	before := d.DeepCopy()
	d.Status.Replicas, d.Status.ReadyReplicas = replicas, replicas
	if err := server.Client.Status().Patch(f.Context(), d, client.MergeFrom(before)); err != nil {
		f.Fatal(err)
	}
}

// finishOrphaning waits until the Deployment is deleted without its Pods, and then does the work of the garbage collector.
func (f *fixture) finishOrphaning() {
	f.Helper()
	d := &appsv1.Deployment{}
	gangwaytesting.Eventually(f, "the Deployment is deleted without its Pods", func(context.Context) error {
		return errors.Join(f.read(d), gangwaytesting.Equal([]string{metav1.FinalizerOrphanDependents}, d.Finalizers))
	})
	f.setReadyReplicas(d, 0)
	change(f, d, d.Name, func(d *appsv1.Deployment) { d.Finalizers = nil })
}

func (f *fixture) wantDeployment(queue string, replicas int32, image string) {
	f.Helper()
	gangwaytesting.Eventually(f, "the Deployment's queue, replicas and image", func(context.Context) error {
		d := &appsv1.Deployment{}
		if err := f.read(d); err != nil {
			return err
		}
		return gangwaytesting.Equal(fmt.Sprint(queue, replicas, image), fmt.Sprint(kueue.QueueOf(d), *d.Spec.Replicas, d.Spec.Template.Spec.Containers[0].Image))
	})
}

func TestDeploymentFollowsKueuesDefaultQueue(t *testing.T) {
	const image = "registry.example/gangway:v2"
	f := newFixture(t)
	gateway := f.gateway()
	f.create(gateway)
	change(f, &appsv1.Deployment{}, f.running().Name, func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(3)) })
	outside := f.addProxyPod("outside")
	k := f.addDefaultQueue()

	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = map[string]string{"image": image, "replicas": "5"} })
	f.warned(`to move it to Kueue's LocalQueue "default"`)
	f.finishOrphaning()
	// The scale-up waits for the last Pod outside the queue.
	f.reconciled(gateway)
	f.wantDeployment(kueue.DefaultQueue, 3, image)
	if err := server.Client.Delete(t.Context(), outside); err != nil {
		t.Fatal(err)
	}
	f.wantDeployment(kueue.DefaultQueue, 5, image)

	k.hasDefaultQueue.Store(false)
	f.addProxyPod("gated", corev1.PodSchedulingGate{Name: kueuepod.Gate})
	f.finishOrphaning()
	f.wantDeployment("", 5, image)
}
