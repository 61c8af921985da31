package translate

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

func proxyFor(namespace string) egress.Proxy {
	return egress.Proxy{URL: "http://proxy.example.com", NeedsLogin: true, Login: "gangway:hunter2", Namespaces: []string{namespace}}
}

func TestWhichDataPlanesGetTheHTTPProxy(t *testing.T) {
	base, gateway := readResources(t, "testdata/cluster.yaml", "testdata/aiservices.in.yaml"), types.NamespacedName{Namespace: "demo", Name: "llm"}
	translator := New(Options{ControllerName: controllerName})
	const feature = "gangway.dev/filter/"
	current := []string{feature + aiservice.Filter, feature + egress.ProxyFilter, feature + egress.LoginFilter}
	for name, c := range map[string]struct {
		change                       func(*input.Resources)
		features                     []string
		provider, proxy, hasPassword bool
	}{
		"a listed namespace": {func(*input.Resources) {}, current, true, true, true},
		"another namespace":  {func(r *input.Resources) { r.HTTPProxy = proxyFor("other") }, current, true, true, false},
		"no proxy":           {func(r *input.Resources) { r.HTTPProxy = egress.Proxy{} }, current, true, false, false},
		"no provider":        {func(r *input.Resources) { r.Policies = nil }, current, false, false, false},
		"Envoy": {func(r *input.Resources) {
			r.Parameters = map[types.NamespacedName]map[string]string{gateway: {"proxy": "envoy"}}
		}, []string{xds.EnvoyFeature}, false, false, false},
	} {
		r := *base
		r.HTTPProxy = proxyFor("demo")
		c.change(&r)
		resources, err := (*xds.Resources)(nil).Update(translator.Translate(&r).Snapshots[gateway])
		if err != nil {
			t.Fatal(err)
		}
		sets, err := resources.For(c.features)
		if err != nil {
			t.Fatal(err)
		}
		var sent strings.Builder
		for _, set := range sets {
			for _, resource := range set.Resources {
				sent.Write(resource.GetResource().GetValue())
			}
		}
		for text, want := range map[string]bool{"api.example.com/v1": c.provider, "proxy.example.com": c.proxy, "hunter2": c.hasPassword} {
			if got := strings.Contains(sent.String(), text); got != want {
				t.Errorf("%s: the data planes get %s: %t, want %t", name, text, got, want)
			}
		}
	}
}
