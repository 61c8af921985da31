package main

import (
	"net"
	"slices"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/gateway/adminserver"
	"github.com/gangway-serving/gangway/gateway/identity"
)

const adminPort = "18081"

// adminOptions returns the admin API server's options. A conflict on the default port never prevents startup, because
// configuration files written for earlier releases may use that port for something else.
func adminOptions(o options, gate *startGate, certificates *identity.Identity) adminserver.Options {
	a, host := adminserver.Options{Admin: o.Admin, Ready: gate, GetCertificate: certificates.GetCertificate}, ""
	if o.insecure {
		a.GetCertificate, host = nil, "127.0.0.1"
	}
	if !a.Enabled || a.BindAddress != "" {
		return a
	}
	a.BindAddress, a.Optional = net.JoinHostPort(host, adminPort), true
	if slices.ContainsFunc([]string{o.XDS.BindAddress, o.MetricsBindAddress, o.HealthBindAddress, o.PprofBindAddress}, func(address string) bool {
		return strings.HasSuffix(address, ":"+adminPort)
	}) {
		ctrl.Log.Info("The admin API is off; set admin.bindAddress to a free port", "reason", "the configuration has another use for port "+adminPort)
		a.Enabled = false
	}
	return a
}
