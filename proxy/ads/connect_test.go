package ads

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc/connectivity"
	apitypes "k8s.io/apimachinery/pkg/types"
	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/pki"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// TestCertificatesAreReadForEachConnection has a fault in the beginning. If there is no connection, it is corrected when
// the log describes it.
func TestCertificatesAreReadForEachConnection(t *testing.T) {
	validity := pki.Validity{From: time.Now().Add(-time.Minute), Until: time.Now().Add(time.Hour)}
	newCA := func() pki.CA {
		ca, err := pki.NewCA("test", validity)
		if err != nil {
			t.Fatal(err)
		}
		return ca
	}
	ca, otherCA := newCA(), newCA()
	gateway := apitypes.NamespacedName{Namespace: "ai", Name: "llm"}
	// write replaces the files of a data plane.
	write := func(t *testing.T, directory string, ca, client pki.CA, gateway apitypes.NamespacedName) {
		certificate, key, err := client.Issue(pki.Leaf{CommonName: "llm", Usage: x509.ExtKeyUsageClientAuth, URIs: []*url.URL{discovery.Identity(gateway)}, Validity: validity})
		if err != nil {
			t.Fatal(err)
		}
		bundle, err := certutil.EncodeCertificates(ca.Certificate)
		if err != nil {
			t.Fatal(err)
		}
		// The kubelet replaces all files at once, too.
		version := t.TempDir()
		for name, content := range map[string][]byte{"tls.crt": certificate, "tls.key": key, "ca.crt": bundle} {
			if err := os.WriteFile(filepath.Join(version, name), content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := os.Symlink(version, directory+".new"); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(directory+".new", directory); err != nil {
			t.Fatal(err)
		}
	}
	for name, test := range map[string]struct {
		write func(t *testing.T, directory string)
		host  string
		want  string
	}{
		"no files": {func(*testing.T, string) {}, "127.0.0.1", "tls.crt: no such file or directory"},
		"CA without certificate": {func(t *testing.T, directory string) {
			write(t, directory, ca, ca, gateway)
			if err := os.WriteFile(filepath.Join(directory, "ca.crt"), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}, "127.0.0.1", "ca.crt has no certificate in PEM format"},
		"another Gateway": {func(t *testing.T, directory string) {
			write(t, directory, ca, ca, apitypes.NamespacedName{Namespace: "ai", Name: "other"})
		}, "127.0.0.1", "the client's certificate does not contain the URI spiffe://gangway/ns/ai/gateway/llm"},
		"client certificate of another CA": {
			func(t *testing.T, directory string) { write(t, directory, ca, otherCA, gateway) },
			"127.0.0.1", "rejected the proxy's certificate: remote error: tls:",
		},
		"control plane of another CA": {
			func(t *testing.T, directory string) { write(t, directory, otherCA, ca, gateway) },
			"127.0.0.1", "certificate signed by unknown authority",
		},
		"control plane with another name": {
			func(t *testing.T, directory string) { write(t, directory, ca, ca, gateway) },
			"localhost", "certificate is not valid for any names, but wanted to match localhost",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			certificate, key, err := ca.Issue(pki.Leaf{CommonName: "gangway-gateway", Usage: x509.ExtKeyUsageServerAuth, Hosts: []string{"127.0.0.1"}, Validity: validity})
			if err != nil {
				t.Fatal(err)
			}
			pair, err := tls.X509KeyPair(certificate, key)
			if err != nil {
				t.Fatal(err)
			}
			clients := x509.NewCertPool()
			clients.AddCert(ca.Certificate)
			resources := store.New(prometheus.NewRegistry())
			server := discovery.New(resources, logr.Discard(), prometheus.NewRegistry()).GRPC(&tls.Config{
				Certificates: []tls.Certificate{pair}, ClientCAs: clients, ClientAuth: tls.RequireAndVerifyClientCert, MinVersion: tls.VersionTLS13,
			})
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			go func() { _ = server.Serve(l) }()
			t.Cleanup(server.Stop)
			built, err := xds.Build(snapshot(200))
			if err != nil {
				t.Fatal(err)
			}
			resources.Publish(gateway, built)

			directory := filepath.Join(t.TempDir(), "tls")
			test.write(t, directory)
			_, port, _ := net.SplitHostPort(l.Addr().String())
			connection, err := Connect(net.JoinHostPort(test.host, port), directory)
			if err != nil {
				t.Fatal(err)
			}
			defer connection.Close() //nolint:errcheck // The test ends.
			lines := make(chan string, 100)
			client := &Client{
				Node: "ai/llm/pod-0", Connection: connection, Apply: func(*routing.Resources) error { return nil },
				Log: funcr.New(func(_, args string) { t.Log(args); lines <- args }, funcr.Options{}),
			}
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			ended := make(chan struct{})
			go func() { defer close(ended); client.Run(ctx) }()
			defer func() { cancel(); <-ended }()
			expect := func(want string) {
				t.Helper()
				// An attempt can also fail because it is slow, or reads the files while they are replaced.
				for line := ""; !strings.Contains(line, want); {
					select {
					case line = <-lines:
					case <-ctx.Done():
						t.Fatalf("the log does not have %s", want)
					}
				}
			}
			expect(test.want)
			if connection.GetState() == connectivity.TransientFailure && test.host == "127.0.0.1" {
				write(t, directory, ca, ca, gateway)
				expect("Receives the configuration from the control plane")
			}
		})
	}
}

func TestAClosedConnectionIsNotReportedAsARejectedCertificate(t *testing.T) {
	certificate, key, err := certutil.GenerateSelfSignedCertKey("gangway", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		t.Fatal(err)
	}
	directory := t.TempDir()
	for name, content := range map[string][]byte{"tls.crt": certificate, "tls.key": key, "ca.crt": certificate} {
		if err := os.WriteFile(filepath.Join(directory, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	client, server := net.Pipe()
	defer client.Close()
	go func() {
		defer server.Close()
		_ = tls.Server(server, &tls.Config{Certificates: []tls.Certificate{pair}, NextProtos: []string{"h2"}, MinVersion: tls.VersionTLS13}).HandshakeContext(t.Context())
	}()
	_, _, err = reloadingCredentials{directory: directory}.ClientHandshake(t.Context(), "gangway", client)
	if !errors.Is(err, io.EOF) || strings.Contains(err.Error(), "certificate") {
		t.Errorf("got %v, want EOF without a mention of certificates", err)
	}
}
