package controllers_test

import (
	"context"
	"fmt"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// addPriorityClassPolicy creates an admission policy that sets the PriorityClass of all Deployments of the
// team.
func (r *routeEnv) addPriorityClassPolicy(class string) {
	r.Helper()
	kubetest.NeedsKubernetes(r, shared.Config, "1.37")
	match := &admissionregistrationv1.MatchResources{
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: r.team}},
		ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{
			Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
			APIGroups:  []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments"},
		}},
	}
	policy := &admissionregistrationv1.MutatingAdmissionPolicy{
		Name: "prioritize-" + r.team,
		Spec: admissionregistrationv1.MutatingAdmissionPolicySpec{
			MatchConstraints: match, ReinvocationPolicy: admissionregistrationv1.NeverReinvocationPolicy,
			Mutations: []admissionregistrationv1.Mutation{{
				PatchType: admissionregistrationv1.PatchTypeApplyConfiguration,
				ApplyConfiguration: &admissionregistrationv1.ApplyConfiguration{Expression: fmt.Sprintf(
					`Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{priorityClassName: %q}}}}`, class)},
			}},
		},
	}
	binding := &admissionregistrationv1.MutatingAdmissionPolicyBinding{
		Name: policy.Name,
		Spec: admissionregistrationv1.MutatingAdmissionPolicyBindingSpec{PolicyName: policy.Name},
	}
	for _, obj := range []client.Object{policy, binding} {
		if err := r.client.Create(background, obj); err != nil {
			r.Fatalf("create %T: %v", obj, err)
		}
		r.Cleanup(func() { r.delete(obj) })
	}
	gangwaytesting.Eventually(r, "the policy to take effect", func(context.Context) error {
		d := &appsv1.Deployment{
			Namespace: r.team, Name: "probe",
			Spec: appsv1.DeploymentSpec{
				Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}},
				Template: corev1.PodTemplateSpec{
					ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"a": "b"}},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: "example.com/c:1"}}},
				},
			},
		}
		if err := r.client.Create(background, d, client.DryRunAll); err != nil {
			return err
		}
		if d.Spec.Template.Spec.PriorityClassName != class {
			return fmt.Errorf("the Deployment has PriorityClass %q", d.Spec.Template.Spec.PriorityClassName)
		}
		return nil
	})
}

// An admission policy can change the Deployment. The VLLMService becomes Ready, and its own changes still
// take effect.
func TestDeploymentChangedByAdmissionPolicy(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.addPriorityClassPolicy("policy")
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	d := deploymentOf(v)
	r.setDeploymentReady(d)
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")
	if got := d.Spec.Template.Spec.PriorityClassName; got != "policy" {
		t.Errorf("the change of the policy was reverted: PriorityClass %q", got)
	}

	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Replicas = ptr.To[int32](2) })
	gangwaytesting.Eventually(r, "new replicas of the Deployment", func(context.Context) error {
		r.waitForObject(d)
		if *d.Spec.Replicas != 2 {
			return fmt.Errorf("it has %d", *d.Spec.Replicas)
		}
		return nil
	})
	r.setDeploymentReady(d)
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready", "2 of 2")
	version := d.ResourceVersion
	r.pass(v)
	r.waitForObject(d)
	if d.ResourceVersion != version {
		t.Error("the manager and the policy overwrite each other")
	}
}
