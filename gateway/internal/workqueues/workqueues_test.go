package workqueues

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus/testutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// passes runs a controller for an hour of simulated time, and returns the milliseconds before each pass. The first ones fail.
func passes(t *testing.T, failures int, triggers ...handler.EventHandler) (waits []int64, m metrics) {
	t.Helper()
	s := Group(uuid.NewUUID())
	synctest.Test(t, func(t *testing.T) {
		o, last := s.Options(), time.Now()
		o.LogConstructor = func(*reconcile.Request) logr.Logger { return logr.Discard() }
		o.Reconciler = reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
			if waits, last = append(waits, time.Since(last).Milliseconds()), time.Now(); len(waits) <= failures {
				return reconcile.Result{}, errors.New("refused")
			}
			return reconcile.Result{}, nil
		})
		c, err := controller.NewUnmanaged(string(s), o)
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if err := errors.Join(c.Watch(source.Func(func(ctx context.Context, q requests) error {
			for _, h := range triggers {
				h.Create(ctx, event.CreateEvent{Object: &metav1.PartialObjectMetadata{Name: "llm"}}, q)
			}
			if got := testutil.ToFloat64(metricsOf(s).depth); got != 1 {
				t.Errorf("the depth is %v, want 1", got)
			}
			return nil
		})), c.Start(ctx)); err != nil {
			t.Error(err)
		}
	})
	return waits, metricsOf(s)
}

func TestTimesAndMetrics(t *testing.T) {
	change := &handler.EnqueueRequestForObject{}
	for name, test := range map[string]struct {
		triggers []handler.EventHandler
		failures int
		want     []int64
	}{
		"changes settle":             {[]handler.EventHandler{change, change, change}, 0, []int64{20}},
		"a data plane does not wait": {[]handler.EventHandler{change, AtOnce(change)}, 0, []int64{0}},
		"failures back off":          {[]handler.EventHandler{change}, 12, []int64{20, 100, 200, 400, 800, 1600, 3200, 6400, 12800, 25600, 51200, 60000, 60000}},
	} {
		waits, m := passes(t, test.failures, test.triggers...)
		if diff := cmp.Diff(test.want, waits); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		n := float64(len(test.triggers))
		got := []float64{testutil.ToFloat64(m.depth), testutil.ToFloat64(m.triggers), testutil.ToFloat64(m.merged), testutil.ToFloat64(m.retries)}
		if diff := cmp.Diff([]float64{0, n, n - 1, float64(test.failures)}, got); diff != "" {
			t.Errorf("%s: depth, triggers, merged and retries: %s", name, diff)
		}
	}
}
