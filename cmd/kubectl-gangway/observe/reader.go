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

// reader reads what the manager's cache contains: it has the selectors and the indexes of the cache. Users may have
// fewer permissions than the manager, so it can do without some objects.
type reader struct {
	source client.Reader
	// selector returns which objects of a kind exist for this reader.
	selector func(runtime.Object) labels.Selector
	// indexes is nil for a reader that reads like the API server.
	indexes memoryclient.Indexes
	missing *missing
}

// missing is what the user may not read.
type missing struct {
	messages []string
	gateways map[client.ObjectKey]bool
}

// everything is the selector of a reader that reads like the API server.
func everything(runtime.Object) labels.Selector { return labels.Everything() }

func (r *reader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	err := r.source.Get(ctx, key, obj, opts...)
	switch {
	case apierrors.IsForbidden(err) && isOptional(obj):
		r.addMissing(err)
		switch o := obj.(type) {
		case *corev1.Node:
			// Otherwise its Pods would be force deleted, and its drain would have ended.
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

// isOptional reports whether the planner can do without an object. Not all users may read these kinds.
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
	// For the cache, a field selector names one of its indexes. Any other selector is for the API server.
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
		return nil // Every plan looks for Nodes that go away. Get reports the missing permission once the status names such a Node.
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

// Inventory implements nodeinventory.SharedReader. It bypasses List, which would hide the Pods of other workloads and missing permissions.
func (r *reader) Inventory(ctx context.Context, namespace string) (nodeinventory.Inventory, error) {
	return nodeinventory.Read(ctx, r.source, namespace)
}

func (r *reader) addMissing(err error) {
	if message := err.Error(); !slices.Contains(r.missing.messages, message) {
		r.missing.messages = append(r.missing.messages, message)
	}
}
