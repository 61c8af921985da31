package e2e

import (
	"context"
	"errors"
	"fmt"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestAdmissionReportsAllErrorsAtOnce(t *testing.T) {
	t.Parallel()
	ms := sample(t)
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm-gateway"}
	ms.Spec.Template.GangPolicy.MinRoleReplicas = map[string]int32{"prefil": 1, "decode": 9}
	ms.Spec.Template.Roles[0].WorkerTemplate = nil
	mustContain(t, createRejected(t, ms),
		"spec.gatewayRef.host", "spec.gatewayRef.sectionName",
		"spec.template.gangPolicy.minRoleReplicas[prefil]", `"prefill"`,
		"spec.template.gangPolicy.minRoleReplicas[decode]", "9",
		"spec.template.roles[0].workerTemplate",
	)
}

func TestPodOfAnotherOwnerCannotJoinAGang(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 1, 0)
	create(t, ms)
	waitReady(t, ms)
	own := mustPods(t, ms, nil)[0]

	other := &corev1.Pod{Spec: corev1.PodSpec{Containers: own.Spec.Containers}}
	other.Namespace, other.Name, other.Labels = own.Namespace, "other", own.Labels
	mustContain(t, createRejected(t, other), names.LabelModelServing)

	other.OwnerReferences = own.OwnerReferences
	other.OwnerReferences[0].UID = "unknown"
	mustContain(t, createRejected(t, other), `with UID "unknown" does not exist`)
}

// An admission policy changes the labels by which Gangway finds its Services. The status reports it, and
// the other objects of the ModelServing are still managed. Without the policy the labels are restored.
func TestAdmissionPolicyChangesServiceLabels(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	removePolicy := setLabelByPolicy(t, ms.Namespace, "services", names.LabelManagedBy, "platform-team")
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonNameConflict)
	mustContain(t, kubectl(t, "-n", ms.Namespace, "get", "modelserving", ms.Name),
		`Service "single-`, names.LabelManagedBy, `"platform-team" instead of "gangway"`)

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	gangwaytesting.Eventually(t, "all Pods exist", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil || len(list) != 6 {
			return errors.Join(fmt.Errorf("%d Pods, want 6", len(list)), err)
		}
		return nil
	})
	removePolicy()
	waitStable(t, ms)
}

// setLabelByPolicy creates a MutatingAdmissionPolicy that sets a label on each object of a core resource that
// is written in the namespace, and waits until the policy takes effect.
func setLabelByPolicy(t *testing.T, namespace, resource, key, value string) (remove func()) {
	t.Helper()
	kubetest.NeedsKubernetes(t, restConfig, "1.37")
	policy := &admissionregistrationv1.MutatingAdmissionPolicy{
		Name: namespace,
		Spec: admissionregistrationv1.MutatingAdmissionPolicySpec{
			MatchConstraints: &admissionregistrationv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
				ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{
					Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
					APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{resource},
				}},
			},
			ReinvocationPolicy: admissionregistrationv1.IfNeededReinvocationPolicy,
			Mutations: []admissionregistrationv1.Mutation{{
				PatchType: admissionregistrationv1.PatchTypeApplyConfiguration,
				ApplyConfiguration: &admissionregistrationv1.ApplyConfiguration{
					Expression: fmt.Sprintf(`Object{metadata: Object.metadata{labels: {%q: %q}}}`, key, value),
				},
			}},
		},
	}
	binding := &admissionregistrationv1.MutatingAdmissionPolicyBinding{
		ObjectMeta: policy.ObjectMeta,
		Spec:       admissionregistrationv1.MutatingAdmissionPolicyBindingSpec{PolicyName: policy.Name},
	}
	create(t, policy, binding)
	remove = func() {
		for _, o := range []client.Object{binding, policy} {
			if err := k8s.Delete(context.Background(), o); client.IgnoreNotFound(err) != nil {
				t.Error(err)
			}
		}
	}
	t.Cleanup(remove)
	gangwaytesting.Eventually(t, "the policy applies", func(ctx context.Context) error {
		probe := &corev1.Service{
			Namespace: namespace, Name: "probe",
			Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
		}
		if err := k8s.Create(ctx, probe, client.DryRunAll); err != nil {
			return err
		}
		if probe.Labels[key] != value {
			return errors.New("the policy does not take effect yet")
		}
		return nil
	})
	return remove
}

// Without the webhook configuration, because it was deleted or is not applied yet, the Pods that Gangway creates
// still belong to their gang.
func TestPodsAreInTheirGangWithoutTheWebhook(t *testing.T) {
	gangwaytesting.Variant(t)
	ms := singleRole(t, 1, 1)
	create(t, ms)
	waitReady(t, ms)
	hook := &admissionregistrationv1.MutatingWebhookConfiguration{}
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: "gangway-mutating"}, hook); err != nil {
		t.Fatal(err)
	}
	remove(t, hook)
	t.Cleanup(func() {
		hook.ObjectMeta = metav1.ObjectMeta{Name: hook.Name, Labels: hook.Labels, Annotations: hook.Annotations}
		if err := k8s.Create(context.Background(), hook); err != nil {
			t.Errorf("restore the MutatingWebhookConfiguration: %v", err)
		}
	})
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](2) })
	waitStable(t, ms)
	for _, p := range mustPods(t, ms, nil) {
		if got, want := p.Annotations[names.AnnotationGroupName], p.Labels[names.LabelGroup]; got != want {
			t.Errorf("Pod %q belongs to PodGroup %q, want %q", p.Name, got, want)
		}
	}
}
