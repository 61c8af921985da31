package ads

import (
	"fmt"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// decode unmarshals an xDS resource. last is the previous version of the resource, or the zero item.
func decode(r *discoveryv3.Resource, last item) (proto.Message, error) {
	if r.GetResource().GetTypeUrl() == resource.VirtualHostType {
		return decodeVirtualHost(r.GetResource().GetValue(), last)
	}
	return r.GetResource().UnmarshalNew()
}

// decodeVirtualHost unmarshals a VirtualHost, and reuses the unchanged Route messages from last. A host can have
// thousands of routes, and the proxy does not recompile a message that it has already compiled.
func decodeVirtualHost(body []byte, last item) (*routev3.VirtualHost, error) {
	rest, routes, err := splitRoutes(body)
	if err != nil {
		return nil, err
	}
	v := &routev3.VirtualHost{}
	if err := proto.Unmarshal(rest, v); err != nil {
		return nil, err
	}
	known := map[string]*routev3.Route{}
	if before, ok := last.message.(*routev3.VirtualHost); ok {
		_, encoded, err := splitRoutes(last.GetResource().GetValue())
		if err != nil {
			return nil, err
		}
		for i, r := range encoded {
			known[string(r)] = before.GetRoutes()[i]
		}
	}
	v.Routes = make([]*routev3.Route, len(routes))
	for i, r := range routes {
		v.Routes[i] = known[string(r)]
		if v.Routes[i] == nil {
			v.Routes[i] = &routev3.Route{}
			if err := proto.Unmarshal(r, v.Routes[i]); err != nil {
				return nil, fmt.Errorf("routes[%d]: %w", i, err)
			}
		}
	}
	return v, nil
}

var routesField = (&routev3.VirtualHost{}).ProtoReflect().Descriptor().Fields().ByName("routes").Number()

// splitRoutes splits an encoded VirtualHost into its encoded Routes and all its other fields, without decoding them.
func splitRoutes(body []byte) (rest []byte, routes [][]byte, err error) {
	for len(body) > 0 {
		number, kind, size := protowire.ConsumeField(body)
		if size < 0 {
			return nil, nil, protowire.ParseError(size)
		}
		if number == routesField && kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(body)
			route, _ := protowire.ConsumeBytes(body[tag:])
			routes = append(routes, route)
		} else {
			rest = append(rest, body[:size]...)
		}
		body = body[size:]
	}
	return rest, routes, nil
}
