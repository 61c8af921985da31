package namespacecheck

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// dropsImageVolume reports whether the API server would drop the model's image volume from its Pods, as Kubernetes does
// by default up to 1.34. It dry-runs a PodTemplate, which is not subject to the webhook's timeout. If that fails, for
// example because the user may not create PodTemplates, it relies on the webhook's warnings.
func dropsImageVolume(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing, received warnings) bool {
	isImage := func(v corev1.Volume) bool { return v.Image != nil }
	if !slices.ContainsFunc(podOf(ms).Volumes, isImage) {
		return false
	}
	probe := &corev1.PodTemplate{
		Namespace: ms.Namespace, GenerateName: "serve-",
		Template: corev1.PodTemplateSpec{Spec: *podOf(ms).DeepCopy()},
	}
	if c.Create(ctx, probe, client.DryRunAll) != nil {
		return received.detailOf("field-dropped") != ""
	}
	return !slices.ContainsFunc(probe.Template.Spec.Volumes, isImage)
}
