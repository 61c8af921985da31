package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
)

// repositoryInPod is the place where the root directory of an engine has a part of the repository.
const repositoryInPod = "/opt/gangway"

// streamerInPod has the packages with which an engine reads a bucket.
const streamerInPod = "/opt/streamer"

// mountAndEnter is a script. Its arguments are the root directory and its options; a source, a target and options for each
// mount; "--"; and the arguments of chroot.
const mountAndEnter = `root=$1 options=$2; shift 2
mount --bind "$root" "$root"
while [ "$1" != -- ]; do mount --bind -o "X-mount.mkdir,$3" "$1" "$root$2"; shift 3; done; shift
mount -t proc -o X-mount.mkdir proc "$root/proc"
mount -o "remount,bind,$options" "$root"
exec chroot "$@"`

// realEngineOf returns the engine of a Pod's image if the Pod's model is on this machine: it names a random model, it has
// a hostPath, Gangway has downloaded its weights, or it has vLLM's image for the CPU. Otherwise it returns nil. The samples have
// the same images, but their models need GPUs.
func realEngineOf(pod *corev1.Pod) *realengine.Engine {
	namesRandomModel := strings.Contains(strings.Join(commandOf(pod), " "), realengine.RandomModel)
	hasHostPath := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.HostPath != nil })
	isForCPU := strings.Contains(pod.Spec.Containers[0].Image, "-cpu:")
	if !namesRandomModel && !hasHostPath && !hasWeights(pod) && !isForCPU {
		return nil
	}
	return realengine.OfImage(pod.Spec.Containers[0].Image)
}

func realEngine(engine *realengine.Engine) image {
	return func(c *container) (*process, error) { return c.startIn(engine) }
}

// startIn runs the container's command, or else the entrypoint of the engine's image, as process 1 in a root directory of its
// own. So its child processes end with it, as in a container.
func (c *container) startIn(engine *realengine.Engine) (*process, error) {
	if userOf(c.pod).isAssigned {
		return nil, errRunsAsRoot
	}
	if err := c.prepareRoot(); err != nil {
		return nil, err
	}
	system, err := c.systemMounts()
	if err != nil {
		return nil, fmt.Errorf("prepare the root directory: %w", err)
	}
	installation, mountImage, err := c.engineMounts(engine)
	if err != nil {
		return nil, err
	}
	volumes, err := c.volumeMounts()
	if err != nil {
		return nil, err
	}
	env := append([]string{"HOME=/root", "GLOO_SOCKET_IFNAME=eth0"}, engine.Env...)
	if slices.ContainsFunc(commandOf(c.pod), func(word string) bool { return strings.HasPrefix(word, "s3://") }) {
		// Without `make need-bucket`, the engine says that it lacks the streamer.
		if streamer, err := filepath.EvalSymlinks(filepath.Join(c.options.Programs, "bucket/streamer")); err == nil {
			installation, env = append(installation, mount{streamer, streamerInPod, false}), append(env, "PYTHONPATH="+streamerInPod)
		}
	}
	if c.hasMachineNetwork() {
		networkEnv, err := c.copyNetworkSettings()
		if err != nil {
			return nil, fmt.Errorf("copy the network settings of this machine: %w", err)
		}
		env = append(env, networkEnv...)
	}
	security := ptr.Deref(c.pod.Spec.Containers[0].SecurityContext, corev1.SecurityContext{})
	command := []string{"unshare", "--mount", "sh", "-ec", mountAndEnter, "sh", c.root(), mountOption(ptr.Deref(security.ReadOnlyRootFilesystem, false))}
	for _, m := range slices.Concat(system, installation, volumes) {
		command = append(command, m.from, m.to, mountOption(m.readOnly))
	}
	run := filepath.Join(repositoryInPod, "e2e", engine.Name, "run.sh")
	command = slices.Concat(mountImage, command, []string{"--"}, c.chrootArguments(), []string{"env", "--chdir=" + cmp.Or(c.pod.Spec.Containers[0].WorkingDir, "/"), run}, commandOf(c.pod, engine.Entrypoint...))
	p, err := c.execWith(asProcessOne(), env, command)
	if err != nil {
		return nil, err
	}
	p.run = func(ctx context.Context, command []string) error {
		enter := []string{"--target", strconv.Itoa(p.pid), "--mount", "--uts", "--net", "--pid", "--root", "--wd", run}
		cmd := exec.CommandContext(ctx, "nsenter", append(enter, command...)...)
		cmd.Env = c.environment(env)
		return cmd.Run()
	}
	return p, nil
}

// systemMounts prepares the files that an image and the kubelet would provide, and returns those that come from this machine.
func (c *container) systemMounts() ([]mount, error) {
	var mounts []mount
	var errs []error
	for _, name := range []string{
		"/bin", "/lib", "/lib64", "/sbin", "/sys", "/usr", "/etc/alternatives", "/etc/group", "/etc/ld.so.cache", "/etc/passwd",
	} {
		info, err := os.Stat(name)
		if err != nil {
			continue
		}
		if !info.IsDir() {
			errs = append(errs, c.writeFile(name, ""))
		}
		mounts = append(mounts, mount{name, name, true})
	}
	for _, dir := range []string{"/tmp", "/dev/shm"} {
		dir = c.path(dir)
		errs = append(errs, os.MkdirAll(dir, 0o755), syscall.Chmod(dir, 0o1777)) //nolint:gosec // The container can have any user.
	}
	// The container must not add files to the machine's /dev.
	for _, device := range []string{"/dev/null", "/dev/random", "/dev/urandom", "/dev/zero"} {
		errs = append(errs, c.writeFile(device, ""))
		mounts = append(mounts, mount{device, device, false})
	}
	// These stay writable in a read-only root directory.
	for _, name := range []string{"/dev/shm", c.pod.Spec.Containers[0].TerminationMessagePath} {
		mounts = append(mounts, mount{c.path(name), name, false})
	}
	// Bash reads from /dev/fd in a process substitution.
	if err := os.Symlink("/proc/self/fd", c.path("/dev/fd")); !errors.Is(err, os.ErrExist) {
		errs = append(errs, err)
	}
	return mounts, errors.Join(append(errs,
		c.writeFile(c.pod.Spec.Containers[0].TerminationMessagePath, ""),
		c.writeFile("/etc/hosts", fmt.Sprintf("127.0.0.1 localhost\n%s %s\n", c.pod.Status.PodIP, c.pod.Name)),
		c.writeFile("/etc/nsswitch.conf", "hosts: files dns\n"),
		c.writeFile("/etc/resolv.conf", resolvConf(c.pod.Namespace, c.network.MachineIP)),
	)...)
}

// engineMounts returns the mounts for an engine's installation, scripts and models. It also returns imageLayer's mount command.
func (c *container) engineMounts(engine *realengine.Engine) (mounts []mount, mountImage []string, err error) {
	installation, err := engine.Installation(c.options.Programs)
	if err != nil {
		return nil, nil, err
	}
	if installation, mountImage, err = c.imageLayer(installation); err != nil {
		return nil, nil, fmt.Errorf("prepare the container's layer: %w", err)
	}
	repository, err := cluster.RepositoryRoot()
	if err != nil {
		return nil, nil, err
	}
	mounts = []mount{
		{filepath.Join(repository, "e2e/python"), filepath.Join(repositoryInPod, "e2e/python"), true},
		{filepath.Join(repository, "e2e", engine.Name), filepath.Join(repositoryInPod, "e2e", engine.Name), true},
		{installation, filepath.Join(repositoryInPod, "bin", engine.Name), false}, // Python keeps its bytecode there.
	}
	// The real image has no models, so they must not be in the way of a volume.
	isAmongModels := func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.MountPath, realengine.Models+"/") }
	if !slices.ContainsFunc(c.pod.Spec.Containers[0].VolumeMounts, isAmongModels) {
		mounts = append(mounts, mount{filepath.Join(installation, "models"), realengine.Models, true})
	}
	return mounts, mountImage, nil
}

// writeFile creates or replaces a file of the container that every user can write.
func (c *container) writeFile(path, content string) error {
	path = c.path(path)
	//nolint:gosec // The container can have any user.
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o600), os.Chmod(path, 0o666))
}
