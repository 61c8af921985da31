package change

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/undosettings"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// restoreQueue restores the labels and annotations that select a scheduling queue, if the current ones are incompatible
// with the target revision's template. Otherwise, the model stays in the queue that the user chose last. obj must
// already contain the target revision's template.
func (r rollback) restoreQueue(obj *unstructured.Unstructured) error {
	restored, err := decodeModelServing(obj)
	if err != nil {
		return err
	}
	record := undosettings.Read(r.target)
	// Volcano and Kueue have separate queues, so a model that returns to one of them needs the queue that it had there.
	changesQueueSystem := (r.ms.Spec.SchedulerName == podmeta.SchedulerVolcano) != (restored.Spec.SchedulerName == podmeta.SchedulerVolcano)
	needsRecordedQueue := record != nil && changesQueueSystem
	if !needsRecordedQueue && !isRejectedWithKueue(restored, r.ms) {
		return nil
	}
	for _, key := range undosettings.QueueKeys {
		if record == nil && key.Name == podmeta.AnnotationQueue {
			continue // Without a record of the target revision's settings, only Kueue's labels are known to be wrong, so Volcano's queue annotation stays.
		}
		unstructured.RemoveNestedField(obj.Object, key.Path()...)
		if record == nil || record.Queue[key.Name] == "" {
			continue
		}
		if err := unstructured.SetNestedField(obj.Object, record.Queue[key.Name], key.Path()...); err != nil {
			return err
		}
	}
	return nil
}

// isRejectedWithKueue reports whether updating old to ms violates one of the admission rules for models in a Kueue
// queue.
func isRejectedWithKueue(ms, old *workloadv1alpha1.ModelServing) bool {
	countErrors := func(isEnabled bool) int {
		errs, _ := validating.ModelServingUpdate(ms, old, validating.ClusterState{Kueue: &kueue.ForAdmission{Enabled: isEnabled}})
		return len(errs)
	}
	return countErrors(true) > countErrors(false)
}

// describeQueue returns a warning for each label or annotation that restoreQueue has changed.
func describeQueue(before, after *unstructured.Unstructured, number int64) (warnings []string) {
	for _, key := range undosettings.QueueKeys {
		was, _, _ := unstructured.NestedFieldNoCopy(before.Object, key.Path()...)
		is, _, _ := unstructured.NestedFieldNoCopy(after.Object, key.Path()...)
		if was != is {
			warnings = append(warnings, describeRestored("metadata."+key.Field+"["+key.Name+"]", was, is, number))
		}
	}
	return warnings
}
