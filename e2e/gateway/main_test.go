package gateway

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

var (
	keep           = flag.Bool("keep", false, "keep the cluster running after the tests; the Gateways always stop")
	binDir         = flag.String("bin-dir", "", "the `directory` of the cluster's programs (default bin/assets)")
	manifestDir    = flag.String("manifest-dir", "", "the `directory` of the CRDs of other projects (default bin/manifests)")
	implementation = flag.String("implementation", gangway, "the implementation of Gateways: "+gangway+" or "+traefik+"; benchmarks compare both")
	hardened       = flag.Bool("hardened", false, "install the chart with values-hardened.yaml, and fail if a request of Gangway is forbidden")
)

// The implementations of Gateways. Their names are also those of the GatewayClasses.
const (
	gangway = "gangway"
	traefik = "traefik"
)

var (
	// root is that of the repository.
	root  string
	local *cluster.Cluster
	k8s   client.WithWatch
	nodes *node.Node
	// httpPort and httpsPort are the ports for listeners of Gateways.
	httpPort, httpsPort gatewayv1.PortNumber
)

const (
	// timeout limits each wait for something that normally takes a few seconds.
	timeout = 60 * time.Second
)

func TestMain(m *testing.M) {
	flag.Parse()
	log.SetLogger(logr.Discard()) // This is the log of the clients. The tests check the results.
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "e2e-gateway:", err)
		code = 1
	}
	os.Exit(code)
}

func run(m *testing.M) (code int, err error) {
	if *implementation != gangway && *implementation != traefik {
		return 1, fmt.Errorf("-implementation is %q; it must be %s or %s", *implementation, gangway, traefik)
	}
	// Only Gangway's Gateway wakes models, and the benchmarks of weights and Kueue send no requests.
	benchmarks := flag.Lookup("test.bench").Value.String()
	isAboutGangway := func(prefix string) bool { return strings.HasPrefix(benchmarks, prefix) }
	compare := benchmarks != "" && !slices.ContainsFunc([]string{"Wake", "Weights", "Waiting", "Kueue"}, isAboutGangway)
	options := node.Options{Traefik: *implementation == traefik || compare, Out: os.Stderr}
	if err := node.Check(options); err != nil {
		return 1, err
	}
	ctx := context.Background()
	root, err = cluster.RepositoryRoot()
	if err != nil {
		return 1, err
	}
	dir := filepath.Join(root, ".cluster-gateway")
	local, _, err = cluster.Up(ctx, cluster.Options{StateDir: dir, BinDir: *binDir, ManifestDir: *manifestDir, Out: os.Stdout})
	if err != nil {
		return 1, err
	}
	if !*keep {
		defer func() {
			_, downErr := cluster.Down(dir)
			err = errors.Join(err, downErr)
		}()
	}
	if k8s, err = newClient(func(*rest.Config) {}); err != nil {
		return 1, err
	}
	var installation cluster.GangwayOptions
	if *hardened {
		if err := watched.create(ctx); err != nil {
			return 1, err
		}
		installation = hardenedChart(watched.names...)
	}
	if err := local.InstallGangway(ctx, installation); err != nil {
		return 1, err
	}
	options.StateDir, options.Kubeconfig = dir, local.Kubeconfig()
	// Jobs have the network of this machine. A test that names no hub of its own must not download from the real one.
	emptyHub := httptest.NewServer(hubtest.New())
	defer emptyHub.Close()
	if err := os.Setenv("HF_ENDPOINT", emptyHub.URL); err != nil {
		return 1, err
	}
	nodes, err = node.Start(ctx, options)
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, nodes.Stop()) }()
	use(*implementation)

	if options.Traefik {
		class := &gatewayv1.GatewayClass{
			Name: traefik,
			Spec: gatewayv1.GatewayClassSpec{ControllerName: node.TraefikController},
		}
		if err := client.IgnoreAlreadyExists(k8s.Create(ctx, class)); err != nil {
			return 1, fmt.Errorf("create GatewayClass %q: %w", traefik, err)
		}
	}
	if *hardened {
		code = m.Run()
		return code, logPositions(nil).denials()
	}
	if *implementation == gangway || compare {
		if err := local.Apply(ctx, "config/gateway"); err != nil {
			return 1, err
		}
	}
	return m.Run(), nil
}

// newClient returns a client whose configuration is the administrator's, as changed by configure.
func newClient(configure func(*rest.Config)) (client.WithWatch, error) {
	cfg, err := local.RESTConfig()
	if err != nil {
		return nil, err
	}
	configure(cfg)
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(workloadv1alpha1.AddToScheme(scheme))
	utilruntime.Must(aiinfrav1alpha1.AddToScheme(scheme))
	utilruntime.Must(gangwayv1alpha1.AddToScheme(scheme))
	utilruntime.Must(gatewayv1.Install(scheme))
	utilruntime.Must(schedulingv1beta1.AddToScheme(scheme))
	utilruntime.Must(mcsv1alpha1.Install(scheme))
	return client.NewWithWatch(cfg, client.Options{Scheme: scheme})
}

// use makes an implementation that of all Gateways that are created from now on.
func use(name string) {
	*implementation, httpPort, httpsPort = name, 80, 443
	if name == traefik {
		httpPort, httpsPort = gatewayv1.PortNumber(nodes.TraefikPorts[0]), gatewayv1.PortNumber(nodes.TraefikPorts[1])
	}
}

// namespace creates a Namespace for one test, and deletes it after the test.
func namespace(t testing.TB, labels map[string]string) string {
	t.Helper()
	if *hardened {
		return watched.take(t, labels)
	}
	ns := &corev1.Namespace{GenerateName: "gateway-", Labels: labels}
	if err := k8s.Create(t.Context(), ns); err != nil {
		t.Fatalf("create a namespace: %v", err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			logExitedPrograms(t)
		}
		if err := client.IgnoreNotFound(k8s.Delete(context.Background(), ns)); err != nil {
			t.Errorf("delete Namespace %q: %v", ns.Name, err)
		}
	})
	return ns.Name
}

// deleteWorkloads deletes the models, Jobs and Gateways of a namespace, and with them their Pods.
func deleteWorkloads(t testing.TB, namespace string) {
	t.Helper()
	for _, kind := range []client.Object{&workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}, &batchv1.Job{}, &gatewayv1.Gateway{}} {
		if err := k8s.DeleteAllOf(context.Background(), kind, client.InNamespace(namespace), client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
			t.Error(err)
		}
	}
}

func create(t testing.TB, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := k8s.Create(t.Context(), o); err != nil {
			t.Fatalf("create %T %q: %v", o, o.GetName(), err)
		}
	}
}

func remove(t testing.TB, o client.Object) {
	t.Helper()
	if err := k8s.Delete(t.Context(), o); err != nil {
		t.Fatalf("delete %T %q: %v", o, o.GetName(), err)
	}
}

// edit reads an object, changes it, and sends a patch.
func edit[T client.Object](t testing.TB, o T, change func(T)) {
	t.Helper()
	if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
		t.Fatalf("get %T %q: %v", o, o.GetName(), err)
	}
	before := o.DeepCopyObject().(client.Object)
	change(o)
	if err := k8s.Patch(t.Context(), o, client.MergeFrom(before)); err != nil {
		t.Fatalf("patch %T %q: %v", o, o.GetName(), err)
	}
}

// command runs a program of the repository with the cluster's kubeconfig, and returns its output.
func command(t testing.TB, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), filepath.Join(root, program), args...)
	cmd.Dir, cmd.Env = root, append(os.Environ(), "KUBECONFIG="+local.Kubeconfig())
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}

// lastLine returns a script's result, without the download messages that Go prints first.
func lastLine(output string) string {
	lines := strings.Split(strings.TrimSpace(output), "\n")
	return lines[len(lines)-1]
}

func kubectl(t testing.TB, args ...string) string {
	t.Helper()
	return command(t, "bin/assets/kubectl", args...)
}
