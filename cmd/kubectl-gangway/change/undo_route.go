package change

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// Clients depend on the gatewayRef, so undo leaves it alone if it can. It cannot if the earlier engine would refuse a name, or
// listen on another port. Nor can it if a plugin would derive other flags from it, and so replace Pods that work, or
// leave nothing to undo.

// rollback is the undo of one ModelServing.
type rollback struct {
	// ms is the model before the undo.
	ms        *workloadv1alpha1.ModelServing
	revisions []*appsv1.ControllerRevision
	target    *appsv1.ControllerRevision
	// observe reads the Pods and the route of a model. It is called only if the gatewayRef is in question.
	observe  func(*workloadv1alpha1.ModelServing) (state.Snapshot, error)
	warnings io.Writer
}

// observer returns rollback.observe. Whoever may change a model can undo that without the permission to read its Pods.
func (w *writer) observer(ctx context.Context, c client.Client) func(*workloadv1alpha1.ModelServing) (state.Snapshot, error) {
	return func(ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
		discovery, err := w.Config.ToDiscoveryClient()
		if err != nil {
			return state.Snapshot{}, fmt.Errorf("read the APIs of the cluster: %w", err)
		}
		observer, err := observe.New(observe.Cluster(c, discovery))
		if err != nil {
			return state.Snapshot{}, err
		}
		s, err := observer.ModelServing(ctx, ms)
		if apierrors.IsForbidden(err) {
			return state.Snapshot{}, nil
		}
		return s, err
	}
}

// apply gives obj the template of the target, and the gatewayRef that this needs.
func (r rollback) apply(obj *unstructured.Unstructured) (outcome, error) {
	result, err := rollBack(r.ms, obj, r.target)
	if err != nil || result.reapplied == "" {
		return result, err
	}
	versions, err := r.readVersions(obj)
	if err != nil {
		return outcome{}, err
	}
	losesName, hasOtherFlags := versions.losesName(), versions.hasOtherFlags()
	if !losesName && !hasOtherFlags {
		return result, nil
	}
	observed, err := r.observe(r.ms)
	if err != nil {
		return outcome{}, err
	}
	needsSameFlags := r.isInUse(versions.earlier, observed.Pods) || versions.differsOnlyInRoute()
	if !losesName && !needsSameFlags {
		// All Pods are replaced anyway, and the new Pods know today's names.
		result.done += ", except for the flags derived from spec.gatewayRef, which was " + asJSON(versions.earlierRoute)
		return result, nil
	}

	fields, err := versions.earlierFields(observed)
	if err == nil {
		err = r.setFields(obj, fields, needsSameFlags)
	}
	if err != nil {
		return outcome{}, fmt.Errorf("rolling back to revision %d would make requests fail, so nothing was changed: %w", r.target.Revision, err)
	}
	fmt.Fprintf(r.warnings, "Warning: the Pods of revision %d need different values in spec.gatewayRef, so undo also sets %s\n", r.target.Revision, asJSON(fields))
	return result, nil
}

// version is a model with one template.
type version struct {
	template revision.Template
	server   *engine.Server
	names    engine.Names
}

func versionOf(ms *workloadv1alpha1.ModelServing, t revision.Template) version {
	role, _ := t.Role(engine.RequestRole(ms))
	server := modelinfo.Template(t).EngineModel(engine.RouteOf(ms)).Entry(&role)
	return version{t, server, server.Names()}
}

// resolve returns the version that the manager gives a spec.
func (r rollback) resolve(ms *workloadv1alpha1.ModelServing) (version, error) {
	update, _, _, err := revision.Resolve(ms, r.revisions)
	if err != nil {
		return version{}, fmt.Errorf("find its revision: %w", err)
	}
	t, err := revision.Decode(update)
	return versionOf(ms, t), err
}

// resolveEdited is resolve for a changed object, which no manager has seen yet.
func (r rollback) resolveEdited(obj *unstructured.Unstructured) (*workloadv1alpha1.ModelServing, version, error) {
	ms := &workloadv1alpha1.ModelServing{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, ms); err != nil {
		return nil, version{}, fmt.Errorf("read its restored fields: %w", err)
	}
	ms.Generation++
	v, err := r.resolve(ms)
	return ms, v, err
}

func (r rollback) readVersions(obj *unstructured.Unstructured) (v versions, err error) {
	stored, err := readTemplate(r.target)
	if err != nil {
		return v, err
	}
	earlier, err := revision.Decode(r.target)
	if err != nil {
		return v, err
	}
	v = versions{ms: r.ms, route: engine.RouteOf(r.ms), earlier: versionOf(r.ms, earlier)}
	if stored.Source != nil {
		v.earlierRoute = &stored.Source.Route
	}
	v.newer, err = r.resolve(r.ms)
	if err != nil {
		return v, err
	}
	_, v.restored, err = r.resolveEdited(obj)
	return v, err
}

// isInUse reports whether the target has Pods that another revision would replace, or gets some when the model grows or wakes.
func (r rollback) isInUse(earlier version, pods []*corev1.Pod) bool {
	hasIt := func(p *corev1.Pod) bool {
		return p.Labels[names.LabelRevision] == earlier.template.Hash && p.DeletionTimestamp == nil
	}
	isCurrent := names.RevisionName(r.ms.Name, r.ms.Status.CurrentRevision) == r.target.Name
	return isCurrent || slices.ContainsFunc(pods, hasIt)
}

// setFields changes the gatewayRef of obj, unless requests would fail or working Pods be replaced nevertheless.
func (r rollback) setFields(obj *unstructured.Unstructured, fields map[string]any, needsSameFlags bool) error {
	for name, value := range fields {
		unstructured.RemoveNestedField(obj.Object, "spec", "gatewayRef", name)
		if value == nil {
			continue
		}
		if err := unstructured.SetNestedField(obj.Object, value, "spec", "gatewayRef", name); err != nil {
			return err
		}
	}
	restored, version, err := r.resolveEdited(obj)
	if err != nil {
		return err
	}
	if earlier, _ := revision.Decode(r.target); needsSameFlags && !maps.Equal(version.template.RoleHashes, earlier.RoleHashes) {
		return errors.New("its Pods have flags derived from a gatewayRef that undo cannot restore; apply the earlier manifest instead")
	}
	observed, err := r.observe(restored)
	if err != nil || observed.Route.Ref == nil {
		return err
	}
	return findObstacle(restored, r.ms, observed.Route)
}

// findObstacle asks admission whether the Gateway would serve the names of a restored gatewayRef.
func findObstacle(restored, before *workloadv1alpha1.ModelServing, observed route.Input) error {
	gainsAlias := slices.ContainsFunc(aliasesOf(restored), func(name string) bool { return !slices.Contains(aliasesOf(before), name) })
	// Only the names that the undo brings back count, since it makes no other conflict worse. One of them can be a shared alias now.
	var regained []string
	for i, name := range ptr.Deref(restored.Spec.GatewayRef.Models, nil) {
		if !slices.Contains(ptr.Deref(before.Spec.GatewayRef.Models, nil), name) {
			regained = append(regained, fmt.Sprintf("spec.gatewayRef.models[%d]", i))
		}
	}
	_, warnings := admission.ModelServing(restored, before, observed, true)
	for _, w := range warnings {
		switch {
		case w.Rule == "gateway-aliases-not-rewritten" && gainsAlias:
			return errors.New("its Pods serve the model under a different name, and the Gateway does not support aliases; apply the earlier manifest instead")
		case (w.Rule == "model-claimed" || w.Rule == "alias-not-shared") && slices.Contains(regained, w.Field):
			return fmt.Errorf("another model uses a name that this revision needs: %s", w.Message)
		}
	}
	return nil
}

// asJSON is for values that were decoded from JSON.
func asJSON(value any) string {
	text, _ := json.Marshal(value) //nolint:errchkjson // See above.
	return string(text)
}
