package inventory_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/inventory"
)

// emptyCluster counts how often its Pods are listed.
type emptyCluster struct {
	client.Reader
	podLists int
}

func (c *emptyCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if _, isOfPods := list.(*corev1.PodList); isOfPods {
		c.podLists++
	}
	return nil
}

func TestThrottledListsPodsOncePerMaxAge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cluster := &emptyCluster{}
		reader := &inventory.Throttled{Reader: cluster, MaxAge: 10 * time.Second}
		for i, want := range []int{1, 1, 1, 2} {
			if _, err := inventory.Read(t.Context(), reader, "team"); err != nil || cluster.podLists != want {
				t.Errorf("read %d: %d lists, want %d; error %v", i, cluster.podLists, want, err)
			}
			time.Sleep(4 * time.Second)
		}
	})
}
