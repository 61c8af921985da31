package scaling

import (
	"fmt"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

func (b *bed) addUnscheduledPod(name, labels string) {
	b.Helper()
	ref := "{apiVersion: v1, kind: Pod, name: " + name + "}"
	b.create(ref, "spec: {containers: [{name: a, image: a}]}")
	b.patch(ref, "metadata: {labels: {"+labels+"}}")
	b.patch(ref, condition("PodScheduled", "False", "Unschedulable"))
	if b.time.Now().Before(time.Now()) {
		b.time.SetTime(time.Now())
	}
}

func inGroup(group, revision string) string {
	return fmt.Sprintf("%s: qwen, %s: decode, %s: %s, %s: %s", names.LabelModelServing, names.LabelRole, names.LabelGroup, group, names.LabelRevision, revision)
}

func TestGrowsBesideACanaryThatDoesNotFit(t *testing.T) {
	const unprovenRole = "status: {roles: [{name: %s, replicas: 2, readyReplicas: 1, updatedReplicas: 1, fallbackRevision: qwen-old}]}"
	for name, tc := range map[string]struct {
		patch    string
		replicas int64
		state    string
	}{
		// The load needs 4 replicas, and the canary is none of them.
		"unproven":              {"status: {fallbackRevision: qwen-old}", 5, "ReplicasLoading"},
		"status with hashes":    {"status: {fallbackRevision: qwen-old, updateRevision: new}", 5, "ReplicasLoading"},
		"unproven role":         {fmt.Sprintf(unprovenRole, "decode"), 5, "ReplicasLoading"},
		"paused":                {"spec: {rolloutStrategy: {paused: true}}", 5, "ReplicasLoading"},
		"another unproven role": {fmt.Sprintf(unprovenRole, "prefill"), 2, "Unschedulable"},
		"proven":                {"status: {}", 2, "Unschedulable"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t)
			b.patch(modelServing, "spec: {replicas: 2}")
			b.patch(modelServing, "status: {currentRevision: qwen-old, updateRevision: qwen-new}")
			b.patch(modelServing, tc.patch)
			b.addUnscheduledPod("entry", inGroup("qwen-1", "new"))
			b.addUnscheduledPod("worker", inGroup("qwen-1", "new"))
			b.autoscale("a", modelServing)
			b.load(40, 0, "")
			b.expect("a", 10, tc.replicas, tc.state)

			b.addUnscheduledPod("added", inGroup("qwen-2", "old"))
			b.load(70, 0, "")
			b.expect("a", 30, tc.replicas, `Pod "added" is not scheduled`)
		})
	}
}

func TestGrowsBesideACanaryThatAQuotaRefuses(t *testing.T) {
	b := newBed(t)
	b.patch(modelServing, "spec: {replicas: 2}")
	b.patch(modelServing, condition("Progressing", "False", "CreateFailed"))
	b.autoscale("a", modelServing)
	b.load(40, 0, "")
	b.expect("a", 10, 2, "Unschedulable")
	b.patch(modelServing, "status: {fallbackRevision: qwen-old}")
	b.expect("a", 10, 4, "ReplicasLoading")
}

func TestGrowsBesideGroupsThatFailRequests(t *testing.T) {
	const (
		analyzed = `status: {judgedRevisions: [{revision: %s, podSelector: a=b, holdRolloutOn: ServerErrors, since: "2026-01-01T00:00:00Z", failure: %s}]}`
		failure  = `{time: "2026-01-01T00:01:00Z", requests: 5, contradictions: 5}`
	)
	for name, tc := range map[string]struct {
		revision, failure string
		surge             int
		replicas          int64
	}{
		// The load needs 4 replicas that answer.
		"held":              {"qwen-new", failure, 0, 6},
		"held with a surge": {"qwen-new", failure, 1, 5},
		"no evidence":       {"qwen-new", "null", 0, 4},
		"mended":            {"qwen-earlier", failure, 0, 4},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t)
			b.patch(modelServing, "spec: {replicas: 3}")
			b.patch(modelServing, fmt.Sprintf("status: {fallbackRevision: qwen-old, updateRevision: qwen-new, updatedReplicas: 2, surgeReplicas: %d}", tc.surge))
			b.patch(modelServing, fmt.Sprintf(analyzed, tc.revision, tc.failure))
			b.autoscale("a", modelServing)
			b.load(40, 0, "")
			b.expect("a", 10, tc.replicas, "ReplicasLoading")
		})
	}
}

func TestAddsNothingWhileReplicasAreWithheld(t *testing.T) {
	b := newBed(t)
	b.patch(modelServing, "spec: {replicas: 2}")
	b.patch(modelServing, "status: {turn: {withheld: [qwen-1]}}")
	b.autoscale("a", modelServing)
	b.load(40, 0, "")
	b.expect("a", 10, 2, "withheld")
}

// addVLLMService adds one that has some open requests.
func (b *bed) addVLLMService(replicas, ready, open int) (deployment string) {
	b.Helper()
	b.create(vllmService, fmt.Sprintf("spec: {replicas: %d, image: vllm, modelPath: /m, modelName: m, resources: {}, storage: {pvcName: m, mountPath: /m}}", replicas))
	b.patch(vllmService, fmt.Sprintf("status: {readyReplicas: %d}", ready))
	deployment = "{apiVersion: apps/v1, kind: Deployment, name: " + names.Deployment("qwen") + "}"
	b.create(deployment, "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}")
	b.loads[modelinfo.NewID("VLLMService", b.namespace, "qwen").Key()] = demand.Total{Requests: [demand.Roles]demand.Requests{{Open: open}}}
	return deployment
}

func TestVLLMServiceGrowsInARolloutThatDoesNotFit(t *testing.T) {
	b := newBed(t)
	deployment := b.addVLLMService(2, 1, 40)
	b.patch(deployment, "status: {replicas: 2, updatedReplicas: 2}")
	b.addUnscheduledPod("new", names.LabelVLLMService+": qwen")
	b.autoscale("a", vllmService)
	b.expect("a", 10, 2, "Unschedulable")
	b.patch(deployment, "status: {updatedReplicas: 1}")
	b.expect("a", 10, 5, "ReplicasLoading")
	b.addUnscheduledPod("old", names.LabelVLLMService+": qwen")
	b.expect("a", 10, 5, "Unschedulable")
}

func TestVLLMServiceStopsGrowingInARolloutOnAFullCluster(t *testing.T) {
	b := newBed(t)
	b.patch(b.addVLLMService(5, 4, 50), "status: {replicas: 5, updatedReplicas: 4}")
	b.addUnscheduledPod("added", names.LabelVLLMService+": qwen")
	b.autoscale("a", vllmService)
	b.expect("a", 60, 5, "Unschedulable")
}

// A Deployment gives a single added replica to its larger ReplicaSet, which here is the one that does not fit.
func TestReplacementsOfCanariesAreNotReplacedWithoutEnd(t *testing.T) {
	b := newBed(t)
	b.patch(b.addVLLMService(3, 1, 20), "status: {replicas: 3, updatedReplicas: 2}")
	b.addUnscheduledPod("canary", names.LabelVLLMService+": qwen")
	b.addUnscheduledPod("replacement", names.LabelVLLMService+": qwen")
	b.autoscale("a", vllmService)
	b.expect("a", 60, 3, "ReplicasLoading")
}

func TestARoleGrowsBesideCanariesOnlyIfAnOldGroupIsLeft(t *testing.T) {
	for _, tc := range []struct {
		updatedGroups int
		replicas      int64
		state         string
	}{{1, 5, "ReplicasLoading"}, {2, 4, "Unschedulable"}} {
		b := newBed(t)
		b.patch(modelServing, "spec: {replicas: 2, rolloutStrategy: {paused: true}}")
		b.patch(modelServing, fmt.Sprintf("status: {currentRevision: qwen-old, updateRevision: qwen-new, replicas: 2, updatedReplicas: %d}", tc.updatedGroups))
		b.patch(modelServing, "status: {roles: [{name: decode, replicas: 4, readyReplicas: 3, updatedReplicas: 2}]}")
		b.patch(adapter("decode"), "spec: {replicas: 4}")
		b.addUnscheduledPod("added", inGroup("qwen-1", "new"))
		b.autoscale("a", adapter("decode"))
		b.load(40, 0, "")
		b.expect("a", 10, tc.replicas, tc.state)
	}
}
