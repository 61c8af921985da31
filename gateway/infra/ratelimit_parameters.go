package infra

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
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

// mountValkeySecret gives gangway-proxy the credentials for its rate limit Valkey server. If the Secret is missing, the
// proxy still starts, and counts usage locally.
func (p *Parameters) mountValkeySecret(pod *corev1.PodSpec) {
	if p.RateLimitStoreSecret == "" || p.Settings[keyStore] == "" {
		return
	}
	mountOptionalSecret(pod, "rate-limit-store", p.RateLimitStoreSecret, storeCredentials)
	c := &pod.Containers[0]
	c.Args = append(c.Args, "--rate-limit-store-credentials="+storeCredentials)
}
