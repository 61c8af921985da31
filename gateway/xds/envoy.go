package xds

import (
	"errors"
	"maps"
	"slices"
	"sync"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

// Envoy needs fields that released versions of gangway-proxy reject. Envoy therefore gets a copy of the common
// resources with these fields added.

// IPv6Feature is the xDS client feature that marks an Envoy whose Pod has an IPv6 address. The control plane adds it
// based on the xDS node metadata.
const IPv6Feature = "dev.gangway.ipv6"

// EnvoyFeature is the xDS client feature that marks a proxy as Envoy. The control plane adds it based on the client's
// user agent.
const EnvoyFeature = "dev.gangway.envoy"

// envoyFilters lists the names of the ir.Filters that can be translated for Envoy.
var envoyFilters = []string{settings.Filter}

// signatureAlgorithms are the TLS signature algorithms that gangway-proxy supports. By default, Envoy rejects peer
// certificates with Ed25519 or P-521 keys.
var signatureAlgorithms = []string{
	"ecdsa_secp256r1_sha256", "ecdsa_secp384r1_sha384", "ecdsa_secp521r1_sha512", "ed25519",
	"rsa_pss_rsae_sha256", "rsa_pss_rsae_sha384", "rsa_pss_rsae_sha512", "rsa_pkcs1_sha256", "rsa_pkcs1_sha384", "rsa_pkcs1_sha512",
}

// envoyPod contains the properties of an Envoy Pod that its listeners depend on.
type envoyPod struct {
	ipv6  bool
	trust trust
}

// maxEnvoyPods bounds the number of envoyPod variants for which listeners are cached. It is higher than the number of
// variants that a Gateway has during a rollout.
const maxEnvoyPods = 8

// envoyCache contains the most recently built resources for Envoy. All versions of a Gateway's Resources share it.
type envoyCache struct {
	mu       sync.Mutex
	clusters *collection[upstream]
	// The cached listeners are valid only for the current value of the filters field. The cached hosts are valid only
	// for the current value of the affinities field.
	listeners  map[envoyPod]*collection[ir.Listener]
	filters    *collection[ir.Filter]
	hosts      *collection[host]
	affinities map[string]affinity
}

// adapt replaces some entries of the sets argument with Envoy's version of the resources in r, wherever that version
// differs. It returns Envoy's hosts.
func (c *envoyCache) adapt(r *Resources, sets map[string]*Set, pod envoyPod) (*collection[host], error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.filters != r.filters || len(c.listeners) > maxEnvoyPods {
		c.filters, c.listeners = r.filters, map[envoyPod]*collection[ir.Listener]{}
	}
	if next := affinities(r.clusters.sources); !maps.Equal(c.affinities, next) {
		c.affinities, c.hosts = next, nil
	}
	var errs [3]error
	c.clusters, errs[0] = update(c.clusters, r.clusters.sources, compareUpstreams, equalUpstreams, envoyCluster)
	c.listeners[pod], errs[1] = update(c.listeners[pod], r.listeners.sources, (*ir.Listener).Compare, deepEqual,
		func(l, _ *ir.Listener) (*discoveryv3.Resource, error) {
			return envoyListener(l, r.filters.sources, pod)
		})
	c.hosts, errs[2] = update(c.hosts, r.hosts.sources, compareHosts, equalHosts, func(h, last *host) (*discoveryv3.Resource, error) {
		return h.encode(last, func(out *routev3.Route, route *ir.Route) error {
			out.RequestBodyBufferLimit = wrapperspb.UInt64(maxBufferedBodySize)
			matchEscapedQuery(out.GetMatch())
			return errors.Join(tuneAction(out.GetRoute(), route, c.affinities), enablePlugins(out, route))
		})
	})
	if err := errors.Join(errs[:]...); err != nil {
		return nil, err
	}
	sets[resource.ClusterType], sets[resource.SecretType] = c.clusters.set, r.usedSecrets()
	sets[resource.ListenerType], sets[resource.VirtualHostType] = c.listeners[pod].set, c.hosts.set
	return c.hosts, nil
}

// usedSecrets returns the Secrets that a listener or backend cluster refers to. Envoy does not request any other
// Secrets, so a configuration that included them would never count as accepted.
func (r *Resources) usedSecrets() *Set {
	used := map[string]bool{}
	for _, b := range r.clusters.sources {
		if b.TLS != nil {
			used[b.TLS.Authorities], used[b.clientCertificate] = true, true
		}
	}
	for _, l := range r.listeners.sources {
		for _, c := range l.Chains {
			for _, name := range c.Secrets {
				used[name] = true
			}
			if c.ClientValidation != nil {
				used[c.ClientValidation.Authorities] = true
			}
		}
	}
	return NewSet(slices.DeleteFunc(slices.Clone(r.secrets.set.Resources), func(s *discoveryv3.Resource) bool { return !used[s.GetName()] })...)
}

// edit decodes a message, applies change, and encodes the message again in place. It does nothing if encoded is nil or
// contains another type.
func edit[T any, M interface {
	*T
	message
}](encoded *anypb.Any, change func(M) error) error {
	m := M(new(T))
	if !encoded.MessageIs(m) {
		return nil
	}
	if err := encoded.UnmarshalTo(m); err != nil {
		return err
	}
	if err := change(m); err != nil {
		return err
	}
	changed, err := pack(m)
	encoded.Value = changed.GetValue()
	return err
}
