package translatetest

import (
	"fmt"
	"strings"
)

// Controller is that of the GatewayClass of Gateway.
const Controller = "gangway.example/gateway"

// Manifest returns an object in the namespace demo. Its other fields are in the flow style of YAML, without the outer braces.
func Manifest(apiVersion, kind, name, fields string) string {
	return fmt.Sprintf("--- {apiVersion: %s, kind: %s, metadata: {namespace: demo, name: %s}, %s}", apiVersion, kind, name, fields)
}

// GatewayAPI is Manifest for a kind of the Gateway API, given the fields of its spec.
func GatewayAPI(kind, name, spec string) string {
	return Manifest("gateway.networking.k8s.io/v1", kind, name, "spec: {"+spec+"}")
}

// Gangway is GatewayAPI for a kind of the group gangway.dev.
func Gangway(kind, name, spec string) string {
	return Manifest("gangway.dev/v1alpha1", kind, name, "spec: {"+spec+"}")
}

// Gateway returns the Gateway demo/gateway with some listeners, and its GatewayClass.
func Gateway(listeners ...string) string {
	return "--- {apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: own}, spec: {controllerName: " + Controller + "}}\n---\n" +
		GatewayAPI("Gateway", "gateway", "gatewayClassName: own, listeners: [{"+strings.Join(listeners, "}, {")+"}]")
}

// Service returns a Service with the port 80, and an EndpointSlice with some addresses.
func Service(name string, addresses ...string) string {
	var endpoints []string
	for _, a := range addresses {
		endpoints = append(endpoints, "{addresses: ["+a+"]}")
	}
	return Manifest("v1", "Service", name, "spec: {ports: [{name: http, port: 80}]}") + "\n---\n" +
		Manifest("discovery.k8s.io/v1", "EndpointSlice", name+", labels: {kubernetes.io/service-name: "+name+"}",
			"addressType: IPv4, ports: [{name: http, port: 8000}], endpoints: ["+strings.Join(endpoints, ", ")+"]")
}

// Route returns a route of the Gateway with one rule for a Service, and more fields of its spec. Of two, the one whose name comes
// first counts as older.
func Route(kind, name, service string, fields ...string) string {
	return GatewayAPI(kind, name, strings.Join(append(fields, "parentRefs: [{name: gateway}], rules: [{name: main, backendRefs: [{name: "+service+", port: 80}]}]"), ", "))
}
