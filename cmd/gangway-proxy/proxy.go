package main

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"google.golang.org/grpc"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/ads"
)

// runProxy serves the Gateway until the context is cancelled and the open requests are complete.
func runProxy(ctx context.Context, o options) error {
	logger, err := o.logging.SetUp(os.Stderr)
	if err != nil {
		return err
	}
	if err := command.CheckPorts(ctx, []command.Listener{{Flag: "admin-bind-address", Address: o.adminBindAddress}}); err != nil {
		return err
	}
	connect := func() (*grpc.ClientConn, error) { return ads.Connect(o.controlPlane, o.tlsDir) }
	connection, err := connect()
	if err != nil {
		return fmt.Errorf("use --control-plane %s: %w", o.controlPlane, err)
	}
	defer connection.Close() //nolint:errcheck // The process ends.
	registry := prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))

	options, _ := o.traffic.parse() // The flags were already validated.
	options.Listen, options.ListenUDP, options.DrainTimeout = o.listen, o.listenUDP, o.drainTimeout
	options.Log, options.Registry = logger, registry
	options.ControlPlane, options.Node = connection, o.node
	if options.AuditLog, _ = o.audit.parse(); options.AuditLog != nil {
		options.AuditLog.Resource = resourceOf(o.node)
		if o.tlsDir != "" {
			options.AuditLog.ConfirmedFile = filepath.Join(o.tlsDir, auditlog.ConfirmedKey)
		}
	}
	limitResources().fit(&options)
	if o.accessLog == accessLogJSON {
		options.AccessLog = proxy.NewAccessLog(os.Stdout)
		defer options.AccessLog.Close()
	}
	stopTracing, err := o.tracing.start(ctx, o.node, logger)
	if err != nil {
		return err
	}
	defer stopTracing()
	p := proxy.New(options)
	client := &ads.Client{
		Node: o.node, Connection: connection, Apply: p.Apply, File: o.stateFile, Failures: p.Failures, Log: logger, Registry: registry,
		Demand: p.Demand, DemandChanged: p.DemandChanged(),
	}
	var hasPrefixIndex atomic.Bool
	client.OnConfigured = func() {
		go func() {
			p.InheritPrompts(ctx)
			hasPrefixIndex.Store(true)
		}()
	}
	isReady := func() error { return ready(ctx, client, hasPrefixIndex.Load()) }
	admin, err := startAdmin(ctx, o.adminBindAddress, registry, p.ServeBacklogs, o.restrictUsage(p.ServeUsage), isReady)
	if err != nil {
		return err
	}
	defer admin.Close() //nolint:errcheck // The process ends.
	logger.Info("Started", "version", command.BuildVersion().Module, "node", o.node, "controlPlane", o.controlPlane,
		"maxConnections", options.MaxConnections, "bodyBufferBudget", quantity(options.BodyBufferBudget))

	// Stay connected to the control plane until the drain is complete. Buffered requests still need to learn their
	// model's endpoints, and open requests must keep the model from scaling to zero.
	connected, disconnect := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		defer disconnect()
		<-ctx.Done()
		logger.Info("Stops when the open requests are complete", "timeout", o.drainTimeout.String())
		p.Close()
	}()
	go p.ReportLoad(connected, connection, o.node)
	go p.SharePrompts(connected, connect, o.node)
	client.Run(connected)
	logger.Info("Stopped")
	return nil
}

// listen opens one of the Gateway's TCP listeners on --address, or by default on all addresses. It takes only the port
// from address, because the configured IP is 0.0.0.0, which excludes IPv6.
func (o *options) listen(address string) (net.Listener, error) {
	a, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	return net.ListenTCP("tcp", &net.TCPAddr{IP: net.ParseIP(o.address), Port: int(a.Port())})
}

func (o *options) listenUDP(address string) (*net.UDPConn, error) {
	a, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	return net.ListenUDP("udp", &net.UDPAddr{IP: net.ParseIP(o.address), Port: int(a.Port())})
}
