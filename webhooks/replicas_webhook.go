package webhooks

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gomodules.xyz/jsonpatch/v2"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=modelautoscalers,verbs=list

const pathReplicas = "/mutate-replicas"

// replicasHandler is a mutating webhook that preserves spec.replicas when the target of a ModelAutoscaler is updated,
// so that only the scale subresource changes the replica count.
type replicasHandler struct {
	live client.Reader
}

// Handle implements admission.Handler. For an update of the scale subresource, it only removes the autoscaler's
// managedFields entry.
func (h *replicasHandler) Handle(ctx context.Context, req admission.Request) admission.Response {
	updated, old := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	if req.Operation != admissionv1.Update || errors.Join(updated.UnmarshalJSON(req.Object.Raw), old.UnmarshalJSON(req.OldObject.Raw)) != nil {
		return admission.Allowed("")
	}
	if req.SubResource != "" {
		return admission.Patched("", disown(updated.GetManagedFields(), modelautoscalers.FieldManager, req.SubResource)...)
	}
	all, err := modelautoscalers.Read(ctx, h.live, req.Namespace)
	if err != nil {
		return admission.Allowed("").WithWarnings("spec.replicas: changed without checking for ModelAutoscalers: " + err.Error())
	}
	kept, warning := all.Keep(updated, old)
	if kept == 0 {
		return admission.Allowed("")
	}
	return admission.Patched("", jsonpatch.NewOperation("add", "/spec/replicas", kept)).WithWarnings(warning)
}

// disown returns a patch that removes the managedFields entry for the updates of one of Gangway's controllers. If the
// controller owned a replica count, a server-side apply of a manifest that sets the count would fail with a conflict.
func disown(entries []metav1.ManagedFieldsEntry, manager, subresource string) []jsonpatch.JsonPatchOperation {
	i := slices.IndexFunc(entries, func(e metav1.ManagedFieldsEntry) bool {
		return e.Manager == manager && e.Operation == metav1.ManagedFieldsOperationUpdate && e.Subresource == subresource
	})
	if i < 0 {
		return nil
	}
	return []jsonpatch.JsonPatchOperation{jsonpatch.NewOperation("remove", fmt.Sprintf("/metadata/managedFields/%d", i), nil)}
}
