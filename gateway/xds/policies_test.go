package xds

import (
	"slices"
	"testing"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestOnlyDataPlanesWithAFilterGetItsRoutesAndCredentials(t *testing.T) {
	routes := []*ir.Route{
		{Name: "guarded", Filters: []ir.FilterRef{{Name: "guard", Policy: "p"}}},
		{Name: "optional", Filters: []ir.FilterRef{{Name: "guard", Policy: "p", Optional: true}}},
		{Name: "closed", Closed: "p cannot be enforced"},
		{Name: "plain"},
	}
	for _, r := range routes {
		r.Match.Path, r.Backends = ir.Value{Kind: ir.Prefix, Value: "/" + r.Name}, []ir.WeightedBackend{{Backend: "a", Weight: 1}}
	}
	s := &ir.Snapshot{
		Tables:    []ir.RouteTable{{Name: "80", Hosts: []ir.Host{{Domain: "*", Routes: routes}}}},
		Endpoints: []ir.Endpoints{{Backend: "a"}},
		Filters:   []ir.Filter{{Name: "guard", Policy: "p", Secret: []byte("key")}},
	}
	for feature, has := range map[string]bool{"": false, FilterFeature + "cors": false, EnvoyFeature: false, FilterFeature + "guard": true} {
		_, sets := setsFor(t, s, VirtualHostsFeature, feature)
		var statuses []uint32
		for _, r := range decode(t, sets[resource.VirtualHostType].Resources[0]).(*routev3.VirtualHost).GetRoutes() {
			statuses = append(statuses, r.GetDirectResponse().GetStatus())
		}
		want, secrets := []uint32{503, 0, 503, 0}, 0
		if has {
			want[0], secrets = 0, 1
		}
		if !slices.Equal(statuses, want) || len(sets[resource.SecretType].Resources) != secrets || sets[resource.EndpointType].Get("a") == nil {
			t.Errorf("%q: the routes respond with %v, want %v, %d Secrets and the endpoints", feature, statuses, want, secrets)
		}
	}
}

func TestClusterChangesWithItsPrefillServers(t *testing.T) {
	var last *Resources
	clusterWith := func(roles *balancing.PrefillDecode) *discoveryv3.Resource {
		var err error
		if last, err = last.Update(&ir.Snapshot{Backends: []ir.Backend{{Name: "a", Balancing: &balancing.Settings{PrefillDecode: roles}}}}); err != nil {
			t.Fatal(err)
		}
		return last.Sets[resource.ClusterType].Get("a")
	}
	roles := &balancing.PrefillDecode{}
	first := clusterWith(roles)
	if clusterWith(roles) != first {
		t.Error("it is encoded again for a copy of its settings")
	}
	if clusterWith(&balancing.PrefillDecode{Servers: []balancing.Server{{Role: balancing.Prefill}}}).GetVersion() == first.GetVersion() {
		t.Error("a new server does not change it")
	}
}
