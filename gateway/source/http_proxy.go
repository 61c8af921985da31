package source

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/egress"
)

// proxyReferences returns the Secret and the ConfigMap of the HTTP proxy. The name of one that is not set matches no object.
func (s *Source) proxyReferences() (secret, configMap reference) {
	o := &s.options
	return reference{"Secret", types.NamespacedName{Namespace: o.Namespace, Name: o.HTTPProxy.Secret}},
		reference{"ConfigMap", types.NamespacedName{Namespace: o.Namespace, Name: o.HTTPProxy.ConfigMap}}
}

func (s *Source) usedByProxy(key string) bool {
	secret, configMap := s.proxyReferences()
	return key == secret.key() || key == configMap.key()
}

// addHTTPProxy is called after the Secrets and ConfigMaps were read.
func (s *Source) addHTTPProxy(ctx context.Context, r *translate.Resources) {
	ofSecret, ofConfigMap := s.proxyReferences()
	var secret *corev1.Secret
	if i := slices.IndexFunc(r.Secrets, func(o *corev1.Secret) bool { return client.ObjectKeyFromObject(o) == ofSecret.NamespacedName }); i >= 0 {
		secret = r.Secrets[i]
	}
	configMap := findConfigMap(r, ofConfigMap.NamespacedName)
	// The informers keep the pointer of an object until it changes, and a bundle can have hundreds of certificates to parse.
	if last := s.proxy; !last.isRead || secret != last.secret || configMap != last.configMap {
		s.proxy = readProxy{isRead: true, secret: secret, configMap: configMap, Proxy: s.options.HTTPProxy.Read(s.options.Namespace, secret, configMap)}
		if s.proxy.Problem != "" && s.proxy.Problem != last.Problem {
			ctrl.LoggerFrom(ctx).Info("The settings of the HTTP proxy are incomplete", "problem", s.proxy.Problem)
		}
	}
	r.HTTPProxy = s.proxy.Proxy
}

// readProxy is a Proxy with the objects from which it was read.
type readProxy struct {
	egress.Proxy
	isRead    bool
	secret    *corev1.Secret
	configMap *corev1.ConfigMap
}
