package sizing

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// machine is a kind of node, with the truth about its GPUs.
type machine struct {
	resource corev1.ResourceName
	units    int64
	labels   string
	// gib is what one unit gives a Pod.
	gib, capability float64
	isPart          bool
}

func discovered(product string, mib, major, minor, replicas int) string {
	return fmt.Sprintf("nvidia.com/gpu.product=%s,nvidia.com/gpu.memory=%d,nvidia.com/gpu.compute.major=%d,nvidia.com/gpu.compute.minor=%d,nvidia.com/gpu.replicas=%d",
		product, mib, major, minor, replicas)
}

func karpenter(name string, mib, count int) string {
	return fmt.Sprintf("karpenter.k8s.aws/instance-gpu-name=%s,karpenter.k8s.aws/instance-gpu-memory=%d,karpenter.k8s.aws/instance-gpu-count=%d", name, mib, count)
}

const (
	gke = "cloud.google.com/gke-accelerator="
	aks = "kubernetes.azure.com/accelerator=nvidia,node.kubernetes.io/instance-type="
)

var machines = map[string]machine{
	"V100":        {NVIDIA, 8, discovered("Tesla-V100-SXM2-32GB", 32768, 7, 0, 1), 32, 7, false},
	"T4":          {NVIDIA, 4, discovered("Tesla-T4", 15360, 7, 5, 1), 15, 7.5, false},
	"L4":          {NVIDIA, 1, discovered("NVIDIA-L4", 23034, 8, 9, 1), 22.49, 8.9, false},
	"A10":         {NVIDIA, 2, discovered("NVIDIA-A10", 23028, 8, 6, 1), 22.48, 8.6, false},
	"A100":        {NVIDIA, 8, discovered("NVIDIA-A100-SXM4-80GB", 81920, 8, 0, 1), 80, 8, false},
	"H100":        {NVIDIA, 8, discovered("NVIDIA-H100-80GB-HBM3", 81559, 9, 0, 1), 79.64, 9, false},
	"H100 sliced": {NVIDIA, 32, discovered("NVIDIA-H100-80GB-HBM3-SHARED", 81559, 9, 0, 4), 79.64, 9, true},
	"H100 MPS":    {NVIDIA, 32, discovered("NVIDIA-H100-80GB-HBM3-SHARED", 81559, 9, 0, 4) + ",nvidia.com/gpu.sharing-strategy=mps", 19.91, 9, true},
	"L4 renamed":  {"nvidia.com/gpu.shared", 4, discovered("NVIDIA-L4", 23034, 8, 9, 4), 22.49, 8.9, true},
	"MIG single":  {NVIDIA, 56, discovered("NVIDIA-A100-SXM4-80GB-MIG-1g.10gb", 9728, 8, 0, 1), 9.5, 8, true},
	"MIG mixed":   {"nvidia.com/mig-3g.40gb", 4, discovered("NVIDIA-H100-80GB-HBM3", 81559, 9, 0, 0) + ",nvidia.com/mig-3g.40gb.memory=40192", 39.25, 9, true},

	"GKE L4":   {NVIDIA, 2, gke + "nvidia-l4", 22.49, 8.9, false},
	"GKE A100": {NVIDIA, 4, gke + "nvidia-tesla-a100", 40, 8, false},
	"GKE H100": {NVIDIA, 8, gke + "nvidia-h100-80gb", 79.64, 9, false},
	"GKE MIG":  {NVIDIA, 16, gke + "nvidia-h100-80gb,cloud.google.com/gke-gpu-partition-size=3g.40gb", 39.25, 9, true},
	"GKE MPS": {
		NVIDIA, 16, gke + "nvidia-h100-80gb,cloud.google.com/gke-gpu-sharing-strategy=mps,cloud.google.com/gke-max-shared-clients-per-gpu=2", 39.82, 9, true,
	},

	"EKS A10G":         {NVIDIA, 1, karpenter("a10g", 24576, 1), 22.48, 8.6, false},
	"EKS L4 as a sum":  {NVIDIA, 4, karpenter("l4", 91553, 4), 22.49, 8.9, false},
	"EKS A100":         {NVIDIA, 8, karpenter("a100", 81920, 8), 80, 8, false},
	"EKS MIG":          {NVIDIA, 56, karpenter("a100", 81920, 8) + "," + discovered("NVIDIA-A100-SXM4-80GB-MIG-1g.10gb", 9728, 8, 0, 1), 9.5, 8, true},
	"EKS Auto Mode":    {NVIDIA, 4, "eks.amazonaws.com/instance-gpu-name=l40s,eks.amazonaws.com/instance-gpu-memory=45776", 44.98, 8.9, false},
	"AKS A100":         {NVIDIA, 2, aks + "Standard_NC48ads_A100_v4", 80, 8, false},
	"AKS half an A10":  {NVIDIA, 1, aks + "Standard_NV18ads_A10_v5", 11.24, 8.6, false},
	"MI300X":           {AMD, 8, "amd.com/gpu.vram=192G,amd.com/gpu.compute-memory-partition=spx_nps1", 192, 0, false},
	"MI300X partition": {AMD, 64, "amd.com/gpu.vram=24G,amd.com/gpu.compute-memory-partition=cpx_nps4", 24, 0, true},
}

// silent are machines whose labels do not tell the memory.
var silent = map[string]machine{
	"unlabelled":     {NVIDIA, 4, "", 15, 7.5, false},
	"AKS, divided":   {NVIDIA, 14, aks + "Standard_NC48ads_A100_v4", 9.5, 8, true},
	"GKE, a new GPU": {NVIDIA, 8, gke + "nvidia-x1", 15, 13, false},
}

func machineNamed(name string) machine {
	if m, has := machines[name]; has {
		return m
	}
	return silent[name]
}

// nodesOf takes names of machines, each followed by "; cordoned" or by "; " and the key of a taint, if it has that.
func nodesOf(t *testing.T, descriptions ...string) (nodes []corev1.Node) {
	t.Helper()
	for i, description := range descriptions {
		name, state, _ := strings.Cut(description, "; ")
		m := machineNamed(name)
		set, err := labels.ConvertSelectorToLabelsMap(m.labels)
		if err != nil || m.units == 0 {
			t.Fatalf("%q is no machine: %v", name, err)
		}
		n := corev1.Node{Status: corev1.NodeStatus{Allocatable: corev1.ResourceList{m.resource: *resource.NewQuantity(m.units, resource.DecimalSI)}}}
		n.Name, n.Labels, n.Spec.Unschedulable = name, set, state == "cordoned"
		n.Labels[corev1.LabelHostname] = fmt.Sprint("node-", i)
		if state != "" && state != "cordoned" {
			n.Spec.Taints = []corev1.Taint{{Key: state, Effect: corev1.TaintEffectNoSchedule}}
		}
		nodes = append(nodes, n)
	}
	return nodes
}

func weighing(gib, capability float64) *model.Model {
	return &model.Model{MemoryBytes: gib * GiB, Needs: model.Needs{Capability: capability, For: "sparse attention"}}
}

func admits(l Layout, terms []gpulabels.Term, node *corev1.Node) bool {
	_, offers := node.Status.Allocatable[l.Pool.Resource]
	return offers && slices.ContainsFunc(terms, func(term gpulabels.Term) bool { return term.Admits(node) })
}

func TestPlace(t *testing.T) {
	type of = []string
	for name, tt := range map[string]struct {
		nodes              []string
		gib, needs, memory float64
		replicas           int
		// want is the GPUs of a replica and the machines that are admitted, or a part of the error.
		want string
	}{
		"the smallest GPU":               {nodes: of{"H100", "L4"}, gib: 8, want: "1 on [L4]"},
		"a cordoned node":                {nodes: of{"H100", "L4; cordoned"}, gib: 8, want: "1 on [H100]"},
		"a node that is being removed":   {nodes: of{"H100", "L4; karpenter.sh/disrupted"}, gib: 8, want: "1 on [H100]"},
		"only a cordoned node":           {nodes: of{"L4; cordoned"}, gib: 8, want: "1 on [L4]"},
		"an outdated GPU":                {nodes: of{"T4", "H100"}, gib: 8, want: "1 on [H100]"},
		"only an outdated GPU":           {nodes: of{"T4", "V100"}, gib: 8, want: "1 on [T4]"},
		"all replicas on one kind":       {nodes: of{"L4", "H100"}, gib: 8, replicas: 3, want: "1 on [H100]"},
		"all replicas on two kinds":      {nodes: of{"L4", "A10", "T4"}, gib: 8, replicas: 3, want: "1 on [L4 A10]"},
		"a generation":                   {nodes: of{"A100", "GKE L4", "H100"}, gib: 8, needs: 9, want: "1 on [H100]"},
		"too few of a generation":        {nodes: of{"A100", "A100", "H100"}, gib: 700, needs: 9, want: "cannot run the kernels for sparse attention"},
		"a slice that is large enough":   {nodes: of{"H100", "MIG mixed"}, gib: 20, want: "1 on [MIG mixed]"},
		"slices are not joined":          {nodes: of{"MIG single", "MIG single"}, gib: 12, want: "cannot be combined"},
		"shares are not joined":          {nodes: of{"H100 MPS"}, gib: 20, want: "cannot be combined"},
		"time slices are not joined":     {nodes: of{"L4 renamed", "L4 renamed"}, gib: 24, want: "cannot be combined"},
		"a whole GPU before time slices": {nodes: of{"L4 renamed", "H100 sliced", "H100"}, gib: 8, want: "1 on [H100]"},
		"slices of the same product":     {nodes: of{"GKE MIG", "GKE MPS", "GKE H100"}, gib: 60, want: "1 on [GKE H100]"},
		"a label with the sum":           {nodes: of{"EKS L4 as a sum"}, gib: 30, want: "2 on [EKS L4 as a sum]"},
		"slices without labels":          {nodes: of{"AKS, divided", "AKS A100"}, gib: 8, want: "1 on [AKS A100]"},
		"no label":                       {nodes: of{"unlabelled"}, gib: 8, want: "--gpu-memory=80Gi"},
		"a taint of a team":              {nodes: of{"H100; team"}, gib: 8, want: "--tolerate=team"},
		"the larger nodes are tainted":   {nodes: of{"L4", "H100; team"}, gib: 60, want: "--tolerate=team"},
		"no GPUs":                        {gib: 8, want: "add --cpu"},
		"the user names the large GPUs":  {nodes: of{"L4", "H100", "unlabelled"}, gib: 8, memory: 80, want: "1 on [H100]"},
		"the user vouches for a node":    {nodes: of{"L4", "unlabelled"}, gib: 60, memory: 80, want: "1 on [unlabelled]"},
		"the user names a GPU with MPS":  {nodes: of{"L4", "H100 MPS"}, gib: 8, memory: 80, want: "1 on [H100 MPS]"},
		"and has a whole one too":        {nodes: of{"H100", "H100 MPS"}, gib: 8, memory: 80, want: "1 on [H100]"},
		"the large GPUs are at zero":     {nodes: of{"L4", "GKE L4", "EKS L4 as a sum", "H100 MPS"}, gib: 60, memory: 80, want: "1 on []"},
	} {
		nodes := nodesOf(t, tt.nodes...)
		l, terms, err := FitNodes(weighing(tt.gib, tt.needs), nodes, Hardware{GPUMemory: tt.memory * GiB}, Constraints{Replicas: tt.replicas})
		var admitted []string
		for i := range nodes {
			if admits(l, terms, &nodes[i]) {
				admitted = append(admitted, nodes[i].Name)
			}
		}
		if got := fmt.Sprint(l.GPUs, " on ", admitted); err == nil && got != tt.want || err != nil && !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%s: got %s and the error %v, want %s", name, got, err, tt.want)
		}
	}
}

// An autoscaler knows only the labels of its cloud, and a node that it adds has no others at first.
func TestSelectorLetsAnAutoscalerAddNodes(t *testing.T) {
	for name, later := range map[string]string{"GKE L4": "GKE H100", "EKS A10G": "EKS A100", "AKS half an A10": "AKS A100"} {
		nodes := nodesOf(t, name, later, later)
		running, added := &nodes[1], &nodes[2]
		running.Labels["nvidia.com/gpu.memory"], running.Labels["nvidia.com/gpu.replicas"] = "81559", "1"
		for count, h := range map[int]Hardware{1: {GPUMemory: 80 * GiB}, 2: {}} {
			l, terms, err := FitNodes(weighing(60, 0), nodes[:count], h, Constraints{})
			if err != nil || !admits(l, terms, added) || admits(l, terms, &nodes[0]) {
				t.Errorf("with %d nodes, %v must admit %s and not %s; the error is %v", count, terms, later, name, err)
			}
		}
	}
}

// trial is a seeded cluster, a model, and where that is placed.
type trial struct {
	*testing.T
	about    string
	nodes    []corev1.Node
	m        *model.Model
	hardware Hardware
	wish     Constraints
	layout   Layout
	terms    []gpulabels.Term
}

func TestSelectorKeepsItsPromises(t *testing.T) {
	stating := slices.Sorted(maps.Keys(machines))
	all := slices.Concat(stating, slices.Sorted(maps.Keys(silent)))
	placed := 0
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(values ...float64) float64 { return values[random.IntN(len(values))] }
		tr := trial{
			T: t, m: weighing(pick(2, 8, 17, 30, 60, 66, 130, 400), pick(0, 0, 9)),
			hardware: Hardware{GPUMemory: pick(0, 0, 0, 24, 80) * GiB}, wish: Constraints{Replicas: int(pick(1, 1, 3, 9))},
		}
		names := all
		if tr.hardware.GPUMemory > 0 { // The flag would vouch for the silent machines.
			names = stating
		}
		var descriptions []string
		for range 1 + random.IntN(7) {
			descriptions = append(descriptions, names[random.IntN(len(names))]+[]string{"", "", "", "", "; cordoned", "; team"}[random.IntN(6)])
		}
		tr.about = fmt.Sprintf("seed %d, %s for %d x %s on %q", seed, Size(tr.hardware.GPUMemory), tr.wish.Replicas, Size(tr.m.MemoryBytes), descriptions)
		tr.nodes = nodesOf(t, descriptions...)
		var err error
		tr.layout, tr.terms, err = FitNodes(tr.m, tr.nodes, tr.hardware, tr.wish)
		if err != nil {
			continue
		}
		placed++
		tr.checkAdmitted(tr.nodes)
		tr.checkLaterNodes(stating)
		tr.checkReplicas()
		tr.checkChangedMemory()
	}
	if placed < 500 {
		t.Errorf("only %d models were placed", placed)
	}
}

// holds reports whether the model starts with a layout on a machine.
func (tr trial) holds(l Layout, on machine) bool {
	l.Pool.Memory = (on.gib + 0.01) * GiB // The table is rounded down.
	return l.FitsRequest(tr.m, leastContext) && (!on.isPart || l.GPUs == 1)
}

func (tr trial) lacksKernels(on machine) bool {
	return on.capability > 0 && on.capability < NeedsOf(tr.m).Capability
}

func (tr trial) checkAdmitted(nodes []corev1.Node) {
	for i := range nodes {
		on := machineNamed(nodes[i].Name)
		if admits(tr.layout, tr.terms, &nodes[i]) && (!tr.holds(tr.layout, on) || tr.lacksKernels(on) && !tr.layout.Pool.LacksKernels && !tr.layout.Pool.IsAssumed) {
			tr.Errorf("%s: %v admits %s for %d GPUs", tr.about, tr.terms, nodes[i].Name, tr.layout.GPUs)
		}
	}
}

// checkLaterNodes adds each machine with whole GPUs that has the labels of NVIDIA or AMD, or of a cloud that the cluster is in.
func (tr trial) checkLaterNodes(names []string) {
	for _, name := range names {
		cloud, _, _ := strings.Cut(machines[name].labels, "/")
		isInUse := slices.ContainsFunc(tr.nodes, func(n corev1.Node) bool { return strings.HasPrefix(machineNamed(n.Name).labels, cloud) })
		if !machines[name].isPart && (isInUse || cloud == "nvidia.com" || cloud == "amd.com") {
			tr.checkAdmitted(nodesOf(tr.T, name))
		}
	}
}

// checkChangedMemory lets each admitted node report other amounts of memory. After a small change, the node must stay admitted if the
// model fits. After any change, it must not be admitted if the model does not fit.
func (tr trial) checkChangedMemory() {
	l := tr.layout
	for i := range tr.nodes {
		node := tr.nodes[i].DeepCopy()
		key := strings.TrimSuffix(string(l.Pool.Resource), ".shared") + ".memory"
		mib, err := strconv.Atoi(node.Labels[key])
		if err != nil || strings.HasPrefix(node.Name, "EKS") || l.Pool.IsAssumed || !admits(l, tr.terms, node) {
			continue
		}
		for _, factor := range []float64{0.5, 0.9, 0.94, 0.97, 0.995, 1.005, 1.05} {
			node.Labels[key] = strconv.Itoa(int(factor * float64(mib)))
			on := machineNamed(node.Name)
			on.gib *= factor
			isAdmitted, fits := admits(l, tr.terms, node), tr.holds(l, on)
			if isAdmitted && !fits || !isAdmitted && fits && factor > 0.95 {
				tr.Errorf("%s: with %s=%s, the model fits on %s: %t, but %v admits it: %t", tr.about, key, node.Labels[key], node.Name, fits, tr.terms, isAdmitted)
			}
		}
	}
}

// checkReplicas compares with the plainest choice: one GPU for each replica, on the open nodes of one machine.
func (tr trial) checkReplicas() {
	pods, possible := 0, map[string]int{}
	for i := range tr.nodes {
		node, on := &tr.nodes[i], machineNamed(tr.nodes[i].Name)
		if node.Spec.Unschedulable || len(node.Spec.Taints) > 0 {
			continue
		}
		if admits(tr.layout, tr.terms, node) {
			pods += int(on.units) / (tr.layout.GPUs / tr.layout.Nodes)
		}
		on.gib *= 0.99 // A label can state a little less.
		if _, states := machines[node.Name]; states && !on.isPart && !tr.lacksKernels(on) && tr.holds(Layout{Nodes: 1, GPUs: 1, Tensor: 1, Pipeline: 1}, on) {
			possible[node.Name] += int(on.units)
		}
	}
	if held := pods / tr.layout.Nodes; held < tr.layout.Replicas() {
		tr.Errorf("%s: %v has room for %d replicas, and the layout counts on %d", tr.about, tr.terms, held, tr.layout.Replicas())
	}
	for name, replicas := range possible {
		if tr.hardware.GPUMemory == 0 && replicas >= tr.wish.Replicas && tr.layout.Replicas() < tr.wish.Replicas {
			tr.Errorf("%s: %v has room for %d replicas, and %s for all", tr.about, tr.terms, tr.layout.Replicas(), name)
		}
	}
}
