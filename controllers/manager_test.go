package controllers_test

import (
	"cmp"
	"context"
	"net/http"
	"reflect"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// managerEnv runs a manager for the namespaces of one test.
type managerEnv struct {
	testing.TB
	server     *kubetest.APIServer
	client     client.Client
	namespaces []string
	clock      *testClock
	net        *network
	resync     *time.Duration
	qps        float32
	hashes     bool
	kueue      bool
	// config is the client configuration of the manager; nil for that of an administrator.
	config *rest.Config

	manager *steppedManager
	// stop stops the manager and waits for its end.
	stop func()
}

func newManagerEnv(t testing.TB, server *kubetest.APIServer, namespaces ...string) managerEnv {
	return managerEnv{TB: t, server: server, client: server.Client, namespaces: namespaces, clock: &testClock{}, net: &network{}}
}

// start starts a manager, which runs until env.stop or the end of the test.
func (env *managerEnv) start() {
	env.Helper()
	config := rest.CopyConfig(cmp.Or(env.config, env.server.Config))
	config.QPS, config.Burst = -1, 0
	if env.qps > 0 {
		config.QPS, config.Burst = env.qps, int(env.qps)
	}
	config.DisableCompression = true
	config.Wrap(env.net.wrap)
	options := ctrl.Options{
		Scheme:                  env.server.Environment.Scheme,
		Cache:                   env.cacheOptions(),
		Metrics:                 server.Options{BindAddress: "0"},
		HealthProbeBindAddress:  "0",
		GracefulShutdownTimeout: &gangwaytesting.WaitLimit,
	}
	if env.server == shared {
		options.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) {
			return sharedMapper{shared.Client.RESTMapper()}, nil
		}
	}
	mgr, err := ctrl.NewManager(config, options)
	env.must(err)
	env.manager = &steppedManager{Manager: mgr, live: mgr.GetAPIReader()}
	if env.server == shared {
		env.manager.live = sharedCRDReader{mgr.GetAPIReader()}
	}
	env.must(controllers.SetupWithManager(env.manager, controllers.Options{
		Clock: env.clock, SkipNameValidation: true, MaxBackoff: time.Second, Namespaces: env.namespaces, RevisionHashes: env.hashes, Kueue: env.kueue,
	}))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	env.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			env.Errorf("the manager stopped with: %v", err)
		}
	})
	env.Cleanup(env.stop)
}

// cacheOptions are those of production, without the objects of other tests.
func (env *managerEnv) cacheOptions() cache.Options {
	env.Helper()
	options := controllers.CacheOptions()
	options.SyncPeriod = env.resync
	transform := options.DefaultTransform
	options.DefaultTransform = func(obj any) (any, error) {
		env.clock.shiftDeletion(obj)
		return transform(obj)
	}
	options.DefaultNamespaces = map[string]cache.Config{}
	for _, ns := range env.namespaces {
		options.DefaultNamespaces[ns] = cache.Config{}
	}
	own, err := labels.NewRequirement(corev1.LabelMetadataName, selection.In, env.namespaces)
	env.must(err)
	options.ByObject[&corev1.Namespace{}] = cache.ByObject{Label: labels.NewSelector().Add(*own)}
	return options
}

func (env *managerEnv) must(err error) {
	env.Helper()
	if err != nil {
		env.Fatal(err)
	}
}

// steppedManager lets a test hold the controllers between two passes, and run a pass itself.
type steppedManager struct {
	ctrl.Manager
	live client.Reader
	// passing is read-locked during each pass that a controller starts.
	passing sync.RWMutex
	// steps run a pass of each controller.
	steps []func(context.Context, reconcile.Request) error
}

func (m *steppedManager) GetAPIReader() client.Reader { return m.live }

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func (m *steppedManager) Add(runnable manager.Runnable) error {
	c, ok := runnable.(controller.Controller)
	if !ok {
		return m.Manager.Add(runnable)
	}
	// The field is exported, but the type of a controller is internal to controller-runtime.
	do := reflect.ValueOf(c).Elem().FieldByName("Do").Addr().Interface().(*reconcile.Reconciler)
	reconciler := *do
	if _, ok := reconciler.(*controllers.Capabilities); ok {
		return m.Manager.Add(c)
	}
	*do = reconcile.Func(func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		m.passing.RLock()
		defer m.passing.RUnlock()
		return reconciler.Reconcile(ctx, req)
	})
	var queue requestQueue
	started := make(chan struct{})
	m.steps = append(m.steps, func(ctx context.Context, req reconcile.Request) error {
		select {
		case <-started:
		case <-ctx.Done():
			return ctx.Err()
		}
		result, err := reconciler.Reconcile(ctx, req)
		if result.RequeueAfter > 0 {
			queue.AddAfter(req, result.RequeueAfter)
		}
		return err
	})
	if err := c.Watch(source.Func(func(_ context.Context, q requestQueue) error {
		queue = q
		close(started)
		return nil
	})); err != nil {
		return err
	}
	return m.Manager.Add(c)
}

// hold waits for the end of the running passes. The controllers start no others until release is called.
func (m *steppedManager) hold() (release func()) {
	m.passing.Lock()
	return m.passing.Unlock
}

// finishPasses waits for the end of the running passes, of whose writes a test may have seen only the first.
func (m *steppedManager) finishPasses() { m.hold()() }

// step runs a pass of each controller over the name of obj. The caller holds the controllers.
func (m *steppedManager) step(ctx context.Context, obj client.Object) error {
	for _, step := range m.steps {
		if err := step(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(obj)}); err != nil {
			return err
		}
	}
	return nil
}
