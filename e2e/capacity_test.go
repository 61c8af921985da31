//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// llama runs a model that takes all GPUs of some nodes.
func (p *pool) llama(nodes int32) {
	p.Helper()
	ms := p.model("llama", nodes, p.spec("gpu=8"))
	create(p.T, ms)
	waitReady(p.T, ms)
}

// causes are the reasons for which a model waits.
var causes = []struct {
	name string
	// onlyGangs is set if the cause needs Volcano and a ModelServing.
	onlyGangs bool
	arrange   func(w *waiting)
	// status is a part of the model's status, and why are parts of its finding.
	status string
	why    []string
	// ways are all of the advice, unless there is a rest.
	ways []string
	rest string
}{
	{
		name: "no node has the resource", arrange: func(w *waiting) { w.addNodes(1, ""); w.apply(1, w.spec("gpu=2")) },
		status: "2 GPU", why: []string{"waiting for GPUs", "it needs 1 Pod with 2 GPU", "no node offers GPU"},
		ways: []string{"add nodes with 2 GPU", "start the device plugin on the nodes that have the hardware"},
	},
	{
		name: "no node is large enough", arrange: func(w *waiting) { w.addNodes(2, "gpu=4"); w.apply(1, w.spec("gpu=8")) },
		status: "8 GPU", why: []string{"a Pod needs 8 GPU, but the largest eligible node has 4"},
		ways: []string{"add nodes with 8 GPU", "spread the model over several Pods with at most 4 each"},
	},
	{
		name: "a selector", arrange: func(w *waiting) {
			w.addNodes(2, "gpu=8")
			spec := w.spec("gpu=1")
			spec.NodeSelector = map[string]string{"zone": "wanted"}
			w.apply(1, spec)
		},
		status: "1 GPU", why: []string{"the nodeSelector or node affinity excludes 2 nodes"},
		ways: []string{"change the nodeSelector or node affinity", "add nodes with 1 GPU that the Pods can be scheduled on"},
	},
	{
		name: "a taint and a cordon", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8", func(node *corev1.Node) { node.Spec.Unschedulable = true })
			w.addNodes(1, "gpu=8", func(node *corev1.Node) {
				node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: "team", Value: "a", Effect: corev1.TaintEffectNoSchedule})
			})
			w.apply(1, w.spec("gpu=1"))
		},
		status: "1 GPU", why: []string{"cordoning excludes 1 node and the taint team=a:NoSchedule excludes 1 node"},
		ways: []string{"uncordon the nodes", "add a toleration for team=a:NoSchedule", "add nodes with 1 GPU that the Pods can be scheduled on"},
	},
	{
		name: "others hold them", onlyGangs: true, arrange: func(w *waiting) {
			w.addNodes(4, "gpu=8")
			w.llama(3)
			w.object = w.model("new", 3, w.spec("gpu=8"))
			create(w.T, w.object)
		},
		status: "it needs 3 Pods with 8 GPU each", why: []string{"the 4 matching nodes have 8 of 32 GPU free, but 24 are needed", "ms/llama is using 24"},
		ways: []string{"add 2 nodes like node-0", "scale down ms/llama"},
	},
	{
		name: "others hold them from further replicas", arrange: func(w *waiting) {
			w.addNodes(2, "gpu=8")
			w.llama(1)
			w.apply(3, w.spec("gpu=8"))
		},
		status: "8 GPU", why: []string{"they need 2 Pods with 8 GPU each", "the 2 matching nodes have 0 of 16 GPU free, but 16 are needed", "ms/llama is using 8"},
		ways: []string{"add 2 nodes like node-0", "lower replicas to 1"},
	},
	{
		name: "scattered", arrange: func(w *waiting) {
			w.addNodes(2, "gpu=8")
			w.occupy(0, "notebook", "gpu=1")
			w.occupy(1, "training", "gpu=3")
			w.apply(1, w.spec("gpu=8"))
		},
		status: "8 GPU", why: []string{"have 12 GPU free, but the capacity is fragmented: a Pod needs 8 on one node, and no node has more than 7 free", "pod/training is using 3 and pod/notebook is using 1"},
		ways: []string{"add 1 node like node-0", "stop pod/notebook"},
	},
	{
		name: "CPU", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			w.occupy(0, "batch", "cpu=6")
			w.apply(1, w.spec("gpu=1 cpu=4"))
		},
		status: "1 GPU and 4 cpu", why: []string{"waiting for CPU", "has 2 of 8 cpu free, but 4 are needed"},
		ways: []string{"add 1 node like node-0", "stop pod/batch", "lower the Pods' cpu requests to 2"},
	},
	{
		name: "memory", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			w.occupy(0, "cache", "memory=40Gi")
			w.apply(1, w.spec("gpu=1 memory=32Gi"))
		},
		status: "32Gi memory", why: []string{"waiting for memory", "has 24Gi of 64Gi memory free, but 32Gi are needed"},
		ways: []string{"add 1 node like node-0", "stop pod/cache", "lower the Pods' memory requests to 24Gi"},
	},
	{
		name: "disk", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			w.occupy(0, "logs", "ephemeral-storage=80Gi")
			w.apply(1, w.spec("gpu=1 ephemeral-storage=30Gi"))
		},
		status: "30Gi ephemeral-storage", why: []string{"waiting for disk", "has 20Gi of 100Gi ephemeral-storage free, but 30Gi are needed"},
		ways: []string{"add 1 node like node-0", "stop pod/logs", "lower the Pods' ephemeral-storage requests to 20Gi"},
	},
	{
		name: "too many required replicas", onlyGangs: true, arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			ms := w.model("new", 1, w.spec("gpu=8"))
			ms.Spec.Template.Roles[0].Replicas, w.object = new(int32(2)), ms
			create(w.T, ms)
		},
		status: "2 Pods with 8 GPU each", why: []string{"the only matching node has 8 GPU in total, but 16 are needed"},
		ways: []string{"add 1 node like node-0", "start with fewer role replicas: set gangPolicy.minRoleReplicas to {server: 1}"},
	},
	{
		name: "the further replica of a rollout", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			w.apply(1, w.spec("gpu=8"))
			w.surge(1)
			w.waitServing()
			w.editPods(func(spec *corev1.PodSpec) { spec.Containers[0].Image = imageName(2) })
		},
		status: "8 GPU", why: []string{"the rollout adds a replica before it removes one (maxSurge), and it needs 1 Pod with 8 GPU", "/new is using 8"},
		ways: []string{"set maxSurge to 0 and maxUnavailable to 1, which stops an old replica first", "add 1 node like node-0"},
	},
	{
		name: "the queue", onlyGangs: true, arrange: func(w *waiting) {
			// Volcano divides each resource among the queues in rounds, which leave a remainder. If this queue and the default
			// queue each needed all GPUs of a pool, both would fall just short. The spare GPUs satisfy this queue in the first round.
			w.addNodes(1, "gpu=16")
			createForTest(w.T, &schedulingv1beta1.Queue{
				Name: w.namespace, Spec: schedulingv1beta1.QueueSpec{Capability: w.resources("gpu=4")},
			})
			kubectl(w.T, "annotate", "namespace", w.namespace, names.AnnotationQueue+"="+w.namespace)
			w.apply(1, w.spec("gpu=8"))
		},
		status: "8 GPU", why: []string{`queue "NAMESPACE" has too little GPU left: the Pods need 8 of its capability of 4`, "the nodes have enough capacity"},
		ways: []string{"raise the queue's capability, free up resources in the queue, use another queue"}, rest: ", or lower the resource requests",
	},
	{
		name: "a quota", arrange: func(w *waiting) {
			w.addNodes(1, "gpu=8")
			kubectl(w.T, "create", "quota", "gpus", "-n", w.namespace, fmt.Sprintf("--hard=requests.%s=4", w.gpu))
			kubectl(w.T, "wait", "quota/gpus", "-n", w.namespace, "--for=jsonpath={.status.used}")
			w.apply(1, w.spec("gpu=8"))
		},
		status: "requested: requests.GPU=8", why: []string{"exceeded quota: gpus, requested: requests.GPU=8", "limited: requests.GPU=4"},
		ways: []string{"raise the quota"},
	},
}

// make test-full follows one way for each cause, and make test-all each way with each kind and scheduler.
func TestWhyNamesTheCauseAndItsAdviceStartsTheModel(t *testing.T) {
	setups := [][2]string{
		{"ms/new", names.SchedulerVolcano}, {"vllm/new", corev1.DefaultSchedulerName}, {"ms/new", corev1.DefaultSchedulerName}, {"vllm/new", names.SchedulerVolcano},
	}
	for c, cause := range causes {
		usable := setups
		if cause.onlyGangs {
			usable = setups[:1]
		}
		for s, setup := range usable {
			for i, way := range cause.ways {
				t.Run(fmt.Sprintf("%s/%s with %s/way %d", cause.name, strings.TrimSuffix(setup[0], "/new"), setup[1], i), func(t *testing.T) {
					if s != c%len(usable) || i != c%len(cause.ways) {
						gangwaytesting.Variant(t)
					}
					t.Parallel()
					w := &waiting{pool: newPool(t), argument: setup[0], scheduler: setup[1]}
					cause.arrange(w)
					w.waitFinding(append([]string{"advice: " + strings.Join(cause.ways, ", or ") + cause.rest + "."}, cause.why...))
					w.waitStatus(cause.status)
					w.follow(way)
					w.waitServing()
				})
			}
		}
	}
}

func TestWhyAndPlanTellEachUserWhatTheyMayKnow(t *testing.T) {
	w := &waiting{pool: newPool(t), argument: "ms/new", scheduler: names.SchedulerVolcano}
	w.addNodes(2, "gpu=8")
	w.llama(1)
	stranger := w.model("secret", 1, w.spec("gpu=8"))
	stranger.Namespace = namespaceWithPrefix(t, "hidden-")
	mustContain(t, pluginOutput(t, "plan", "-f", writeManifest(t, stranger)), "Capacity: the nodes have enough capacity")
	create(t, stranger)
	waitReady(t, stranger)
	w.apply(1, w.spec("gpu=8"))
	w.waitFinding([]string{"ms/llama is using 8", "ms/secret in namespace " + stranger.Namespace + " is using 8"})

	another := writeManifest(t, w.model("another", 2, w.spec("gpu=8")))
	mustContain(t, w.short(pluginOutput(t, "plan", "-f", another)), "Capacity: currently insufficient for 2 Pods with 8 GPU each", "you can add 2 nodes like node-0")
	surge := stranger.DeepCopy()
	surge.ObjectMeta, surge.Status = metav1.ObjectMeta{Namespace: stranger.Namespace, Name: stranger.Name}, workloadv1alpha1.ModelServingStatus{}
	setImage(surge, 0, imageName(2))
	mustContain(t, pluginOutput(t, "plan", "-f", writeManifest(t, surge)), "Capacity: the nodes have enough capacity")
	surge.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
		MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0)),
	}}
	mustContain(t, pluginOutput(t, "plan", "-f", writeManifest(t, surge)), "Capacity: currently insufficient for the first step of the rollout", "set maxSurge to 0")

	user := w.namespace + "-member"
	kubectl(t, "create", "rolebinding", "member", "-n", w.namespace, "--clusterrole=edit", "--user="+user)
	checkDiscreet := func(wantInPlan string) {
		t.Helper()
		plan := pluginOutput(t, "plan", "-f", another, "--as="+user)
		mustContain(t, plan, wantInPlan)
		all := pluginOutput(t, "why", "ms/new", "-n", w.namespace, "--as="+user) + plan + w.waitStatus("it needs 1 Pod with 8 GPU")
		if strings.Contains(all, stranger.Name) || strings.Contains(all, stranger.Namespace) {
			t.Errorf("the user is told of another namespace: %s", all)
		}
	}
	w.waitFinding([]string{"it needs 1 Pod with 8 GPU", "ms/llama is using 8", "you do not have permission to list nodes"}, "--as="+user)
	checkDiscreet("you do not have permission to list nodes")

	kubectl(t, "create", "clusterrole", user, "--verb=list", "--resource=nodes")
	kubectl(t, "create", "clusterrolebinding", user, "--clusterrole="+user, "--user="+user)
	t.Cleanup(func() { _, _ = runKubectl(context.Background(), "delete", "clusterrole,clusterrolebinding", user) })
	w.waitFinding([]string{"it needs 1 Pod with 8 GPU", "ms/llama is using 8", "you do not have permission to list Pods in other namespaces"}, "--as="+user)
	checkDiscreet("have at most 8 of 16")
}
