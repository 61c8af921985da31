package node

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"strings"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// routeProtocol identifies Gangway's routes. ip-route(8) reserves such numbers for administrators.
const routeProtocol = "197"

// network adds the addresses of Pods and Services to this machine.
type network struct {
	cluster.Network
	lock net.Listener
}

// hostRoute is an item in the output of `ip -j route`.
type hostRoute struct {
	Type     string `json:"type"`
	Dst      string `json:"dst"`
	Dev      string `json:"dev"`
	Protocol string `json:"protocol"`
}

// openNetwork adds the routes, and removes what remains from an interrupted command.
func openNetwork(ctx context.Context, addresses cluster.Network) (*network, error) {
	// The kernel releases an abstract socket when the process exits.
	lockName := "@" + addresses.Prefix + "pod-addresses"
	lock, err := net.Listen("unix", lockName)
	if err != nil {
		return nil, fmt.Errorf("another command uses the Pod addresses on this machine; wait for it, run make demo-stop in its clone, "+
			"or find its process with `ss -xlp | grep %s`: %w", lockName, err)
	}
	n := &network{Network: addresses, lock: lock}
	if err := n.add(ctx); err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return n, nil
}

func (n *network) add(ctx context.Context) error {
	if err := n.removeNamespaces(ctx); err != nil {
		return err
	}
	out, err := ip(ctx, "", "-j", "-4", "route", "show", "table", "all")
	if err != nil {
		return err
	}
	var routes []hostRoute
	if err := json.Unmarshal(out, &routes); err != nil {
		return fmt.Errorf("read the routes of this machine: %w", err)
	}
	for _, cidr := range n.CIDRs() {
		exists, err := find(routes, cidr)
		if err != nil {
			return err
		}
		if !exists {
			if _, err := ip(ctx, "", append([]string{"route", "add"}, localRoute(cidr)...)...); err != nil {
				return err
			}
		}
	}
	return n.addRouter(ctx)
}

// find reports whether the route exists. It returns an error if another route overlaps the CIDR.
func find(routes []hostRoute, cidr netip.Prefix) (exists bool, err error) {
	for _, r := range routes {
		dst := r.Dst
		if !strings.Contains(dst, "/") {
			dst += "/32"
		}
		prefix, err := netip.ParsePrefix(dst)
		if err != nil || prefix.Bits() == 0 || !prefix.Overlaps(cidr) {
			continue // The default route, or a route that does not overlap.
		}
		if r.Type == "local" && r.Dev == "lo" && r.Protocol == routeProtocol && prefix == cidr {
			exists = true
			continue
		}
		return false, fmt.Errorf("this machine has a route to %s (device %s), which overlaps the addresses %s of the cluster; use another machine", r.Dst, r.Dev, cidr)
	}
	return exists, nil
}

func localRoute(cidr netip.Prefix) []string {
	return []string{"local", cidr.String(), "dev", "lo", "proto", routeProtocol}
}

// close removes the routes.
func (n *network) close() error {
	errs := []error{n.removeNamespaces(context.Background())}
	for _, cidr := range n.CIDRs() {
		_, err := ip(context.Background(), "", append([]string{"route", "del"}, localRoute(cidr)...)...)
		errs = append(errs, err)
	}
	return errors.Join(append(errs, n.lock.Close())...)
}

func ip(ctx context.Context, input string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "ip", args...)
	cmd.Stdin = strings.NewReader(input)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err == nil {
		return out, nil
	}
	message := strings.Join(strings.Fields(stderr.String()), " ")
	if strings.Contains(message, "Operation not permitted") {
		message += "; give this container the capabilities CAP_NET_ADMIN and CAP_SYS_ADMIN"
	}
	return nil, fmt.Errorf("ip %s: %w: %s", strings.Join(args, " "), err, message)
}
