//go:build kind

package e2e

import (
	"fmt"
	"net/url"
	"os"
	"regexp"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
)

// The functions in this file control real Pods, which run the model server under all image names of the tests.
// behavior_local_test.go has the same functions for simulated Pods.

var (
	// The nodes are containers of one small machine. Requests for GPUs are kept: the nodes advertise some.
	cpu    = regexp.MustCompile(`([ {]cpu): "?[0-9]+"?`)
	memory = regexp.MustCompile(`([ {]memory): "?[0-9]+Gi"?`)
	// The nodes do not have vLLM's image.
	vllmImage = regexp.MustCompile(`image: vllm/vllm-openai:\S+`)
)

// runnable returns a manifest that the cluster can run.
func runnable(manifest []byte) []byte {
	manifest = cpu.ReplaceAll(manifest, []byte("$1: 10m"))
	manifest = memory.ReplaceAll(manifest, []byte("$1: 32Mi"))
	return vllmImage.ReplaceAll(manifest, []byte("image: "+imageName(1)))
}

// prepare allows the other functions to control the Pods of a ModelServing.
func prepare(ms *workloadv1alpha1.ModelServing) {
	const state = "state"
	for i := range ms.Spec.Template.Roles {
		for _, template := range templates(&ms.Spec.Template.Roles[i]) {
			template.Spec.Volumes = []corev1.Volume{{Name: state, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}}
			c := &template.Spec.Containers[0]
			c.VolumeMounts = []corev1.VolumeMount{{Name: state, MountPath: "/" + state}}
			c.Env = []corev1.EnvVar{{Name: modelserver.EnvStateDir, Value: "/" + state}}
			c.ReadinessProbe = &corev1.Probe{
				ProbeHandler:  corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: "/health", Port: intstr.FromInt32(modelserver.DefaultPort)}},
				PeriodSeconds: 1,
			}
		}
	}
}

// setDelays sets how long the Pods of the first role take to become Ready, and to stop.
func setDelays(ms *workloadv1alpha1.ModelServing, start, stop time.Duration) {
	for _, template := range templates(&ms.Spec.Template.Roles[0]) {
		c := &template.Spec.Containers[0]
		c.Env = append(c.Env[:1:1],
			corev1.EnvVar{Name: modelserver.EnvStartDelay, Value: start.String()},
			corev1.EnvVar{Name: modelserver.EnvStopDelay, Value: stop.String()})
	}
}

// addFailingInitContainer adds an init container to the entry Pods of the first role.
func addFailingInitContainer(ms *workloadv1alpha1.ModelServing) {
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.InitContainers = []corev1.Container{{
		Name: "fetch", Image: imageName(1), Env: []corev1.EnvVar{{Name: modelserver.EnvExitCode, Value: "1"}},
	}}
}

// restartContainer ends the process of the first container of a Pod. The next one is Ready after two seconds, or
// never.
func restartContainer(t *testing.T, p *corev1.Pod, readyAgain bool) {
	t.Helper()
	delay := "2s"
	if !readyAgain {
		delay = "24h"
	}
	crashProcess(t, p, modelserver.EnvStartDelay, delay)
}

// startCrashLoop ends the process of the first container of a Pod, and all that follow.
func startCrashLoop(t *testing.T, p *corev1.Pod) {
	t.Helper()
	crashProcess(t, p, modelserver.EnvExitCode, "1")
}

// crashProcess ends the process of the first container of a Pod. The next ones have the environment variable.
func crashProcess(t *testing.T, p *corev1.Pod, name, value string) {
	t.Helper()
	kubectl(t, "create", "--raw="+podPath(p, "crash", url.Values{name: {value}}), "-f", os.DevNull)
}

// podPath returns the path at the API server of a path of the model server, see package modelserver.
func podPath(p *corev1.Pod, path string, query url.Values) string {
	return fmt.Sprintf("/api/v1/namespaces/%s/pods/%s:%d/proxy/%s?%s", p.Namespace, p.Name, modelserver.DefaultPort, path, query.Encode())
}

// acceptRoute does nothing: traefik accepts the route.
func acceptRoute(*testing.T, *aiinfrav1alpha1.VLLMService, *gatewayv1.HTTPRoute) {}
