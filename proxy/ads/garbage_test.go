package ads

import (
	"path/filepath"
	"testing"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/types/known/anypb"

	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestGarbageFromTheControlPlaneIsRefused(t *testing.T) {
	c := newControlPlane(t)
	d := start(t, c, filepath.Join(t.TempDir(), "configuration"))
	s, _ := c.next()
	if refused := s.send(snapshot(201)); refused != "" {
		t.Fatal(refused)
	}
	for name, r := range map[string]*discoveryv3.DeltaDiscoveryResponse{
		"no type":                {Resources: []*discoveryv3.Resource{{Name: "a"}}},
		"unknown type":           {TypeUrl: "type.googleapis.com/other"},
		"no resource":            {TypeUrl: resource.RouteType, Resources: []*discoveryv3.Resource{{}}},
		"random bytes":           {TypeUrl: resource.RouteType, Resources: []*discoveryv3.Resource{{Name: "a", Resource: &anypb.Any{TypeUrl: resource.RouteType, Value: []byte{0xff, 0x07, 0x80}}}}},
		"resource of other type": {TypeUrl: resource.RouteType, Resources: []*discoveryv3.Resource{{Name: "a", Resource: &anypb.Any{TypeUrl: resource.ListenerType}}}},
		"empty listener":         {TypeUrl: resource.ListenerType, Resources: []*discoveryv3.Resource{{Name: "a", Resource: &anypb.Any{TypeUrl: resource.ListenerType}}}},
		"empty cluster":          {TypeUrl: resource.ClusterType, Resources: []*discoveryv3.Resource{{Name: "a", Resource: &anypb.Any{TypeUrl: resource.ClusterType}}}},
	} {
		r.Nonce = name
		if refused := s.respond(r); refused == "" {
			t.Errorf("%s: accepted", name)
		}
		if got := d.status(); got != 201 {
			t.Errorf("%s: status %d", name, got)
		}
	}
	if refused := s.send(snapshot(202)); refused != "" || d.status() != 202 {
		t.Errorf("status %d after the next good configuration, refused: %s", d.status(), refused)
	}
}

// FuzzResource checks that no resource, however it was changed on the way, stops the data plane.
func FuzzResource(f *testing.F) {
	built, err := xds.Build(snapshot(0))
	if err != nil {
		f.Fatal(err)
	}
	var complete state
	for i, typeURL := range types {
		set := built.Sets[typeURL]
		if set == nil {
			continue
		}
		for _, r := range set.Resources {
			f.Add(i, r.GetResource().GetValue())
		}
		complete, err = complete.change(&discoveryv3.DeltaDiscoveryResponse{TypeUrl: typeURL, Resources: set.Resources})
		if err != nil {
			f.Fatal(err)
		}
	}
	f.Fuzz(func(_ *testing.T, i int, value []byte) {
		typeURL := types[uint(i)%uint(len(types))]
		next, err := complete.change(&discoveryv3.DeltaDiscoveryResponse{TypeUrl: typeURL, Resources: []*discoveryv3.Resource{
			{Name: "fuzz", Resource: &anypb.Any{TypeUrl: typeURL, Value: value}},
		}})
		if err != nil {
			return
		}
		_, _ = routing.Compile(next.resources(), nil)
	})
}
