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
	// An API server closes a connection that has been idle for 90 seconds, also one that it has never used. With longer
	// timeouts here, that is left to the API server, which knows whether it is about to send a request.
	webhookIdleTimeout   = 2 * time.Minute
	webhookHeaderTimeout = 2 * time.Minute
)

// webhookServer serves the webhooks, and stops without failing a request. The server of controller-runtime only keeps
// and instruments the handlers. When that server stops, it cancels the open requests, and closes idle connections on
// which a request may already be on its way.
type webhookServer struct {
	webhook.Server
	address string
	tls     *tls.Config
	// stale returns why the caches of the webhooks no longer follow the API server, or nil.
	stale func() error
}

func newWebhookServer(address string, setCertificate func(*tls.Config), stale func() error) *webhookServer {
	// The API server uses HTTP/2 only for a webhook on its own machine, and there it costs more CPU time on both sides.
	config := &tls.Config{NextProtos: []string{"http/1.1"}}
	setCertificate(config)
	return &webhookServer{Server: webhook.NewServer(webhook.Options{WebhookMux: http.NewServeMux()}), address: address, tls: config, stale: stale}
}

// ServeHTTP passes a request to its webhook, unless the replica is stale. To be unready is not enough then, because API
// servers keep their connections. They repeat the request on another one, as after retryResponse.
func (s *webhookServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := s.stale(); err != nil {
		w.Header().Set("Retry-After", "0")
		w.Header().Set("Connection", "close")
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	s.WebhookMux().ServeHTTP(w, r)
}

// Start implements webhook.Server. When ctx ends, it answers the open requests, and waits for the clients to close
// their connections. The manager limits the time for that.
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
