package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/vllm"
)

// The root directory of vLLM has a part of the repository in this place.
const (
	repositoryInPod = "/opt/gangway"
	runInPod        = repositoryInPod + "/e2e/vllm/run.sh"
)

// mountAndEnter is a script. Its arguments are the root directory; a source, a target and options for each mount; "--";
// and the arguments of chroot.
const mountAndEnter = `root=$1; shift
while [ "$1" != -- ]; do mount --bind -o "X-mount.mkdir,$3" "$1" "$root$2"; shift 3; done; shift
mount -t proc -o X-mount.mkdir proc "$root/proc"
exec chroot "$@"`

// mount shows a path of this machine in a container.
type mount struct {
	from, to string
	readOnly bool
}

// realVLLM runs the Pod's command, or else the entrypoint of vLLM's image, as process 1 in a root directory of its own.
// So its child processes end with it, as in a container.
func realVLLM(c *container) (*process, error) {
	user, err := c.prepareRoot()
	if err != nil {
		return nil, err
	}
	mounts, err := c.vllmImage()
	if err != nil {
		return nil, err
	}
	volumes, err := hostVolumes(c.killed, c.k8s, c.pod)
	if err != nil {
		return nil, err
	}
	command := []string{"unshare", "--mount", "sh", "-ec", mountAndEnter, "sh", c.root()}
	for _, m := range slices.Concat(mounts, volumes) {
		command = append(command, m.from, m.to, map[bool]string{true: "ro", false: "rw"}[m.readOnly])
	}
	command = slices.Concat(command, []string{"--"}, c.chrootArguments(user), []string{runInPod},
		commandOf(c.pod, "python3", "-m", "vllm.entrypoints.openai.api_server"))
	env := []string{"HOME=/root"}
	p, err := c.execWith(asProcessOne(), env, command)
	if err != nil {
		return nil, err
	}
	p.run = func(ctx context.Context, command []string) error {
		enter := []string{"--target", strconv.Itoa(p.pid), "--mount", "--uts", "--net", "--pid", "--root", "--wd", runInPod}
		cmd := exec.CommandContext(ctx, "nsenter", append(enter, command...)...)
		cmd.Env = c.environment(env)
		return cmd.Run()
	}
	return p, nil
}

// vllmImage prepares the files that the image would have, and returns those that come from this machine.
func (c *container) vllmImage() ([]mount, error) {
	installation, err := vllm.Installation(c.options.Programs)
	if err != nil {
		return nil, err
	}
	repository, err := cluster.RepositoryRoot()
	if err != nil {
		return nil, err
	}
	var mounts []mount
	for _, dir := range []string{"/bin", "/etc", "/lib", "/lib64", "/sbin", "/sys", "/usr"} {
		if _, err := os.Stat(dir); err == nil {
			mounts = append(mounts, mount{dir, dir, true})
		}
	}
	for _, dir := range []string{"/tmp", "/dev/shm"} {
		dir = c.path(dir)
		err = errors.Join(err, os.MkdirAll(dir, 0o755), syscall.Chmod(dir, 0o1777)) //nolint:gosec // The container can have any user.
	}
	// The container must not add files to the machine's /dev.
	for _, device := range []string{"/dev/null", "/dev/random", "/dev/urandom", "/dev/zero"} {
		err = errors.Join(err, c.emptyFile(device))
		mounts = append(mounts, mount{device, device, false})
	}
	if err := errors.Join(err, c.emptyFile(c.pod.Spec.Containers[0].TerminationMessagePath)); err != nil {
		return nil, fmt.Errorf("prepare the root directory: %w", err)
	}
	return append(mounts,
		mount{filepath.Join(c.options.StateDir, hostsFile), "/etc/hosts", true},
		mount{filepath.Join(repository, "e2e/vllm"), repositoryInPod + "/e2e/vllm", true},
		mount{installation, repositoryInPod + "/bin/vllm", false}, // Python keeps its bytecode there.
		mount{filepath.Join(installation, "models"), vllm.Models, true},
	), nil
}

// emptyFile creates or empties a file of the container that every user can write.
func (c *container) emptyFile(path string) error {
	path = c.path(path)
	//nolint:gosec // The container can have any user.
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, nil, 0o600), os.Chmod(path, 0o666))
}
