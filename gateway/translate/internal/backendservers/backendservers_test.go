package backendservers

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	discoveryv1 "k8s.io/api/discovery/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/plan/names"
)

func newFinder(objects *input.Resources) (*objectindex.Cluster, *Finder) {
	c := objectindex.New()
	finder := New(c, backends.New(c))
	c.Update(objects)
	return c, finder
}

func TestServersOfAService(t *testing.T) {
	objects := translatetest.Parse(t, translatetest.Service("a", "10.0.0.3", "10.0.0.2", "10.0.0.1"))
	endpoints := objects.EndpointSlices[0].Endpoints
	endpoints[0].Conditions = discoveryv1.EndpointConditions{Ready: new(false)}
	endpoints[1].Conditions = discoveryv1.EndpointConditions{Ready: new(false), Serving: new(true), Terminating: new(true)}
	_, finder := newFinder(objects)
	want := &Servers{Count: 2, Addresses: []ir.Endpoint{{Address: "10.0.0.1", Port: 8000}, {Address: "10.0.0.2", Port: 8000, Draining: true}}}
	if diff := cmp.Diff(want, finder.Of(backends.ID{Ref: objectindex.NewRef(objectindex.Service, "demo", "a"), Port: 80, Protocol: ir.HTTP1})); diff != "" {
		t.Errorf("servers (-want +got):\n%s", diff)
	}
}

func TestServersOfAModelFollowItsPods(t *testing.T) {
	pod := func(name, model, address, ready string) string {
		return translatetest.Manifest("v1", "Pod", name+", labels: {"+names.LabelVLLMService+": "+model+"}",
			"status: {podIPs: [{ip: "+address+`}], conditions: [{type: Ready, status: "`+ready+`"}]}`)
	}
	objects := translatetest.Parse(t, translatetest.Manifest(aiinfrav1alpha1.GroupVersion.String(), "VLLMService", "a", "spec: {}"),
		pod("ready", "a", "10.0.0.1", "True"), pod("loading", "a", "10.0.0.2", "False"), pod("other", "b", "10.0.0.3", "True"))
	c, finder := newFinder(objects)
	id := backends.ID{Ref: objectindex.NewRef(objectindex.VLLMService, "demo", "a"), Port: 8000, Protocol: ir.HTTP1}
	if got := finder.Of(id).Addresses; !slices.Equal(got, []ir.Endpoint{{Address: "10.0.0.1", Port: 8000}}) {
		t.Errorf("the servers are %v, want only the Ready Pod of the model", got)
	}
	objects.Pods = objects.Pods[1:]
	c.Update(objects)
	if got := finder.Of(id).Addresses; len(got) > 0 {
		t.Errorf("without that Pod, the servers are %v", got)
	}
}
