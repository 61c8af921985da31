package ratelimit

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

var (
	errInvalidAuthority = errors.New("ca.crt has no certificate in PEM format")
	errInvalidKeyPair   = errors.New("tls.crt and tls.key must be a certificate and its key in PEM format")
)

// dialer connects to the servers of a store. It reads the credentials each time, so a changed Secret needs no restart.
type dialer struct {
	url valkeyurl.URL
	// credentials is a directory, or empty.
	credentials string
}

func (d dialer) dial(ctx context.Context, address string) (redis.Conn, error) {
	username, usernameErr := d.credential("username")
	password, passwordErr := d.credential("password")
	config, configErr := d.tlsConfig(address)
	if err := errors.Join(usernameErr, passwordErr, configErr); err != nil {
		return nil, err
	}
	a := d.url
	return redis.DialContext(ctx, "tcp", address, redis.DialDatabase(a.Database),
		redis.DialUsername(username), redis.DialPassword(password), redis.DialUseTLS(a.TLS), redis.DialTLSConfig(config),
		redis.DialTLSHandshakeTimeout(a.Timeout), redis.DialReadTimeout(a.Timeout), redis.DialWriteTimeout(a.Timeout))
}

func (d dialer) tlsConfig(address string) (*tls.Config, error) {
	authorities, err := d.credential("ca.crt")
	if err != nil {
		return nil, err
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: d.serverName(address), GetClientCertificate: d.clientCertificate}
	if authorities != "" {
		config.RootCAs = x509.NewCertPool()
		found := config.RootCAs.AppendCertsFromPEM([]byte(authorities))
		if !found {
			return nil, errInvalidAuthority
		}
	}
	return config, nil
}

// serverName returns the name that the certificate of a server must have. By default a cluster redirects to the IP
// addresses of its Pods, which no certificate can foresee, so those servers must have the name in the URL.
func (d dialer) serverName(address string) string {
	host, configured := hostOf(address), hostOf(d.url.Address)
	if isIP(host) && !isIP(configured) {
		return configured
	}
	return host
}

func isIP(host string) bool { return net.ParseIP(host) != nil }

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address) // All addresses come from net.JoinHostPort.
	return host
}

// clientCertificate returns an empty certificate if there is none that the server would take, since it may be optional. The
// Secret can be the server's own, with a certificate that is not for clients.
func (d dialer) clientCertificate(request *tls.CertificateRequestInfo) (*tls.Certificate, error) {
	chain, chainErr := d.credential("tls.crt")
	key, keyErr := d.credential("tls.key")
	if err := errors.Join(chainErr, keyErr); err != nil || key == "" {
		return &tls.Certificate{}, err
	}
	pair, err := tls.X509KeyPair([]byte(chain), []byte(key))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errInvalidKeyPair, err)
	}
	usages := pair.Leaf.ExtKeyUsage
	forClients := len(usages) == 0 || slices.Contains(usages, x509.ExtKeyUsageClientAuth)
	if !forClients || request.SupportsCertificate(&pair) != nil {
		return &tls.Certificate{}, nil
	}
	return &pair, nil
}

// credential returns the text of a file, or "" if there is none.
func (d dialer) credential(name string) (string, error) {
	if d.credentials == "" {
		return "", nil
	}
	text, err := os.ReadFile(filepath.Join(d.credentials, name))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.Trim(string(text), "\uFEFF\r\n"), err
}
