package observe

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

// reader reads from a Source as the manager would, either through its cache, with the same label selectors and field
// indexes, or directly. Users may have fewer permissions than the manager, so it tolerates being denied access to some
// objects.
type reader struct {
	source client.Reader
	// selector returns the label selector that limits which objects of a kind this reader sees.
	selector func(runtime.Object) labels.Selector
	// indexes holds the cache's field indexes. It is nil for a reader that imitates uncached reads from the API server.
	indexes memoryclient.Indexes
	missing *missing
}

// missing records the objects that the user lacks permission to read.
type missing struct {
	messages []string
	gateways map[client.ObjectKey]bool
}

// everything selects all objects. It is the selector for a reader that imitates uncached reads from the API server.
func everything(runtime.Object) labels.Selector { return labels.Everything() }

func (r *reader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	err := r.source.Get(ctx, key, obj, opts...)
	switch {
	case apierrors.IsForbidden(err) && isOptional(obj):
		r.addMissing(err)
		switch o := obj.(type) {
		case *corev1.Node:
			// Assume that the Node exists and is cordoned. Otherwise, the planner would force-delete its Pods and
			// consider its drain finished.
			o.Name, o.Spec.Unschedulable = key.Name, true
			return nil
		case *gatewayv1.Gateway:
			r.missing.gateways[key] = true
		}
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	case err != nil:
		return err
	case !r.selector(obj).Matches(labels.Set(obj.GetLabels())):
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	return nil
}

// isOptional reports whether the planner can work without objects of this kind, which not all users may read.
func isOptional(obj runtime.Object) bool {
	switch obj.(type) {
	case *corev1.Node, *metav1.PartialObjectMetadata,
		*gatewayv1.Gateway, *gatewayv1.GatewayClass, *gatewayv1.HTTPRoute, *unstructured.Unstructured:
		return true
	}
	return schedulers.IsGang(obj)
}

func (r *reader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	// For a cached read, a field selector refers to one of the cache's indexes, and is evaluated here. For an uncached
	// read, it goes to the API server.
	var indexed fields.Selector
	if r.indexes != nil {
		indexed, options.FieldSelector = options.FieldSelector, nil
	}
	if requirements, selectable := r.selector(memoryclient.NewItem(list)).Requirements(); selectable && len(requirements) > 0 {
		if options.LabelSelector == nil {
			options.LabelSelector = labels.Everything()
		}
		options.LabelSelector = options.LabelSelector.Add(requirements...)
	}
	err := r.source.List(ctx, list, options)
	if _, isOfNodes := list.(*corev1.NodeList); isOfNodes && indexed != nil && apierrors.IsForbidden(err) {
		return nil // Every plan lists disrupted Nodes, so do not report the missing permission here. The Get method reports it if the status names such a Node.
	}
	if apierrors.IsForbidden(err) && (options.Namespace == "" || isOptional(memoryclient.NewItem(list))) {
		r.addMissing(err)
		return nil
	}
	if err != nil {
		return err
	}
	return r.indexes.Filter(list, indexed)
}

// Inventory implements nodeinventory.SharedReader. It bypasses List, which would filter out the Pods of other workloads
// and hide permission errors.
func (r *reader) Inventory(ctx context.Context, namespace string) (nodeinventory.Inventory, error) {
	return nodeinventory.Read(ctx, r.source, namespace)
}

func (r *reader) addMissing(err error) {
	if message := err.Error(); !slices.Contains(r.missing.messages, message) {
		r.missing.messages = append(r.missing.messages, message)
	}
}
