package source

import (
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// byReference is the name of the informer index that finds the objects that refer to a Secret or ConfigMap.
const byReference = "reference"

// reference identifies a Secret or ConfigMap.
type reference struct {
	kind string
	types.NamespacedName
}

func (r reference) key() string { return r.kind + "/" + r.String() }

// indexers returns the informer indexes for the example's kind. It returns nil for kinds that cannot refer to a Secret
// or ConfigMap.
func indexers(example client.Object) toolscache.Indexers {
	switch example.(type) {
	case *gatewayv1.GatewayClass, *gatewayv1.Gateway, *gatewayv1.ListenerSet:
	default:
		if kind, _ := policies.Read(example); kind == nil {
			return nil
		}
	}
	return toolscache.Indexers{byReference: func(o any) ([]string, error) {
		var keys []string
		for _, r := range referencesOf(o.(client.Object)) {
			keys = append(keys, r.key())
		}
		return keys, nil
	}}
}

// referencesOf returns the Secrets and ConfigMaps that an object refers to.
func referencesOf(o client.Object) []reference {
	var references []reference
	add := func(group gatewayv1.Group, kind gatewayv1.Kind, namespace *gatewayv1.Namespace, name gatewayv1.ObjectName) {
		if group == "" && (kind == "Secret" || kind == "ConfigMap") {
			references = append(references, reference{string(kind), types.NamespacedName{
				Namespace: string(ptr.Deref(namespace, gatewayv1.Namespace(o.GetNamespace()))), Name: string(name),
			}})
		}
	}
	addSecret := func(r gatewayv1.SecretObjectReference) {
		add(ptr.Deref(r.Group, ""), ptr.Deref(r.Kind, "Secret"), r.Namespace, r.Name)
	}
	addListener := func(config *gatewayv1.ListenerTLSConfig) {
		for _, r := range ptr.Deref(config, gatewayv1.ListenerTLSConfig{}).CertificateRefs {
			addSecret(r)
		}
	}
	addAuthorities := func(config gatewayv1.TLSConfig) {
		for _, r := range ptr.Deref(config.Validation, gatewayv1.FrontendTLSValidation{}).CACertificateRefs {
			add(r.Group, r.Kind, r.Namespace, r.Name)
		}
	}
	switch o := o.(type) {
	case *gatewayv1.Gateway:
		for i := range o.Spec.Listeners {
			addListener(o.Spec.Listeners[i].TLS)
		}
		config := ptr.Deref(o.Spec.TLS, gatewayv1.GatewayTLSConfig{})
		if config.Frontend != nil {
			addAuthorities(config.Frontend.Default)
			for _, port := range config.Frontend.PerPort {
				addAuthorities(port.TLS)
			}
		}
		if config.Backend != nil && config.Backend.ClientCertificateRef != nil {
			addSecret(*config.Backend.ClientCertificateRef)
		}
	case *gatewayv1.ListenerSet:
		for i := range o.Spec.Listeners {
			addListener(o.Spec.Listeners[i].TLS)
		}
	default:
		_, policy := policies.Read(o)
		for _, name := range policy.Secrets {
			add("", "Secret", nil, gatewayv1.ObjectName(name))
		}
		for _, name := range policy.ConfigMaps {
			add("", "ConfigMap", nil, gatewayv1.ObjectName(name))
		}
	}
	if name := parametersOf(o); name.Name != "" {
		references = append(references, reference{"ConfigMap", name})
	}
	return references
}
