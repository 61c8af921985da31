package webhooks

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	admissionv1 "k8s.io/api/admission/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/webhooks/validating"
)

// scaleHandler validates updates of a ModelServing's scale subresource, for example by kubectl scale or an autoscaler.
// A Scale does not contain the model's spec, so the handler reads the ModelServing.
type scaleHandler struct {
	cluster *clusterReader
	decoder admission.Decoder
}

// Handle implements admission.Handler. It validates the ModelServing's spec with the requested number of replicas.
func (h *scaleHandler) Handle(ctx context.Context, req admission.Request) admission.Response {
	if req.Operation != admissionv1.Update {
		return admission.Allowed("")
	}
	scale := &autoscalingv1.Scale{}
	if err := h.decoder.DecodeRaw(req.Object, scale); err != nil {
		return admission.Errored(http.StatusBadRequest, fmt.Errorf("decode the Scale: %w", err))
	}
	ms, err := h.cluster.modelServing(ctx, client.ObjectKey{Namespace: req.Namespace, Name: req.Name}, "")
	switch {
	case errors.Is(err, errNotFound):
		return admission.Allowed("") // The API server returns NotFound itself.
	case err != nil:
		return admission.Errored(http.StatusInternalServerError, err)
	case ms.DeletionTimestamp != nil:
		return admission.Allowed("")
	}
	scaled := *ms
	scaled.Spec.Replicas = &scale.Spec.Replicas
	errs := append(validating.Scale(ms, scale.Spec.Replicas), h.cluster.checkMemory(ctx, &scaled, ms)...)
	var warnings []validating.Warning
	// The weights' PersistentVolumeClaim can only become unsuitable when the model grows beyond one replica.
	if ptr.Deref(ms.Spec.Replicas, 1) <= 1 && scale.Spec.Replicas > 1 {
		warnings = readWeightsClaim(ctx, h.cluster.live, &scaled).warnings()
	}
	if scale.Spec.Replicas == 0 {
		_, ofUpdate := validating.ModelServingUpdate(&scaled, ms, validating.ClusterState{})
		warnings = slices.DeleteFunc(ofUpdate, func(w validating.Warning) bool { return w.Field != "spec.replicas" })
	}
	texts, err := result(kindModelServing, ms.Name, errs, warnings)
	return asResponse(err).WithWarnings(texts...)
}

func asResponse(err error) admission.Response {
	if err == nil {
		return admission.Allowed("")
	}
	resp := admission.Denied(err.Error())
	var invalid apierrors.APIStatus
	if errors.As(err, &invalid) {
		status := invalid.Status()
		resp.Result = &status
	}
	return resp
}
