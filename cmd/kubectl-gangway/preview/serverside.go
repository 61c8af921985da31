package preview

import (
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// dryRunServerSide only warns of a conflict over a list that keeps its value. Other conflicts are errors.
//
// The API server looks for conflicts before it adds defaults, and compares a list without keys as a whole. So spec.plugins
// of a manifest, which lacks the default "type: BuiltIn", always differs from the stored list, and conflicts with whoever has
// applied the same manifest under another name.
func (a *applier) dryRunServerSide(ctx context.Context, local, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	after, err := a.patchServerSide(ctx, local, live, a.forceConflicts)
	conflict, isStatus := errors.AsType[*apierrors.StatusError](err)
	if !isStatus || live == nil || !apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) {
		return after, err
	}
	after, err = a.patchServerSide(ctx, local, live, true)
	if err != nil {
		return nil, err
	}
	var remaining []metav1.StatusCause
	for _, cause := range conflict.ErrStatus.Details.Causes {
		field := strings.TrimPrefix(cause.Field, ".")
		if !isUnchangedList(field, live, after) {
			remaining = append(remaining, cause)
			continue
		}
		a.warnings.add(fmt.Sprintf("%s: unchanged, but kubectl apply --server-side needs --force-conflicts because of a %s", field, cause.Message))
	}
	if len(remaining) > 0 {
		conflict.ErrStatus.Details.Causes = remaining
		return nil, conflict
	}
	return after, nil
}

func (a *applier) patchServerSide(ctx context.Context, local, live *unstructured.Unstructured, force bool) (*unstructured.Unstructured, error) {
	data, err := local.MarshalJSON()
	if err != nil {
		return nil, err
	}
	after := local.DeepCopy()
	options := &client.PatchOptions{Force: &force, FieldManager: a.fieldManager}
	if err := a.cluster.Patch(ctx, after, client.RawPatch(types.ApplyPatchType, data), client.DryRunAll, strict, options); err != nil {
		return nil, err
	}
	if live != nil {
		err = a.migrate(after)
	}
	return after, err
}

// isUnchangedList reports whether a field of a conflict is a list, or lies in a list, that is the same in both objects.
func isUnchangedList(field string, before, after *unstructured.Unstructured) bool {
	outermost, _, _ := strings.Cut(field, "[")
	path := strings.Split(outermost, ".")
	_, isList, _ := unstructured.NestedSlice(before.Object, path...) // A field of another type is not found.
	return isList && len(changedFields(before, after, path...)) == 0
}
