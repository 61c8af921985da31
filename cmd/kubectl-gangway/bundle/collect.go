package bundle

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/explain"
)

// kind is a Kubernetes kind that the bundle collects, together with the base name of the file that stores its objects.
type kind struct {
	schema.GroupVersionKind
	file string
}

func kindOf(group, version, name, file string) kind {
	return kind{schema.GroupVersionKind{Group: group, Version: version, Kind: name}, file}
}

func kueueKind(name, file string) kind { return kind{kueue.GroupVersion.WithKind(name), file} }

func (k kind) plural() string {
	if strings.HasSuffix(k.Kind, "s") {
		return k.Kind + "es"
	}
	return k.Kind + "s"
}

// owned lists the kinds of objects that Gangway or Kueue creates for a model. Owners come before their dependents, so
// that a single pass can follow the owner references.
var owned = []kind{
	kindOf("apps", "v1", "ControllerRevision", "controllerrevisions"),
	kindOf("apps", "v1", "Deployment", "deployments"),
	kindOf("apps", "v1", "ReplicaSet", "replicasets"),
	kindOf("batch", "v1", "Job", "jobs"),
	kindOf("", "v1", "Pod", "pods"),
	kindOf("", "v1", "Service", "services"),
	kindOf("scheduling.volcano.sh", "v1beta1", "PodGroup", "podgroups"),
	kindOf("scheduling.k8s.io", "v1beta1", "PodGroup", "podgroups.scheduling.k8s.io"),
	kueueKind("Workload", "workloads"),
	kindOf("gateway.networking.k8s.io", "v1", "HTTPRoute", "httproutes"),
	kindOf("monitoring.coreos.com", "v1", "ServiceMonitor", "servicemonitors"),
}

// related lists the namespaced kinds that can limit or affect a model, although the model does not own them.
var related = []kind{
	kindOf("", "v1", "ResourceQuota", "resourcequotas"),
	kindOf("", "v1", "LimitRange", "limitranges"),
	kindOf("", "v1", "PersistentVolumeClaim", "persistentvolumeclaims"),
	kindOf("policy", "v1", "PodDisruptionBudget", "poddisruptionbudgets"),
	kindOf("autoscaling", "v2", "HorizontalPodAutoscaler", "horizontalpodautoscalers"),
	kindOf("gangway.dev", "v1alpha1", "ModelAutoscaler", "modelautoscalers"),
	kindOf("gateway.networking.k8s.io", "v1", "Gateway", "gateways"),
}

// clusterKinds lists the cluster-scoped kinds that are collected for every model.
var clusterKinds = []kind{
	kindOf("scheduling.volcano.sh", "v1beta1", "Queue", "queues"),
	kindOf("", "v1", "Node", "nodes"),
}

// feature lists the kinds that belong to an optional cluster feature, such as DRA or Kueue. The feature's
// cluster-scoped objects matter only if the model's namespace contains some of its namespaced objects.
type feature struct{ namespaced, clusterScoped []kind }

var features = []feature{
	{
		namespaced: []kind{
			kindOf("resource.k8s.io", "v1", "ResourceClaimTemplate", "resourceclaimtemplates"),
			kindOf("resource.k8s.io", "v1", "ResourceClaim", "resourceclaims"),
		},
		// The ResourceSlices of all nodes are included, because a Pending Pod has no node yet.
		clusterScoped: []kind{
			kindOf("resource.k8s.io", "v1", "DeviceClass", "deviceclasses"),
			kindOf("resource.k8s.io", "v1", "ResourceSlice", "resourceslices"),
		},
	},
	{
		namespaced: []kind{kueueKind("LocalQueue", "localqueues")},
		// All ClusterQueues are included, because the queues of a cohort borrow each other's quota.
		clusterScoped: []kind{
			kueueKind("ClusterQueue", "clusterqueues"),
			kueueKind("ResourceFlavor", "resourceflavors"),
			kueueKind("WorkloadPriorityClass", "workloadpriorityclasses"),
		},
	},
}

// list returns the objects of kind k. A kind that is not installed in the cluster is ignored, and any other error is
// recorded in the bundle.
func (b *bundle) list(ctx context.Context, k kind, opts ...client.ListOption) []unstructured.Unstructured {
	all := &unstructured.UnstructuredList{}
	all.SetGroupVersionKind(k.GroupVersion().WithKind(k.Kind + "List"))
	err := b.client.List(ctx, all, opts...)
	if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsNotFound(err) {
		b.addUnreadable(k.plural(), err)
	}
	return all.Items
}

// collectModel adds a ModelServing or VLLMService to the bundle, along with the objects that it owns, the objects that
// can affect them, and their Events and logs.
func (b *bundle) collectModel(ctx context.Context, obj client.Object) {
	namespace := client.InNamespace(obj.GetNamespace())
	own := &unstructured.Unstructured{} // Unstructured keeps the fields that this program's Go types lack.
	gvk, err := b.client.GroupVersionKindFor(obj)
	if err == nil {
		own.SetGroupVersionKind(gvk)
		err = b.client.Get(ctx, client.ObjectKeyFromObject(obj), own)
	}
	if err != nil {
		b.addUnreadable("the model", err)
	} else {
		b.addObjects("model/"+strings.ToLower(gvk.Kind)+".yaml", []unstructured.Unstructured{*own})
	}
	owners := map[types.UID]bool{obj.GetUID(): true}
	nodes := map[string]bool{}
	for _, k := range owned {
		objects := slices.DeleteFunc(b.list(ctx, k, namespace), func(o unstructured.Unstructured) bool {
			return !slices.ContainsFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return owners[r.UID] })
		})
		for i := range objects {
			owners[objects[i].GetUID()] = true
			if node, _, _ := unstructured.NestedString(objects[i].Object, "spec", "nodeName"); node != "" {
				nodes[node] = true
			}
		}
		b.addObjects("model/"+k.file+".yaml", objects)
		if k.Kind == "Pod" {
			b.addLogs("model", objects)
		}
	}
	for _, k := range related {
		b.addObjects("model/"+k.file+".yaml", b.list(ctx, k, namespace))
	}
	for _, k := range clusterKinds {
		objects := b.list(ctx, k)
		if k.Kind == "Node" {
			objects = slices.DeleteFunc(objects, func(o unstructured.Unstructured) bool { return !nodes[o.GetName()] })
			for i := range objects {
				unstructured.RemoveNestedField(objects[i].Object, "status", "images")
			}
		}
		b.addObjects("model/"+k.file+".yaml", objects)
	}
	for _, f := range features {
		b.collectFeature(ctx, f, namespace)
	}
	b.addEvents(ctx, "model/events.txt", obj.GetNamespace(), func(e *corev1.Event) bool {
		name := e.InvolvedObject.Name
		return owners[e.InvolvedObject.UID] || name == obj.GetName() || strings.HasPrefix(name, obj.GetName()+"-")
	})
}

// collectFeature adds the objects of an optional cluster feature to the bundle if the namespace uses that feature.
func (b *bundle) collectFeature(ctx context.Context, f feature, namespace client.InNamespace) {
	isUsed := false
	for _, k := range f.namespaced {
		objects := b.list(ctx, k, namespace)
		isUsed = isUsed || len(objects) > 0
		b.addObjects("model/"+k.file+".yaml", objects)
	}
	if !isUsed {
		return
	}
	for _, k := range f.clusterScoped {
		b.addObjects("model/"+k.file+".yaml", b.list(ctx, k))
	}
}

// addEvents adds a file with the namespace's Events for which keep returns true, oldest first.
func (b *bundle) addEvents(ctx context.Context, name, namespace string, keep func(*corev1.Event) bool) {
	var events corev1.EventList
	if err := b.client.List(ctx, &events, client.InNamespace(namespace)); err != nil {
		b.addUnreadable("Events in namespace "+namespace, err)
		return
	}
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	for _, e := range explain.History(events.Items, keep) {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\tx%d\t%s\n",
			e.Time.UTC().Format(time.RFC3339), e.Type, e.Object, e.Reason, e.Count, strings.Join(strings.Fields(e.Message), " "))
	}
	_ = table.Flush() // Writing to a strings.Builder cannot fail.
	b.add(name, out.String())
}
