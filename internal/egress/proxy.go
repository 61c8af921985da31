package egress

import (
	"encoding/json"
	"fmt"
	"net/netip"
	"net/url"
	"reflect"
	"slices"
	"strings"
)

const (
	// ProxyFilter is the name of the xDS filter that sends the HTTP proxy settings to Gangway's proxy Pods, as a Proxy
	// in JSON.
	ProxyFilter = "http-proxy"
	// LoginFilter is the name of the xDS filter whose secret holds the HTTP proxy's Login. It is a separate filter so
	// that proxy Pods can save their configuration without the password.
	LoginFilter = "http-proxy-login"
)

// Proxy holds the settings for a company's outbound HTTP proxy. They come from the chart value gateway.httpProxy, and
// from the Secret and ConfigMap that it names. The zero Proxy has no effect.
type Proxy struct {
	// URL is the HTTP proxy's URL, without a username or password. It is empty if the company has only its own
	// certificate authorities and no proxy.
	URL string `json:"url,omitempty"`
	// Bypass lists the domains, addresses and ranges to which Gangway connects directly.
	Bypass []string `json:"bypass,omitempty"`
	// Resolves lists the domains whose hosts are sent to the HTTP proxy even if Gangway cannot resolve them.
	Resolves []string `json:"resolves,omitempty"`
	// Authorities holds PEM-encoded CA certificates that are trusted in addition to the system's.
	Authorities string `json:"authorities,omitempty"`
	// Problem, if set, explains why no request can be sent through the HTTP proxy, and how to fix that.
	Problem string `json:"problem,omitempty"`

	// NeedsLogin is true if the chart names a Secret with credentials for the HTTP proxy.
	NeedsLogin bool `json:"needsLogin,omitempty"`
	// Login holds the HTTP proxy's credentials. They are given to the control plane, and to the proxy Pods in the
	// namespaces that Namespaces lists.
	Login      Login    `json:"-"`
	Namespaces []string `json:"-"`
}

// Login holds the credentials for the HTTP proxy, in the form USER:PASSWORD.
type Login string

// Format implements fmt.Formatter. It prints REDACTED, so that the password cannot appear in a formatted message.
func (Login) Format(f fmt.State, _ rune) { _, _ = f.Write([]byte("REDACTED")) }

// For returns the settings to send to the proxy Pods in a namespace. It withholds the password unless Namespaces lists
// that namespace, because a team can read whatever its proxy Pods receive.
func (p Proxy) For(namespace string) Proxy {
	if p.NeedsLogin && !slices.Contains(p.Namespaces, namespace) {
		p.Login = ""
		p.Problem = "the proxy Pods in namespace " + namespace + " do not receive the HTTP proxy password; " +
			"add the namespace to the chart value gateway.httpProxy.namespaces"
	}
	p.Namespaces = nil
	return p
}

// ReadProxy builds a proxy Pod's HTTP proxy settings from the configuration of ProxyFilter and the secret of
// LoginFilter.
func ReadProxy(config, login []byte) (p Proxy, err error) {
	if err := json.Unmarshal(config, &p); err != nil {
		return Proxy{}, err
	}
	p.Login = Login(login)
	if p.NeedsLogin && p.Login == "" && p.Problem == "" {
		p.Problem = "the proxy Pod restarted, and the HTTP proxy password is not kept across restarts; make sure that the control plane is available"
	}
	return p, nil
}

// IsBypassedBy reports whether a URL's host is reached directly rather than through the HTTP proxy, regardless of what
// the host resolves to.
func (p Proxy) IsBypassedBy(host string, g Guard) bool {
	if p.URL == "" {
		return true
	}
	if address, err := netip.ParseAddr(host); err == nil {
		return p.isBypassedAt(address, g)
	}
	isInCluster := !strings.Contains(host, ".") || inDomains(host, []string{"svc", "cluster.local"})
	return isInCluster || inDomains(host, p.Bypass)
}

// isBypassedAt reports whether an address is reached directly rather than through the HTTP proxy. A public address goes
// through the proxy even if allowedPrivateRanges covers it, because 0.0.0.0/0 in that parameter means all private
// addresses.
func (p Proxy) isBypassedAt(a netip.Addr, g Guard) bool {
	a = canonical(a)
	isInternal := contains(private, a) || contains(g.Cluster, a)
	return isInternal && contains(g.Private, a) || contains(ParseRanges(strings.Join(p.Bypass, ",")), a)
}

// urlWithLogin returns the HTTP proxy's URL with the credentials included, as net/http expects.
func (p Proxy) urlWithLogin() (*url.URL, error) {
	u, err := url.Parse(p.URL)
	if user, password, found := strings.Cut(string(p.Login), ":"); found && err == nil {
		u.User = url.UserPassword(user, password)
	}
	return u, err
}

// inDomains reports whether a name equals one of the domains, or is a subdomain of one.
func inDomains(name string, domains []string) bool {
	return slices.ContainsFunc(domains, func(domain string) bool { return strings.HasSuffix("."+Domain(name), "."+Domain(domain)) })
}

// Domain normalizes a domain name. For example, it returns example.com for .example.com, *.example.com and Example.com.
func Domain(text string) string {
	text = strings.TrimPrefix(strings.TrimPrefix(text, "*."), ".")
	return strings.ToLower(strings.TrimSuffix(text, "."))
}

// Equal reports whether p and other have identical settings, including the credentials.
func (p Proxy) Equal(other Proxy) bool { return reflect.DeepEqual(p, other) }
