package serve

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// midsize needs two L4 GPUs or one L40S.
const midsize = "org/midsize --queue=team "

// flavor describes a ResourceFlavor and its quota. spec and quota are fields in YAML's flow style.
type flavor struct{ name, labels, spec, quota string }

func gpuFlavor(name string, gpus int) flavor {
	return flavor{name: name, labels: "accelerator=" + name, quota: fmt.Sprint("nominalQuota: ", gpus)}
}

// queueWorld has a node with four L4 GPUs, and a node with four L40S GPUs.
type queueWorld struct {
	*world
	l4, l40s *corev1.Node
	flavors  []flavor
}

func newQueueWorld(t *testing.T) *queueWorld {
	t.Helper()
	w := &queueWorld{world: newWorld(t)}
	w.serveSized("org/midsize", 28)
	w.l4 = w.addNode("l4", "nvidia.com/gpu", 4, "accelerator=l4,nvidia.com/gpu.memory=23034")
	w.l40s = w.addNode("l40s", "nvidia.com/gpu", 4, "accelerator=l40s,nvidia.com/gpu.memory=46068")
	return w
}

func (w *world) serveSized(name string, gigabytes float64) {
	all := popularModels(w.T)
	f := all[slices.IndexFunc(all, func(f facts) bool { return f.Name == qwen })]
	f.Name, f.Files = name, map[string]float64{"model.safetensors": gigabytes}
	serveFacts(w.hub, f)
}

// applyKueue creates or replaces one of Kueue's objects.
func (w *world) applyKueue(kind, name, rest string) *unstructured.Unstructured {
	w.Helper()
	obj := &unstructured.Unstructured{}
	w.must(yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {name: %q, namespace: %s}, %s}", kueue.GroupVersion, kind, name, w.namespace, rest), obj))
	w.must(client.IgnoreNotFound(server.Client.Delete(w.Context(), obj)))
	w.addForTest(obj)
	return obj
}

// resourceGroup creates the flavors, and returns a resource group with quota for one resource.
func (w *queueWorld) resourceGroup(resource string, flavors ...flavor) string {
	w.Helper()
	var quotas []string
	for _, f := range flavors {
		nodeLabels := strings.NewReplacer("=", `: "`, ",", `", `).Replace(f.labels)
		if f.labels != "" {
			nodeLabels += `"`
		}
		w.applyKueue("ResourceFlavor", f.name, fmt.Sprintf("spec: {nodeLabels: {%s}, %s}", nodeLabels, f.spec))
		quotas = append(quotas, fmt.Sprintf("{name: %s, resources: [{name: %s, %s}]}", f.name, resource, f.quota))
	}
	w.flavors = append(w.flavors, flavors...)
	return fmt.Sprintf("{coveredResources: [%s], flavors: [%s]}", resource, strings.Join(quotas, ", "))
}

// setGroups makes the LocalQueue team offer some resource groups. spec has further fields of the ClusterQueue.
func (w *queueWorld) setGroups(spec string, groups ...string) {
	w.Helper()
	w.applyKueue("ClusterQueue", "gpus", fmt.Sprintf("spec: {resourceGroups: [%s], %s}", strings.Join(groups, ", "), spec))
	w.applyKueue("LocalQueue", "team", "spec: {clusterQueue: gpus}")
}

func (w *queueWorld) offer(flavors ...flavor) {
	w.Helper()
	w.flavors = nil
	w.setGroups("", w.resourceGroup("nvidia.com/gpu", flavors...))
}

func (w *queueWorld) dryRun(flags string) *call { return w.onOwnNodes(midsize + "--dry-run " + flags) }

func podSpecOf(ms *workloadv1alpha1.ModelServing) corev1.PodSpec {
	return ms.Spec.Template.Roles[0].EntryTemplate.Spec
}

// wantFlavors checks which flavors the Pods do not contradict. Like Kueue, it compares only the keys that a flavor defines.
func (w *queueWorld) wantFlavors(ms *workloadv1alpha1.ModelServing, want ...string) {
	w.Helper()
	var got []string
	for _, f := range w.flavors {
		nodeLabels, err := labels.ConvertSelectorToLabelsMap(f.labels)
		w.must(err)
		pod := &corev1.Pod{Spec: podSpecOf(ms.DeepCopy())}
		maps.DeleteFunc(pod.Spec.NodeSelector, func(key, _ string) bool { return !nodeLabels.Has(key) })
		if affinity := pod.Spec.Affinity; affinity != nil {
			terms := affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
			for i := range terms {
				terms[i].MatchExpressions = slices.DeleteFunc(terms[i].MatchExpressions, func(r corev1.NodeSelectorRequirement) bool { return !nodeLabels.Has(r.Key) })
				if len(terms[i].MatchExpressions) == 0 {
					pod.Spec.Affinity = nil
				}
			}
		}
		matches, err := nodeaffinity.GetRequiredNodeAffinity(pod).Match(&corev1.Node{Labels: nodeLabels})
		w.must(err)
		if matches {
			got = append(got, f.name)
		}
	}
	if !slices.Equal(want, got) {
		w.Errorf("Kueue can assign the flavors %q, want %q; the Pods have %+v", got, want, podSpecOf(ms))
	}
}

// wantSized checks the number of GPUs, that the Pods can run on a node, and which flavors they can get.
func (w *queueWorld) wantSized(c *call, gpus int64, node *corev1.Node, flavors ...string) {
	w.Helper()
	ms := c.succeeds().admitted()
	if got := engineOf(ms).Resources.Limits.Name("nvidia.com/gpu", "").Value(); got != gpus || !c.admits(node) {
		w.Errorf("%q: want %d GPUs on node %s:\n%s", c.args, gpus, node.Name, c.stdout.String())
	}
	w.wantFlavors(ms, flavors...)
}

// The subtests share one installation of Kueue's CRDs, which takes several seconds.
func TestFlavors(t *testing.T) {
	first := newWorld(t)
	first.installKueue()
	first.empty() // Otherwise, the subtests would find a second Gateway.
	for name, test := range map[string]func(*queueWorld){
		"SizesForTheFlavorsOfTheQueue": testSizesForTheFlavorsOfTheQueue,
		"QuotaOfAFlavor":               testQuotaOfAFlavor,
		"TaintsOfAFlavor":              testTaintsOfAFlavor,
		"FlagsThatContradictTheQueue":  testFlagsThatContradictTheQueue,
		"FlavorsWithoutNodes":          testFlavorsWithoutNodes,
		"ResourcesOfTheQueue":          testResourcesOfTheQueue,
		"QueueThatCannotBeRead":        testQueueThatCannotBeRead,
		"ExistingModelInAQueue":        testExistingModelInAQueue,
	} {
		t.Run(name, func(t *testing.T) { test(newQueueWorld(t)) })
	}
}

func testSizesForTheFlavorsOfTheQueue(w *queueWorld) {
	w.offer(gpuFlavor("l4", 4))
	w.wantSized(w.dryRun("").lacks("NotIn", "cannot admit", "must wait"), 2, w.l4, "l4")

	// Kueue would assign the first flavor, although its nodes do not match the Pods' GPU labels.
	w.offer(gpuFlavor("l4", 4), gpuFlavor("h100", 8), gpuFlavor("l40s", 4))
	w.wantSized(w.dryRun(""), 1, w.l40s, "l40s")
	w.wantSized(w.dryRun("--node-selector=accelerator=l4"), 2, w.l4, "l4")

	// All flavors with the same GPUs stay available, whichever keys they use.
	spot := w.addNode("spot", "nvidia.com/gpu", 4, "capacity=spot,nvidia.com/gpu.memory=46068")
	w.offer(gpuFlavor("l4", 4), flavor{name: "spot", labels: "capacity=spot", quota: "nominalQuota: 1"}, gpuFlavor("l40s", 1))
	w.wantSized(w.dryRun("--replicas=2").lacks("can admit only"), 1, spot, "spot", "l40s")
	w.offer(flavor{name: "small", labels: "nvidia.com/gpu.memory=23034", quota: "nominalQuota: 4"}, gpuFlavor("l40s", 4))
	w.wantSized(w.dryRun("").lacks("NotIn"), 1, w.l40s, "l40s")

	w.offer(gpuFlavor("l4", 4), flavor{name: "any", quota: "nominalQuota: 4"})
	w.wantSized(w.dryRun(""), 1, w.l40s, "any")

	// The flavor for CPUs adds its labels to the Pods too.
	w.flavors = nil
	cpus := func(name, labels string) flavor { return flavor{name: name, labels: labels, quota: "nominalQuota: 64"} }
	w.setGroups("", w.resourceGroup("cpu", cpus("general", "pool=general"), cpus("other", "")), w.resourceGroup("nvidia.com/gpu", gpuFlavor("l4", 4)))
	w.wantSized(w.dryRun(""), 2, w.l4, "other", "l4")
	w.wantFlavors(w.dryRun("--cpu").succeeds().admitted(), "other", "l4")
}

func testQuotaOfAFlavor(w *queueWorld) {
	w.offer(gpuFlavor("l40s", 0), gpuFlavor("l4", 4))
	w.wantSized(w.dryRun(""), 2, w.l4, "l4")
	w.offer(gpuFlavor("l40s", 1), gpuFlavor("l4", 4))
	w.wantSized(w.dryRun("--replicas=2"), 2, w.l4, "l4")
	w.dryRun("").succeeds("note: an update starts an additional replica first", "has 1 in the flavor l40s", "maxSurge: 1")
	w.dryRun("--allow-downtime").succeeds().lacks("additional replica first")
	w.offer(gpuFlavor("l4", 3))
	w.dryRun("--replicas=2").succeeds("Kueue can admit only 1 of the 2 replicas")
	w.offer(gpuFlavor("l4", 1))
	w.wantSized(w.dryRun("").succeeds("Kueue cannot admit the model: each replica needs 2 nvidia.com/gpu, and the ClusterQueue gpus has 1 in the flavor l4"), 2, w.l4, "l4")

	inCohort := func(flavors ...flavor) *call {
		w.flavors = nil
		w.setGroups("cohortName: all", w.resourceGroup("nvidia.com/gpu", flavors...))
		return w.dryRun("")
	}
	w.wantSized(inCohort(gpuFlavor("l40s", 0), gpuFlavor("l4", 4)).lacks("cohort lends"), 2, w.l4, "l4")
	w.wantSized(inCohort(gpuFlavor("l40s", 0), gpuFlavor("l4", 0)).succeeds("only while the cohort lends quota"), 1, w.l40s, "l40s")
	closed := flavor{name: "l40s", labels: "accelerator=l40s", quota: "nominalQuota: 0, borrowingLimit: 0"}
	w.wantSized(inCohort(closed, gpuFlavor("l4", 0)), 2, w.l4, "l4")
}

func testTaintsOfAFlavor(w *queueWorld) {
	w.l40s.Spec.Taints = []corev1.Taint{{Key: "team", Value: "a", Effect: corev1.TaintEffectNoSchedule}}
	w.must(server.Client.Update(w.Context(), w.l40s))
	with := func(spec string) flavor {
		f := gpuFlavor("l40s", 4)
		f.spec = spec
		return f
	}
	w.offer(with(""), gpuFlavor("l4", 4))
	w.wantSized(w.dryRun(""), 2, w.l4, "l4")
	w.offer(with("tolerations: [{key: team, operator: Equal, value: a}]"), gpuFlavor("l4", 4))
	w.wantSized(w.dryRun("").lacks("must wait", "tolerations"), 1, w.l40s, "l40s")
	w.offer(flavor{name: "any", quota: "nominalQuota: 4"}, with("tolerations: [{key: team, operator: Exists}]"))
	w.dryRun("").succeeds("Kueue can also assign the flavor any (any node)", "to --tolerate")
	w.dryRun("--tolerate=team").succeeds().lacks("can also assign")

	w.offer(with("nodeTaints: [{key: spot, effect: NoSchedule}, {key: nvidia.com/gpu, effect: NoSchedule}], tolerations: [{key: team, operator: Exists}]"))
	w.dryRun("").fails("add --tolerate=spot")
	w.wantSized(w.dryRun("--tolerate=spot").succeeds("{key: spot, operator: Exists}", "{key: nvidia.com/gpu, operator: Exists}"), 1, w.l40s, "l40s")
}

func testFlagsThatContradictTheQueue(w *queueWorld) {
	w.offer(gpuFlavor("l4", 4))
	for _, flags := range []string{"--node-selector=accelerator=l40s", "--node-selector=nvidia.com/gpu.memory=46068", "--gpu-memory=48Gi", "--gpu-vendor=amd", "--gpus=8"} {
		w.dryRun(flags).fails("the queue team offers only the flavor l4 (accelerator=l4)")
	}
}

func testFlavorsWithoutNodes(w *queueWorld) {
	w.offer(gpuFlavor("h100", 8), gpuFlavor("h200", 8))
	w.dryRun("").fails("no node with accelerator=h100", "--gpu-memory", "the flavors h100 (accelerator=h100) and h200 (accelerator=h200)")
	w.wantFlavors(w.dryRun("--gpu-memory=80Gi").succeeds("an autoscaler adds nodes", "belong to the flavor h100").admitted(), "h100")
	w.wantFlavors(w.dryRun("--gpu-memory=141Gi --node-selector=accelerator=h200").succeeds().admitted(), "h200")

	const product = "cloud.google.com/gke-accelerator="
	gke := func(name, labels string) flavor {
		return flavor{name: name, labels: product + labels, quota: "nominalQuota: 8"}
	}
	w.offer(gke("small", "nvidia-l4"), gke("large", "nvidia-h100-80gb"), gke("spot", "nvidia-h100-80gb,capacity=spot"))
	w.wantFlavors(w.dryRun("").succeeds("nvidia.com/gpu: 1").admitted(), "large", "spot")
	w.offer(gke("large", "nvidia-h100-80gb"), gpuFlavor("l4", 4))
	w.wantSized(w.dryRun(""), 2, w.l4, "l4")
}

func testResourcesOfTheQueue(w *queueWorld) {
	const slice = "nvidia.com/mig-3g.40gb"
	anyNode := flavor{name: "any", quota: "nominalQuota: 4"}
	w.addNode("mig", slice, 2, "nvidia.com/mig-3g.40gb.memory=40192")
	w.setGroups("", w.resourceGroup(slice, anyNode))
	w.dryRun("").succeeds(slice + ": 1").lacks("does not cover")
	w.offer(anyNode)
	w.dryRun("").succeeds("nvidia.com/gpu: 1")
	w.setGroups("", w.resourceGroup("amd.com/gpu", anyNode))
	w.dryRun("").succeeds("the ClusterQueue gpus does not cover nvidia.com/")

	w.addDeviceClasses()
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	for _, resource := range []string{"nvidia.com/gpu", "example.com/whole-gpus"} {
		w.flavors = nil
		h100 := flavor{name: "h100", labels: corev1.LabelHostname + "=h100", quota: "nominalQuota: 4"}
		w.setGroups("", w.resourceGroup(resource, gpuFlavor("l40s", 0), h100))
		_, ms := w.dryRun("").succeeds("deviceClassMappings").claims(1, map[string]int{"h100": 8}).printed()
		w.wantFlavors(ms, "h100")
	}
}

func testQueueThatCannotBeRead(w *queueWorld) {
	const effect = "sized for all nodes"
	w.dryRun("").succeeds("the LocalQueue team does not exist", effect)
	w.applyKueue("LocalQueue", "team", "spec: {clusterQueue: missing}")
	w.dryRun("").succeeds("the ClusterQueue missing does not exist", effect)
	w.offer(gpuFlavor("l4", 4))
	w.must(server.Client.Delete(w.Context(), w.applyKueue("ResourceFlavor", "l4", "spec: {}")))
	w.dryRun("").succeeds("the ResourceFlavor l4 does not exist", effect)
	w.failingResource = "team"
	w.dryRun("").fails("overloaded")
	w.onOwnNodes("org/midsize --dry-run").succeeds().reads("/localqueues/team", 0)

	for hidden, readable := range map[string][]string{
		"LocalQueue team": {"nodes"}, "ClusterQueue gpus": {"nodes", "localqueues"}, "ResourceFlavor l4": {"nodes", "localqueues", "clusterqueues"},
	} {
		w.Run(hidden, func(t *testing.T) {
			own := &queueWorld{world: newWorld(t)}
			own.offer(gpuFlavor("l4", 4))
			own.allowJane(`{apiGroups: ["*"], resources: [modelservings, gateways, services], verbs: ["*"]}`, readable...)
			own.serve(qwen, "--queue=team", "--as=jane", "--wait=false").
				succeeds("note: you do not have permission to read the "+hidden, effect, "pass those labels to --node-selector", "created")
		})
	}
}

// admit records that Kueue has reserved GPUs of a flavor for the model.
func (w *queueWorld) admit(flavor string, gpus int) {
	w.Helper()
	workload := w.applyKueue("Workload", "admitted", "spec: {podSets: [{name: main, template: {spec: {containers: [{name: vllm}]}}}]}")
	var all workloadv1alpha1.ModelServingList
	w.must(server.Client.List(w.Context(), &all, client.InNamespace(w.namespace)))
	ms := &all.Items[0]
	workload.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: "ModelServing", Name: ms.Name, UID: ms.UID}})
	w.must(server.Client.Update(w.Context(), workload))
	var status map[string]any
	w.must(yaml.Unmarshal(fmt.Appendf(nil, `admission: {clusterQueue: gpus, podSetAssignments: [{name: main, flavors: {nvidia.com/gpu: %s}, resourceUsage: {nvidia.com/gpu: "%d"}}]}`,
		flavor, gpus), &status))
	workload.Object["status"] = status
	w.must(server.Client.Status().Update(w.Context(), workload))
}

func testExistingModelInAQueue(w *queueWorld) {
	const again = "org/midsize --wait=false "
	w.offer(gpuFlavor("l4", 2))
	w.onOwnNodes(again+"--queue=team").succeeds("Queue:    team, a LocalQueue of Kueue, with the flavor l4 (accelerator=l4)", "created")
	w.wantSized(w.onOwnNodes(again+"--dry-run --name=second --served-name=second --queue=team"), 2, w.l4, "l4")
	w.onOwnNodes(again).succeeds("2 GPUs", "unchanged")
	w.onOwnNodes(again + "--dry-run --queue=other").succeeds("note: running replicas keep their present queue")
	w.onOwnNodes(again + "--dry-run --queue=").succeeds("nvidia.com/gpu: 1")

	w.admit("l4", 2)
	w.onOwnNodes(again+"--gpus=4 --overwrite").fails("was not changed", "each replica needs 4 nvidia.com/gpu", "a waiting Job can then take the model's quota")

	w.offer(gpuFlavor("h100", 8), gpuFlavor("l4", 2))
	w.onOwnNodes(again).succeeds("node affinity no longer matches", "unchanged")
	w.onOwnNodes(again + "--overwrite").succeeds("configured")
	ms := &workloadv1alpha1.ModelServing{}
	w.must(server.Client.Get(w.Context(), client.ObjectKey{Namespace: w.namespace, Name: "midsize"}, ms))
	w.wantFlavors(ms, "l4")
}

func TestSlowStartupInAQueue(t *testing.T) {
	const evicts = "Kueue evicts Pods that are not Ready within 30 minutes"
	w := newWorld(t)
	w.serveSized("org/large", 140)
	w.serveSized("org/huge", 700)
	serve := func(args string) *call { return w.serve(strings.Fields(args + " --dry-run")...).succeeds() }
	serve(qwen + " --queue=team").lacks(evicts)
	serve("org/large").lacks(evicts)
	serve("org/large --queue=team").succeeds(evicts, "use --claim", "waitForPodsReady.timeout to 2h")
	serve("org/large --queue=team --host-path=/var/lib/models").succeeds(evicts)
	serve("org/large --queue=team --claim=models").lacks(evicts)
	serve("org/huge --queue=team").succeeds(evicts, "waitForPodsReady.timeout to 6h").lacks("use --claim to download")
	ms := serve("org/huge --queue=team --claim=models --replicas=2").succeeds(evicts, "minutes to load").admitted()

	// Kueue evicts a whole ServingGroup, so each replica must be its own group.
	roles := ms.Spec.Template.Roles
	w.must(gangwaytesting.Equal([]int32{2, 1, 1}, []int32{*ms.Spec.Replicas, int32(len(roles)), *roles[0].Replicas}))
}
