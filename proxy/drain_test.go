package proxy

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// beginDrain returns when the listener is closed. The channel is closed when the drain has ended.
func (b *bed) beginDrain(t *testing.T) <-chan struct{} {
	t.Helper()
	closed := make(chan struct{})
	go func() {
		b.Close()
		close(closed)
	}()
	gangwaytesting.Eventually(t, "the listener is closed", func(ctx context.Context) error {
		if c, err := (&net.Dialer{}).DialContext(ctx, "tcp", b.address("80")); err == nil {
			return errors.Join(errors.New("it is open"), c.Close())
		}
		return nil
	})
	return closed
}

// keptConnection sends requests one after the other on one connection. Unlike Go's client, it repeats none.
type keptConnection struct {
	net.Conn
	responses *bufio.Reader
}

func (b *bed) keptConnection(t *testing.T) keptConnection {
	t.Helper()
	c, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", b.address("80"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() }) // The test is over.
	return keptConnection{c, bufio.NewReader(c)}
}

// get returns when the headers have arrived.
func (c keptConnection) get(t *testing.T, path string) *http.Response {
	t.Helper()
	if _, err := io.WriteString(c, "GET "+path+" HTTP/1.1\r\nHost: llm.example.com\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	response, err := http.ReadResponse(c.responses, nil)
	if err != nil {
		t.Fatalf("GET %s: %v", path, err)
	}
	return response
}

// endsWithin reports whether the data plane closes the connection in that time.
func (c keptConnection) endsWithin(t *testing.T, limit time.Duration) bool {
	t.Helper()
	if err := c.SetReadDeadline(time.Now().Add(limit)); err != nil {
		t.Fatal(err)
	}
	_, err := c.responses.Peek(1)
	return err != nil && !errors.Is(err, os.ErrDeadlineExceeded)
}

func expectWholeBody(t *testing.T, response *http.Response, want string) {
	t.Helper()
	defer response.Body.Close() //nolint:errcheck // Read only.
	if body, err := io.ReadAll(response.Body); err != nil || string(body) != want {
		t.Fatalf("the body is %q (%v), want %q", body, err, want)
	}
}

// slowStream answers /stream with "first", and after finish with " last". Other paths get "ok".
func slowStream() (handler http.Handler, finish func()) {
	finished, finish := context.WithCancel(context.Background())
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/stream" {
			_, _ = io.WriteString(w, "ok")
			return
		}
		_, _ = io.WriteString(w, "first")
		w.(http.Flusher).Flush()
		select {
		case <-finished.Done():
			_, _ = io.WriteString(w, " last")
		case <-r.Context().Done():
		}
	}), finish
}

// The headers of the stream were sent before the drain, so they could not say that the connection ends.
func TestAnAgentAsksAgainAfterAStreamThatOutlastsTheWaitForLastRequests(t *testing.T) {
	t.Parallel()
	handler, finish := slowStream()
	b := newBed(t, snapshot(backend(t, handler)), func(o *Options) { o.lastRequestWait = shortTimeout })
	agent, idle := b.keptConnection(t), b.keptConnection(t)
	expectWholeBody(t, idle.get(t, "/"), "ok")
	stream := agent.get(t, "/stream")
	closed := b.beginDrain(t)
	if idle.endsWithin(t, shortTimeout+time.Second) {
		t.Error("connections were closed while the stream was open")
	}

	finish()
	expectWholeBody(t, stream, "first last")
	next := agent.get(t, "/")
	if !next.Close {
		t.Error("the next response does not say that the connection ends")
	}
	expectWholeBody(t, next, "ok")

	if !idle.endsWithin(t, waitLimit/4) {
		t.Error("an idle connection keeps the data plane from stopping")
	}
	<-closed
}

func TestNoRequestBeginsInTheSecondHalfOfADrain(t *testing.T) {
	t.Parallel()
	handler, finish := slowStream()
	b := newBed(t, snapshot(backend(t, handler)), func(o *Options) { o.DrainTimeout, o.lastRequestWait = 2*shortTimeout, waitLimit })
	agent, idle := b.keptConnection(t), b.keptConnection(t)
	expectWholeBody(t, idle.get(t, "/"), "ok")
	stream := agent.get(t, "/stream")
	closed := b.beginDrain(t)
	if !idle.endsWithin(t, waitLimit) {
		t.Fatal("the idle connection is still open")
	}
	finish()
	expectWholeBody(t, stream, "first last")
	<-closed
}

// TestConnectionsEndAfterTheirNextResponse sends a request on a connection of a listener that is closed already. If the
// connection had been closed with the listener, a request that is on its way would fail.
func TestConnectionsEndAfterTheirNextResponse(t *testing.T) {
	for name, protocol := range map[string]func(*http.Protocols, bool){
		"HTTP/1.1": (*http.Protocols).SetHTTP1, "HTTP/2": (*http.Protocols).SetUnencryptedHTTP2,
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, snapshot(backend(t, text("ok"))), func(o *Options) { o.lastRequestWait = waitLimit })
			client := b.client(t, protocol)
			if r, _ := do(t, client, "GET http://llm.example.com/"); r.StatusCode != http.StatusOK || r.Close {
				t.Errorf("status %d, close: %t", r.StatusCode, r.Close)
			}
			closed := b.beginDrain(t)
			if r, body := do(t, client, "GET http://llm.example.com/"); body != "ok" || r.Close != (r.ProtoMajor == 1) {
				t.Errorf("response %q, close: %t", body, r.Close)
			}
			// With HTTP/2, a few requests can be on their way before GOAWAY arrives. Without it, there would be thousands.
			for served := 0; ; served++ {
				response, err := client.Get("http://llm.example.com/") //nolint:noctx // The client has a time-out.
				if err != nil {
					break
				}
				_ = response.Body.Close()
				if served == 50 {
					t.Error("the connection did not end after a response")
					break
				}
			}
			<-closed
		})
	}
}
