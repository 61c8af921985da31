package manifest

import (
	"cmp"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
)

// EndpointVariable is the environment variable that holds the URL of an S3-compatible server other than Amazon's.
const EndpointVariable = "AWS_ENDPOINT_URL"

// skipProxyForBucket reports whether the engine must run without the proxy to reach its S3 bucket, and adds notes about
// conflicts between the two. As of version 0.17.1, the engines' model streamer sends all HTTPS traffic to HTTPS_PROXY
// and ignores NO_PROXY, so it reads an in-cluster bucket directly only if that variable is unset. The streamer also
// passes the proxy's password on without decoding its escapes.
func (c *Choices) skipProxyForBucket(engineCallsHub bool) bool {
	endpoint, err := url.Parse(cmp.Or(c.envValue(EndpointVariable), c.Network.BucketEndpoint))
	if c.Source.Scheme != weightsurl.S3 || err != nil || endpoint.Scheme == "http" {
		return false
	}
	isNear := c.bypassesProxy(endpoint)
	switch {
	case isNear && !engineCallsHub:
		c.note("the engine is configured without a proxy so that it reads the bucket at %s directly, because its model streamer ignores NO_PROXY", endpoint.Host)
		if c.Network.SecretHasProxy || c.Network.IsSecretUnread {
			c.setEnv(ProxyVariable, "", "Overrides the same key in the Secret.")
		}
		return true
	case isNear:
		c.note("the engine needs the proxy to reach the Hugging Face Hub, and its model streamer ignores NO_PROXY, "+
			"so the proxy must also be able to reach the bucket at %s; otherwise serve the weights from pvc:// or oci://", endpoint.Host)
	case endpoint.Host == "" && c.Network.IsSecretUnread:
		c.note("the engine's model streamer ignores NO_PROXY; if the bucket is inside the cluster or your corporate network, omit --proxy")
	}
	if c.Network.HasEscapedLogin {
		c.note("the proxy will probably reject the engine's model streamer, which does not decode escapes such as %%23 in the Secret's %s; "+
			"use a username and password that do not need escaping, or serve the weights from pvc:// or oci://", ProxyVariable)
	}
	return false
}

// bypassesProxy reports whether traffic to a server should bypass the proxy, because the server is inside the cluster
// or matches the user's NO_PROXY.
func (c *Choices) bypassesProxy(server *url.URL) bool {
	if !strings.ContainsAny(server.Hostname(), ".:") {
		return server.Host != "" // A name without dots is a Service in the namespace.
	}
	direct := []string{inCluster, "." + c.Namespace, c.envValue("NO_PROXY"), c.envValue("no_proxy")}
	config := httpproxy.Config{HTTPSProxy: c.Network.Proxy, NoProxy: strings.Join(direct, ",")}
	proxy, err := config.ProxyFunc()(server)
	return err == nil && proxy == nil
}
