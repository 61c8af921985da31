// Package xdsname extracts Kubernetes namespaces and object names from the xDS names that the control plane gives to
// routes, backend clusters and policies.
package xdsname

import "strings"

// Route returns the NAMESPACE/NAME part of a route name of the form NAMESPACE/NAME/RULE/MATCH.
func Route(name string) string {
	namespace, rest, _ := strings.Cut(name, "/")
	if object, _, more := strings.Cut(rest, "/"); more {
		return name[:len(namespace)+1+len(object)]
	}
	return name
}

// RouteNamespace returns the NAMESPACE part of a route name of the form NAMESPACE/NAME/RULE/MATCH.
func RouteNamespace(name string) string {
	namespace, _, _ := strings.Cut(name, "/")
	return namespace
}

// Model returns the NAMESPACE/NAME part of a backend cluster name of the form KIND/NAMESPACE/NAME/PORT.
func Model(cluster string) string { return Route(cluster[strings.IndexByte(cluster, '/')+1:]) }

// IsProvider reports whether a backend cluster name refers to an AIService.
func IsProvider(cluster string) bool { return strings.HasPrefix(cluster, "AIService/") }

// Namespace returns the namespace in the name of a backend cluster or a policy. Both kinds of name begin with
// KIND/NAMESPACE/.
func Namespace(name string) string {
	_, rest, _ := strings.Cut(name, "/")
	namespace, _, _ := strings.Cut(rest, "/")
	return namespace
}

// DifferOnlyInPort reports whether two backend cluster names of the form KIND/NAMESPACE/NAME/PORT[/PROTOCOL] refer to
// different ports of the same object, with the same protocol.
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
