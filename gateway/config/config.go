// Package config defines, parses and validates the configuration file of the Gateway's control plane.
package config

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Config is the content of the control plane's configuration file. All fields are optional.
type Config struct {
	// ControllerName selects the GatewayClasses that this control plane manages, by their spec.controllerName.
	ControllerName string `json:"controllerName"`
	XDS            XDS    `json:"xds"`
	// MetricsBindAddress and HealthBindAddress have the form host:port. An empty host means all addresses.
	MetricsBindAddress string `json:"metricsBindAddress"`
	HealthBindAddress  string `json:"healthBindAddress"`
	// Changes to Kubernetes objects are translated into proxy configuration once no further change has arrived for
	// SettleDelay, and at the latest after SettleMax.
	SettleDelay metav1.Duration `json:"settleDelay"`
	SettleMax   metav1.Duration `json:"settleMax"`
	Limits      Limits          `json:"limits"`
	// StartupTimeout limits how long the process waits for the API server, and then how long it may take to become
	// ready. The process exits if either takes longer.
	StartupTimeout  metav1.Duration `json:"startupTimeout"`
	ShutdownTimeout metav1.Duration `json:"shutdownTimeout"`
	LeaderElection  LeaderElection  `json:"leaderElection"`
	DataPlane       DataPlane       `json:"dataPlane"`
	Admin           Admin           `json:"admin"`
	NodeStatus      NodeStatus      `json:"nodeStatus"`
	// PprofBindAddress is the address at which Go's pprof profiles are served. If it is empty, they are not served.
	PprofBindAddress string `json:"pprofBindAddress"`
}

// Admin configures the admin API.
type Admin struct {
	Enabled     bool   `json:"enabled"`
	BindAddress string `json:"bindAddress"`
	// KubernetesAuth makes the admin API accept the tokens that the Kubernetes API server authenticates and authorizes.
	KubernetesAuth bool `json:"kubernetesAuth"`
	// ReadOnlyTokenFile and FullTokenFile are the paths of files that list static tokens, one per line.
	ReadOnlyTokenFile string `json:"readOnlyTokenFile"`
	FullTokenFile     string `json:"fullTokenFile"`
	// RequestsPerSecond is the rate limit for each client address. 0 means no limit.
	RequestsPerSecond int `json:"requestsPerSecond"`
}

// NodeStatus configures when the state of each proxy Pod (an xDS node) is written to its Lease.
type NodeStatus struct {
	// A proxy Pod's state is written once it has not changed for Debounce, and at the latest after DebounceMax.
	Debounce    metav1.Duration `json:"debounce"`
	DebounceMax metav1.Duration `json:"debounceMax"`
	// QueueSize is how many proxy Pods can have a write queued at once. Other Pods wait until the queue has space.
	QueueSize int `json:"queueSize"`
}

// XDS configures the xDS server, to which proxy Pods connect.
type XDS struct {
	BindAddress string `json:"bindAddress"`
	// Hosts are DNS names and IP addresses to include in the serving certificate, in addition to the Service's name.
	Hosts []string `json:"hosts"`
}

// Limits caps the size of the translated configuration. The fields correspond to translate.Limits, and 0 means no
// limit.
type Limits struct {
	Listeners         int `json:"listeners"`
	Routes            int `json:"routes"`
	RoutesPerListener int `json:"routesPerListener"`
	RulesPerRoute     int `json:"rulesPerRoute"`
	BackendsPerRule   int `json:"backendsPerRule"`
	Endpoints         int `json:"endpoints"`
}

// LeaderElection configures the election of the replica that writes to the API server.
type LeaderElection struct {
	Enabled       bool            `json:"enabled"`
	LeaseDuration metav1.Duration `json:"leaseDuration"`
	RenewDeadline metav1.Duration `json:"renewDeadline"`
	RetryPeriod   metav1.Duration `json:"retryPeriod"`
	// ID is the name of the leader election Lease.
	ID string `json:"id"`
}

// DataPlane configures the proxy Pods that are created for each Gateway.
type DataPlane struct {
	// Image is the proxy Pods' image. It defaults to the control plane's own image.
	Image    string `json:"image"`
	Replicas int32  `json:"replicas"`
	// ControlPlaneAddress is the host:port to which proxy Pods connect. It defaults to the control plane's Service.
	ControlPlaneAddress string `json:"controlPlaneAddress"`
}

// Default returns the default configuration, which is what an empty file yields.
func Default() Config {
	return Config{
		ControllerName:     "gangway.dev/gateway-controller",
		XDS:                XDS{BindAddress: ":18080"},
		MetricsBindAddress: ":18082",
		HealthBindAddress:  ":18083",
		SettleDelay:        metav1.Duration{Duration: 20 * time.Millisecond},
		SettleMax:          metav1.Duration{Duration: 500 * time.Millisecond},
		Limits:             Limits{Listeners: 1_000, Routes: 10_000, RoutesPerListener: 5_000, RulesPerRoute: 16, BackendsPerRule: 16, Endpoints: 100_000},
		StartupTimeout:     metav1.Duration{Duration: time.Minute},
		ShutdownTimeout:    metav1.Duration{Duration: 20 * time.Second},
		LeaderElection: LeaderElection{
			Enabled:       true,
			ID:            "gangway-gateway",
			LeaseDuration: metav1.Duration{Duration: 15 * time.Second},
			RenewDeadline: metav1.Duration{Duration: 10 * time.Second},
			RetryPeriod:   metav1.Duration{Duration: 2 * time.Second},
		},
		DataPlane: DataPlane{Replicas: 2},
		Admin:     Admin{Enabled: true, BindAddress: ":18081", KubernetesAuth: true, RequestsPerSecond: 20},
		NodeStatus: NodeStatus{
			Debounce:    metav1.Duration{Duration: 250 * time.Millisecond},
			DebounceMax: metav1.Duration{Duration: 2 * time.Second},
			QueueSize:   128,
		},
	}
}
