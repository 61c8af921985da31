package certs

import (
	"crypto/tls"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Mode selects who issues the serving certificate.
type Mode string

const (
	// SelfManaged means that Gangway issues and renews both a CA and the certificate.
	SelfManaged Mode = "self-managed"
	// CertManager means that cert-manager issues and renews the certificate.
	CertManager Mode = "cert-manager"
)

// Modes returns all modes, in the order in which the help text lists them.
func Modes() []Mode { return []Mode{SelfManaged, CertManager} }

// These are the names of the Secret that self-managed mode uses, and of Gangway's webhook configurations.
const (
	SecretName              = "gangway-webhook-tls"
	ValidatingConfiguration = "gangway-validating"
	MutatingConfiguration   = "gangway-mutating"
)

// metricsService is the name of the Service for the metrics server, which uses the same certificate as the webhooks.
const metricsService = "gangway-metrics"

// Options configures how the serving certificate is issued or loaded.
type Options struct {
	Mode Mode
	// Namespace is the namespace of the Secret and of the webhook Service.
	Namespace string
	// ServiceName is the name of the webhook Service. The API server calls <ServiceName>.<Namespace>.svc.
	ServiceName string
	// ExtraHosts are additional DNS names and IP addresses in a self-managed certificate, for API servers
	// that call the webhooks by URL.
	ExtraHosts []string
	// Dir is the directory that contains tls.crt, tls.key and optionally ca.crt. It is used only in CertManager mode.
	Dir string
	// Policy defines the lifetime of self-managed certificates. Default: DefaultPolicy.
	Policy Policy
	// Clock returns the current time. Default: the real clock.
	Clock clock.PassiveClock
	// OnPresent, if set, is called with the certificate's expiry time whenever the server starts to use a new
	// certificate.
	OnPresent func(notAfter time.Time)
	// OnConfigurations, if set, is called with the existing webhook configurations at startup and after each change.
	OnConfigurations func(existing []client.Object)
}

// Certificates manages the certificate of the webhook server and the metrics server.
type Certificates struct {
	opts    Options
	serving *serving
}

// New returns the Certificates for one replica. Nothing is read or written until SetupWithManager is called.
func New(opts Options) *Certificates {
	if opts.Policy == (Policy{}) {
		opts.Policy = DefaultPolicy()
	}
	if opts.Clock == nil {
		opts.Clock = clock.RealClock{}
	}
	if opts.OnPresent == nil {
		opts.OnPresent = func(time.Time) {}
	}
	if opts.OnConfigurations == nil {
		opts.OnConfigurations = func([]client.Object) {}
	}
	return &Certificates{opts: opts, serving: &serving{host: hosts(opts)[0], onPresent: opts.OnPresent}}
}

// TLS configures a server to use the current certificate for each handshake, and TLS 1.2 or later.
func (c *Certificates) TLS(config *tls.Config) {
	config.MinVersion = tls.VersionTLS12
	config.GetCertificate = c.serving.getCertificate
}

// SetupWithManager registers the controllers that the mode requires.
func (c *Certificates) SetupWithManager(mgr ctrl.Manager) error {
	if !slices.Contains(Modes(), c.opts.Mode) {
		return fmt.Errorf("unknown certificate mode %q: must be one of %v", c.opts.Mode, Modes())
	}
	return c.setup(mgr)
}

// hosts returns the host names that the certificate must cover, so that API servers can call the webhooks and
// Prometheus can scrape the metrics. The webhook Service's name comes first.
func hosts(opts Options) []string {
	service := opts.ServiceName + "." + opts.Namespace + ".svc"
	return append([]string{service, service + ".cluster.local", metricsService + "." + opts.Namespace + ".svc"}, opts.ExtraHosts...)
}
