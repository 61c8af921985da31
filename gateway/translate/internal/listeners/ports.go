package listeners

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// Port is a port on which the proxy Pods listen.
type Port struct {
	Number int32
	UDP    bool
	// Tables contains one Table shared by all listeners if the protocol is HTTP, and otherwise one Table for each
	// listener.
	Tables []Table
}

// Table groups the hosts that the routes of one or more listeners are served on. For HTTP and HTTPS, it becomes the
// ir.RouteTable that its Chain names. For other protocols, each host becomes a copy of the Chain.
type Table struct {
	// ID is unique among the Tables of all Gateways.
	ID    string
	Chain ir.Chain
	// Reserved lists the domains that exist even without a route, so that a less specific domain does not get their
	// requests.
	Reserved []string
	// Misdirected lists the domains of other listeners, which get status 421 here. A client sends such requests when it
	// reuses a connection for another hostname in the certificate, and retries them on a new connection after the 421.
	Misdirected []string
}

// socket is a port number and transport protocol, which several listeners can share.
type socket struct {
	port int32
	udp  bool
}

func (l *Listener) socket() socket { return socket{l.Port, l.Protocol == gatewayv1.UDPProtocolType} }

// openPorts assigns a Table to each listener that is served. It returns the Ports to open, and the Secrets that they
// refer to.
func openPorts(listeners []*Listener) (ports []Port, secrets []ir.Secret) {
	sharing := map[socket]neighbors{}
	for _, l := range listeners {
		if l.ownsHostname() {
			sharing[l.socket()] = append(sharing[l.socket()], l)
		}
		if l.isServed() {
			secrets = append(append(secrets, l.authorities...), l.certificates...)
		}
	}
	for s, all := range sharing {
		if slices.ContainsFunc(all, (*Listener).isServed) {
			ports = append(ports, Port{Number: s.port, UDP: s.udp, Tables: all.divide()})
		}
	}
	slices.SortFunc(ports, func(a, b Port) int {
		return (&ir.Listener{Port: a.Number, UDP: a.UDP}).Compare(&ir.Listener{Port: b.Number, UDP: b.UDP})
	})
	return ports, secrets
}

// neighbors are the listeners that own a hostname on one port. Their hostnames all differ.
type neighbors []*Listener

// divide partitions the port's hostnames among its listeners, and returns the listeners' Tables.
func (n neighbors) divide() []Table {
	slices.SortFunc(n, func(a, b *Listener) int { return cmp.Compare(a.nameInGateway(), b.nameInGateway()) })
	for _, l := range n {
		l.narrower = n.narrowerThan(l)
	}
	if n[0].Protocol == gatewayv1.HTTPProtocolType {
		return []Table{n.shareTable()}
	}
	tables := make([]Table, len(n))
	for i, l := range n {
		tables[i] = n.tableOf(l)
		if l.isServed() {
			l.Table = tables[i].ID
		}
	}
	return tables
}

// nameInGateway returns a name for the listener that is unique within a Gateway and its ListenerSets.
func (l *Listener) nameInGateway() string {
	if l.Parent.Kind == objectindex.Gateway {
		return l.Name
	}
	return l.Parent.String() + "/" + l.Name
}

func (n neighbors) narrowerThan(l *Listener) (hostnames []string) {
	if !strings.HasPrefix(domainOf(l.Hostname), "*") {
		return nil
	}
	for _, other := range n {
		if other != l && hostpattern.Covers(l.Hostname, other.Hostname) {
			hostnames = append(hostnames, other.Hostname)
		}
	}
	return hostnames
}

// shareTable assigns a single Table to all listeners on a plain HTTP port, because without TLS the hostname is known
// only from the request.
func (n neighbors) shareTable() Table {
	name := strconv.Itoa(int(n[0].Port))
	t := Table{ID: n[0].Gateway.String() + "/" + name, Chain: ir.Chain{Table: name}}
	for _, l := range n {
		if l.isServed() {
			l.Table = t.ID
		}
		t.Reserved = append(t.Reserved, n.reservedFor(l)...)
	}
	return t
}

func (n neighbors) tableOf(l *Listener) Table {
	own := domainOf(l.Hostname)
	if !l.isServed() {
		// Close this listener's connections, so that a less specific listener does not get them.
		return Table{ID: l.ID, Chain: ir.Chain{Passthrough: true}, Reserved: []string{own}}
	}
	t := Table{ID: l.ID, Chain: ir.Chain{Passthrough: l.Passthrough, ClientValidation: l.validation}, Reserved: []string{own}}
	for _, c := range l.certificates {
		t.Chain.Secrets = append(t.Chain.Secrets, c.Name)
	}
	if l.IsHTTP() {
		t.Chain.Table, t.Chain.ServerNames = strconv.Itoa(int(l.Port))+"/"+l.nameInGateway(), ServerNames(own)
		t.Reserved, t.Misdirected = n.reservedFor(l), n.misdirectedAt(l)
	}
	return t
}

// reservedFor returns the domain of an HTTP or HTTPS listener if it must be reserved, because another listener on the
// port could otherwise get its requests.
func (n neighbors) reservedFor(l *Listener) []string {
	if len(n) == 1 || l.Hostname == "" {
		return nil
	}
	return []string{l.Hostname}
}

// maxMisdirected limits the size of the listeners' Tables. If a port has at most this many listeners, each listener's
// Table can list every other listener's domain separately. See misdirectedAt.
const maxMisdirected = 32

// misdirectedAt returns the domains of the port's other listeners, for which l responds with status 421. If another
// listener serves all hostnames, or if the tables would become too large, a single * covers all domains outside l's
// own. Requests for hostnames that match no listener then get status 421 instead of 404.
func (n neighbors) misdirectedAt(l *Listener) (domains []string) {
	if l.Hostname != "" && (len(n) > maxMisdirected || slices.ContainsFunc(n, func(other *Listener) bool { return other.Hostname == "" })) {
		return append([]string{AllDomains}, l.narrower...)
	}
	for _, other := range n {
		if other != l {
			domains = append(domains, domainOf(other.Hostname))
		}
	}
	return domains
}
