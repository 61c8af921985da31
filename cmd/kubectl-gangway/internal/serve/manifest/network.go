package manifest

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// Network is the way of the Pods out of a company's network. The download takes all of it from the engine.
type Network struct {
	// Proxy is a URL without a password.
	Proxy string
	// SecretHasProxy is true if the Secret is known to have HTTPS_PROXY, which may have a password.
	SecretHasProxy bool
	// HasEscapedLogin says that the user or the password in that URL has escapes such as %23.
	HasEscapedLogin bool
	// IsSecretUnread says that the Secret does not exist yet, or that the user may not read it.
	IsSecretUnread bool
	// BucketEndpoint is the Secret's EndpointVariable.
	BucketEndpoint string
	// Bundle is a ConfigMap, and BundleKey its key with the authorities.
	Bundle, BundleKey string
	// Hub is the URL of the hub, if the Pods call one.
	Hub string
}

const (
	// ProxyVariable is also the key of a Secret with the proxy's password.
	ProxyVariable = "HTTPS_PROXY"
	bundleFolder  = "/etc/gangway/authorities"
	bundleFile    = "ca.crt"
	// inCluster has the Pod itself, the names of Services, and the ranges from which Pods get their addresses.
	inCluster = "localhost,127.0.0.1,0.0.0.0,.svc,.cluster.local,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10"
)

// chooseNetwork comes after the choice of the weights, which says who gets the Secret.
func (c *Choices) chooseNetwork() error {
	c.chooseAuthorities()
	if c.Network.Proxy == "" {
		return nil
	}
	if slices.ContainsFunc(c.Env, func(v Variable) bool { return strings.EqualFold(v.Name, ProxyVariable) }) {
		return fmt.Errorf("both --proxy and --env set %s: remove one of them", ProxyVariable)
	}
	engineCallsHub := len(c.downloadsOfEngine()) > 0
	isSkipped := c.skipProxyForBucket(engineCallsHub)
	if isSkipped {
		return nil
	}
	// The Pods of a model talk to each other by address, in plain HTTP and in gRPC, and httpx knows no ranges in NO_PROXY. So
	// they get no HTTP_PROXY unless they need it, and no variables in lowercase, which are the ones that gRPC reads.
	c.setEnv(ProxyVariable, c.Network.Proxy, "If the download's Secret has this key, that value takes precedence and can include a password.")
	if c.Source.IsBucket() || engineCallsHub {
		c.Env = c.withProxyPassword(c.Env) // The engine itself leaves the company.
	}
	direct := inCluster
	switch hub, _ := url.Parse(c.Network.Hub); {
	case c.Network.Hub == "" || hub == nil:
	case !strings.ContainsAny(hub.Hostname(), ".:"):
		direct += "," + hub.Hostname() // A Service of the namespace.
	case hub.Scheme == "http":
		c.setEnv("HTTP_PROXY", c.Network.Proxy, "The mirror does not use TLS.")
		direct += ",." + c.Namespace // The name of a replica's entry Pod ends with it.
	}
	c.bypassProxy(direct)
	return nil
}

// withProxyPassword takes the proxy from the Secret, if that has one.
func (c *Choices) withProxyPassword(env []Variable) []Variable {
	if i := slices.IndexFunc(env, func(v Variable) bool { return v.Name == ProxyVariable }); i >= 0 && c.Network.SecretHasProxy {
		env[i].Secret = c.Secret
	}
	return env
}

// bypassProxy adds hosts to the user's own NO_PROXY, in either spelling.
func (c *Choices) bypassProxy(hosts string) {
	for i := range c.Env {
		if v := &c.Env[i]; strings.EqualFold(v.Name, "NO_PROXY") && v.Value != "*" {
			v.Value = strings.Trim(v.Value+","+hosts, ",")
		}
	}
	c.setEnv("NO_PROXY", hosts, "In-cluster traffic bypasses the proxy.")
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
