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
	// ProxyFilter gives a Proxy to data planes, in JSON.
	ProxyFilter = "http-proxy"
	// LoginFilter has the Login of that Proxy as its secret. It is a filter of its own so that data planes can save their
	// configuration without it.
	LoginFilter = "http-proxy-login"
)

// Proxy is what the chart's value gateway.httpProxy says, with the content of its Secret and its ConfigMap. The zero Proxy
// changes nothing.
type Proxy struct {
	// URL has no user and no password. It is empty if the company has only authorities of its own.
	URL string `json:"url,omitempty"`
	// Bypass has the domains, addresses and ranges to which Gangway connects directly.
	Bypass []string `json:"bypass,omitempty"`
	// Resolves has the domains whose names go to the proxy although Gangway cannot resolve them.
	Resolves []string `json:"resolves,omitempty"`
	// Authorities are trusted beside those of the system. They are in PEM.
	Authorities string `json:"authorities,omitempty"`
	// Problem says why no request can pass the proxy, with the way out.
	Problem string `json:"problem,omitempty"`

	// NeedsLogin says that the chart names a Secret.
	NeedsLogin bool `json:"needsLogin,omitempty"`
	// Login is for the control plane, and for the data planes in the Namespaces.
	Login      Login    `json:"-"`
	Namespaces []string `json:"-"`
}

// Login has the form USER:PASSWORD.
type Login string

// Format implements fmt.Formatter, so that no message can have the password.
func (Login) Format(f fmt.State, _ rune) { _, _ = f.Write([]byte("REDACTED")) }

// For returns the Proxy of the data planes in a namespace. A team can read what its data planes have.
func (p Proxy) For(namespace string) Proxy {
	if p.NeedsLogin && !slices.Contains(p.Namespaces, namespace) {
		p.Login = ""
		p.Problem = "the proxy Pods in namespace " + namespace + " do not receive the HTTP proxy password; " +
			"add the namespace to the chart value gateway.httpProxy.namespaces"
	}
	p.Namespaces = nil
	return p
}

// ReadProxy returns the Proxy of a data plane, given the configuration of ProxyFilter and the secret of LoginFilter.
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

// IsBypassedBy reports whether the host of a URL is reached directly, whatever a name server says of it.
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

// isBypassedAt reports whether an address is reached directly. A public address passes the proxy even if allowedPrivateRanges
// covers it, since 0.0.0.0/0 there means all private addresses.
func (p Proxy) isBypassedAt(a netip.Addr, g Guard) bool {
	a = canonical(a)
	isInternal := contains(private, a) || contains(g.Cluster, a)
	return isInternal && contains(g.Private, a) || contains(ParseRanges(strings.Join(p.Bypass, ",")), a)
}

// urlWithLogin returns the URL as net/http wants it.
func (p Proxy) urlWithLogin() (*url.URL, error) {
	u, err := url.Parse(p.URL)
	if user, password, found := strings.Cut(string(p.Login), ":"); found && err == nil {
		u.User = url.UserPassword(user, password)
	}
	return u, err
}

// inDomains reports whether a name is one of the domains, or below one.
func inDomains(name string, domains []string) bool {
	return slices.ContainsFunc(domains, func(domain string) bool { return strings.HasSuffix("."+Domain(name), "."+Domain(domain)) })
}

// Domain returns example.com for its usual spellings, such as .example.com, *.example.com and Example.com.
func Domain(text string) string {
	text = strings.TrimPrefix(strings.TrimPrefix(text, "*."), ".")
	return strings.ToLower(strings.TrimSuffix(text, "."))
}

// Equal reports whether two Proxies are the same.
func (p Proxy) Equal(other Proxy) bool { return reflect.DeepEqual(p, other) }
