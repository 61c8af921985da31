// Package xdsname finds the Kubernetes objects in the names that the control plane gives to routes, clusters and policies.
package xdsname

import "strings"

// Route returns NAMESPACE/NAME of the route NAMESPACE/NAME/RULE/MATCH.
func Route(name string) string {
	namespace, rest, _ := strings.Cut(name, "/")
	if object, _, more := strings.Cut(rest, "/"); more {
		return name[:len(namespace)+1+len(object)]
	}
	return name
}

// RouteNamespace returns NAMESPACE of the route NAMESPACE/NAME/RULE/MATCH.
func RouteNamespace(name string) string {
	namespace, _, _ := strings.Cut(name, "/")
	return namespace
}

// Model returns NAMESPACE/NAME of the cluster KIND/NAMESPACE/NAME/PORT.
func Model(cluster string) string { return Route(cluster[strings.IndexByte(cluster, '/')+1:]) }

// IsProvider reports whether a cluster is an AIService.
func IsProvider(cluster string) bool { return strings.HasPrefix(cluster, "AIService/") }

// Namespace returns the namespace of a cluster or a policy, whose names begin with KIND/NAMESPACE/.
func Namespace(name string) string {
	_, rest, _ := strings.Cut(name, "/")
	namespace, _, _ := strings.Cut(rest, "/")
	return namespace
}

// DifferOnlyInPort reports whether two clusters KIND/NAMESPACE/NAME/PORT[/PROTOCOL] are different ports of one object, with one
// protocol.
func DifferOnlyInPort(a, b string) bool {
	objectA, protocolA := withoutPort(a)
	objectB, protocolB := withoutPort(b)
	return a != b && objectA == objectB && protocolA == protocolB
}

func withoutPort(cluster string) (object, protocol string) {
	object = cluster[:strings.IndexByte(cluster, '/')+1+len(Model(cluster))]
	_, protocol, _ = strings.Cut(strings.TrimPrefix(cluster[len(object):], "/"), "/")
	return object, protocol
}
