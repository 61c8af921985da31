package webhooks_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var (
	claimWithMode = manifests("v1", "PersistentVolumeClaim", "accessModes: [%s], resources: {requests: {storage: 1Gi}}")
	vllmOfHub     = manifests("aiinfra.example.com/v1alpha1", "VLLMService",
		"image: 'vllm/vllm-openai:v0.36.0', modelPath: Qwen/Qwen3-8B, modelName: qwen, resources: {limits: {nvidia.com/gpu: 1}}, %s")
)

func TestUnsuitableClaimOfWeightsGetsAWarning(t *testing.T) {
	const target = "maxReplicas: %s, scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: chat}"
	var (
		single, two = vllmOfHub("chat", "weights: {claimName: models}"), vllmOfHub("chat", "weights: {claimName: models}, replicas: 2")
		ofOneNode   = claimWithMode("models", "ReadWriteOnce")
		scaler      = manifests("gangway.dev/v1alpha1", "ModelAutoscaler", target)
		hpa         = manifests("autoscaling/v2", "HorizontalPodAutoscaler", target)
	)
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	for name, tc := range map[string]struct {
		existing      []string
		created, want string
	}{
		"another claim":         {[]string{claimWithMode("other", "ReadWriteMany")}, single, `"models" does not exist`},
		"a shared claim":        {[]string{claimWithMode("models", "ReadWriteMany")}, two, ""},
		"two replicas":          {[]string{ofOneNode}, two, "the model has 2 replicas"},
		"at most one replica":   {[]string{ofOneNode, scaler("a", "1"), hpa("a", "1")}, single, ""},
		"an earlier autoscaler": {[]string{ofOneNode, scaler("a", "2")}, single, `the model has ModelAutoscaler "a"`},
		"an HPA":                {[]string{ofOneNode, hpa("a", "2")}, single, `the model has HorizontalPodAutoscaler "a"`},
		"a later autoscaler":    {[]string{ofOneNode, single}, scaler("a", "2"), "spec.weights.claimName of the model"},
	} {
		t.Run(name, func(t *testing.T) {
			namespace := c.Namespace(t, nil)
			c.createManifests(t, namespace, tc.existing...)
			warnings.expect(t, warnings.dryRunInTime(t, user, manifestOf(t, namespace, tc.created)), tc.want)
		})
	}
}

func TestScaleBeyondTheClaimOfWeightsGetsAWarning(t *testing.T) {
	c := sharedCluster(t)
	ms := gangwaytesting.MakeModelServing("chat").Namespace(c.Namespace(t, nil)).Role(gangwaytesting.MakeRole("server").Obj()).Obj()
	ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	c.createManifests(t, ms.Namespace, claimWithMode("models", "ReadWriteOnce"))
	if err := c.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	user, warnings := c.recordingClient(t, "")
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 3}}
	warnings.expect(t, user.SubResource("scale").Update(t.Context(), ms, client.WithSubResourceBody(scale)), "the model has 3 replicas")
}

// The policy of this test conflicts only with Pods that mount the weights.
func TestDryRunHasTheWeights(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.Namespace(t, nil)
	c.createManifests(t, namespace, claimWithMode("models", "ReadWriteMany"))
	podWebhook(t, c, namespace, admissionregistrationv1.SideEffectClassNone, func(*http.Request) string {
		return `[{"op": "add", "path": "/spec/volumes/-", "value": {"name": "gangway-weights", "emptyDir": {}}}]`
	})
	ms := oneRole(namespace)
	ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	user, warnings := c.recordingClient(t, "")
	for _, model := range []client.Object{ms, manifestOf(t, namespace, vllmOfHub("chat", "weights: {claimName: models}"))} {
		gangwaytesting.Eventually(t, "a warning about the volume of "+model.GetName(), func(context.Context) error {
			if err := warnings.dryRunInTime(t, user, model.DeepCopyObject().(client.Object)); err != nil {
				return err
			}
			return gangwaytesting.Equal(true, strings.Contains(strings.Join(warnings.take(), " "), `Duplicate value: "gangway-weights"`))
		})
	}
}

func (c *testCluster) createManifests(t *testing.T, namespace string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if err := c.Client.Create(t.Context(), manifestOf(t, namespace, text)); err != nil {
			t.Fatal(err)
		}
	}
}
