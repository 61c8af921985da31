package nodeinventory

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// readRules lists the ResourceQuotas and Volcano queues, and other kinds only if a quota or a queue depends on them. It
// does not return an error, because an estimate based on the nodes alone is still useful. Instead, the result records
// which limits could not be read.
func readRules(ctx context.Context, c client.Reader, namespace string) capacity.Rules {
	var rules capacity.Rules
	var quotas corev1.ResourceQuotaList
	rules.UnreadQuotas = listWidest(ctx, c, &quotas, namespace)
	rules.Quotas = quotas.Items

	volcanoVersion := volcano.API.GangKind().GroupVersion()
	queues, unread := listUnstructured[volcano.QueueObject](ctx, c, volcanoVersion.WithKind("QueueList"), "")
	rules.Queues, rules.HasUnreadQueues = volcano.LimitedQueues(queues), unread.Any
	if len(rules.Queues) > 0 {
		var groups []volcano.PodGroup
		groups, rules.UnreadGangs = listUnstructured[volcano.PodGroup](ctx, c, volcanoVersion.WithKind("PodGroupList"), namespace)
		for i := range groups {
			rules.Gangs = append(rules.Gangs, volcano.QueuedGang(&groups[i]))
		}
		rules.QueueOfNamespace = queuesOfNamespaces(ctx, c, namespace)
	}

	if len(rules.Quotas)+len(rules.Queues) > 0 {
		var ranges corev1.LimitRangeList
		listWidest(ctx, c, &ranges, namespace)
		rules.LimitRanges = ranges.Items
	}
	if slices.ContainsFunc(rules.Quotas, mayDependOnPriority) {
		rules.DefaultPriorityClass = defaultPriorityClass(ctx, c)
	}
	return rules
}

// listWidest lists objects in all namespaces or, if that fails, in the given namespace. It returns what could not be
// read. A kind that the cluster does not serve counts as an empty list.
func listWidest(ctx context.Context, c client.Reader, list client.ObjectList, namespace string) capacity.Unread {
	err := c.List(ctx, list)
	if err == nil || meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		return capacity.Unread{}
	}
	if namespace != "" {
		err = c.List(ctx, list, client.InNamespace(namespace))
	}
	if err != nil {
		return capacity.Unread{Any: true}
	}
	return capacity.Unread{Any: true, Except: namespace}
}

// listUnstructured lists objects as unstructured data and converts them to T, so that the reader's scheme does not need
// Volcano's types.
func listUnstructured[T any](ctx context.Context, c client.Reader, kind schema.GroupVersionKind, namespace string) ([]T, capacity.Unread) {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(kind)
	unread := listWidest(ctx, c, &list, namespace)
	items := make([]T, len(list.Items))
	for i := range items {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(list.Items[i].Object, &items[i]); err != nil {
			return nil, capacity.Unread{Any: true}
		}
	}
	return items, unread
}

func queuesOfNamespaces(ctx context.Context, c client.Reader, namespace string) map[string]string {
	var list corev1.NamespaceList
	if err := c.List(ctx, &list); err != nil && namespace != "" {
		// The built-in "view" role lets users get their own Namespace, although they cannot list Namespaces.
		list.Items = make([]corev1.Namespace, 1)
		if err := c.Get(ctx, client.ObjectKey{Name: namespace}, &list.Items[0]); err != nil {
			return nil
		}
	}
	queues := map[string]string{}
	for i := range list.Items {
		queues[list.Items[i].Name] = list.Items[i].Annotations[podmeta.AnnotationQueue]
	}
	return queues
}

func mayDependOnPriority(quota corev1.ResourceQuota) bool {
	return quota.Spec.ScopeSelector != nil || slices.Contains(quota.Spec.Scopes, corev1.ResourceQuotaScopePriorityClass)
}

func defaultPriorityClass(ctx context.Context, c client.Reader) string {
	var classes schedulingv1.PriorityClassList
	listWidest(ctx, c, &classes, "")
	for i := range classes.Items {
		if classes.Items[i].GlobalDefault {
			return classes.Items[i].Name
		}
	}
	return ""
}
