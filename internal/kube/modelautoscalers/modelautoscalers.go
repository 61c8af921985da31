// Package modelautoscalers finds ModelAutoscalers and the models or roles that they scale, and detects autoscalers that
// compete for the same target.
package modelautoscalers

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// FieldManager is the field manager name under which the autoscaler writes replicas. The manifests in config/webhook
// contain the same name.
const FieldManager = "gangway-autoscaler"

// Subject is what an autoscaler scales: a model, or one of its roles.
type Subject struct {
	Model modelinfo.ID
	Role  string
}

// Overlaps reports whether autoscalers of the two subjects would react to the same load. A model overlaps with each of
// its roles, because adding ServingGroups also adds replicas of every role.
func (s Subject) Overlaps(other Subject) bool {
	return s.Model == other.Model && (s.Role == other.Role || s.Role == "" || other.Role == "")
}

// Set holds ModelAutoscalers, and the RoleScalingAdapters that they can refer to.
type Set struct {
	Items    []gangwayv1alpha1.ModelAutoscaler
	adapters []gangwayv1alpha1.RoleScalingAdapter
}

// Read returns the ModelAutoscalers in a namespace, or in all namespaces if namespace is empty. A missing CRD is not an
// error. The Set also includes the pending autoscalers, which are not yet stored in the cluster.
func Read(ctx context.Context, from client.Reader, namespace string, pending ...gangwayv1alpha1.ModelAutoscaler) (Set, error) {
	var all gangwayv1alpha1.ModelAutoscalerList
	if err := from.List(ctx, &all, client.InNamespace(namespace)); err != nil && !IsAbsent(err) {
		return Set{}, fmt.Errorf("list the ModelAutoscalers: %w", err)
	}
	all.Items = append(all.Items, pending...)
	if len(all.Items) == 0 {
		return Set{}, nil
	}
	adapters, err := readAdapters(ctx, from, namespace)
	if err != nil {
		return Set{}, err
	}
	return Set{slices.DeleteFunc(all.Items, isDeleted), adapters}, nil
}

func isDeleted(a gangwayv1alpha1.ModelAutoscaler) bool { return a.DeletionTimestamp != nil }

// readWithAdapters is like Read, but reads the adapters even without a ModelAutoscaler, since an HPA can scale an adapter too.
func readWithAdapters(ctx context.Context, from client.Reader, namespace string, pending ...gangwayv1alpha1.ModelAutoscaler) (Set, error) {
	all, err := Read(ctx, from, namespace, pending...)
	if err == nil && len(all.Items) == 0 {
		all.adapters, err = readAdapters(ctx, from, namespace)
	}
	return all, err
}

func readAdapters(ctx context.Context, from client.Reader, namespace string) ([]gangwayv1alpha1.RoleScalingAdapter, error) {
	var adapters gangwayv1alpha1.RoleScalingAdapterList
	if err := from.List(ctx, &adapters, client.InNamespace(namespace)); err != nil && !IsAbsent(err) {
		return nil, fmt.Errorf("list the RoleScalingAdapters: %w", err)
	}
	return adapters.Items, nil
}

// IsAbsent reports whether an error says that an object or its kind does not exist.
func IsAbsent(err error) bool { return meta.IsNoMatchError(err) || apierrors.IsNotFound(err) }

// Resolve returns the model or role that a scaleTargetRef stands for. If the reference names an adapter that does not exist,
// the Subject names that adapter in place of a model.
func (s Set) Resolve(namespace, kind, name string) Subject {
	for i := range s.adapters {
		if a := &s.adapters[i]; kind == gangwayv1alpha1.RoleScalingAdapterKind && a.Namespace == namespace && a.Name == name {
			return Subject{modelinfo.NewID(workloadv1alpha1.ModelServingKind, namespace, a.Spec.ModelServing), a.Spec.Role}
		}
	}
	return Subject{Model: modelinfo.NewID(kind, namespace, name)}
}

// SubjectOf returns what a ModelAutoscaler scales.
func (s Set) SubjectOf(a *gangwayv1alpha1.ModelAutoscaler) Subject {
	return s.Resolve(a.Namespace, a.Spec.ScaleTargetRef.Kind, a.Spec.ScaleTargetRef.Name)
}

// Keep checks whether an update would overwrite a replica count that an autoscaler manages. If so, it returns the count
// to keep and a warning. It returns 0 if the update may proceed: no autoscaler sets the count, the count is unchanged,
// or it was 0. The object must be in the Set's namespace.
func (s Set) Keep(updated, old *unstructured.Unstructured) (replicas int64, warning string) {
	kept, _, _ := unstructured.NestedInt64(old.Object, "spec", "replicas")
	sent, _, _ := unstructured.NestedInt64(updated.Object, "spec", "replicas")
	if kept == 0 || kept == sent {
		return 0, ""
	}
	for i := range s.Items {
		a, ref := &s.Items[i], s.Items[i].Spec.ScaleTargetRef
		isTarget := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind) == old.GroupVersionKind() && ref.Name == old.GetName()
		if isTarget && isActive(a) {
			return kept, fmt.Sprintf("spec.replicas: remains %d, because ModelAutoscaler %q sets it; "+
				"change the autoscaler's minReplicas or maxReplicas, delete the autoscaler, or use kubectl scale", kept, a.Name)
		}
	}
	return 0, ""
}

// isActive reports whether an autoscaler sets replicas. An autoscaler without conditions is new or comes from a
// manifest, and is assumed to be active.
func isActive(a *gangwayv1alpha1.ModelAutoscaler) bool {
	return a.Status.DesiredReplicas > 0 || len(a.Status.Conditions) == 0
}
