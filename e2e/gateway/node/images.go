package node

import (
	"context"
	"fmt"
	"path"
	"strings"
	"sync/atomic"
	"syscall"

	corev1 "k8s.io/api/core/v1"
)

// The images of the conformance suites of the Gateway API and the Inference Extension. Their programs have the same names.
const (
	echoBasic        = "registry.k8s.io/gateway-api/conformance/echo-basic"
	stagingEchoBasic = "gcr.io/k8s-staging-gateway-api/echo-basic"
	endpointPicker   = "registry.k8s.io/gateway-api-inference-extension/epp"
	lightPicker      = "registry.k8s.io/gateway-api-inference-extension/lwepp"
)

// image starts what stands for a container image on this machine.
type image func(*container) (*process, error)

// imageOf returns the image of a Pod's first container, or nil if it cannot run here.
func imageOf(pod *corev1.Pod) image {
	program := commandOf(pod, "")[0]
	switch repository, _ := splitImage(pod); {
	case lacksProgram(pod):
		return missingProgram
	case program == "/gangway-gateway", program == "/gangway-proxy":
		return staticProgram(program[1:])
	case repository == echoBasic, repository == stagingEchoBasic:
		return withSiblings(staticProgram("echo-basic"))
	case repository == endpointPicker, repository == lightPicker:
		return staticProgram(path.Base(repository))
	case isJob(pod):
		return jobImage(pod)
	case repository == llamaCpp:
		return llamaServer
	case realEngineOf(pod) != nil:
		return realEngine(realEngineOf(pod))
	case namesModel(pod):
		return modelServer
	}
	return nil
}

// DistrolessSuffix ends the tags of images that have no shell.
const DistrolessSuffix = "-distroless"

// lacksProgram reports whether the first container of a Pod starts a shell that its image does not have.
func lacksProgram(pod *corev1.Pod) bool {
	_, tag := splitImage(pod)
	program := path.Base(commandOf(pod, "")[0])
	return strings.HasSuffix(tag, DistrolessSuffix) && (program == "sh" || program == "bash")
}

// missingProgram stands for an image that lacks the command of its container.
func missingProgram(c *container) (*process, error) {
	p := exitedProcess(cannotStart)
	p.startError = fmt.Sprintf("exec: %q: executable file not found in $PATH", commandOf(c.pod)[0])
	return p, nil
}

// withSiblings also runs the other containers of a Pod that have the image of the first one, for as long as that runs.
func withSiblings(start image) image {
	return func(c *container) (*process, error) {
		first, err := start(c)
		if err != nil {
			return nil, err
		}
		for _, spec := range c.pod.Spec.Containers[1:] {
			if spec.Image != c.pod.Spec.Containers[0].Image {
				continue
			}
			sibling := &container{pods: c.pods, pod: withOnly(c.pod, spec), output: c.output, killed: c.killed, namespace: c.namespace}
			p, err := start(sibling)
			if err != nil {
				first.signal(syscall.SIGKILL)
				return nil, err
			}
			context.AfterFunc(first.exited, func() { p.signal(syscall.SIGKILL) })
		}
		return first, nil
	}
}

// withOnly returns a copy of a Pod whose first and only container is spec.
func withOnly(pod *corev1.Pod, spec corev1.Container) *corev1.Pod {
	pod = pod.DeepCopy()
	pod.Spec.Containers = []corev1.Container{spec}
	return pod
}

func splitImage(pod *corev1.Pod) (repository, tag string) {
	repository, tag, _ = strings.Cut(pod.Spec.Containers[0].Image, ":")
	return repository, tag
}

// process is one run of a container: a child process, or a server in this one.
type process struct {
	// pid is 0 for a server in this process.
	pid    int
	signal func(syscall.Signal)
	// run runs a command in the container. It is nil if the container has no other programs.
	run    func(context.Context, []string) error
	exited context.Context
	// exitCode is valid when exited is done.
	exitCode int
	// startError is set if the command could not be run at all.
	startError string
	failProbes atomic.Bool
}

// exitedProcess returns a process that exits at once.
func exitedProcess(code int) *process {
	return newProcess(func(syscall.Signal) {}, func() int { return code })
}

// newProcess returns a process that exits when wait returns its exit code.
func newProcess(signal func(syscall.Signal), wait func() int) *process {
	exited, exit := context.WithCancel(context.Background())
	p := &process{signal: signal, exited: exited}
	go func() {
		defer exit()
		p.exitCode = wait()
	}()
	return p
}
