package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"os"
	"time"

	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/cmd/internal/cachefreshness"
	"github.com/gangway-serving/gangway/controllers"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/kube/accessreview"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
	"github.com/gangway-serving/gangway/webhooks"
	"github.com/gangway-serving/gangway/webhooks/installed"
)

const (
	// leaseName is the name of the Lease for leader election.
	leaseName = cluster.LeaseName
	// fieldOwner is the field manager name under which Gangway writes objects.
	fieldOwner = "gangway"
)

// runManager runs the manager until ctx is cancelled. When it returns nil, all reconciles have finished
// and the Lease is released.
func runManager(ctx context.Context, o options) error {
	logger, err := o.logging.SetUp(os.Stderr)
	if err != nil {
		return err
	}
	cfg, err := cluster.Config("gangway", o.kubeconfig)
	if err != nil {
		return err
	}
	if err := command.CheckPorts(ctx, o.listeners()); err != nil {
		return err
	}
	if err := checkCertDir(o); err != nil {
		return err
	}
	if err := checkAPIs(ctx, cfg); err != nil {
		return err
	}
	missing, err := checkPermissions(ctx, cfg, o)
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		logger.Error(nil, "Some permissions are missing, so some requests will fail", "missing", missing,
			"action", "install this version again in the same way as before")
	}
	if err := checkOnlyInstallation(ctx, cfg, o); err != nil {
		return err
	}
	mgr, err := newManager(cfg, o)
	if err != nil {
		return err
	}
	logger.Info("Starting Gangway", "version", command.BuildVersion().String(), "apiServer", cfg.Host, "namespace", o.namespace, "certMode", o.certMode)
	if err := runUntilStopped(ctx, mgr, o.shutdownTimeout+5*time.Second); err != nil {
		return fmt.Errorf("run the manager: %w", err)
	}
	logger.Info("Gangway has stopped")
	return nil
}

// runUntilStopped runs the manager until ctx is cancelled. It returns an error if the manager then takes longer than
// limit to stop. The limit is needed because controller-runtime 0.25 does not stop while a cache cannot sync, for
// example because permissions are missing.
func runUntilStopped(ctx context.Context, mgr ctrl.Manager, limit time.Duration) error {
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(ctx) }()
	select {
	case err := <-stopped:
		return err
	case <-ctx.Done():
	}
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case err := <-stopped:
		return err
	case <-timer.C:
		return fmt.Errorf("it did not stop within %s", limit)
	}
}

// newManager returns a manager with certificates, webhooks and controllers. The options must be valid.
func newManager(cfg *rest.Config, o options) (ctrl.Manager, error) {
	scheme, err := gather.NewScheme()
	if err != nil {
		return nil, err
	}
	if o.leaderElect {
		cfg = cluster.GuardLease(cfg, leaseName, o.leaseDuration)
	}
	cfg = limitRequests(cfg, o.kubeAPIQPS, o.kubeAPIBurst)
	monitor := cachefreshness.New(ctrl.Log.WithName("freshness"))
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(monitor.Transport)
	memory := limitMemory()
	configurations, err := installed.NewMonitor(o.namespace, ctrl.Log.WithName("webhook-configurations"), metrics.SetWebhookConfigurationDrift)
	if err != nil {
		return nil, err
	}
	certificates := certs.New(certs.Options{
		Mode: certs.Mode(o.certMode), Namespace: o.namespace, ServiceName: o.webhookServiceName,
		ExtraHosts: o.webhookHosts, Dir: o.certDir, OnPresent: metrics.SetCertificateExpiry,
		OnConfigurations: func(found []client.Object) { configurations.Observe(o.withoutScopeSelectors(found)) },
	})
	watched := watchscope.New(o.watchNamespaces...)
	watchedScope.Store(watched)
	create := ctrl.NewManager
	if o.rbacScope == scopeNamespaces {
		watched.OwnNamespace, create = o.namespace, watched.NewManager
	}
	mgr, err := create(cfg, ctrl.Options{
		Scheme:                        scheme,
		Cache:                         controllers.CacheOptions(),
		NewCache:                      watched.NewCache,
		Client:                        client.Options{FieldOwner: fieldOwner},
		WebhookServer:                 newWebhookServer(o.webhookBindAddress, certificates.TLS, monitor.Err),
		Metrics:                       metricsOptions(o, certificates),
		HealthProbeBindAddress:        o.healthProbeBindAddress,
		PprofBindAddress:              o.pprofBindAddress,
		LeaderElection:                o.leaderElect,
		LeaderElectionID:              leaseName,
		LeaderElectionNamespace:       leaderElectionNamespace(o),
		LeaderElectionReleaseOnCancel: true, // the process exits when Start returns
		LeaseDuration:                 new(o.leaseDuration),
		RenewDeadline:                 new(o.renewDeadline),
		RetryPeriod:                   new(o.retryPeriod),
		GracefulShutdownTimeout:       new(o.shutdownTimeout),
	})
	if err != nil {
		return nil, fmt.Errorf("create the manager: %w", err)
	}
	if err := certificates.SetupWithManager(mgr); err != nil {
		return nil, fmt.Errorf("set up certificates: %w", err)
	}
	if err := webhooks.SetupWithManager(mgr, webhooks.Options{RequireGateway: o.requireGateway, MemoryLimit: memory, Kueue: o.kueue}); err != nil {
		return nil, fmt.Errorf("set up webhooks: %w", err)
	}
	if err := controllers.SetupWithManager(mgr, controllers.Options{
		MaxConcurrentReconciles: o.maxConcurrentReconciles, Namespaces: o.watchNamespaces, InjectPods: !o.completePods,
		MemoryLimit:    memory,
		RevisionHashes: o.statusRevision == "hash", Kueue: o.kueue,
	}); err != nil {
		return nil, fmt.Errorf("set up controllers: %w", err)
	}
	if err := addFreshness(mgr, monitor); err != nil {
		return nil, fmt.Errorf("set up the probes of the API server: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return nil, fmt.Errorf("add the health check: %w", err)
	}
	if err := mgr.AddReadyzCheck("webhook", certificates.ReadyCheck(o.webhookBindAddress)); err != nil {
		return nil, fmt.Errorf("add the readiness check: %w", err)
	}
	if err := mgr.AddReadyzCheck("webhook-configurations", configurations.Check); err != nil {
		return nil, fmt.Errorf("add the check of the webhook configurations: %w", err)
	}
	return mgr, nil
}

// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create

// metricsOptions returns the metrics server's options. With --metrics-secure, the server uses the webhook server's
// certificate.
func metricsOptions(o options, certificates *certs.Certificates) metricsserver.Options {
	opts := metricsserver.Options{BindAddress: o.metricsBindAddress}
	if o.metricsSecure {
		opts.SecureServing = true
		opts.TLSOpts = []func(*tls.Config){certificates.TLS}
		opts.FilterProvider = accessreview.MetricsFilter
	}
	return opts
}

func leaderElectionNamespace(o options) string {
	if o.leaderElectionNamespace != "" {
		return o.leaderElectionNamespace
	}
	return o.namespace
}
