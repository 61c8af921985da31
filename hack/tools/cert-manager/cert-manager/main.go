// Command cert-manager runs cert-manager. The commands of its project are not part of its published module.
//
//	cert-manager                  the controllers and cainjector in one process
//	cert-manager controller       only the controllers
//	cert-manager cainjector       only cainjector
//	cert-manager webhook          the webhook
//	cert-manager startupapicheck  wait until the webhook works
//	cert-manager acmesolver       answer a challenge of ACME
//
// They accept the arguments of cert-manager's chart, but only the webhook uses all of them. The issuers are CA and
// SelfSigned, and with the build tag acme also ACME.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/cert-manager/cert-manager/internal/webhook"
	controllerconfig "github.com/cert-manager/cert-manager/pkg/apis/config/controller/v1alpha1"
	certmanagerscheme "github.com/cert-manager/cert-manager/pkg/client/clientset/versioned/scheme"
	"github.com/cert-manager/cert-manager/pkg/controller"
	"github.com/cert-manager/cert-manager/pkg/controller/cainjector"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/approver"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/ca"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/selfsigned"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/issuing"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/keymanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/readiness"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/requestmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/revisionmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/trigger"
	_ "github.com/cert-manager/cert-manager/pkg/controller/issuers"
	"github.com/cert-manager/cert-manager/pkg/issuer/acme/http/solver"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/ca"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/selfsigned"
	"github.com/cert-manager/cert-manager/pkg/logs"
	"github.com/cert-manager/cert-manager/pkg/util/cmapichecker"
	"github.com/cert-manager/cert-manager/pkg/webhook/options"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	logsapi "k8s.io/component-base/logs/api/v1"
	"k8s.io/klog/v2"
	apiregistrationv1 "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"
)

const workers = 2 // for each controller

func main() {
	command, args := "", os.Args[1:]
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		command, args = args[0], args[1:]
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, command, args)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, command string, args []string) error {
	switch command {
	case "webhook":
		return runWebhook(ctx, args)
	case "acmesolver":
		return runSolver(ctx, args)
	}
	flags := pflag.NewFlagSet("cert-manager", pflag.ContinueOnError)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	logging := logsapi.NewLoggingConfiguration()
	logs.AddFlags(logging, flags)
	flags.Lookup("v").NoOptDefVal = "2" // The chart calls startupapicheck with -v.
	kubeconfig := flags.String("kubeconfig", "", "path of the kubeconfig")
	health := flags.String("health-probe-bind-address", "0", "address of /healthz")
	configFile := flags.String("config", "", "path of the configuration of the controllers")
	solverImage := flags.String("acme-http01-solver-image", "", "image of the Pods that answer challenges")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if err := logs.ValidateAndApply(logging); err != nil {
		return err
	}
	ctrl.SetLogger(klog.Background())
	if command == "startupapicheck" {
		return checkAPI(ctx, *kubeconfig)
	}
	g, ctx := errgroup.WithContext(ctx)
	if command != "cainjector" {
		g.Go(func() error { return runControllers(ctx, *kubeconfig, *configFile, *solverImage) })
	}
	if command != "controller" {
		g.Go(func() error { return runInjector(ctx, *kubeconfig, *health) })
	}
	return g.Wait()
}

// runWebhook runs the webhook like the command of cert-manager.
func runWebhook(ctx context.Context, args []string) error {
	config, err := options.NewWebhookConfiguration()
	if err != nil {
		return fmt.Errorf("create the configuration of the webhook: %w", err)
	}
	flags := pflag.NewFlagSet("cert-manager webhook", pflag.ContinueOnError)
	options.AddConfigFlags(flags, config)
	if err := flags.Parse(args); err != nil {
		return err
	}
	if err := logs.ValidateAndApply(&config.Logging); err != nil {
		return err
	}
	ctrl.SetLogger(klog.Background())
	server, err := webhook.NewCertManagerWebhookServer(klog.Background(), *config)
	if err != nil {
		return fmt.Errorf("create the webhook: %w", err)
	}
	return server.Run(ctx)
}

// checkAPI waits until the API server can call the webhook. The Job of the chart limits the time.
func checkAPI(ctx context.Context, kubeconfig string) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	checker, err := cmapichecker.New(config, os.Getenv("POD_NAMESPACE"))
	if err != nil {
		return fmt.Errorf("create a client of cert-manager: %w", err)
	}
	return wait.PollUntilContextCancel(ctx, 500*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		err := checker.Check(ctx)
		if err != nil {
			klog.Info(err)
		}
		return err == nil, nil
	})
}

// runControllers runs the controllers that the imports register.
func runControllers(ctx context.Context, kubeconfig, configFile, solverImage string) error {
	hasGatewayAPI, err := enablesGatewayAPI(configFile)
	if err != nil {
		return err
	}
	factory, err := controller.NewContextFactory(ctx, controller.ContextOptions{
		Kubeconfig:    kubeconfig,
		ConfigOptions: controller.ConfigOptions{EnableGatewayAPI: hasGatewayAPI},
		// The defaults of cert-manager's flags.
		ACMEOptions: controller.ACMEOptions{
			HTTP01SolverImage:            solverImage,
			ACMEHTTP01SolverRunAsNonRoot: true,
			DNS01CheckRetryPeriod:        10 * time.Second, // Also for HTTP.
		},
		SchedulerOptions:   controller.SchedulerOptions{MaxConcurrentChallenges: 60},
		IngressShimOptions: controller.IngressShimOptions{DefaultIssuerKind: "Issuer", DefaultIssuerGroup: "cert-manager.io"},
		CertificateOptions: controller.CertificateOptions{
			CertificateRequestMinimumBackoffDuration: time.Hour,
			CertificateRequestMaximumBackoffDuration: 32 * time.Hour,
		},
	})
	if err != nil {
		return fmt.Errorf("create the clients of the controllers: %w", err)
	}
	shared, err := factory.Build()
	if err != nil {
		return fmt.Errorf("create the informers of the controllers: %w", err)
	}
	g, ctx := errgroup.WithContext(ctx)
	for name, construct := range controller.Known() {
		c, err := construct(factory)
		if err != nil {
			return fmt.Errorf("create the controller %s: %w", name, err)
		}
		g.Go(func() error { return c.Run(workers, ctx) })
	}
	shared.SharedInformerFactory.Start(ctx.Done())
	shared.KubeSharedInformerFactory.Start(ctx.Done())
	shared.HTTP01ResourceMetadataInformersFactory.Start(ctx.Done())
	if hasGatewayAPI {
		shared.GWShared.Start(ctx.Done())
	}
	return g.Wait()
}

// enablesGatewayAPI reads the file that has the value `config` of the chart.
func enablesGatewayAPI(configFile string) (bool, error) {
	if configFile == "" {
		return false, nil
	}
	content, err := os.ReadFile(configFile)
	if err != nil {
		return false, fmt.Errorf("read the configuration: %w", err)
	}
	var config controllerconfig.ControllerConfiguration
	if err := yaml.UnmarshalStrict(content, &config); err != nil {
		return false, fmt.Errorf("read the configuration: %w", err)
	}
	return config.GatewayAPIConfig.Enabled != nil && *config.GatewayAPIConfig.Enabled, nil
}

// runSolver answers one challenge until its Pod is deleted.
func runSolver(ctx context.Context, args []string) error {
	var s solver.HTTP01Solver
	flags := pflag.NewFlagSet("cert-manager acmesolver", pflag.ContinueOnError)
	flags.IntVar(&s.ListenPort, "listen-port", 8089, "port of the server")
	flags.StringVar(&s.Domain, "domain", "", "host name of the challenge")
	flags.StringVar(&s.Token, "token", "", "end of the path of the challenge")
	flags.StringVar(&s.Key, "key", "", "answer to the challenge")
	if err := flags.Parse(args); err != nil {
		return err
	}
	failed := make(chan error, 1)
	go func() { failed <- s.Listen(ctx, klog.Background()) }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
		return nil
	}
}

// runInjector copies CAs into webhook configurations.
func runInjector(ctx context.Context, kubeconfig, health string) error {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return fmt.Errorf("read the kubeconfig of cainjector: %w", err)
	}
	// cainjector's field manager is what is before the slash.
	config.UserAgent = "cert-manager-cainjector/gangway"
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		clientgoscheme.AddToScheme, certmanagerscheme.AddToScheme,
		apiextensionsv1.AddToScheme, apiregistrationv1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			return fmt.Errorf("register the types of cainjector: %w", err)
		}
	}
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: scheme,
		// cainjector watches only the metadata of Secrets.
		Client:  client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}}}},
		Metrics: server.Options{BindAddress: "0"},

		HealthProbeBindAddress: health,
	})
	if err != nil {
		return fmt.Errorf("create the manager of cainjector: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return fmt.Errorf("add the health check: %w", err)
	}
	err = cainjector.RegisterAllInjectors(ctx, mgr, cainjector.SetupOptions{
		EnableCertificatesDataSource: true,
		EnabledReconcilersFor: map[string]bool{
			cainjector.MutatingWebhookConfigurationName:   true,
			cainjector.ValidatingWebhookConfigurationName: true,
		},
	})
	if err != nil {
		return fmt.Errorf("create the controllers of cainjector: %w", err)
	}
	return mgr.Start(ctx)
}
