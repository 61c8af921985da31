package xds

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/gangway-serving/gangway/gateway/ir"
)

type host struct {
	table string
	ir.Host
	// encoded caches the encoding of each Route. Thousands of HTTPRoutes can share a host, and usually only one of them
	// changes.
	encoded []encodedRoute
}

// encodedRoute is the xDS encoding of an ir.Route.
type encodedRoute struct {
	// body is the serialized xDS Route, or nil if the route is omitted because its match is invalid.
	body []byte
	// invalid is the reason why the route responds with status 500 or is omitted. It is nil for a valid route.
	invalid error
}

func hosts(tables []ir.RouteTable) []host {
	var all []host
	for _, t := range tables {
		for _, h := range t.Hosts {
			all = append(all, host{table: t.Name, Host: h})
		}
	}
	return all
}

func compareHosts(a, b *host) int {
	return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.Domain, b.Domain))
}

func equalHosts(a, b *host) bool { return slices.Equal(a.Routes, b.Routes) }

func (h *host) addInvalid(invalid map[string]error) {
	for i := range h.encoded {
		if err := h.encoded[i].invalid; err != nil {
			invalid[h.Routes[i].Name] = err
		}
	}
}

// table returns the RouteConfiguration for a route table. It does not contain the hosts, which are separate resources
// (VHDS).
func table(t, _ *ir.RouteTable) (*discoveryv3.Resource, error) {
	c := routeConfiguration(t.Name)
	c.Vhds = &routev3.Vhds{ConfigSource: ads()}
	return encode(t.Name, c)
}

func routeConfiguration(name string) *routev3.RouteConfiguration {
	return &routev3.RouteConfiguration{
		Name: name,
		// Ignore the port, because a domain such as *.example.com cannot be combined with a wildcard for the port.
		IgnorePortInHostMatching: true,
		// A backend's header changes apply after its route's header changes.
		MostSpecificHeaderMutationsWins: true,
	}
}

// virtualHost returns the VirtualHost resource for a host, which is named TABLE/DOMAIN. It reuses the encoding of
// unchanged Routes from last.
func virtualHost(h, last *host) (*discoveryv3.Resource, error) { return h.encode(last, nil) }

// encode returns the VirtualHost resource for a host. It reuses the encoding of unchanged Routes from the last
// argument. If the adapt function is not nil, it is called to modify each newly encoded Route. That includes invalid
// Routes, whose replacement must still match the same requests.
func (h *host) encode(last *host, adapt func(*routev3.Route, *ir.Route) error) (*discoveryv3.Resource, error) {
	known := map[*ir.Route]encodedRoute{}
	if last != nil {
		for i, r := range last.Routes {
			known[r] = last.encoded[i]
		}
	}
	h.encoded = make([]encodedRoute, len(h.Routes))
	for i, r := range h.Routes {
		e, ok := known[r]
		if !ok {
			var err error
			if e, err = encodeRoute(r, adapt); err != nil {
				return nil, err
			}
		}
		h.encoded[i] = e
	}
	return h.resource()
}

// resource returns the VirtualHost resource that contains the host's already encoded Routes.
func (h *host) resource() (*discoveryv3.Resource, error) {
	bodies := make([][]byte, 0, len(h.encoded))
	for _, e := range h.encoded {
		if e.body != nil {
			bodies = append(bodies, e.body)
		}
	}
	name := h.table + "/" + h.Domain
	body, err := pack(&routev3.VirtualHost{Name: name, Domains: []string{h.Domain}})
	if err != nil {
		return nil, err
	}
	body.Value = appendMessages(body.Value, routesField, bodies)
	return newResource(name, body), nil
}

func encodeRoute(r *ir.Route, adapt func(*routev3.Route, *ir.Route) error) (encodedRoute, error) {
	m, invalid := route(r)
	if m == nil {
		return encodedRoute{invalid: invalid}, nil
	}
	if adapt != nil {
		if invalid = errors.Join(invalid, adapt(m, r), m.ValidateAll()); invalid != nil {
			m = &routev3.Route{Name: r.Name, Match: m.GetMatch(), Action: respond(http.StatusInternalServerError)}
		}
	}
	body, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	return encodedRoute{body, invalid}, err
}

// These are the numbers of the repeated protobuf fields to which already encoded messages are appended.
var (
	virtualHostsField = field(&routev3.RouteConfiguration{}, "virtual_hosts")
	routesField       = field(&routev3.VirtualHost{}, "routes")
)

func field(m proto.Message, name protoreflect.Name) protowire.Number {
	return m.ProtoReflect().Descriptor().Fields().ByName(name).Number()
}

// appendMessages returns a copy of an encoded message with already encoded elements appended to one of its repeated
// fields.
func appendMessages(message []byte, field protowire.Number, elements [][]byte) []byte {
	size := len(message)
	for _, e := range elements {
		size += protowire.SizeTag(field) + protowire.SizeBytes(len(e))
	}
	message = append(make([]byte, 0, size), message...)
	for _, e := range elements {
		message = protowire.AppendBytes(protowire.AppendTag(message, field, protowire.BytesType), e)
	}
	return message
}
