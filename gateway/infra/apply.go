package infra

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

const (
	fieldOwner = "gangway-gateway"
	// annotationApplied contains a hash of the applied configuration. It reveals that a field is no longer set, which
	// comparing the desired fields with the object cannot.
	annotationApplied = "gangway.dev/applied"
	// annotationReplicas records the replicas parameter on a Deployment. An HPA or a user can change the Deployment's
	// replica count, and their value is kept until the parameter changes.
	annotationReplicas = "gangway.dev/replicas"
)

// apply writes an object with server-side apply if it differs from the stored object. It does not change an object that
// the Gateway does not own. An object with a UID is only updated, never created.
func (r *reconciler) apply(ctx context.Context, gateway *gatewayv1.Gateway, object client.Object) error {
	// The cache does not contain objects that others manage, and may be missing the last write. So confirm with the API
	// server that a write is needed.
	desired, err := r.pendingChange(ctx, r.owned, gateway, object)
	if desired != nil {
		desired, err = r.pendingChange(ctx, r.live, gateway, object)
	}
	if desired == nil {
		return err
	}
	err = r.write(ctx, desired)
	switch {
	case err == nil:
		return nil
	case object.GetUID() != "" && apierrors.IsConflict(err):
		return nil // The object was deleted, and that event starts another reconcile.
	case kueue.IsDenial(err.Error()):
		return r.recreateAfterDenial(ctx, gateway, desired, err)
	}
	return err
}

// write applies a configuration, and records the changes that admission made to it.
func (r *reconciler) write(ctx context.Context, configuration *unstructured.Unstructured) error {
	stored := configuration.DeepCopy()
	if err := r.writer.Apply(ctx, client.ApplyConfigurationFromUnstructured(stored), client.FieldOwner(fieldOwner), client.ForceOwnership); err != nil {
		return fmt.Errorf("apply %s %s: %w", configuration.GetKind(), client.ObjectKeyFromObject(configuration), err)
	}
	return r.admitted.Record(configuration, stored)
}

// pendingChange returns the configuration to apply for an object, or nil if the object in the reader is already up to
// date.
func (r *reconciler) pendingChange(ctx context.Context, from client.Reader, gateway *gatewayv1.Gateway, object client.Object) (*unstructured.Unstructured, error) {
	desired, err := r.configuration(object)
	if err != nil {
		return nil, err
	}
	kind, key := desired.GetKind(), client.ObjectKeyFromObject(object)
	current := reflect.New(reflect.TypeOf(object).Elem()).Interface().(client.Object)
	switch err := from.Get(ctx, key, current); {
	case apierrors.IsNotFound(err):
		return desired, nil
	case err != nil:
		return nil, fmt.Errorf("read %s %s: %w", kind, key, err)
	case !metav1.IsControlledBy(current, gateway):
		return nil, fmt.Errorf("%s %s exists and does not belong to Gateway %s: delete it, or create a Gateway with another name", kind, key, gateway.Name)
	}
	sent, harmfulChange := foreignmutations.AsSent(r.admitted, current)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(sent)
	if err != nil {
		return nil, fmt.Errorf("convert %s %s: %w", kind, key, err)
	}
	content["apiVersion"], content["kind"] = desired.GetAPIVersion(), kind // Typed objects are read without them.
	if running, isDeployment := sent.(*appsv1.Deployment); isDeployment {
		hasSameParameter := desired.GetAnnotations()[annotationReplicas] == running.Annotations[annotationReplicas]
		if hasSameParameter || r.delaysScaleUp(ctx, gateway, current.(*appsv1.Deployment), desired) {
			if err := keepReplicas(desired, running); err != nil {
				return nil, err
			}
		}
	}
	if hasFields(content, desired.Object) {
		return nil, harmfulChange
	}
	return desired, nil
}

// keepReplicas copies the running Deployment's replica count into a configuration. It also keeps annotationReplicas, so
// that a later reconcile still notices a change of the replicas parameter.
func keepReplicas(configuration *unstructured.Unstructured, running *appsv1.Deployment) error {
	err := errors.Join(
		unstructured.SetNestedField(configuration.Object, int64(ptr.Deref(running.Spec.Replicas, 1)), "spec", "replicas"),
		unstructured.SetNestedField(configuration.Object, running.Annotations[annotationReplicas], "metadata", "annotations", annotationReplicas))
	if err != nil {
		return fmt.Errorf("keep the replica count of Deployment %s: %w", running.Name, err)
	}
	return nil
}

// configuration converts an object into the configuration for server-side apply, including annotationApplied.
func (r *reconciler) configuration(object client.Object) (*unstructured.Unstructured, error) {
	gvk, err := apiutil.GVKForObject(object, r.writer.Scheme())
	if err != nil {
		return nil, fmt.Errorf("find the kind of %T: %w", object, err)
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return nil, fmt.Errorf("convert %s %s: %w", gvk.Kind, object.GetName(), err)
	}
	delete(content, "status")
	unstructured.RemoveNestedField(content, "metadata", "uid") // The hash must be the same before and after the object gets a UID.
	hashed := maps.Clone(content)
	delete(hashed, "data") // The hash must not be derived from private keys.
	encoded, err := json.Marshal(hashed)
	if err != nil {
		return nil, fmt.Errorf("encode %s %s: %w", gvk.Kind, object.GetName(), err)
	}
	u := &unstructured.Unstructured{Object: content}
	u.SetGroupVersionKind(gvk)
	u.SetUID(object.GetUID())
	annotations := maps.Clone(object.GetAnnotations())
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[annotationApplied] = fmt.Sprintf("%x", sha256.Sum256(encoded))[:16]
	u.SetAnnotations(annotations)
	return u, nil
}

// hasFields reports whether every field in desired has the same value in current. Additional map keys in current are
// ignored.
func hasFields(current, desired any) bool {
	switch desired := desired.(type) {
	case map[string]any:
		values, _ := current.(map[string]any)
		for key, value := range desired {
			if !hasFields(values[key], value) {
				return false
			}
		}
		return true
	case []any:
		values, _ := current.([]any)
		return slices.EqualFunc(values, desired, hasFields)
	}
	return current == desired
}
