package watchcache

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

// All views share one cached inventory of nodes and Pods. It is reused for inventoryAge, plus ageOfPod for each Pod in
// it, so that rebuilding it takes only a small fraction of a CPU core in a cluster of any size.
const (
	inventoryAge = 2 * time.Second
	ageOfPod     = 200 * time.Microsecond
)

// Inventory implements nodeinventory.SharedReader. It is the only method that watches Pods that do not belong to
// Gangway, so the console holds those Pods in memory only while it shows the GPUs or explains why a model is not
// scheduled.
func (r *Reader) Inventory(ctx context.Context, namespace string) (nodeinventory.Inventory, error) {
	age := inventoryAge + time.Duration(r.inventoryPods.Load())*ageOfPod
	// If the user can list all Pods, the namespace makes no difference.
	all, err := r.inventories.Get(ctx, "", age)
	if err != nil || all.AllPods {
		return all, err
	}
	return r.inventories.Get(ctx, namespace, age)
}

// slimReader is a client.Reader whose List uses separate watches that keep only the fields that are relevant to
// scheduling.
type slimReader struct {
	client.Reader
	watches *Reader
}

func (r *Reader) readInventory(ctx context.Context, namespace string) (nodeinventory.Inventory, error) {
	found, err := nodeinventory.Read(ctx, slimReader{Reader: r, watches: r}, namespace)
	r.inventoryPods.Store(int64(len(found.Pods)))
	return found, err
}

func (s slimReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return s.watches.list(ctx, list, true, opts)
}

// slim removes the large fields of a Pod or a Node that an inventory does not need.
func slim(obj client.Object) {
	switch o := obj.(type) {
	case *corev1.Pod:
		*o = nodeinventory.Slim(o)
	case *corev1.Node:
		o.Status.Images = nil
	}
}
