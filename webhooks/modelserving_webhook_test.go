package webhooks_test

import (
	"context"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestAllErrorsAreReportedTogether(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := in(ns, valid("sample"))
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"prefil": 1, "decode": 3}}
	ms.Spec.Template.Roles[0].WorkerReplicas = 1
	ms.Spec.Template.Roles[1].EntryTemplate.Spec.Containers[0].Image = ""
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm"}

	want := []string{
		"spec.template.gangPolicy.minRoleReplicas[decode]",
		"spec.template.gangPolicy.minRoleReplicas[prefil]",
		"spec.template.roles[0].workerTemplate",
		"spec.template.roles[1].entryTemplate.spec.containers[0].image",
		"spec.gatewayRef.sectionName",
		"spec.gatewayRef.host",
	}
	err := cluster.Client.Create(t.Context(), ms.DeepCopy())
	expectInvalid(t, err, want...)
	for _, part := range []string{`denied the request`, `did you mean "prefill"?`, `decrease it to 2 or less`} {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("the message does not contain %q: %v", part, err)
		}
	}
	expectInvalid(t, cluster.Client.Create(t.Context(), ms.DeepCopy(), client.DryRunAll), want...)
}

func TestModelServingWarnings(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	c, warnings := cluster.recordingClient(t, "")
	ms := in(ns, valid("sample"))
	if err := c.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	if got := warnings.take(); len(got) > 0 {
		t.Errorf("unexpected warnings: %q", got)
	}

	ms.Spec.Replicas = ptr.To[int32](1)
	ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "gang"}}
	if err := c.Update(t.Context(), ms, client.DryRunAll); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"spec.replicas: a rollout that stops all replicas simultaneously causes downtime; in rolloutStrategy.rollingUpdateConfiguration, set maxSurge: 1 and maxUnavailable: 0 if the cluster has the capacity, or use 2 or more replicas with maxUnavailable: 1",
		`spec.plugins[0]: Gangway ignores unknown plugins, settings and roles; remove "gang" and make its changes in the templates, or ` +
			`use type BuiltIn with one of "vllm", "sglang", "headless-service", "lws-standard-labels", "demo-pod-tweaks"`,
	}
	if diff := cmp.Diff(want, warnings.take()); diff != "" {
		t.Errorf("warnings (-want +got):\n%s", diff)
	}
	stored := &workloadv1alpha1.ModelServing{}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(ms), stored); err != nil {
		t.Fatal(err)
	}
	if len(stored.Spec.Plugins) > 0 {
		t.Error("a dry run changed the object")
	}
}

func TestScaleIsValidated(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := in(ns, valid(strings.Repeat("a", 49))) // With this name, the ordinal of a group can have one digit.
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	scaleTo := func(n int32, opts ...client.SubResourceUpdateOption) error {
		scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: n}}
		return cluster.Client.SubResource("scale").Update(t.Context(), ms, append(opts, client.WithSubResourceBody(scale))...)
	}
	if err := scaleTo(10); err != nil {
		t.Errorf("scale to 10: %v", err)
	}
	for _, opts := range [][]client.SubResourceUpdateOption{nil, {client.DryRunAll}} {
		err := scaleTo(11, opts...)
		expectInvalid(t, err, "spec.replicas")
		if !strings.Contains(err.Error(), "use at most 10 replicas") {
			t.Errorf("the message does not contain the maximum: %v", err)
		}
	}
	if err := scaleTo(0); err != nil {
		t.Errorf("scale to 0: %v", err)
	}
}

// withoutWebhook runs create while the validating webhooks are not installed, to create objects that the current
// rules reject.
func withoutWebhook(t *testing.T, cluster *testCluster, ns string, create func()) {
	t.Helper()
	installed := &admissionregistrationv1.ValidatingWebhookConfiguration{}
	if err := cluster.Client.Get(t.Context(), client.ObjectKey{Name: "gangway-validating"}, installed); err != nil {
		t.Fatal(err)
	}
	bad := in(ns, valid("probe"))
	bad.Spec.Template.Roles[0].WorkerReplicas = 1
	expectValidation := func(want bool) {
		gangwaytesting.Eventually(t, "the webhook is bypassed", func(ctx context.Context) error {
			err := cluster.Client.Create(ctx, bad.DeepCopy(), client.DryRunAll)
			if apierrors.IsInvalid(err) == want {
				return nil
			}
			return errNotYet
		})
	}
	if err := cluster.Client.Delete(t.Context(), installed); err != nil {
		t.Fatal(err)
	}
	expectValidation(false)
	create()
	installed.ObjectMeta.ResourceVersion, installed.ObjectMeta.UID = "", ""
	if err := cluster.Client.Create(t.Context(), installed); err != nil {
		t.Fatal(err)
	}
	expectValidation(true)
}

func TestInvalidOldObjectCanBeUpdated(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	c, warnings := cluster.recordingClient(t, "")

	old := in(ns, valid("old"))
	old.Finalizers = []string{"example.com/keep"}
	old.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"prefill": 5, "decode": 1}}
	old.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "missing", SectionName: "http"}
	withoutWebhook(t, cluster, ns, func() {
		if err := cluster.Client.Create(t.Context(), old); err != nil {
			t.Fatal(err)
		}
	})
	warnings.take()

	old.Labels = map[string]string{"team": "a"}
	if err := c.Update(t.Context(), old); err != nil {
		t.Fatalf("label an old object: %v", err)
	}
	want := []string{
		"spec.template.gangPolicy.minRoleReplicas[prefill]: Invalid value: 5: a gang must not require more replicas of a role than the role has; decrease it to 2 or less, or increase spec.template.roles[0].replicas from 2 to 5 (accepted, since the update does not change it)",
		`spec.gatewayRef.host: Required value: host must be a lowercase DNS name, optionally starting with "*."; add the model's hostname, for example "llm.example.com" (accepted, since the update does not change it)`,
	}
	if diff := cmp.Diff(want, warnings.take()); diff != "" {
		t.Errorf("warnings (-want +got):\n%s", diff)
	}
	old.Status.Replicas = 1
	if err := c.Status().Update(t.Context(), old); err != nil {
		t.Errorf("write the status of an old object: %v", err)
	}
	old.Spec.Replicas = ptr.To[int32](3)
	if err := c.Update(t.Context(), old); err != nil {
		t.Errorf("scale an old object: %v", err)
	}
	old.Spec.Template.GangPolicy.MinRoleReplicas["prefill"] = 6
	expectInvalid(t, c.Update(t.Context(), old.DeepCopy()), "spec.template.gangPolicy.minRoleReplicas[prefill]")

	// An object that is being deleted is not validated.
	if err := c.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(old), old); err != nil {
		t.Fatal(err)
	}
	old.Finalizers = nil
	old.Spec.Template.GangPolicy.MinRoleReplicas["prefill"] = 7
	if err := c.Update(t.Context(), old); err != nil {
		t.Errorf("remove the finalizer of an object that is being deleted: %v", err)
	}
}

func TestVLLMServiceIsValidated(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	c, warnings := cluster.recordingClient(t, "")
	v := in(ns, qwen())
	if err := c.Create(t.Context(), v); err != nil {
		t.Fatal(err)
	}
	if got := warnings.take(); len(got) > 0 {
		t.Errorf("unexpected warnings: %q", got)
	}
	v.Spec.ModelPath = "/elsewhere"
	v.Spec.ExtraArgs = []string{"--max-model-len=1"}
	v.Spec.EngineArgs.GPUMemoryUtilization = "2"
	expectInvalid(t, c.Update(t.Context(), v.DeepCopy()), "spec.modelPath", "spec.engineArgs.gpuMemoryUtilization", "spec.extraArgs[0]")

	bad := in(ns, qwen())
	bad.Name = "qwen2.5"
	expectInvalid(t, c.Create(t.Context(), bad), "metadata.name")

	// The API server validates the Pods of the Deployment.
	bad = in(ns, qwen())
	bad.Name = "bad"
	bad.Spec.Env = []corev1.EnvVar{{Name: "A=B"}}
	bad.Spec.Labels = map[string]string{"team": "a b"}
	bad.Spec.NodeSelector = map[string]string{"gpu type": "a100"}
	bad.Spec.Resources.Requests = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("2")}
	bad.Spec.ServiceAccountName = "My_Account"
	bad.Spec.Storage.SubPath = "../a"
	expectInvalid(t, c.Create(t.Context(), bad), "spec.env[0].name", "spec.labels", "spec.nodeSelector",
		"spec.resources.requests", "spec.serviceAccountName", "spec.storage.subPath")
}

func TestSampleIsAccepted(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	c, _ := cluster.recordingClient(t, "")
	sample := gangwaytesting.Sample().Obj()
	sample.UID, sample.Generation = "", 0
	if err := c.Create(t.Context(), in(ns, sample)); err != nil {
		t.Errorf("the sample is rejected: %v", err)
	}
}
