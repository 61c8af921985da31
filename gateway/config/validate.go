package config

import (
	"fmt"
	"net"
	"regexp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/client-go/tools/leaderelection"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// controllerName is the pattern that the Gateway API requires of a controller name.
var controllerName = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$`)

// validate returns an error for each invalid value.
func (c *Config) validate() field.ErrorList {
	var errs field.ErrorList
	invalid := func(path string, value any, format string, args ...any) {
		if d, ok := value.(metav1.Duration); ok {
			value = d.Duration.String()
		}
		errs = append(errs, field.Invalid(field.NewPath(path), value, fmt.Sprintf(format, args...)))
	}

	if !controllerName.MatchString(c.ControllerName) {
		invalid("controllerName", c.ControllerName, "must be a domain and a path, for example gangway.dev/gateway-controller")
	}
	fieldOf := map[string]string{}
	for _, l := range []struct {
		path, address string
		used          bool
	}{
		{"xds.bindAddress", c.XDS.BindAddress, true},
		{"metricsBindAddress", c.MetricsBindAddress, true},
		{"healthBindAddress", c.HealthBindAddress, true},
		{"admin.bindAddress", c.Admin.BindAddress, c.Admin.Enabled},
		{"pprofBindAddress", c.PprofBindAddress, c.PprofBindAddress != ""},
	} {
		if !l.used {
			continue
		}
		_, port, err := command.SplitAddress(l.address)
		switch other, taken := fieldOf[port]; {
		case err != nil:
			invalid(l.path, l.address, "%s", err)
		case taken:
			invalid(l.path, l.address, "uses the same port as %s; use different ports", other)
		default:
			fieldOf[port] = l.path
		}
	}
	for i, host := range c.XDS.Hosts {
		if net.ParseIP(host) == nil && len(validation.IsDNS1123Subdomain(host)) > 0 {
			invalid(fmt.Sprintf("xds.hosts[%d]", i), host, "must be a DNS name or an IP address without scheme and port")
		}
	}
	for _, l := range []struct {
		path  string
		value int
	}{
		{"limits.listeners", c.Limits.Listeners},
		{"limits.routes", c.Limits.Routes},
		{"limits.routesPerListener", c.Limits.RoutesPerListener},
		{"limits.rulesPerRoute", c.Limits.RulesPerRoute},
		{"limits.backendsPerRule", c.Limits.BackendsPerRule},
		{"limits.endpoints", c.Limits.Endpoints},
		{"dataPlane.replicas", int(c.DataPlane.Replicas)},
		{"admin.requestsPerSecond", c.Admin.RequestsPerSecond},
	} {
		if l.value < 0 {
			invalid(l.path, l.value, "must not be negative")
		}
	}
	if a := c.DataPlane.ControlPlaneAddress; a != "" {
		if host, _, err := command.SplitAddress(a); err != nil || host == "" {
			invalid("dataPlane.controlPlaneAddress", a, "must be host:port, for example gangway-gateway.gangway-system.svc:18080")
		}
	}

	if c.SettleDelay.Duration < 0 {
		invalid("settleDelay", c.SettleDelay, "must not be negative")
	}
	if c.SettleMax.Duration < c.SettleDelay.Duration {
		invalid("settleMax", c.SettleMax, "must not be less than settleDelay, which is %s", c.SettleDelay.Duration)
	}
	if c.StartupTimeout.Duration <= 0 {
		invalid("startupTimeout", c.StartupTimeout, "must be positive")
	}
	if c.ShutdownTimeout.Duration <= 0 {
		invalid("shutdownTimeout", c.ShutdownTimeout, "must be positive")
	}
	if n := c.NodeStatus; n.Debounce.Duration <= 0 {
		invalid("nodeStatus.debounce", n.Debounce, "must be positive")
	} else if n.DebounceMax.Duration < n.Debounce.Duration {
		invalid("nodeStatus.debounceMax", n.DebounceMax, "must not be less than debounce, which is %s", n.Debounce.Duration)
	}
	if c.NodeStatus.QueueSize < 1 {
		invalid("nodeStatus.queueSize", c.NodeStatus.QueueSize, "must be positive")
	}
	if e := c.LeaderElection; e.Enabled {
		if len(validation.IsDNS1123Subdomain(e.ID)) > 0 {
			invalid("leaderElection.id", e.ID, "must be a valid Lease name (lowercase letters, digits, - and .), for example gangway-gateway")
		}
		// These checks follow client-go's rules for leader election. The minimum of 1s is needed because a Lease stores
		// its duration in whole seconds.
		if least := time.Duration(leaderelection.JitterFactor * float64(e.RetryPeriod.Duration)); e.RenewDeadline.Duration <= least {
			invalid("leaderElection.renewDeadline", e.RenewDeadline, "must be more than %s, %v times retryPeriod", least, leaderelection.JitterFactor)
		}
		if e.RetryPeriod.Duration <= 0 {
			invalid("leaderElection.retryPeriod", e.RetryPeriod, "must be positive")
		}
		if e.LeaseDuration.Duration <= e.RenewDeadline.Duration || e.LeaseDuration.Duration < time.Second {
			invalid("leaderElection.leaseDuration", e.LeaseDuration, "must be 1s or more, and more than renewDeadline, which is %s", e.RenewDeadline.Duration)
		}
	}
	return append(errs, c.Admin.validate(field.NewPath("admin"))...)
}

func (a *Admin) validate(path *field.Path) field.ErrorList {
	if !a.Enabled {
		return nil
	}
	var errs field.ErrorList
	for _, f := range []struct{ name, file string }{{"readOnlyTokenFile", a.ReadOnlyTokenFile}, {"fullTokenFile", a.FullTokenFile}} {
		if f.file == "" {
			continue
		}
		if _, err := adminapi.ReadTokens(f.file); err != nil {
			errs = append(errs, field.Invalid(path.Child(f.name), f.file, err.Error()))
		}
	}
	if !a.KubernetesAuth && a.ReadOnlyTokenFile == "" && a.FullTokenFile == "" && !command.IsLoopback(a.BindAddress) {
		errs = append(errs, field.Invalid(path.Child("kubernetesAuth"), false,
			"the admin API would be open to everyone; set it to true, set readOnlyTokenFile or fullTokenFile, or set bindAddress to 127.0.0.1:18081"))
	}
	return errs
}
