package discovery

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/big"
	"net"
	"net/url"
	"strings"
	"testing"
	"time"

	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthv1 "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
	grpcxds "google.golang.org/grpc/xds"
	"google.golang.org/protobuf/types/known/anypb"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
)

// serve starts a gRPC server on a free port of this machine.
func serve(t *testing.T, server *grpc.Server) *net.TCPAddr {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	return l.Addr().(*net.TCPAddr)
}

// gRPC's own client reads Routes, Clusters and endpoints as Envoy does. Its Listener has another form, because it does
// not accept connections.
func TestClientOfGRPCCallsAServer(t *testing.T) {
	backend := func(service string) ir.Endpoint {
		server, checks := grpc.NewServer(), health.NewServer()
		checks.SetServingStatus(service, healthv1.HealthCheckResponse_SERVING)
		healthv1.RegisterHealthServer(server, checks)
		return ir.Endpoint{Address: "127.0.0.1", Port: int32(serve(t, server).Port)}
	}
	f := newFixture(t)
	publish := func(name string, server ir.Endpoint) {
		built, err := xds.Build(&ir.Snapshot{
			Gateway:   llm,
			Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "80"}}}},
			Tables: []ir.RouteTable{{Name: "80", Hosts: []ir.Host{{Domain: "llm.example.com", Routes: []*ir.Route{{
				Name: "all", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, Backends: []ir.WeightedBackend{{Backend: name, Weight: 1}},
			}}}}}},
			Backends:  []ir.Backend{{Name: name, Protocol: ir.H2C}},
			Endpoints: []ir.Endpoints{{Backend: name, Addresses: []ir.Endpoint{server}}},
		})
		if err != nil {
			t.Fatal(err)
		}
		listener := &listenerv3.Listener{}
		if err := built.Sets[listeners].Resources[0].GetResource().UnmarshalTo(listener); err != nil {
			t.Fatal(err)
		}
		body, err := anypb.New(&listenerv3.Listener{Name: "llm.example.com", ApiListener: &listenerv3.ApiListener{
			ApiListener: listener.GetFilterChains()[0].GetFilters()[0].GetTypedConfig(),
		}})
		if err != nil {
			t.Fatal(err)
		}
		built.Sets[listeners] = xds.NewSet(&discoveryv3.Resource{Name: "llm.example.com", Version: "1", Resource: body})
		f.store.Publish(llm, built)
	}
	publish("a", backend("a"))

	resolver, err := grpcxds.NewXDSResolverWithConfigForTesting(fmt.Appendf(nil,
		`{"xds_servers": [{"server_uri": %q, "channel_creds": [{"type": "insecure"}]}], "node": {"id": %q}}`,
		serve(t, f.GRPC(nil)), node.Id))
	if err != nil {
		t.Fatal(err)
	}
	connection, err := grpc.NewClient("xds:///llm.example.com", grpc.WithResolvers(resolver), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	// Only the server a knows the service a. A later call must not wait: it can have selected the Cluster that is removed.
	call := func(service string) error {
		_, err := healthv1.NewHealthClient(connection).Check(ctx, &healthv1.HealthCheckRequest{Service: service}, grpc.WaitForReady(service == "a"))
		return err
	}
	if err := call("a"); err != nil {
		t.Fatal(err)
	}
	publish("b", backend("b"))
	// While gRPC's client changes to another Cluster, it can fail a request with "unknown cluster selected".
	for err = call("b"); err != nil; err = call("b") {
		if ctx.Err() != nil {
			t.Fatalf("the changed route is not in force: %v", err)
		}
	}
}

func TestCertificateMustNameTheGateway(t *testing.T) {
	authority := newAuthority(t)
	f := newFixture(t)
	f.publish("a")
	address := serve(t, f.GRPC(&tls.Config{
		Certificates: []tls.Certificate{authority.issue(t, nil)},
		ClientCAs:    authority.pool, ClientAuth: tls.RequireAndVerifyClientCert,
	}))
	for name, test := range map[string]struct {
		certificate types.NamespacedName
		want        codes.Code
	}{
		"same Gateway":    {llm, codes.OK},
		"another Gateway": {types.NamespacedName{Namespace: "ai", Name: "other"}, codes.InvalidArgument},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
			defer cancel()
			connection, err := grpc.NewClient(address.String(), grpc.WithTransportCredentials(credentials.NewTLS(&tls.Config{
				Certificates: []tls.Certificate{authority.issue(t, Identity(test.certificate))}, RootCAs: authority.pool,
			})))
			if err != nil {
				t.Fatal(err)
			}
			defer connection.Close()
			stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(connection).DeltaAggregatedResources(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if err := stream.Send(&discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: clusters}); err != nil {
				t.Fatal(err)
			}
			if _, err := stream.Recv(); status.Code(err) != test.want {
				t.Errorf("got %v, want %s", err, test.want)
			}
		})
	}
}

func TestPlainTextIsOnlyForTheSameMachine(t *testing.T) {
	f := newFixture(t)
	c := connectFrom(t, net.IPv4(10, 0, 0, 1), 9, f.serveDelta)
	c.requests <- &discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: clusters}
	if err := <-c.ended; !strings.Contains(err.Error(), "does not use TLS") {
		t.Errorf("the stream ended with %v", err)
	}
}

type authority struct {
	certificate *x509.Certificate
	key         *ecdsa.PrivateKey
	pool        *x509.CertPool
}

func newAuthority(t *testing.T) *authority {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	a := &authority{key: key, pool: x509.NewCertPool()}
	if a.certificate, err = x509.ParseCertificate(der); err != nil {
		t.Fatal(err)
	}
	a.pool.AddCert(a.certificate)
	return a
}

// issue returns a certificate for this machine, or for the data planes with an identity.
func (a *authority) issue(t *testing.T, identity *url.URL) tls.Certificate {
	t.Helper()
	template := &x509.Certificate{SerialNumber: big.NewInt(2), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}}
	if identity != nil {
		template.URIs = []*url.URL{identity}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, a.certificate, a.key.Public(), a.key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: a.key}
}
