package vllm

import (
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// Comparing a generated template with the recorded template cannot tell the user's edit from new defaults. This release
// therefore generates templates from both the recorded source and the present source. Their difference is the edit.

// keptFor returns the record that keeps r's template for a source. It returns nil if r is nil, or if the source needs
// other Pods.
func (r *record) keptFor(src source) *record {
	if r == nil {
		return nil
	}
	// A change of the Gateway alone must not replace Pods.
	withSameWait := src
	withSameWait.WaitsForRequests = r.Source.WaitsForRequests
	if equality.Semantic.DeepEqual(withSameWait, r.Source) {
		return r
	}
	for _, candidate := range []source{withSameWait, src} {
		if !r.needsNewPods(&candidate) {
			return &record{Source: candidate, Template: r.Template}
		}
	}
	return nil
}

func (r *record) needsNewPods(src *source) bool {
	before, after := r.Source.template(0), src.template(0)
	if lacksExplicitDefault(&r.Source.Spec, &src.Spec, &r.Template.Spec, &after.Spec) {
		return true
	}
	// Unlike the comparison of fields below, this one recognizes two spellings of the same quantity.
	if equality.Semantic.DeepEqual(before.ObjectMeta, after.ObjectMeta) && equalPods(before.Spec, after.Spec) {
		return false
	}
	return !hasChanges(fieldsOf(before), fieldsOf(after), fieldsOf(r.Template))
}

// lacksExplicitDefault reports whether an edit has written one of this release's defaults into the spec, and the
// recorded Pod has another value. Such an edit does not change the generated Pod, but the user wants the value.
func lacksExplicitDefault(before, after *v1alpha1.VLLMServiceSpec, recorded, generated *corev1.PodSpec) bool {
	drain := func(s *v1alpha1.VLLMServiceSpec) *int32 {
		return ptr.Deref(s.GatewayRef, v1alpha1.GatewayReference{}).DrainSeconds
	}
	period := func(s *v1alpha1.VLLMServiceSpec) *int32 {
		return ptr.Deref(s.StartupProbe, v1alpha1.Probe{}).PeriodSeconds
	}
	// setting is a field of the spec before and after the edit, and the part of the Pod that the field determines.
	type setting struct{ before, after, recorded, generated any }
	have, want := serverOf(recorded), serverOf(generated)
	return slices.ContainsFunc([]setting{
		{before.ExtraArgs, after.ExtraArgs, have.Args, want.Args},
		{before.Env, after.Env, have.Env, want.Env},
		{before.VolumeMounts, after.VolumeMounts, have.VolumeMounts, want.VolumeMounts},
		{before.ShutdownTimeoutSeconds, after.ShutdownTimeoutSeconds, recorded.TerminationGracePeriodSeconds, generated.TerminationGracePeriodSeconds},
		{drain(before), drain(after), have.Lifecycle, want.Lifecycle},
		{period(before), period(after), have.StartupProbe, want.StartupProbe},
	}, func(s setting) bool {
		return !equality.Semantic.DeepEqual(s.before, s.after) && !equality.Semantic.DeepEqual(s.recorded, s.generated)
	})
}

// fieldsOf returns a template as nested maps. The server container has its own key, because hasChanges compares lists
// as a whole.
func fieldsOf(template corev1.PodTemplateSpec) map[string]any {
	template.Spec = normalizePod(template.Spec)
	parts := struct {
		Server   *corev1.Container      `json:"server"`
		Template corev1.PodTemplateSpec `json:"template"`
	}{serverOf(&template.Spec), template}
	parts.Template.Spec.Containers = slices.DeleteFunc(slices.Clone(template.Spec.Containers), isServer)
	fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&parts) // API types can always be converted.
	return fields
}

// hasChanges reports whether recorded already has the new value of every field that differs between before and after.
// That is the case if the user writes an earlier release's default into the spec.
func hasChanges(before, after, recorded any) bool {
	old, wasObject := before.(map[string]any)
	edited, isObject := after.(map[string]any)
	if !wasObject || !isObject {
		return reflect.DeepEqual(before, after) || reflect.DeepEqual(after, recorded)
	}
	fields, _ := recorded.(map[string]any)
	for _, object := range []map[string]any{old, edited} {
		for key := range object {
			if !hasChanges(old[key], edited[key], fields[key]) {
				return false
			}
		}
	}
	return true
}
