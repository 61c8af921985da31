package gateway

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Each group has one unready replica of two, so none is available, and all serve.
func TestKeepServingInARolloutWithUnreadyReplicas(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachEngine(t, func(t *testing.T, e engine) {
		m := newModel(t, e)
		m.role().Replicas = new(int32(2))
		m.deploy(t)
		for _, p := range m.pods(t) {
			if isEntry(p) && p.Labels[names.LabelRoleID] == "serve-1" {
				if err := nodes.FailProbes(&p); err != nil {
					t.Fatal(err)
				}
			}
		}
		m.waitGroups(t, 3, 0)
		m.keepsServing(t, 3, func() {
			m.edit(t, func() { m.server().Image += "-2" })
		})
	})
}

func TestKeepServingInARolloutToABrokenImageAndItsUndo(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	m.deploy(t)
	m.keepsServing(t, 1, func() {
		m.edit(t, func() { m.server().Image = "ghcr.io/ggml-org/llama.cpp:typo" })
		gangwaytesting.Eventually(t, "the rollout is stuck", func(context.Context) error {
			for _, p := range m.pods(t) {
				if s := p.Status.ContainerStatuses; len(s) > 0 && s[0].State.Waiting != nil && s[0].State.Waiting.Reason == "ImagePullBackOff" {
					return nil
				}
			}
			return errors.New("no Pod waits for the image")
		})
		m.waitGroups(t, 2, 2)
		command(t, "bin/kubectl-gangway", "undo", "ms/"+m.Name, "--namespace="+m.Namespace)
	})
}

func TestKeepServingInAScaleDown(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	m.deploy(t)
	m.keepsServing(t, 1, func() { m.scale(t, 2) })
}

// As behind other Gateways, the streams outlast the preStop sleep. The entry completes them after SIGTERM, but only while its worker runs.
func TestKeepServingWhileWorkersWaitForTheirEntry(t *testing.T) {
	t.Parallel()
	m := newModel(t, withWorker(4*time.Second, "--shutdown-timeout=20"))
	m.Spec.GatewayRef.DrainSeconds, m.Spec.GatewayRef.MaxDrainSeconds = new(int32(1)), new(int32(0))
	m.deploy(t)
	m.keepsServing(t, 2, func() { m.scale(t, 1) })
}

// All groups are on the drained node. Each must move once, and not all at the same time.
func TestKeepServingInANodeDrain(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e engine) {
		m := newModel(t, e)
		m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{
			EvictionStrategy: &apiextensionsv1.JSON{Raw: []byte(`{"protectionLevel": "ServingGroup", "minAvailable": 2}`)},
		}
		m.useReservedNodes()
		drained := m.addNode(t)
		m.deploy(t)
		m.addNode(t)
		m.keepsServing(t, 3, func() { kubectl(t, "drain", drained, "--timeout=3m") })
		if slices.ContainsFunc(m.pods(t), func(p corev1.Pod) bool { return p.Spec.NodeName == drained }) {
			t.Error("the drained node still has Pods")
		}
	})
}

func TestKeepServingOtherRequestsWhenAServerIsKilled(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e engine) {
		m := newModel(t, e)
		m.deploy(t)
		// The last Pod is the worker of the last server, or that server itself.
		pods, servers := m.pods(t), m.servers(t)
		victim, server := &pods[len(pods)-1], servers[len(servers)-1]
		s := m.startStreams(t)
		if err := nodes.Kill(victim); err != nil {
			t.Fatal(err)
		}
		killed := time.Now()
		gangwaytesting.Eventually(t, "the Pod is replaced", func(context.Context) error {
			if slices.ContainsFunc(m.pods(t), func(p corev1.Pod) bool { return p.UID == victim.UID }) {
				return fmt.Errorf("%s still exists", victim.Name)
			}
			return nil
		})
		m.waitSettled(t)
		s.waitOpenOn(t, servers...)

		failed := s.stop(t)
		if len(failed) == 0 {
			t.Fatal("no stream was open on the killed server, so the test shows nothing")
		}
		// An entry ends only when it notices the loss of its worker.
		if first := slices.MinFunc(failed, func(a, b stream) int { return a.ended.Compare(b.ended) }); victim.Name != server && first.ended.After(killed) {
			killed = first.ended
		}
		for _, r := range failed {
			// A request that waited for its first token does not know its server.
			if r.sent.After(killed) || (r.server != server && r.server != "") {
				t.Errorf("%v; it was not open on %s at %s", r, server, killed.Format(time.StampMilli))
			}
		}
	})
}

// The other tests would pass without Gangway's help if the engines completed their streams by themselves.
func TestStreamsAreCutWithoutADrain(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e engine) {
		m := newModel(t, e)
		m.Spec.GatewayRef.DrainSeconds = new(int32(0))
		// llama.cpp can hang after SIGTERM.
		m.role().EntryTemplate.Spec.TerminationGracePeriodSeconds = new(int64(drainSeconds))
		m.deploy(t)
		// On a busy machine, streams can end between the last new request and SIGTERM.
		for range 5 {
			s := m.startStreams(t)
			m.scale(t, 1)
			m.waitSettled(t)
			if slices.ContainsFunc(s.stop(t), func(r stream) bool { return r.server != "" }) {
				return
			}
			m.scale(t, 3)
			m.waitSettled(t)
		}
		t.Error("no stream was cut")
	})
}

func (m *model) scale(t *testing.T, groups int32) {
	t.Helper()
	m.edit(t, func() { m.Spec.Replicas = &groups })
}

func (m *model) waitGroups(t *testing.T, serving, available int32) {
	t.Helper()
	gangwaytesting.Eventually(t, "serving and available groups", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(m), m.ModelServing); err != nil {
			return err
		}
		return gangwaytesting.Equal([]int32{serving, available}, []int32{m.Status.ServingReplicas, m.Status.AvailableReplicas})
	})
}

// reservedFor is the label and the taint of nodes that only one namespace uses, so that a drain or a lack of GPUs disturbs no other test.
const reservedFor = "test.gangway.dev/reserved-for"

func (m *model) useReservedNodes() {
	for i := range m.Spec.Template.Roles {
		role := &m.Spec.Template.Roles[i]
		for _, template := range []*workloadv1alpha1.PodTemplateSpec{&role.EntryTemplate, role.WorkerTemplate} {
			if template != nil {
				template.Spec.NodeSelector, template.Spec.Tolerations = onReservedNodes(m.Namespace)
			}
		}
	}
}

func onReservedNodes(namespace string) (selector map[string]string, _ []corev1.Toleration) {
	return map[string]string{reservedFor: namespace}, []corev1.Toleration{{Key: reservedFor, Operator: corev1.TolerationOpExists}}
}

func (m *model) addNode(t *testing.T) string {
	t.Helper()
	return addReservedNode(t, m.Namespace, nil)
}

// addReservedNode returns the name of a new node. It has the resources of the other nodes, except for the given ones.
func addReservedNode(t testing.TB, namespace string, resources corev1.ResourceList) string {
	t.Helper()
	var first corev1.Node
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: cluster.NodeName(0)}, &first); err != nil {
		t.Fatal(err)
	}
	maps.Copy(first.Status.Capacity, resources)
	maps.Copy(first.Status.Allocatable, resources)
	name := namespace + "-" + rand.String(5)
	n := &corev1.Node{
		Name: name, Labels: map[string]string{reservedFor: namespace, corev1.LabelHostname: name},
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: reservedFor, Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{Capacity: first.Status.Capacity, Allocatable: first.Status.Allocatable},
	}
	create(t, n)
	t.Cleanup(func() {
		if err := k8s.Delete(context.Background(), n); err != nil {
			t.Error(err)
		}
	})
	return n.Name
}
