package translatetest

import (
	"fmt"
	"strings"
)

// Controller is the controller name in the GatewayClass that the function Gateway returns.
const Controller = "gangway.example/gateway"

// Manifest returns the YAML for an object in the namespace demo. fields contains the object's other fields in YAML flow
// style, without the outer braces.
func Manifest(apiVersion, kind, name, fields string) string {
	return fmt.Sprintf("--- {apiVersion: %s, kind: %s, metadata: {namespace: demo, name: %s}, %s}", apiVersion, kind, name, fields)
}

// GatewayAPI returns the YAML for a Gateway API object in the namespace demo, given the fields of its spec.
func GatewayAPI(kind, name, spec string) string {
	return Manifest("gateway.networking.k8s.io/v1", kind, name, "spec: {"+spec+"}")
}

// Gangway returns the YAML for an object of the API group gangway.dev in the namespace demo, given the fields of its
// spec.
func Gangway(kind, name, spec string) string {
	return Manifest("gangway.dev/v1alpha1", kind, name, "spec: {"+spec+"}")
}

// Gateway returns the YAML for the Gateway demo/gateway with the given listeners, and for its GatewayClass.
func Gateway(listeners ...string) string {
	return "--- {apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: own}, spec: {controllerName: " + Controller + "}}\n---\n" +
		GatewayAPI("Gateway", "gateway", "gatewayClassName: own, listeners: [{"+strings.Join(listeners, "}, {")+"}]")
}

// Service returns the YAML for a Service with port 80, and for an EndpointSlice with the given addresses.
func Service(name string, addresses ...string) string {
	var endpoints []string
	for _, a := range addresses {
		endpoints = append(endpoints, "{addresses: ["+a+"]}")
	}
	return Manifest("v1", "Service", name, "spec: {ports: [{name: http, port: 80}]}") + "\n---\n" +
		Manifest("discovery.k8s.io/v1", "EndpointSlice", name+", labels: {kubernetes.io/service-name: "+name+"}",
			"addressType: IPv4, ports: [{name: http, port: 8000}], endpoints: ["+strings.Join(endpoints, ", ")+"]")
}

// Route returns the YAML for a route that attaches to the Gateway demo/gateway and has one rule for a Service. fields
// are additional spec fields. The routes have no creation time, so the route whose name sorts first counts as older.
func Route(kind, name, service string, fields ...string) string {
	return GatewayAPI(kind, name, strings.Join(append(fields, "parentRefs: [{name: gateway}], rules: [{name: main, backendRefs: [{name: "+service+", port: 80}]}]"), ", "))
}
