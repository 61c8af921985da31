package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
)

// router returns the name of the namespace that connects the Pods with each other and with this machine. The machine itself
// may not forward packets, for example if it runs Docker. The device that leads to a namespace has the same name.
func (n *network) router() string { return n.Prefix + "router" }

func (n *network) addRouter(ctx context.Context) error {
	if err := addNamespace(ctx, "", n.MachineIP, n.router(), n.RouterIP); err != nil {
		return err
	}
	_, err := ip(ctx, "", "netns", "exec", n.router(), "sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward")
	return err
}

// addPodNamespace creates a network namespace that has a Pod's address, and returns its name. From there, all addresses
// of the cluster can be reached.
func (n *network) addPodNamespace(ctx context.Context, pod netip.Addr) (string, error) {
	name := fmt.Sprintf("%s%x", n.Prefix, pod.AsSlice()[2:])
	if err := addNamespace(ctx, n.router(), n.RouterIP, name, pod.String()); err != nil {
		return "", err
	}
	_, err := ip(ctx, "", "route", "replace", pod.String(), "via", n.RouterIP, "dev", n.router(), "table", "local")
	return name, err
}

// addNamespace creates a namespace whose default route leads to another one, or to this machine if parent is "".
func addNamespace(ctx context.Context, parent, parentIP, name, address string) error {
	if _, err := ip(ctx, "", "netns", "add", name); err != nil {
		return err
	}
	values := strings.NewReplacer("NAME", name, "PARENT", parentIP, "ADDRESS", address)
	args := []string{"-batch", "-"}
	if parent != "" {
		args = append([]string{"-n", parent}, args...)
	}
	if _, err := ip(ctx, values.Replace(`link add NAME type veth peer name eth0 netns NAME
addr add PARENT/32 dev NAME
link set NAME up
`), args...); err != nil {
		return err
	}
	if _, err := ip(ctx, values.Replace(`link set lo up
addr add ADDRESS/32 dev eth0
link set eth0 up
route add PARENT dev eth0
route add default via PARENT
`), "-n", name, "-batch", "-"); err != nil {
		return err
	}
	_, err := ip(ctx, values.Replace("route add ADDRESS dev NAME\n"), args...)
	return err
}

// removePodNamespace frees the address at once, not when the last connection of the namespace has ended.
func (n *network) removePodNamespace(ctx context.Context, name, address string) error {
	_, routeErr := ip(ctx, "", "route", "del", address, "table", "local")
	_, linkErr := ip(ctx, "", "-n", n.router(), "link", "del", name)
	return errors.Join(routeErr, linkErr, removeNamespace(ctx, name))
}

// removeNamespace also ends programs that remain in the namespace, because an interrupted command started them.
func removeNamespace(ctx context.Context, name string) error {
	pids, err := ip(ctx, "", "netns", "pids", name)
	if err != nil {
		return err
	}
	for pid := range strings.FieldsSeq(string(pids)) {
		if n, err := strconv.Atoi(pid); err == nil {
			_ = syscall.Kill(n, syscall.SIGKILL) // It may have exited.
		}
	}
	_, err = ip(ctx, "", "netns", "del", name)
	return err
}

func (n *network) removeNamespaces(ctx context.Context) error {
	devices, err := net.Interfaces()
	if err != nil {
		return err
	}
	// The routes to all Pods go with the devices, which the kernel would remove only later.
	for _, device := range devices {
		if device.Name == n.router() {
			if _, err := ip(ctx, "", "link", "del", device.Name); err != nil {
				return err
			}
		}
	}
	out, err := ip(ctx, "", "netns", "list")
	if err != nil {
		return err
	}
	var errs []error
	for line := range strings.Lines(string(out)) {
		if name := strings.Fields(line); len(name) > 0 && strings.HasPrefix(name[0], n.Prefix) {
			errs = append(errs, removeNamespace(ctx, name[0]))
		}
	}
	return errors.Join(errs...)
}
