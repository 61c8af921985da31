// Package undosettings records a ModelServing's queue, and its fields that are not part of a revision, in an annotation
// on the ControllerRevision.
//
// Fields such as gatewayRef.role and gangPolicy are not part of a revision, because changing them must not replace
// Pods. They still refer to the template, so a rollback needs the values that were last used with the earlier template.
// The record is an annotation, which does not affect hashes. Only kubectl gangway undo acts on it.
package undosettings

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Annotation contains a Record as JSON. Revisions that were last used by an earlier release do not have it.
const Annotation = "gangway.dev/settings"

// maxBytes is half of what the API server allows for an object's annotations. A larger record is omitted, because a rejected
// ControllerRevision would block the rollout.
const maxBytes = 128 << 10

// MetadataKey identifies a label or an annotation. Field is "labels" or "annotations".
type MetadataKey struct{ Field, Name string }

// Path returns the location of the key in an unstructured object.
func (k MetadataKey) Path() []string { return []string{"metadata", k.Field, k.Name} }

// QueueKeys are the labels and annotations that select a model's queue and priority class in Kueue, or its queue in
// Volcano.
var QueueKeys = []MetadataKey{{"labels", kueuepod.LabelQueue}, {"labels", kueuepod.LabelPriorityClass}, {"annotations", podmeta.AnnotationQueue}}

// Record describes the spec that a revision was last used for.
type Record struct {
	// Spec omits the Pod templates, plugins and replica counts.
	Spec workloadv1alpha1.ModelServingSpec `json:"spec"`
	// Queue maps the names of the QueueKeys that the model had to their values.
	Queue map[string]string `json:"queue,omitempty"`
	// GatewayRefAddedLater is true if the gatewayRef was added while this revision was already in use, or if it is unknown when the
	// gatewayRef was added.
	GatewayRefAddedLater bool `json:"gatewayRefAddedLater,omitempty"`
}

// Read returns a revision's record, or nil if the record is missing or malformed.
func Read(rev *appsv1.ControllerRevision) *Record {
	var r Record
	if err := json.Unmarshal([]byte(rev.Annotations[Annotation]), &r); err != nil || len(r.Spec.Template.Roles) == 0 {
		return nil
	}
	return &r
}

// Write records ms in rev's annotation. It does not modify rev, and returns a copy if the record changes. wasInUse is true if the
// previous spec already used rev.
func Write(rev *appsv1.ControllerRevision, ms *workloadv1alpha1.ModelServing, wasInUse bool) *appsv1.ControllerRevision {
	r := Record{Spec: withoutTemplates(ms.Spec), Queue: queueOf(ms)}
	value := r.encode()
	if value != rev.Annotations[Annotation] && wasInUse && ms.Spec.GatewayRef != nil {
		last := Read(rev)
		r.GatewayRefAddedLater = last == nil || last.Spec.GatewayRef == nil || last.GatewayRefAddedLater
		value = r.encode()
	}
	if value == rev.Annotations[Annotation] {
		return rev
	}
	rev = rev.DeepCopy()
	delete(rev.Annotations, Annotation)
	if value != "" {
		metav1.SetMetaDataAnnotation(&rev.ObjectMeta, Annotation, value)
	}
	return rev
}

// withoutTemplates returns a spec without its Pod templates and plugins. It also drops the replica counts, which
// autoscalers change too often. It removes fields instead of selecting them, so that new API fields are recorded
// without a change here.
func withoutTemplates(spec workloadv1alpha1.ModelServingSpec) workloadv1alpha1.ModelServingSpec {
	roles := make([]workloadv1alpha1.Role, len(spec.Template.Roles))
	for i, role := range spec.Template.Roles {
		role.Replicas, role.EntryTemplate, role.WorkerTemplate = nil, workloadv1alpha1.PodTemplateSpec{}, nil
		roles[i] = role
	}
	spec.Replicas, spec.Plugins, spec.Template.Roles = nil, nil, roles
	return spec
}

func queueOf(ms *workloadv1alpha1.ModelServing) map[string]string {
	metadata := map[string]map[string]string{"labels": ms.Labels, "annotations": ms.Annotations}
	queue := map[string]string{}
	for _, key := range QueueKeys {
		if value := metadata[key.Field][key.Name]; value != "" {
			queue[key.Name] = value
		}
	}
	return queue
}

// encode returns the record as JSON, or "" if it is too large or cannot be encoded.
func (r *Record) encode() string {
	raw, err := json.Marshal(r)
	if err != nil || len(raw) > maxBytes {
		return ""
	}
	return string(raw)
}
