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

// dryRunServerSide sends a server-side apply as a dry run, and returns the object that would be stored. A field manager
// conflict is only a warning if it concerns a list whose value does not change. Other conflicts are errors.
//
// The API server checks for conflicts before it adds defaults, and it compares a list without keys as a whole. A
// manifest's spec.plugins, which lacks the default "type: BuiltIn", therefore always differs from the stored list, and
// conflicts with any other field manager that has applied the same manifest.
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

// isUnchangedList reports whether a conflicting field is a list, or is inside a list, that is equal in both objects.
func isUnchangedList(field string, before, after *unstructured.Unstructured) bool {
	outermost, _, _ := strings.Cut(field, "[")
	path := strings.Split(outermost, ".")
	_, isList, _ := unstructured.NestedSlice(before.Object, path...) // isList is false if the field has another type.
	return isList && len(changedFields(before, after, path...)) == 0
}
