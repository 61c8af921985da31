//go:build !kind

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const vllmWithNewFields = `apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: qwen}
spec:
  image: vllm/vllm-openai:v0.18.0
  modelPath: Qwen/Qwen3-0.6B
  modelName: qwen
  resources: {claims: [{name: gpu}]}
  resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
`

// The newest Kubernetes keeps all of these fields, and the oldest none.
func TestWarningsNameTheFieldsThatAreDropped(t *testing.T) {
	t.Parallel()
	var warnings string
	apply := func(args ...string) {
		t.Helper()
		gangwaytesting.Eventually(t, "a dry run that ends in time", func(context.Context) error {
			warnings = kubectl(t, append([]string{"apply", "--dry-run=server"}, args...)...)
			return gangwaytesting.Equal(false, strings.Contains(warnings, "did not respond"))
		})
		kubectl(t, append([]string{"apply"}, args...)...)
	}
	check := func(field string, dropped bool) {
		t.Helper()
		t.Logf("%s is dropped: %v", field, dropped)
		if strings.Contains(warnings, field+": the API server drops") != dropped {
			t.Errorf("the warnings say otherwise:\n%s", warnings)
		}
	}
	ms := singleRole(t, 1, 0)
	spec := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	spec.Volumes = []corev1.Volume{{Name: "model", Image: &corev1.ImageVolumeSource{Reference: imageName(2)}}}
	spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}}
	spec.HostUsers = new(false)
	spec.Containers[0].SecurityContext = &corev1.SecurityContext{ProcMount: ptr.To(corev1.UnmaskedProcMount)}
	apply("-f", writeManifest(t, ms))
	waitReady(t, ms)
	stored := mustPods(t, ms, nil)[0].Spec
	check("entryTemplate.spec.volumes[0].image", len(stored.Volumes) == 0 || stored.Volumes[0].Image == nil)
	check("entryTemplate.spec.resources", stored.Resources == nil)
	check("entryTemplate.spec.hostUsers", stored.HostUsers == nil)
	check("securityContext.procMount", ptr.Deref(stored.Containers[0].SecurityContext.ProcMount, "") != corev1.UnmaskedProcMount)

	file := filepath.Join(t.TempDir(), "qwen.yaml")
	if err := os.WriteFile(file, []byte(vllmWithNewFields), 0o600); err != nil {
		t.Fatal(err)
	}
	apply("-n", ms.Namespace, "-f", file)
	var d appsv1.Deployment
	gangwaytesting.Eventually(t, "the Deployment", func(ctx context.Context) error {
		return k8s.Get(ctx, client.ObjectKey{Namespace: ms.Namespace, Name: "qwen"}, &d)
	})
	check("spec.resourceClaims", d.Spec.Template.Spec.ResourceClaims == nil)
	check("spec.resources.claims", d.Spec.Template.Spec.Containers[0].Resources.Claims == nil)
}
