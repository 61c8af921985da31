package request

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// Trust specifies which proxies in front of this one are trusted to report the client's address. The zero value trusts
// none.
type Trust struct {
	Hops   int
	Ranges []netip.Prefix
}

// Allows reports whether an address is in one of the trusted ranges. It is true for every address if Ranges is empty.
func (t Trust) Allows(a netip.Addr) bool {
	return len(t.Ranges) == 0 || slices.ContainsFunc(t.Ranges, func(p netip.Prefix) bool { return p.Contains(a) })
}

// Origin describes who sent a request, and to which scheme and host.
type Origin struct {
	// Address is the IP address of the client, and Scheme is http or https.
	Address, Scheme string
	// proxied is true if the connection's peer is a trusted proxy.
	proxied bool
	// forwarded holds the values to send as X-Forwarded-For, X-Forwarded-Host and X-Forwarded-Proto.
	forwarded [3]string
}

var forwardedHeaders = [3]string{"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto"}

// Origin determines the origin of a request that arrived on a connection from peer. peerText is the peer's address as a
// string.
func (t Trust) Origin(r *http.Request, peer netip.Addr, peerText string) Origin {
	o := Origin{Address: peerText, Scheme: "http", proxied: (t.Hops > 0 || len(t.Ranges) > 0) && t.Allows(peer)}
	if r.TLS != nil {
		o.Scheme = "https"
	}
	hops, host, proto := peerText, r.Host, o.Scheme
	if o.proxied {
		if trusted := t.trustedHops(r.Header["X-Forwarded-For"]); len(trusted) > 0 {
			o.Address, hops = trusted[0], strings.Join(append(trusted, hops), ", ")
		}
		if values := r.Header["X-Forwarded-Host"]; values != nil {
			host = strings.Join(values, ", ")
		}
		if values := r.Header["X-Forwarded-Proto"]; values != nil {
			proto = strings.Join(values, ", ")
		}
		if first, _, _ := strings.Cut(strings.ToLower(proto), ","); first == "http" || first == "https" {
			o.Scheme = first
		}
	}
	o.forwarded = [3]string{hops, host, proto}
	return o
}

// trustedHops returns the addresses at the end of X-Forwarded-For that trusted proxies added. The first address is the
// client's.
func (t Trust) trustedHops(header []string) (addresses []string) {
	for _, hop := range slices.Backward(strings.Split(strings.Join(header, ","), ",")) {
		a := parseHop(strings.TrimSpace(hop))
		if !a.IsValid() {
			break
		}
		addresses = append(addresses, a.String())
		if len(addresses) == t.Hops || t.Hops == 0 && !t.Allows(a) {
			break
		}
	}
	slices.Reverse(addresses)
	return addresses
}

// parseHop parses an address from X-Forwarded-For. It accepts a port, which some load balancers append.
func parseHop(hop string) netip.Addr {
	a, err := netip.ParseAddr(hop)
	if err != nil {
		withPort, _ := netip.ParseAddrPort(hop) // On error, the address is invalid, which the caller checks.
		a = withPort.Addr()
	}
	return a.Unmap().WithZone("")
}

// SetForwardedHeaders sets the X-Forwarded headers that describe the client, and removes the forwarding headers that
// the client could have forged.
func (o *Origin) SetForwardedHeaders(h http.Header) {
	for name := range h {
		if name == "Forwarded" || !o.proxied && (strings.HasPrefix(name, "X-Forwarded-") || name == "X-Real-Ip") {
			delete(h, name)
		}
	}
	for i, name := range forwardedHeaders {
		h[name] = o.forwarded[i : i+1 : i+1]
	}
}
