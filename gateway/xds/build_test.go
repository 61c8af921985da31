package xds

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"sigs.k8s.io/randfill"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// testdata/NAME.in.yaml is an ir.Snapshot, and testdata/NAME.out.yaml has its resources as gangway-proxy receives them.
func TestBuild(t *testing.T) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("testdata has no *.in.yaml (%v)", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(file, ".in.yaml")
		t.Run(filepath.Base(name), func(t *testing.T) {
			r, err := Build(readSnapshot(t, file))
			if err != nil {
				t.Fatal(err)
			}
			gangwaytesting.Golden(t, name+".out.yaml", render(t, r))
		})
	}
}

func readSnapshot(t testing.TB, file string) *ir.Snapshot {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s := &ir.Snapshot{}
	if err := yaml.UnmarshalStrict(b, s); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return s
}

// render returns the resources in the form of Envoy's documentation.
func render(t *testing.T, r *Resources) []byte {
	t.Helper()
	var out strings.Builder
	for _, typeURL := range []string{resource.ClusterType, resource.EndpointType, resource.SecretType, resource.ListenerType, resource.RouteType, resource.VirtualHostType} {
		for i, encoded := range r.Sets[typeURL].Resources {
			if i == 0 {
				out.WriteString("# " + typeURL[strings.LastIndexByte(typeURL, '.')+1:] + "\n")
			}
			json, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(decode(t, encoded))
			if err != nil {
				t.Fatal(err)
			}
			text, err := yaml.JSONToYAML(json)
			if err != nil {
				t.Fatal(err)
			}
			out.WriteString("---\n" + string(text))
		}
	}
	if len(r.Invalid) > 0 {
		out.WriteString("# Invalid\n---\n")
		reasons := map[string]string{}
		for name, err := range r.Invalid {
			reasons[name] = err.Error()
		}
		text, err := yaml.Marshal(reasons)
		if err != nil {
			t.Fatal(err)
		}
		out.Write(text)
	}
	return []byte(out.String())
}

// decode returns a resource, which must be valid.
func decode(t *testing.T, r *discoveryv3.Resource) proto.Message {
	t.Helper()
	m, err := r.GetResource().UnmarshalNew()
	if err != nil {
		t.Fatal(err)
	}
	if err := m.(message).ValidateAll(); err != nil {
		t.Errorf("%s: %v", r.GetName(), err)
	}
	return m
}

// Clients that do not request VirtualHosts get the same ones in their RouteConfigurations.
func TestComplete(t *testing.T) {
	r, err := Build(readSnapshot(t, "testdata/gateway.in.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	complete, err := r.For(nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := len(complete[resource.RouteType].Resources), 3; got != want {
		t.Fatalf("there are %d RouteConfigurations, want %d", got, want)
	}
	for _, encoded := range complete[resource.RouteType].Resources {
		want := decode(t, r.Sets[resource.RouteType].Get(encoded.Name)).(*routev3.RouteConfiguration)
		want.Vhds = nil
		for _, h := range r.Sets[resource.VirtualHostType].Resources {
			if strings.HasPrefix(h.Name, encoded.Name+"/") {
				want.VirtualHosts = append(want.VirtualHosts, decode(t, h).(*routev3.VirtualHost))
			}
		}
		if got := decode(t, encoded); len(want.VirtualHosts) == 0 || !proto.Equal(want, got) {
			t.Errorf("got %v\nwant %v", got, want)
		}
	}
}

// Whatever a route contains, it does not prevent the others.
func TestBuildContainsInvalidRoutes(t *testing.T) {
	fill := randfill.NewWithSeed(1).NilChance(0.3).NumElements(0, 3)
	for range 2000 {
		random := ir.Route{}
		fill.Fill(&random)
		random.Name = "random"
		valid := ir.Route{Name: "valid", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, Status: 404}
		s := &ir.Snapshot{Tables: []ir.RouteTable{{Name: "80", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{&random, &valid}}}}}}
		r, err := Build(s)
		if err != nil {
			t.Fatalf("%v\nof the route %+v", err, random)
		}
		routes := decode(t, r.Sets[resource.VirtualHostType].Resources[0]).(*routev3.VirtualHost).GetRoutes()
		if last := routes[len(routes)-1]; last.Name != "valid" || last.GetDirectResponse().GetStatus() != 404 {
			t.Fatalf("the valid route became %v", last)
		}
	}
}

// A data plane that has a resource with the same version needs no other.
func TestEncodeKeepsVersionsOfUnchangedResources(t *testing.T) {
	encoded := func(s *ir.Snapshot) map[string]*Set {
		r, err := Build(s)
		if err != nil {
			t.Fatal(err)
		}
		return r.Sets
	}
	changed := readSnapshot(t, "testdata/gateway.in.yaml")
	changed.Endpoints[0].Addresses = []ir.Endpoint{{Address: "10.0.0.9", Port: 8000}}
	before, after := encoded(readSnapshot(t, "testdata/gateway.in.yaml")), encoded(changed)
	if len(before) != 6 {
		t.Errorf("there are %d types of resources, want 6", len(before))
	}
	for typeURL, set := range before {
		if differs, want := set.Version != after[typeURL].Version, strings.HasSuffix(typeURL, ".ClusterLoadAssignment"); differs != want {
			t.Errorf("the version of %s differs: %t, want %t", typeURL, differs, want)
		}
		for _, r := range set.Resources {
			differs, want := r.Version != after[typeURL].Get(r.Name).Version, r.Name == changed.Endpoints[0].Backend && strings.HasSuffix(typeURL, ".ClusterLoadAssignment")
			if differs != want {
				t.Errorf("the version of %s %s differs: %t, want %t", typeURL, r.Name, differs, want)
			}
		}
	}
}
