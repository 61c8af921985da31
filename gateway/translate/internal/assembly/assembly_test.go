package assembly

import (
	"testing"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/hosts"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

// newSnapshots returns a function that gives the Snapshot of the Gateway for some objects.
func newSnapshots() func(*input.Resources) *ir.Snapshot {
	c := objectindex.New()
	in := Input{Cluster: c, Gateways: listeners.New(c, translatetest.Controller, 0), Backends: backends.New(c)}
	in.Servers = backendservers.New(c, in.Backends)
	in.Attachments = attachment.New(attachment.Input{Cluster: c, Gateways: in.Gateways, Routes: routes.New(c, in.Gateways, in.Backends, routes.Limits{})})
	in.Policies = targets.New(targets.Input{Cluster: c, Gateways: in.Gateways, Attachments: in.Attachments})
	in.Hosts = hosts.New(c, in.Gateways, in.Attachments, in.Policies)
	a := New(in)
	return func(objects *input.Resources) *ir.Snapshot {
		c.Update(objects)
		return a.Snapshot(in.Gateways.All.Get(objectindex.NameOf(objects.Gateways[0])))
	}
}

var gateway = translatetest.Gateway("name: http, port: 80, protocol: HTTP")

func TestAnotherEndpointLeavesTheRestOfASnapshotAlone(t *testing.T) {
	snapshotOf := newSnapshots()
	objects := translatetest.Parse(t, gateway, translatetest.Service("a", "10.0.0.1"), translatetest.Route("HTTPRoute", "a", "a"))
	before := snapshotOf(objects)
	objects.EndpointSlices = translatetest.Parse(t, translatetest.Service("a", "10.0.0.2")).EndpointSlices
	after := snapshotOf(objects)
	if was, is := before.Endpoints[0].Addresses[0].Address, after.Endpoints[0].Addresses[0].Address; was != "10.0.0.1" || is != "10.0.0.2" {
		t.Errorf("the earlier Snapshot has %s, and the later one %s", was, is)
	}
	if &before.Tables[0].Hosts[0] != &after.Tables[0].Hosts[0] || &before.Backends[0] != &after.Backends[0] {
		t.Error("the hosts or the backends were copied")
	}
}

func TestAModelIsOneBackendWithAndWithoutItsPort(t *testing.T) {
	route := func(name, port string) string {
		return translatetest.GatewayAPI("HTTPRoute", name,
			"parentRefs: [{name: gateway}], rules: [{backendRefs: [{group: "+aiinfrav1alpha1.GroupName+", kind: VLLMService, name: a"+port+"}]}]")
	}
	model := translatetest.Manifest(aiinfrav1alpha1.GroupVersion.String(), "VLLMService", "a", "spec: {}")
	s := newSnapshots()(translatetest.Parse(t, gateway, model, route("with", ", port: 8000"), route("without", "")))
	if len(s.Backends) != 1 || len(s.Endpoints) != 1 {
		t.Errorf("the backends are %+v, and the endpoints %+v", s.Backends, s.Endpoints)
	}
}
