package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// These tests are those of weights_test.go for weights in the Pod and on the nodes.

const (
	inPod  = ""
	onNode = "/mnt/models"
)

func (m *downloadedModel) weights() *workloadv1alpha1.WeightsSpec {
	if ms, is := m.Object.(*workloadv1alpha1.ModelServing); is {
		return ms.Spec.Weights
	}
	return m.Object.(*aiinfrav1alpha1.VLLMService).Spec.Weights
}

// eachPlace runs a test for both kinds, with weights in the Pod and on the nodes. The first kind of each place is the main one.
func eachPlace(t *testing.T, replicas int, test func(*testing.T, *downloadedModel)) {
	t.Parallel()
	for name, c := range map[string]struct {
		kind, hostPath string
		isVariant      bool
	}{
		"VLLMService in the Pod": {"VLLMService", inPod, false}, "ModelServing in the Pod": {"ModelServing", inPod, true},
		"ModelServing on the node": {"ModelServing", onNode, false}, "VLLMService on the node": {"VLLMService", onNode, true},
	} {
		t.Run(name, func(t *testing.T) {
			if c.isVariant {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			m := newWeightsNamespace(t, "8Mi").newModel(t, c.kind, fakeEngineImage, replicas)
			m.weights().ClaimName, m.weights().HostPath = "", c.hostPath
			test(t, m)
		})
	}
}

func (ns *weightsNamespace) setDiskSize(t *testing.T, size string) {
	t.Helper()
	kubectl(t, "annotate", "--overwrite", "namespace", ns.name, node.DiskSizeAnnotation+"="+size)
}

// waitNotReady waits until the condition Ready has a reason and some words, and checks that kubectl gangway why has these too.
func (m *downloadedModel) waitNotReady(t *testing.T, reason, words string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, m.object+" says why it is not Ready", func(ctx context.Context) error {
		if err := m.condition(ctx, "Ready", metav1.ConditionFalse, reason); err != nil {
			return err
		}
		_, conditions, _ := m.status()
		message := meta.FindStatusCondition(conditions, "Ready").Message
		if !strings.Contains(message, words) {
			return errors.New(message)
		}
		why, _ := m.run(ctx, "bin/kubectl-gangway", "why", m.object) // Its exit code says that the model is not Ready.
		if !strings.Contains(strings.Join(strings.Fields(why), " "), words) {
			return errors.New(why)
		}
		t.Logf("$ kubectl gangway why %s\n%s", m.object, why)
		return nil
	})
}

func nodesOf(pods []corev1.Pod) (nodes []string) {
	for _, p := range pods {
		nodes = append(nodes, p.Spec.NodeName)
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

func TestVLLMWeightsWithoutAClaim(t *testing.T) {
	eachPlace(t, 1, func(t *testing.T, m *downloadedModel) {
		hub, first, second := m.ns.hub, filesOf("first", 1), filesOf("second", 1)
		hub.Push(hubModel, first)
		release := hub.StallDownloads()
		create(t, m.Object)
		m.waitNotReady(t, workloadv1alpha1.ReasonWeightsPending, "% of 1.0 MB")
		release()
		m.waitLoaded(t, 1, first)
		m.ns.wantDownloads(t, 1)

		// The branch moves, and neither a new nor a lost Pod follows it.
		secondCommit := hub.Push(hubModel, second)
		m.patch(t, "replicas: 2")
		m.waitLoaded(t, 2, first)
		remove(t, &listPods(t, m.pods...)[0])
		m.waitLoaded(t, 2, first)
		if m.weights().HostPath == inPod {
			m.ns.wantDownloads(t, 3)
		}

		servers := m.ns.gpuPods(t)
		m.setModel(t, "org/mistyped")
		m.waitFailure(t, "ModelNotFound", "weights.model")
		if err := errors.Join(gangwaytesting.Equal(servers, m.ns.gpuPods(t)), wantReady(listPods(t, m.pods...), 2)); err != nil {
			t.Errorf("the wrong name has cost a replica: %v", err)
		}

		m.patch(t, fmt.Sprintf("weights: {revision: %q}", secondCommit))
		m.setModel(t, hubModel)
		m.waitLoaded(t, 2, second)
		create(t, m.ns.gateway)
		m.waitReady(t)
	})
}

func TestVLLMWeightsOnAFullDisk(t *testing.T) {
	gangwaytesting.Variant(t)
	eachPlace(t, 2, func(t *testing.T, m *downloadedModel) {
		small, large := filesOf("small", 1), filesOf("large", 10)
		m.ns.hub.Push(hubModel, small)
		m.ns.hub.Push("org/large", large)
		m.ns.setDiskSize(t, "8Mi")
		create(t, m.Object)
		m.waitLoaded(t, 2, small)
		servers := m.ns.gpuPods(t)

		m.setModel(t, "org/large")
		if m.weights().HostPath == inPod {
			m.waitNotReady(t, workloadv1alpha1.ReasonWeightsFailed, "VolumeFull")
			if !slices.ContainsFunc(listPods(t, m.pods...), isReady) {
				t.Error("the rollout has gone on, and no replica is left")
			}
		} else {
			m.waitFailure(t, "VolumeFull", "on node")
			if err := gangwaytesting.Equal(servers, m.ns.gpuPods(t)); err != nil {
				t.Errorf("the full disk has cost a replica: %v", err)
			}
		}
		m.ns.setDiskSize(t, "32Mi")
		m.waitLoaded(t, 2, large)
	})
}

func TestVLLMWeightsOnANodeAreDownloadedOnce(t *testing.T) {
	t.Parallel()
	m, files := newWeightsNamespace(t, "8Mi").newModel(t, "ModelServing", fakeEngineImage, 1), filesOf("first", 1)
	m.weights().ClaimName, m.weights().HostPath = "", onNode
	// Without a GPU, the Pods fit on any node, whatever other tests run there.
	m.Object.(*workloadv1alpha1.ModelServing).Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources = corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m")},
	}
	m.ns.hub.Push(hubModel, files)
	create(t, m.Object)
	m.waitLoaded(t, 1, files)

	m.ns.hub.Fail(hubtest.Fault{Status: http.StatusServiceUnavailable})
	calls := m.ns.hub.Calls(hubtest.Any)
	m.patch(t, "replicas: 2")
	m.waitLoaded(t, 2, files)
	if nodes, later := nodesOf(listPods(t, m.pods...)), m.ns.hub.Calls(hubtest.Any)-calls; len(nodes) != 1 || later != 0 {
		t.Errorf("the Pods are on the nodes %v, and the second has called the hub %d times", nodes, later)
	}
}

func TestVLLMWeightsInAConfinedPod(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m, files := newWeightsNamespace(t, "8Mi").newModel(t, "VLLMService", fakeEngineImage, 0), filesOf("large", 10)
	m.weights().ClaimName = ""
	m.ns.hub.Push(hubModel, files)
	create(t, m.Object)
	m.patch(t, "replicas: 1, resources: {limits: {ephemeral-storage: 2Mi}}, podSecurityContext: {runAsUser: 1000}, securityContext: {readOnlyRootFilesystem: true}")
	m.waitLoaded(t, 1, files)
	m.ns.wantAtRest(t)
}

// BenchmarkWeightsStartOnANode compares the time from the creation of a Pod to Ready: with a claim, and on a node that has the files.
func BenchmarkWeightsStartOnANode(b *testing.B) {
	for name, hostPath := range map[string]string{"claim": "", "hostPath": onNode} {
		b.Run(name, func(b *testing.B) {
			m := newWeightsNamespace(b, "8Mi").newModel(b, "ModelServing", fakeEngineImage, 1)
			if hostPath != "" {
				m.weights().ClaimName, m.weights().HostPath = "", hostPath
			}
			m.ns.hub.Push(hubModel, filesOf("first", 1))
			waitForPods := func(want int) {
				gangwaytesting.EventuallyWithin(b, weightsWaitLimit, "the Pods", func(context.Context) error { return wantReady(listPods(b, m.pods...), want) })
			}
			create(b, m.Object)
			waitForPods(1)
			var times []time.Duration
			for b.Loop() {
				m.patch(b, "replicas: 0")
				waitForPods(0)
				begin := time.Now()
				m.patch(b, "replicas: 1")
				waitForPods(1)
				times = append(times, time.Since(begin))
			}
			slices.Sort(times)
			b.ReportMetric(times[len(times)/2].Seconds(), "s-median")
			b.ReportMetric(0, "ns/op")
		})
	}
}
