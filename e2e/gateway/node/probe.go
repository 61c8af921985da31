package node

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	healthv1 "google.golang.org/grpc/health/grpc_health_v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// startPeriod replaces the period of a probe until it passes, so that tests do not wait for it.
const startPeriod = 200 * time.Millisecond

// KubeletProbesAnnotation on a Pod disables startPeriod, so that the Pod's probes follow the timing of pkg/kubelet/prober:
//   - The startup probe runs at multiples of its period from the time when the kubelet admitted the Pod.
//   - The readiness probe runs as soon as the startup probe has passed, and then once per period.
const KubeletProbesAnnotation = "test.gangway.dev/kubelet-probes"

var probeTransport = &http.Transport{DisableKeepAlives: true}

// awaitStartup reports whether the startup probe has passed. If it fails for too long, the process is stopped.
func (c *container) awaitStartup(p *process) bool {
	probe := c.pod.Spec.Containers[0].StartupProbe
	if probe == nil {
		return true
	}
	ctx, cancel := context.WithTimeout(p.exited, seconds(probe.InitialDelaySeconds)+seconds(probe.PeriodSeconds)*time.Duration(probe.FailureThreshold))
	defer cancel()
	pause := func() time.Duration { return c.untilNextProbe(probe, c.admitted) }
	isDue := sleep(ctx, seconds(probe.InitialDelaySeconds)) && (!c.hasKubeletProbes() || sleep(ctx, pause()))
	if isDue && awaitPass(ctx, pause, func() bool { return c.passes(ctx, p, probe) }) {
		return true
	}
	c.stopUnhealthy(p, "startup", probe)
	return false
}

// watchLiveness stops a process when its liveness probe fails.
func (c *container) watchLiveness(p *process, started time.Time) {
	probe := c.pod.Spec.Containers[0].LivenessProbe
	if probe == nil || !sleep(p.exited, seconds(probe.InitialDelaySeconds)-time.Since(started)) {
		return
	}
	if awaitFailure(p.exited, probe, func() bool { return c.passes(p.exited, p, probe) }) {
		c.stopUnhealthy(p, "liveness", probe)
	}
}

// watchReadiness calls changed whenever a process becomes ready or unready, until it exits.
func (c *container) watchReadiness(p *process, started time.Time, changed func(ready bool)) {
	probe := c.pod.Spec.Containers[0].ReadinessProbe
	if probe == nil {
		changed(true)
		return
	}
	passes := func() bool { return !p.failProbes.Load() && c.passes(p.exited, p, probe) }
	sleep(p.exited, seconds(probe.InitialDelaySeconds)-time.Since(started))
	first := time.Now()
	for awaitPass(p.exited, func() time.Duration { return c.untilNextProbe(probe, first) }, passes) {
		changed(true)
		if awaitFailure(p.exited, probe, passes) {
			changed(false)
		}
	}
}

// stopUnhealthy stops a process whose probe has failed, unless it has exited or its Pod terminates.
func (c *container) stopUnhealthy(p *process, kind string, probe *corev1.Probe) {
	if p.exited.Err() != nil || c.deleted.Err() != nil {
		return
	}
	c.logError(c.pod, fmt.Errorf("the %s probe has failed", kind))
	grace := cmp.Or(probe.TerminationGracePeriodSeconds, c.pod.Spec.TerminationGracePeriodSeconds)
	expired, cancel := context.WithTimeout(p.exited, seconds(*grace))
	defer cancel()
	c.stop(expired, p)
}

func (c *container) hasKubeletProbes() bool { return c.pod.Annotations[KubeletProbesAnnotation] != "" }

// untilNextProbe returns how long to wait after a failed probe. began is the start of the probe's schedule.
func (c *container) untilNextProbe(probe *corev1.Probe, began time.Time) time.Duration {
	if !c.hasKubeletProbes() {
		return startPeriod
	}
	period := seconds(probe.PeriodSeconds)
	return period - time.Since(began)%period
}

// awaitPass returns false if ctx is done first.
func awaitPass(ctx context.Context, pause func() time.Duration, passes func() bool) bool {
	for ctx.Err() == nil {
		if passes() {
			return true
		}
		sleep(ctx, pause())
	}
	return false
}

// awaitFailure waits for as many failures in a row as the probe tolerates. It returns false if ctx is done first.
func awaitFailure(ctx context.Context, probe *corev1.Probe, passes func() bool) bool {
	for failures := int32(0); failures < probe.FailureThreshold && sleep(ctx, seconds(probe.PeriodSeconds)); {
		if failures++; passes() {
			failures = 0
		}
	}
	return ctx.Err() == nil
}

// passes runs a probe once. Those that cannot run here pass: over HTTPS, and commands in a container without programs.
func (c *container) passes(ctx context.Context, p *process, probe *corev1.Probe) bool {
	ctx, cancel := context.WithTimeout(ctx, seconds(probe.TimeoutSeconds))
	defer cancel()
	switch {
	case probe.GRPC != nil:
		return c.serves(ctx, probe.GRPC)
	case probe.HTTPGet != nil && probe.HTTPGet.Scheme == corev1.URISchemeHTTP:
		return c.answers(ctx, probe.HTTPGet)
	case probe.TCPSocket != nil:
		conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", c.address(probe.TCPSocket.Port))
		return err == nil && conn.Close() == nil
	case probe.Exec != nil && p.run != nil:
		return p.run(ctx, probe.Exec.Command) == nil
	}
	return true
}

// address returns the address of a port of the container, which is a number or a name.
func (c *container) address(port intstr.IntOrString) string {
	for _, p := range c.pod.Spec.Containers[0].Ports {
		if p.Name == port.String() {
			port = intstr.FromInt32(p.ContainerPort)
		}
	}
	return net.JoinHostPort(c.pod.Status.PodIP, port.String())
}

func (c *container) answers(ctx context.Context, probe *corev1.HTTPGetAction) bool {
	url := "http://" + c.address(probe.Port) + "/" + strings.TrimPrefix(probe.Path, "/")
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return false
	}
	for _, h := range probe.HTTPHeaders {
		request.Header.Add(h.Name, h.Value)
	}
	response, err := probeTransport.RoundTrip(request)
	if err != nil {
		return false
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	return response.StatusCode < http.StatusBadRequest
}

func (c *container) serves(ctx context.Context, probe *corev1.GRPCAction) bool {
	conn, err := grpc.NewClient(c.address(intstr.FromInt32(probe.Port)), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy())
	if err != nil {
		return false
	}
	defer conn.Close()
	answer, err := healthv1.NewHealthClient(conn).Check(ctx, &healthv1.HealthCheckRequest{Service: ptr.Deref(probe.Service, "")})
	return err == nil && answer.GetStatus() == healthv1.HealthCheckResponse_SERVING
}
