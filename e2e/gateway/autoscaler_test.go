package gateway

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Streams make a model grow, its manifest takes nothing away, and it shrinks when they have ended.
func TestAutoscalerFollowsRequests(t *testing.T) {
	t.Parallel()
	m := newModel(t, withWorker(time.Second))
	m.SetGroupVersionKind(workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind))
	m.Spec.Replicas, m.Spec.GatewayRef.DrainSeconds = new(int32(1)), new(int32(0))
	m.role().WorkerReplicas, m.role().WorkerTemplate = 0, nil
	raw, err := yaml.Marshal(m.ModelServing)
	if err != nil {
		t.Fatal(err)
	}
	manifest := filepath.Join(t.TempDir(), "model.yaml")
	if err := os.WriteFile(manifest, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", "--server-side", "-f", manifest)
	a := &gangwayv1alpha1.ModelAutoscaler{
		Namespace: m.Namespace, Name: m.Name,
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: m.APIVersion, Kind: m.Kind, Name: m.Name},
			MaxReplicas:    2, TargetRequests: 2, ScaleDownDelay: "1h",
		},
	}
	create(t, m.gateway, a)
	await := func(replicas int32, reason string) {
		t.Helper()
		gangwaytesting.Eventually(t, fmt.Sprint(replicas, " replicas serve"), func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(a), a); err != nil {
				return err
			}
			ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
			if a.Status.DesiredReplicas != replicas || a.Status.ServingReplicas != replicas || ready.Reason != reason {
				return fmt.Errorf("status %+v, want the reason %s", a.Status, reason)
			}
			return nil
		})
	}
	m.waitServed(t)
	await(1, gangwayv1alpha1.ReasonScaled)

	streams := m.startStreams(t)
	await(2, gangwayv1alpha1.ReasonAtMaxReplicas)
	streams.waitOpenOn(t, m.servers(t)...)
	for _, serverSide := range []string{"--server-side=true", "--server-side=false"} {
		if out := kubectl(t, "apply", serverSide, "-f", manifest, "-o", "jsonpath=replicas={.spec.replicas}"); !strings.Contains(out, "replicas=2") {
			t.Errorf("kubectl apply %s: %s", serverSide, out)
		}
	}
	for want, args := range map[string][]string{
		"ModelAutoscaler llm: sets the replicas to 2": {"why", "ms/llm"},
		gangwayv1alpha1.ReasonAtMaxReplicas:           {"top", "--window=100ms"},
	} {
		if out := command(t, "bin/kubectl-gangway", append(args, "-n", m.Namespace)...); !strings.Contains(out, want) {
			t.Errorf("%s does not say %q:\n%s", args[0], want, out)
		}
	}
	streams.wantAllComplete(t)

	edit(t, a, func(a *gangwayv1alpha1.ModelAutoscaler) { a.Spec.ScaleDownDelay = "2s" })
	await(1, gangwayv1alpha1.ReasonScaled)
}
