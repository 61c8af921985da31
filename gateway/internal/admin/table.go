package admin

import (
	"errors"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// compile builds the same routing table that a proxy Pod builds from the published xDS resources.
func compile(published *xds.Resources) (*routing.Table, error) {
	if published == nil {
		return nil, errors.New("it could not be built; check the control plane log for the reason")
	}
	r, sets := &routing.Resources{}, published.Sets
	if err := errors.Join(
		decode(sets[resource.ListenerType], &r.Listeners), decode(sets[resource.RouteType], &r.Routes),
		decode(sets[resource.VirtualHostType], &r.VirtualHosts), decode(sets[resource.SecretType], &r.Secrets),
	); err != nil {
		return nil, err
	}
	return routing.Compile(r, nil)
}

func decode[M proto.Message](set *xds.Set, into *[]M) error {
	for _, r := range set.Resources {
		m, err := r.GetResource().UnmarshalNew()
		if err != nil {
			return err
		}
		*into = append(*into, m.(M))
	}
	return nil
}
