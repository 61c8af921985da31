//go:build kueue

package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	inQueue = "metadata: {labels: {" + queueLabel + ": " + localQueue + "}}"
	// givesUpSoon is like takesTurns, but a request that cannot be served fails sooner. It still leaves time for a whole swap.
	givesUpSoon = "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 60}"
)

// newQueuedPool returns a pool with nodes for some models, and a ClusterQueue with quota for one.
func newQueuedPool(t *testing.T, models int) (*pool, *team) {
	t.Helper()
	t.Parallel()
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	p := newPool(t, models)
	q := &team{namespace: p.namespace}
	q.createQueues(t, gpusPerNode)
	return p, q
}

func (q *team) patchClusterQueue(t *testing.T, spec string) {
	t.Helper()
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec": {%s}}`, spec))
	if err := k8s.Patch(t.Context(), kueueObject("ClusterQueue", "", q.namespace), patch); err != nil {
		t.Fatal(err)
	}
}

// wantQuotaError sends a request that fails for lack of quota. While it waits, the status and kubectl gangway why must contain the phrases.
func (q *team) wantQuotaError(t *testing.T, m *pooledModel, phrases ...string) {
	t.Helper()
	failed := make(chan error, 1)
	go func() { failed <- m.ask(t.Context(), 0) }()
	q.waitExplained(t, m.service, phrases...)
	if err := <-failed; err == nil || !strings.Contains(err.Error(), "model_waiting_for_quota") {
		t.Fatalf("got %v, want model_waiting_for_quota", err)
	}
}

// The nodes have GPUs for all models, so only Kueue's quota makes them swap.
func TestKueueSwapsModelsWithinTheQuota(t *testing.T) {
	p, q := newQueuedPool(t, 3)
	group := p.addWith(t, "group", kubernetesPods, takesTurns, inQueue)
	group.waitAwake(t)
	service := p.addWith(t, "service", kubernetesVLLM, takesTurns, inQueue)
	service.waitAsleep(t)
	q.waitUsage(t, gpusPerNode, 0)

	service.wantAnswer(t)
	group.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)

	stop := service.keepBusy(t)
	served := make(chan error, 1)
	go func() { served <- group.ask(t.Context(), 0) }()
	q.waitExplained(t, group.service, "in use by a busy model: "+service.object, lacksQuota)
	stop()
	if err := <-served; err != nil {
		t.Fatalf("the request has failed: %v\n%s", err, p.history)
	}
	service.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	q.waitUsage(t, gpusPerNode, 0)
	for _, r := range p.requests.failed() {
		t.Error(r)
	}
}

func TestKueueSwapsModelsWhateverTheQueuesPolicy(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name  string
		nodes int
		// prepare returns the metadata of both models.
		prepare func(*testing.T, *team) string
	}{
		{"priority", 2, func(_ *testing.T, q *team) string {
			return fmt.Sprintf("metadata: {labels: {%s: %s, %s: %s}}", queueLabel, localQueue, priorityClassLabel, q.namespace)
		}},
		{"cohort", 2, func(t *testing.T, q *team) string {
			q.patchClusterQueue(t, fmt.Sprintf(`"cohortName": %q`, q.namespace))
			return inQueue
		}},
		{"full nodes", 1, func(t *testing.T, q *team) string {
			q.setQuota(t, 2*gpusPerNode)
			return inQueue
		}},
		// The ResourceQuota rejects the second model's Pods, so Kueue cannot give a verdict on them.
		{"ResourceQuota", 2, func(t *testing.T, q *team) string {
			hard := corev1.ResourceList{"requests." + gpu: *resource.NewQuantity(gpusPerNode, resource.DecimalSI)}
			create(t, &corev1.ResourceQuota{Namespace: q.namespace, Name: "gpus", Spec: corev1.ResourceQuotaSpec{Hard: hard}})
			return inQueue
		}},
		{"topology", 1, func(t *testing.T, q *team) string {
			q.setQuota(t, 2*gpusPerNode)
			applyIn(t, q.namespace, strings.NewReplacer("TEAM", q.namespace, "RESERVED", reservedFor).Replace(topologyFlavor))
			patch := fmt.Appendf(nil, `[{"op": "replace", "path": "/spec/resourceGroups/0/flavors/0/name", "value": "%s-topology"}]`, q.namespace)
			if err := k8s.Patch(t.Context(), kueueObject("ClusterQueue", "", q.namespace), client.RawPatch(types.JSONPatchType, patch)); err != nil {
				t.Fatal(err)
			}
			return inQueue
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, q := newQueuedPool(t, c.nodes)
			metadata := c.prepare(t, q)
			first := p.addWith(t, "first", kubernetesPods, takesTurns, metadata)
			first.waitAwake(t)
			second := p.addWith(t, "second", kubernetesPods, takesTurns, metadata)
			second.waitAsleep(t)

			second.wantAnswer(t)
			first.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
			first.wantAnswer(t)
		})
	}
}

const topologyFlavor = `
apiVersion: kueue.x-k8s.io/v1beta2
kind: Topology
metadata: {name: TEAM}
spec:
  levels: [{nodeLabel: kubernetes.io/hostname}]
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: TEAM-topology}
spec:
  nodeLabels: {RESERVED: TEAM}
  tolerations: [{key: RESERVED, operator: Exists}]
  topologyName: TEAM`

// All models have the same shape and a second replica for which there is no quota, so Kueue evaluates few of their Workloads.
func TestKueueSwapsSeveralWaitingModelsInTurn(t *testing.T) {
	t.Parallel()
	for strategy, s := range map[string]shape{"StrictFIFO": kubernetesPods, "BestEffortFIFO": kubernetesVLLM} {
		t.Run(strategy, func(t *testing.T) {
			p, q := newQueuedPool(t, 2)
			q.patchClusterQueue(t, fmt.Sprintf(`"queueingStrategy": %q`, strategy))
			first := p.addWith(t, "first", s, takesTurns, inQueue, "spec: {replicas: 2}")
			gangwaytesting.Eventually(t, "the first model serves", func(ctx context.Context) error { return first.ask(ctx, 0) })
			var waiting []*pooledModel
			for _, name := range []string{"second", "third"} {
				waiting = append(waiting, p.addWith(t, name, s, takesTurns, inQueue, "spec: {replicas: 2}"))
			}
			for _, m := range waiting {
				m.waitAsleep(t)
			}
			served := make(chan error, len(waiting))
			for _, m := range waiting {
				go func() { served <- m.ask(t.Context(), 0) }()
			}
			for range waiting {
				if err := <-served; err != nil {
					t.Errorf("a request has failed: %v\n%s", err, p.history)
				}
			}
		})
	}
}

func TestKueueSwapsModelsOnNodesThatOnlyTheFlavorTolerates(t *testing.T) {
	p, _ := newQueuedPool(t, 1)
	// The models are created at zero replicas, because the pool gives them tolerations of their own.
	add := func(name string) *pooledModel {
		m := p.addWith(t, name, shape{onePod, corev1.DefaultSchedulerName, 1}, takesTurns, inQueue, "spec: {replicas: 0}")
		edit(t, m.Object.(*workloadv1alpha1.ModelServing), func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.Replicas, ms.Spec.Template.Roles[0].EntryTemplate.Spec.Tolerations = new(int32(1)), nil
		})
		return m
	}
	first := add("first")
	first.waitAwake(t)
	second := add("second")
	second.waitAsleep(t)

	second.wantAnswer(t)
	first.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
}

func TestKueueDoesNotSwapWhileAJobWaitsForTheQuota(t *testing.T) {
	t.Parallel()
	for strategy, s := range map[string]shape{"StrictFIFO": kubernetesPods, "BestEffortFIFO": kubernetesVLLM} {
		t.Run(strategy, func(t *testing.T) {
			p, q := newQueuedPool(t, 1)
			q.patchClusterQueue(t, fmt.Sprintf(`"queueingStrategy": %q`, strategy))
			first := p.addWith(t, "first", s, takesTurns, inQueue)
			pods := first.waitAwake(t)
			second := p.addWith(t, "second", s, givesUpSoon, inQueue)
			second.waitAsleep(t)
			job := q.submitJob(t, "training", gpusPerNode, false)
			q.waitUsage(t, gpusPerNode, 1)

			const cause = "while other Workloads are waiting in its ClusterQueue"
			q.wantQuotaError(t, second, cause)
			// The gated Pods and their Workload are removed after the last request, and the cause remains.
			second.waitAsleep(t)
			q.waitUsage(t, gpusPerNode, 1)
			second.wantWhy(t, cause)
			first.wantAnswer(t)
			if err := gangwaytesting.Equal(pods, first.podUIDs(t)); err != nil {
				t.Errorf("the first model was restarted: %v", err)
			}

			if err := k8s.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
				t.Fatal(err)
			}
			q.waitUsage(t, gpusPerNode, 0)
			second.wantAnswer(t)
		})
	}
}

func TestKueueExplainsAColdStartThatWaitsForQuota(t *testing.T) {
	t.Parallel()
	for kind, s := range map[string]shape{"ModelServing": kubernetesPods, "VLLMService": kubernetesVLLM} {
		t.Run(kind, func(t *testing.T) {
			p, q := newQueuedPool(t, 1)
			m := p.addWith(t, "plain", s, "{idleSeconds: 1, holdSeconds: 10}", inQueue)
			m.waitAsleep(t)
			q.waitJobRuns(t, q.submitJob(t, "training", gpusPerNode, false))
			q.wantQuotaError(t, m, lacksQuota)
		})
	}
}
