package revision

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// annotationSourceHash identifies the spec that a revision was last used for, if that spec uses the vllm or sglang
// plugin. The revision stores the templates as the plugin completed them, and another Gangway version may complete them
// differently. The spec keeps its revision as long as this hash matches, so an upgrade does not change any Pods.
const annotationSourceHash = "gangway.dev/source-hash"

// source is a spec as the user wrote it, before the vllm and sglang plugins have completed it. It is the zero value for
// a spec without those plugins.
type source struct {
	spec *engineplugin.Source
	// written is spec encoded as JSON. plain is the data that a revision would have if the plugins were ignored.
	written, plain []byte
	hash           string
}

func sourceOf(ms *workloadv1alpha1.ModelServing) (s source, err error) {
	s.spec = engineplugin.SourceOf(ms)
	if s.spec == nil {
		return s, nil
	}
	s.written, err = canonicalJSON(s.spec)
	if err != nil {
		return s, err
	}
	s.plain, err = serialize(TemplateOf(engineplugin.WithoutPlugins(ms)))
	if err != nil {
		return s, err
	}
	// With sorted keys, the hash does not depend on the order of the fields in the Kubernetes types.
	both, err := sortKeys(fmt.Appendf(nil, "[%s,%s]", s.written, s.plain))
	sum := sha256.Sum256(both)
	s.hash = hex.EncodeToString(sum[:16])
	return s, err
}

// storedData returns the data for a new revision: content plus, for a spec with engine plugins, the field "source".
// That field does not affect Pods or hashes. It lets a rollback restore what the user wrote.
func (s source) storedData(content []byte) ([]byte, error) {
	if s.written == nil {
		return sortKeys(content)
	}
	fields := map[string]json.RawMessage{"source": s.written}
	if err := json.Unmarshal(content, &fields); err != nil {
		return nil, fmt.Errorf("add the source to the template: %w", err)
	}
	all, err := canonicalJSON(fields)
	if err != nil {
		return nil, err
	}
	return sortKeys(all)
}

// find returns the revision that was last used for exactly this spec, or nil. inUse is the name of the current update
// revision.
func (s source) find(ms *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision, inUse string) *appsv1.ControllerRevision {
	// Earlier releases accepted the vllm and sglang plugins as unknown plugins, and ignored them. A status written by
	// such a release therefore maps the current spec to a revision without the plugins. To tell that case from a user
	// who has just added a plugin, check whether a manager has already planned the spec.
	isObserved := wasPlanned(ms) || wasRejectedByEarlierRelease(ms)
	ignoresPlugins := func(r *appsv1.ControllerRevision) bool {
		return isObserved && r.Name == inUse && Equal(r, &appsv1.ControllerRevision{Data: runtime.RawExtension{Raw: s.plain}})
	}
	return preferred(owned, inUse, func(r *appsv1.ControllerRevision) bool {
		return r.Annotations[annotationSourceHash] == s.hash || ignoresPlugins(r)
	})
}

// wasPlanned reports whether the revisions in the status belong to the current spec. A manager that rejects a spec, for
// example because it lacks the memory for it, raises status.observedGeneration without planning the spec, but leaves
// the Available condition unchanged.
func wasPlanned(ms *workloadv1alpha1.ModelServing) bool {
	planned := ms.Status.ObservedGeneration
	if available := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionAvailable); isRejected(ms) && available != nil {
		planned = available.ObservedGeneration
	}
	return ms.Generation > 0 && planned == ms.Generation
}

// wasRejectedByEarlierRelease reports whether a spec is rejected as invalid, and the model was last planned by a
// release that ignored the plugins. Such a release did not record a lastServedRevision for an available model.
func wasRejectedByEarlierRelease(ms *workloadv1alpha1.ModelServing) bool {
	hasLastServed := func(r workloadv1alpha1.RoleStatus) bool { return r.LastServedRevision != "" }
	recordsLastServed := ms.Status.LastServedRevision != "" || slices.ContainsFunc(ms.Status.Roles, hasLastServed)
	return isRejected(ms) && ms.Status.AvailableReplicas > 0 && !recordsLastServed
}

func isRejected(ms *workloadv1alpha1.ModelServing) bool {
	ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == workloadv1alpha1.ReasonInvalidSpec && ready.ObservedGeneration == ms.Generation
}

// recordOn returns rev with the annotations that describe the source. The result is a copy if an annotation changes.
func (s source) recordOn(rev *appsv1.ControllerRevision) *appsv1.ControllerRevision {
	stored, context := storedSource(rev), contextOf(s.spec)
	if stored != nil && rev.Annotations[annotationSourceHash] == s.hash {
		return rev // An upgrade alone must not cause a write. If the context annotation is missing, lastSource uses the source in the revision's data, which is equivalent.
	}
	if context == contextOf(stored) {
		context = ""
	}
	return withAnnotation(withAnnotation(rev, annotationSourceHash, s.hash), podmeta.AnnotationSourceContext, context)
}

// contextOf returns the value of podmeta.AnnotationSourceContext for a source, which is the source without its roles as
// JSON. It returns "" if s is nil.
func contextOf(s *engineplugin.Source) string {
	if s == nil {
		return ""
	}
	context := *s
	context.Roles = nil
	// A source was decoded from JSON, so encoding it cannot fail. The keys are sorted because a plugin's configuration
	// is stored that way.
	raw, _ := json.Marshal(context)
	sorted, _ := sortKeys(raw)
	return string(sorted)
}

// withAnnotation returns rev with the annotation set to value, or removed if value is "". The result is a copy if the
// annotation changes.
func withAnnotation(rev *appsv1.ControllerRevision, key, value string) *appsv1.ControllerRevision {
	if rev.Annotations[key] == value {
		return rev
	}
	rev = rev.DeepCopy()
	delete(rev.Annotations, key)
	if value != "" {
		metav1.SetMetaDataAnnotation(&rev.ObjectMeta, key, value)
	}
	return rev
}

// storedSource returns the field "source" of a revision's data, or nil if there is none.
func storedSource(rev *appsv1.ControllerRevision) *engineplugin.Source {
	var d struct{ Source *engineplugin.Source }
	if err := json.Unmarshal(rev.Data.Raw, &d); err != nil {
		return nil
	}
	return d.Source
}

// lastSource returns the spec that a revision was last used for. stored is the revision's decoded template.
func lastSource(rev *appsv1.ControllerRevision, stored Template) *engineplugin.Source {
	last := cmp.Or(storedSource(rev), &engineplugin.Source{Roles: stored.Roles})
	var context engineplugin.Source
	if err := json.Unmarshal([]byte(rev.Annotations[podmeta.AnnotationSourceContext]), &context); err != nil {
		return last
	}
	context.Roles = last.Roles
	return &context
}
