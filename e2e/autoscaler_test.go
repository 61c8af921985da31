//go:build !kind

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const metricsAPI = "/apis/metrics.k8s.io/v1beta1"

// podMetrics answers as a metrics server does. The Pods that match the selector share a load of three times the
// target of the autoscaler.
func podMetrics(w http.ResponseWriter, r *http.Request) {
	selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	var list corev1.PodList
	if err := k8s.List(r.Context(), &list, client.InNamespace(r.PathValue("namespace")), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	usage := fmt.Sprintf("%dMi", 300/max(1, len(list.Items)))
	items := []any{}
	for _, p := range list.Items {
		items = append(items, map[string]any{
			"metadata":  map[string]any{"name": p.Name, "namespace": p.Namespace},
			"timestamp": time.Now().UTC().Format(time.RFC3339), "window": "1s",
			"containers": []any{map[string]any{"name": p.Spec.Containers[0].Name, "usage": map[string]any{"cpu": "1", "memory": usage}}},
		})
	}
	writeJSON(w, map[string]any{"kind": "PodMetricsList", "apiVersion": "metrics.k8s.io/v1beta1", "metadata": map[string]any{}, "items": items})
}

func writeJSON(w http.ResponseWriter, body map[string]any) {
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(body); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// metricsServer registers a metrics API for Pods that this process serves.
func metricsServer(t *testing.T) {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+metricsAPI, func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, map[string]any{"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "metrics.k8s.io/v1beta1", "resources": []any{
			map[string]any{"name": "pods", "singularName": "", "namespaced": true, "kind": "PodMetrics", "verbs": []any{"get", "list"}},
		}})
	})
	mux.HandleFunc("GET "+metricsAPI+"/namespaces/{namespace}/pods", podMetrics)
	server := httptest.NewTLSServer(mux)
	t.Cleanup(server.Close)
	address, err := url.Parse(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	port, err := strconv.ParseInt(address.Port(), 10, 32)
	if err != nil {
		t.Fatal(err)
	}
	service := &corev1.Service{
		Name: "metrics", Namespace: namespace(t),
		Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeExternalName, ExternalName: "localhost"},
	}
	registration := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
		"metadata": map[string]any{"name": "v1beta1.metrics.k8s.io"},
		"spec": map[string]any{
			"group": "metrics.k8s.io", "version": "v1beta1", "groupPriorityMinimum": int64(100), "versionPriority": int64(100),
			"insecureSkipTLSVerify": true,
			"service":               map[string]any{"namespace": service.Namespace, "name": service.Name, "port": port},
		},
	}}
	create(t, service, registration)
	t.Cleanup(func() {
		// Namespaces cannot be deleted while a registered API is unavailable.
		if err := k8s.Delete(context.Background(), registration); err != nil && !apierrors.IsNotFound(err) {
			t.Error(err)
		}
	})
	gangwaytesting.Eventually(t, "the metrics API responds", func(context.Context) error {
		_, err := runKubectl(t.Context(), "get", "--raw", metricsAPI+"/namespaces/default/pods")
		return err
	})
}

// scaleAutomatically creates a HorizontalPodAutoscaler with the load of podMetrics.
func scaleAutomatically(t *testing.T, target client.Object, apiVersion, kind string) *autoscalingv2.HorizontalPodAutoscaler {
	t.Helper()
	autoscaler := &autoscalingv2.HorizontalPodAutoscaler{
		Name: target.GetName(), Namespace: target.GetNamespace(),
		Spec: autoscalingv2.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{APIVersion: apiVersion, Kind: kind, Name: target.GetName()},
			MinReplicas:    ptr.To[int32](1), MaxReplicas: 5,
			Metrics: []autoscalingv2.MetricSpec{{Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{
				Name:   corev1.ResourceMemory,
				Target: autoscalingv2.MetricTarget{Type: autoscalingv2.AverageValueMetricType, AverageValue: new(resource.MustParse("100Mi"))},
			}}},
		},
	}
	create(t, autoscaler)
	return autoscaler
}

// waitForAutoscaler waits until the autoscaler wants three replicas and its target has them in its spec.
func waitForAutoscaler(t *testing.T, autoscaler *autoscalingv2.HorizontalPodAutoscaler) {
	t.Helper()
	gangwaytesting.Eventually(t, "the autoscaler has scaled", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(autoscaler), autoscaler); err != nil {
			return err
		}
		if s := autoscaler.Status; s.CurrentReplicas != 3 || s.DesiredReplicas != 3 {
			return fmt.Errorf("the autoscaler has %d current and %d desired replicas, want 3 and 3; conditions: %+v", s.CurrentReplicas, s.DesiredReplicas, s.Conditions)
		}
		return nil
	})
}

func TestHorizontalPodAutoscaler(t *testing.T) {
	t.Parallel()
	metricsServer(t)
	// The test ends after its parallel subtests, and with it the metrics server.
	t.Run("scales groups", testAutoscalerOfGroups)
	t.Run("scales a role", testAutoscalerOfRole)
}

// The selector of the scale subresource matches one Pod of each group, so a HorizontalPodAutoscaler counts
// groups. It writes spec.replicas, which the webhook validates.
func testAutoscalerOfGroups(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 1, 1)
	create(t, ms)
	waitReady(t, ms)
	autoscaler := scaleAutomatically(t, ms, workloadv1alpha1.GroupVersion.String(), workloadv1alpha1.ModelServingKind)
	waitForAutoscaler(t, autoscaler)
	waitStable(t, ms)
	if n := ptr.Deref(ms.Spec.Replicas, 1); n != 3 {
		t.Errorf("spec.replicas is %d, want 3", n)
	}
	waitForAutoscaler(t, autoscaler)
}

// Two groups have one replica of the role each, which have one and a half times the load that the autoscaler wants.
// It wants three replicas, so each group gets two. Then the load is lower, but three replicas are still necessary.
func testAutoscalerOfRole(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	create(t, ms)
	waitReady(t, ms)
	adapter := &gangwayv1alpha1.RoleScalingAdapter{
		Name: "server", Namespace: ms.Namespace,
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: ms.Name, Role: "server"},
	}
	create(t, adapter)
	autoscaler := scaleAutomatically(t, adapter, gangwayv1alpha1.GroupVersion.String(), gangwayv1alpha1.RoleScalingAdapterKind)
	waitForAutoscaler(t, autoscaler)
	gangwaytesting.Eventually(t, "the role is scaled", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(adapter), adapter); err != nil {
			return err
		}
		if adapter.Status.Replicas != 4 {
			return fmt.Errorf("status.replicas is %d, want 4: %+v", adapter.Status.Replicas, adapter.Status.Conditions)
		}
		return nil
	})
	waitStable(t, ms)
	waitForAutoscaler(t, autoscaler)
	if n := ptr.Deref(ms.Spec.Template.Roles[0].Replicas, 1); n != 2 || *ms.Spec.Replicas != 2 {
		t.Errorf("%d groups with %d replicas of the role, want 2 and 2", *ms.Spec.Replicas, n)
	}
}
