package webhooks_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/webhooks"
)

const queueLabel = "metadata.labels[" + kueue.LabelQueue + "]: "

func inKueue(ns, queue string) *workloadv1alpha1.ModelServing {
	ms := oneRole(ns)
	ms.Labels, ms.Spec.SchedulerName = map[string]string{kueue.LabelQueue: queue}, corev1.DefaultSchedulerName
	ms.Spec.Replicas, ms.Spec.Template.Roles[0].Replicas = new(int32(2)), new(int32(1))
	return ms
}

func TestQueueLabelWithoutKueueIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ms := inKueue(cluster.Namespace(t, nil), "team")
	ms.Spec.SchedulerName = "volcano"
	expectWarnings(t, cluster, ms, queueLabel+kueue.WarningDisabled)
}

func TestAdmissionWithKueue(t *testing.T) {
	cluster, err := startCluster(kubetest.APIServerOptions{}, webhooks.Options{Kueue: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.close(); err != nil {
			t.Error(err)
		}
	})
	ns := cluster.Namespace(t, nil)
	user, warnings := cluster.recordingClient(t, "")
	create := func(object client.Object) {
		t.Helper()
		if err := cluster.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	// addLabel changes only the metadata, and so not the generation.
	addLabel := func(model client.Object, queue string) error {
		labeled := model.DeepCopyObject().(client.Object)
		labeled.SetLabels(map[string]string{kueue.LabelQueue: queue})
		warnings.take()
		return user.Update(t.Context(), labeled, client.DryRunAll)
	}

	expectWarnings(t, cluster, inKueue(ns, "team"), queueLabel+kueue.WarningNotInstalled)
	cluster.InstallCRDs(t, kubetest.Kueue)
	gangwaytesting.Eventually(t, "the webhook notices Kueue", func(ctx context.Context) error {
		err := user.Create(ctx, inKueue(ns, "team"), client.DryRunAll)
		if got := strings.Join(warnings.take(), "\n"); err == nil && !strings.Contains(got, `create LocalQueue "team"`) {
			return fmt.Errorf("the warnings are %q", got)
		}
		return err
	})
	queue := &unstructured.Unstructured{Object: map[string]any{"metadata": map[string]any{"namespace": ns, "name": "team"}}}
	queue.SetGroupVersionKind(kueue.GroupVersion.WithKind("LocalQueue"))
	create(queue)

	ms := inKueue(ns, "team")
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{} // It does not ask for Kubernetes' PodGroups.
	expectWarnings(t, cluster, ms)
	ms.Labels[kueue.LabelPriorityClass] = "high"
	ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{Mode: "soft"}}
	expectWarnings(t, cluster, ms, "metadata.labels["+kueue.LabelPriorityClass+"]: the WorkloadPriorityClass does not exist",
		"spec.template.networkTopology: only Volcano supports this field")

	onVolcano := oneRole(ns)
	create(onVolcano)
	expectInvalid(t, addLabel(onVolcano, "team"), "spec.schedulerName")

	v := &aiinfrav1alpha1.VLLMService{
		Namespace: ns, Name: "qwen",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm/vllm-openai:v0.11.0", ModelPath: "Qwen/Qwen3-0.6B", ModelName: "qwen"},
	}
	unlabeled := inKueue(ns, "")
	unlabeled.Name, unlabeled.Labels = "unlabeled", nil
	for _, model := range []client.Object{v, unlabeled} {
		create(model)
		expectInvalid(t, addLabel(model, "Team_A"), strings.TrimSuffix(queueLabel, ": "))
		if err := addLabel(model, "missing"); err != nil {
			t.Fatal(err)
		}
		want := []string{queueLabel + "the LocalQueue does not exist", "spec.rolloutStrategy: the new Pods must queue", queueLabel + "running replicas keep"}
		if model == v {
			want = slices.Replace(want, 1, 2, "metadata.labels["+kueue.LabelPriorityClass+"]: a VLLMService releases", "spec.strategy: the new Pods must queue")
		}
		expectPrefixes(t, want, warnings.take())
	}

	stopped := httptest.NewTLSServer(nil)
	stopped.Close()
	create(&admissionregistrationv1.MutatingWebhookConfiguration{
		Name: "kueue",
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name: "mpod.kb.io", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionregistrationv1.SideEffectClassNone),
			ClientConfig: admissionregistrationv1.WebhookClientConfig{URL: &stopped.URL},
			// The selector shows that the Pod of the dry run has the model's queue.
			ObjectSelector: &metav1.LabelSelector{MatchLabels: map[string]string{kueue.LabelQueue: "team"}},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"},
			}},
		}},
	})
	down := inKueue(ns, "team")
	down.Name = "down"
	gangwaytesting.Eventually(t, "a warning that Kueue is down", func(ctx context.Context) error {
		if err := user.Create(ctx, down.DeepCopy(), client.DryRunAll); err != nil {
			t.Fatal(err)
		}
		return gangwaytesting.Equal(true, slices.ContainsFunc(warnings.take(), func(w string) bool { return strings.Contains(w, "Kueue's Pod webhook is not responding") }))
	})
	expectInvalid(t, user.Create(t.Context(), withPort(down, 0), client.DryRunAll), entryTemplate+".spec.containers[0].ports[0].containerPort")
}
