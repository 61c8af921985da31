package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The image of vLLM has a shell, with which a container can show how package node runs it.
func TestVLLMImageRunsAsUnderAKubelet(t *testing.T) {
	requiresVLLM(t)
	ns, shellLabels := namespace(t, nil), map[string]string{"app": "shell"}
	create(t, &corev1.Secret{Namespace: ns, Name: "keys", StringData: map[string]string{"KEY": "$(HOSTNAME)"}})
	create(t, &corev1.Service{Namespace: ns, Name: "shells", Spec: corev1.ServiceSpec{
		ClusterIP: corev1.ClusterIPNone, Selector: shellLabels, PublishNotReadyAddresses: true,
	}})
	secret := corev1.LocalObjectReference{Name: "keys"}
	hasFile := &corev1.Probe{
		PeriodSeconds: 1, FailureThreshold: 1, TimeoutSeconds: 10,
		Exec: &corev1.ExecAction{Command: []string{"test", "-e", "/tmp/up"}},
	}
	const untilSIGTERM = "trap 'exit 7' TERM; sleep 3600 & wait"
	type end struct {
		Code    int32
		Message string
	}
	for name, tc := range map[string]struct {
		script    string
		container corev1.Container
		want      end
	}{
		"variables": {
			script: `printf %s "$KEY $ALL_KEY $JOINED $$$$" >/dev/termination-log`,
			container: corev1.Container{
				EnvFrom: []corev1.EnvFromSource{{Prefix: "ALL_", SecretRef: &corev1.SecretEnvSource{LocalObjectReference: secret}}},
				Env: []corev1.EnvVar{
					{Name: "KEY", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: secret, Key: "KEY"}}},
					{Name: "A", Value: "a"},
					{Name: "JOINED", Value: "$(A)b"},
				},
			},
			want: end{0, "$(HOSTNAME) $(HOSTNAME) ab 1"},
		},
		"names": {
			script: `own=$(getent hosts "$HOSTNAME" | cut -d " " -f 1)
until getent hosts shells.` + ns + ` | grep -qF "$own "; do sleep 1; done
getent hosts absent.` + ns + ` || { test "$own" = "$POD_IP" && printf resolved >/dev/termination-log; }`,
			container: corev1.Container{Env: []corev1.EnvVar{
				{Name: "POD_IP", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "status.podIP"}}},
			}},
			want: end{0, "resolved"},
		},
		"no message without a policy": {script: "echo text; exit 3", want: end{3, ""}},
		"the last lines of this run": {
			script:    "seq 1000 1099; exit 3",
			container: corev1.Container{TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError},
			want:      end{3, lines(1020, 1099)},
		},
		"no more than this run": {
			script:    "echo text; exit 3",
			container: corev1.Container{TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError},
			want:      end{3, "text\n"},
		},
		"the last bytes": {
			script:    "printf %03000d 0; exit 3",
			container: corev1.Container{TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError},
			want:      end{3, strings.Repeat("0", 2048)},
		},
		"no log after a success": {
			script:    "echo text",
			container: corev1.Container{TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError},
		},
		"a startup probe that fails": {script: untilSIGTERM, container: corev1.Container{StartupProbe: later(hasFile)}, want: end{7, ""}},
		"a liveness probe that fails after the startup probe has passed": {
			script: "touch /tmp/up; " + untilSIGTERM,
			container: corev1.Container{LivenessProbe: hasFile, StartupProbe: &corev1.Probe{
				TimeoutSeconds: 10, FailureThreshold: 100,
				Exec: &corev1.ExecAction{Command: []string{"sh", "-c", "rm /tmp/up && printf started >/dev/termination-log"}},
			}},
			want: end{7, "started"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := tc.container
			// Without the name of a model of this machine, the Pod would get the stand-in.
			c.Name, c.Image, c.Command = "shell", realengine.VLLM.Image, []string{"sh", "-c", tc.script, randomModel}
			p := &corev1.Pod{
				Namespace: ns, GenerateName: "shell-", Labels: shellLabels,
				Spec: corev1.PodSpec{Containers: []corev1.Container{c}, TerminationGracePeriodSeconds: new(int64(10))},
			}
			gangwaytesting.Eventually(t, "the namespace admits Pods", func(ctx context.Context) error { return k8s.Create(ctx, p) })
			t.Cleanup(func() { _ = k8s.Delete(context.Background(), p) }) // It would go with its namespace, too.
			gangwaytesting.Eventually(t, "the end of a second run", func(ctx context.Context) error {
				if err := k8s.Get(ctx, client.ObjectKeyFromObject(p), p); err != nil {
					return err
				}
				s := p.Status.ContainerStatuses
				if len(s) == 0 || s[0].RestartCount < 2 && (s[0].State.Waiting == nil || s[0].State.Waiting.Reason != "CrashLoopBackOff") {
					return fmt.Errorf("the container has not ended twice: %+v", s)
				}
				got := s[0].LastTerminationState.Terminated
				return gangwaytesting.Equal(tc.want, end{got.ExitCode, got.Message})
			})
		})
	}
}

// later gives the shell the time to set its trap.
func later(p *corev1.Probe) *corev1.Probe {
	p = p.DeepCopy()
	p.InitialDelaySeconds = 2
	return p
}

func lines(first, last int) string {
	var text strings.Builder
	for n := first; n <= last; n++ {
		fmt.Fprintln(&text, n)
	}
	return text.String()
}
