package change

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	. "github.com/gangway-serving/gangway/internal/testing"
)

func TestAppliedBy(t *testing.T) {
	managed := func(entries ...metav1.ManagedFieldsEntry) *ModelServingWrapper {
		ms := Sample()
		ms.ManagedFields = entries
		return ms
	}
	cases := map[string]struct {
		ms   *ModelServingWrapper
		want string
	}{
		"nobody":             {Sample(), ""},
		"kubectl apply":      {Sample().Annotation("kubectl.kubernetes.io/last-applied-configuration", "{}"), "kubectl apply"},
		"Argo CD":            {Sample().Annotation("argocd.argoproj.io/tracking-id", "a").Annotation("kubectl.kubernetes.io/last-applied-configuration", "{}"), "Argo CD"},
		"Flux":               {Sample().Label("kustomize.toolkit.fluxcd.io/name", "a"), "Flux"},
		"Helm":               {Sample().Annotation("meta.helm.sh/release-name", "a"), "Helm"},
		"server-side apply":  {managed(metav1.ManagedFieldsEntry{Operation: "Update", Manager: "a"}, metav1.ManagedFieldsEntry{Operation: "Apply", Manager: "kubectl"}), "kubectl apply"},
		"an operator":        {managed(metav1.ManagedFieldsEntry{Operation: "Apply", Manager: "platform"}), "platform"},
		"an applied status":  {managed(metav1.ManagedFieldsEntry{Operation: "Apply", Manager: "platform", Subresource: "status"}), ""},
		"kubectl edit, once": {managed(metav1.ManagedFieldsEntry{Operation: "Update", Manager: "kubectl-edit"}), ""},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := appliedBy(toUnstructured(t, tc.ms.Obj())); got != tc.want {
				t.Errorf("appliedBy = %q, want %q", got, tc.want)
			}
		})
	}
}

func TestUnknownFieldsAreExplained(t *testing.T) {
	err := explainUnknownField("ModelServing", errors.New(`strict decoding error: unknown field "spec.rolloutStrategy.paused"`))
	const want = "the cluster's API for ModelServings does not have the field spec.rolloutStrategy.paused, so nothing was changed: upgrade Gangway and its CRDs"
	if diff := cmp.Diff(want, err.Error()); diff != "" {
		t.Errorf("error (-want +got):\n%s", diff)
	}
}
