package source

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// newExperimentalFixture runs a Source on its own API server, which has the experimental CRDs of a Gateway API version.
func newExperimentalFixture(t *testing.T, version string) *fixture {
	t.Helper()
	own, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := own.Stop(); err != nil {
			t.Error(err)
		}
	})
	own.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api"+version, "config/crd/experimental")
	f := newFixture(t, own)
	f.create(class())
	return f
}

// apply sets the spec of a Gateway API object. It retries until the API server's schema has all the fields.
func (f *fixture) apply(kind, name, spec string) types.UID {
	f.Helper()
	o := &unstructured.Unstructured{}
	text := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s}, spec: %s}", gatewayv1.GroupVersion, kind, f.namespace, name, spec)
	if err := yaml.Unmarshal([]byte(text), o); err != nil {
		f.Fatal(err)
	}
	gangwaytesting.Eventually(f, "apply "+kind, func(ctx context.Context) error {
		return f.server.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"))
	})
	return o.GetUID()
}

// await waits until the latest translation passes a check.
func (f *fixture) await(what string, check func(*translate.Result) error) {
	f.Helper()
	var latest *translate.Result
	gangwaytesting.Eventually(f, what, func(context.Context) error {
		for len(f.results) > 0 {
			latest = <-f.results
		}
		if latest == nil {
			return errors.New("there is no translation")
		}
		return check(latest)
	})
}

// Equal settings accept the same tokens, so sessions stay valid when a route changes its spelling.
func TestSessionsOfRoutesInBothSpellings(t *testing.T) {
	t.Parallel()
	f := newExperimentalFixture(t, "@v1.6.3")
	backend, _ := service("a")
	f.create(gateway("llm", http), backend)
	expect := func(generation int64, cookie, header string) {
		t.Helper()
		spec := "{parentRefs: [{name: llm}], hostnames: [%s.example], rules: [{backendRefs: [{name: a, port: 8000}], sessionPersistence: %s}]}"
		want := map[string]balancing.Session{
			"cookie": {Name: "chat", Permanent: true, Lifetime: time.Hour, Seed: string(f.apply("HTTPRoute", "cookie", fmt.Sprintf(spec, "cookie", cookie)))},
			"header": {Name: "x-chat", Header: true, Seed: string(f.apply("GRPCRoute", "header", fmt.Sprintf(spec, "header", header)))},
		}
		f.await("the routes have their sessions", func(r *translate.Result) error {
			for name, parents := range r.Routes {
				if parents[0].Conditions[0].ObservedGeneration != generation {
					return fmt.Errorf("%s is not at generation %d", name.Name, generation)
				}
			}
			got := map[string]balancing.Session{}
			for _, snapshot := range r.Snapshots {
				for _, table := range snapshot.Tables {
					for _, host := range table.Hosts {
						for _, route := range host.Routes {
							if route.Session != nil {
								got[strings.Split(route.Name, "/")[1]] = *route.Session
							}
						}
					}
				}
			}
			return gangwaytesting.Equal(want, got)
		})
	}
	expect(1, "{sessionName: chat, absoluteTimeout: 1h, cookieConfig: {lifetimeType: Permanent}}", "{type: Header, sessionName: X-Chat}")
	f.server.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api", "config/crd/experimental")
	expect(2, "{absoluteTimeout: 1h, cookie: {name: chat, lifetimeType: Permanent}}", "{type: Header, header: {name: X-Chat}}")
}

func TestListenerWithAnUnknownListOfFiltersIsRefused(t *testing.T) {
	t.Parallel()
	f := newExperimentalFixture(t, "")
	for _, resource := range []string{"gateways", "listenersets"} {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: resource + "." + gatewayv1.GroupName}
		if err := f.server.Client.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte(`[{"op": "add",
			"path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/listeners/items/properties/filters/properties/connections",
			"value": {"type": "array", "items": {"type": "string"}}}]`))); err != nil {
			t.Fatal(err)
		}
	}
	const listeners = `[{name: empty, protocol: HTTP, port: %d, filters: {requests: [], connections: []}},
		{name: filtered, protocol: HTTP, port: %d, filters: {requests: [], connections: [allow-list]}}]`
	f.apply("Gateway", "llm", fmt.Sprintf("{gatewayClassName: gangway, allowedListeners: {namespaces: {from: Same}}, listeners: "+listeners+"}", 80, 81))
	f.apply("ListenerSet", "llm", fmt.Sprintf("{parentRef: {name: llm}, listeners: "+listeners+"}", 82, 83))
	f.await("only the listeners with a filter are refused", func(r *translate.Result) error {
		name := types.NamespacedName{Namespace: f.namespace, Name: "llm"}
		g, set := r.Gateways[name], r.ListenerSets[name]
		if g == nil || set == nil {
			return errors.New("an object is not translated")
		}
		var got []bool
		for _, l := range g.Listeners {
			got = append(got, meta.IsStatusConditionTrue(l.Conditions, "Accepted"))
		}
		for _, l := range set.Listeners {
			got = append(got, meta.IsStatusConditionTrue(l.Conditions, "Accepted"))
		}
		return gangwaytesting.Equal([]bool{true, false, true, false}, got)
	})
}

// countingReader responds to each Get with an error, or with an object of generation 0.
type countingReader struct {
	client.Reader
	reads int
	err   error
}

func (r *countingReader) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	r.reads++
	return r.err
}

func TestRereader(t *testing.T) {
	var r rereader[*gatewayv1.HTTPRoute]
	live, first, complete := &countingReader{}, route("incomplete", "llm", "a"), route("complete", "llm", "a")
	expect := func(step string, reads int, cached []*gatewayv1.HTTPRoute, want ...string) {
		t.Helper()
		live.reads = 0
		list, err := r.objects(t.Context(), live, cached, func(o *gatewayv1.HTTPRoute) bool { return o.Name == "incomplete" },
			func(o *gatewayv1.HTTPRoute, _ map[string]any) { o.Name = "restored" })
		var got []string
		for _, o := range list {
			got = append(got, o.Name)
		}
		if err := errors.Join(err, gangwaytesting.Equal(want, got), gangwaytesting.Equal(reads, live.reads)); err != nil {
			t.Errorf("%s: %v", step, err)
		}
	}
	expect("a complete object", 0, []*gatewayv1.HTTPRoute{complete}, "complete")
	expect("a new object", 1, []*gatewayv1.HTTPRoute{first, complete}, "restored", "complete")
	expect("an unchanged object", 0, []*gatewayv1.HTTPRoute{first}, "restored")
	changed := []*gatewayv1.HTTPRoute{first.DeepCopy(), complete}
	live.err = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no RoleBinding"))
	expect("a forbidden namespace", 1, changed, "restored", "complete")
	live.err = apierrors.NewNotFound(schema.GroupResource{}, "")
	expect("a deleted object", 1, changed, "complete")
	live.err = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no RoleBinding"))
	expect("a forbidden namespace again", 1, []*gatewayv1.HTTPRoute{first, complete}, "complete")
	expect("no objects are left", 0, nil)
}

func TestLastGatewayIsDeletedTogetherWithItsClass(t *testing.T) {
	v := newOtherVersions(&countingReader{}, "example.com/controller")
	before := &input.Resources{GatewayClasses: []*gatewayv1.GatewayClass{{}}, Gateways: []*gatewayv1.Gateway{{}}}
	after := &input.Resources{}
	if err := errors.Join(v.restore(t.Context(), before), v.restore(t.Context(), after)); err != nil {
		t.Fatal(err)
	}
	if len(after.Gateways) > 0 {
		t.Error("the deleted Gateway is still translated")
	}
}
