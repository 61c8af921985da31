package source

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/egress"
)

// proxyReferences returns references to the Secret and the ConfigMap that configure the outbound HTTP proxy. If either
// is not configured, its reference has an empty name and does not match any object.
func (s *Source) proxyReferences() (secret, configMap reference) {
	o := &s.options
	return reference{"Secret", types.NamespacedName{Namespace: o.Namespace, Name: o.HTTPProxy.Secret}},
		reference{"ConfigMap", types.NamespacedName{Namespace: o.Namespace, Name: o.HTTPProxy.ConfigMap}}
}

func (s *Source) usedByProxy(key string) bool {
	secret, configMap := s.proxyReferences()
	return key == secret.key() || key == configMap.key()
}

// addHTTPProxy sets r.HTTPProxy to the outbound HTTP proxy's settings. It must be called after the Secrets and
// ConfigMaps were read.
func (s *Source) addHTTPProxy(ctx context.Context, r *input.Resources) {
	ofSecret, ofConfigMap := s.proxyReferences()
	var secret *corev1.Secret
	if i := slices.IndexFunc(r.Secrets, func(o *corev1.Secret) bool { return client.ObjectKeyFromObject(o) == ofSecret.NamespacedName }); i >= 0 {
		secret = r.Secrets[i]
	}
	configMap := findConfigMap(r, ofConfigMap.NamespacedName)
	// Parse again only if a pointer differs. An object keeps its pointer until it changes, and a CA bundle can contain
	// hundreds of certificates.
	if last := s.proxy; !last.isRead || secret != last.secret || configMap != last.configMap {
		s.proxy = readProxy{isRead: true, secret: secret, configMap: configMap, Proxy: s.options.HTTPProxy.Read(s.options.Namespace, secret, configMap)}
		if s.proxy.Problem != "" && s.proxy.Problem != last.Problem {
			ctrl.LoggerFrom(ctx).Info("The settings of the HTTP proxy are incomplete", "problem", s.proxy.Problem)
		}
	}
	r.HTTPProxy = s.proxy.Proxy
}

// readProxy caches the parsed settings of the outbound HTTP proxy, together with the objects from which they were read.
type readProxy struct {
	egress.Proxy
	isRead    bool
	secret    *corev1.Secret
	configMap *corev1.ConfigMap
}
