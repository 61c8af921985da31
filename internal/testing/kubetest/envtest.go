// Package kubetest runs a real API server for tests, and provides the other test helpers that need a Kubernetes client.
// It is separate from package gangwaytesting because a test that imports client-go takes several times as long to link.
package kubetest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/port"
)

// Optional identifies a third-party project whose CRDs are not installed in every cluster.
type Optional string

const (
	// Volcano provides PodGroup and Queue.
	Volcano Optional = "volcano"
	// GatewayAPI provides Gateway and HTTPRoute.
	GatewayAPI Optional = "gateway-api"
	// Kueue provides Workload and LocalQueue. Its CRDs are installed only by InstallCRDs.
	Kueue Optional = "kueue"
)

func (o Optional) pattern() string {
	prefix := map[Optional]string{Volcano: "scheduling.", GatewayAPI: "gateway.", Kueue: "kueue."}[o]
	return filepath.Join("bin", "manifests", string(o), prefix+"*s.yaml")
}

// APIServerOptions configures a test's API server.
type APIServerOptions struct {
	// Without lists the projects whose CRDs are not installed. InstallCRDs installs them later.
	Without []Optional
	// ExperimentalGatewayAPI installs the CRDs of the Gateway API's experimental channel instead of the standard one.
	ExperimentalGatewayAPI bool
	// CRDFiles lists CRD files to install in addition to the CRDs of Gangway, Volcano and the Gateway API.
	CRDFiles []string
	// ValidateCRDs creates all CRDs through the API server, which validates them. Otherwise, all CRDs except CRDFiles
	// are written directly to etcd, which halves the cost of startup.
	ValidateCRDs bool
	// Webhooks lists the webhooks to install. They get a local address and certificates, which are in
	// APIServer.Environment.WebhookInstallOptions after startup.
	Webhooks envtest.WebhookInstallOptions
	// Issuer is the issuer URL in ServiceAccount tokens. The default is the API server's address.
	Issuer string
	// FeatureGates sets the API server's feature gates, such as "ImageVolume=true".
	FeatureGates string
}

// APIServer is a running etcd and kube-apiserver. There is no garbage collector, scheduler or kubelet.
type APIServer struct {
	// Config authenticates as a cluster administrator.
	Config *rest.Config
	// Client reads and writes without a cache.
	Client client.WithWatch
	// Environment controls the etcd and kube-apiserver processes.
	Environment *envtest.Environment
}

// Scheme returns a scheme with all types that Gangway and its tests use.
func Scheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		clientgoscheme.AddToScheme,
		apiextensionsv1.AddToScheme,
		workloadv1alpha1.AddToScheme,
		aiinfrav1alpha1.AddToScheme,
		gangwayv1alpha1.AddToScheme,
		schedulingv1beta1.AddToScheme,
		kueue.API.AddToScheme,
		gatewayv1.Install,
		inferencev1.Install,
		mcsv1alpha1.Install,
	} {
		utilruntime.Must(add(scheme))
	}
	return scheme
}

// StartAPIServer starts etcd and kube-apiserver and installs the CRDs. The caller must call Stop.
func StartAPIServer(opts APIServerOptions) (*APIServer, error) {
	assets, err := Assets()
	if err != nil {
		return nil, err
	}
	files, err := crdFiles(opts)
	if err != nil {
		return nil, err
	}
	stored, created := files, opts.CRDFiles
	if opts.ValidateCRDs {
		stored, created = nil, append(files, created...)
	}
	env := &envtest.Environment{
		Scheme:                   Scheme(),
		BinaryAssetsDirectory:    assets,
		CRDDirectoryPaths:        created,
		CRDInstallOptions:        envtest.CRDInstallOptions{MaxTime: 2 * time.Minute},
		ErrorIfCRDPathMissing:    true,
		WebhookInstallOptions:    opts.Webhooks,
		ControlPlaneStartTimeout: 2 * time.Minute,
		ControlPlaneStopTimeout:  time.Minute,
	}
	if err := configure(env); err != nil {
		return nil, err
	}
	if opts.Issuer != "" {
		env.ControlPlane.GetAPIServer().Configure().Set("service-account-issuer", opts.Issuer)
	}
	if opts.FeatureGates != "" {
		env.ControlPlane.GetAPIServer().Configure().Set("feature-gates", opts.FeatureGates)
	}
	config, err := env.Start()
	if err != nil {
		// Stop etcd and kube-apiserver, which are still running if a CRD or a webhook could not be installed.
		return nil, fmt.Errorf("start the API server: %w", errors.Join(err, env.Stop()))
	}
	config.DisableCompression = true
	server := &APIServer{Config: config, Environment: env}
	server.Client, err = client.NewWithWatch(config, client.Options{Scheme: env.Scheme})
	if err != nil {
		_ = server.Stop()
		return nil, fmt.Errorf("create a client: %w", err)
	}
	if err := server.storeCRDs(stored); err != nil {
		return nil, errors.Join(err, server.Stop())
	}
	return server, nil
}

// configure replaces envtest's ports with reserved ports, because another test can take envtest's before they are used.
// It also disables features that only cost time, such as fsync and request throttling.
func configure(env *envtest.Environment) (err error) {
	var ports [4]int
	for i := range ports {
		if ports[i], err = port.Reserve(); err != nil {
			return err
		}
	}
	const host = "127.0.0.1"
	etcd := &envtest.Etcd{URL: &url.URL{Scheme: "http", Host: fmt.Sprint(host, ":", ports[0])}}
	etcd.Configure().Set("listen-peer-urls", fmt.Sprint("http://", host, ":", ports[1])).Set("unsafe-no-fsync", "true")
	env.ControlPlane.Etcd = etcd
	api := env.ControlPlane.GetAPIServer()
	api.Address, api.Port = host, strconv.Itoa(ports[2])
	// Without this flag, the API server looks for an address of this machine, and does not start without a network.
	// Nothing connects to this address.
	api.Configure().Set("advertise-address", "192.0.2.1")
	api.Configure().Set("enable-priority-and-fairness", "false").Set("max-requests-inflight", "0").Set("max-mutating-requests-inflight", "0")
	hooks := &env.WebhookInstallOptions
	hooks.LocalServingHost, hooks.LocalServingPort, hooks.MaxTime = host, ports[3], gangwaytesting.WaitLimit
	return nil
}

// Stop stops kube-apiserver and etcd and deletes their data.
func (s *APIServer) Stop() error {
	if err := s.Environment.Stop(); err != nil {
		return fmt.Errorf("stop the API server: %w", err)
	}
	return nil
}

// RunWithAPIServer implements TestMain: it starts one API server for the package, runs the tests,
// stops the API server and exits. If the API server cannot start, the package fails with one line.
func RunWithAPIServer(m *testing.M, opts APIServerOptions, server **APIServer) {
	// Without a logger, controller-runtime prints a stack trace after 30 seconds. This call does not replace a logger
	// that the package has already set.
	log.SetLogger(logr.Discard())
	started, err := StartAPIServer(opts)
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
	*server = started
	code := m.Run()
	if err := started.Stop(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		code = 1
	}
	os.Exit(code)
}

// Namespace creates a namespace with the given labels for one test, and returns its name.
func (s *APIServer) Namespace(t testing.TB, labels map[string]string) string {
	t.Helper()
	ns := &corev1.Namespace{GenerateName: "test-", Labels: maps.Clone(labels)}
	if err := s.Client.Create(context.Background(), ns); err != nil {
		t.Fatalf("create a namespace: %v", err)
	}
	return ns.Name
}

// AwaitPermission waits until user may list a resource, such as pods or deployments.apps. Call it after granting a
// role, which takes a moment to apply.
func (s *APIServer) AwaitPermission(t testing.TB, user, namespace, resource string) {
	t.Helper()
	resource, group, _ := strings.Cut(resource, ".")
	gangwaytesting.Eventually(t, "the permissions of "+user, func(ctx context.Context) error {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User: user, ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "list", Group: group, Resource: resource},
		}}
		if err := s.Client.Create(ctx, review); err != nil {
			return err
		}
		return gangwaytesting.Equal(true, review.Status.Allowed)
	})
}

// InstallCRDs installs the CRDs of a project and waits until they are served.
func (s *APIServer) InstallCRDs(t testing.TB, project Optional) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob(filepath.Join(root, project.pattern()))
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRD matches %s (%v): run `make tools`", project.pattern(), err)
	}
	s.InstallCRDFiles(t, files...)
}

// InstallCRDFiles installs or upgrades the CRDs in the given files or directories, and waits until they are served.
func (s *APIServer) InstallCRDFiles(t testing.TB, paths ...string) {
	t.Helper()
	_, err := envtest.InstallCRDs(s.Config, envtest.CRDInstallOptions{
		Scheme: s.Environment.Scheme, Paths: paths, ErrorIfPathMissing: true, MaxTime: gangwaytesting.WaitLimit,
	})
	if err != nil {
		t.Fatalf("install the CRDs in %v: %v", paths, err)
	}
}

// InstallInferencePools installs the InferencePool CRD, which few clusters have.
func (s *APIServer) InstallInferencePools(t testing.TB) {
	t.Helper()
	s.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api-inference-extension", "config/crd/bases/inference.networking.k8s.io_inferencepools.yaml")
}

// InstallModuleCRDs installs or upgrades the CRDs in a file or directory of a Go module. module is either
// MODULE@VERSION, or a module that go.mod requires.
func (s *APIServer) InstallModuleCRDs(t testing.TB, module, file string) {
	t.Helper()
	download := exec.CommandContext(t.Context(), "go", "mod", "download", "-json", module)
	if strings.Contains(module, "@") {
		download.Dir = t.TempDir() // Run outside the repository, so that go.sum does not change.
	}
	out, err := download.Output()
	var found struct{ Dir string }
	if err != nil || json.Unmarshal(out, &found) != nil {
		t.Fatalf("download %s: %v: %s", module, err, out)
	}
	s.InstallCRDFiles(t, filepath.Join(found.Dir, file))
}
