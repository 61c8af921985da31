package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

// unlistening has the handlers of a server, and opens no port.
type unlistening struct{ webhook.Server }

func (unlistening) Start(ctx context.Context) error {
	<-ctx.Done()
	return nil
}

func TestAStoppingWebhookServerLetsItsClientsClose(t *testing.T) {
	for requests, want := range map[int]time.Duration{0: quietTime, 2: 2 * quietTime, 12: maxDrain} {
		synctest.Test(t, func(t *testing.T) {
			s := &drainingServer{Server: unlistening{webhook.NewServer(webhook.Options{})}}
			s.Register("/", http.NotFoundHandler())
			closes := func() bool {
				w := httptest.NewRecorder()
				s.WebhookMux().ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/", http.NoBody))
				return w.Header().Get("Connection") == "close"
			}
			ctx, cancel := context.WithCancel(t.Context())
			began, stopped := time.Now(), make(chan time.Duration, 1)
			go func() {
				_ = s.Start(ctx)
				stopped <- time.Since(began)
			}()
			if closes() {
				t.Error("a running server closes connections")
			}
			cancel()
			for range requests {
				if time.Sleep(quietTime / 2); !closes() {
					t.Error("a stopping server keeps a connection")
				}
			}
			if got := <-stopped; got != want {
				t.Errorf("with %d requests it has stopped after %s, want %s", requests, got, want)
			}
		})
	}
}
