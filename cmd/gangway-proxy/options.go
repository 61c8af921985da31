package main

import (
	"net"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	cliflag "k8s.io/component-base/cli/flag"

	"github.com/gangway-serving/gangway/internal/command"
)

const (
	accessLogJSON = "json"
	accessLogOff  = "off"
)

// options contains the values of the flags.
type options struct {
	controlPlane string
	node         string
	tlsDir       string
	stateFile    string

	address      string
	drainTimeout time.Duration
	traffic      traffic

	adminBindAddress string
	accessLog        string
	tracing          tracing
	audit            auditFlags
	logging          command.Logging
}

func defaultOptions() options {
	return options{
		drainTimeout:     defaults.DrainTimeout,
		adminBindAddress: ":18083",
		accessLog:        accessLogJSON,
		logging:          command.DefaultLogging(),
	}
}

// flags returns the flags that set the options, grouped and ordered as in the help text.
func (o *options) flags() cliflag.NamedFlagSets {
	var sets cliflag.NamedFlagSets

	fs := sets.FlagSet("configuration")
	fs.StringVar(&o.controlPlane, "control-plane", o.controlPlane,
		"The `host:port` of the gangway-gateway xDS server. Required.")
	fs.StringVar(&o.node, "node", o.node,
		"The `name` of this proxy Pod: NAMESPACE/GATEWAY/POD. Required.")
	fs.StringVar(&o.tlsDir, "tls-dir", o.tlsDir,
		"The `directory` that contains tls.crt, tls.key and ca.crt for connections to the control plane. "+
			"The files are read again for each connection. Default: no TLS, which the control plane accepts only from the same machine.")
	fs.StringVar(&o.stateFile, "state-file", o.stateFile,
		"The `file` that stores the latest configuration, including private keys, so that the proxy can restart without the control plane. Default: none.")

	fs = sets.FlagSet("requests")
	fs.StringVar(&o.address, "address", o.address,
		"The `IP` address to which the Gateway's listeners bind. Default: all addresses.")
	fs.DurationVar(&o.drainTimeout, "drain-timeout", o.drainTimeout,
		"Maximum time for open requests to complete after SIGTERM or SIGINT, or after their listener is removed. "+
			"A second signal terminates the process immediately.")

	o.traffic.addFlags(&sets)

	fs = sets.FlagSet("observability")
	fs.StringVar(&o.adminBindAddress, "admin-bind-address", o.adminBindAddress,
		"The `host:port` that serves /healthz (the process is running), /readyz (it has a configuration) and /metrics over HTTP.")
	fs.StringVar(&o.accessLog, "access-log", o.accessLog,
		"The `format` of the access log on stdout: json (one object per request) or off.")
	o.tracing.addFlags(fs)
	o.logging.AddFlags(fs)

	o.audit.addFlags(&sets)

	return sets
}

// validate returns all errors in the options.
func (o *options) validate() field.ErrorList {
	_, errs := o.traffic.parse()
	if host, _, err := command.SplitAddress(o.controlPlane); err != nil || host == "" {
		errs = append(errs, command.Invalid("control-plane", o.controlPlane, "must be host:port; for example gangway-gateway.gangway-system.svc:18080"))
	}
	if parts := strings.Split(o.node, "/"); len(parts) != 3 || slices.Contains(parts, "") {
		errs = append(errs, command.Invalid("node", o.node, "must be NAMESPACE/GATEWAY/POD; for example ai/llm/llm-gangway-0"))
	}
	if o.address != "" && net.ParseIP(o.address) == nil {
		errs = append(errs, command.Invalid("address", o.address, "must be an IP address; omit it to listen on all addresses"))
	}
	if o.drainTimeout <= 0 {
		errs = append(errs, command.Invalid("drain-timeout", o.drainTimeout, "must be positive; for example 1m"))
	}
	errs = append(errs, command.ValidateListeners([]command.Listener{{Flag: "admin-bind-address", Address: o.adminBindAddress}})...)
	if o.accessLog != accessLogJSON && o.accessLog != accessLogOff {
		errs = append(errs, command.Invalid("access-log", o.accessLog, "must be json or off"))
	}
	_, auditErrs := o.audit.parse()
	return slices.Concat(errs, o.tracing.validate(), auditErrs, o.logging.Validate())
}
