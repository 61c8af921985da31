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

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/textfile"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

var (
	errInvalidAuthority = errors.New("ca.crt has no certificate in PEM format")
	errInvalidKeyPair   = errors.New("tls.crt and tls.key must be a certificate and its key in PEM format")
)

// dialer connects to Valkey servers. It rereads the credentials for each connection, so a changed Secret does not
// require a restart.
type dialer struct {
	url valkeyurl.URL
	// credentials is the directory with the credential files, or "" if there is none.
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
		found := config.RootCAs.AppendCertsFromPEM(textfile.PEM([]byte(authorities)))
		if !found {
			return nil, errInvalidAuthority
		}
	}
	return config, nil
}

// serverName returns the name that a server's certificate must contain. By default, a Valkey cluster redirects to its
// Pods' IP addresses, which cannot be known when certificates are issued, so those servers are verified against the
// hostname in the URL.
func (d dialer) serverName(address string) string {
	host, configured := hostOf(address), hostOf(d.url.Address)
	if isIP(host) && !isIP(configured) {
		return configured
	}
	return host
}

func isIP(host string) bool { return net.ParseIP(host) != nil }

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address) // All addresses come from net.JoinHostPort, so they are valid.
	return host
}

// clientCertificate returns the client certificate for a TLS handshake. If there is none that the server would accept,
// it returns an empty certificate, because client authentication may be optional. For example, the Secret can be the
// one that the server itself uses, with a certificate that is not valid for client authentication.
func (d dialer) clientCertificate(request *tls.CertificateRequestInfo) (*tls.Certificate, error) {
	chain, chainErr := d.credential("tls.crt")
	key, keyErr := d.credential("tls.key")
	if err := errors.Join(chainErr, keyErr); err != nil || key == "" {
		return &tls.Certificate{}, err
	}
	pair, err := tls.X509KeyPair(textfile.PEM([]byte(chain)), []byte(key))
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

// credential returns the contents of a file in the credentials directory, or "" if the file does not exist.
func (d dialer) credential(name string) (string, error) {
	if d.credentials == "" {
		return "", nil
	}
	text, err := os.ReadFile(filepath.Join(d.credentials, name))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return textfile.Password(text), err
}
