package main

// This file covers held rollouts. The evidence against a new version passes through three objects, and the record has a model
// for each of them:
//
//	suspected  The proxy Pod's Lease has four failures, which is one too few for a hold.
//	reported   The HTTPRoute has the verdict, but the manager stopped before it could copy it.
//	held       The model's status has the verdict.

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/servers"
)

const (
	holdsFile = "held-rollouts.yaml"
	// rejectHeader names the address of a mock server that rejects the request with status 400.
	rejectHeader = "Reject-At"
	// tooFewFailures is the highest number of failed requests that never holds a rollout.
	tooFewFailures = 4
)

var (
	oldVersionAddress, newVersionAddress = serviceAddresses[0], serviceAddresses[1]
	// rejections counts the requests that mock servers have rejected because of the rejectHeader.
	rejections atomic.Int64
)

func TestUpgradeKeepsRolloutsHeld(t *testing.T) {
	manager, dataPlane := buildProgram(t, "gangway"), buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRelease(t, holdsFile, func(t *testing.T, recorded []byte) {
		c := upgradeCluster(t, manager, recorded, "reported")
		c.expectRecordedStatus(t, "held", "judgedRevisions")

		// The verdict in the route is copied as it is, including its time.
		route := recordedObject[gatewayv1.HTTPRoute](t, c, "HTTPRoute", "reported")
		report := servers.Read(route, route.OwnerReferences[0].UID)
		if report == nil || report.Failure == nil {
			t.Fatalf("the recorded route has no verdict: %v", route.Annotations)
		}
		reported := c.awaitModel(t, "reported", "holds its rollout", isHeld)
		noError(t, gangwaytesting.Equal(&report.Failure.Evidence, reported.Status.JudgedRevisions[0].Failure))

		// A new proxy Pod starts beside the recorded one. Neither has enough evidence without the other.
		const newDataPlane = "new-data-plane"
		pod := recordedObject[corev1.Pod](t, c, "Pod", recordedLease.Name)
		pod.Name, pod.UID = newDataPlane, newDataPlane
		c.Store(t, pod)
		startDataPlane(t, dataPlane, redistest.Start(t),
			"--node=default/llm/"+newDataPlane, "--control-plane="+c.controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, c.APIServer))
		failAtNewVersion(t, "suspected", tooFewFailures, "the rollout is held", c.checkHeld("suspected"))

		for range 20 {
			r, err := askModel(t.Context(), "", "held", "Hello")
			noError(t, errors.Join(err, gangwaytesting.Equal(oldVersionAddress, r.server)))
		}
		noError(t, c.Client.Delete(t.Context(), pod))
		c.expectRecordedPods(t)
	})
}

func TestRecordHeldRollouts(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	for _, model := range []string{"suspected", "reported", "held"} {
		c.beginRollout(t, model)
	}

	failAtNewVersion(t, "held", 2*tooFewFailures, "the rollout is held", c.checkHeld("held"))
	// From here on, only the hold prevents the rollout from replacing the old Pod.
	c.patchModel(t, "held", `[{"op": "remove", "path": "/spec/minReadySeconds"}]`)
	c.awaitModel(t, "held", "has seen the edit", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.ObservedGeneration == ms.Generation })

	c.stopManager()
	failAtNewVersion(t, "reported", 2*tooFewFailures, "the route has the verdict", func(ctx context.Context) error {
		route := &gatewayv1.HTTPRoute{ObjectMeta: inDefault("reported")}
		noError(t, c.Client.Get(ctx, client.ObjectKeyFromObject(route), route))
		return gangwaytesting.Equal(true, servers.Read(route, route.OwnerReferences[0].UID).Failure != nil)
	})

	failAtNewVersion(t, "suspected", tooFewFailures, "the Lease has the evidence", func(ctx context.Context) error {
		evidence := c.readLease(ctx, t).Load.ByModel[keyOf("suspected")].Evidence
		return gangwaytesting.Equal(true, evidence != nil && evidence.New.Contradictions == tooFewFailures)
	})
	c.recordObjects(t, holdsFile)
}

// beginRollout creates a model with one Ready Pod of each version. The rollout then waits for minReadySeconds.
func (c modelCluster) beginRollout(t *testing.T, model string) {
	t.Helper()
	const minReady = 10 * time.Minute // The same as minReadySeconds in the patch below.
	c.addModel(t, model, model, "holdRolloutOn: AllErrors")
	c.runReplica(t, model, 0, oldVersionAddress, time.Now().Add(-minReady))
	c.awaitCondition(t, model, workloadv1alpha1.ConditionReady, "")
	c.patchModel(t, model, `[
		{"op": "add", "path": "/spec/minReadySeconds", "value": 600},
		{"op": "add", "path": "/spec/rolloutStrategy", "value": {"type": "ServingGroupRollingUpdate", "rollingUpdateConfiguration": {"maxSurge": 1, "maxUnavailable": 0}}},
		{"op": "replace", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/image", "value": "llm:2"}]`)
	c.awaitModel(t, model, "compares its versions", func(ms *workloadv1alpha1.ModelServing) bool { return len(ms.Status.JudgedRevisions) == 1 })
	c.runReplica(t, model, 1, newVersionAddress, time.Now())
	c.awaitModel(t, model, "serves with both versions", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.ServingReplicas == 2 })
}

// failAtNewVersion sends requests that only the old version serves, until check passes. The new version gets to reject at most
// limit of them.
func failAtNewVersion(t *testing.T, model string, limit int64, what string, check func(context.Context) error) {
	t.Helper()
	last := rejections.Load() + limit
	gangwaytesting.Eventually(t, what, func(ctx context.Context) error {
		if rejections.Load() < last {
			// Different prompts keep prefix-aware routing from always choosing the same server.
			body := fmt.Sprintf(`{"model": %q, "prompt": %q}`, model, rand.Text())
			r, err := send(ctx, modelsURL+"/v1/completions", body, http.Header{rejectHeader: {newVersionAddress}})
			noError(t, errors.Join(err, gangwaytesting.Equal(oldVersionAddress, r.server)))
		}
		return check(ctx)
	})
}

func isHeld(ms *workloadv1alpha1.ModelServing) bool {
	return len(ms.Status.JudgedRevisions) == 1 && ms.Status.JudgedRevisions[0].Failure != nil
}

func (c modelCluster) checkHeld(model string) func(context.Context) error {
	return func(ctx context.Context) error {
		ms := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(model)}
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(ms), ms)
		return errors.Join(err, gangwaytesting.Equal(true, isHeld(ms)))
	}
}

func (c modelCluster) patchModel(t *testing.T, model, jsonPatch string) {
	t.Helper()
	noError(t, c.Client.Patch(t.Context(), &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(model)}, client.RawPatch(types.JSONPatchType, []byte(jsonPatch))))
}
