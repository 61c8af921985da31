package main

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestTheLastConfigurationIsServedAfterARestart(t *testing.T) {
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "token") }))
	t.Cleanup(backend.Close)
	c, listener, file := newControlPlane(t), gangwaytesting.FreeAddress(t), filepath.Join(t.TempDir(), "config")
	p := start(t, c.address, "--state-file="+file)
	gangwaytesting.Eventually(t, "the process runs", returns("http://"+p.admin+"/healthz", http.StatusOK, "ok"))
	if err := returns("http://"+p.admin+"/readyz", http.StatusServiceUnavailable, "no configuration yet")(t.Context()); err != nil {
		t.Error(err)
	}
	c.publish(t, listener, backend.Listener.Addr())
	gangwaytesting.Eventually(t, "the data plane is ready", returns("http://"+p.admin+"/readyz", http.StatusOK, "ok"))
	if err := returns("http://"+listener, http.StatusOK, "token")(t.Context()); err != nil {
		t.Error(err)
	}
	gangwaytesting.Eventually(t, "the configuration is saved", func(context.Context) error { _, err := os.Stat(file); return err })

	c.server.Stop()
	if err := p.Kill(); err != nil {
		t.Fatal(err)
	}
	if err := <-p.Ended; err == nil {
		t.Error("the killed process has exit code 0")
	}
	p = start(t, c.address, "--state-file="+file)
	gangwaytesting.Eventually(t, "the restarted data plane is ready", returns("http://"+p.admin+"/readyz", http.StatusOK, "ok"))
	if err := returns("http://"+listener, http.StatusOK, "token")(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestOpenRequestsAreCompletedBeforeTheProcessExits(t *testing.T) {
	next := make(chan string)
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		for token := range next {
			_, _ = io.WriteString(w, token)
			w.(http.Flusher).Flush()
		}
	}))
	t.Cleanup(backend.Close)
	c, listener := newControlPlane(t), gangwaytesting.FreeAddress(t)
	c.publish(t, listener, backend.Listener.Addr())
	p := start(t, c.address)
	gangwaytesting.Eventually(t, "the data plane is ready", returns("http://"+p.admin+"/readyz", http.StatusOK, "ok"))
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+listener, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	go func() { next <- "first " }()
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close() //nolint:errcheck // Read only.

	p.terminate(t)
	gangwaytesting.Eventually(t, "no new requests are accepted", func(ctx context.Context) error {
		if c, err := (&net.Dialer{}).DialContext(ctx, "tcp", listener); err == nil {
			return errors.Join(errors.New("the listener is open"), c.Close())
		}
		return returns("http://"+p.admin+"/readyz", http.StatusServiceUnavailable, "shutting down")(ctx)
	})
	next <- "second"
	close(next)
	if body, err := io.ReadAll(response.Body); err != nil || string(body) != "first second" {
		t.Errorf("the response is %q: %v", body, err)
	}
	p.wait(t)
}

func TestAStoppingProcessLearnsTheServersForItsHeldRequests(t *testing.T) {
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "token") }))
	t.Cleanup(backend.Close)
	c, listener, asleep := newControlPlane(t), gangwaytesting.FreeAddress(t), true
	c.change = func(s *ir.Snapshot) {
		if s.Backends[0].ScaleToZero = (demand.Settings{Model: "llm", Idle: time.Hour, Hold: time.Hour, MaxHeld: 1}); asleep {
			s.Endpoints[0].Addresses = nil
		}
	}
	c.publish(t, listener, backend.Listener.Addr())
	p := start(t, c.address)
	gangwaytesting.Eventually(t, "the data plane is ready", returns("http://"+p.admin+"/readyz", http.StatusOK, "ok"))
	answer := make(chan error, 1)
	go func() { answer <- returns("http://"+listener, http.StatusOK, "token")(t.Context()) }()
	gangwaytesting.Eventually(t, "the request waits", returns("http://"+p.admin+"/metrics", http.StatusOK, "gangway_proxy_active_requests 1"))

	p.terminate(t)
	gangwaytesting.Eventually(t, "the process stops", returns("http://"+p.admin+"/readyz", http.StatusServiceUnavailable, "shutting down"))
	asleep = false
	c.publish(t, listener, backend.Listener.Addr())
	if err := <-answer; err != nil {
		t.Error(err)
	}
	p.wait(t)
}
