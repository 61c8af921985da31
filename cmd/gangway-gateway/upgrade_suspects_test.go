package main

// This file covers a new Pod that fails requests which another new Pod serves. The recording has a model in each stage:
//
//	reported  The HTTPRoute names the suspect, but the manager stopped before it could copy the verdict.
//	held      The model's status names the suspect.
//	deleted   The suspect has been deleted, and its replacement is not scheduled yet.

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	suspectsFile = "suspect-pods.yaml"
	// suspectOrdinal is the replica at newVersionAddress. It follows the two old replicas.
	suspectOrdinal = 2
)

func TestUpgradeKeepsSuspectPods(t *testing.T) {
	manager, dataPlane := buildProgram(t, "gangway"), buildDataPlane(t)
	startServers(t)

	recorded := gangwaytesting.ReadLastRecord(t, suspectsFile)
	c := upgradeCluster(t, manager, recorded, "reported")
	c.expectRecordedStatus(t, "held", "judgedRevisions")
	c.expectRecordedStatus(t, "deleted", "judgedRevisions")

	suspect := suspectsOf(c.awaitModel(t, "reported", "has a suspect", hasSuspect)).Pods[0]
	noError(t, gangwaytesting.Equal(c.recordedVerdict(t, "reported").Suspects[0].Pod, suspect.Name+"/"+suspect.UID))

	c.startTodaysDataPlane(t, dataPlane)
	expectNoRequestsAt(t, "held", newVersionAddress)
	c.expectRecordedPods(t)

	want := suspectsOf(recordedObject[workloadv1alpha1.ModelServing](t, c, workloadv1alpha1.ModelServingKind, "held")).Pods
	noError(t, gangwaytesting.Equal(want, c.deleteSuspect(t, "held").DeletedPods))
}

func TestRecordSuspectPods(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	healthyAddress := serviceAddresses[2]
	for _, model := range []string{"reported", "held", "deleted"} {
		c.beginRollout(t, model, []string{oldVersionAddress, modelAddress}, []string{newVersionAddress, healthyAddress})
		// The version is blamed unless its other Pod serves enough requests.
		served := 0
		gangwaytesting.Eventually(t, "the healthy new Pod serves requests", func(ctx context.Context) error {
			r, err := complete(ctx, model, nil)
			if r.server == healthyAddress {
				served++
			}
			return errors.Join(err, gangwaytesting.Equal(2*tooFewFailures, served))
		})
	}

	// Only server errors count against a single Pod.
	for _, model := range []string{"held", "deleted"} {
		failAtNewVersion(t, model, http.StatusInternalServerError, 4*tooFewFailures, "the model has a suspect", func(ctx context.Context) error {
			ms := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(model)}
			err := c.Client.Get(ctx, client.ObjectKeyFromObject(ms), ms)
			return errors.Join(err, gangwaytesting.Equal(true, hasSuspect(ms)))
		})
	}
	c.removeMinReadySeconds(t, "held")
	c.deleteSuspect(t, "deleted")
	c.markUnschedulable(t, c.awaitReplica(t, "deleted", suspectOrdinal))

	c.stopManager()
	failAtNewVersion(t, "reported", http.StatusInternalServerError, 4*tooFewFailures, "the route has the verdict", c.checkReported("reported"))
	c.recordObjects(t, suspectsFile)
}

func suspectsOf(ms *workloadv1alpha1.ModelServing) workloadv1alpha1.Suspects {
	if judged := ms.Status.JudgedRevisions; len(judged) == 1 && judged[0].Suspects != nil {
		return *judged[0].Suspects
	}
	return workloadv1alpha1.Suspects{}
}

func hasSuspect(ms *workloadv1alpha1.ModelServing) bool { return len(suspectsOf(ms).Pods) == 1 }

// deleteSuspect returns a model's suspects after the manager has noticed the deletion.
func (c modelCluster) deleteSuspect(t *testing.T, model string) workloadv1alpha1.Suspects {
	t.Helper()
	c.recreatePod(t, c.awaitReplica(t, model, suspectOrdinal))
	return suspectsOf(c.awaitModel(t, model, "has no suspect", func(ms *workloadv1alpha1.ModelServing) bool { return !hasSuspect(ms) }))
}
