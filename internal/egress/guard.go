// Package egress protects against server-side request forgery. It decides which addresses Gangway may connect to when a
// URL comes from a user, and whether the connection goes through a company's HTTP proxy. Transport describes the rules.
package egress

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"syscall"
)

// ErrRefused is returned if a Guard does not allow connections to an address.
var ErrRefused = errors.New("the address is not allowed")

// Guard is an address filter that keeps a user-supplied URL from reaching destinations that only this process can
// access. The zero Guard allows only public addresses.
type Guard struct {
	// Private lists the ranges in which private addresses are allowed.
	Private []netip.Prefix
	// Cluster lists the address ranges of the cluster's Services, Pods and nodes. They are treated as private.
	Cluster []netip.Prefix
}

var (
	// metadata lists the addresses of the AWS, Google, Alibaba, Oracle and Azure metadata services that are not
	// link-local.
	metadata = prefixes("fd00:ec2::/32", "fd20:ce::254/128", "100.100.100.200/32", "192.0.0.192/32", "168.63.129.16/32")
	// reserved lists the "this network" range, and the IPv6 tunneling ranges that embed an IPv4 address.
	reserved = prefixes("0.0.0.0/8", "::/96", "::ffff:0:0:0/96", "2001::/32", "2002::/16")
	// private lists the ranges that are not routed on the Internet, which are more than netip's IsPrivate covers.
	private = prefixes("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7",
		"100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
		"240.0.0.0/4", "64:ff9b:1::/48", "2001:db8::/32", "fec0::/10")
	nat64 = netip.MustParsePrefix("64:ff9b::/96")
)

// Forbidden returns the reason why an address is rejected regardless of a Guard's settings, such as "a loopback
// address". It returns "" for any other address.
func Forbidden(a netip.Addr) string {
	switch a = canonical(a); {
	case a.IsLoopback():
		return "a loopback address"
	case a.IsLinkLocalUnicast():
		return "a link-local address"
	case contains(metadata, a):
		return "a cloud metadata service address"
	case !a.IsGlobalUnicast(), contains(reserved, a):
		return "a reserved address"
	}
	return ""
}

// Check returns an error that wraps ErrRefused and gives the reason if an address is not allowed.
func (g Guard) Check(a netip.Addr) error {
	a = canonical(a)
	if kind := Forbidden(a); kind != "" {
		return fmt.Errorf("%w: %s is %s; use another host", ErrRefused, a, kind)
	}
	switch {
	case contains(g.Private, a):
	case contains(private, a):
		return fmt.Errorf("%w: %s is private; add it to the allowedPrivateRanges parameter", ErrRefused, a)
	case contains(g.Cluster, a):
		return fmt.Errorf("%w: %s belongs to the cluster; use its Service as a backend, or add it to the allowedPrivateRanges parameter", ErrRefused, a)
	}
	return nil
}

// Control implements net.Dialer.Control, and rejects the addresses that Check rejects and the addresses of this host.
// The dialer calls it for each address after name resolution, so DNS cannot return one address for the check and
// another for the connection.
func (g Guard) Control(_, address string, _ syscall.RawConn) error {
	own, err := net.InterfaceAddrs()
	if err != nil {
		return fmt.Errorf("list the addresses of this host: %w", err)
	}
	return g.control(address, own)
}

func (g Guard) control(address string, own []net.Addr) error {
	target, err := netip.ParseAddrPort(address)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrRefused, err)
	}
	a := canonical(target.Addr())
	for _, o := range own {
		if network, ok := o.(*net.IPNet); ok && !a.IsLoopback() && network.IP.Equal(a.AsSlice()) {
			return fmt.Errorf("%w: %s is the address of this Pod; use another host", ErrRefused, a)
		}
	}
	return g.Check(a)
}

// canonical returns the address that a connection to a ultimately reaches. It removes the IPv6 zone, and unwraps
// IPv4-mapped and NAT64 addresses.
func canonical(a netip.Addr) netip.Addr {
	if a = a.WithZone("").Unmap(); nat64.Contains(a) {
		return netip.AddrFrom4([4]byte(a.AsSlice()[12:]))
	}
	return a
}

func contains(ranges []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(ranges, func(p netip.Prefix) bool { return p.Contains(a) })
}

func prefixes(texts ...string) []netip.Prefix {
	all := make([]netip.Prefix, len(texts))
	for i, text := range texts {
		all[i] = netip.MustParsePrefix(text)
	}
	return all
}
