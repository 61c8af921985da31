// Package gpustest builds fake clusters with GPUs for the tests of kubectl gangway gpus and the console.
package gpustest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// NVIDIA is the resource name of most GPUs in the test clusters.
const NVIDIA corev1.ResourceName = "nvidia.com/gpu"

// Now is the fixed current time in the test clusters.
var Now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// Cluster holds the objects of a fake cluster. A pointer that one of its methods returns is valid until the next object
// of that kind is added.
type Cluster struct {
	Nodes  []corev1.Node
	Pods   []corev1.Pod
	Models []workloadv1alpha1.ModelServing
	Routes []gatewayv1.HTTPRoute
	// DRA holds the cluster's DRA objects. It is nil if the cluster uses only device plugins.
	DRA *nvidia.Objects
}

// Node adds a Ready node with the given GPUs. Each label has the form key=value.
func (c *Cluster) Node(name string, gpu corev1.ResourceName, gpus int64, labels ...string) *corev1.Node {
	offered := corev1.ResourceList{corev1.ResourcePods: resource.MustParse("110"), corev1.ResourceCPU: resource.MustParse("96"), gpu: *resource.NewQuantity(gpus, resource.DecimalSI)}
	node := corev1.Node{Name: name, Labels: map[string]string{}, Status: corev1.NodeStatus{
		Capacity: offered, Allocatable: offered.DeepCopy(), Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
	}}
	for _, label := range labels {
		key, value, _ := strings.Cut(label, "=")
		node.Labels[key] = value
	}
	c.Nodes = append(c.Nodes, node)
	return &c.Nodes[len(c.Nodes)-1]
}

// Pod adds a Pod that was created five minutes ago. owner has the form namespace/kind/name, such as team/ms/llama or
// team/job/train. If node is empty, the Pod is unscheduled.
func (c *Cluster) Pod(owner, node string, gpu corev1.ResourceName, gpus int64) *corev1.Pod {
	parts := strings.Split(owner, "/")
	namespace, kind, name := parts[0], parts[1], parts[2]
	requests := corev1.ResourceList{gpu: *resource.NewQuantity(gpus, resource.DecimalSI)}
	pod := corev1.Pod{
		Namespace: namespace, Name: fmt.Sprintf("%s-%d", name, len(c.Pods)), ResourceVersion: "1", CreationTimestamp: metav1.NewTime(Now.Add(-5 * time.Minute)),
		Spec: corev1.PodSpec{NodeName: node, Containers: []corev1.Container{
			{Name: "main", Image: "registry.example/" + name, Resources: corev1.ResourceRequirements{Requests: requests, Limits: requests}},
		}},
	}
	switch kind {
	case modelinfo.ModelServing:
		pod.Labels = map[string]string{names.LabelModelServing: name, names.LabelGroup: name + "-0"}
	case modelinfo.VLLMService:
		pod.Labels = map[string]string{names.LabelVLLMService: name}
	default:
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: strings.ToUpper(kind[:1]) + kind[1:], Name: name, UID: "1", Controller: new(true)}}
	}
	c.Pods = append(c.Pods, pod)
	return &c.Pods[len(c.Pods)-1]
}

// Route adds the HTTPRoute of a ModelServing, with the conditions that the Gateway reports on it.
func (c *Cluster) Route(namespace, model string, conditions ...metav1.Condition) {
	c.Routes = append(c.Routes, gatewayv1.HTTPRoute{
		Namespace: namespace, Name: model, Labels: map[string]string{names.LabelManagedBy: names.ManagedByGangway},
		OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(gangwaytesting.MakeModelServing(model).Obj())},
		Status: gatewayv1.HTTPRouteStatus{RouteStatus: gatewayv1.RouteStatus{Parents: []gatewayv1.RouteParentStatus{{
			ParentRef: gatewayv1.ParentReference{Name: "llm"}, ControllerName: names.GatewayController, Conditions: conditions,
		}}}},
	})
}

// Idle adds an HTTPRoute which reports that a ModelServing has not received a request for its yieldSeconds.
func (c *Cluster) Idle(namespace, model string) {
	c.Route(namespace, model, metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: swapstate.ReasonSpare})
}

// ModelWaitingForSwap adds a two-Pod ModelServing that scaled to zero an hour ago, and has been waiting to be swapped
// in for 20 seconds.
func (c *Cluster) ModelWaitingForSwap(namespace, name, gpusOfPod string) {
	asleep := metav1.Condition{
		Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionTrue, Reason: workloadv1alpha1.ReasonWaitingForTurn, LastTransitionTime: metav1.NewTime(Now.Add(-time.Hour)),
	}
	role := gangwaytesting.MakeRole("server").Workers(1).Limit(NVIDIA, gpusOfPod)
	c.Models = append(c.Models, *gangwaytesting.MakeModelServing(name).Namespace(namespace).Role(role.Obj()).Condition(asleep).Obj())
	waiting := swapstate.State{Phase: swapstate.Waiting, Began: Now, WaitsSince: Now.Add(-20 * time.Second)}
	c.Route(namespace, name, *waiting.Condition(), metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue, Reason: asleep.Reason})
}

// Input returns the cluster's objects as an administrator with full read access would see them.
func (c *Cluster) Input() allocation.Input {
	var rules capacity.Rules
	if c.DRA != nil {
		rules.DRA = capacity.NewDRA(c.DRA.Read(), c.Pods)
	}
	return allocation.Input{
		View: capacity.NewView(&corev1.NodeList{Items: c.Nodes}, c.Pods, rules), AllPods: true,
		ModelServings: c.Models, Routes: c.Routes,
	}
}

// Objects returns all of the cluster's objects in one list.
func (c *Cluster) Objects() (all []client.Object) {
	for i := range c.Nodes {
		all = append(all, &c.Nodes[i])
	}
	for i := range c.Pods {
		all = append(all, &c.Pods[i])
	}
	for i := range c.Models {
		all = append(all, &c.Models[i])
	}
	for i := range c.Routes {
		all = append(all, &c.Routes[i])
	}
	if c.DRA != nil {
		all = slices.Concat(all, pointers(c.DRA.Slices), pointers(c.DRA.Classes), pointers(c.DRA.Claims), pointers(c.DRA.Templates))
	}
	return all
}

func pointers[T any](items []T) (all []client.Object) {
	for i := range items {
		all = append(all, any(&items[i]).(client.Object))
	}
	return all
}

// WithDRA converts the cluster's nodes, Pods and models from NVIDIA's device plugin to its DRA driver, and returns c.
func (c *Cluster) WithDRA() *Cluster {
	c.DRA = nvidia.Migrate(c.Nodes, c.Pods)
	for i := range c.Models {
		for j := range c.Models[i].Spec.Template.Roles {
			role := &c.Models[i].Spec.Template.Roles[j]
			c.DRA.Request(c.Models[i].Namespace, &role.EntryTemplate.Spec)
			if role.WorkerTemplate != nil {
				c.DRA.Request(c.Models[i].Namespace, &role.WorkerTemplate.Spec)
			}
		}
	}
	return c
}

// Small returns a cluster with four GPU nodes, and workloads in the namespaces chat and research.
func Small() *Cluster {
	c := &Cluster{}
	for i := range 4 {
		c.Node(fmt.Sprint("gpu-", i), NVIDIA, 8, "nvidia.com/gpu.product=NVIDIA-H100-80GB-HBM3").Spec.Unschedulable = i == 3
	}
	c.Node("plain", NVIDIA, 0)
	c.Pod("chat/ms/llama-70b", "gpu-0", NVIDIA, 8)
	c.Pod("chat/ms/llama-70b", "gpu-1", NVIDIA, 4)
	c.Pod("chat/ms/qwen3-coder", "gpu-1", NVIDIA, 2)
	c.Pod("chat/vllm/embeddings", "gpu-1", NVIDIA, 1)
	c.Pod("research/job/finetune", "gpu-2", NVIDIA, 4)
	c.Pod("chat/vllm/embeddings", "gpu-3", NVIDIA, 1)
	c.Pod("chat/deployment/web", "plain", corev1.ResourceCPU, 1)
	c.Idle("chat", "qwen3-coder")
	for range 3 {
		c.Pod("chat/ms/deepseek", "", NVIDIA, 8)
	}
	c.Pod("research/job/sweep", "", NVIDIA, 6).CreationTimestamp.Time = Now.Add(-2 * time.Hour)
	c.ModelWaitingForSwap("chat", "mistral", "4")
	return c
}

// Large returns a cluster with the given number of nodes, and 30 Pods per node. Every tenth node has L4 GPUs, and the
// others have H100s.
func Large(nodes int) *Cluster {
	c, random := &Cluster{}, rand.New(rand.NewPCG(1, 2))
	owner := func(n int) string {
		return fmt.Sprintf("team-%d/%s-%d", n%10, []string{"ms/llama", "ms/qwen3-coder", "vllm/embeddings", "job/finetune"}[n%4], n)
	}
	for i := range nodes {
		name, product, free := fmt.Sprintf("ip-10-0-%d-%d.eu-west-1.compute.internal", i/250, i%250), "NVIDIA-H100-80GB-HBM3", int64(8)
		if i%10 == 9 {
			product, free = "NVIDIA-L4", 4
		}
		c.Node(name, NVIDIA, free, "nvidia.com/gpu.product="+product).Spec.Unschedulable = i%97 == 50
		for range 4 {
			// A few large models take whole nodes, and many small ones share the others.
			gpus, n := int64(8), random.IntN(6)
			if free < 8 || i%2 == 0 {
				gpus, n = 1<<random.IntN(3), 6+random.IntN(nodes/5)
			}
			if gpus <= free && i%13 != 0 {
				c.Pod(owner(n), name, NVIDIA, gpus)
				free -= gpus
			}
		}
		if i%25 == 0 {
			c.Pod(owner(nodes+i/50), "", NVIDIA, 8)
		}
		for len(c.Pods) < 30*(i+1) {
			c.Pod(fmt.Sprintf("team-%d/deployment/web-%d", i%10, len(c.Pods)/100), name, corev1.ResourceCPU, 1)
		}
	}
	c.Idle("team-1", "qwen3-coder-1")
	return c
}
