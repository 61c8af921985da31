package podstate

import corev1 "k8s.io/api/core/v1"

// Carrier passes the templates of a Deployment's ReplicaSets to the planner. vllm.Snapshot is part of the released Go API, so it embeds a
// Carrier under an unexported name instead of gaining an exported field.
type Carrier struct{ templates []corev1.PodTemplateSpec }

func (c *Carrier) carriedTemplates() *[]corev1.PodTemplateSpec { return &c.templates }

// TemplatesIn returns a pointer to the templates in a value that embeds a Carrier, so that the caller can read or set them.
func TemplatesIn(value interface {
	carriedTemplates() *[]corev1.PodTemplateSpec
}) *[]corev1.PodTemplateSpec {
	return value.carriedTemplates()
}
