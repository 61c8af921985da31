package main

import (
	"cmp"
	"fmt"
	"os"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/internal/cachefreshness"
	"github.com/gangway-serving/gangway/gateway/adminserver"
	"github.com/gangway-serving/gangway/gateway/autoscaler"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/identity"
	"github.com/gangway-serving/gangway/gateway/infra"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/gateway/source"
	"github.com/gangway-serving/gangway/gateway/status"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
)

// addComponents adds the control plane's servers and controllers to the manager, and tells gate which of them readiness
// depends on.
func addComponents(mgr ctrl.Manager, o options, gate *startGate, certificates *identity.Identity, monitor *cachefreshness.Monitor) error {
	controllerName := gatewayv1.GatewayController(o.ControllerName)
	pod := os.Getenv("POD_NAME")
	if err := mgr.Add(healthServer(o.HealthBindAddress, gate)); err != nil {
		return fmt.Errorf("add the health server: %w", err)
	}
	configurations := store.New(metrics.Registry)
	dataPlanes, err := nodes.SetupWithManager(mgr, nodes.Options{
		Replica:     cmp.Or(pod, string(uuid.NewUUID())),
		Debounce:    o.NodeStatus.Debounce.Duration,
		DebounceMax: o.NodeStatus.DebounceMax.Duration,
		QueueSize:   o.NodeStatus.QueueSize,
	}, metrics.Registry)
	if err != nil {
		return fmt.Errorf("set up the proxy Pod registry: %w", err)
	}
	writer, err := status.SetupWithManager(mgr, status.Options{ControllerName: controllerName, Namespace: o.namespace, ReplicasArePods: pod != ""})
	if err != nil {
		return fmt.Errorf("set up the status: %w", err)
	}
	loads := writer.Loads()
	loads.ShareGPUs(o.shareGPUs)
	if err := mgr.Add(loads.Metrics(metrics.Registry)); err != nil {
		return fmt.Errorf("add the metrics of reports: %w", err)
	}
	if err := autoscaler.SetupWithManager(mgr, loads, metrics.Registry); err != nil {
		return fmt.Errorf("set up the autoscaler: %w", err)
	}
	admin := adminserver.Options{Admin: o.Admin, Ready: gate}
	if !o.insecure {
		admin.GetCertificate = certificates.GetCertificate
	}
	api, err := adminserver.SetupWithManager(mgr, admin, metrics.Registry)
	if err != nil {
		return fmt.Errorf("set up the admin API: %w", err)
	}
	objects, err := source.SetupWithManager(mgr, source.Options{
		Translate:   translate.Options{ControllerName: controllerName, Limits: translate.Limits(o.Limits)},
		Namespace:   o.namespace,
		HTTPProxy:   o.httpProxy,
		SettleDelay: o.SettleDelay.Duration,
		SettleMax:   o.SettleMax.Duration,
		Store:       configurations,
		OnResult:    writer.Publish,
		OnPublish: func(r *input.Resources, result *translate.Result, published map[types.NamespacedName]*xds.Resources) {
			loads.Publish(r, result)
			api.Publish(r, result, published)
		},
	}, metrics.Registry)
	if err != nil {
		return fmt.Errorf("set up the source: %w", err)
	}
	monitor.PendingSince = objects.PendingSince
	if err := monitor.SetupWithManager(mgr); err != nil {
		return fmt.Errorf("set up the probes of the API server: %w", err)
	}
	promauto.With(metrics.Registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_gateway_stale_seconds",
		Help: "Time since this replica lost its API server connection. The value is 0 unless the replica is unready because of the lost connection.",
	}, monitor.StaleSeconds)
	promauto.With(metrics.Registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_gateway_forbidden_namespaces",
		Help: "Number of watched namespaces in which the control plane has no permission. It ignores changes in them.",
	}, watchscope.Of(mgr).ForbiddenCount)
	gate.stale = monitor.Err
	server := &xdsServer{Server: discovery.New(configurations, mgr.GetLogger().WithName("xds"), metrics.Registry), address: o.XDS.BindAddress}
	server.Freshness = monitor
	server.Elected = mgr.Elected()
	server.RefreshKeySet = objects.RefreshKeySet
	server.Observer = loads.WithAdvice(dataPlanes)
	if err := mgr.Add(server); err != nil {
		return fmt.Errorf("add the xDS server: %w", err)
	}
	gate.components = []func() string{objects.Missing, server.missing, api.Missing}
	if o.insecure {
		return nil
	}

	if err := certificates.SetupWithManager(mgr); err != nil {
		return fmt.Errorf("set up the certificates: %w", err)
	}
	server.tls = certificates.ServerTLS()
	gate.components = append(gate.components, func() string {
		if certificates.Ready(nil) != nil {
			return "CA in Secret " + identity.SecretName
		}
		return ""
	})
	if err := infra.SetupWithManager(mgr, infra.Options{
		ControllerName:      controllerName,
		Namespace:           o.namespace,
		ControlPlaneAddress: cmp.Or(o.DataPlane.ControlPlaneAddress, o.host()+":18080"),
		Identity:            certificates,
		Defaults:            infra.DefaultParameters(o.DataPlane.Image, o.DataPlane.Replicas),
		Pod:                 pod,
		Report:              writer.SetInfrastructure,
	}); err != nil {
		return fmt.Errorf("set up the data plane: %w", err)
	}
	return nil
}
