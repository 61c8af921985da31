package podstate

import corev1 "k8s.io/api/core/v1"

// Carrier passes the templates of a Deployment's ReplicaSets to the planner inside a released type, which embeds it and so gains no
// exported name.
type Carrier struct{ templates []corev1.PodTemplateSpec }

func (c *Carrier) carriedTemplates() *[]corev1.PodTemplateSpec { return &c.templates }

// TemplatesIn returns the place of the templates in a value that embeds a Carrier.
func TemplatesIn(value interface {
	carriedTemplates() *[]corev1.PodTemplateSpec
}) *[]corev1.PodTemplateSpec {
	return value.carriedTemplates()
}
