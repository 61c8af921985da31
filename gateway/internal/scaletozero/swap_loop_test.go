package scaletozero

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// swapBed is the cache, the route writer and the Event recorder of a Loop with one model. It has no proxy Pods, and the routes keep
// the swap state that the test sets.
type swapBed struct {
	client.WithWatch
	t           *testing.T
	loop        *Loop
	key         string
	route       gatewayv1.HTTPRoute
	hasConflict bool
	events      []string
}

var bedGateway = types.NamespacedName{Namespace: "team", Name: "llm"}

func newSwapBed(t *testing.T, kind string) *swapBed {
	b := &swapBed{t: t, key: kind + "/team/chat", hasConflict: true}
	b.route.ObjectMeta = metav1.ObjectMeta{
		Namespace: "team", ResourceVersion: "1", OwnerReferences: []metav1.OwnerReference{{Kind: kind, Name: "chat", UID: "uid", Controller: new(true)}},
	}
	b.loop = New(fleet.New(b, nil, "", nil), b, b, b, b)
	b.loop.byKey.Store(&map[string]routedModel{b.key: {demand.Settings{Model: b.key, Yield: time.Minute}, []types.NamespacedName{bedGateway}}})
	t.Cleanup(func() { b.loop.swaps.metrics.report(nil) })
	return b
}

func (b *swapBed) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	route, isRoute := o.(*gatewayv1.HTTPRoute)
	if !isRoute || key != modelbackends.RouteOf(b.key) {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	b.route.DeepCopyInto(route)
	return nil
}

func (*swapBed) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

func (*swapBed) Entry(route *gatewayv1.HTTPRoute) (string, *gatewayv1.RouteParentStatus, types.NamespacedName) {
	return modelbackends.OfRoute(route), &route.Status.Parents[0], bedGateway
}

func (b *swapBed) Store(_ context.Context, route *gatewayv1.HTTPRoute, _ Decision) (bool, error) {
	if !b.hasConflict {
		route.ResourceVersion += "1"
	}
	return !b.hasConflict, nil
}

func (b *swapBed) Eventf(regarding, _ runtime.Object, _, reason, _, _ string, _ ...any) {
	ref := regarding.(*corev1.ObjectReference)
	b.events = append(b.events, strings.Join([]string{reason, ref.Kind, ref.Namespace, ref.Name, string(ref.UID)}, " "))
}

// reconcile returns when the Loop wants to run again.
func (b *swapBed) reconcile(stored swapstate.State) time.Duration {
	b.t.Helper()
	b.route.Status.Parents = []gatewayv1.RouteParentStatus{{}}
	if c := stored.Condition(); c != nil {
		b.route.Status.Parents[0].Conditions = []metav1.Condition{*c}
	}
	result, err := b.loop.Reconcile(b.t.Context(), reconcile.Request{})
	if err != nil {
		b.t.Fatal(err)
	}
	return result.RequeueAfter
}

var modelKinds = []string{"ModelServing", "VLLMService"}

func TestGaugesFollowTheStoredSwapState(t *testing.T) {
	for _, kind := range modelKinds {
		t.Run(kind, func(t *testing.T) {
			b := newSwapBed(t, kind)
			for _, step := range []struct {
				stored swapstate.State
				want   string
			}{
				{swapstate.State{Phase: swapstate.Waiting, Failure: swapstate.Failure{Pause: 10 * time.Minute}}, "paused 0, waiting 1, backoff 600"},
				{swapstate.State{Phase: swapstate.Next}, "paused 0, waiting 1, backoff 0"},
				{swapstate.State{Phase: swapstate.Activated}, "paused 0, waiting 0, backoff 0"},
				{swapstate.State{Phase: swapstate.Asked}, "paused 1, waiting 0, backoff 0"},
				{swapstate.State{Phase: swapstate.Yielded}, "paused 0, waiting 0, backoff 0"},
				{swapstate.State{Phase: swapstate.Unneeded, WaitsSince: time.Now()}, "paused 0, waiting 0, backoff 0"},
			} {
				b.reconcile(step.stored)
				got := fmt.Sprintf("paused %v, waiting %v, backoff %v", testutil.ToFloat64(pausedModels), testutil.ToFloat64(waitingModels), testutil.ToFloat64(swapBackoff))
				if got != step.want {
					t.Errorf("in phase %s: got %s, want %s", step.stored.Phase, got, step.want)
				}
			}
			if n := countSeries(); n != 6 {
				t.Errorf("the model has %d series, want 3 gauges and 3 counters", n)
			}

			b.loop.byKey.Store(&map[string]routedModel{})
			b.reconcile(swapstate.State{})
			if n := countSeries(); n != 0 {
				t.Errorf("%d series remain after the model was deleted", n)
			}
		})
	}
}

func countSeries() (n int) {
	for _, vec := range swapVectors {
		n += testutil.CollectAndCount(vec)
	}
	return n
}

func TestEachStoredSwapIsCountedOnce(t *testing.T) {
	b := newSwapBed(t, "ModelServing")
	before := swapping.Model{ID: modelinfo.ParseKey(b.key)}
	b.loop.swaps.metrics.report([]swapping.Model{before})
	first, second := swapstate.Failure{Until: time.Unix(300, 0)}, swapstate.Failure{Until: time.Unix(900, 0)}
	for i, step := range []struct {
		swap swapstate.State
		want string
	}{
		{swapstate.State{Phase: swapstate.Asked}, "out 0, in 0, failed 0"},
		{swapstate.State{Phase: swapstate.Yielded}, "out 1, in 0, failed 0"},
		{swapstate.State{Phase: swapstate.Yielded, Withholds: true}, "out 1, in 0, failed 0"},
		{swapstate.State{Phase: swapstate.Next}, "out 1, in 0, failed 0"},
		{swapstate.State{Phase: swapstate.Activated}, "out 1, in 1, failed 0"},
		{swapstate.State{Phase: swapstate.Activated, Withholds: true}, "out 1, in 1, failed 0"},
		{swapstate.State{Phase: swapstate.Waiting, Failure: first}, "out 1, in 1, failed 1"},
		{swapstate.State{Phase: swapstate.Activated, Failure: first}, "out 1, in 2, failed 1"},
		{swapstate.State{Phase: swapstate.Yielded, Failure: second}, "out 2, in 2, failed 2"},
		{swapstate.State{Phase: swapstate.Yielded}, "out 2, in 2, failed 2"},
	} {
		for _, b.hasConflict = range []bool{true, false} {
			routes := map[string]*gatewayv1.HTTPRoute{b.key: b.route.DeepCopy()}
			if _, err := b.loop.store(t.Context(), []swapping.Model{before}, []Decision{{Model: b.key, Swap: step.swap}}, routes); err != nil {
				t.Fatal(err)
			}
		}
		before.Swap, before.IsAtZero = step.swap, step.swap.Phase != swapstate.Asked && step.swap.Phase != swapstate.Activated
		got := fmt.Sprintf("out %v, in %v, failed %v",
			testutil.ToFloat64(swaps.WithLabelValues(b.key, directionOut)), testutil.ToFloat64(swaps.WithLabelValues(b.key, directionIn)), testutil.ToFloat64(swapFailures))
		if got != step.want {
			t.Errorf("after step %d: got %s, want %s", i, got, step.want)
		}
	}
}

func TestEachLongPauseHasOneEvent(t *testing.T) {
	for _, kind := range modelKinds {
		synctest.Test(t, func(t *testing.T) {
			b := newSwapBed(t, kind)
			pause := func(length time.Duration) {
				paused := swapstate.State{Phase: swapstate.Asked, Began: time.Now()}
				for time.Since(paused.Began) < length {
					time.Sleep(b.reconcile(paused))
				}
			}
			expect := func(when string, count int) {
				t.Helper()
				if want := slices.Repeat([]string{"PausedForSwap " + kind + " team chat uid"}, count); !slices.Equal(b.events, want) {
					t.Errorf("%s: the Events are %q, want %q", when, b.events, want)
				}
			}
			pause(3 * time.Second)
			swappedOut := swapstate.State{Phase: swapstate.Yielded, Began: time.Now()}
			time.Sleep(time.Minute)
			b.reconcile(swappedOut)
			expect("after an ordinary swap", 0)
			pause(longPause + time.Millisecond)
			expect("as soon as a pause is long", 1)
			pause(70 * time.Second)
			expect("after another pause", 2)
		})
	}
}
