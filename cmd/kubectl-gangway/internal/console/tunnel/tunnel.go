// Package tunnel connects to a Pod's port through the API server, as kubectl port-forward does. It does not listen on a
// local port, because every user of the machine could connect to that port.
package tunnel

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

// causeTime is how long a failed read waits for the node to report why the connection ended.
const causeTime = time.Second

// Dial opens a connection to a port of a Pod. ctx applies only to opening the connection, not to its later use.
func Dial(ctx context.Context, config *rest.Config, pod types.NamespacedName, port int32) (net.Conn, error) {
	dialer, err := newDialer(config, pod)
	if err != nil {
		return nil, err
	}
	type result struct {
		conn net.Conn
		err  error
	}
	opened := make(chan result)
	go func() { // The port-forward library does not accept a context.
		c, err := open(dialer, port)
		select {
		case opened <- result{c, err}:
		case <-ctx.Done():
			if err == nil {
				c.Close()
			}
		}
	}()
	select {
	case r := <-opened:
		return r.conn, r.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// newDialer returns a port-forward dialer that tries WebSockets first and falls back to SPDY, because many proxies in
// front of API servers do not support SPDY.
func newDialer(config *rest.Config, pod types.NamespacedName) (httpstream.Dialer, error) {
	core, err := typedcorev1.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	target := core.RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("portforward").URL()
	transport, upgrader, err := spdy.RoundTripperFor(config)
	if err != nil {
		return nil, err
	}
	overWebSocket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(target, config)
	if err != nil {
		return nil, err
	}
	direct := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, target)
	return portforward.NewFallbackDialerForStreaming(overWebSocket, direct, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	}), nil
}

func open(dialer httpstream.Dialer, port int32) (net.Conn, error) {
	session, _, err := dialer.Dial(portforward.PortForwardProtocolV1Name)
	if err != nil {
		return nil, err
	}
	stream := func(kind string) (httpstream.Stream, error) {
		h := http.Header{}
		h.Set(corev1.StreamType, kind)
		h.Set(corev1.PortHeader, strconv.Itoa(int(port)))
		h.Set(corev1.PortForwardRequestIDHeader, "0")
		return session.CreateStream(h)
	}
	failures, err := stream(corev1.StreamTypeError)
	if err != nil {
		return nil, errors.Join(err, session.Close())
	}
	failures.Close() // This closes only the direction toward the node.
	data, err := stream(corev1.StreamTypeData)
	if err != nil {
		return nil, errors.Join(err, session.Close())
	}
	c := &conn{Stream: data, session: session, cause: make(chan []byte, 1)}
	go func() {
		text, _ := io.ReadAll(failures) // If no text arrives, Read keeps the data stream's error.
		c.cause <- text
		close(c.cause)
	}()
	return c, nil
}

// conn is a net.Conn over a port-forward stream. It ignores deadlines, which the HTTP client does not need because it
// closes the connection when its request is canceled.
type conn struct {
	httpstream.Stream
	session httpstream.Connection
	// cause receives the node's description of a failure, such as a refused connection.
	cause chan []byte
}

func (c *conn) Read(p []byte) (int, error) {
	n, err := c.Stream.Read(p)
	if err != nil {
		select {
		case text := <-c.cause:
			if len(text) > 0 {
				err = errors.New(string(text))
			}
		case <-time.After(causeTime):
		}
	}
	return n, err
}

func (c *conn) Close() error { return errors.Join(c.Reset(), c.session.Close()) }

func (*conn) LocalAddr() net.Addr              { return &net.TCPAddr{} }
func (*conn) RemoteAddr() net.Addr             { return &net.TCPAddr{} }
func (*conn) SetDeadline(time.Time) error      { return nil }
func (*conn) SetReadDeadline(time.Time) error  { return nil }
func (*conn) SetWriteDeadline(time.Time) error { return nil }
