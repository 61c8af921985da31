package main

import (
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/admintoken"
)

// restrictUsage wraps the handler for usage reports, so that only the control plane can call it, and only for this
// Pod's Gateway. It serves one report at a time, because each report takes memory and time away from client requests.
func (o *options) restrictUsage(next http.HandlerFunc) http.HandlerFunc {
	semaphore := make(chan struct{}, 1)
	return func(w http.ResponseWriter, r *http.Request) {
		if err := o.mayReadUsage(r); err != nil {
			http.Error(w, err.Error(), http.StatusForbidden)
			return
		}
		select {
		case semaphore <- struct{}{}:
			defer func() { <-semaphore }()
			// A stalled reader must not block other reports indefinitely.
			_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Minute))
			next(w, r)
		case <-r.Context().Done():
		}
	}
}

func (o *options) mayReadUsage(r *http.Request) error {
	gateway := path.Dir(o.node)
	if asked := r.URL.Query().Get("gateway"); asked != gateway {
		return fmt.Errorf("this proxy Pod belongs to the Gateway %s, not to %.140q", gateway, asked)
	}
	if o.tlsDir == "" {
		// Without TLS, the control plane must be on the same machine.
		if host, _, _ := net.SplitHostPort(r.RemoteAddr); !net.ParseIP(host).IsLoopback() {
			return fmt.Errorf("without --tls-dir, only this machine may read usage, not %s", host)
		}
		return nil
	}
	bundle, err := os.ReadFile(filepath.Join(o.tlsDir, "ca.crt")) // Read it each time, because the kubelet replaces it when the CA changes.
	if err != nil {
		return fmt.Errorf("read the CA of the control plane: %w", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(bundle)
	controlPlane, _, _ := net.SplitHostPort(o.controlPlane) // The address was already validated.
	return admintoken.Verify(r.Header.Get(admintoken.Header), roots, controlPlane, gateway, time.Now())
}
