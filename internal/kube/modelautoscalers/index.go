package modelautoscalers

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// targetField is the name of the cache index that finds ModelAutoscalers, HPAs and RoleScalingAdapters by the object they scale.
const targetField = "gangway.scaleTarget"

func targetKey(kind, name string) string { return kind + "/" + name }

func indexByTarget(o client.Object) []string {
	switch o := o.(type) {
	case *gangwayv1alpha1.ModelAutoscaler:
		return []string{targetKey(o.Spec.ScaleTargetRef.Kind, o.Spec.ScaleTargetRef.Name)}
	case *autoscalingv2.HorizontalPodAutoscaler:
		return []string{targetKey(o.Spec.ScaleTargetRef.Kind, o.Spec.ScaleTargetRef.Name)}
	case *gangwayv1alpha1.RoleScalingAdapter:
		return []string{targetKey(workloadv1alpha1.ModelServingKind, o.Spec.ModelServing)}
	}
	return nil
}

// Cache is an informer cache that accepts indexes.
type Cache interface {
	client.Reader
	client.FieldIndexer
}

// Indexed wraps a cache so that ReadForModel, ReadForAutoscaler and Set.Competitor use an index instead of listing a whole namespace.
// Call it only once for each cache.
//
// Each kind is indexed when it is first listed. Adding an index starts an informer, which fails while the CRD is missing and is
// not needed in a cluster without autoscalers.
func Indexed(cache Cache) client.Reader {
	return &indexedReader{Cache: cache, isIndexed: map[reflect.Type]bool{}}
}

type indexedReader struct {
	Cache
	mu        sync.Mutex
	isIndexed map[reflect.Type]bool
}

func (r *indexedReader) ensureIndex(ctx context.Context, kind client.Object) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isIndexed[reflect.TypeOf(kind)] {
		return nil
	}
	if err := r.IndexField(ctx, kind, targetField, indexByTarget); err != nil {
		return fmt.Errorf("add the scale target index: %w", err)
	}
	r.isIndexed[reflect.TypeOf(kind)] = true
	return nil
}

// listByTarget returns the objects in a namespace that scale one of the targets, which are targetKey values. If the reader has
// no index, it lists the namespace once and filters the result.
func listByTarget[T any, P interface {
	*T
	client.Object
}](ctx context.Context, from client.Reader, namespace string, targets []string, list client.ObjectList, items *[]T) ([]T, error) {
	indexed, hasIndex := from.(*indexedReader)
	if !hasIndex {
		if err := from.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, err
		}
		return slices.DeleteFunc(*items, func(item T) bool { return !slices.Contains(targets, indexByTarget(P(&item))[0]) }), nil
	}
	if err := indexed.ensureIndex(ctx, P(new(T))); err != nil {
		return nil, err
	}
	var found []T
	for _, target := range targets {
		if err := from.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{targetField: target}); err != nil {
			return nil, err
		}
		found = append(found, *items...)
	}
	return found, nil
}

// ReadForModel returns the ModelAutoscalers that scale a model or one of its roles. It works with any reader. With an Indexed
// reader, its cost does not depend on the number of other autoscalers.
func ReadForModel(ctx context.Context, from client.Reader, model modelinfo.ID) (s Set, err error) {
	if model.Kind == modelinfo.ModelServing {
		var list gangwayv1alpha1.RoleScalingAdapterList
		s.adapters, err = listByTarget(ctx, from, model.Namespace, []string{targetKey(model.APIKind(), model.Name)}, &list, &list.Items)
		if err != nil && !IsAbsent(err) {
			return Set{}, fmt.Errorf("list the RoleScalingAdapters: %w", err)
		}
	}
	var list gangwayv1alpha1.ModelAutoscalerList
	s.Items, err = listByTarget(ctx, from, model.Namespace, s.targetsOf(model), &list, &list.Items)
	if err != nil && !IsAbsent(err) {
		return Set{}, fmt.Errorf("list the ModelAutoscalers: %w", err)
	}
	s.Items = slices.DeleteFunc(s.Items, isDeleted)
	return s, nil
}

// ReadForAutoscaler calls ReadForModel for the model that an autoscaler scales, so the Set includes every
// ModelAutoscaler that could compete with it.
func ReadForAutoscaler(ctx context.Context, from client.Reader, a *gangwayv1alpha1.ModelAutoscaler) (Set, error) {
	ref := a.Spec.ScaleTargetRef
	model := modelinfo.NewID(ref.Kind, a.Namespace, ref.Name)
	if ref.Kind == gangwayv1alpha1.RoleScalingAdapterKind {
		var adapter gangwayv1alpha1.RoleScalingAdapter
		err := from.Get(ctx, client.ObjectKey{Namespace: a.Namespace, Name: ref.Name}, &adapter)
		if err != nil && !IsAbsent(err) {
			return Set{}, fmt.Errorf("get RoleScalingAdapter %q: %w", ref.Name, err)
		}
		// As in Resolve, a missing adapter takes the place of the model.
		if err == nil {
			model = modelinfo.NewID(workloadv1alpha1.ModelServingKind, a.Namespace, adapter.Spec.ModelServing)
		}
	}
	return ReadForModel(ctx, from, model)
}

// targetsOf returns the index keys of the objects through which a model can be scaled: the model and its adapters.
func (s Set) targetsOf(model modelinfo.ID) []string {
	targets := []string{targetKey(model.APIKind(), model.Name)}
	for i := range s.adapters {
		if a := &s.adapters[i]; modelinfo.NewID(workloadv1alpha1.ModelServingKind, a.Namespace, a.Spec.ModelServing) == model {
			targets = append(targets, targetKey(gangwayv1alpha1.RoleScalingAdapterKind, a.Name))
		}
	}
	return targets
}
