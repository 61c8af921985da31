package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/mergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
)

// applier does what kubectl apply does with an object, but stores nothing.
type applier struct {
	// reader reads the stored objects.
	reader client.Reader
	// cluster sends dry runs. Without it, the object is checked with the rules of this program.
	cluster  client.Client
	warnings *warnings
	schemas  admission.Schemas

	serverSide, forceConflicts bool
	fieldManager               string

	// input are all objects that would be applied.
	input []*unstructured.Unstructured
	// notAsked are the reasons why the API server could not check an object.
	notAsked []string
}

// applied is what kubectl apply does with an object.
type applied struct {
	// before is the stored object; nil if there is none.
	before *unstructured.Unstructured
	// after is the object that would be stored; nil if it is rejected.
	after *unstructured.Unstructured
	// errors and warnings are those of the API server, one for each field.
	errors, warnings []string
	// unchecked: the API server was not asked, because there is none, or the user may not apply the object.
	unchecked bool
}

func (a applied) isBeingDeleted() bool {
	return a.before != nil && a.before.GetDeletionTimestamp() != nil
}

func (a *applier) apply(ctx context.Context, local *unstructured.Unstructured) (applied, error) {
	result := applied{before: &unstructured.Unstructured{}}
	result.before.SetGroupVersionKind(local.GroupVersionKind())
	err := a.reader.Get(ctx, client.ObjectKeyFromObject(local), result.before)
	if apierrors.IsNotFound(err) {
		result.before = nil
	} else if err != nil {
		return result, fmt.Errorf("get %s %q: %w", local.GetKind(), local.GetName(), err)
	}
	if a.cluster == nil {
		err = a.withoutCluster(ctx, local, &result)
		return result, err
	}
	a.warnings.take()
	result.after, err = a.dryRun(ctx, local, result.before)
	result.warnings = a.warnings.take()
	var status apierrors.APIStatus
	switch {
	case err == nil:
		return result, nil
	case !errors.As(err, &status) || status.Status().Code >= 500 || apierrors.IsUnauthorized(err):
		return result, fmt.Errorf("apply %s %q in a dry run: %w", local.GetKind(), local.GetName(), err)
	case apierrors.IsForbidden(err) && !a.isAllowed(ctx, local, result.before == nil):
		a.notAsked = append(a.notAsked, fmt.Sprintf("you do not have permission to apply %s %q", local.GetKind(), local.GetName()))
		err = a.withoutCluster(ctx, local, &result)
		return result, err
	case apierrors.IsNotFound(err) && a.createsNamespace(local.GetNamespace()):
		a.notAsked = append(a.notAsked, fmt.Sprintf("the namespace of %s %q does not exist yet", local.GetKind(), local.GetName()))
		err = a.withoutCluster(ctx, local, &result)
		return result, err
	}
	result.after, result.errors = nil, reasons(status.Status())
	return result, nil
}

// reasons returns the errors of a rejected request, one for each field.
func reasons(status metav1.Status) []string {
	var all []string
	if status.Details == nil || len(status.Details.Causes) == 0 {
		_, unknown, found := strings.Cut(status.Message, "strict decoding error: ")
		if !found {
			return []string{status.Message}
		}
		for text := range strings.SplitSeq(unknown, ", ") {
			if field, ok := strings.CutPrefix(text, "unknown field "); ok {
				text = unknownField(strings.Trim(field, `"`))
			}
			all = append(all, text)
		}
		return all
	}
	reported := map[string]bool{}
	for _, cause := range status.Details.Causes {
		field, repeated := strings.CutPrefix(cause.Field, ".") // The scale subresource has its own rule for spec.replicas.
		repeated = repeated && reported[field]
		reported[field] = true
		switch {
		case repeated:
		case cause.Type == metav1.CauseTypeFieldManagerConflict:
			all = append(all, fmt.Sprintf("%s: %s; remove the field from the manifest, or add --force-conflicts", field, cause.Message))
		case cause.Field == "" || cause.Field == "<nil>":
			all = append(all, cause.Message)
		default:
			all = append(all, field+": "+cause.Message)
		}
	}
	return all
}

func unknownField(path string) string {
	return path + ": unknown field; correct its name or indentation, or remove it"
}

// createsNamespace reports whether the input contains a namespace.
func (a *applier) createsNamespace(name string) bool {
	return slices.ContainsFunc(a.input, func(obj *unstructured.Unstructured) bool {
		return obj.GroupVersionKind() == corev1.SchemeGroupVersion.WithKind("Namespace") && obj.GetName() == name
	})
}

// isAllowed reports whether the user may apply an object. A request can also be forbidden by an admission plugin.
func (a *applier) isAllowed(ctx context.Context, obj *unstructured.Unstructured, create bool) bool {
	kind := obj.GroupVersionKind()
	mapping, err := a.cluster.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return true
	}
	verb := "patch"
	if create && !a.serverSide {
		verb = "create"
	}
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: obj.GetNamespace(), Name: obj.GetName(), Verb: verb,
			Group: kind.Group, Version: kind.Version, Resource: mapping.Resource.Resource,
		},
	}}
	return a.cluster.Create(ctx, review) != nil || review.Status.Allowed
}

const strict = client.FieldValidation(metav1.FieldValidationStrict)

// dryRun sends the request of kubectl apply as a dry run, and returns the object that would be stored.
func (a *applier) dryRun(ctx context.Context, local, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	if a.serverSide {
		return a.dryRunServerSide(ctx, local, live)
	}
	if live == nil {
		after := local.DeepCopy()
		after.SetResourceVersion("")
		return after, a.cluster.Create(ctx, after, client.DryRunAll, strict, client.FieldOwner(a.fieldManager))
	}
	patch, err := clientSidePatch(local, live)
	if err != nil {
		return nil, err
	}
	after := live.DeepCopy()
	if string(patch) == "{}" {
		return after, nil
	}
	return after, a.cluster.Patch(ctx, after, client.RawPatch(types.MergePatchType, patch), client.DryRunAll, strict, client.FieldOwner(a.fieldManager))
}

// clientSidePatch returns the patch that kubectl apply sends for a custom resource. Fields that are in the annotation of
// the last kubectl apply, but no longer in the manifest, are removed. Fields that are in neither of them stay as they are.
// The patch does not update that annotation, as in kubectl diff.
func clientSidePatch(local, live *unstructured.Unstructured) ([]byte, error) {
	original := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	manifest := local.DeepCopy()
	annotations := manifest.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{} // The annotation contains an empty map, too.
	}
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	manifest.SetAnnotations(annotations)
	modified, err := manifest.MarshalJSON()
	if err != nil {
		return nil, err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return nil, err
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(original, modified, current,
		mergepatch.RequireKeyUnchanged("apiVersion"), mergepatch.RequireKeyUnchanged("kind"), mergepatch.RequireMetadataKeyUnchanged("name"))
	if err != nil {
		return nil, fmt.Errorf("compare the manifest of %s %q with the stored object: %w", local.GetKind(), local.GetName(), err)
	}
	return patch, nil
}

// newUID is the UID of an object that is not stored yet.
const newUID types.UID = "new"

// withoutCluster does what the API server does, except for Gangway's webhook.
func (a *applier) withoutCluster(ctx context.Context, local *unstructured.Unstructured, result *applied) error {
	result.unchecked, result.errors, result.after = true, nil, local.DeepCopy()
	// The patch hides which fields of the manifest are unknown.
	unknown, err := a.schemas.Default(local.DeepCopy())
	if err != nil {
		result.errors, result.after = []string{err.Error()}, nil
		return nil
	}
	for _, field := range unknown {
		result.errors = append(result.errors, unknownField(field))
	}
	if result.before == nil {
		delete(result.after.Object, "status")
		result.after.SetUID(newUID)
		result.after.SetGeneration(1)
	} else if err := merge(result.after, local, result.before); err != nil {
		return err
	}
	if _, err := a.schemas.Default(result.after); err != nil {
		return err
	}
	if result.before != nil && len(changedFields(result.before, result.after, "spec")) > 0 {
		result.after.SetGeneration(result.before.GetGeneration() + 1)
	}
	if len(result.errors) == 0 {
		for _, err := range a.schemas.Validate(ctx, result.after, result.before) {
			result.errors = append(result.errors, err.Error())
		}
	}
	if len(result.errors) > 0 {
		result.after = nil
	}
	return nil
}

// merge stores in into what the patch of kubectl apply makes of the live object.
func merge(into, local, live *unstructured.Unstructured) error {
	patch, err := clientSidePatch(local, live)
	if err != nil {
		return err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return err
	}
	merged, err := jsonpatch.MergePatch(current, patch)
	if err != nil {
		return fmt.Errorf("merge the manifest of %s %q into the stored object: %w", local.GetKind(), local.GetName(), err)
	}
	if err := into.UnmarshalJSON(merged); err != nil {
		return err
	}
	if status, ok := live.Object["status"]; ok {
		into.Object["status"] = status
	} else {
		delete(into.Object, "status")
	}
	return nil
}
