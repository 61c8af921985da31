package webhooks

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/webhooks/mutating"
)

// podHandler is the mutating webhook that assigns a ServingGroup's Pods to their gang. It rejects a Pod that has a
// ServingGroup's labels but is not controlled by that group's ModelServing.
type podHandler struct {
	cluster *clusterReader
	decoder admission.Decoder
}

// Handle implements admission.Handler. It must work with a request that contains only the fields that readPodRequest
// sets.
func (h *podHandler) Handle(ctx context.Context, req admission.Request) admission.Response {
	if req.Operation != admissionv1.Create || req.SubResource != "" {
		return admission.Allowed("")
	}
	pod, decoded := req.Object.Object.(*corev1.Pod)
	if !decoded {
		pod = &corev1.Pod{}
		if err := h.decoder.Decode(req, pod); err != nil {
			return admission.Errored(http.StatusBadRequest, fmt.Errorf("decode the Pod: %w", err))
		}
	}
	if !mutating.IsMember(pod) {
		return admission.Allowed("")
	}
	ref, invalid := mutating.Owner(pod)
	if invalid != nil {
		return admission.Denied(invalid.Error())
	}
	ms, err := h.cluster.modelServing(ctx, client.ObjectKey{Namespace: req.Namespace, Name: ref.Name}, ref.UID)
	switch {
	case errors.Is(err, errNotFound):
		return admission.Denied(mutating.OwnerNotFound(ref, req.Namespace).Error())
	case err != nil:
		return admission.Errored(http.StatusInternalServerError, err)
	}
	pod.Namespace = req.Namespace // The object in a request may omit its namespace.
	injection, invalid := mutating.ForPod(pod, ms)
	if invalid != nil {
		return admission.Denied(invalid.Error())
	}
	return admission.Patched("", injection.Patch(pod)...)
}
