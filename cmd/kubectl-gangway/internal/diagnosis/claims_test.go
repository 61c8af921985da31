package diagnosis

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestWhyReportsATemplateThatWasDeletedUnderRunningPods(t *testing.T) {
	pod := func(name, template string) *corev1.Pod {
		return &corev1.Pod{Namespace: "ai", Name: name, Spec: corev1.PodSpec{
			NodeName: "node", ResourceClaims: []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: &template}},
		}}
	}
	template := func(namespace, name string) *resourcev1.ResourceClaimTemplate {
		return &resourcev1.ResourceClaimTemplate{Namespace: namespace, Name: name}
	}
	terminating := pod("terminating", "obsolete")
	terminating.DeletionTimestamp = new(metav1.Now())
	pods := []*corev1.Pod{pod("a", "deleted"), pod("b", "deleted"), pod("c", "present"), terminating}
	cluster := new(kubetest.Cache).Put(template("ai", "present"), template("other", "deleted"))

	for kind, m := range map[string]evidence.Model{
		"ModelServing": {ModelServing: &state.Snapshot{ModelServing: readModel(t, &workloadv1alpha1.ModelServing{}, "own", "", ""), Pods: pods}},
		"VLLMService":  {VLLMService: &vllm.Snapshot{VLLMService: readModel(t, &aiinfrav1alpha1.VLLMService{}, "own", "", ""), Pods: pods}},
	} {
		a, err := Of(t.Context(), cluster, m)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range a.Findings {
			if f.Subject == "ResourceClaimTemplate" {
				got = append(got, f.Names...)
			}
		}
		if err := gangwaytesting.Equal([]string{"deleted"}, got); err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}
