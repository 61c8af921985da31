// Package egress decides which addresses Gangway connects to when a URL comes from a user, and whether through the HTTP proxy of
// a company. Transport has the rules.
package egress

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"syscall"
)

// ErrRefused says that a Guard does not allow an address.
var ErrRefused = errors.New("the address is not allowed")

// Guard keeps the author of a URL from what only this process can reach. The zero Guard allows public addresses.
type Guard struct {
	// Private are the ranges in which private addresses are allowed.
	Private []netip.Prefix
	// Cluster are the addresses of Services, Pods and nodes. They count as private.
	Cluster []netip.Prefix
}

var (
	// metadata has the services of AWS, Google, Alibaba, Oracle and Azure that are not link-local.
	metadata = prefixes("fd00:ec2::/32", "fd20:ce::254/128", "100.100.100.200/32", "192.0.0.192/32", "168.63.129.16/32")
	// reserved has "this network", and the tunnels that hide an IPv4 address.
	reserved = prefixes("0.0.0.0/8", "::/96", "::ffff:0:0:0/96", "2001::/32", "2002::/16")
	// private has all that is not routed in the Internet, which is more than netip calls so.
	private = prefixes("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7",
		"100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
		"240.0.0.0/4", "64:ff9b:1::/48", "2001:db8::/32", "fec0::/10")
	nat64 = netip.MustParsePrefix("64:ff9b::/96")
)

// Forbidden returns why no Guard allows an address, such as "a loopback address", or "".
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

// Check returns ErrRefused, with the reason, if an address is not allowed.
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

// Control is for net.Dialer, which calls it for each address after name resolution, so that DNS cannot give the Guard
// and the connection different answers. It also refuses the addresses of this host.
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

// canonical returns the address that a connection reaches in the end.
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
