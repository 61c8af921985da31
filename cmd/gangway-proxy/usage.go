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

// guardUsage lets only the control plane read usage, only that of this Gateway, and one report at a time, since each takes
// memory and time from the requests of clients.
func (o *options) guardUsage(next http.HandlerFunc) http.HandlerFunc {
	turn := make(chan struct{}, 1)
	return func(w http.ResponseWriter, r *http.Request) {
		if err := o.mayReadUsage(r); err != nil {
			http.Error(w, err.Error(), http.StatusForbidden)
			return
		}
		select {
		case turn <- struct{}{}:
			defer func() { <-turn }()
			// A reader that stalls must not keep its turn.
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
		// Without TLS, a control plane is on the same machine.
		if host, _, _ := net.SplitHostPort(r.RemoteAddr); !net.ParseIP(host).IsLoopback() {
			return fmt.Errorf("without --tls-dir, only this machine may read usage, not %s", host)
		}
		return nil
	}
	bundle, err := os.ReadFile(filepath.Join(o.tlsDir, "ca.crt")) // The kubelet replaces it when the CA changes.
	if err != nil {
		return fmt.Errorf("read the CA of the control plane: %w", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(bundle)
	controlPlane, _, _ := net.SplitHostPort(o.controlPlane) // It was validated.
	return admintoken.Verify(r.Header.Get(admintoken.Header), roots, controlPlane, gateway, time.Now())
}
