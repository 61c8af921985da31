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
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

const (
	holdsFile = "held-rollouts.yaml"
	// rejectHeader names the address of a mock server that rejects the request with the status in rejectStatusHeader.
	rejectHeader, rejectStatusHeader = "Reject-At", "Reject-With"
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

	recorded := gangwaytesting.ReadLastRecord(t, holdsFile)
	c := upgradeCluster(t, manager, recorded, "reported")
	c.expectRecordedStatus(t, "held", "judgedRevisions")

	// The verdict in the route is copied as it is, including its time.
	reported := c.awaitModel(t, "reported", "holds its rollout", isHeld)
	noError(t, gangwaytesting.Equal(&c.recordedVerdict(t, "reported").Evidence, reported.Status.JudgedRevisions[0].Failure))

	// A new proxy Pod starts beside the recorded one. Neither has enough evidence without the other.
	const newDataPlane = "new-data-plane"
	pod := recordedObject[corev1.Pod](t, c, "Pod", recordedLease.Name)
	pod.Name, pod.UID = newDataPlane, newDataPlane
	c.Store(t, pod)
	startDataPlane(t, dataPlane, redistest.Start(t),
		"--node=default/llm/"+newDataPlane, "--control-plane="+c.controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, c.APIServer))
	failAtNewVersion(t, "suspected", http.StatusBadRequest, tooFewFailures, "the rollout is held", c.checkHeld("suspected"))

	for range 20 {
		r, err := askModel(t.Context(), "", "held", "Hello")
		noError(t, errors.Join(err, gangwaytesting.Equal(oldVersionAddress, r.server)))
	}
	noError(t, c.Client.Delete(t.Context(), pod))
	c.expectRecordedPods(t)
}

func TestRecordHeldRollouts(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	for _, model := range []string{"suspected", "reported", "held"} {
		c.beginRollout(t, model, []string{oldVersionAddress}, []string{newVersionAddress})
	}

	failAtNewVersion(t, "held", http.StatusBadRequest, 2*tooFewFailures, "the rollout is held", c.checkHeld("held"))
	c.removeMinReadySeconds(t, "held")

	c.stopManager()
	failAtNewVersion(t, "reported", http.StatusBadRequest, 2*tooFewFailures, "the route has the verdict", c.checkReported("reported"))

	failAtNewVersion(t, "suspected", http.StatusBadRequest, tooFewFailures, "the Lease has the evidence", func(ctx context.Context) error {
		evidence := c.readLease(ctx, t).Load.ByModel[keyOf("suspected")].Evidence
		return gangwaytesting.Equal(true, evidence != nil && evidence.New.Contradictions == tooFewFailures)
	})
	c.recordObjects(t, holdsFile)
}

// beginRollout creates a model with one Ready Pod at each of the old and new addresses. The rollout then waits for minReadySeconds.
func (c modelCluster) beginRollout(t *testing.T, model string, oldAddresses, newAddresses []string) {
	t.Helper()
	const minReady = 10 * time.Minute
	replicas := len(oldAddresses)
	c.storeNode(t, model, fmt.Sprint(2*replicas))
	ms := newModel(t, model, model, "holdRolloutOn: AllErrors")
	ms.Spec.Replicas = new(int32(replicas))
	noError(t, c.Client.Create(t.Context(), ms))
	for i, address := range oldAddresses {
		c.runReplica(t, model, i, address, time.Now().Add(-minReady))
	}
	c.awaitCondition(t, model, workloadv1alpha1.ConditionReady, "")
	c.patchModel(t, model, fmt.Sprintf(`[%s,
		{"op": "add", "path": "/spec/minReadySeconds", "value": %.0f},
		{"op": "replace", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/image", "value": "llm:2"}]`, surgeBy(replicas), minReady.Seconds()))
	c.awaitModel(t, model, "compares its versions", func(ms *workloadv1alpha1.ModelServing) bool { return len(ms.Status.JudgedRevisions) == 1 })
	for i, address := range newAddresses {
		c.runReplica(t, model, replicas+i, address, time.Now())
	}
	c.awaitModel(t, model, "serves with both versions", func(ms *workloadv1alpha1.ModelServing) bool { return int(ms.Status.ServingReplicas) == 2*replicas })
}

// surgeBy returns the JSON patch operation for a rollout strategy that adds replicas before it removes any.
func surgeBy(maxSurge int) string {
	return fmt.Sprintf(`{"op": "add", "path": "/spec/rolloutStrategy",
		"value": {"type": "ServingGroupRollingUpdate", "rollingUpdateConfiguration": {"maxSurge": %d, "maxUnavailable": 0}}}`, maxSurge)
}

// removeMinReadySeconds leaves a hold as the only thing that prevents a rollout from replacing the old Pods.
func (c modelCluster) removeMinReadySeconds(t *testing.T, model string) {
	t.Helper()
	c.patchModel(t, model, `[{"op": "remove", "path": "/spec/minReadySeconds"}]`)
	c.awaitModel(t, model, "has seen the edit", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.ObservedGeneration == ms.Generation })
}

// checkReported returns an error until the route of a model has the Gateway's verdict.
func (c modelCluster) checkReported(model string) func(context.Context) error {
	return func(ctx context.Context) error {
		route := &gatewayv1.HTTPRoute{ObjectMeta: inDefault(model)}
		if err := c.Client.Get(ctx, client.ObjectKeyFromObject(route), route); err != nil {
			return err
		}
		return gangwaytesting.Equal(true, podreport.Read(route, route.OwnerReferences[0].UID).Failure != nil)
	}
}

// recordedVerdict returns the verdict in the recorded route of a model.
func (c upgradedCluster) recordedVerdict(t *testing.T, model string) *podreport.Failure {
	t.Helper()
	route := recordedObject[gatewayv1.HTTPRoute](t, c, "HTTPRoute", model)
	report := podreport.Read(route, route.OwnerReferences[0].UID)
	if report == nil || report.Failure == nil {
		t.Fatalf("the recorded route has no verdict: %v", route.Annotations)
	}
	return report.Failure
}

// complete sends a completion request. Each has another prompt, so that prefix-aware routing does not always choose the same server.
func complete(ctx context.Context, model string, header http.Header) (response, error) {
	r, err := send(ctx, modelsURL+"/v1/completions", fmt.Sprintf(`{"model": %q, "prompt": %q}`, model, rand.Text()), header)
	return r, errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.status))
}

// expectNoRequestsAt checks that the other servers of a model serve its requests.
func expectNoRequestsAt(t *testing.T, model, address string) {
	t.Helper()
	for range 40 {
		r, err := complete(t.Context(), model, nil)
		noError(t, err)
		if r.server == address {
			t.Fatalf("the server %s has received a request for %s", address, model)
		}
	}
}

// failAtNewVersion sends requests that only the server at newVersionAddress rejects, until check passes. That server gets to reject
// at most limit of them, and another server must serve them instead.
func failAtNewVersion(t *testing.T, model string, status int, limit int64, what string, check func(context.Context) error) {
	t.Helper()
	last := rejections.Load() + limit
	gangwaytesting.Eventually(t, what, func(ctx context.Context) error {
		if rejections.Load() < last {
			_, err := complete(ctx, model, http.Header{rejectHeader: {newVersionAddress}, rejectStatusHeader: {fmt.Sprint(status)}})
			noError(t, err)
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
