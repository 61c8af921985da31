//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// pool is a namespace with nodes and a kind of GPU of its own, so that tests of room do not disturb each other.
type pool struct {
	*testing.T
	namespace string
	gpu       corev1.ResourceName
	nodes     []*corev1.Node
}

const poolTaint = "test.gangway.dev/pool"

func newPool(t *testing.T) *pool {
	t.Helper()
	name := namespace(t)
	return &pool{T: t, namespace: name, gpu: corev1.ResourceName(name + ".example.com/gpu")}
}

// resources reads such as "gpu=8 cpu=4".
func (p *pool) resources(text string) corev1.ResourceList {
	list := corev1.ResourceList{}
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		list[corev1.ResourceName(strings.Replace(name, "gpu", string(p.gpu), 1))] = resource.MustParse(value)
	}
	return list
}

// addNodes adds nodes that offer some resources, and waits until they take Pods.
func (p *pool) addNodes(n int, offers string, edits ...func(*corev1.Node)) {
	p.Helper()
	allocatable := p.resources("pods=20 cpu=8 memory=64Gi ephemeral-storage=100Gi " + offers)
	for range n {
		node := &corev1.Node{
			Name: fmt.Sprintf("%s-%d", p.namespace, len(p.nodes)), Labels: map[string]string{"type": "kwok"},
			Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: poolTaint, Value: p.namespace, Effect: corev1.TaintEffectNoSchedule}}},
			Status: corev1.NodeStatus{Capacity: maps.Clone(allocatable), Allocatable: maps.Clone(allocatable)},
		}
		for _, edit := range edits {
			edit(node)
		}
		create(p.T, node)
		p.Cleanup(func() { _ = k8s.Delete(context.Background(), node) })
		p.nodes = append(p.nodes, node)
	}
	for _, node := range p.nodes {
		gangwaytesting.Eventually(p, node.Name+" is Ready", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(node), node); err != nil {
				return err
			}
			if state := fmt.Sprint(node.Spec.Taints); len(node.Status.Conditions) == 0 || strings.Contains(state, corev1.TaintNodeNotReady) {
				return fmt.Errorf("it has the taints %s", state)
			}
			return nil
		})
	}
}

// spec returns that of a Pod which may run in the pool.
func (p *pool) spec(requests string) corev1.PodSpec {
	return corev1.PodSpec{
		Containers:  []corev1.Container{{Name: "server", Image: imageName(1), Resources: corev1.ResourceRequirements{Limits: p.resources(requests)}}},
		Tolerations: []corev1.Toleration{{Key: poolTaint, Value: p.namespace}},
	}
}

// model returns a ModelServing whose only role has some Pods.
func (p *pool) model(name string, pods int32, spec corev1.PodSpec) *workloadv1alpha1.ModelServing {
	ms := &workloadv1alpha1.ModelServing{Namespace: p.namespace, Name: name}
	ms.Spec.Template.Roles = []workloadv1alpha1.Role{roleOf("server", pods, spec)}
	return ms
}

func roleOf(name string, pods int32, spec corev1.PodSpec) workloadv1alpha1.Role {
	return workloadv1alpha1.Role{
		Name: name, WorkerReplicas: pods - 1,
		EntryTemplate: workloadv1alpha1.PodTemplateSpec{Spec: *spec.DeepCopy()}, WorkerTemplate: &workloadv1alpha1.PodTemplateSpec{Spec: *spec.DeepCopy()},
	}
}

// occupy puts a Pod of another tool on a node.
func (p *pool) occupy(node int, name, requests string) {
	p.Helper()
	pod := &corev1.Pod{Namespace: p.namespace, Name: name, Spec: p.spec(requests)}
	pod.Spec.NodeName, pod.Spec.TerminationGracePeriodSeconds = p.nodes[node].Name, new(int64(0))
	gangwaytesting.Eventually(p, "the namespace takes Pods", func(ctx context.Context) error { return k8s.Create(ctx, pod) })
}
