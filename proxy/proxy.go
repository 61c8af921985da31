// Package proxy is the data plane of Gangway's own Gateway. It opens the listeners, routes their requests and
// connections, and forwards them to backends. Its routing configuration consists of xDS resources, so it does not read
// Kubernetes objects.
package proxy

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	loadexchange "github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usageapi"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/tokenlimit"
	"github.com/gangway-serving/gangway/proxy/internal/modelcatalog"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/modelrouter"
	"github.com/gangway-serving/gangway/proxy/internal/providers/providerclient"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Proxy serves the listeners of an xDS configuration. It runs one server for each listener, and owns the state that
// those servers share.
type Proxy struct {
	options  Options
	limits   *limits
	metrics  *metrics
	upstream *upstream.Metrics
	tracer   *spans.Tracer
	audit    *audit.Log
	chain    middleware.Chain
	catalog  *modelcatalog.Catalog

	// The following fields are shared between several middlewares, or between a middleware and the Proxy.
	policies    *account.Policies
	providers   *providerclient.Clients
	coldStarts  *coldstart.Models
	ledger      *ledger.Ledger
	usageReader *usageapi.Reader
	quarantine  *requestquarantine.Records

	mu sync.Mutex
	// config is the active configuration. Each server gets a copy in which its own listener is set.
	config  config
	chooser *modelchoice.Chooser
	servers map[string]socket
	// failures maps the name of each listener that could not be opened to the error message.
	failures map[string]string
	draining sync.WaitGroup
	// stopping is true once Close has started to drain all servers. closed is true once the drain has finished.
	stopping, closed bool
	// latest holds the most recent routes and backends. Requests on a removed listener also read it, although that
	// listener's server gets no more updates.
	latest atomic.Pointer[request.Config]
	// reported passes the audit log's state from each delivered load report to Close, if Close is waiting for it.
	// isReporting is true while ReportLoad is running.
	reported    chan auditlog.State
	isReporting atomic.Bool
}

// socket is an open TCP or UDP listening address, together with the server that handles its traffic.
type socket interface {
	// configure sets the configuration. It must be called before serve, and again after each change.
	configure(*config)
	serve()
	// close releases the address immediately, so that it can be opened again.
	close()
	// drain waits for the open requests, connections or sessions to finish, and ends any that remain after the timeout.
	drain(timeout time.Duration)
}

// New returns a Proxy that has no listeners until Apply is called. The Proxy traces requests if the global tracer
// provider is the OpenTelemetry SDK.
func New(o Options) *Proxy {
	if o.Listen == nil {
		o.Listen = func(address string) (net.Listener, error) { return net.Listen("tcp", address) }
	}
	if o.ListenUDP == nil {
		o.ListenUDP = func(address string) (*net.UDPConn, error) {
			a, err := netip.ParseAddrPort(address)
			if err != nil {
				return nil, err
			}
			return net.ListenUDP("udp", net.UDPAddrFromAddrPort(a))
		}
	}
	o = o.WithDefaults()
	l := newLimits(&o)
	p := &Proxy{
		options:    o,
		limits:     l,
		metrics:    newMetrics(o.Registry, l),
		upstream:   upstream.NewMetrics(o.Registry),
		tracer:     spans.NewTracer(),
		catalog:    modelcatalog.NewCatalog(),
		policies:   account.NewPolicies(o.Registry),
		providers:  providerclient.NewClients(egress.Guard{Private: o.AllowedPrivateRanges}, o.Registry),
		coldStarts: coldstart.New(),
		ledger:     ledger.New(o.RateLimitStore, o.RateLimitStoreCredentials, o.Log),
		config:     config{Config: &request.Config{}},
		servers:    map[string]socket{},
		reported:   make(chan auditlog.State),
	}
	if o.ControlPlane != nil {
		p.policies.OIDC.Refresh = func(ctx context.Context, keySetID string) (jwks.Answer, error) {
			return jwks.Refresh(ctx, o.ControlPlane, jwks.Request{Node: o.Node, KeySetID: keySetID})
		}
	}
	if o.AuditLog != nil {
		p.audit = audit.New(*o.AuditLog, o.Log, o.Registry, o.TestHooks.DialAuditLog, o.TestHooks.Seed)
	}
	if !o.TestHooks.LacksRules {
		p.quarantine = requestquarantine.NewRecords(o.Registry, cmp.Or(o.listIsolationTime, requestquarantine.IsolationTime))
	}
	p.policies.KeyUse = &p.ledger.KeyUse
	p.usageReader = usageapi.NewReader(p.ledger)
	p.chain = p.newChain()
	p.upstream.OnOutdated, p.upstream.Journal.Log, p.upstream.MinWatchPeriod = p.renewServers, o.Log, o.minWatchPeriod
	p.upstream.TestHooks = o.TestHooks
	return p
}

// Apply replaces the configuration without interrupting open requests and connections. If it returns an error, the
// previous configuration stays active.
func (p *Proxy) Apply(r *routing.Resources) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return errors.New("the proxy is closed")
	}
	table, err := routing.Compile(r, p.config.Table)
	if err != nil {
		return err
	}
	for _, c := range table.Clusters {
		if c.IdleTimeout == 0 { // Only a new cluster can lack a timeout, so no request is using it yet.
			c.IdleTimeout = p.options.UpstreamIdleTimeout
		}
	}
	p.policies.Configure(table)
	p.providers.Configure(table)
	p.configureAuditLog(table)
	p.quarantine.SetDisabled(withoutQuarantine(table))
	p.use(table)
	return nil
}

// withoutQuarantine returns the names of the backends whose BackendLBPolicy disables the quarantine of requests that
// crash servers.
func withoutQuarantine(table *routing.Table) map[string]bool {
	backends := map[string]bool{}
	for name, c := range table.Clusters {
		if c.Balancing.NoQuarantine {
			backends[name] = true
		}
	}
	return backends
}

// renewServers is called when an engine turns out not to accept a request's data-parallel rank. It applies the current
// configuration again, so that the ranks at that address are treated as one server.
func (p *Proxy) renewServers(cluster, address string) {
	p.options.Log.Info("An engine does not take the data-parallel rank of a request, so it chooses the rank itself", "backend", cluster, "server", address)
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.use(p.config.Table)
	}
}

// use makes new requests use the routes and servers in table, opens new listeners, and drains removed ones. The caller
// holds the mutex.
func (p *Proxy) use(table *routing.Table) {
	clusters := upstream.Clusters(table, p.config.Clusters, p.upstream)
	c := &request.Config{Table: table, Clusters: clusters, Latest: p.latest.Load, Seed: p.options.TestHooks.Seed, ResponseKey: responseid.KeyOf(table)}
	// Store the configuration before configuring the middleware. A queue may then release requests, and they need the
	// new servers.
	p.latest.Store(c)
	p.catalog.Configure(c)
	p.chooser = modelchoice.NewChooser(c, p.policies, p.ledger)
	handlers := p.chain.Configure(c, endOfChain)
	p.config = config{Config: c, handlers: handlers, models: modelrouter.NewRouter(c, p.chooser, handlers, p.catalog, p.usageReader)}
	p.open()
	for address, s := range p.servers {
		if table.Listeners[address] == nil {
			delete(p.servers, address)
			p.drain(s)
		}
	}
}

// open passes the active configuration to each listener's server, and opens the listeners that are not open yet. A
// listener whose address cannot be opened does not affect the others, and is retried later.
func (p *Proxy) open() {
	failures := map[string]string{}
	for address, l := range p.config.Table.Listeners {
		c := new(p.config)
		c.listener = l
		if s := p.servers[address]; s != nil {
			s.configure(c)
			continue
		}
		if p.stopping {
			continue
		}
		s, err := p.listen(l)
		if err != nil {
			failures[l.Name] = err.Error()
			if p.failures[l.Name] != err.Error() {
				p.options.Log.Error(err, "Cannot open a listener; the others are served", "listener", l.Name)
			}
			continue
		}
		s.configure(c)
		p.servers[address] = s
		go s.serve()
	}
	p.failures = failures
	if len(failures) > 0 {
		table := p.config.Table
		time.AfterFunc(reopenDelay, func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			if !p.closed && p.config.Table == table {
				p.open()
			}
		})
	}
}

func (p *Proxy) listen(l *routing.Listener) (socket, error) {
	if l.UDP != nil {
		c, err := p.options.ListenUDP(l.Address)
		if err != nil {
			return nil, err
		}
		return &datagrams{conn: c, sessions: map[netip.AddrPort]*udpSession{}, observation: p.observation()}, nil
	}
	listener, err := p.options.Listen(l.Address)
	if err != nil {
		return nil, err
	}
	return newServer(listener, p), nil
}

// ReportLoad reports this proxy Pod's load to the control plane once a second, and applies the control plane's advice,
// until ctx is done.
func (p *Proxy) ReportLoad(ctx context.Context, controlPlane grpc.ClientConnInterface, node string) {
	p.isReporting.Store(true)
	defer p.isReporting.Store(false)
	addState := func(m *loadexchange.Message) {
		m.ValkeyFailure, m.UsageDurability, m.AuditLog = p.valkeyFailure(), p.ledger.ValkeyState(), p.audit.State()
		m.RecordsKeyUse = p.ledger.RecordsKeyUse(time.Now())
	}
	advise := func(advice demand.BackendAdvice) {
		if advice.MissesKeyUse {
			p.ledger.KeyUse.NoteGap(time.Now())
		}
	}
	p.upstream.Load().Report(ctx, controlPlane, node, load.State{Add: addState, Delivered: p.noteReport, Advise: advise}, p.options.Log)
}

// SharePrompts tells the Gateway's other proxy Pods which servers this Pod sends prompts to, and receives the same
// information from them, until ctx is done. Only hashes of the prompts are shared. connect must return a new connection
// to the control plane on each call.
func (p *Proxy) SharePrompts(ctx context.Context, connect func() (*grpc.ClientConn, error), node string) {
	p.upstream.Peers().Run(ctx, connect, node, p.options.Log)
}

// InheritPrompts copies another proxy Pod's index of cached prefixes, so that conversations keep their servers. Call it once, after
// the configuration is complete and SharePrompts has started. It returns within a few seconds, when the Pod should become Ready.
func (p *Proxy) InheritPrompts(ctx context.Context) { p.upstream.Handoff.Inherit(ctx, p.options.Log) }

// valkeyFailure returns why Valkey cannot be used for rate limits, or "" if there is no failure. The reason appears in
// the status of TokenPolicies.
func (p *Proxy) valkeyFailure() valkeyerror.Reason {
	for _, step := range p.chain {
		if limits, ok := step.Middleware.(*tokenlimit.Middleware); ok {
			return limits.ValkeyFailure()
		}
	}
	return ""
}

// Demand returns the state (Active, Idle or Unknown) of each model that can scale to zero, keyed by
// KIND/NAMESPACE/NAME. For model swapping, the map can also hold a model's current use, under the key that
// demand.UseKey returns.
func (p *Proxy) Demand() map[string]string { return p.coldStarts.Demand() }

// DemandChanged returns a channel that is signaled when the result of Demand changes for any reason other than a call
// to Apply.
func (p *Proxy) DemandChanged() <-chan struct{} { return p.coldStarts.Changed() }

// Failures maps the name of each listener that could not be opened to the error message.
func (p *Proxy) Failures() map[string]string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.failures
}

// drain closes a socket's address immediately, and closes its connections in the background as their requests finish.
// It does nothing once the Proxy is stopping.
func (p *Proxy) drain(s socket) {
	if !p.stopping {
		s.close()
		p.draining.Go(func() { s.drain(p.options.DrainTimeout) })
	}
}

// Close closes all listeners and waits up to DrainTimeout for the open requests to finish. During that time, Apply
// still updates the backends, so that queued requests can get servers, and it still updates the audit log's endpoint.
func (p *Proxy) Close() {
	drainEnd := time.Now().Add(p.options.DrainTimeout)
	p.mu.Lock()
	for _, s := range p.servers {
		p.drain(s)
	}
	p.stopping = true
	p.mu.Unlock()
	// Stop the queues shortly before the timeout, so that requests that are still queued get a response before their
	// connections are closed.
	stopQueues := time.AfterFunc(p.options.DrainTimeout-min(p.options.DrainTimeout/2, time.Second), p.limits.queues.Stop)
	p.draining.Wait()
	stopQueues.Stop()
	p.closeAuditLog(drainEnd)
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	upstream.Clusters(&routing.Table{}, p.config.Clusters, nil) // Applying an empty table stops the health checks.
	p.chain.Close()
	p.ledger.Close()
	p.providers.Configure(&routing.Table{})
}
