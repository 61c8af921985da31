package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/localwebhooks"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
)

// applier determines what kubectl apply would do with an object, without storing anything.
type applier struct {
	// reader reads the objects that exist before the input is applied.
	reader memoryclient.Source
	// cluster is the client for dry runs. If it is nil, the applier runs the CRD schemas and Gangway's webhooks
	// locally.
	cluster  client.Client
	warnings *warnings
	schemas  admission.Schemas
	now      time.Time

	serverSide, forceConflicts bool
	fieldManager               string

	// input lists all objects that would be applied.
	input []*unstructured.Unstructured
	// notAsked lists the reasons why the API server could not check some objects.
	notAsked []string
}

// applied is the outcome of a simulated kubectl apply for one object.
type applied struct {
	// local is the user's manifest.
	local *unstructured.Unstructured
	// before is the currently stored object, or nil if it does not exist.
	before *unstructured.Unstructured
	// after is the object that would be stored, or nil if the manifest is rejected.
	after *unstructured.Unstructured
	// errors and warnings are the API server's messages, with one entry per field.
	errors, warnings []string
	// unchecked is true if the object was validated only locally, because there is no cluster, the user may not apply
	// the object, or its namespace does not exist yet.
	unchecked bool
	// isNotSent is true if the patch is empty, in which case kubectl apply does not send a request.
	isNotSent bool
}

func (a applied) isBeingDeleted() bool {
	return a.before != nil && a.before.GetDeletionTimestamp() != nil
}

// stored returns the object that a manifest would change, or nil if there is none.
func (a *applier) stored(ctx context.Context, local *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	stored := &unstructured.Unstructured{}
	stored.SetGroupVersionKind(local.GroupVersionKind())
	switch err := a.reader.Get(ctx, client.ObjectKeyFromObject(local), stored); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("get %s %q: %w", local.GetKind(), local.GetName(), err)
	}
	return stored, nil
}

func (a *applier) apply(ctx context.Context, local *unstructured.Unstructured) (result applied, err error) {
	result.local = local
	if result.before, err = a.stored(ctx, local); err != nil {
		return result, err
	}
	if result.before != nil && !a.serverSide {
		patch, err := clientSidePatch(local, result.before)
		if err != nil {
			return result, err
		}
		if string(patch) == "{}" {
			result.after, result.isNotSent = result.before.DeepCopy(), true
			return result, nil
		}
	}
	if a.cluster == nil {
		err = a.withoutCluster(ctx, &result)
		return result, err
	}
	return a.askCluster(ctx, result)
}

// askCluster completes a result by sending a dry run to the API server. It falls back to local validation if the user
// may not apply the object, or if the input has yet to create its namespace.
func (a *applier) askCluster(ctx context.Context, result applied) (_ applied, err error) {
	local := result.local
	a.warnings.take()
	result.after, err = a.dryRun(ctx, local, result.before)
	result.warnings = a.warnings.take()
	var status apierrors.APIStatus
	switch {
	case err == nil:
		if result.before == nil {
			result.after.SetCreationTimestamp(a.creationTime(local))
		}
		return result, nil
	case !errors.As(err, &status) || status.Status().Code >= 500 || apierrors.IsUnauthorized(err):
		return result, fmt.Errorf("apply %s %q in a dry run: %w", local.GetKind(), local.GetName(), err)
	case apierrors.IsForbidden(err) && !a.isAllowed(ctx, local, result.before == nil):
		a.noteNotAsked(&result, "you do not have permission to apply %s %q")
		err = a.withoutCluster(ctx, &result)
		return result, err
	case apierrors.IsNotFound(err) && a.createsNamespace(local.GetNamespace()):
		a.noteNotAsked(&result, "the namespace of %s %q does not exist yet")
		err = a.withoutCluster(ctx, &result)
		return result, err
	}
	result.after, result.errors = nil, reasons(status.Status())
	return result, nil
}

// creationTime returns a creation time that makes a new object younger than the objects before it in the input. The
// order matters, because the older object wins a conflict.
func (a *applier) creationTime(local *unstructured.Unstructured) metav1.Time {
	return metav1.NewTime(a.now.Add(time.Duration(slices.Index(a.input, local)) * time.Second))
}

// noteNotAsked records why the cluster could not check an object. format must have verbs for the object's kind and
// name.
func (a *applier) noteNotAsked(result *applied, format string) {
	if a.cluster != nil && !result.unchecked {
		a.notAsked = append(a.notAsked, fmt.Sprintf(format, result.local.GetKind(), result.local.GetName()))
	}
}

// createsNamespace reports whether the input contains a Namespace object with the given name.
func (a *applier) createsNamespace(name string) bool {
	return slices.ContainsFunc(a.input, func(obj *unstructured.Unstructured) bool {
		return obj.GroupVersionKind() == namespaceKind && obj.GetName() == name
	})
}

// isAllowed reports whether the user is authorized to apply an object, which distinguishes a missing permission from a
// Forbidden error of an admission plugin. It returns true if the check itself fails.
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

// dryRun sends the request that kubectl apply would send, as a dry run, and returns the object that would be stored.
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

// newUID is the prefix of the placeholder UID for an object that has not been stored yet.
const newUID = "new"

// withoutCluster completes a result by running the API server's checks and Gangway's webhooks locally.
func (a *applier) withoutCluster(ctx context.Context, result *applied) error {
	result.unchecked = true
	if err := a.beforeValidation(ctx, result); err != nil || result.after == nil {
		return err
	}
	errs, warnings, err := validate(ctx, *result, a.reader)
	result.errors, result.warnings = errs, append(result.warnings, warnings...)
	if len(errs) > 0 {
		result.after = nil
	}
	return err
}

// beforeValidation simulates the API server's steps before the validating webhooks: merging, defaulting, mutating
// webhooks and schema validation. It replaces the result's object, errors and warnings.
func (a *applier) beforeValidation(ctx context.Context, result *applied) error {
	result.after, result.errors, result.warnings = nil, nil, nil
	// Look for unknown fields in the manifest itself, because merging would hide them.
	unknown, err := a.schemas.Default(result.local.DeepCopy())
	if err != nil {
		result.errors = []string{err.Error()}
	}
	for _, field := range unknown {
		result.errors = append(result.errors, unknownField(field))
	}
	if len(result.errors) > 0 {
		return nil
	}
	after, err := a.merged(result.local, result.before)
	if err != nil {
		return err
	}
	response, err := localwebhooks.Mutate(ctx, localwebhooks.Request{Object: after, Old: result.before, Source: a.reader})
	if err != nil {
		return err
	}
	result.warnings = response.Warnings
	if result.before != nil && len(changedFields(result.before, after, "spec")) > 0 {
		after.SetGeneration(result.before.GetGeneration() + 1)
	}
	for _, err := range a.schemas.Validate(ctx, after, result.before) {
		result.errors = append(result.errors, err.Error())
	}
	if len(result.errors) == 0 {
		result.after = after
	}
	return nil
}

// merged returns the object that the API server builds from a manifest before admission, including defaults. stored is
// nil for a new object.
func (a *applier) merged(local, stored *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	after := local.DeepCopy()
	if stored == nil {
		delete(after.Object, "status")
		after.SetUID(uidOf(newUID, after, routesOf([]*unstructured.Unstructured{after})))
		after.SetGeneration(1)
		after.SetCreationTimestamp(a.creationTime(local))
	} else if err := merge(after, local, stored); err != nil {
		return nil, err
	}
	if err := addDefaults(after, a.schemas); err != nil {
		return nil, err
	}
	if stored != nil && stored.Object["status"] == nil {
		delete(after.Object, "status") // An autoscaler's default status would suggest that it has stopped working.
	}
	return after, nil
}
