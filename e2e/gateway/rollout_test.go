package gateway

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// This test updates three groups while four clients send requests. No request fails, for two reasons:
//   - Gangway replaces at most maxUnavailable groups at the same time. With 1, two Pods are always Ready.
//   - During the preStop sleep, the server of a deleted Pod accepts requests until the Gateway has removed
//     the Pod from its endpoints. The server then completes its open requests.
//
// The second case checks that the test detects failed requests.
func TestRequestsDuringARollingUpdate(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	tests := map[string]struct {
		maxUnavailable int
		wantLeast      int
		wantFailures   bool
	}{
		"no request fails when one group is replaced at a time": {maxUnavailable: 1, wantLeast: 2},
		"requests fail when all groups are replaced at once":    {maxUnavailable: 3, wantLeast: 0, wantFailures: true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s, ms := threeGroups(namespace(t, nil), tc.maxUnavailable)
			g := makeGateway(ms.Namespace, listener(nil))
			create(t, g, ms)
			address := s.waitReady(t)
			waitServed(t, httpClient(g, nil), address, "llm")
			old := entryPods(t, ms)

			stop := modelserver.StartLoad(t.Context(), httpClient(g, nil), address, "llm")
			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
				ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "registry.example.com/vllm-openai:v2"
			})
			least := len(old)
			gangwaytesting.Eventually(t, "the rollout", func(ctx context.Context) error {
				ready, outdated := 0, 0
				for name, p := range entryPods(t, ms) {
					if p.ready {
						ready++
					}
					if p.uid == old[name].uid {
						outdated++
					}
				}
				least = min(least, ready)
				if outdated > 0 {
					return fmt.Errorf("%d Pods have not been replaced", outdated)
				}
				return s.condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
			})
			result := stop()

			t.Logf("%d requests, %d failed, at least %d Pods Ready, served by %v", result.Sent, len(result.Failed), least, result.ServedBy)
			if tc.wantFailures != (len(result.Failed) > 0) {
				t.Errorf("%d of %d requests failed, among them %q", len(result.Failed), result.Sent, result.Failed[:min(3, len(result.Failed))])
			}
			if least < tc.wantLeast {
				t.Errorf("at one time only %d of %d Pods were Ready, with maxUnavailable %d", least, len(old), tc.maxUnavailable)
			}
			if result.Sent < 30 || result.Sent >= modelserver.MaxLoadRequests {
				t.Errorf("%d requests, want 30 to %d, so that the load covers the update", result.Sent, modelserver.MaxLoadRequests)
			}
		})
	}
}

// threeGroups returns a ModelServing with three groups of one Pod.
func threeGroups(namespace string, maxUnavailable int) (*service, *workloadv1alpha1.ModelServing) {
	entry := vllm("llm")
	entry.Args = append(entry.Args, "--shutdown-timeout=10")
	entry.Env = []corev1.EnvVar{{Name: modelserver.EnvStartDelay, Value: "1s"}}
	entry.Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 2}}}
	ms := &workloadv1alpha1.ModelServing{
		Namespace: namespace, Name: "llm",
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas: ptr.To[int32](3),
			RolloutStrategy: &workloadv1alpha1.RolloutStrategy{
				RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{MaxUnavailable: new(intstr.FromInt(maxUnavailable))},
			},
			GatewayRef: &workloadv1alpha1.GatewayReference{Name: gatewayName, SectionName: "http", Host: hostOf(namespace, "llm")},
			Template: workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{{
				Name:     "serve",
				Replicas: ptr.To[int32](1),
				EntryTemplate: workloadv1alpha1.PodTemplateSpec{
					Metadata: &workloadv1alpha1.PodMetadata{Annotations: map[string]string{
						node.TokenIntervalAnnotation: "50ms",
					}},
					Spec: corev1.PodSpec{Containers: []corev1.Container{entry}},
				},
			}}},
		},
	}
	return &service{Object: ms, status: func() (int64, []metav1.Condition, string) {
		return ms.Status.ObservedGeneration, ms.Status.Conditions, ms.Status.Address
	}}, ms
}

type pod struct {
	uid   types.UID
	ready bool
}

func entryPods(t *testing.T, ms *workloadv1alpha1.ModelServing) map[string]pod {
	t.Helper()
	list := corev1.PodList{}
	if err := k8s.List(t.Context(), &list, client.InNamespace(ms.Namespace), client.MatchingLabels{
		names.LabelModelServing: ms.Name, names.LabelEntry: names.EntryValue,
	}); err != nil {
		t.Fatalf("list the Pods of %q: %v", ms.Name, err)
	}
	pods := map[string]pod{}
	for _, p := range list.Items {
		pods[p.Name] = pod{uid: p.UID, ready: isReady(p)}
	}
	return pods
}
