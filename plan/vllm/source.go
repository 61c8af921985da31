package vllm

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// source holds everything that a Pod template is generated from. It is stored as part of a record, so its JSON must
// stay readable.
type source struct {
	Name string `json:"name"`
	// Spec is the result of PodSettings.
	Spec v1alpha1.VLLMServiceSpec `json:"spec"`
	// Files is nil without spec.weights, and while the commit of the weights is unknown.
	Files *files `json:"files,omitempty"`
	// WaitsForRequests is true if a terminating Pod delays SIGTERM while vLLM has open requests, even without
	// gatewayRef.maxDrainSeconds.
	WaitsForRequests bool `json:"waitsForRequests,omitempty"`
}

// files identifies the downloaded files of spec.weights.
type files struct {
	// Namespace is part of the files' path on a node.
	Namespace  string               `json:"namespace"`
	Commit     string               `json:"commit"`
	Format     download.Format      `json:"format,omitempty"`
	Additional weightsmount.Commits `json:"additional,omitempty"`
}

// PodSettings returns a shallow copy of a spec without the fields that never affect a Pod.
func PodSettings(spec *v1alpha1.VLLMServiceSpec) v1alpha1.VLLMServiceSpec {
	settings := *spec
	settings.Replicas, settings.Strategy, settings.Monitoring, settings.GatewayRef = nil, nil, nil, nil
	if ref := spec.GatewayRef; ref != nil && (ref.DrainSeconds != nil || ref.MaxDrainSeconds != nil) {
		settings.GatewayRef = &v1alpha1.GatewayReference{DrainSeconds: ref.DrainSeconds, MaxDrainSeconds: ref.MaxDrainSeconds}
	}
	return settings
}

func sourceOf(v *v1alpha1.VLLMService) source {
	return source{Name: v.Name, Spec: PodSettings(&v.Spec)}
}

// sourceWithWeights is like sourceOf, and adds the files of spec.weights unless commit is empty.
func sourceWithWeights(v *v1alpha1.VLLMService, commit string, choice weightsmount.Choice) source {
	src := sourceOf(v)
	if commit != "" {
		src.Files = &files{Namespace: v.Namespace, Commit: commit, Format: choice.Found, Additional: choice.Additional}
	}
	return src
}

// template generates a Pod template with this release's defaults. bytes is the size of the weights, or 0 if it is
// unknown.
func (src *source) template(bytes int64) corev1.PodTemplateSpec {
	v := &v1alpha1.VLLMService{Name: src.Name, Spec: *src.Spec.DeepCopy()}
	if v.Spec.Weights != nil && src.Files != nil {
		mountWeights(&v.Spec, src.Files, bytes)
	}
	return corev1.PodTemplateSpec{
		Labels: podLabels(v), Annotations: v.Spec.PodAnnotations,
		Spec: podSpec(v, src.WaitsForRequests),
	}
}
