package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync/atomic"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
)

const (
	// minGracePeriod is what the kubelet leaves between SIGTERM and SIGKILL when preStop has used up the grace period.
	minGracePeriod = 2 * time.Second
	restartDelay   = time.Second
	// backOff replaces restartDelay when a container fails again without having been ready.
	backOff = 10 * time.Second
)

// container runs the first container of a Pod, or one of its init containers, as the kubelet does.
type container struct {
	*pods
	// pod has this container as its first. For an init container, it is a copy from withOnly.
	pod    *corev1.Pod
	image  image
	output *containerLog
	// initContainers run before this container, in their order.
	initContainers []*container
	isInit         bool
	// admitted is when the node first saw the Pod.
	admitted time.Time

	// deleted is done when the Pod terminates, expired when its grace period is over, and killed when the process must
	// end at once. Each implies those before it.
	deleted, expired, killed  context.Context
	markDeleted, expire, kill context.CancelFunc
	// finished is done when the container will not run again. Its log remains until the Pod is deleted.
	finished context.Context
	finish   context.CancelFunc
	// ended is closed when the Pod is deleted, and its address is free.
	ended chan struct{}
	// running is nil before the first start.
	running atomic.Pointer[process]

	// imageName is the one that the Pod last had.
	imageName atomic.Pointer[string]

	// Only run uses these.
	namespace string
	status    corev1.ContainerStatus
	// stopRenewals is nil until the container has its tokens.
	stopRenewals func()
}

func (p *pods) newContainer(pod *corev1.Pod, image image) (*container, error) {
	output, err := openContainerLog(p.options.StateDir, logName(pod))
	if err != nil {
		return nil, err
	}
	c := &container{pods: p, pod: pod, image: image, output: output, admitted: time.Now(), ended: make(chan struct{})}
	c.imageName.Store(&pod.Spec.Containers[0].Image)
	if len(pod.Status.ContainerStatuses) > 0 {
		c.status = pod.Status.ContainerStatuses[0]
	}
	c.killed, c.kill = context.WithCancel(p.ctx)
	c.expired, c.expire = context.WithCancel(c.killed)
	c.deleted, c.markDeleted = context.WithCancel(c.expired)
	c.finished, c.finish = context.WithCancel(c.killed)
	if err := c.addInitContainers(); err != nil {
		return nil, err
	}
	return c, nil
}

// terminate begins the grace period. A later call can only shorten it.
func (c *container) terminate(grace time.Duration) {
	c.markDeleted()
	time.AfterFunc(grace, c.expire)
}

// changeImage stops the process, which then starts again as the same program, if the image can be pulled.
func (c *container) changeImage(pod *corev1.Pod) {
	c.imageName.Store(&pod.Spec.Containers[0].Image)
	if p := c.running.Load(); p != nil {
		go func() {
			expired, cancel := context.WithTimeout(c.expired, seconds(ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, 0)))
			defer cancel()
			c.stop(expired, p)
		}()
	}
}

// run runs the init containers and the container. When the Pod is deleted, it removes the Pod object.
func (c *container) run() {
	defer close(c.ended)
	c.logError(c.pod, c.claim(c.pod))
	if c.initialize() && !c.evictIfOverLimit() {
		c.runWithRestarts()
	}
	for _, each := range c.withInitContainers() {
		each.finish()
		c.logError(c.pod, each.output.file.Close())
	}
	c.logError(c.pod, os.RemoveAll(c.podDir()))
	<-c.deleted.Done()
	if c.killed.Err() == nil {
		c.release(c.pod)
	}
}

// runWithRestarts starts the process again and again, until the restart policy says no more or the Pod is deleted.
func (c *container) runWithRestarts() {
	for c.deleted.Err() == nil && c.finished.Err() == nil {
		sleep(c.deleted, c.runOnce())
	}
	c.logError(c.pod, c.removeSandbox())
}

// runOnce returns the time until the next attempt.
func (c *container) runOnce() time.Duration {
	if name := *c.imageName.Load(); !simulatedimages.Has(name) {
		c.reportWaiting("ImagePullBackOff", fmt.Sprintf("Back-off pulling image %q", name))
		return restartDelay
	}
	if err := c.configure(); err != nil {
		c.reportFailedStart("CreateContainerConfigError", err)
		return restartDelay
	}
	p, err := c.image(c)
	if err != nil {
		c.reportFailedStart(reasonOfFailedStart(err), err)
		return restartDelay
	}
	wasReady := c.supervise(p)
	switch {
	case c.finished.Err() != nil, c.deleted.Err() != nil:
		return 0
	case wasReady && !isJob(c.pod), c.status.RestartCount == 0:
		return restartDelay
	}
	c.reportWaiting("CrashLoopBackOff",
		fmt.Sprintf("back-off %s restarting failed container=%s pod=%s_%s(%s)", backOff, c.status.Name, c.pod.Name, c.pod.Namespace, c.pod.UID))
	return backOff
}

// reportFailedStart says nothing if the last attempt has failed in the same way.
func (c *container) reportFailedStart(reason string, err error) {
	if waiting := c.status.State.Waiting; waiting == nil || waiting.Message != err.Error() {
		c.logError(c.pod, err)
		c.reportWaiting(reason, err.Error())
	}
}

func reasonOfFailedStart(err error) string {
	switch {
	case apierrors.IsNotFound(err): // The kubelet waits for the Secret or ConfigMap of a volume.
		return "ContainerCreating"
	case errors.Is(err, errRunsAsRoot):
		return "CreateContainerConfigError"
	}
	return "CreateContainerError"
}

// configure reads the variables before the first start. Until then, only this goroutine uses the Pod.
func (c *container) configure() error {
	if c.running.Load() != nil {
		return nil
	}
	pod, err := withLiteralVariables(c.killed, c.k8s, c.pod)
	if err == nil {
		c.pod = pod
	}
	return err
}

// restartsAfter reports whether the restart policy starts the container again after an exit code.
func (c *container) restartsAfter(exitCode int) bool {
	if exitCode == 0 {
		return c.pod.Spec.RestartPolicy == corev1.RestartPolicyAlways && !c.isInit
	}
	return c.pod.Spec.RestartPolicy != corev1.RestartPolicyNever
}

// supervise reports the state of a process until it exits.
func (c *container) supervise(p *process) (wasReady bool) {
	restarted := c.running.Swap(p) != nil
	defer context.AfterFunc(c.deleted, func() { c.stop(c.expired, p) })()

	if c.status.State.Terminated != nil {
		restarted, c.status.LastTerminationState = true, c.status.State
	}
	if restarted {
		c.status.RestartCount++
	}
	spec, started := c.pod.Spec.Containers[0], metav1.Now()
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: started}}
	if spec.StartupProbe != nil {
		c.report(running, false, false)
	}
	if c.isInit {
		c.report(running, true, false)
	} else if c.awaitStartup(p) {
		c.report(running, true, false)
		go c.watchLiveness(p, started.Time)
		c.watchReadiness(p, started.Time, func(ready bool) {
			// The limit does not apply to the start, which would only make tests wait.
			if !wasReady {
				go p.limitCPU(spec.Resources.Limits.Cpu().AsApproximateFloat64())
			}
			wasReady = true
			c.report(running, true, ready)
		})
	}
	<-p.exited.Done()
	c.output.endRun()

	end := &corev1.ContainerStateTerminated{
		ExitCode: int32(p.exitCode), Reason: "Completed", Message: c.terminationMessage(p.exitCode), StartedAt: started, FinishedAt: metav1.Now(),
	}
	if p.exitCode != 0 {
		end.Reason = "Error"
	}
	if p.startError != "" {
		end.Reason, end.Message = "StartError", p.startError
	}
	if !c.restartsAfter(p.exitCode) {
		c.finish()
	}
	c.report(corev1.ContainerState{Terminated: end}, false, c.isInit && p.exitCode == 0)
	if c.deleted.Err() == nil && c.finished.Err() == nil {
		c.logError(c.pod, fmt.Errorf("the program has exited with code %d and is started again; its log is %s", p.exitCode, c.output.file.Name()))
	}
	return wasReady
}

func (c *container) reportWaiting(reason, message string) {
	if c.status.State.Terminated != nil {
		c.status.LastTerminationState = c.status.State
	}
	c.report(corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}, false, false)
}

// stop runs the preStop hook, sends SIGTERM, and sends SIGKILL when the grace period is over.
func (c *container) stop(expired context.Context, p *process) {
	if hooks := ptr.Deref(c.pod.Spec.Containers[0].Lifecycle, corev1.Lifecycle{}); hooks.PreStop != nil {
		c.runHook(expired, p, hooks.PreStop)
	}
	p.signal(syscall.SIGTERM)
	sleep(c.killed, minGracePeriod)
	<-expired.Done()
	p.signal(syscall.SIGKILL)
}

// runHook returns when a hook has ended or failed. A stand-in has no image, so it borrows the python3 of this machine, and
// has no other commands.
func (c *container) runHook(expired context.Context, p *process, hook *corev1.LifecycleHandler) {
	var err error
	switch {
	case hook.Sleep != nil:
		sleep(expired, seconds(hook.Sleep.Seconds))
	case hook.Exec == nil:
	case p.run != nil:
		err = p.run(expired, hook.Exec.Command)
	case hook.Exec.Command[0] == "python3":
		cmd := exec.CommandContext(expired, "python3", hook.Exec.Command[1:]...)
		cmd.Env = os.Environ()
		for name, value := range environmentOf(c.pod) {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
		err = cmd.Run()
	}
	if err != nil && expired.Err() == nil {
		c.logError(c.pod, fmt.Errorf("run the preStop hook: %w", err))
	}
}

// sleep reports whether d has passed before ctx was done.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

func seconds[T int32 | int64](n T) time.Duration { return time.Duration(n) * time.Second }
