package manifest

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// Network holds the proxy and CA settings that the Pods need for outbound traffic from a corporate network. They are
// set on the engine's container, from which the download inherits them.
type Network struct {
	// Proxy is the proxy's URL, without a password.
	Proxy string
	// SecretHasProxy is true if the user's Secret is known to contain HTTPS_PROXY, a URL that may include a password.
	SecretHasProxy bool
	// HasEscapedLogin is true if the username or password in the Secret's proxy URL contains percent-escapes, such as
	// %23.
	HasEscapedLogin bool
	// IsSecretUnread is true if the Secret does not exist yet, or if the user may not read it.
	IsSecretUnread bool
	// BucketEndpoint is the bucket endpoint URL that the Secret holds under the key EndpointVariable.
	BucketEndpoint string
	// Bundle names a ConfigMap, and BundleKey is its key that holds the CA certificates.
	Bundle, BundleKey string
	// Hub is the URL of the Hugging Face Hub or mirror, if the Pods download the model from there.
	Hub string
}

const (
	// ProxyVariable is the environment variable for the proxy. It is also the key under which a Secret holds the
	// proxy's URL with its password.
	ProxyVariable = "HTTPS_PROXY"
	bundleFolder  = "/etc/gangway/authorities"
	bundleFile    = "ca.crt"
	// inCluster is the NO_PROXY value for in-cluster traffic. It covers the Pod itself, Service names, and the IP
	// ranges from which Pods get their addresses.
	inCluster = "localhost,127.0.0.1,0.0.0.0,.svc,.cluster.local,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10"
)

// chooseNetwork adds the variables and volumes for the proxy and the CA bundle. It must run after chooseWeights, which
// decides how the Secret is passed to the Pods.
func (c *Choices) chooseNetwork() error {
	c.chooseAuthorities()
	if c.Network.Proxy == "" {
		return nil
	}
	if slices.ContainsFunc(c.Env, func(v Variable) bool { return strings.EqualFold(v.Name, ProxyVariable) }) {
		return fmt.Errorf("both --proxy and --env set %s: remove one of them", ProxyVariable)
	}
	engineCallsHub := len(c.downloadsOfEngine()) > 0 || c.namesModelTwice()
	isSkipped := c.skipProxyForBucket(engineCallsHub)
	if isSkipped {
		return nil
	}
	// A model's Pods talk to each other by IP address, over plain HTTP and gRPC, and httpx does not support IP ranges
	// in NO_PROXY. So the Pods get HTTP_PROXY only if they need it. They do not get the lowercase proxy variables,
	// because gRPC reads those.
	c.setEnv(ProxyVariable, c.Network.Proxy, "If the download's Secret has this key, that value takes precedence and can include a password.")
	if c.Source.IsBucket() || engineCallsHub {
		c.Env = c.withProxyPassword(c.Env) // The engine itself connects through the proxy, so it needs the password too.
	}
	direct := inCluster
	switch hub, _ := url.Parse(c.Network.Hub); {
	case c.Network.Hub == "" || hub == nil:
	case !strings.ContainsAny(hub.Hostname(), ".:"):
		direct += "," + hub.Hostname() // A name without dots is a Service in the namespace.
	case hub.Scheme == "http":
		c.setEnv("HTTP_PROXY", c.Network.Proxy, "The mirror does not use TLS.")
		direct += ",." + c.Namespace // The hostname of a replica's entry Pod ends with the namespace.
	}
	c.bypassProxy(direct)
	return nil
}

// withProxyPassword makes the proxy variable in env take its value from the Secret, if the Secret contains a proxy URL.
func (c *Choices) withProxyPassword(env []Variable) []Variable {
	if i := slices.IndexFunc(env, func(v Variable) bool { return v.Name == ProxyVariable }); i >= 0 && c.Network.SecretHasProxy {
		env[i].Secret = c.Secret
	}
	return env
}

// bypassProxy sets NO_PROXY to the user's hosts and the given ones. If the user has set no_proxy, it gets the same value,
// because programs differ in which spelling they prefer.
func (c *Choices) bypassProxy(hosts string) {
	c.setEnv("NO_PROXY", "", "In-cluster traffic bypasses the proxy.")
	own := slices.Compact([]string{c.envValue("NO_PROXY"), c.envValue("no_proxy")})
	value := strings.Trim(strings.Trim(strings.Join(own, ","), ",")+","+hosts, ",")
	if slices.Contains(own, "*") {
		value = "*" // Most programs do not accept the wildcard in a list.
	}
	for i := range c.Env {
		if v := &c.Env[i]; strings.EqualFold(v.Name, "NO_PROXY") {
			v.Value = value
		}
	}
}

func (c *Choices) chooseAuthorities() {
	n := c.Network
	if n.Bundle == "" {
		return
	}
	source := fmt.Sprintf("configMap: {name: %s, items: [{key: %s, path: %s}]}", scalar(n.Bundle), scalar(n.BundleKey), bundleFile)
	c.Volumes = append(c.Volumes, Volume{Name: "authorities", Path: bundleFolder, Source: source})
	const file = bundleFolder + "/" + bundleFile
	c.setEnv("SSL_CERT_FILE", file, "This bundle replaces the public CAs.")
	c.setEnv("REQUESTS_CA_BUNDLE", file, "")
	if c.Source.IsBucket() {
		c.setEnv("AWS_CA_BUNDLE", file, "")
	}
}
