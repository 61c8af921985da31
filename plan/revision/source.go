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

// annotationSourceHash identifies the spec that a revision was last used for, if that spec has the plugin vllm or sglang.
// The revision has the templates as the plugin completed them, and another version of Gangway may complete them differently.
// The spec keeps its revision as long as this hash fits, so an upgrade changes no Pod.
const annotationSourceHash = "gangway.dev/source-hash"

// source is a spec before those plugins have completed it. It is zero for a spec without them.
type source struct {
	spec *engineplugin.Source
	// written is spec as JSON, and plain the data of a revision that ignores the plugins.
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
	// With sorted keys, the hash does not depend on the order of the fields in Kubernetes' types.
	both, err := sortKeys(fmt.Appendf(nil, "[%s,%s]", s.written, s.plain))
	sum := sha256.Sum256(both)
	s.hash = hex.EncodeToString(sum[:16])
	return s, err
}

// storedData returns the data of a new revision. Its member "source" has no effect on Pods or hashes: it lets a rollback
// restore what the user wrote.
func (s source) storedData(content []byte) ([]byte, error) {
	if s.written == nil {
		return sortKeys(content)
	}
	members := map[string]json.RawMessage{"source": s.written}
	if err := json.Unmarshal(content, &members); err != nil {
		return nil, fmt.Errorf("add the source to the template: %w", err)
	}
	all, err := canonicalJSON(members)
	if err != nil {
		return nil, err
	}
	return sortKeys(all)
}

// find returns the revision that was last used for this very spec, or nil. inUse is the name of the current update revision.
func (s source) find(ms *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision, inUse string) *appsv1.ControllerRevision {
	// Earlier releases accepted these plugins as unknown ones, and ignored them. Their status then gives this very spec a
	// revision without the plugins. A user who adds a plugin today has a spec that no manager has planned yet.
	isObserved := wasPlanned(ms) || wasHeldByEarlierRelease(ms)
	ignoresPlugins := func(r *appsv1.ControllerRevision) bool {
		return isObserved && r.Name == inUse && Equal(r, &appsv1.ControllerRevision{Data: runtime.RawExtension{Raw: s.plain}})
	}
	return preferred(owned, inUse, func(r *appsv1.ControllerRevision) bool {
		return r.Annotations[annotationSourceHash] == s.hash || ignoresPlugins(r)
	})
}

// wasPlanned reports whether the revisions in the status are those of the present spec. A manager that holds a spec, as for
// lack of memory, raises status.observedGeneration without planning it, but leaves the condition Available as it was.
func wasPlanned(ms *workloadv1alpha1.ModelServing) bool {
	planned := ms.Status.ObservedGeneration
	if available := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionAvailable); isHeld(ms) && available != nil {
		planned = available.ObservedGeneration
	}
	return ms.Generation > 0 && planned == ms.Generation
}

// wasHeldByEarlierRelease reports whether a spec is held, and was last planned by a release that ignored the plugins. Such a
// release recorded no lastServedRevision for a model that is available.
func wasHeldByEarlierRelease(ms *workloadv1alpha1.ModelServing) bool {
	hasLastServed := func(r workloadv1alpha1.RoleStatus) bool { return r.LastServedRevision != "" }
	recordsLastServed := ms.Status.LastServedRevision != "" || slices.ContainsFunc(ms.Status.Roles, hasLastServed)
	return isHeld(ms) && ms.Status.AvailableReplicas > 0 && !recordsLastServed
}

func isHeld(ms *workloadv1alpha1.ModelServing) bool {
	ready := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	return ready != nil && ready.Reason == workloadv1alpha1.ReasonInvalidSpec && ready.ObservedGeneration == ms.Generation
}

// recordOn returns rev with the annotations that describe the source. It returns a copy if that changes it.
func (s source) recordOn(rev *appsv1.ControllerRevision) *appsv1.ControllerRevision {
	stored, context := storedSource(rev), contextOf(s.spec)
	if stored != nil && rev.Annotations[annotationSourceHash] == s.hash {
		return rev // An upgrade by itself writes nothing. Without the context, the stored source stands in for an equivalent one.
	}
	if context == contextOf(stored) {
		context = ""
	}
	return withAnnotation(withAnnotation(rev, annotationSourceHash, s.hash), podmeta.AnnotationSourceContext, context)
}

// contextOf returns the value of podmeta.AnnotationSourceContext, or "" for nil.
func contextOf(s *engineplugin.Source) string {
	if s == nil {
		return ""
	}
	context := *s
	context.Roles = nil
	// A source was decoded from JSON, so it can be encoded. The configuration of a plugin is stored with sorted keys.
	raw, _ := json.Marshal(context)
	sorted, _ := sortKeys(raw)
	return string(sorted)
}

// withAnnotation returns rev with an annotation or, for "", without it. It returns a copy if that changes it.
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

// storedSource returns the member "source" of a revision's data, or nil.
func storedSource(rev *appsv1.ControllerRevision) *engineplugin.Source {
	var d struct{ Source *engineplugin.Source }
	if err := json.Unmarshal(rev.Data.Raw, &d); err != nil {
		return nil
	}
	return d.Source
}

// lastSource returns the spec that a revision was last used for. stored is its template.
func lastSource(rev *appsv1.ControllerRevision, stored Template) *engineplugin.Source {
	last := cmp.Or(storedSource(rev), &engineplugin.Source{Roles: stored.Roles})
	var context engineplugin.Source
	if err := json.Unmarshal([]byte(rev.Annotations[podmeta.AnnotationSourceContext]), &context); err != nil {
		return last
	}
	context.Roles = last.Roles
	return &context
}
