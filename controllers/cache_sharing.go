package controllers

import (
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/lru"

	"github.com/gangway-serving/gangway/controllers/internal/intern"
	"github.com/gangway-serving/gangway/plan/names"
)

// sharedTemplates is the number of templates whose last object is remembered.
const sharedTemplates = 512

// shareMemory returns a transform that drops managed fields, and lets each object of a ServingGroup share memory with
// the last one from the same template.
func shareMemory() toolscache.TransformFunc {
	type template struct {
		kind                          reflect.Type
		namespace, model, role, entry string
	}
	last := lru.New(sharedTemplates)
	return func(in any) (any, error) {
		obj, ok := in.(metav1.Object)
		// An informer can transform an object again, when others may already be reading it.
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
