package listeners

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/plan/route"
)

// Port is a port that data planes open.
type Port struct {
	Number int32
	UDP    bool
	// Tables are one for all listeners with the protocol HTTP, and otherwise one for each listener.
	Tables []Table
}

// Table is where the routes of some listeners get their hosts. For HTTP it becomes the RouteTable that its Chain names. For
// other connections, each host becomes a copy of the Chain.
type Table struct {
	// ID is unique among the Tables of all Gateways.
	ID    string
	Chain ir.Chain
	// Reserved are the domains that are present also without a route, so that no less specific one gets their requests.
	Reserved []string
	// Misdirected are the domains of other listeners. Clients ask for them if they use a connection again for another host name
	// of its certificate, and repeat the request on a new connection after status 421.
	Misdirected []string
}

// socket is what several listeners can share.
type socket struct {
	port int32
	udp  bool
}

func (l *Listener) socket() socket { return socket{l.Port, l.Protocol == gatewayv1.UDPProtocolType} }

// openPorts gives each listener that is served its Table. It returns the Ports, and the Secrets that they refer to.
func openPorts(listeners []*Listener) (ports []Port, secrets []ir.Secret) {
	sharing := map[socket]neighbors{}
	for _, l := range listeners {
		if l.isAccepted() {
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

// neighbors are the accepted listeners of a port, which have different host names.
type neighbors []*Listener

// divide divides the host names of the port among the listeners, and returns their Tables.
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

// nameInGateway is unique among the listeners of a Gateway and its ListenerSets.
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
		if other != l && route.HostCovers(l.Hostname, other.Hostname) {
			hostnames = append(hostnames, other.Hostname)
		}
	}
	return hostnames
}

// shareTable gives all listeners the same Table, because without TLS only the request has the host name.
func (n neighbors) shareTable() Table {
	name := strconv.Itoa(int(n[0].Port))
	t := Table{ID: n[0].Gateway.String() + "/" + name, Chain: ir.Chain{Table: name}}
	for _, l := range n {
		l.Table = t.ID
		t.Reserved = append(t.Reserved, n.reservedFor(l)...)
	}
	return t
}

func (n neighbors) tableOf(l *Listener) Table {
	own := domainOf(l.Hostname)
	if l.lacksCertificate() {
		// Its connections are closed, and no less specific listener gets them.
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

// reservedFor returns the domain of a listener for HTTP, if another one could get its requests.
func (n neighbors) reservedFor(l *Listener) []string {
	if len(n) == 1 || l.Hostname == "" {
		return nil
	}
	return []string{l.Hostname}
}

// maxMisdirected is the number of listeners of a port up to which each has a host for each other one.
const maxMisdirected = 32

// misdirectedAt returns the domains of the other listeners. One domain stands for all that are outside of the listener's own if
// another listener serves all host names, or if the tables would become too large. Then requests for host names that no
// listener has get status 421 instead of 404.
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
