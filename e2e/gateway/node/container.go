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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/e2e/internal/registry"
)

const (
	// minGracePeriod is what the kubelet leaves between SIGTERM and SIGKILL when preStop has used up the grace period.
	minGracePeriod = 2 * time.Second
	restartDelay   = time.Second
	// backOff replaces restartDelay when a container fails again without having been ready.
	backOff = 10 * time.Second
)

// container runs the first container of a Pod as the kubelet does.
type container struct {
	*pods
	pod    *corev1.Pod
	image  image
	output *containerLog

	// deleted is done when the Pod terminates, expired when its grace period is over, and killed when the process must
	// end at once. Each implies those before it.
	deleted, expired, killed  context.Context
	markDeleted, expire, kill context.CancelFunc
	// ended is closed when the container will not run again, and the Pod's address is free.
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
	output, err := openContainerLog(p.options.StateDir, pod)
	if err != nil {
		return nil, err
	}
	c := &container{pods: p, pod: pod, image: image, output: output, ended: make(chan struct{})}
	c.imageName.Store(&pod.Spec.Containers[0].Image)
	if len(pod.Status.ContainerStatuses) > 0 {
		c.status = pod.Status.ContainerStatuses[0]
	}
	c.killed, c.kill = context.WithCancel(p.ctx)
	c.expired, c.expire = context.WithCancel(c.killed)
	c.deleted, c.markDeleted = context.WithCancel(c.expired)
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

// run starts the process again and again until the Pod is deleted, and then removes the Pod object.
func (c *container) run() {
	defer close(c.ended)
	c.logError(c.pod, c.claim(c.pod))
	for c.deleted.Err() == nil {
		delay := restartDelay
		if name := *c.imageName.Load(); !registry.Has(name) {
			c.reportWaiting("ImagePullBackOff", fmt.Sprintf("Back-off pulling image %q", name))
		} else if p, err := c.start(); err != nil {
			c.logError(c.pod, err)
		} else {
			wasReady := c.supervise(p)
			if crashLoop := !wasReady && c.status.RestartCount > 0 && c.deleted.Err() == nil; crashLoop {
				delay = backOff
				c.reportWaiting("CrashLoopBackOff",
					fmt.Sprintf("back-off %s restarting failed container=%s pod=%s_%s(%s)", backOff, c.status.Name, c.pod.Name, c.pod.Namespace, c.pod.UID))
			}
		}
		sleep(c.deleted, delay)
	}
	c.logError(c.pod, errors.Join(c.removeSandbox(), c.output.file.Close()))
	if c.killed.Err() == nil {
		c.release(c.pod)
	}
}

func (c *container) start() (*process, error) {
	// Only this goroutine uses the Pod before the first start.
	if c.running.Load() == nil {
		pod, err := withLiteralVariables(c.killed, c.k8s, c.pod)
		if err != nil {
			return nil, err
		}
		c.pod = pod
	}
	return c.image(c)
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
	if c.awaitStartup(p) {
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
	c.report(corev1.ContainerState{Terminated: end}, false, false)
	if c.deleted.Err() == nil {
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
