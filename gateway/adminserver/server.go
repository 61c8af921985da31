// Package adminserver runs the admin API's HTTP server as part of the control plane's manager. Package admin implements
// the API itself.
package adminserver

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/gateway/config"
	"github.com/gangway-serving/gangway/gateway/internal/admin"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
)

// Options configure a Server.
type Options struct {
	config.Admin
	// GetCertificate returns the serving certificate. If it is nil, the server does not use TLS.
	GetCertificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)
	// Ready serves /readyz.
	Ready http.Handler
}

// Server serves the admin API. It is a Runnable for a controller-runtime manager.
type Server struct {
	options Options
	api     *admin.Server
	started atomic.Bool
}

// SetupWithManager creates a Server, and adds it to the manager if the admin API is enabled.
func SetupWithManager(mgr ctrl.Manager, o Options, registry prometheus.Registerer) (*Server, error) {
	access := admin.Access{ReadOnlyTokenFile: o.ReadOnlyTokenFile, FullTokenFile: o.FullTokenFile}
	if o.KubernetesAuth {
		access.Reviews = mgr.GetClient()
	}
	s := &Server{options: o, api: admin.New(admin.Options{
		Access: access, RequestsPerSecond: o.RequestsPerSecond, Live: mgr.GetAPIReader(), Cached: mgr.GetClient(), Ready: o.Ready,
		Certificate: o.GetCertificate,
	}, registry)}
	if !o.Enabled {
		return s, nil
	}
	return s, mgr.Add(s)
}

// Publish gives the admin API the inputs and results of the latest translation. It is the OnPublish callback of the
// configuration source.
func (s *Server) Publish(objects *input.Resources, result *translate.Result, published map[types.NamespacedName]*xds.Resources) {
	s.api.Publish(objects, result, published)
}

// NeedLeaderElection returns false, because every replica serves the admin API.
func (s *Server) NeedLeaderElection() bool { return false }

// Missing returns the name of what the control plane must still wait for to be ready. That is "admin API" while this
// server is enabled but has not started, and "" otherwise.
func (s *Server) Missing() string {
	if s.options.Enabled && !s.started.Load() {
		return "admin API"
	}
	return ""
}

// Start serves the admin API until the context ends.
func (s *Server) Start(ctx context.Context) error {
	log := ctrl.LoggerFrom(ctx).WithName("admin")
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.options.BindAddress)
	if err != nil {
		return fmt.Errorf("admin.bindAddress: %w", err)
	}
	s.started.Store(true)
	if s.options.GetCertificate != nil {
		listener = tls.NewListener(listener, &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: s.options.GetCertificate})
	}
	server := &http.Server{
		Handler: s.api, MaxHeaderBytes: 64 << 10, ErrorLog: slog.NewLogLogger(logr.ToSlogHandler(log), slog.LevelDebug),
		ReadHeaderTimeout: 10 * time.Second, ReadTimeout: 2 * admin.Timeout, WriteTimeout: 2 * admin.Timeout,
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve the admin API: %w", err)
	}
	return nil
}
