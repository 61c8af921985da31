package ads

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
)

// Connect returns a connection to the control plane. It connects on first use, and reconnects after a failure.
//
// tlsDir is a directory with the files tls.crt, tls.key and ca.crt. If tlsDir is empty, TLS is not used, and the
// control plane then accepts only clients on the same machine.
func Connect(address, tlsDir string) (*grpc.ClientConn, error) {
	c := insecure.NewCredentials()
	if tlsDir != "" {
		c = reloadingCredentials{credentials.NewTLS(&tls.Config{MinVersion: tls.VersionTLS13}), tlsDir}
	}
	return grpc.NewClient(address,
		grpc.WithTransportCredentials(c),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 30 * time.Second, Timeout: 10 * time.Second}),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: firstRetry, Multiplier: 1.6, Jitter: 0.2, MaxDelay: maxRetry}, MinConnectTimeout: 5 * time.Second}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage)),
	)
}

// reloadingCredentials are TLS credentials that reread the certificate files for each connection, because the kubelet
// replaces the files before they expire.
type reloadingCredentials struct {
	credentials.TransportCredentials
	directory string
}

// ClientHandshake implements credentials.TransportCredentials.
func (r reloadingCredentials) ClientHandshake(ctx context.Context, authority string, c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	config, err := r.read()
	if err != nil {
		return nil, nil, err
	}
	secure, info, err := credentials.NewTLS(config).ClientHandshake(ctx, authority, c)
	if err != nil {
		return nil, nil, err
	}
	// The server verifies the client's certificate after the handshake, and then sends its HTTP/2 settings first.
	// Reading before writing surfaces the reason for a rejection, instead of a generic error about a closed connection.
	first := make([]byte, 1)
	if _, err := io.ReadFull(secure, first); err != nil {
		// crypto/tls has no exported type for an alert from the peer.
		if alert, ok := errors.AsType[*net.OpError](err); ok && alert.Op == "remote error" {
			return nil, nil, fmt.Errorf("the control plane rejected the proxy's certificate: %w", err)
		}
		return nil, nil, err
	}
	return &peekedConn{secure, first}, info, nil
}

// peekedConn is a connection whose first bytes were already read. Read returns those bytes first.
type peekedConn struct {
	net.Conn
	first []byte
}

func (p *peekedConn) Read(b []byte) (int, error) {
	if len(p.first) == 0 {
		return p.Conn.Read(b)
	}
	n := copy(b, p.first)
	p.first = p.first[n:]
	return n, nil
}

// Clone implements credentials.TransportCredentials.
func (r reloadingCredentials) Clone() credentials.TransportCredentials { return r }

func (r reloadingCredentials) read() (*tls.Config, error) {
	certificate, err := tls.LoadX509KeyPair(filepath.Join(r.directory, "tls.crt"), filepath.Join(r.directory, "tls.key"))
	if err != nil {
		return nil, fmt.Errorf("read the proxy's certificate: %w", err)
	}
	file := filepath.Join(r.directory, "ca.crt")
	bundle, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the CA of the control plane: %w", err)
	}
	roots := x509.NewCertPool()
	found := roots.AppendCertsFromPEM(bundle)
	if !found {
		return nil, fmt.Errorf("read the CA of the control plane: %s has no certificate in PEM format", file)
	}
	return &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: roots, MinVersion: tls.VersionTLS13}, nil
}
