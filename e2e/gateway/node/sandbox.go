package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// staticProgram runs a program of Options.Programs as the Pod's user, in a root directory that has only the program and
// the volumes.
func staticProgram(name string) image {
	return func(c *container) (*process, error) {
		if err := c.prepareRoot(); err != nil {
			return nil, err
		}
		if err := c.addProgram(name); err != nil {
			return nil, err
		}
		return c.exec(nil, slices.Concat([]string{"chroot"}, c.chrootArguments(), commandOf(c.pod, "/"+name)))
	}
}

func (c *container) chrootArguments() []string {
	u := userOf(c.pod)
	return []string{fmt.Sprintf("--userspec=%d:%d", u.id, u.group), "--groups=" + strings.Join(u.otherGroups, ","), c.root()}
}

// environment returns the variables of the container. imageEnv are defaults.
func (c *container) environment(imageEnv []string) []string {
	env := append([]string{"PATH=/usr/sbin:/usr/bin:/sbin:/bin", cluster.MarkerVariable + "=" + c.options.StateDir}, imageEnv...)
	for name, value := range environmentOf(c.pod) {
		env = append(env, name+"="+value)
	}
	return env
}

// exec starts a command with the network address, the host name and the environment of the Pod.
func (c *container) exec(imageEnv, command []string) (*process, error) {
	return c.execWith(syscall.SysProcAttr{}, imageEnv, command)
}

func (c *container) execWith(attributes syscall.SysProcAttr, imageEnv, command []string) (*process, error) {
	// The leader of an election is known by its host name.
	command = slices.Concat([]string{
		"unshare", "--uts", "sh", "-c", `printf %s "$0" >/proc/sys/kernel/hostname && exec "$@"`, c.pod.Name, "env", "-i",
	}, c.environment(imageEnv), command)
	if !c.hasMachineNetwork() {
		if err := c.addNetwork(); err != nil {
			return nil, err
		}
		command = append([]string{"ip", "netns", "exec", c.namespace}, command...)
	}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = batched{c.output}, batched{c.output}
	// In a separate session, the program does not receive Ctrl-C from the terminal.
	attributes.Setsid = true
	cmd.SysProcAttr = &attributes
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := newProcess(func(s syscall.Signal) { _ = cmd.Process.Signal(s) }, func() int {
		_ = cmd.Wait() // The state has the same information.
		if s := cmd.ProcessState.Sys().(syscall.WaitStatus); s.Signaled() {
			return 128 + int(s.Signal())
		}
		return cmd.ProcessState.ExitCode()
	})
	p.pid = cmd.Process.Pid
	return p, nil
}

// addNetwork creates the Pod's network namespace, unless an earlier process has used it.
func (c *container) addNetwork() error {
	if c.namespace != "" {
		return nil
	}
	address, err := netip.ParseAddr(c.pod.Status.PodIP)
	if err != nil {
		return fmt.Errorf("parse the Pod's address: %w", err)
	}
	// An interrupted command would leave a part of the namespace behind.
	if c.namespace, err = c.network.addPodNamespace(context.Background(), address); err != nil {
		return err
	}
	return c.setSysctls()
}

func (c *container) setSysctls() error {
	if c.pod.Spec.SecurityContext == nil {
		return nil
	}
	for _, s := range c.pod.Spec.SecurityContext.Sysctls {
		file := "/proc/sys/" + strings.ReplaceAll(s.Name, ".", "/")
		if _, err := ip(context.Background(), "", "netns", "exec", c.namespace, "sh", "-c", `printf %s "$1" >"$2"`, "sh", s.Value, file); err != nil {
			return fmt.Errorf("set %s: %w", s.Name, err)
		}
	}
	return nil
}

func (c *container) root() string { return filepath.Join(c.podDir(), c.pod.Spec.Containers[0].Name) }

// podDir has the root directories of the Pod's containers, and its emptyDirs.
func (c *container) podDir() string {
	return filepath.Join(c.options.StateDir, "pods", string(c.pod.UID))
}

// path returns the place of a file of the container on this machine.
func (c *container) path(name string) string { return filepath.Join(c.root(), path.Join("/", name)) }

// prepareRoot makes the root directory with the volumes.
func (c *container) prepareRoot() (err error) {
	if err := os.MkdirAll(c.path("etc"), 0o755); err != nil { //nolint:gosec // The container runs as another user.
		return err
	}
	if err := writeVolumes(c.killed, c.k8s, c.pod, c.root(), userOf(c.pod).id); err != nil {
		return err
	}
	if c.stopRenewals == nil { // Tokens outlast the restarts of the container.
		pod := c.pod
		c.stopRenewals, err = mountTokens(c.killed, c.k8s.CoreV1().ServiceAccounts(pod.Namespace), pod, c.root(), func(err error) { c.logError(pod, err) })
	}
	return err
}

// addProgram adds a program of Options.Programs to the root directory, and the names of the cluster. With an image tag such
// as release-1fbed3a, it is in the folder of that name.
func (c *container) addProgram(program string) error {
	programs := c.options.Programs
	if _, tag := splitImage(c.pod); strings.HasPrefix(tag, "release-") {
		programs = filepath.Join(programs, tag)
	}
	for from, to := range map[string]string{
		filepath.Join(programs, program):             program,
		filepath.Join(c.options.StateDir, hostsFile): "etc/hosts",
	} {
		if err := os.Link(from, c.path(to)); err != nil && !errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("add %s to the container: %w; build it with `make build`", path.Base(to), err)
		}
	}
	return nil
}

// removeSandbox removes what outlasts the restarts of the container.
func (c *container) removeSandbox() error {
	if c.stopRenewals != nil {
		c.stopRenewals()
	}
	err := os.RemoveAll(c.root())
	if c.namespace != "" {
		err = errors.Join(err, c.network.removePodNamespace(context.Background(), c.namespace, c.pod.Status.PodIP))
	}
	return err
}
