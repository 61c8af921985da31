package webhooks

import (
	"context"
	"errors"
	"fmt"

	"gomodules.xyz/jsonpatch/v2"
	admissionv1 "k8s.io/api/admission/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

const pathRoleReplicas = "/mutate-role-replicas"

// roleReplicasHandler is a mutating webhook for updates of a ModelServing. It preserves the replica count of each role
// that a RoleScalingAdapter scales.
type roleReplicasHandler struct {
	// live reads from the API server, because a cache may not yet have the replica count that the controller is
	// writing.
	live    client.Reader
	decoder admission.Decoder
}

// Handle implements admission.Handler. If the RoleScalingAdapters cannot be read, it allows the update with a warning.
func (h *roleReplicasHandler) Handle(ctx context.Context, req admission.Request) admission.Response {
	if req.Operation != admissionv1.Update {
		return admission.Allowed("")
	}
	ms, old := &workloadv1alpha1.ModelServing{}, &workloadv1alpha1.ModelServing{}
	if errors.Join(h.decoder.Decode(req, ms), h.decoder.DecodeRaw(req.OldObject, old)) != nil {
		return admission.Allowed("") // Schema validation and the validating webhook run next, and report the invalid field.
	}
	all, err := scalingadapters.Of(ctx, h.live, client.ObjectKey{Namespace: req.Namespace, Name: req.Name})
	if err != nil {
		return admission.Allowed("").WithWarnings("spec.template.roles: replicas changed without checking for RoleScalingAdapters: " + err.Error())
	}
	changes, warnings := rolescaling.Keep(ms, old, all)
	var patch []jsonpatch.JsonPatchOperation
	for _, c := range changes {
		patch = append(patch, jsonpatch.NewOperation("add", fmt.Sprintf("/spec/template/roles/%d/replicas", c.Index), c.To))
	}
	patch = append(patch, disown(ms.ManagedFields, scalingadapters.FieldManager, "")...)
	return admission.Patched("", patch...).WithWarnings(warnings...)
}
