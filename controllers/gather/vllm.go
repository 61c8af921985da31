package gather

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// VLLMServices gathers the snapshots from which VLLMServices are planned.
type VLLMServices struct {
	// Cache is the manager's cache, and Live reads directly from the API server, as in Routes.
	Cache, Live client.Reader
	// Pods is a cache of the Pods of VLLMServices.
	Pods client.Reader
	// Monitors reports whether ServiceMonitors are served.
	Monitors func(context.Context) (bool, error)
	// Routes gathers the model's Service and the objects needed to plan its HTTPRoute.
	Routes *Routes
	// Downloads reads the Jobs that download weights, and their Pods. If it is nil, Live is used.
	Downloads client.Reader
}

// Snapshot gathers the observed state of v.
func (g *VLLMServices) Snapshot(ctx context.Context, v *aiinfrav1alpha1.VLLMService) (vllm.Snapshot, error) {
	s := vllm.Snapshot{VLLMService: v}
	fail := func(err error) (vllm.Snapshot, error) {
		return s, fmt.Errorf("gather the objects of VLLMService %q: %w", v.Name, err)
	}
	var err error
	if s.Route, err = g.Routes.ForVLLMService(ctx, v); err != nil {
		return s, err
	}
	key := client.ObjectKey{Namespace: v.Namespace, Name: names.Deployment(v.Name)}
	if s.Deployment, err = observed(ctx, g.Cache, g.Live, key, &appsv1.Deployment{}); err != nil {
		return fail(err)
	}
	if key.Name = v.Spec.Storage.PVCName; key.Name != "" {
		if s.PVC, err = observed(ctx, g.Cache, nil, key, &corev1.PersistentVolumeClaim{}); err != nil {
			return fail(err)
		}
	}
	var pods corev1.PodList
	err = g.Pods.List(ctx, &pods, client.InNamespace(v.Namespace),
		client.MatchingLabels{names.LabelVLLMService: v.Name}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fail(err)
	}
	s.Pods = pointers(pods.Items)
	s.Blockers.Devices = readDeviceFailures(ctx, cmp.Or(g.Live, g.Cache), s.Pods)
	s.RunningReplicaSets, err = readRunningReplicaSets(ctx, cmp.Or(g.Live, g.Cache), s.Deployment, s.Pods)
	if err != nil {
		return fail(err)
	}
	s.Weights, err = weightsReader{cache: g.Cache, live: g.Live, downloads: g.Downloads}.read(ctx, v, v.Spec.Weights, weightsStatus{v.Status.Weights, v.Status.Conditions}, s.Pods)
	if err != nil {
		return fail(err)
	}
	s.Nodes, err = readNodes(ctx, g.Cache, g.Live, s.Pods, nil)
	if err != nil {
		return fail(err)
	}
	if s.ServiceMonitorInstalled, err = g.Monitors(ctx); err != nil {
		return fail(err)
	}
	if !s.ServiceMonitorInstalled {
		return s, nil
	}
	wanted := g.Live
	if v.Spec.Monitoring == nil || !v.Spec.Monitoring.Enabled {
		wanted = nil
	}
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(vllm.ServiceMonitorKind())
	key.Name = names.ServiceMonitor(v.Name)
	if s.ServiceMonitor, err = observed(ctx, g.Cache, wanted, key, monitor); err != nil {
		return fail(err)
	}
	return s, nil
}
