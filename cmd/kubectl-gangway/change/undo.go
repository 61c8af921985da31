package change

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

const undoLong = `Roll back a ModelServing to the template and weights of an earlier revision.

A rollback follows the same limits as any other rolling update. If a rollout is held, the command returns to the last
version that worked.

The command also restores the fields that refer to the earlier template, and prints a warning for each. These include the
role, prefillDecode, and port in gatewayRef, a removed gatewayRef, settings that name roles, and the earlier scheduler's
queue. If the revision needs its earlier model name, the newer name becomes an alias. Other settings, such as replica counts
and the host, do not change.`

const undoExample = `  # Roll back to the previous revision
  kubectl gangway undo ms/sample

  # Review the differences, then roll back to revision 2
  kubectl gangway diff ms/sample --to-revision=2
  kubectl gangway undo ms/sample --to-revision=2`

func newUndo(o *cli.Options) *cobra.Command {
	var number int64
	cmd := &cobra.Command{
		Use:               "undo ms/NAME [--to-revision=REVISION]",
		Short:             "Roll back a model to an earlier revision",
		Long:              undoLong,
		Example:           undoExample,
		Args:              cli.Arguments(1, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing),
	}
	w := newWriter(o, cmd)
	cmd.Flags().Int64Var(&number, "to-revision", 0, "Revision to roll back to. Default: the previous revision.")
	cli.CompleteFlag(cmd, "to-revision", completeRevisions(o))
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return w.undo(cmd.Context(), args[0], number) }
	return cmd
}

func (w *writer) undo(ctx context.Context, argument string, number int64) error {
	c, err := w.connect()
	if err != nil {
		return err
	}
	h, err := readHistory(ctx, w.Options, c, argument)
	if err != nil {
		return err
	}
	target := h.previous()
	if number != 0 {
		if target, err = h.find(number); err != nil {
			return err
		}
	}
	switch {
	case len(h.revisions) == 0:
		return h.errNoRevisions()
	case target == nil:
		return fmt.Errorf("ModelServing %q has no earlier revision; to revert an edit that did not change its Pods, apply the earlier manifest", h.ms.Name)
	}
	// The warnings describe changes that were made, and the edit can be retried, so only the warnings of the successful
	// attempt are printed.
	var warnings strings.Builder
	toTarget := func(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured) (outcome, error) {
		warnings.Reset()
		r := rollback{ms: ms, revisions: h.revisions, target: target, observe: w.observer(ctx, c), warnings: &warnings}
		result, err := r.apply(obj)
		if err != nil {
			return outcome{}, err
		}
		return result, r.warnAboutAdapters(ctx, c, obj)
	}
	if err := w.change(ctx, c, h.ms, w.withRollout(ctx, c, toTarget, describeRollout)); err != nil {
		return err
	}
	fmt.Fprint(w.ErrOut, warnings.String())
	return nil
}

// rollback holds the inputs for rolling back one ModelServing to the target revision.
type rollback struct {
	// ms is the ModelServing before the rollback.
	ms        *workloadv1alpha1.ModelServing
	revisions []*appsv1.ControllerRevision
	target    *appsv1.ControllerRevision
	// observe reads the Pods and the route of a model. It is called only if the model names or the port might have to change.
	observe  func(*workloadv1alpha1.ModelServing) (state.Snapshot, error)
	warnings io.Writer
}

// apply restores the target revision's template in obj, and then the other fields that this template needs. It writes a
// warning for each of those fields.
func (r rollback) apply(obj *unstructured.Unstructured) (outcome, error) {
	before := obj.DeepCopy()
	result, err := rollBack(r.ms, obj, r.target)
	if isUnchanged := result.reapplied == ""; err != nil || isUnchanged {
		return result, err
	}
	_, templateOnly, err := r.resolveEdited(obj)
	if err != nil {
		return outcome{}, err
	}
	warnings, err := r.restoreSettings(obj)
	if err != nil {
		return outcome{}, err
	}
	if err := r.restoreQueue(obj); err != nil {
		return outcome{}, err
	}
	for _, warning := range slices.Concat(describeSettings(before, obj, r.target.Revision), describeQueue(before, obj, r.target.Revision), warnings) {
		fmt.Fprintln(r.warnings, "Warning: "+warning)
	}
	exception, err := r.restoreNames(obj, templateOnly)
	if err != nil {
		return outcome{}, err
	}
	result.done += exception
	return result, nil
}

// warnAboutAdapters writes a warning for each RoleScalingAdapter whose role the rollback removes, because the
// autoscaler that uses such an adapter no longer has any effect.
func (r rollback) warnAboutAdapters(ctx context.Context, c client.Client, obj *unstructured.Unstructured) error {
	restored, err := decodeModelServing(obj)
	if err != nil {
		return err
	}
	removed := roleSet(r.ms).Difference(roleSet(restored))
	if removed.Len() == 0 {
		return nil
	}
	// A rollback must not fail because the user cannot read adapters. Each adapter also reports the missing role in its status.
	all, _ := scalingadapters.Of(ctx, c, client.ObjectKeyFromObject(r.ms))
	for i := range all {
		if role := all[i].Spec.Role; removed.Has(role) {
			fmt.Fprintf(r.warnings, "Warning: revision %d has no role %s, so RoleScalingAdapter %q has no effect; delete it, or create one for a restored role\n",
				r.target.Revision, role, all[i].Name)
		}
	}
	return nil
}

// rollBack applies the template of the target revision to obj. ms is the same object, decoded into its Go type.
func rollBack(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured, target *appsv1.ControllerRevision) (outcome, error) {
	stored, err := readTemplate(target)
	if err != nil {
		return outcome{}, err
	}
	decoded, err := revision.Decode(target)
	if err != nil {
		return outcome{}, err
	}
	if h, err := historyOf(ms, []appsv1.ControllerRevision{*target}); err == nil && h.update != nil {
		return outcome{done: fmt.Sprintf("already has the template of revision %d", target.Revision)}, nil
	}
	existing, err := rolesOf(obj)
	if err != nil {
		return outcome{}, err
	}
	current, byName := revision.TemplateOf(ms).RoleHashes, map[string]map[string]any{}
	for _, role := range existing {
		name, _ := role["name"].(string)
		byName[name] = role
	}
	written := ptr.Deref(stored.Source, source{Roles: stored.Roles})
	hasEnginePlugin := stored.Source != nil || engineplugin.SourceOf(ms) != nil
	recorded := revision.RecordedReplicas(target)
	roles := make([]any, 0, len(written.Roles))
	for _, old := range written.Roles {
		name, _ := old["name"].(string)
		role, exists := byName[name]
		switch {
		case !exists:
			role = runtime.DeepCopyJSON(old)
			if n, ok := recorded[name]; ok {
				role["replicas"] = int64(n)
			}
		case hasEnginePlugin:
			// With an engine plugin, the role is always restored: equal hashes do not prove that the user wrote the
			// roles the same way, and the absence of a workerTemplate is significant.
			delete(role, "workerTemplate")
			fallthrough
		case current[name] != decoded.RoleHashes[name]:
			// The stored template omits defaults. A role whose hash is unchanged is left alone, so that it keeps the
			// manifest's defaults.
			delete(role, "workerReplicas")
			maps.Copy(role, runtime.DeepCopyJSON(old))
		}
		roles = append(roles, role)
	}
	if err := unstructured.SetNestedSlice(obj.Object, roles, "spec", "template", "roles"); err != nil {
		return outcome{}, err
	}
	// The field is set even if it is empty. An empty name selects the default scheduler, whereas the API server would
	// default a missing name to volcano.
	if err := setSpecField(obj, "schedulerName", stored.SchedulerName); err != nil {
		return outcome{}, err
	}
	if err := restorePlugins(ms, obj, slices.Concat(written.Plugins, decoded.Plugins)); err != nil {
		return outcome{}, err
	}
	if err := restoreWeights(ms, obj, decoded.Weights); err != nil {
		return outcome{}, err
	}
	removeFromGang(obj, decoded)
	return outcome{done: fmt.Sprintf("rolled back to revision %d", target.Revision), reapplied: overwritten}, nil
}

// removeFromGang deletes the entries of gangPolicy.minRoleReplicas whose roles are not in template t, because admission
// rejects such entries. If that empties the map, it removes the field, because an empty map would mean that the gang
// requires no Pods.
func removeFromGang(obj *unstructured.Unstructured, t revision.Template) {
	required, _ := valueAt(obj.Object, "spec.template.gangPolicy.minRoleReplicas").(map[string]any)
	hadRoles := len(required) > 0
	maps.DeleteFunc(required, func(role string, _ any) bool { return !slices.Contains(roleNames(t.Roles), role) })
	if hadRoles && len(required) == 0 {
		unstructured.RemoveNestedField(obj.Object, "spec", "template", "gangPolicy", "minRoleReplicas")
	}
}

// restorePlugins sets spec.plugins to the plugins that a revision stored, if they differ. It keeps any unknown plugins
// in the spec, because revisions do not store them.
func restorePlugins(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured, stored []workloadv1alpha1.PluginSpec) error {
	if equality.Semantic.DeepEqual(slices.Concat(plugins.Engines(ms.Spec.Plugins), plugins.Effective(ms.Spec.Plugins)), stored) {
		return nil
	}
	list, err := pluginValues(slices.Concat(stored, slices.DeleteFunc(slices.Clone(ms.Spec.Plugins), plugins.IsKnown)))
	if err != nil {
		return err
	}
	return unstructured.SetNestedSlice(obj.Object, list, "spec", "plugins")
}

var errNoRoles = errors.New("spec.template.roles is not a list of roles")

// rolesOf returns the roles of an unstructured ModelServing. The maps are not copies, so modifying them modifies obj.
func rolesOf(obj *unstructured.Unstructured) ([]map[string]any, error) {
	value, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "template", "roles")
	list, ok := value.([]any)
	if !ok {
		return nil, errNoRoles
	}
	all := make([]map[string]any, 0, len(list))
	for _, item := range list {
		role, ok := item.(map[string]any)
		if !ok {
			return nil, errNoRoles
		}
		all = append(all, role)
	}
	return all, nil
}
