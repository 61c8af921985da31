package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/discovery"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/internal/cachefreshness"
	"github.com/gangway-serving/gangway/gateway/identity"
	"github.com/gangway-serving/gangway/gateway/source"
	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/kube/accessreview"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
)

// newScheme returns a scheme with all types that the control plane reads or writes.
func newScheme() (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	types := runtime.NewSchemeBuilder(
		clientgoscheme.AddToScheme,
		apiextensionsv1.AddToScheme,
		workloadv1alpha1.AddToScheme,
		aiinfrav1alpha1.AddToScheme,
		gangwayv1alpha1.AddToScheme,
		gatewayv1.Install,
		inferencev1.Install,
		mcsv1alpha1.Install,
	)
	if err := types.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("register types: %w", err)
	}
	return scheme, nil
}

// run runs the control plane until ctx is cancelled.
func run(ctx context.Context, o options) error {
	logger, err := o.logging.SetUp(os.Stderr)
	if err != nil {
		return err
	}
	cfg, err := cluster.Config(name, o.kubeconfig)
	if err != nil {
		return err
	}
	if err := waitForAPIServer(ctx, cfg, o.StartupTimeout.Duration); err != nil {
		return err
	}
	gate := &startGate{}
	mgr, err := newManager(cfg, o, gate)
	if err != nil {
		return err
	}
	logger.Info("Starting the control plane", "version", command.BuildVersion().String(), "apiServer", cfg.Host, "namespace", o.namespace)
	if err := runManager(ctx, mgr, gate, o.StartupTimeout.Duration, o.ShutdownTimeout.Duration); err != nil {
		return fmt.Errorf("run the control plane: %w", err)
	}
	logger.Info("The control plane has stopped")
	return nil
}

// waitForAPIServer waits until the API server responds. After all nodes restart, the API server may come up later than
// this program.
func waitForAPIServer(ctx context.Context, cfg *rest.Config, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	client, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return fmt.Errorf("create a client for %s: %w", cfg.Host, err)
	}
	if _, err := cluster.WaitForResources(ctx, client, "v1"); err != nil {
		return fmt.Errorf("the API server at %s does not respond (%w): check that it is running and accepts the credentials", cfg.Host, err)
	}
	return nil
}

// newManager returns a manager with all components.
func newManager(cfg *rest.Config, o options, gate *startGate) (ctrl.Manager, error) {
	scheme, err := newScheme()
	if err != nil {
		return nil, err
	}
	if o.LeaderElection.Enabled {
		cfg = cluster.GuardLease(cfg, o.LeaderElection.ID, o.LeaderElection.LeaseDuration.Duration)
	}
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(crdwatch.Transport)
	monitor := cachefreshness.New(ctrl.Log.WithName("freshness"))
	cfg.Wrap(monitor.Transport)
	certificates := identity.New(identity.Options{Namespace: o.namespace, Hosts: append([]string{o.host()}, o.XDS.Hosts...)})
	mgr, err := o.scope().NewManager(cfg, ctrl.Options{
		Scheme:         scheme,
		MapperProvider: crdwatch.Mapper,
		Cache:          source.CacheOptions(),
		Client: client.Options{
			FieldOwner: name,
			// Read Secrets from the API server, because a cache would hold every Secret in the cluster.
			Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}}},
		},
		Metrics:                       metricsOptions(o, certificates),
		PprofBindAddress:              o.PprofBindAddress,
		LeaderElection:                o.LeaderElection.Enabled,
		LeaderElectionID:              o.LeaderElection.ID,
		LeaderElectionNamespace:       o.namespace,
		LeaderElectionReleaseOnCancel: true, // the process exits when Start returns
		LeaseDuration:                 &o.LeaderElection.LeaseDuration.Duration,
		RenewDeadline:                 &o.LeaderElection.RenewDeadline.Duration,
		RetryPeriod:                   &o.LeaderElection.RetryPeriod.Duration,
		GracefulShutdownTimeout:       &o.ShutdownTimeout.Duration,
	})
	if err != nil {
		return nil, fmt.Errorf("create the manager: %w", err)
	}
	return mgr, addComponents(mgr, o, gate, certificates, monitor)
}

// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create

func metricsOptions(o options, certificates *identity.Identity) metricsserver.Options {
	if !o.metricsSecure {
		return metricsserver.Options{BindAddress: o.MetricsBindAddress}
	}
	return metricsserver.Options{
		BindAddress:    o.MetricsBindAddress,
		SecureServing:  true,
		TLSOpts:        []func(*tls.Config){func(c *tls.Config) { c.GetCertificate = certificates.GetCertificate }},
		FilterProvider: accessreview.MetricsFilter,
	}
}
