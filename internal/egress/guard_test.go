package egress

import (
	"errors"
	"net"
	"slices"
	"strings"
	"testing"
)

// The Guard is called as a function: no connection is opened.
func TestGuard(t *testing.T) {
	all, some := Guard{Private: prefixes("0.0.0.0/0", "::/0")}, Guard{Private: prefixes("10.1.0.0/16", "fd01::/16")}
	cluster := Guard{Cluster: ParseRanges("34.118.224.0/20, 2600:1::/56 1.2.3.5"), Private: prefixes("34.118.224.9/32")}
	own := []net.Addr{&net.IPNet{IP: net.ParseIP("10.1.0.7")}, &net.IPNet{IP: net.ParseIP("2600::7")}}
	for _, c := range []struct {
		guard         Guard
		hosts, reason string
	}{
		{Guard{}, "1.2.3.4 172.32.0.1 2600::1 ::ffff:1.2.3.4 64:ff9b::1.2.3.4", ""},
		{Guard{}, "10.1.0.1 172.16.0.1 192.168.0.1 100.64.0.1 240.0.0.1 fd01::1 fec0::1%eth0 ::ffff:10.1.0.1 64:ff9b::10.1.0.1", "allowedPrivateRanges"},
		{some, "10.1.0.1 fd01::1 ::ffff:10.1.0.1 1.2.3.4", ""},
		{some, "10.2.0.1 fd02::1", "allowedPrivateRanges"},
		{cluster, "34.118.224.1 ::ffff:34.118.239.255 64:ff9b::34.118.224.1 2600:1::7 1.2.3.5", "belongs to the cluster"},
		{cluster, "34.118.240.0 34.118.224.9 2600:2::7 1.2.3.4", ""},
		{all, "127.0.0.1 127.9.9.9 ::1 ::ffff:127.0.0.1 64:ff9b::127.0.0.1", "loopback"},
		{all, "169.254.169.254 fe80::1%eth0 ::ffff:169.254.0.1", "link-local"},
		{all, "fd00:ec2::254 fd00:ec2::23%eth0 100.100.100.200 168.63.129.16", "metadata"},
		{all, "0.0.0.0 0.1.2.3 :: ::127.0.0.1 2002:7f00:1:: 224.0.0.1 255.255.255.255", "reserved"},
		{all, "10.1.0.7 ::ffff:10.1.0.7 2600::7", "this Pod"},
		{all, "localhost", "not allowed"},
	} {
		for host := range strings.FieldsSeq(c.hosts) {
			err := c.guard.control(net.JoinHostPort(host, "443"), own)
			if (err == nil) != (c.reason == "") || err != nil && (!errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), c.reason)) {
				t.Errorf("%s with %v: got %v, want the reason %q", host, c.guard.Private, err, c.reason)
			}
		}
	}
}

func TestPublicKeepsTheFewestRanges(t *testing.T) {
	got := Public(ParseRanges("34.118.224.0 2600::7 34.118.230.1/20 10.1.0.0/16 None node-1 fd00::/108 100.0.0.0/8 ::ffff:1.2.3.4 1.2.3.4 2600::/64"))
	if want := prefixes("1.2.3.4/32", "34.118.224.0/20", "100.0.0.0/8", "2600::/64"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
