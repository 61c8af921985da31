package watchcache

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

// All views share one inventory for inventoryAge, and for ageOfPod longer with each Pod that it has. So making inventories
// takes a small part of a core in a cluster of any size.
const (
	inventoryAge = 2 * time.Second
	ageOfPod     = 200 * time.Microsecond
)

// Inventory implements nodeinventory.SharedReader. Only this method watches the Pods of other programs. So the console has them only
// while it shows the GPUs, or explains a model that is not scheduled.
func (r *Reader) Inventory(ctx context.Context, namespace string) (nodeinventory.Inventory, error) {
	age := inventoryAge + time.Duration(r.inventoryPods.Load())*ageOfPod
	// For a user who may list all Pods, the namespace makes no difference.
	all, err := r.inventories.Get(ctx, "", age)
	if err != nil || all.AllPods {
		return all, err
	}
	return r.inventories.Get(ctx, namespace, age)
}

// slimReader lists from watches of its own, which keep only what bears on scheduling.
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

// slim removes the large parts of a Pod or a Node.
func slim(obj client.Object) {
	switch o := obj.(type) {
	case *corev1.Pod:
		*o = nodeinventory.Slim(o)
	case *corev1.Node:
		o.Status.Images = nil
	}
}
