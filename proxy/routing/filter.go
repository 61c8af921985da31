package routing

import (
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
)

// Filter is the configuration that one policy supplies to one filter. Successive Tables share the same pointer until
// the configuration changes.
type Filter struct {
	// Name is the filter's name. Policy identifies the policy, in the form KIND/NAMESPACE/NAME.
	Name, Policy string
	// Config is the filter's configuration as JSON. Secret holds its secret data, which must not appear in a log or a
	// response.
	Config, Secret []byte
}

// FilterRef is a Route's reference to a Filter.
type FilterRef struct {
	// ID is the Filter's key in Table.Filters.
	ID string
	// Optional is true if the Route should still be served when the Filter is missing.
	Optional bool
}

// splitSecrets separates the xDS Secrets that hold TLS certificates from the generic Secrets that carry Filters.
func splitSecrets(all []*tlsv3.Secret) (certificates, filters []*tlsv3.Secret) {
	for _, s := range all {
		if s.GetGenericSecret() != nil {
			filters = append(filters, s)
		} else {
			certificates = append(certificates, s)
		}
	}
	return certificates, filters
}

func compileFilter(source *tlsv3.Secret) (*Filter, error) {
	name, policy, _ := strings.Cut(source.GetName(), "/")
	parts := source.GetGenericSecret().GetSecrets()
	return &Filter{Name: name, Policy: policy, Config: parts["config"].GetInlineBytes(), Secret: parts["secret"].GetInlineBytes()}, nil
}

func filterRefs(m *corev3.Metadata) []FilterRef {
	var refs []FilterRef
	for _, v := range gangwayMetadata(m, "filters").GetListValue().GetValues() {
		ref := v.GetStructValue().GetFields()
		refs = append(refs, FilterRef{ID: ref["id"].GetStringValue(), Optional: ref["optional"].GetBoolValue()})
	}
	return refs
}
