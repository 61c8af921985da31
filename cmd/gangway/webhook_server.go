package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

const (
	// An API server closes a connection after 90 idle seconds, even if it has never used the connection. These timeouts
	// are longer, so that the API server is the one that closes it. Only the API server knows whether it is about to
	// send a request.
	webhookIdleTimeout   = 2 * time.Minute
	webhookHeaderTimeout = 2 * time.Minute
)

// webhookServer serves the webhooks, and shuts down without failing any request. The embedded controller-runtime server
// is used only to register and instrument the handlers. It is not started, because on shutdown it cancels open
// requests, and closes idle connections on which a request may already be in flight.
type webhookServer struct {
	webhook.Server
	address string
	tls     *tls.Config
	// stale returns an error while the webhooks' caches are out of sync with the API server.
	stale func() error
}

func newWebhookServer(address string, setCertificate func(*tls.Config), stale func() error) *webhookServer {
	// Offer only HTTP/1.1. The API server uses HTTP/2 only for a webhook on its own machine, where it costs both sides
	// more CPU time.
	config := &tls.Config{NextProtos: []string{"http/1.1"}}
	setCertificate(config)
	return &webhookServer{Server: webhook.NewServer(webhook.Options{WebhookMux: http.NewServeMux()}), address: address, tls: config, stale: stale}
}

// ServeHTTP passes a request to its webhook. If the replica's caches are stale, it responds with 503 and closes the
// connection instead, so that the API server retries on another connection. Failing the readiness probe is not enough,
// because API servers keep their existing connections.
func (s *webhookServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := s.stale(); err != nil {
		w.Header().Set("Retry-After", "0")
		w.Header().Set("Connection", "close")
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	s.WebhookMux().ServeHTTP(w, r)
}

// Start implements webhook.Server. When ctx is cancelled, it finishes the open requests, and waits for the clients to
// close their connections. The manager's shutdown timeout limits that wait.
func (s *webhookServer) Start(ctx context.Context) error {
	logger := ctrl.Log.WithName("webhook-server")
	listener, err := listenForWebhooks(s.address, s.tls, logger)
	if err != nil {
		return fmt.Errorf("listen for webhook requests: %w", err)
	}
	logger.Info("Serving webhooks", "address", s.address)
	server := &http.Server{Handler: s, IdleTimeout: webhookIdleTimeout, ReadHeaderTimeout: webhookHeaderTimeout}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case err := <-failed:
		return fmt.Errorf("serve the webhooks: %w", err)
	case <-ctx.Done():
	}
	if err := server.Shutdown(context.WithoutCancel(ctx)); err != nil {
		return fmt.Errorf("stop the webhook server: %w", err)
	}
	listener.closing.Wait()
	return nil
}
