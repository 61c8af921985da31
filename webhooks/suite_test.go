package webhooks_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/webhooks"
)

// testCluster is an API server with the webhook configurations of config/webhook, and a manager that serves
// the webhooks.
type testCluster struct {
	*kubetest.APIServer
	opts webhooks.Options
	// watched limits the manager's cache to these namespaces; nil means all.
	watched map[string]cache.Config
	// watches can delay the watch events of the manager's cache.
	watches *watchDelay
	// manager is the running manager; nil while the webhooks are stopped.
	manager ctrl.Manager
	stop    func() error
}

// shared is started by the first test that needs it. Most unit tests and fuzz tests need no API server.
var shared struct {
	sync.Once
	cluster *testCluster
	err     error
}

func TestMain(m *testing.M) {
	logger := logr.Discard()
	if os.Getenv("GANGWAY_TEST_LOG") != "" {
		logger = zap.New(zap.UseDevMode(true))
	}
	ctrl.SetLogger(logger)
	code := m.Run()
	if shared.cluster != nil {
		if err := shared.cluster.close(); err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			code = 1
		}
	}
	os.Exit(code)
}

// sharedCluster returns the API server of this package, with running webhooks.
func sharedCluster(t testing.TB) *testCluster {
	t.Helper()
	shared.Do(func() {
		shared.cluster, shared.err = startCluster(kubetest.APIServerOptions{}, webhooks.Options{})
	})
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	return shared.cluster
}

func startCluster(opts kubetest.APIServerOptions, hooks webhooks.Options) (*testCluster, error) {
	opts.Webhooks = envtest.WebhookInstallOptions{Paths: []string{"../config/webhook/manifests.yaml"}}
	api, err := kubetest.StartAPIServer(opts)
	if err != nil {
		return nil, err
	}
	c := &testCluster{APIServer: api, opts: hooks, watches: newWatchDelay()}
	if err := c.start(); err != nil {
		return nil, errors.Join(err, c.close())
	}
	return c, nil
}

func (c *testCluster) close() error {
	return errors.Join(c.halt(), c.Stop())
}

// start starts a manager with the webhooks and waits until the API server reaches them.
func (c *testCluster) start() error {
	config := rest.CopyConfig(c.Config)
	config.QPS, config.Burst = -1, 0
	config.Wrap(c.watches.wrap)
	hooks := c.Environment.WebhookInstallOptions
	none := time.Duration(0)
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme:                  c.Environment.Scheme,
		Cache:                   cache.Options{DefaultNamespaces: c.watched},
		Metrics:                 server.Options{BindAddress: "0"},
		HealthProbeBindAddress:  "0",
		GracefulShutdownTimeout: &none,
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir,
		}),
	})
	if err != nil {
		return fmt.Errorf("create a manager: %w", err)
	}
	if err := webhooks.SetupWithManager(mgr, c.opts); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	c.manager = mgr
	c.stop = func() error {
		cancel()
		return <-done
	}
	probe := valid("probe")
	probe.Namespace = "default"
	err = gangwaytesting.Await(ctx, gangwaytesting.WaitLimit, func(ctx context.Context) error {
		if !mgr.GetCache().WaitForCacheSync(ctx) {
			return errors.New("the cache has not synced")
		}
		return c.Client.Create(ctx, probe.DeepCopy(), client.DryRunAll)
	})
	if err != nil {
		return errors.Join(fmt.Errorf("wait for the webhooks: %w", err), c.halt())
	}
	return nil
}

// halt stops the webhooks.
func (c *testCluster) halt() error {
	if c.stop == nil {
		return nil
	}
	err := c.stop()
	c.stop, c.manager = nil, nil
	// The manager does not wait for its server, whose port the next one needs.
	hooks := c.Environment.WebhookInstallOptions
	return errors.Join(err, gangwaytesting.Await(context.Background(), gangwaytesting.WaitLimit, func(context.Context) error {
		l, err := net.Listen("tcp", net.JoinHostPort(hooks.LocalServingHost, strconv.Itoa(hooks.LocalServingPort)))
		if err != nil {
			return err
		}
		return l.Close()
	}))
}

// warningRecorder collects the warnings that one client receives.
type warningRecorder struct {
	mu       sync.Mutex
	warnings []string
}

func (r *warningRecorder) HandleWarningHeader(_ int, _, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.warnings = append(r.warnings, text)
}

// take returns the warnings since the last call.
func (r *warningRecorder) take() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer func() { r.warnings = nil }()
	return slices.Clone(r.warnings)
}

// pauseCache stops all updates of the manager's cache until the test ends.
func (c *testCluster) pauseCache(t testing.TB) {
	t.Helper()
	// This request starts all informers.
	warm := in(c.Namespace(t, nil), valid("warm"))
	warm.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "none", SectionName: "http", Host: "llm.example.com"}
	user, warnings := c.recordingClient(t, "")
	gangwaytesting.Eventually(t, "the cache has caught up", func(ctx context.Context) error {
		if err := user.Create(ctx, warm.DeepCopy(), client.DryRunAll); err != nil {
			return err
		}
		if got := warnings.take(); len(got) != 1 || !strings.Contains(got[0], "does not exist") {
			return fmt.Errorf("unexpected warnings: %q", got)
		}
		return nil
	})
	c.watches.pause(true)
	t.Cleanup(func() { c.watches.pause(false) })
}

// recordingClient returns a client that records warnings. It acts as the given user; "" means the administrator.
func (c *testCluster) recordingClient(t testing.TB, name string) (client.Client, *warningRecorder) {
	t.Helper()
	config := rest.CopyConfig(c.Config)
	config.QPS, config.Burst = -1, 0
	recorder := &warningRecorder{}
	config.WarningHandler = recorder
	if name != "" {
		config.Impersonate = rest.ImpersonationConfig{UserName: name, Groups: []string{"system:authenticated"}}
	}
	user, err := client.New(config, client.Options{Scheme: c.Environment.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	return user, recorder
}

// causes returns the fields in the causes of an error.
func causes(err error) []string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil {
		return nil
	}
	var fields []string
	for _, c := range status.Status().Details.Causes {
		fields = append(fields, c.Field)
	}
	return fields
}

// expectInvalid checks that err is an Invalid status with exactly these fields.
func expectInvalid(t testing.TB, err error, fields ...string) {
	t.Helper()
	if !apierrors.IsInvalid(err) {
		t.Fatalf("want an error with reason Invalid, got: %v", err)
	}
	if diff := cmp.Diff(fields, causes(err)); diff != "" {
		t.Errorf("fields (-want +got):\n%s%v", diff, err)
	}
}

// valid returns a ModelServing that is accepted without warnings.
func valid(name string) *workloadv1alpha1.ModelServing {
	w := gangwaytesting.MakeModelServing(name).Replicas(2).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Port(8000).Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(2).Workers(1).Port(8000).Obj())
	ms := w.Obj()
	ms.UID, ms.Generation = "", 0
	return ms
}

// in sets the namespace of an object.
func in[T client.Object](namespace string, obj T) T {
	obj.SetNamespace(namespace)
	return obj
}

func numbered(prefix string, i int) string { return prefix + strconv.Itoa(i) }
