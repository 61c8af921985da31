package webhooks_test

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/webhooks"
)

// expectDeviceWarning creates both kinds of model with four parallel workers. An empty text means that no warning may
// mention the resources of the engine.
func (c *testCluster) expectDeviceWarning(t *testing.T, namespace, scheduler string, claims []corev1.PodResourceClaim, resources corev1.ResourceRequirements, text string) {
	t.Helper()
	const flag = "--tensor-parallel-size=4"
	ms := in(namespace, valid("model"))
	pod := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	ms.Spec.SchedulerName, pod.ResourceClaims = scheduler, claims
	pod.Containers[0].Command, pod.Containers[0].Resources = []string{"vllm", "serve", "model", flag}, resources
	v := &aiinfrav1alpha1.VLLMService{
		Namespace: namespace, Name: "model",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v0.36.0", ModelPath: "org/model", ModelName: "model", ExtraArgs: []string{flag},
			SchedulerName: scheduler, ResourceClaims: claims, Resources: resources,
		},
	}
	user, recorder := c.recordingClient(t, "")
	for path, model := range map[string]client.Object{"spec.template.roles[0].entryTemplate.spec.containers[0].resources.": ms, "spec.resources.": v} {
		if err := user.Create(t.Context(), model, client.DryRunAll); err != nil {
			t.Fatal(err)
		}
		warnings := slices.DeleteFunc(recorder.take(), func(w string) bool { return !strings.HasPrefix(w, path) })
		if text == "" && len(warnings) > 0 || text != "" && (len(warnings) != 1 || !strings.Contains(warnings[0], text)) {
			t.Errorf("the warnings for the %T are %q, want %q", model, warnings, text)
		}
	}
}

func TestClaimedGPUsAreReadFromTheCluster(t *testing.T) {
	c := sharedCluster(t)
	kubetest.NeedsKubernetes(t, c.Config, "1.34")
	ns, twoGPUs := c.Namespace(t, nil), nvidia.ClaimSpec(dra.ClassGPU, 2)
	resources := corev1.ResourceRequirements{Claims: []corev1.ResourceClaim{{Name: "gpu"}}}
	for source, claim := range map[client.Object]corev1.PodResourceClaim{
		nvidia.Template(ns, "gpus", twoGPUs):                                  {Name: "gpu", ResourceClaimTemplateName: new("gpus")},
		&resourcev1.ResourceClaim{Namespace: ns, Name: "gpus", Spec: twoGPUs}: {Name: "gpu", ResourceClaimName: new("gpus")},
	} {
		claims := []corev1.PodResourceClaim{claim}
		c.expectDeviceWarning(t, ns, corev1.DefaultSchedulerName, claims, resources, "")
		if err := c.Client.Create(t.Context(), source); err != nil {
			t.Fatal(err)
		}
		c.expectDeviceWarning(t, ns, corev1.DefaultSchedulerName, claims, resources, "needs 4 in each Pod, but it claims 2")
	}
}

func TestVolcanoWarnsAboutAnExtendedResourceOfDRA(t *testing.T) {
	gangwaytesting.Variant(t)
	kubetest.NeedsKubernetes(t, sharedCluster(t).Config, "1.34")
	c, err := startCluster(kubetest.APIServerOptions{FeatureGates: "DRAExtendedResource=true"}, webhooks.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.close(); err != nil {
			t.Error(err)
		}
	})
	four := func(name corev1.ResourceName) corev1.ResourceRequirements {
		return corev1.ResourceRequirements{Limits: corev1.ResourceList{name: resource.MustParse("4")}}
	}
	class := func(name, resource string) client.Object {
		return &resourcev1.DeviceClass{Name: name, Spec: resourcev1.DeviceClassSpec{ExtendedResourceName: &resource}}
	}
	node := &corev1.Node{Name: "device-plugin", Status: corev1.NodeStatus{Capacity: four("amd.com/gpu").Limits}}
	for _, obj := range []client.Object{class(dra.ClassGPU, "nvidia.com/gpu"), class("gpu.amd.com", "amd.com/gpu"), node} {
		if err := c.Client.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	ns := c.Namespace(t, nil)
	c.expectDeviceWarning(t, ns, "volcano", nil, four("nvidia.com/gpu"), `cannot allocate it from DeviceClass "gpu.nvidia.com"`)
	c.expectDeviceWarning(t, ns, "volcano", nil, four("deviceclass.resource.kubernetes.io/mig.nvidia.com"), `from DeviceClass "mig.nvidia.com"`)
	c.expectDeviceWarning(t, ns, "volcano", nil, four("amd.com/gpu"), "")
	c.expectDeviceWarning(t, ns, corev1.DefaultSchedulerName, nil, four("nvidia.com/gpu"), "")
}
