package envoy

import (
	"fmt"
	"net/netip"
	"os"
	"reflect"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// testdata is that of the translation.
const testdata = "../../gateway/translate/testdata/"

var decoder = serializer.NewCodecFactory(kubetest.Scheme(), serializer.EnableStrict).UniversalDeserializer()

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	must(t, err)
	return string(text)
}

// read returns the objects of texts in YAML, and those that all tests of the translation have.
func read(t *testing.T, texts ...string) *input.Resources {
	t.Helper()
	r := &input.Resources{Plugins: map[types.NamespacedName]*policies.Plugin{}}
	for _, text := range append(texts, readFile(t, testdata+"cluster.yaml")) {
		for document := range strings.SplitSeq(text, "\n---\n") {
			object, _, err := decoder.Decode([]byte(document), nil, nil)
			must(t, err)
			add(r, object.(metav1.Object))
			if p, ok := object.(*gangwayv1alpha1.WasmPlugin); ok {
				name := client.ObjectKeyFromObject(p)
				r.Plugins[name] = &policies.Plugin{
					Module: wasmtest.Module(t, "deny-text"), Settings: settings.Plugin{Name: name.String(), Configuration: p.Spec.Config},
				}
			}
		}
	}
	return r
}

func add(r *input.Resources, o metav1.Object) {
	for _, list := range reflect.ValueOf(r).Elem().Fields() {
		if list.Type() == reflect.SliceOf(reflect.TypeOf(o)) {
			list.Set(reflect.Append(list, reflect.ValueOf(o)))
			return
		}
	}
	r.Policies = append(r.Policies, o)
}

func translateForEnvoy(r *input.Resources) *translate.Result {
	r.Parameters = map[types.NamespacedName]map[string]string{}
	for _, g := range r.Gateways {
		r.Parameters[client.ObjectKeyFromObject(g)] = map[string]string{"proxy": "envoy"}
	}
	return translateAsIs(r)
}

func translateAsIs(r *input.Resources) *translate.Result {
	return translate.New(translate.Options{ControllerName: "gangway.example/gateway"}).Translate(r)
}

// object returns one of the namespace demo. fields are in YAML.
func object(apiVersion, kind, name, fields string) string {
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {namespace: demo, name: %s}\n%s", apiVersion, kind, name, fields)
}

func gatewayWith(spec string) string {
	return object("gateway.networking.k8s.io/v1", "Gateway", gateway.Name, "spec: {gatewayClassName: gangway, "+spec+"}")
}

var httpGateway = gatewayWith("listeners: [{name: http, port: 80, protocol: HTTP}]")

func route(name string, rules ...string) string {
	return object("gateway.networking.k8s.io/v1", "HTTPRoute", name, "spec: {parentRefs: [{name: gateway}], rules: [{"+strings.Join(rules, "}, {")+"}]}")
}

// to returns the field backendRefs of a rule.
func to(service string) string { return "backendRefs: [{name: " + service + ", port: 80}]" }

// service returns a Service and its endpoints.
func service(name string, addresses ...string) string {
	objects := []string{object("v1", "Service", name, "spec: {ports: [{port: 80}]}")}
	for _, address := range addresses {
		a := netip.MustParseAddrPort(address)
		objects = append(objects, fmt.Sprintf(`apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {namespace: demo, name: %s-%d, labels: {kubernetes.io/service-name: %[1]s}}
addressType: IPv4
ports: [{port: %[2]d, name: ""}]
endpoints: [{addresses: [%s]}]`, name, a.Port(), a.Addr()))
	}
	return strings.Join(objects, "\n---\n")
}

// routePolicy returns a policy of the HTTPRoute with the same name.
func routePolicy(kind, name, spec string) string {
	return object("gangway.dev/v1alpha1", kind, name, "spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: "+name+"}], "+spec+"}")
}

// denyText returns the example of a WasmPlugin.
func denyText(route, text string) string {
	return routePolicy("WasmPlugin", route, "wasm: {configMap: {name: deny-text}}, config: "+text)
}

// roundRobin makes sure that each server of a Service gets requests.
func roundRobin(service string) string {
	return object("gangway.dev/v1alpha1", "BackendLBPolicy", service,
		`spec: {targetRefs: [{group: "", kind: Service, name: `+service+`}], loadBalancing: {type: RoundRobin}}`)
}
