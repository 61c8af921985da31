package infra

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
)

const (
	keyStore       = "rateLimitStore"
	keyStoreSecret = "rateLimitStoreSecret"

	storeCredentials = "/etc/gangway/rate-limit-store"
)

func parseStoreSecret(p *Parameters, value string) string {
	if p.RateLimitStoreSecret = value; value != "" && len(validation.IsDNS1123Subdomain(value)) > 0 {
		return "must be the name of a Secret in the Gateway's namespace"
	}
	return ""
}

// mountStoreSecret gives gangway-proxy the credentials for its store. Without the Secret it starts, and counts locally.
func (p *Parameters) mountStoreSecret(pod *corev1.PodSpec) {
	if p.RateLimitStoreSecret == "" || p.Settings[keyStore] == "" {
		return
	}
	const volume = "rate-limit-store"
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: volume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
		SecretName: p.RateLimitStoreSecret, DefaultMode: ptr.To[int32](0o440), Optional: ptr.To(true),
	}}})
	c := &pod.Containers[0]
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: volume, MountPath: storeCredentials, ReadOnly: true})
	c.Args = append(c.Args, "--rate-limit-store-credentials="+storeCredentials)
}
