// Package envoy generates the bootstrap files that connect Envoy to the control plane, from which it gets the rest of
// its configuration.
package envoy

import (
	"embed"
	"net"
	"strings"
	"text/template"

	"github.com/gangway-serving/gangway/gateway/ir"
)

//go:embed *.yaml
var files embed.FS

var templates = template.Must(template.ParseFS(files, "*.yaml"))

// Bootstrap returns Envoy's bootstrap configuration for a Pod with IPv4 or IPv6 addresses. It must be passed as an
// argument of a container that has the environment variables POD_IP and POD_IPS. TRUSTED_HOPS and TRUSTED_RANGES can
// contain the parameters for trusted proxies. controlPlane must be a valid HOST:PORT.
func Bootstrap(controlPlane string) string { return file("bootstrap.yaml", controlPlane) }

// Secrets returns the files that Envoy expects in /etc/gangway/tls next to the proxy Pod's certificate, by file name.
func Secrets(controlPlane string) map[string][]byte {
	secrets := map[string][]byte{}
	for _, name := range []string{"certificate.yaml", "ca.yaml"} {
		secrets[name] = []byte(file(name, controlPlane))
	}
	return secrets
}

func file(name, controlPlane string) string {
	values := struct {
		Host, Port, HostType string
		AdminPort            int
	}{HostType: "DNS", AdminPort: ir.AdminPort}
	values.Host, values.Port, _ = net.SplitHostPort(controlPlane) // The caller passes a valid address.
	if net.ParseIP(values.Host) != nil {
		values.HostType = "IP_ADDRESS"
	}
	var out strings.Builder
	if err := templates.ExecuteTemplate(&out, name, values); err != nil {
		panic(err) // The templates use only these values.
	}
	return out.String()
}
