package change

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/undosettings"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// Clients depend on the model names in the gatewayRef, so a rollback keeps the current names if possible. That is not
// possible if the earlier engine would reject one of them. It is also not possible if an engine plugin would derive
// different flags from the current names, which would either replace working Pods or leave nothing to undo.

// observer returns the function that a rollback uses to read a model's Pods and route. That function returns an empty
// snapshot if the user is not allowed to read those objects, because permission to change a model must be enough to
// undo the change.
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

// restoreNames sets the model names that the target revision needs in the gatewayRef of obj. If the target has no
// undosettings.Record, it also infers the port. templateOnly is the model with the target's template but without any
// other restored field. The returned text is appended to the message "rolled back to revision N" to say what still
// differs from the target, and is empty if nothing does.
func (r rollback) restoreNames(obj *unstructured.Unstructured, templateOnly version) (exception string, err error) {
	versions, err := r.readVersions(obj)
	if err != nil {
		return "", err
	}
	if r.ms.Spec.GatewayRef == nil && versions.ms.Spec.GatewayRef != nil {
		// The restored gatewayRef already contains the target's model names, but another model may have taken them
		// since.
		return "", r.rejection(r.checkNamesAreFree(versions.ms))
	}
	losesName, hasOtherFlags := versions.losesName(), versions.hasOtherFlags()
	if !losesName && !hasOtherFlags {
		return "", nil
	}
	observed, err := r.observe(r.ms)
	if err != nil {
		return "", err
	}
	// If the edit only renamed the model, and an engine plugin derives the flags from the name, restoring the target's
	// template alone changes nothing.
	differsOnlyInRoute := maps.Equal(templateOnly.template.RoleHashes, versions.newer.template.RoleHashes)
	needsSameFlags := r.isInUse(versions.earlier, observed.Pods) || differsOnlyInRoute
	if !losesName && !needsSameFlags && !isRejected(versions.ms, pathModels) {
		// All Pods are replaced anyway, and the new Pods serve the current model names.
		return ", except for the flags derived from spec.gatewayRef, which was " + asJSON(versions.earlierRoute), nil
	}
	if versions.ms.Spec.GatewayRef == nil {
		return "", r.rejection(errOtherFlags)
	}
	fields, err := versions.earlierFields(observed)
	if err != nil {
		return "", r.rejection(err)
	}
	if err := r.setFields(obj, fields, needsSameFlags); err != nil || len(fields) == 0 {
		return "", r.rejection(err)
	}
	fmt.Fprintf(r.warnings, "Warning: the Pods of revision %d need different values in spec.gatewayRef, so undo also sets %s\n", r.target.Revision, asJSON(fields))
	return "", nil
}

// rejection wraps the obstacle argument in an error that rejects the rollback. It returns nil if there is no obstacle.
func (r rollback) rejection(obstacle error) error {
	if obstacle == nil {
		return nil
	}
	return fmt.Errorf("rolling back to revision %d would make requests fail, so nothing was changed: %w", r.target.Revision, obstacle)
}

const pathModels = "spec.gatewayRef.models"

var errOtherFlags = errors.New("its Pods have flags derived from a gatewayRef that undo cannot restore; apply the earlier manifest instead")

// isRejected reports whether Gangway's validating webhook would reject ms because of the field at path or a field below
// it.
func isRejected(ms *workloadv1alpha1.ModelServing, path string) bool {
	errs, _ := admission.ModelServing(ms, nil, route.Input{}, true)
	return slices.ContainsFunc(errs, func(err *field.Error) bool { return strings.HasPrefix(err.Field, path) })
}

// version describes a model with one particular template: the template, the server that receives requests, and the
// model names that this server accepts.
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

// resolve returns the version of the revision that the manager would select or create for the spec of ms.
func (r rollback) resolve(ms *workloadv1alpha1.ModelServing) (version, error) {
	update, _, _, err := revision.Resolve(ms, r.revisions)
	if err != nil {
		return version{}, fmt.Errorf("find its revision: %w", err)
	}
	t, err := revision.Decode(update)
	return versionOf(ms, t), err
}

// resolveEdited decodes obj, a ModelServing with edits that the manager has not seen yet, and returns it with the
// version that the manager would select or create for it.
func (r rollback) resolveEdited(obj *unstructured.Unstructured) (*workloadv1alpha1.ModelServing, version, error) {
	ms, err := decodeModelServing(obj)
	if err != nil {
		return nil, version{}, err
	}
	ms.Generation++
	v, err := r.resolve(ms)
	return ms, v, err
}

func (r rollback) readVersions(obj *unstructured.Unstructured) (v versions, err error) {
	earlier, err := revision.Decode(r.target)
	if err != nil {
		return v, err
	}
	v.ms, v.restored, err = r.resolveEdited(obj)
	if err != nil {
		return v, err
	}
	v.route, v.earlier = engine.RouteOf(v.ms), versionOf(v.ms, earlier)
	if record := undosettings.Read(r.target); record != nil {
		v.recorded = record.Spec.GatewayRef
	}
	v.earlierRoute, err = r.derivedFrom()
	if err != nil {
		return v, err
	}
	v.newer, err = r.resolve(r.ms)
	return v, err
}

// derivedFrom returns the route from which an engine plugin last derived the target revision's flags, or nil if the
// target has no engine plugin. It prefers the revision's annotation, because the revision's data contains only the
// original route, which a later edit may have replaced without changing any flags.
func (r rollback) derivedFrom() (*engine.Route, error) {
	stored, err := readTemplate(r.target)
	if err != nil || stored.Source == nil {
		return nil, err
	}
	var last source
	if err := json.Unmarshal([]byte(r.target.Annotations[podmeta.AnnotationSourceContext]), &last); err != nil {
		last = *stored.Source
	}
	return &last.Route, nil
}

// isInUse reports whether the rollback's target revision is still in use. That is the case if it has Pods, which a
// different revision would replace. It is also the case if it would get Pods when the model scales up or is activated
// from zero.
func (r rollback) isInUse(earlier version, pods []*corev1.Pod) bool {
	hasIt := func(p *corev1.Pod) bool {
		return p.Labels[names.LabelRevision] == earlier.template.Hash && p.DeletionTimestamp == nil
	}
	isCurrent := names.RevisionName(r.ms.Name, r.ms.Status.CurrentRevision) == r.target.Name
	return isCurrent || slices.ContainsFunc(pods, hasIt)
}

// setFields sets the given gatewayRef fields in obj. It returns an error if, even with those values, requests would
// fail or working Pods would be replaced.
func (r rollback) setFields(obj *unstructured.Unstructured, fields map[string]any, needsSameFlags bool) error {
	for name, value := range fields {
		if err := setSpecField(obj, "gatewayRef."+name, value); err != nil {
			return err
		}
	}
	restored, version, err := r.resolveEdited(obj)
	if err != nil {
		return err
	}
	if earlier, _ := revision.Decode(r.target); needsSameFlags && !maps.Equal(version.template.RoleHashes, earlier.RoleHashes) {
		return errOtherFlags
	}
	if isRejected(restored, pathModels) && !isRejected(r.ms, pathModels) {
		return errors.New("its engine cannot serve a name in spec.gatewayRef.models; apply the earlier manifest instead")
	}
	return r.checkNamesAreFree(restored)
}

func (r rollback) checkNamesAreFree(restored *workloadv1alpha1.ModelServing) error {
	observed, err := r.observe(restored)
	if err != nil || observed.Route.Ref == nil {
		return err
	}
	return findObstacle(restored, r.ms, observed.Route)
}

// findObstacle runs the admission checks on the restored gatewayRef, and returns an error if the Gateway would not
// serve its model names or new aliases.
func findObstacle(restored, before *workloadv1alpha1.ModelServing, observed route.Input) error {
	isNewAlias := func(name string) bool { return !slices.Contains(aliasesOf(before), name) }
	gainsAlias := before.Spec.GatewayRef != nil && slices.ContainsFunc(aliasesOf(restored), isNewAlias)
	// Only conflicts over the names that the rollback brings back matter, because it does not make any other conflict
	// worse. Such a name may have become a shared alias since.
	var regained []string
	for i, name := range engine.RouteOf(restored).Models {
		if !slices.Contains(engine.RouteOf(before).Models, name) {
			regained = append(regained, fmt.Sprintf("%s[%d]", pathModels, i))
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
