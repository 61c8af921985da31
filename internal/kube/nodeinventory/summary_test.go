package nodeinventory_test

import (
	"context"
	"encoding/json"
	"fmt"
	"runtime"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

const (
	podCount, podsPerNode = 3000, 30

	typicalPod = `{"metadata": {"namespace": "shop", "name": "web-5d9c7b6f4-%d", "resourceVersion": "1",
	"labels": {%q: "web", "pod-template-hash": "5d9c7b6f4"}, "annotations": {"prometheus.io/scrape": "true"},
	"ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-5d9c7b6f4"}]},
	"spec": {"nodeName": "node-%d", "tolerations": [{"key": "node.kubernetes.io/not-ready"}, {"key": "node.kubernetes.io/unreachable"}],
	"containers": [{"name": "web", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "1Gi"}}},
	{"name": "mesh", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "1Gi"}}}]},
	"status": {"phase": "Running", "conditions": [{"type": "Ready"}, {"type": "Initialized"}, {"type": "PodScheduled"}, {"type": "ContainersReady"}],
	"containerStatuses": [{"name": "web", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "1Gi"}}},
	{"name": "mesh", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "1Gi"}}}]}}`
)

// largeCluster decodes each page anew, as a client does.
type largeCluster struct {
	client.Reader
	label    string
	quotaErr error
}

func (c largeCluster) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.ResourceQuotaList:
		return c.quotaErr
	case *corev1.NodeList:
		list.Items = make([]corev1.Node, podCount/podsPerNode)
		for i := range list.Items {
			list.Items[i].Name = fmt.Sprint("node-", i)
		}
	case *corev1.PodList:
		o := (&client.ListOptions{}).ApplyOptions(opts)
		first, _ := strconv.Atoi(o.Continue)
		list.Items = make([]corev1.Pod, min(int(o.Limit), podCount-first))
		for i := range list.Items {
			if err := json.Unmarshal(fmt.Appendf(nil, typicalPod, first+i, c.label, (first+i)/podsPerNode), &list.Items[i]); err != nil {
				return err
			}
		}
		if next := first + len(list.Items); next < podCount {
			list.Continue = strconv.Itoa(next)
		}
	}
	return nil
}

func bytesPerPod(t *testing.T, read func() (capacity.View, error)) int64 {
	t.Helper()
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	before := heap()
	view, err := read()
	if err != nil {
		t.Fatal(err)
	}
	retained := heap() - before
	for _, node := range view.Cluster.Nodes {
		if node.Free[corev1.ResourcePods] != -podsPerNode || node.Free[corev1.ResourceCPU] != -2000*podsPerNode {
			t.Fatalf("node %s has %v free", node.Name, node.Free)
		}
	}
	return retained / podCount
}

func TestASummaryRetainsLittleMemory(t *testing.T) {
	for label, limit := range map[string]int64{"app": 200, podmeta.LabelModelServing: 4000} {
		cluster := largeCluster{label: label}
		full := bytesPerPod(t, func() (capacity.View, error) {
			found, err := nodeinventory.Read(t.Context(), cluster, "")
			return found.View, err
		})
		summary := bytesPerPod(t, func() (capacity.View, error) { return nodeinventory.ReadSummary(t.Context(), cluster) })
		t.Logf("Pods with the label %s: %d bytes each in an inventory, %d in a summary", label, full, summary)
		if summary > limit {
			t.Errorf("want at most %d bytes", limit)
		}
	}
}

func TestASummaryFailsIfQuotasAreTemporarilyUnreadable(t *testing.T) {
	cluster := largeCluster{label: "app", quotaErr: apierrors.NewTooManyRequests("busy", 1)}
	if _, err := nodeinventory.ReadSummary(t.Context(), cluster); !apierrors.IsTooManyRequests(err) {
		t.Errorf("got the error %v", err)
	}
}
