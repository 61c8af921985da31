package webhooks_test

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/webhooks/internal/eviction"
)

// disturbedManager calls before ahead of each request to the API server. An error takes the place of the answer.
type disturbedManager struct {
	ctrl.Manager
	before func(*http.Request) error
}

func (d disturbedManager) GetHTTPClient() *http.Client { return &http.Client{Transport: d} }

func (d disturbedManager) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := d.before(r); err != nil {
		return nil, err
	}
	return d.Manager.GetHTTPClient().Transport.RoundTrip(r)
}

func (m *runningModel) disturbedReplica(before func(*http.Request) error) admission.Handler {
	h, err := eviction.NewHandler(disturbedManager{m.cluster.manager, before})
	m.must(err)
	return h
}

func TestEvictionWhoseCheckFailsAtAnyRequest(t *testing.T) {
	for name, tc := range map[string]struct {
		err  error
		want int32
	}{
		"too slow": {context.DeadlineExceeded, http.StatusTooManyRequests},
		"broken":   {errors.New("broken"), http.StatusOK},
	} {
		t.Run(name, func(t *testing.T) {
			m := runModel(t, 2, 1, `{"minAvailable": 1}`)
			m.setNode(corev1.NodeSpec{Unschedulable: true})
			for failing := 1; ; failing++ {
				var requests int
				h := m.disturbedReplica(func(*http.Request) error {
					if requests++; requests == failing {
						return tc.err
					}
					return nil
				})
				code := m.ask(h, "m-0-r-0-0")
				if requests < failing {
					if code != http.StatusOK || len(m.status().Evictions) != 1 {
						t.Errorf("without a failure: got %d and the records %v, want 200 and one record", code, m.status().Evictions)
					}
					return
				}
				if code != tc.want {
					t.Errorf("request %d failed: got %d, want %d", failing, code, tc.want)
				}
			}
		})
	}
}

// An answer that comes too late lets the eviction pass.
func TestEvictionIsRefusedInTimeWhileAnotherHasTheTurn(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 1}`)
	held, release := context.WithTimeout(t.Context(), time.Minute)
	writing := make(chan struct{})
	h := m.disturbedReplica(func(r *http.Request) error {
		if r.Method == http.MethodPut {
			close(writing)
			<-held.Done()
			return context.DeadlineExceeded
		}
		return nil
	})
	var first sync.WaitGroup
	first.Go(func() { m.ask(h, "m-0-r-0-0") })
	defer first.Wait()
	defer release()
	select {
	case <-writing:
	case <-held.Done():
		t.Fatal("the first eviction was not recorded")
	}
	if code := m.ask(h, "m-1-r-0-0"); code != http.StatusTooManyRequests || held.Err() != nil {
		t.Errorf("got %d, and the first eviction had ended: %t; want 429 before that", code, held.Err() != nil)
	}
}
