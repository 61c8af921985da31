package controllers

import (
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/lru"

	"github.com/gangway-serving/gangway/controllers/internal/intern"
	"github.com/gangway-serving/gangway/plan/names"
)

// sharedTemplates is the number of Pod and Service templates for which shareMemory remembers the most recent object.
const sharedTemplates = 512

// shareMemory returns a cache transform that reduces memory use. It drops managed fields, and makes each object in a
// ServingGroup share its identical parts with the previous object from the same template.
func shareMemory() toolscache.TransformFunc {
	type template struct {
		kind                          reflect.Type
		namespace, model, role, entry string
	}
	last := lru.New(sharedTemplates)
	return func(in any) (any, error) {
		obj, ok := in.(metav1.Object)
		// An informer can transform an object a second time, when other goroutines may already be reading it, so leave
		// such an object alone.
		if !ok || obj.GetManagedFields() == nil {
			return in, nil
		}
		obj.SetManagedFields(nil)
		if labels := obj.GetLabels(); labels[names.LabelGroup] != "" {
			key := template{reflect.TypeOf(in), obj.GetNamespace(), labels[names.LabelModelServing], labels[names.LabelRole], labels[names.LabelEntry]}
			if similar, found := last.Get(key); found {
				intern.With(in, similar)
			}
			last.Add(key, in)
		}
		return in, nil
	}
}
