package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	certutil "k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The API server sends a request on an idle connection that the server has just given up, and has not heard of that yet.
func TestRequestThatCrossesTheStopOfAReplicaGoesToAnother(t *testing.T) {
	certificate := newTestCertificate(t)
	old, next := startReplica(t, certificate, signAs("old")), startReplica(t, certificate, signAs("next"))
	service := startSlowService(t, old.address)
	admit := configureWebhook(t, service.address, certificate)
	gangwaytesting.Eventually(t, "the old replica answers", func(ctx context.Context) error {
		replica, err := admit(ctx)
		return errors.Join(err, gangwaytesting.Equal("old", replica))
	})

	service.endpoint.Store(&next.address)
	service.delaying.Store(true)
	old.stop()
	gangwaytesting.Eventually(t, "the old replica gives up its connection", func(context.Context) error {
		return gangwaytesting.Equal(false, service.delaying.Load())
	})
	if replica, err := admit(t.Context()); err != nil || replica != "next" {
		t.Errorf("the request was admitted by %q with the error %v, want the next replica and no error", replica, err)
	}
}

// A cancelled check would reject a valid model, and allow an eviction unchecked.
func TestOpenRequestIsNotCancelledByTheStop(t *testing.T) {
	certificate := newTestCertificate(t)
	began, finish := make(chan struct{}), make(chan struct{})
	replica := startReplica(t, certificate, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		close(began)
		<-finish
		if r.Context().Err() != nil {
			w.WriteHeader(http.StatusInternalServerError)
		}
	}))
	conn := dialReplica(t, replica, certificate)
	conn.send(t, "POST / HTTP/1.1\r\nHost: webhook\r\n\r\n")
	<-began
	replica.stop()
	gangwaytesting.Eventually(t, "the replica has closed its port", func(context.Context) error {
		return gangwaytesting.Equal(false, replica.isListening())
	})
	close(finish)
	conn.expect(t, http.StatusOK)
}

// A client whose write fails does not look for a response.
func TestRequestCanBeWrittenWholeAfterTheStop(t *testing.T) {
	certificate := newTestCertificate(t)
	replica := startReplica(t, certificate, http.NotFoundHandler())
	conn := dialReplica(t, replica, certificate)
	conn.send(t, "POST / HTTP/1.1\r\nHost: webhook\r\n\r\n")
	conn.expect(t, http.StatusNotFound)
	replica.stop()
	conn.expect(t, http.StatusServiceUnavailable)
	conn.send(t, "POST / HTTP/1.1\r\nHost: webhook\r\nContent-Length: 1048576\r\n\r\n")
	conn.send(t, string(make([]byte, 1<<20)))
}

// testCertificate is valid for 127.0.0.1.
type testCertificate struct {
	pair tls.Certificate
	ca   []byte
}

func newTestCertificate(t *testing.T) testCertificate {
	t.Helper()
	chain, key, err := certutil.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		t.Fatal(err)
	}
	return testCertificate{pair: pair, ca: chain}
}

type webhookReplica struct {
	address string
	// stop begins the stop, as SIGTERM does.
	stop func()
}

func startReplica(t *testing.T, certificate testCertificate, hook http.Handler) webhookReplica {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	replica := webhookReplica{address: gangwaytesting.FreeAddress(t), stop: stop}
	s := newWebhookServer(replica.address, func(c *tls.Config) { c.Certificates = []tls.Certificate{certificate.pair} }, func() error { return nil })
	s.Register("/", hook)
	stopped := make(chan error, 1)
	go func() { stopped <- s.Start(ctx) }()
	t.Cleanup(func() {
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	})
	gangwaytesting.Eventually(t, "the replica listens", func(context.Context) error {
		return gangwaytesting.Equal(true, replica.isListening())
	})
	return replica
}

func (r webhookReplica) isListening() bool {
	conn, err := net.Dial("tcp", r.address)
	return err == nil && conn.Close() == nil
}

// signAs returns a mutating webhook that writes the name of its replica to a ConfigMap.
func signAs(replica string) http.Handler {
	return &admission.Webhook{Handler: admission.HandlerFunc(func(context.Context, admission.Request) admission.Response {
		return admission.PatchResponseFromRaw([]byte(`{}`), []byte(`{"data": {"replica": "`+replica+`"}}`))
	})}
}

// configureWebhook returns a function that makes the API server call address, and returns the replica that has answered.
func configureWebhook(t *testing.T, address string, certificate testCertificate) (admit func(context.Context) (string, error)) {
	t.Helper()
	namespace := server.Namespace(t, nil)
	configuration := &admissionregistrationv1.MutatingWebhookConfiguration{
		Name: namespace,
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name:              "stop.test.gangway.dev",
			ClientConfig:      admissionregistrationv1.WebhookClientConfig{URL: new("https://" + address), CABundle: certificate.ca},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"},
			}},
			SideEffects:             new(admissionregistrationv1.SideEffectClassNone),
			TimeoutSeconds:          new(int32(5)),
			AdmissionReviewVersions: []string{"v1"},
		}},
	}
	if err := server.Client.Create(t.Context(), configuration); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Client.Delete(context.Background(), configuration); err != nil {
			t.Error(err)
		}
	})
	return func(ctx context.Context) (string, error) {
		signed := &corev1.ConfigMap{Namespace: namespace, Name: "signed"}
		err := server.Client.Create(ctx, signed, client.DryRunAll)
		return signed.Data["replica"], err
	}
}

// slowService forwards each new connection to its current endpoint, and leaves open ones with theirs, as kube-proxy does.
type slowService struct {
	address  string
	endpoint atomic.Pointer[string]
	// delaying keeps the next thing that a replica sends, be it data or the end of the connection, on its way until the
	// client sends on that connection. It is reset when the delay begins.
	delaying atomic.Bool
	// lost is the endpoint whose node has no power: nothing arrives from it, not even the end of a connection.
	lost atomic.Pointer[string]
	// closed counts the connections that the API server has closed.
	closed atomic.Int64
}

func startSlowService(t *testing.T, endpoint string) *slowService {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &slowService{address: listener.Addr().String()}
	s.endpoint.Store(&endpoint)
	var forwarding sync.WaitGroup
	forwarding.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			forwarding.Go(func() { s.forward(t.Context(), conn) })
		}
	})
	t.Cleanup(func() {
		listener.Close()
		forwarding.Wait()
	})
	return s
}

func (s *slowService) forward(ctx context.Context, apiServer net.Conn) {
	defer apiServer.Close()
	endpoint := s.endpoint.Load()
	replica, err := net.Dial("tcp", *endpoint)
	if err != nil {
		return
	}
	defer replica.Close()
	defer context.AfterFunc(ctx, func() { replica.Close() })()

	var reads atomic.Int64
	go func() {
		defer replica.Close()
		_, _ = io.Copy(replica, afterRead{apiServer, func() { reads.Add(1) }})
		s.closed.Add(1)
	}()
	_, _ = io.Copy(apiServer, afterRead{replica, func() {
		if s.lost.Load() == endpoint {
			<-ctx.Done()
		}
		before := reads.Load()
		if s.delaying.CompareAndSwap(true, false) {
			// It fails only when the test has ended.
			_ = gangwaytesting.Await(ctx, gangwaytesting.WaitLimit, func(context.Context) error {
				return gangwaytesting.Equal(true, reads.Load() > before)
			})
		}
	}})
}

// afterRead calls a function before it returns what it has read.
type afterRead struct {
	from io.Reader
	call func()
}

func (r afterRead) Read(b []byte) (int, error) {
	defer r.call()
	return r.from.Read(b)
}

// plainClient is a connection on which the test decides when to write and to read.
type plainClient struct {
	conn      net.Conn
	responses *bufio.Reader
}

func dialReplica(t *testing.T, replica webhookReplica, certificate testCertificate) plainClient {
	t.Helper()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate.ca)
	conn, err := tls.Dial("tcp", replica.address, &tls.Config{RootCAs: roots})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return plainClient{conn, bufio.NewReader(conn)}
}

func (c plainClient) send(t *testing.T, text string) {
	t.Helper()
	if _, err := io.WriteString(c.conn, text); err != nil {
		t.Fatal(err)
	}
}

func (c plainClient) expect(t *testing.T, status int) {
	t.Helper()
	response, err := http.ReadResponse(c.responses, nil)
	if err != nil {
		t.Fatalf("want a response with status %d, got: %v", status, err)
	}
	defer response.Body.Close() // This reads the rest of it.
	if response.StatusCode != status {
		t.Fatalf("got %s, want %d", response.Status, status)
	}
}
