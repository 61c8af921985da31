package life_test

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This file simulates what limits a team's GPUs: the nodes, a ResourceQuota and a Volcano queue. It does not use
// package capacity, because that package's estimates are under test.

const (
	gpu, requestedGPUs corev1.ResourceName = "nvidia.com/gpu", "requests.nvidia.com/gpu"
	// limitName is the name of both the ResourceQuota and the Volcano queue.
	limitName = "team"
	// highPriority is the name of the only PriorityClass.
	highPriority, highPriorityValue = "high", 1000
)

func amount(name corev1.ResourceName, n int) corev1.ResourceList {
	return corev1.ResourceList{name: *resource.NewQuantity(int64(n), resource.DecimalSI)}
}

func count(q resource.Quantity) int { return int(q.Value()) }

func gpusOf(p *corev1.Pod) int { return count(p.Spec.Containers[0].Resources.Limits[gpu]) }

func hasNode(p *corev1.Pod) bool       { return p.Spec.NodeName != "" }
func isPending(p *corev1.Pod) bool     { return !hasNode(p) }
func isTerminating(p *corev1.Pod) bool { return p.DeletionTimestamp != nil }
func isPlaced(p *corev1.Pod) bool {
	return hasNode(p) && !isTerminating(p) && !hasEnded(p)
}

func only(pods []*corev1.Pod, holds func(*corev1.Pod) bool) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return !holds(p) })
}

func (c *cluster) allPods() []*corev1.Pod { return all[*corev1.Pod](c.store) }

func (c *cluster) quota() *corev1.ResourceQuota {
	return named[*corev1.ResourceQuota](c.store, limitName)
}

func (c *cluster) queue() *schedulingv1beta1.Queue {
	return named[*schedulingv1beta1.Queue](c.store, limitName)
}

// vacancy holds the number of free GPUs on the nodes, in the quota and in the queue.
type vacancy struct {
	// nodes holds the free GPUs of each node, in the order of the node names.
	nodes        []int
	quota, queue int
}

// vacancyBeside returns the GPUs that are free if only the given Pods exist. The quota counts a Pod from its creation,
// and the queue counts it from its binding until its deletion begins.
func (c *cluster) vacancyBeside(pods []*corev1.Pod) vacancy {
	return c.vacancyAvoiding(func(string) bool { return false }, pods)
}

// vacancyFor returns the free GPUs on the nodes that a Pod's required node affinity allows.
func (c *cluster) vacancyFor(p *corev1.Pod) vacancy {
	required := nodeaffinity.GetRequiredNodeAffinity(p)
	return c.vacancyAvoiding(func(node string) bool { return !must(required.Match(named[*corev1.Node](c.store, node))) }, c.allPods())
}

func (c *cluster) vacancyAvoiding(avoids func(node string) bool, pods []*corev1.Pod) vacancy {
	sum := func(counts func(*corev1.Pod) bool) (n int) {
		for _, p := range pods {
			if !hasEnded(p) && counts(p) {
				n += gpusOf(p)
			}
		}
		return n
	}
	v := vacancy{quota: math.MaxInt, queue: math.MaxInt}
	for _, node := range all[*corev1.Node](c.store) {
		free := count(node.Status.Allocatable[gpu]) - sum(func(p *corev1.Pod) bool { return p.Spec.NodeName == node.Name })
		if node.Spec.Unschedulable || len(node.Spec.Taints) > 0 || avoids(node.Name) {
			free = 0
		}
		v.nodes = append(v.nodes, free)
	}
	if q := c.quota(); q != nil {
		v.quota = count(q.Spec.Hard[requestedGPUs]) - sum(func(p *corev1.Pod) bool {
			return !isTerminating(p) || c.Since(p.DeletionTimestamp.Time) <= gracePeriod // The quota stops counting a Pod that is stuck terminating.
		})
	}
	if q := c.queue(); q != nil {
		v.queue = count(q.Spec.Capability[gpu]) - sum(func(p *corev1.Pod) bool { return isPlaced(p) && p.Spec.SchedulerName == "volcano" })
	}
	return v
}

// canSchedule reports whether the nodes and the queue have capacity for the given number of Pods, each of which needs
// gpus GPUs.
func (v vacancy) canSchedule(pods, gpus int) bool {
	places := 0
	for _, free := range v.nodes {
		places += free / gpus
	}
	return places >= pods && v.queue >= pods*gpus
}

func (v vacancy) canStart(pods, gpus int) bool {
	return v.quota >= pods*gpus && v.canSchedule(pods, gpus)
}

// createPod stores a new Pod as the API server would: it enforces the quota, resolves the priority, and defaults the
// resource requests to the limits.
func (c *cluster) createPod(p *corev1.Pod) error {
	if q := c.quota(); q != nil {
		if hard, free := count(q.Spec.Hard[requestedGPUs]), c.vacancyBeside(c.allPods()).quota; free < gpusOf(p) {
			return fmt.Errorf("pods is forbidden: exceeded quota: %s, requested: %s=%d, used: %[2]s=%[4]d, limited: %[2]s=%[5]d", q.Name, requestedGPUs, gpusOf(p), hard-free, hard)
		}
	}
	p = clone(p)
	if r := &p.Spec.Containers[0].Resources; len(r.Requests) == 0 {
		r.Requests = r.Limits
	}
	if p.Spec.PriorityClassName == highPriority {
		p.Spec.Priority = new(int32(highPriorityValue))
	}
	p.Status.Phase = corev1.PodPending
	c.put(p)
	return nil
}

// reportLimits updates the GPU usage in the status of the quota and the queue.
func (t *team) reportLimits() {
	free := t.vacancyBeside(t.allPods())
	if q := t.quota(); q != nil {
		if used := count(q.Spec.Hard[requestedGPUs]) - free.quota; used != count(q.Status.Used[requestedGPUs]) {
			q = clone(q)
			q.Status.Used = amount(requestedGPUs, used)
			t.put(q)
		}
	}
	if q := t.queue(); q != nil {
		if used := count(q.Spec.Capability[gpu]) - free.queue; used != count(q.Status.Allocated[gpu]) {
			q = clone(q)
			q.Status.Allocated = amount(gpu, used)
			t.put(q)
		}
	}
}

// schedule simulates the scheduler for a team. It binds pending Pods in order of priority and then age, and never
// preempts.
func (t *team) schedule() {
	waiting := only(t.allPods(), isPending)
	slices.SortStableFunc(waiting, func(a, b *corev1.Pod) int {
		return cmp.Or(cmp.Compare(ptr.Deref(b.Spec.Priority, 0), ptr.Deref(a.Spec.Priority, 0)), a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	})
	for len(waiting) > 0 {
		needed := t.lacksForGang(waiting[0])
		gang := only(waiting, func(p *corev1.Pod) bool { return replicaOf(p) == replicaOf(waiting[0]) })
		gang = gang[:min(needed, len(gang))]
		waiting = slices.DeleteFunc(waiting, func(p *corev1.Pod) bool { return slices.Contains(gang, p) })
		fits := len(gang) == needed && t.vacancyFor(gang[0]).canSchedule(needed, gpusOf(gang[0]))
		for _, p := range gang {
			switch {
			case fits:
				t.changePod(p, t.bind)
			case len(p.Status.Conditions) == 0:
				t.changePod(p, func(p *gangwaytesting.PodWrapper) { p.Unschedulable(t.now, "Insufficient nvidia.com/gpu") })
			}
		}
	}
}

// lacksForGang returns how many Pods, including pod, must be scheduled at once to satisfy pod's PodGroup.
func (t *team) lacksForGang(pod *corev1.Pod) int {
	group := named[*schedulingv1beta1.PodGroup](t.store, pod.Annotations[schedulingv1beta1.KubeGroupNameAnnotationKey])
	if group == nil {
		return 1
	}
	placed := only(t.allPods(), func(p *corev1.Pod) bool { return replicaOf(p) == replicaOf(pod) && isPlaced(p) })
	return max(1, int(group.Spec.MinMember)-len(placed))
}

func (t *team) bind(p *gangwaytesting.PodWrapper) {
	free, nodes := map[*corev1.Node]int{}, all[*corev1.Node](t.store)
	for i, gpus := range t.vacancyFor(p.Obj()).nodes {
		free[nodes[i]] = gpus
	}
	nodes = slices.DeleteFunc(nodes, func(node *corev1.Node) bool { return free[node] < gpusOf(p.Obj()) })
	best := slices.MaxFunc(nodes, func(a, b *corev1.Node) int {
		byFreeGPUs := free[a] - free[b]
		if t.packs {
			byFreeGPUs = -byFreeGPUs
		}
		if t.ignoresPreferences {
			return byFreeGPUs
		}
		return cmp.Or(cmp.Compare(preference(p.Obj(), a), preference(p.Obj(), b)), byFreeGPUs)
	})
	p.Status.Conditions = nil
	p.Scheduled(t.now, best.Name)
	if modelOf(p.Obj()) == "" {
		t.foreignPlacedAt = t.now
	}
}

// setNodes creates or replaces nodes with the given GPU counts. For example, "2+1" means one node with two GPUs and one
// node with one GPU.
func (t *team) setNodes(text string) {
	t.tell("# The nodes have %s GPUs.", text)
	for i, gpus := range strings.Split(text, "+") {
		node := newNode(nodeName(i))
		node.Status.Allocatable[gpu] = resource.MustParse(gpus)
		t.put(node)
	}
}

// setQuota sets the GPU limit of the ResourceQuota. It creates the quota only if the team has no models yet.
func (t *team) setQuota(gpus string) {
	if t.quota() == nil && len(t.members) > 0 {
		return
	}
	hard := amount(requestedGPUs, int(number(gpus)))
	t.put(&corev1.ResourceQuota{
		Namespace: namespace, Name: limitName,
		Spec: corev1.ResourceQuotaSpec{Hard: hard}, Status: corev1.ResourceQuotaStatus{Hard: hard, Used: amount(requestedGPUs, 0)},
	})
	t.tell("# The ResourceQuota %q allows %s GPUs.", limitName, gpus)
	t.reportLimits()
}

// setQueue sets the GPU limit of the Volcano queue. It creates the queue only if the team has no models yet.
func (t *team) setQueue(gpus string) {
	if t.queue() == nil && len(t.members) > 0 {
		return
	}
	t.put(&schedulingv1beta1.Queue{
		Name: limitName,
		Spec: schedulingv1beta1.QueueSpec{Capability: amount(gpu, int(number(gpus)))}, Status: schedulingv1beta1.QueueStatus{State: schedulingv1beta1.QueueStateOpen},
	})
	t.tell("# The queue %q has a capability of %s GPUs.", limitName, gpus)
	t.reportLimits()
}

func (t *team) addPriorityClass() {
	t.tell("kubectl create priorityclass %s --value=%d", highPriority, highPriorityValue)
	t.put(&schedulingv1.PriorityClass{Name: highPriority, Value: highPriorityValue})
}

// setForeignPod replaces the foreign Pod, which belongs to another tool and competes with the models for GPUs. If gpus
// is "0", it only deletes that Pod.
func (t *team) setForeignPod(gpus string) {
	t.tell("# A Pod of another tool asks for %s GPUs.", gpus)
	wanted := amount(gpu, int(number(gpus)))
	pod := &corev1.Pod{
		Namespace: namespace, Name: "foreign",
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Limits: wanted}}}},
	}
	if t.queue() != nil {
		pod.Spec.SchedulerName, pod.Annotations = "volcano", inQueue()
	}
	t.remove(pod)
	if gpusOf(pod) > 0 {
		_ = t.createPod(pod) // The other tool gives up if the quota is exhausted.
	}
	t.reportLimits()
	t.noteDisruption()
}

func inQueue() map[string]string {
	return map[string]string{schedulingv1beta1.QueueNameAnnotationKey: limitName}
}
