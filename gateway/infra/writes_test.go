package infra

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// counter counts writes, and lets them hang.
type counter struct {
	next   http.RoundTripper
	writes *atomic.Int64
	hang   *atomic.Bool
}

func (c counter) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet {
		c.writes.Add(1)
		if c.hang.Load() {
			<-r.Context().Done()
		}
	}
	return c.next.RoundTrip(r)
}

// lagging delays the watches of the data planes' objects, which are the only ones with a selector.
type lagging struct {
	next http.RoundTripper
	lag  *sync.RWMutex
}

func (l lagging) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := l.next.RoundTrip(r)
	if query := r.URL.Query(); err == nil && query.Has("watch") && query.Get("labelSelector") != "" {
		response.Body = laggingBody{response.Body, l.lag}
	}
	return response, err
}

type laggingBody struct {
	io.ReadCloser
	lag *sync.RWMutex
}

func (b laggingBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.lag.RLock()
	defer b.lag.RUnlock()
	return n, err
}

func TestNothingIsWrittenAtRest(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.running()
	f.stop()
	f.writes.Store(0)
	f.start()
	// This Gateway has the name that is last in the order of requests, so the first one was reconciled before.
	other := f.gateway()
	other.Name = "other"
	other.Spec.Listeners[0].Port = 81
	f.create(other)
	deployment := &appsv1.Deployment{}
	key := client.ObjectKey{Namespace: f.namespace, Name: names.DataPlane("other", f.class)}
	gangwaytesting.Eventually(f, "another Gateway runs", func(context.Context) error { return server.Client.Get(t.Context(), key, deployment) })
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Labels = map[string]string{"changed": "true"} })
	change(f, &gatewayv1.Gateway{}, "other", func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Port = 82 })
	gangwaytesting.Eventually(f, "its port changes", func(context.Context) error {
		service := &corev1.Service{}
		if err := server.Client.Get(t.Context(), key, service); err != nil {
			return err
		}
		if service.Spec.Ports[0].Port != 82 {
			return errors.New("the Service has the earlier port")
		}
		return nil
	})
	if got, want := f.writes.Load(), int64(len(kinds())+1); got != want {
		t.Errorf("%d writes, want %d: one for each object of the other Gateway, and one for its port", got, want)
	}
}

// reconciled waits until the current generation of a Gateway is reported without a problem.
func (f *fixture) reconciled(gateway *gatewayv1.Gateway) {
	f.Helper()
	gangwaytesting.Eventually(f, "the Gateway is reconciled", func(context.Context) error {
		if got, _ := f.reported.Load(gateway.Name); got != fmt.Sprintf("generation %d, invalid parameters false: ", gateway.Generation) {
			return fmt.Errorf("the last report is: %v", got)
		}
		return nil
	})
}

// The next pass can start before the cache has the writes of the last one.
func TestALateCacheRepeatsNoWrite(t *testing.T) {
	f := newFixture(t)
	changed, created := f.gateway(), f.gateway()
	f.create(changed)
	f.reconciled(changed)

	f.lag.Lock()
	defer f.lag.Unlock()
	f.writes.Store(0)
	change(f, changed, "llm", func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Port = 81 })
	created.Name = "other"
	f.create(created)
	for _, gateway := range []*gatewayv1.Gateway{changed, created} {
		f.reconciled(gateway)
		// No object of the data planes has the host name.
		change(f, gateway, gateway.Name, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Hostname = ptr.To[gatewayv1.Hostname]("example.com") })
		f.reconciled(gateway)
	}
	if got, want := f.writes.Load(), int64(1+len(kinds())); got != want {
		t.Errorf("%d writes, want %d: one for the port, and one for each object of the other Gateway", got, want)
	}
}

func TestAWriteThatAShutdownCancelsIsNoProblemOfTheGateway(t *testing.T) {
	f := newFixture(t)
	gateway := f.gateway()
	f.create(gateway)
	f.reconciled(gateway)
	before, _ := f.reported.Load("llm")

	f.hang.Store(true)
	f.writes.Store(0)
	change(f, gateway, "llm", func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Port = 81 })
	gangwaytesting.Eventually(f, "a write has started", func(context.Context) error {
		if f.writes.Load() == 0 {
			return errors.New("there is none")
		}
		return nil
	})
	f.stop()
	if after, _ := f.reported.Load("llm"); after != before {
		t.Errorf("it has reported: %v", after)
	}
}
