package main

// This file covers the reservations of model swapping. On each node, a large model waits for the GPUs of two small models:
//
//	node      models
//	reserved  "paused" buffers a request, because "busy" was recently idle too. Both are reserved for "large".
//	given-up  "resumed" was paused for "starving" until its request had waited too long, so "blocking" is in its back-off period.

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const pausesFile = "pauses.yaml"

var pausedAddress = serviceAddresses[0]

func TestUpgradeKeepsPausesAndReservations(t *testing.T) {
	manager, dataPlane := buildProgram(t, "gangway"), buildDataPlane(t)
	startServers(t)

	recorded := gangwaytesting.ReadLastRecord(t, pausesFile)
	// A leader without a current report ends every pause to be safe, so the Lease must be current for its first decision.
	c := storeRecord(t, recorded)
	noError(t, renewLeases(t.Context(), c.APIServer))
	c = c.upgrade(t, manager)
	c.awaitSwapDecision(t, "large")

	if !isBuffering(c.recordedTurn(t, "paused")) || !wasIdle(c.recordedTurn(t, "busy")) || !backsOff(c.recordedTurn(t, "blocking")) {
		t.Fatal("the recorded pause, idleness or back-off period cannot be read")
	}
	for _, model := range []string{"paused", "busy", "large", "blocking", "starving"} {
		want, got := c.recordedTurn(t, model), c.turnOf(t, model)
		want.Cause.Text, got.Cause.Text = "", "" // This text is for people.
		if err := gangwaytesting.Equal(want, got); err != nil {
			t.Errorf("the swapping state of %s has changed: %v", model, err)
		}
	}

	// No request for the large model waits at the new proxy, so the reservation ends without a cold start.
	c.startTodaysDataPlane(t, dataPlane)
	c.awaitTurn(t, "paused", "resumes", func(state swapstate.State) bool { return state.Phase == swapstate.None })
	r, err := askModel(t.Context(), "", "paused", "Hello")
	noError(t, errors.Join(err, gangwaytesting.Equal(pausedAddress, r.server)))
	c.expectRecordedPods(t)
}

func TestRecordPauses(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	const shortestHoldToPause = 10
	c.reserve(t, "given-up", "resumed", "blocking", "starving", shortestHoldToPause)
	c.awaitTurn(t, "blocking", "backs off", backsOff)
	c.reserve(t, "reserved", "paused", "busy", "large", 3600)
	c.awaitTurn(t, "paused", "buffers a request", isBuffering)
	c.awaitCondition(t, "large", workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonWaitingForTurn)
	c.recordObjects(t, pausesFile)
}

// awaitSwapDecision removes the cause of a model's wait from its route. The cause returns when the leader has decided for all models.
func (c upgradedCluster) awaitSwapDecision(t *testing.T, waiting string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the cause is removed", func(ctx context.Context) error {
		route := &gatewayv1.HTTPRoute{ObjectMeta: inDefault(waiting)}
		noError(t, c.Client.Get(ctx, client.ObjectKeyFromObject(route), route))
		state := swapstate.Of(route)
		state.Cause = swapstate.Cause{}
		meta.SetStatusCondition(&route.Status.Parents[0].Conditions, *state.Condition())
		return c.Client.Status().Update(ctx, route)
	})
	c.awaitTurn(t, waiting, "has a cause again", func(state swapstate.State) bool { return state.Cause.Text != "" })
}

// reserve makes two small models idle one after the other while a large model waits, and then sends a request to the paused one.
func (c releasedCluster) reserve(t *testing.T, node, paused, busy, large string, holdSeconds int) {
	t.Helper()
	c.storeNode(t, node, "2")
	noError(t, c.Client.Create(t.Context(), newModel(t, paused, node, swapsAfter(1, holdSeconds))))
	noError(t, c.Client.Create(t.Context(), newModel(t, busy, node, swapsAfter(1, 3600))))
	c.runPod(t, paused, pausedAddress)
	c.runPod(t, busy, serviceAddresses[1])
	ms := newModel(t, large, node, swapsAfter(1, 3600))
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("2")}
	c.addUnneededModel(t, ms)

	endRequest := keepRequestOpen(t, paused)
	c.awaitReport(t, paused, demand.Busy)
	keepRequestOpen(t, large)
	c.awaitTurn(t, busy, "was idle", wasIdle)
	keepRequestOpen(t, busy)
	c.awaitReport(t, busy, demand.Busy)
	// The longest yieldSeconds limits the pause, which must outlast the test of an upgrade.
	c.patchModel(t, busy, `[{"op": "replace", "path": "/spec/gatewayRef/scaleToZero/yieldSeconds", "value": 3600}]`)
	endRequest()
	c.awaitTurn(t, paused, "is paused", func(state swapstate.State) bool { return state.Pause.IsConfirmed })
	keepRequestOpen(t, paused)
}

func isBuffering(state swapstate.State) bool {
	return state.Phase == swapstate.Asked && state.Pause.IsConfirmed && !state.Pause.BufferedSince.IsZero()
}

func wasIdle(state swapstate.State) bool { return !state.Idleness.At.IsZero() }

func backsOff(state swapstate.State) bool { return !state.Idleness.IgnoredUntil.IsZero() }

// keepRequestOpen sends a request that lasts until end is called or the test ends.
func keepRequestOpen(t *testing.T, model string) (end func()) {
	ctx, end := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	clients.Go(func() { _, _ = complete(ctx, model, http.Header{holdHeader: {"true"}}) }) // It always fails when it is canceled.
	t.Cleanup(clients.Wait)
	return end
}
