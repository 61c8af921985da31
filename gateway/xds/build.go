package xds

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"reflect"
	"slices"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// Build converts a Snapshot to xDS resources. Equal Snapshots give equal resources. All resources are valid, because an
// invalid route is replaced by a route that responds with status 500, and is listed in Resources.Invalid.
func Build(s *ir.Snapshot) (*Resources, error) { return (*Resources)(nil).Update(s) }

// Update converts a Snapshot to xDS resources like Build, but reuses the unchanged resources from r, which can be nil.
// The Routes of the two Snapshots are compared by pointer, so they must not be modified.
func (r *Resources) Update(s *ir.Snapshot) (*Resources, error) {
	if r == nil {
		r = &Resources{}
	}
	next := &Resources{Invalid: map[string]error{}, envoy: cmp.Or(r.envoy, &envoyCache{})}
	var errs [7]error
	next.clusters, errs[0] = update(r.clusters, upstreams(s), compareUpstreams, equalUpstreams, cluster)
	next.endpoints, errs[1] = update(r.endpoints, s.Endpoints,
		func(a, b *ir.Endpoints) int { return cmp.Compare(a.Backend, b.Backend) },
		func(a, b *ir.Endpoints) bool { return slices.Equal(a.Addresses, b.Addresses) }, endpoints)
	next.secrets, errs[2] = update(r.secrets, s.Secrets,
		func(a, b *ir.Secret) int { return cmp.Compare(a.Name, b.Name) }, deepEqual, secret)
	next.listeners, errs[3] = update(r.listeners, s.Listeners,
		(*ir.Listener).Compare, deepEqual, listener)
	next.tables, errs[4] = update(r.tables, s.Tables,
		func(a, b *ir.RouteTable) int { return cmp.Compare(a.Name, b.Name) },
		func(_, _ *ir.RouteTable) bool { return true }, table)
	next.hosts, errs[5] = update(r.hosts, hosts(s.Tables), compareHosts, equalHosts, virtualHost)
	next.filters, errs[6] = update(r.filters, s.Filters, compareFilters, equalFilters, filterSecret)
	if err := errors.Join(errs[:]...); err != nil {
		return nil, fmt.Errorf("build the xDS resources of Gateway %s: %w", s.Gateway, err)
	}
	for i := range next.hosts.sources {
		next.hosts.sources[i].addInvalid(next.Invalid)
	}
	secrets := next.secretsWith(func(string) bool { return true })
	next.Sets = map[string]*Set{
		resource.ClusterType: next.clusters.set, resource.EndpointType: next.endpoints.set, resource.SecretType: secrets,
		resource.ListenerType: next.listeners.set, resource.RouteType: next.tables.set, resource.VirtualHostType: next.hosts.set,
	}
	hash := sha256.New()
	for _, set := range []*Set{next.clusters.set, next.endpoints.set, secrets, next.listeners.set, next.tables.set, next.hosts.set} {
		hash.Write([]byte(set.Version))
	}
	next.Version = version(hash.Sum(nil))
	return next, nil
}

func deepEqual[S any](a, b *S) bool { return reflect.DeepEqual(a, b) }

func inline(b []byte) *corev3.DataSource {
	return &corev3.DataSource{Specifier: &corev3.DataSource_InlineBytes{InlineBytes: b}}
}

func secret(s, _ *ir.Secret) (*discoveryv3.Resource, error) {
	out := &tlsv3.Secret{Name: s.Name}
	if len(s.Authorities) > 0 {
		out.Type = &tlsv3.Secret_ValidationContext{ValidationContext: &tlsv3.CertificateValidationContext{TrustedCa: inline(s.Authorities)}}
	} else {
		out.Type = &tlsv3.Secret_TlsCertificate{TlsCertificate: &tlsv3.TlsCertificate{CertificateChain: inline(s.Certificate), PrivateKey: inline(s.Key)}}
	}
	return encode(s.Name, out)
}

// ads returns a config source that tells the client to fetch a resource over the same aggregated (ADS) stream.
func ads() *corev3.ConfigSource {
	return &corev3.ConfigSource{
		ConfigSourceSpecifier: &corev3.ConfigSource_Ads{Ads: &corev3.AggregatedConfigSource{}},
		ResourceApiVersion:    corev3.ApiVersion_V3,
	}
}

// hint returns xDS metadata with one entry for gangway-proxy. Envoy ignores such hints, and so do earlier proxy
// versions that do not know the key.
func hint(key string, value *structpb.Value) *corev3.Metadata {
	return &corev3.Metadata{FilterMetadata: map[string]*structpb.Struct{"gangway.dev": {Fields: map[string]*structpb.Value{key: value}}}}
}

// addHint adds an entry for gangway-proxy to xDS metadata, and creates the metadata if *m is nil.
func addHint(m **corev3.Metadata, key string, value *structpb.Value) {
	if *m == nil {
		*m = hint(key, value)
		return
	}
	(*m).FilterMetadata["gangway.dev"].Fields[key] = value
}

func socketAddress(address string, port int32) *corev3.Address {
	return &corev3.Address{Address: &corev3.Address_SocketAddress{SocketAddress: &corev3.SocketAddress{
		Address:       address,
		PortSpecifier: &corev3.SocketAddress_PortValue{PortValue: uint32(port)},
	}}}
}

// message is a protobuf message with generated validation.
type message interface {
	proto.Message
	ValidateAll() error
}

// encode validates a message, and encodes it as a named xDS resource.
func encode(name string, m message) (*discoveryv3.Resource, error) {
	body, err := pack(m)
	if err != nil {
		return nil, fmt.Errorf("%s %q: %w", m.ProtoReflect().Descriptor().Name(), name, err)
	}
	return newResource(name, body), nil
}

// pack validates a message, and encodes it deterministically as an Any. ValidateAll does not inspect the packed
// configuration of extensions, so each extension needs its own call to pack.
func pack(m message) (*anypb.Any, error) {
	if err := m.ValidateAll(); err != nil {
		return nil, err
	}
	a := &anypb.Any{}
	return a, anypb.MarshalFrom(a, m, proto.MarshalOptions{Deterministic: true})
}
