package webhooks_test

import (
	"slices"
	"strings"
	"testing"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
)

func TestManifestKeepsTheReplicasOfAnAutoscaler(t *testing.T) {
	c := sharedCluster(t)
	adapter := &gangwayv1alpha1.RoleScalingAdapter{
		Name: "decode", Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "model", Role: "decode"},
	}
	for kind, target := range map[string]client.Object{"ModelServing": valid("model"), "VLLMService": qwen(), "RoleScalingAdapter": adapter} {
		t.Run(kind, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			user, warnings := c.recordingClient(t, "")
			gvk, err := user.GroupVersionKindFor(target)
			must(err)
			target.SetNamespace(c.Namespace(t, nil))
			// apply sends the manifest to the server, without spec.replicas for nil.
			apply := func(replicas any, want int64) {
				t.Helper()
				fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(target)
				must(err)
				spec, manifest := fields["spec"].(map[string]any), &unstructured.Unstructured{}
				if spec["replicas"] = replicas; replicas == nil {
					delete(spec, "replicas")
				}
				manifest.Object = map[string]any{"spec": spec, "metadata": map[string]any{"namespace": target.GetNamespace(), "name": target.GetName()}}
				manifest.SetGroupVersionKind(gvk)
				must(user.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("helm")))
				if got, _, _ := unstructured.NestedInt64(manifest.Object, "spec", "replicas"); got != want {
					t.Errorf("a manifest with the replicas %v leaves %d, want %d", replicas, got, want)
				}
			}
			apply(int64(2), 2)
			a := &gangwayv1alpha1.ModelAutoscaler{Namespace: target.GetNamespace(), Name: "a", Spec: gangwayv1alpha1.ModelAutoscalerSpec{
				ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: gvk.GroupVersion().String(), Kind: kind, Name: target.GetName()}, MaxReplicas: 8, TargetRequests: 1,
			}}
			must(user.Create(t.Context(), a))
			apply(int64(1), 1) // No control plane has acted yet.

			a.Status.DesiredReplicas = 5
			must(user.Status().Update(t.Context(), a))
			scales, scale := user.SubResource("scale"), &autoscalingv1.Scale{}
			must(scales.Get(t.Context(), target, scale))
			scale.Spec.Replicas = 5
			must(scales.Update(t.Context(), target, client.WithSubResourceBody(scale), client.FieldOwner(modelautoscalers.FieldManager)))
			for _, replicas := range []any{int64(1), nil, int64(0), int64(7)} {
				warnings.take()
				apply(replicas, 5)
				if got := warnings.take(); !slices.ContainsFunc(got, func(w string) bool { return strings.Contains(w, `remains 5, because ModelAutoscaler "a"`) }) {
					t.Errorf("warnings for %v: %q", replicas, got)
				}
			}
			must(user.Delete(t.Context(), a))
			apply(int64(1), 1)
		})
	}
}
