package routing

import (
	"crypto/tls"
	"errors"
	"fmt"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	corsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/cors/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	routerv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/router/v3"
	inspectorv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/listener/tls_inspector/v3"
	managerv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	tcpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/tcp_proxy/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	"google.golang.org/protobuf/types/known/anypb"
)

// Listener is the configuration for accepting connections at one address.
type Listener struct {
	Name, Address string
	// UDP is set if the Listener forwards datagrams. Such a Listener has no Chains.
	UDP *Connections
	// TLS is true if all connections to the Listener use TLS.
	TLS bool
	// Forwards is true if at least one Chain forwards raw connections instead of handling HTTP.
	Forwards bool

	// exact holds the chains by exact server name. suffixes holds the chains for wildcard names, keyed by a suffix such
	// as .example.com.
	exact, suffixes map[string]*Chain
	others          *Chain
}

// Chain is a filter chain of a Listener. It handles the connections for a set of TLS server names, or all remaining
// connections.
type Chain struct {
	// Routes routes the HTTP requests. If it is nil, the Chain forwards raw connections as Connections specifies.
	Routes      *Routes
	Connections *Connections
	// TLS holds the certificates for terminating TLS. It is nil if the proxy does not terminate TLS.
	TLS *tls.Config
	// WebSocket is true if requests may upgrade to the WebSocket protocol.
	WebSocket bool
	// TrustedHops is the number of proxies in front of this proxy whose X-Forwarded-For entries are trusted.
	TrustedHops int
}

// Chain returns the Chain for the server name of a TLS handshake, or nil.
func (l *Listener) Chain(serverName string) *Chain {
	serverName = strings.ToLower(serverName)
	if c := l.exact[serverName]; c != nil {
		return c
	}
	if c := wildcard(l.suffixes, serverName); c != nil {
		return c
	}
	return l.others
}

func (l *Listener) key() string {
	if l.UDP != nil {
		return "udp/" + l.Address
	}
	return l.Address
}

// compileListener compiles an xDS listener. missing names the resources that the listener needs and that have not
// arrived yet.
func (t *Table) compileListener(source *listenerv3.Listener) (l *Listener, missing []string, err error) {
	if err := check(source); err != nil {
		return nil, nil, err
	}
	l = &Listener{Name: source.GetName(), exact: map[string]*Chain{}, suffixes: map[string]*Chain{}}
	if source.GetAddress().GetSocketAddress().GetProtocol() == corev3.SocketAddress_UDP {
		err := l.compileUDP(source)
		return l, nil, err
	}
	l.Address, err = address(source.GetAddress(), corev3.SocketAddress_TCP)
	if err != nil {
		return nil, nil, err
	}
	for i, f := range source.GetListenerFilters() {
		if err := unpack(fmt.Sprintf("listener_filters[%d]", i), f.GetTypedConfig(), &inspectorv3.TlsInspector{}); err != nil {
			return nil, nil, err
		}
	}
	if len(source.GetFilterChains()) == 0 {
		return nil, nil, errors.New("filter_chains is empty; add one")
	}
	for i, f := range source.GetFilterChains() {
		c, needs, err := t.compileChain(f)
		if err == nil {
			err = l.add(f, c)
		}
		if err != nil {
			return nil, nil, fmt.Errorf("filter_chains[%d]: %w", i, err)
		}
		missing = append(missing, needs...)
	}
	return l, missing, nil
}

func (l *Listener) add(f *listenerv3.FilterChain, c *Chain) error {
	names, protocol := f.GetFilterChainMatch().GetServerNames(), f.GetFilterChainMatch().GetTransportProtocol()
	if protocol != "" && protocol != "tls" {
		return fmt.Errorf("transport_protocol is %q; this proxy supports only tls", protocol)
	}
	secure := c.TLS != nil || protocol == "tls" || len(names) > 0
	if secure && c.TLS == nil && c.Connections == nil {
		return errors.New("server_names needs TLS; add a transport_socket")
	}
	if len(l.exact)+len(l.suffixes) == 0 && l.others == nil {
		l.TLS = secure
	} else if !l.TLS || !secure {
		return errors.New("a listener without TLS has one filter chain, and all others need TLS; use another port")
	}
	l.Forwards = l.Forwards || c.Connections != nil
	if len(names) == 0 {
		if l.others != nil {
			return errors.New("a second filter chain has no server_names; add them")
		}
		l.others = c
	}
	for _, name := range names {
		chains, key := l.exact, strings.ToLower(name)
		if suffix, ok := strings.CutPrefix(key, "*."); ok {
			chains, key = l.suffixes, "."+suffix
		}
		if chains[key] != nil {
			return fmt.Errorf("server name %q exists twice; use it in one filter chain", name)
		}
		chains[key] = c
	}
	return nil
}

func (t *Table) compileChain(f *listenerv3.FilterChain) (c *Chain, missing []string, err error) {
	if len(f.GetFilters()) != 1 {
		return nil, nil, fmt.Errorf("%d filters; this proxy supports only one, the HttpConnectionManager or the TcpProxy", len(f.GetFilters()))
	}
	if config := f.GetFilters()[0].GetTypedConfig(); config.MessageIs(&tcpproxyv3.TcpProxy{}) {
		c = &Chain{}
		c.Connections, err = compileConnections(config)
	} else {
		c, err = t.compileManager(config, &missing)
	}
	if err != nil {
		return nil, nil, err
	}
	if socket := f.GetTransportSocket(); socket != nil {
		c.TLS, err = t.compileTLS(socket, &missing)
	}
	return c, missing, err
}

func (t *Table) compileManager(config *anypb.Any, missing *[]string) (*Chain, error) {
	var m managerv3.HttpConnectionManager
	if err := unpack("filters[0]", config, &m); err != nil {
		return nil, err
	}
	for i, h := range m.GetHttpFilters() {
		if h.GetTypedConfig().MessageIs(&extprocv3.ExternalProcessor{}) {
			if err := checkPickerFilter(h); err != nil {
				return nil, fmt.Errorf("http_filters[%d]: %w", i, err)
			}
			continue
		}
		var filter message = &routerv3.Router{}
		if h.GetTypedConfig().MessageIs(&corsv3.Cors{}) {
			filter = &corsv3.Cors{}
		}
		if err := unpack(fmt.Sprintf("http_filters[%d]", i), h.GetTypedConfig(), filter); err != nil {
			return nil, err
		}
	}
	c := &Chain{TrustedHops: int(m.GetXffNumTrustedHops())}
	for _, u := range m.GetUpgradeConfigs() {
		if !strings.EqualFold(u.GetUpgradeType(), "websocket") {
			return nil, fmt.Errorf("upgrade_configs has type %q; this proxy supports only websocket", u.GetUpgradeType())
		}
		c.WebSocket = true
	}
	name := m.GetRds().GetRouteConfigName()
	c.Routes = t.routes[name]
	if c.Routes == nil {
		*missing = append(*missing, "RouteConfiguration "+name)
	}
	return c, nil
}

// minTLSVersions maps the supported xDS values for a Listener's minimum TLS version to the constants of crypto/tls.
var minTLSVersions = map[tlsv3.TlsParameters_TlsProtocol]uint16{
	tlsv3.TlsParameters_TLS_AUTO: tls.VersionTLS12,
	tlsv3.TlsParameters_TLSv1_2:  tls.VersionTLS12,
	tlsv3.TlsParameters_TLSv1_3:  tls.VersionTLS13,
}

func (t *Table) compileTLS(socket *corev3.TransportSocket, missing *[]string) (*tls.Config, error) {
	var d tlsv3.DownstreamTlsContext
	if err := unpack("transport_socket", socket.GetTypedConfig(), &d); err != nil {
		return nil, err
	}
	common := d.GetCommonTlsContext()
	version, ok := minTLSVersions[common.GetTlsParams().GetTlsMinimumProtocolVersion()]
	if !ok {
		return nil, fmt.Errorf("transport_socket: tls_minimum_protocol_version is %s; use TLSv1_2 or TLSv1_3", common.GetTlsParams().GetTlsMinimumProtocolVersion())
	}
	c := &tls.Config{MinVersion: version, NextProtos: common.GetAlpnProtocols()}
	if len(common.GetTlsCertificateSdsSecretConfigs()) == 0 {
		return nil, errors.New("transport_socket: tls_certificate_sds_secret_configs is empty; add a certificate")
	}
	for _, s := range common.GetTlsCertificateSdsSecretConfigs() {
		if secret := t.secret(s, missing); secret != nil && secret.certificate == nil {
			return nil, fmt.Errorf("transport_socket: Secret %q has no tls_certificate; add it", s.GetName())
		} else if secret != nil {
			c.Certificates = append(c.Certificates, *secret.certificate)
		}
	}
	return c, t.validateClients(c, &d, missing)
}

// validateClients configures c to validate client certificates as d specifies.
func (t *Table) validateClients(c *tls.Config, d *tlsv3.DownstreamTlsContext, missing *[]string) error {
	common, required := d.GetCommonTlsContext(), d.GetRequireClientCertificate().GetValue()
	authorities, combined := common.GetValidationContextSdsSecretConfig(), common.GetCombinedValidationContext()
	if combined != nil {
		authorities = combined.GetValidationContextSdsSecretConfig()
	}
	untrusted := combined.GetDefaultValidationContext().GetTrustChainVerification() == tlsv3.CertificateValidationContext_ACCEPT_UNTRUSTED
	switch {
	case common.GetValidationContext() != nil, len(combined.GetDefaultValidationContext().GetMatchTypedSubjectAltNames()) > 0:
		return errors.New("transport_socket: this proxy validates clients only with validation_context_sds_secret_config, without their names")
	case authorities == nil && required:
		return errors.New("transport_socket: require_client_certificate needs a validation context; add validation_context_sds_secret_config")
	case authorities == nil:
		return nil
	case required && untrusted:
		c.ClientAuth = tls.RequireAnyClientCert
	case required:
		c.ClientAuth = tls.RequireAndVerifyClientCert
	case untrusted:
		c.ClientAuth = tls.RequestClientCert
	default:
		c.ClientAuth = tls.VerifyClientCertIfGiven
	}
	if secret := t.secret(authorities, missing); secret != nil && secret.authorities == nil {
		return fmt.Errorf("transport_socket: Secret %q has no validation_context; add it", authorities.GetName())
	} else if secret != nil {
		c.ClientCAs = secret.authorities
	}
	return nil
}
