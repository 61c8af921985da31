package xds

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// An ir.Filter is sent as an xDS Secret, which routes and backend clusters refer to in their metadata. This way, its
// settings and credentials change together, arrive before the routes that need them, and are sent only once for any
// number of routes.

func compareFilters(a, b *ir.Filter) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Policy, b.Policy))
}

func equalFilters(a, b *ir.Filter) bool {
	return bytes.Equal(a.Config, b.Config) && bytes.Equal(a.Secret, b.Secret)
}

func filterSecret(f, _ *ir.Filter) (*discoveryv3.Resource, error) {
	return encode(f.ID(), &tlsv3.Secret{Name: f.ID(), Type: &tlsv3.Secret_GenericSecret{GenericSecret: &tlsv3.GenericSecret{
		Secrets: map[string]*corev3.DataSource{"config": inline(f.Config), "secret": inline(f.Secret)},
	}}})
}

// setFilters lists a route's Filter references in the route's metadata.
func setFilters(out *routev3.Route, refs []ir.FilterRef) {
	if len(refs) == 0 {
		return
	}
	list := &structpb.ListValue{}
	for _, ref := range refs {
		list.Values = append(list.Values, structpb.NewStructValue(&structpb.Struct{Fields: map[string]*structpb.Value{
			"id": structpb.NewStringValue(ref.ID()), "optional": structpb.NewBoolValue(ref.Optional),
		}}))
	}
	addHint(&out.Metadata, "filters", structpb.NewListValue(list))
}

// secretsWith returns the xDS Secrets for a proxy. The has function reports whether that proxy supports a filter. The
// proxy does not get the credentials of the filters that it does not support.
func (r *Resources) secretsWith(has func(filter string) bool) *Set {
	secrets := slices.Clip(r.secrets.set.Resources)
	for i := range r.filters.sources {
		if has(r.filters.sources[i].Name) {
			secrets = append(secrets, r.filters.set.Resources[i])
		}
	}
	if len(secrets) == len(r.secrets.sources) {
		return r.secrets.set
	}
	return NewSet(secrets...)
}

// addSettings adds a hint that contains settings encoded as JSON, unless settings is nil. The settings must be a struct
// of plain values.
func addSettings[T any](m **corev3.Metadata, key string, settings *T) {
	if settings != nil {
		encoded, _ := json.Marshal(settings)
		addHint(m, key, structpb.NewStringValue(string(encoded)))
	}
}
