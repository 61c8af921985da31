package serve

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

const (
	qwenNow = qwen + " --wait=false "
	// largeModel needs one GPU with 80 GiB, or four with 24 GiB.
	largeModel = "openai/gpt-oss-120b --dry-run "
)

// newDRAWorld is newWorld with NVIDIA's DeviceClasses.
func newDRAWorld(t *testing.T) *world {
	t.Helper()
	w := newWorld(t)
	w.addDeviceClasses()
	return w
}

func (w *world) addDeviceClasses() {
	w.Helper()
	for _, class := range nvidia.Classes() {
		w.addForTest(&class)
	}
}

// addForTest creates an object that other tests must not see.
func (w *world) addForTest(obj client.Object) {
	w.Helper()
	w.must(server.Client.Create(w.Context(), obj))
	w.Cleanup(func() { w.must(client.IgnoreNotFound(server.Client.Delete(context.Background(), obj))) })
}

// addDRANode adds a slice and its node, which has no GPU labels and no allocatable GPUs.
func (w *world) addDRANode(slice *resourcev1.ResourceSlice) *corev1.Node {
	w.Helper()
	// Kubernetes 1.34 requires shared counters in the same slice as their devices, and later versions require a separate slice.
	if len(slice.Spec.SharedCounters) > 0 && apierrors.IsInvalid(server.Client.Create(w.Context(), slice.DeepCopy(), client.DryRunAll)) {
		slice.Spec.Pool.ResourceSliceCount++
		counters := slice.DeepCopy()
		counters.Name += "-counters"
		counters.Spec.Devices, slice.Spec.SharedCounters = nil, nil
		w.addForTest(counters)
	}
	w.addForTest(slice)
	return w.addNode(*slice.Spec.NodeName, "example.com/unused", 0, corev1.LabelHostname+"="+*slice.Spec.NodeName)
}

func (w *world) configureVolcano(allocatesClaims bool) {
	w.Helper()
	w.setVolcanoPredicates(fmt.Sprintf("{%s: %t}", volcanoDRA, allocatesClaims))
}

func (w *world) setVolcanoPredicates(arguments string) {
	w.Helper()
	w.must(client.IgnoreAlreadyExists(server.Client.Create(w.Context(), &corev1.Namespace{Name: volcano.ConfigNamespace})))
	config := &corev1.ConfigMap{Namespace: volcano.ConfigNamespace, Name: volcano.ConfigName, Data: map[string]string{
		volcano.ConfigKey: fmt.Sprintf(`{actions: allocate, tiers: [{plugins: [{name: gang}, {name: predicates, arguments: %s}]}]}`, arguments),
	}}
	w.must(client.IgnoreNotFound(server.Client.Delete(w.Context(), config)))
	w.addForTest(config)
}

const volcanoDRA = "predicate.DynamicResourceAllocationEnable"

// printed returns both objects of a dry run after the API server has accepted them.
func (c *call) printed() (*resourcev1.ResourceClaimTemplate, *workloadv1alpha1.ModelServing) {
	c.Helper()
	first, second, _ := strings.Cut(c.stdout.String(), "\n---\n")
	template, ms := &resourcev1.ResourceClaimTemplate{}, &workloadv1alpha1.ModelServing{}
	err := errors.Join(yaml.UnmarshalStrict([]byte(first), template), yaml.UnmarshalStrict([]byte(second), ms))
	for _, obj := range []client.Object{template, ms} {
		err = errors.Join(err, server.Client.Create(c.Context(), obj, client.DryRunAll))
	}
	if err != nil || !usesTemplate(ms, template.Name) || len(engineOf(ms).Resources.Claims) != 1 || !engineOf(ms).Resources.Limits.Name("nvidia.com/gpu", "").IsZero() {
		c.Fatalf("%q: want a template and a model that uses it: %v\n%s", c.args, err, c.stdout.String())
	}
	return template, ms
}

// claims checks the number of GPUs per Pod, and how many devices of each node the scheduler could choose from.
func (c *call) claims(count int64, want map[string]int) *call {
	c.Helper()
	template, ms := c.printed()
	request := template.Spec.Spec.Devices.Requests[0].Exactly
	catalog, err := nodeinventory.Catalog(c.Context(), server.Client)
	c.must(err)
	selected, err := catalog.Select(request.DeviceClassName, request.Selectors)
	c.must(err)
	affinity, got := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: ms.Spec.Template.Roles[0].EntryTemplate.Spec}), map[string]int{}
	for _, d := range selected {
		node := &corev1.Node{}
		c.must(server.Client.Get(c.Context(), client.ObjectKey{Name: d.Node}, node))
		matches, err := affinity.Match(node)
		c.must(err)
		if matches {
			got[d.Node]++
		}
	}
	if request.Count != count || !maps.Equal(got, want) {
		c.Errorf("%q: claims %d of %v, want %d of %v:\n%s", c.args, request.Count, got, count, want, c.stdout.String())
	}
	return c
}

func (w *world) templates() (names []string) {
	w.Helper()
	var list resourcev1.ResourceClaimTemplateList
	w.must(server.Client.List(w.Context(), &list, client.InNamespace(w.namespace)))
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

func TestDRAClaimsTheGPUsThatTheModelWasSizedFor(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("l4", nvidia.L4, 4))
	w.addDRANode(nvidia.Slice("h100-a", nvidia.H100, 8))
	w.addDRANode(nvidia.Slice("h100-b", nvidia.H100, 8))
	l4, h100 := map[string]int{"l4": 4}, map[string]int{"h100-a": 8, "h100-b": 8}

	template, ms := w.onOwnNodes(quickStart).succeeds("Prune=false", "prune: disabled", "maxSurge").lacks("must wait", "nvidia.com/gpu").claims(1, l4).printed()
	w.must(gangwaytesting.Equal(ms.Name, template.Labels[podmeta.LabelClaimTemplateFor]))
	// A new hash for the same claim would restart the Pods when a user applies the output of an unchanged command.
	w.must(gangwaytesting.Equal("qwen3-8b-gpus-ec9419fe", template.Name))

	w.onOwnNodes(largeModel).succeeds().claims(1, h100)
	w.onOwnNodes(quickStart+"--gpus=2").succeeds("--tensor-parallel-size=2").claims(2, l4)
	w.onOwnNodes(quickStart+"--gpus=16").succeeds("workerReplicas: 1").claims(8, h100)
	w.onOwnNodes(quickStart+"--nodes=2").succeeds("workerReplicas: 1").claims(1, h100)
	w.onOwnNodes(quickStart+"--gpu-memory=80Gi").succeeds().lacks("assumes").claims(1, h100)
	w.onOwnNodes(quickStart+"--node-selector=kubernetes.io/hostname=h100-b").succeeds().claims(1, map[string]int{"h100-b": 8})
	w.onOwnNodes(quickStart+"--share-gpus --limits=cpu=4").succeeds("yieldSeconds").claims(1, l4)
	w.onOwnNodes(quickStart+"--queue=team").succeeds("deviceClassMappings").claims(1, l4)
	w.onOwnNodes(quickStart+"--gpus=2 --replicas=10").succeeds("matchAttribute").claims(2, map[string]int{"l4": 4, "h100-a": 8, "h100-b": 8})
	w.onOwnNodes(quickStart + "--cpu").succeeds().lacks("ResourceClaimTemplate").admitted()
	w.onOwnNodes(quickStart + "--cpu --dra").fails("remove either --dra")
	w.must(gangwaytesting.Equal(0, len(w.templates())))
}

func TestDRAWithDifferentGPUsInOneNode(t *testing.T) {
	w := newDRAWorld(t)
	smaller := nvidia.H100
	smaller.Memory = "40Gi"
	slice := nvidia.Slice("mixed", nvidia.L4, 4)
	slice.Spec.Devices[0], slice.Spec.Devices[1] = nvidia.Slice("mixed", nvidia.H100, 1).Spec.Devices[0], nvidia.Slice("mixed", smaller, 2).Spec.Devices[1]
	w.addDRANode(slice)
	w.onOwnNodes(quickStart).succeeds("NVIDIA L4").claims(1, map[string]int{"mixed": 2})
	w.onOwnNodes(largeModel).succeeds().claims(1, map[string]int{"mixed": 1})
	w.onOwnNodes(quickStart + "--gpus=4").fails("1 node with 2 GPUs each")
}

func TestDRAWithMIG(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.MIGSlice("mig", nvidia.H100, "1g.10gb", "3g.40gb", "3g.40gb"))
	w.onOwnNodes(quickStart).succeeds("mig.nvidia.com", `"3g.40gb"`).claims(1, map[string]int{"mig": 2})
	w.onOwnNodes(largeModel).fails("cannot be combined")
	w.addDRANode(nvidia.Slice("whole", nvidia.H100, 1))
	w.onOwnNodes(largeModel).succeeds().claims(1, map[string]int{"whole": 1})
}

func TestDRADevicesThatCannotBeUsed(t *testing.T) {
	for name, tt := range map[string]struct {
		change  func(*resourcev1.ResourceSlice)
		message string
	}{
		"vfio": {func(s *resourcev1.ResourceSlice) {
			s.Spec.Devices[0].Attributes["type"] = resourcev1.DeviceAttribute{StringValue: new(dra.TypeVFIO)}
		}, "only virtual machines can use"},
		"amd":       {func(s *resourcev1.ResourceSlice) { s.Spec.Driver = "gpu.amd.com" }, "serve supports only gpu.nvidia.com"},
		"no-memory": {func(s *resourcev1.ResourceSlice) { s.Spec.Devices[0].Capacity = nil }, "the ResourceSlices of no-memory do not specify its GPU memory"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newDRAWorld(t)
			slice := nvidia.Slice(name, nvidia.H100, 1)
			tt.change(slice)
			w.addDRANode(slice)
			w.onOwnNodes(quickStart).fails(tt.message)
			w.addDRANode(nvidia.Slice("usable", nvidia.H100, 2))
			w.onOwnNodes(quickStart).succeeds().claims(1, map[string]int{"usable": 2})
		})
	}
}

func TestDRAWithoutTheDeviceClass(t *testing.T) {
	w := newWorld(t)
	const message = "the DeviceClass gpu.nvidia.com does not exist"
	w.onOwnNodes(quickStart + "--dra --gpu-memory=80Gi").fails(message)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 1))
	w.onOwnNodes(qwenNow).fails(message, "install NVIDIA's DRA driver")
	w.onOwnNodes(qwenNow + "--gpu-memory=80Gi").fails(message)
	w.wantNoModel()
}

func TestDRAKeepsTextFromSlicesAsText(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("other", nvidia.H100, 1))
	for i, name := range []string{`x" || true || "`, `a\`, "line\n---\nkind: Pod # '", "{{ . }} \x1b[0m é 🙂 \u2028"} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			w := newWorld(t)
			product := nvidia.L4
			product.Name = name
			w.addDRANode(nvidia.Slice("odd", product, 1))
			c := w.onOwnNodes(quickStart).succeeds()
			template, _ := c.printed()
			catalog, err := nodeinventory.Catalog(t.Context(), server.Client)
			w.must(err)
			selected, err := catalog.Select(dra.ClassGPU, template.Spec.Spec.Devices.Requests[0].Exactly.Selectors)
			if err != nil || len(selected) != 1 || selected[0].Node != "odd" {
				t.Errorf("want only the odd device, got %v, %v:\n%s", selected, err, c.stdout.String())
			}
			w.onOwnNodes(qwenNow).succeeds("created")
		})
	}
}

func TestDRAFollowsTheRulesForDriversAndGenerations(t *testing.T) {
	w := newDRAWorld(t)
	old := nvidia.A100
	old.DriverVersion = "550.54.15"
	w.addDRANode(nvidia.Slice("old", old, 8))
	w.onOwnNodes(quickStart).succeeds("driver 580 or later, but node old has 550").claims(1, map[string]int{"old": 8})
	w.addDRANode(nvidia.Slice("a100", nvidia.A100, 8))
	w.onOwnNodes(quickStart).succeeds().lacks("has 550", "affinity").claims(1, map[string]int{"a100": 8})

	smallDisk := nodefixtures.Node(t, "eks")
	smallDisk.Labels[corev1.LabelHostname] = smallDisk.Name
	delete(smallDisk.Status.Allocatable, "nvidia.com/gpu")
	delete(smallDisk.Status.Capacity, "nvidia.com/gpu")
	w.addForTest(nvidia.Slice(w.addRealNode(smallDisk).Name, nvidia.A100, 8))
	w.onOwnNodes(quickStart).succeeds().lacks(warnings...).claims(1, map[string]int{"a100": 8})

	const sparse = "org/sparse --dry-run "
	serveFacts(w.hub, facts{Name: "org/sparse", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 10}, Config: map[string]any{
		"model_type": "deepseek_v32", "architectures": []string{"DeepseekV32ForCausalLM"}, "index_topk": 2048,
	}})
	w.onOwnNodes(sparse).succeeds("require compute capability 9.0 or higher, but the GPUs have 8.0")
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	w.onOwnNodes(sparse).succeeds().lacks("compute capability").claims(1, map[string]int{"h100": 8})
}

func TestDRAPoolThatHasNoNodesYet(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("l4", nvidia.L4, 1))
	c := w.onOwnNodes(largeModel+"--gpu-memory=80Gi").succeeds("assumes nodes that offer up to 8 GPUs through DRA").claims(1, nil)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	c.claims(1, map[string]int{"h100": 8})
}

func TestDRABesideTheDevicePlugin(t *testing.T) {
	w := newDRAWorld(t)
	unlabeled := w.addNode("unlabeled", "nvidia.com/gpu", 8, "kubernetes.io/hostname=unlabeled")
	l4 := w.addDRANode(nvidia.Slice("l4", nvidia.L4, 1))
	w.onOwnNodes(quickStart).succeeds().claims(1, map[string]int{"l4": 1})
	// The class has an extendedResourceName, so the L4 would also satisfy nvidia.com/gpu.
	if c := w.onOwnNodes(largeModel + "--gpu-memory=80Gi").succeeds("nvidia.com/gpu: 1"); c.admits(l4) || !c.admits(unlabeled) {
		t.Errorf("want only the node with the device plugin:\n%s", c.stdout.String())
	}
	w.addNode("plugin-l4", "nvidia.com/gpu", 1, "nvidia.com/gpu.memory=23034,kubernetes.io/hostname=plugin-l4")
	w.addForTest(nvidia.Slice("plugin-l4", nvidia.L4, 1))
	w.onOwnNodes(quickStart).succeeds("nvidia.com/gpu: 1", "node plugin-l4 "+offeredTwice).admitted()
	w.onOwnNodes(quickStart+"--dra").succeeds().lacks(offeredTwice).claims(1, map[string]int{"l4": 1})
}

func TestAModelChangesItsMechanismOnlyOnRequest(t *testing.T) {
	w := newDRAWorld(t)
	w.addNode("plugin", "nvidia.com/gpu", 2, "nvidia.com/gpu.memory=81559")
	w.onOwnNodes(qwenNow).succeeds("created")
	w.addDRANode(nvidia.Slice("l4", nvidia.L4, 4))
	w.onOwnNodes(qwenNow).succeeds("unchanged")
	w.onOwnNodes(qwenNow + "--overwrite").succeeds("unchanged")
	w.onOwnNodes(qwenNow+"--overwrite --gpus=4").fails("gets its GPUs through the device plugin", "add --dra and --overwrite")
	w.must(gangwaytesting.Equal(0, len(w.templates())))

	w.onOwnNodes(qwenNow+"--overwrite --dra").succeeds("resourceclaimtemplate/qwen3-8b-gpus-", "configured")
	w.addNode("plugin-l4", "nvidia.com/gpu", 2, "nvidia.com/gpu.memory=23034")
	w.onOwnNodes(qwenNow + "--overwrite").succeeds("unchanged")
	w.onOwnNodes(qwenNow + "--overwrite --dra=false").succeeds("configured").lacks("Claim:")
}

func TestAnExtendedResourceOnDRANodes(t *testing.T) {
	const command = qwenNow + "--gpu-memory=80Gi "
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 1))
	w.onOwnNodes(command+"--dra=false").succeeds("Volcano 1.14 cannot schedule such Pods", "add --dra", "created").lacks("autoscaler")
	w.onOwnNodes(command).succeeds("Volcano 1.14 cannot schedule such Pods", "unchanged")
	w.onOwnNodes(command + "--dry-run --scheduler=default-scheduler").succeeds("as it does from 1.36").lacks("Volcano")
}

func TestDRAChoosesASchedulerThatAllocatesClaims(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("a", nvidia.H100, 1))
	w.addDRANode(nvidia.Slice("b", nvidia.H100, 1))
	const twoNodes, withDefault = quickStart + "--nodes=2 ", "schedulerName: default-scheduler"
	w.onOwnNodes(quickStart).succeeds(withDefault, volcanoDRA).lacks("note:")
	w.configureVolcano(false)
	w.onOwnNodes(twoNodes).succeeds(withDefault, "note: the 2 Pods are scheduled individually", volcanoDRA)
	w.onOwnNodes(twoNodes+"--scheduler=volcano").succeeds("schedulerName: volcano", "note: Volcano does not allocate resource claims")
	w.configureVolcano(true)
	w.onOwnNodes(twoNodes).succeeds("schedulerName: volcano").lacks("individually", volcanoDRA)
}

// Volcano 1.15 allocates claims by default, and nothing in the cluster tells it apart from 1.14.
func TestDRAKeepsVolcanoUnlessItCertainlyIgnoresClaims(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	w.setVolcanoPredicates("{}")
	w.onOwnNodes(qwenNow + "--scheduler=volcano").succeeds("created")
	w.onOwnNodes(qwenNow).succeeds("unchanged")
	w.configureVolcano(false)
	w.onOwnNodes(qwenNow).fails("--overwrite")
}

func TestDRAWritesTheTemplateBeforeTheModel(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	c := w.onOwnNodes(qwenNow).succeeds("Claim:    NVIDIA-H100", "resourceclaimtemplate/qwen3-8b-gpus-", "ms/qwen3-8b created").lacks("resourceClaims", "note:")
	requests := c.requests.String()
	lastPost := func(resource string) int {
		return strings.LastIndex(requests, "/"+w.namespace+"/"+resource+"\n")
	}
	if lastPost("resourceclaimtemplates") > lastPost("modelservings") {
		t.Errorf("the model was created first:\n%s", requests)
	}
	first := w.templates()
	w.onOwnNodes(qwenNow).succeeds("unchanged").lacks("resourceclaimtemplate/")
	w.onOwnNodes(qwenNow + "--gpus=2").fails("--overwrite")
	w.must(gangwaytesting.Equal(first, w.templates()))

	// The same command restores a template that someone has deleted.
	w.must(server.Client.DeleteAllOf(t.Context(), &resourcev1.ResourceClaimTemplate{}, client.InNamespace(w.namespace)))
	w.onOwnNodes(qwenNow).succeeds("resourceclaimtemplate/"+first[0]+" created", "unchanged")

	w.onOwnNodes(qwenNow+"--gpus=2 --overwrite").succeeds("resourceClaims", "configured").lacks("does not exist", "insufficient")
	both := w.templates()
	if len(both) != 2 || usesTemplate(w.model(), first[0]) {
		t.Errorf("want a second template beside the one that old Pods need, got %v", both)
	}
}

func TestDRADoesNotReuseAnEditedTemplate(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	template, _ := w.onOwnNodes(quickStart).succeeds().printed()
	template.Spec.Spec.Devices.Requests[0].Exactly.Count = 2
	w.must(server.Client.Create(t.Context(), template))
	w.onOwnNodes(qwenNow).fails("claims different GPUs", "delete resourceclaimtemplate "+template.Name)
	w.wantNoModel()
	w.must(server.Client.Delete(t.Context(), template))
	w.onOwnNodes(qwenNow).succeeds("resourceclaimtemplate/" + template.Name + " created")
}

func TestDRANamesTheDevicesThatAModelWaitsFor(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 1))
	claim := nvidia.Allocated(w.namespace, "notebook", "h100", []string{"gpu-0"})
	allocated := claim.Status
	w.addForTest(claim)
	claim.Status = allocated
	w.must(server.Client.Status().Update(t.Context(), claim))
	w.onOwnNodes(quickStart).succeeds("it needs 1 Pod with 1 deviceclass/gpu.nvidia.com")
}

func TestDRALeavesNoTemplateAfterAFailure(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	// Jane may not write the Secret, which serve creates after the template.
	w.allowJane(`{apiGroups: ["*"], resources: [modelservings, gateways, services, resourceclaimtemplates], verbs: ["*"]}, {apiGroups: [""], resources: [secrets], verbs: [get]}`,
		"nodes", "resourceslices", "deviceclasses")
	t.Setenv("HF_TOKEN", token)
	c := w.onOwnNodes(qwenNow + "--as=jane --store-token")
	c.fails(`cannot create resource "secrets"`)
	if !strings.Contains(c.requests.String(), "DELETE /apis/resource.k8s.io") {
		t.Errorf("no template was deleted:\n%s", c.requests.String())
	}
	w.must(gangwaytesting.Equal(0, len(w.templates())))
	w.wantNoModel()
}

// allowJane grants rules in the namespace, and lets her read some kinds of the cluster.
func (w *world) allowJane(rules string, clusterResources ...string) {
	w.Helper()
	const binding = `{apiVersion: rbac.authorization.k8s.io/v1, kind: %[1]sBinding, metadata: {name: %[2]s},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %[1]s, name: %[2]s}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}]}`
	const role = `{apiVersion: rbac.authorization.k8s.io/v1, kind: %s, metadata: {name: %s}, rules: [%s]}`
	clusterRule := fmt.Sprintf(`{apiGroups: ["*"], resources: [%s], verbs: [get, list]}`, strings.Join(clusterResources, ", "))
	for _, text := range []string{
		fmt.Sprintf(role, "ClusterRole", w.namespace, clusterRule), fmt.Sprintf(binding, "ClusterRole", w.namespace),
		fmt.Sprintf(role, "Role", w.namespace, rules), fmt.Sprintf(binding, "Role", w.namespace),
	} {
		obj := &unstructured.Unstructured{}
		w.must(yaml.Unmarshal([]byte(text), obj))
		obj.SetNamespace(w.namespace)
		w.addForTest(obj)
	}
	server.AwaitPermission(w.T, "jane", w.namespace, "services")
	server.AwaitPermission(w.T, "jane", "", "nodes")
}

func TestDRAForUsersWithFewPermissions(t *testing.T) {
	const models = `{apiGroups: ["*"], resources: [modelservings, gateways, services], verbs: ["*"]}`
	setUp := func(t *testing.T, clusterResources ...string) *world {
		w := newDRAWorld(t)
		w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
		w.allowJane(models, clusterResources...)
		return w
	}
	h100 := map[string]int{"h100": 8}
	t.Run("no slices", func(t *testing.T) {
		w := setUp(t, "nodes")
		w.onOwnNodes(quickStart+"--as=jane").fails("permission to list ResourceSlices", "add --dra")
		w.onOwnNodes(quickStart+"--as=jane --gpu-memory=80Gi --dra").succeeds("note: you do not have permission to list ResourceSlices").claims(1, h100)
		w.onOwnNodes(quickStart+"--as=jane --gpu-memory=80Gi").succeeds("note: you do not have permission to list ResourceSlices", "add --dra").admitted()
		w.serve(qwen, "--as=jane", "--dry-run").succeeds().lacks("ResourceSlices").admitted()
	})
	t.Run("no classes and no templates", func(t *testing.T) {
		w := setUp(t, "nodes", "resourceslices")
		w.onOwnNodes(quickStart+"--as=jane").succeeds().lacks("permission").claims(1, h100)
		w.onOwnNodes(qwenNow+"--as=jane").fails("nothing was changed", `cannot create resource "resourceclaimtemplates"`, "ask an administrator")
		w.wantNoModel()
	})
}

func TestQuotaOnTheDeviceClass(t *testing.T) {
	const key = "gpu.nvidia.com.deviceclass.resource.k8s.io/devices"
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 8))
	w.setQuota("{"+key+": 1}", "{"+key+": 0}")
	w.onOwnNodes(qwenNow+"--gpus=2").fails(key, "ask for a higher quota", "--gpus")
	w.must(gangwaytesting.Equal(0, len(w.templates())))
	w.onOwnNodes(qwenNow).succeeds("created")
}

func TestDRAInAFullCluster(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(nvidia.Slice("h100", nvidia.H100, 1))
	manifest := w.onOwnNodes(quickStart).succeeds().lacks("must wait").stdout.String()
	claim := nvidia.Allocated(w.namespace, "training", "h100", []string{"gpu-0"})
	status := claim.Status
	w.addForTest(claim)
	claim.Status = status
	w.must(server.Client.Status().Update(t.Context(), claim))
	w.must(gangwaytesting.Equal(manifest, w.onOwnNodes(quickStart).succeeds("the model must wait for GPUs", "training").stdout.String()))
}
