package xds

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/ir"
)

func setsFor(t *testing.T, s *ir.Snapshot, features ...string) (all, own map[string]*Set) {
	t.Helper()
	r, err := Build(s)
	if err == nil {
		own, err = r.For(features)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r.Sets, own
}

func TestRouteIsNotServedWithoutItsFilter(t *testing.T) {
	routes := []*ir.Route{
		{Name: "cors", CORS: &ir.CORS{}},
		{Name: "timeout", BackendTimeout: time.Second},
		{Name: "endpoint-picker", Backends: []ir.WeightedBackend{{Backend: "a", Weight: 1, Picker: &ir.Picker{Backend: "a"}}}},
		{Name: "mirror", Mirrors: []ir.Mirror{{Backend: "a", Numerator: 1, Denominator: 1}}},
		{Name: "retry", Retry: &ir.Retry{Attempts: 1}},
		{Name: "plain"},
	}
	for _, r := range routes {
		r.Match.Path = ir.Value{Kind: ir.Prefix, Value: "/" + r.Name}
		r.Backends = append(r.Backends, ir.WeightedBackend{Backend: "a", Weight: 1})
	}
	s := &ir.Snapshot{
		Tables:    []ir.RouteTable{{Name: "80", Hosts: []ir.Host{{Domain: "*", Routes: routes}}}},
		Endpoints: []ir.Endpoints{{Backend: "a"}},
	}
	routesOf := func(sets map[string]*Set) []*routev3.Route {
		return decode(t, sets[resource.VirtualHostType].Resources[0]).(*routev3.VirtualHost).GetRoutes()
	}
	for _, missing := range routeFilters {
		features := []string{VirtualHostsFeature}
		for _, f := range routeFilters {
			if f.name != missing.name {
				features = append(features, FilterFeature+f.name)
			}
		}
		all, own := setsFor(t, s, features...)
		var refused []string
		for i, want := range routesOf(all) {
			got := routesOf(own)[i]
			if got.GetDirectResponse().GetStatus() == http.StatusServiceUnavailable {
				refused = append(refused, got.GetName())
				want = &routev3.Route{Name: want.GetName(), Match: want.GetMatch(), Action: got.GetAction()}
			}
			if !proto.Equal(got, want) {
				t.Errorf("without %s: the route is %v, want %v", missing.name, got, want)
			}
		}
		if !slices.Equal(refused, []string{missing.name}) {
			t.Errorf("without %s, these routes respond with status 503: %v", missing.name, refused)
		}
		if own[resource.EndpointType] != all[resource.EndpointType] {
			t.Errorf("without %s, the endpoints differ", missing.name)
		}
	}
	if all, own := setsFor(t, s, VirtualHostsFeature); own[resource.VirtualHostType].Version != all[resource.VirtualHostType].Version {
		t.Error("a client that names no filters does not get the routes with the assumed ones")
	}
}

// Proxy Pods of the last release run during each upgrade, and for as long as the parameters have their image.
func TestReleasedProxyKnowsAllFieldsThatItGets(t *testing.T) {
	var known map[string][]string
	data, err := os.ReadFile("testdata/released-proxy-fields.yaml")
	if err == nil {
		err = yaml.UnmarshalStrict(data, &known)
	}
	files, _ := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test cases: %v", err)
	}
	for _, file := range files {
		check := func(v protopath.Values) error {
			f := v.Index(-1).Step.FieldDescriptor()
			if f == nil || f.ParentFile().Package() == "google.protobuf" {
				return nil
			}
			fields := known[string(f.Parent().FullName())]
			if slices.Contains(fields, "*") {
				return protorange.Break
			}
			if !slices.Contains(fields, string(f.Name())) {
				t.Errorf("%s: a released proxy may reject %s; send it only to data planes with a client feature, see routeFilters", file, f.FullName())
			}
			return nil
		}
		_, sets := setsFor(t, readSnapshot(t, file), VirtualHostsFeature)
		for _, set := range sets {
			for _, r := range set.Resources {
				if err := protorange.Range(decode(t, r).ProtoReflect(), check); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
}
