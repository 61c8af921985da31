package behavior

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

const (
	gangwayNamespace = "gangway-system"
	gangwayClass     = "gangway"
	controllerName   = "gangway.dev/gateway-controller"
	listenerPort     = 28080
	// dataPlaneName is that of the objects that belong to the Gateway llm.
	dataPlaneName = "llm-gangway"
)

// version is a directory with the manifests and the chart of Gangway, and the paths of its programs.
type version struct{ source, manager, controlPlane, dataPlane string }

func versionIn(source string) version {
	bin := filepath.Join(source, "bin")
	return version{source, filepath.Join(bin, "gangway"), filepath.Join(bin, "gangway-gateway"), filepath.Join(bin, "gangway-proxy")}
}

// installation is an API server with the manager and the control plane of one version of Gangway.
type installation struct {
	version
	api *kubetest.APIServer
	xds string
	// addresses counts those that newAddress has returned.
	addresses int
}

// install uses only what all releases promise: their manifests, flags and configuration.
func install(t *testing.T, v version) *installation {
	t.Helper()
	ctrllog.SetLogger(logr.Discard()) // It would get the warnings of admission, whose texts can change.
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{
		Webhooks: envtest.WebhookInstallOptions{Paths: []string{filepath.Join(v.source, "config/webhook/manifests.yaml")}},
	})
	noError(t, err)
	t.Cleanup(func() { noError(t, api.Stop()) })
	if v.source != checkout {
		api.InstallCRDFiles(t, filepath.Join(v.source, "config/crd/bases"))
	}
	for _, o := range []client.Object{
		&corev1.Namespace{Name: gangwayNamespace},
		&gatewayv1.GatewayClass{Name: gangwayClass, Spec: gatewayv1.GatewayClassSpec{ControllerName: controllerName}},
	} {
		noError(t, api.Client.Create(t.Context(), o))
	}
	api.Store(t, &schedulingv1beta1.Queue{
		Name: "default", UID: "default", Status: schedulingv1beta1.QueueStatus{State: schedulingv1beta1.QueueStateOpen},
	})

	g := &installation{version: v, api: api, xds: gangwaytesting.FreeAddress(t)}
	kubeconfig := writeFile(t, filepath.Join(t.TempDir(), "kubeconfig"), api.Environment.KubeConfig)
	configuration := fmt.Appendf(nil, "{xds: {bindAddress: %q, hosts: [127.0.0.1]}, healthBindAddress: %q, metricsBindAddress: %q, "+
		"admin: {bindAddress: %q}, leaderElection: {enabled: false}, dataPlane: {image: gangway, controlPlaneAddress: 'control-plane:18000'}}",
		g.xds, gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t))
	start(t, "control-plane", v.controlPlane, "--kubeconfig="+kubeconfig, "--namespace="+gangwayNamespace,
		"--config="+writeFile(t, filepath.Join(t.TempDir(), "config.yaml"), configuration))

	webhooks, health := api.Environment.WebhookInstallOptions, gangwaytesting.FreeAddress(t)
	start(t, "manager", v.manager, "--kubeconfig="+kubeconfig, "--namespace="+gangwayNamespace, "--leader-elect=false",
		"--webhook-host="+webhooks.LocalServingHost,
		fmt.Sprintf("--webhook-bind-address=%s:%d", webhooks.LocalServingHost, webhooks.LocalServingPort),
		"--health-probe-bind-address="+health, "--metrics-bind-address="+gangwaytesting.FreeAddress(t))
	waitUntilReady(t, "the manager", health)
	return g
}

// start runs a program until the test ends. Its log is in dist/test-logs, because it would bury the differences.
func start(t *testing.T, logName, program string, args ...string) {
	t.Helper()
	log, err := os.Create(writeFile(t, filepath.Join(checkout, "dist/test-logs/behavior", logName+".log"), nil))
	noError(t, err)
	defer log.Close()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stdout, cmd.Stderr = log, log
	noError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // The context has killed it.
}

// startDataPlane starts one for the Gateway llm of a namespace, and returns the address of its listener.
func (g *installation) startDataPlane(t *testing.T, ns string) string {
	t.Helper()
	certificate, dir := &corev1.Secret{}, t.TempDir()
	noError(t, g.api.Client.Get(t.Context(), client.ObjectKey{Namespace: ns, Name: dataPlaneName}, certificate))
	for name, content := range certificate.Data {
		writeFile(t, filepath.Join(dir, name), content)
	}
	address, admin := g.newAddress(), gangwaytesting.FreeAddress(t)
	start(t, "data-plane-"+ns, g.dataPlane, "--node="+ns+"/llm/data-plane", "--control-plane="+g.xds, "--tls-dir="+dir, "--address="+address, "--admin-bind-address="+admin)
	waitUntilReady(t, "the data plane of "+ns, admin)
	return fmt.Sprintf("%s:%d", address, listenerPort)
}

// newAddress returns a loopback address. The ports are those of the samples, so each process has its own range.
func (g *installation) newAddress() string {
	g.addresses++
	pid := os.Getpid()
	return fmt.Sprintf("127.%d.%d.%d", 200+pid/256%50, pid%256, g.addresses)
}

func waitUntilReady(t *testing.T, program, address string) {
	t.Helper()
	gangwaytesting.Eventually(t, program+" is ready; see dist/test-logs/behavior", func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, "http://"+address+"/readyz")
		return err
	})
}
