package discovery

import (
	"context"
	"net"
	"net/url"
	"slices"
	"strings"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"
	"k8s.io/apimachinery/pkg/types"
)

// Identity returns the URI that the client certificate of a Gateway's proxy Pods must contain as a subject alternative
// name.
func Identity(gateway types.NamespacedName) *url.URL {
	return &url.URL{Scheme: "spiffe", Host: "gangway", Path: "/ns/" + gateway.Namespace + "/gateway/" + gateway.Name}
}

// identify parses a node ID of the form NAMESPACE/GATEWAY/POD and returns the Gateway. It returns an error unless the
// client is allowed to receive that Gateway's resources, which include private keys.
func identify(ctx context.Context, node string) (types.NamespacedName, error) {
	parts := strings.Split(node, "/")
	if len(parts) != 3 || slices.Contains(parts, "") {
		return types.NamespacedName{}, invalid("node.id is %q; it must have the form NAMESPACE/GATEWAY/POD", node)
	}
	gateway := types.NamespacedName{Namespace: parts[0], Name: parts[1]}
	p, ok := peer.FromContext(ctx)
	if !ok {
		return gateway, invalid("the address of node %q is not known", node)
	}
	connection, secure := p.AuthInfo.(credentials.TLSInfo)
	if !secure {
		if address, ok := p.Addr.(*net.TCPAddr); ok && address.IP.IsLoopback() {
			return gateway, nil
		}
		return gateway, invalid("node %q does not use TLS; without TLS, only clients on the same machine are accepted", node)
	}
	want := Identity(gateway).String()
	for _, chain := range connection.State.VerifiedChains {
		for _, uri := range chain[0].URIs {
			if uri.String() == want {
				return gateway, nil
			}
		}
	}
	return gateway, invalid("node.id is %q, but the client's certificate does not contain the URI %s", node, want)
}
