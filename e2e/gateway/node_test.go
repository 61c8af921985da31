package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The other tests rely on package node to be as strict as a kubelet.
func TestNodeActsAsAKubelet(t *testing.T) {
	t.Parallel()
	type state struct {
		Phase              corev1.PodPhase
		Started, Ready     bool
		Restarts, ExitCode int32
	}
	for name, tc := range map[string]struct {
		delay     string
		wantReady bool
		wantEnd   state
	}{
		"a server that never loads":     {modelserver.EnvStartDelay, false, state{Phase: corev1.PodSucceeded, Restarts: 1}},
		"a server that ignores SIGTERM": {modelserver.EnvStopDelay, true, state{Phase: corev1.PodFailed, Restarts: 1, ExitCode: 137}},
	} {
		t.Run(name, func(t *testing.T) {
			c := vllm("llm")
			c.Env = []corev1.EnvVar{{Name: tc.delay, Value: "1h"}}
			// The grace period ends it.
			c.Lifecycle = &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 3600}}}
			p := &corev1.Pod{
				Namespace: corev1.NamespaceDefault, GenerateName: "llm-", Finalizers: []string{"test.gangway.dev/read-status"},
				Spec: corev1.PodSpec{Containers: []corev1.Container{c}, TerminationGracePeriodSeconds: new(int64(3600))},
			}
			wait := func(want state) {
				t.Helper()
				gangwaytesting.Eventually(t, "the status of the Pod", func(ctx context.Context) error {
					if err := k8s.Get(ctx, client.ObjectKeyFromObject(p), p); err != nil {
						return err
					}
					got := state{Phase: p.Status.Phase, Ready: isReady(*p)}
					for _, s := range p.Status.ContainerStatuses {
						got.Started, got.Restarts = *s.Started, s.RestartCount
						if s.State.Terminated != nil {
							got.ExitCode = s.State.Terminated.ExitCode
						}
					}
					return gangwaytesting.Equal(want, got)
				})
			}
			create(t, p)
			wait(state{Phase: corev1.PodRunning, Started: true, Ready: tc.wantReady})
			if err := nodes.Kill(p); err != nil {
				t.Fatal(err)
			}
			wait(state{Phase: corev1.PodRunning, Started: true, Ready: tc.wantReady, Restarts: 1})
			if err := k8s.Delete(t.Context(), p, client.GracePeriodSeconds(1)); err != nil {
				t.Fatal(err)
			}
			wait(tc.wantEnd)
			edit(t, p, func(p *corev1.Pod) { p.Finalizers = nil })
		})
	}
}

func TestNodeWaitsForImagesAndReadinessGates(t *testing.T) {
	t.Parallel()
	c := vllm("llm")
	image := c.Image
	c.Image = "registry.example.com/no-such:v1"
	p := &corev1.Pod{
		Namespace: corev1.NamespaceDefault, GenerateName: "llm-",
		Spec: corev1.PodSpec{Containers: []corev1.Container{c}, ReadinessGates: []corev1.PodReadinessGate{{ConditionType: "example.com/gate"}}},
	}
	wait := func(want string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the status of the Pod", func(context.Context) error {
			return gangwaytesting.Equal(want, strings.Join(strings.Fields(kubectl(t, "get", "pod", p.Name, "--namespace="+p.Namespace,
				`--output=jsonpath={.status.conditions[?(@.type=="Ready")]['status','reason']} {..waiting.reason} {..restartCount}`)), " "))
		})
	}
	setImage := func(name string) { edit(t, p, func(p *corev1.Pod) { p.Spec.Containers[0].Image = name }) }
	create(t, p)
	wait("False ContainersNotReady ImagePullBackOff 0")
	setImage(image)
	wait("False ReadinessGatesNotReady 0")
	kubectl(t, "patch", "pod", p.Name, "--namespace="+p.Namespace, "--subresource=status",
		`--patch={"status": {"conditions": [{"type": "example.com/gate", "status": "True"}]}}`)
	wait("True 0")
	setImage(c.Image)
	wait("False ContainersNotReady ImagePullBackOff 0")
	setImage(image)
	wait("True 1")
	if err := k8s.Delete(t.Context(), p); err != nil {
		t.Fatal(err)
	}
}

func TestLogsOfADataPlane(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns := namespace(t, nil)
	host, g := hostOf(ns, "unknown"), makeGateway(ns, listener(nil))
	create(t, g)
	gangwaytesting.Eventually(t, "the access log has the request", func(context.Context) error {
		waitNotFound(t, g, host)
		if log := kubectl(t, "logs", "--namespace="+ns, "deployment/"+g.Name+"-"+gangway, "--tail=5"); !strings.Contains(log, host) {
			return fmt.Errorf("it ends with:\n%s", log)
		}
		return nil
	})
}
