package source

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// objectPointer is a pointer to a Kubernetes object. The informer returns a new pointer when the object changes.
type objectPointer interface {
	comparable
	client.Object
}

// rereader recovers fields that the Go type of a Gateway API kind lacks, and that the informer therefore drops. It
// reads an object from the API server in unstructured form, once for each pointer that the informer returns.
type rereader[T objectPointer] struct {
	// input and output are the argument and the result of the last complete call of objects.
	input, output []T
	byUID         map[types.UID]reread[T]
	// isStale is true if output must be computed again even for the same input.
	isStale bool
}

// reread is the result of reading an informer's object again. The result is nil if the object was deleted.
type reread[T objectPointer] struct{ cached, result T }

// objects returns the informer's objects, with a copy in place of each object for which isIncomplete returns true.
// restore adds the missing fields to that copy, given the stored spec.
func (r *rereader[T]) objects(
	ctx context.Context, live client.Reader, cached []T, isIncomplete func(T) bool, restore func(T, map[string]any),
) ([]T, error) {
	if !r.isStale && slices.Equal(cached, r.input) {
		return r.output, nil
	}
	if !slices.ContainsFunc(cached, isIncomplete) {
		*r = rereader[T]{input: cached, output: cached}
		return cached, nil
	}
	var deleted T
	next := rereader[T]{input: cached, output: make([]T, 0, len(cached)), byUID: map[types.UID]reread[T]{}}
	for _, o := range cached {
		entry := r.byUID[o.GetUID()]
		if !isIncomplete(o) {
			next.output = append(next.output, o)
			continue
		}
		if entry.cached != o {
			result, err := readAgain(ctx, live, o, restore)
			switch {
			case apierrors.IsForbidden(err):
				// A team has removed Gangway's RoleBinding, which must not stop the translation for other teams. Keep
				// the previous version of the object, and try again in the next translation.
				next.isStale = true
			case err != nil:
				return nil, fmt.Errorf("read all fields of %s %s/%s: %w", kindOf[T](), o.GetNamespace(), o.GetName(), err)
			default:
				entry = reread[T]{o, result}
			}
		}
		next.byUID[o.GetUID()] = entry
		if entry.result != deleted {
			next.output = append(next.output, entry.result)
		}
	}
	*r = next
	return r.output, nil
}

// readAgain returns a restored copy of an object, or nil if the object was deleted. If the informer is behind, it
// returns the newer object, because restore needs both forms of the same generation.
func readAgain[T objectPointer](ctx context.Context, live client.Reader, cached T, restore func(T, map[string]any)) (none T, _ error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	stored := &unstructured.Unstructured{Object: map[string]any{"apiVersion": gatewayv1.GroupVersion.String(), "kind": kindOf[T]()}}
	if err := live.Get(ctx, client.ObjectKeyFromObject(cached), stored); err != nil {
		// A starting API server returns NotFound for the whole kind, without a Status object. That does not mean that
		// the object was deleted.
		if apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
			return none, nil
		}
		return none, err
	}
	result := cached.DeepCopyObject().(T)
	if stored.GetUID() != cached.GetUID() || stored.GetGeneration() != cached.GetGeneration() {
		result = reflect.New(reflect.TypeFor[T]().Elem()).Interface().(T)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(stored.Object, result); err != nil {
			return none, err
		}
	}
	spec, _ := stored.Object["spec"].(map[string]any)
	restore(result, spec)
	return result, nil
}

func kindOf[T objectPointer]() string { return reflect.TypeFor[T]().Elem().Name() }
