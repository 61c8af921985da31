package validating_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// This file generates layouts for the property tests, and simulates which ranks their engines start. The simulation shares no
// code with admission.

const (
	tensorSize    = "--tensor-parallel-size"
	pipelineSize  = "--pipeline-parallel-size"
	dataSize      = "--data-parallel-size"
	attentionSize = "--attn-dp-size"
	nodeCount     = "--nnodes"
	nodeRank      = "--node-rank"
	localSize     = "--data-parallel-size-local"
	startRank     = "--data-parallel-start-rank"
	ownRank       = "--data-parallel-rank"
	dataAddress   = "--data-parallel-address"
	hybrid        = "--data-parallel-hybrid-lb"
	multiPort     = "--data-parallel-multi-port-external-lb"
	external      = "--data-parallel-external-lb"
	headless      = "--headless"

	groupSize, workerIndex = "$(GROUP_SIZE)", "$(WORKER_INDEX)"
)

// otherNames has the short name of each flag in each engine.
var otherNames = map[string]map[string]string{
	"vllm": {
		tensorSize: "-tp", pipelineSize: "-pp", dataSize: "-dp", nodeCount: "-n", nodeRank: "-r", localSize: "-dpl",
		startRank: "-dpr", ownRank: "-dpn", dataAddress: "-dpa", hybrid: "-dph", multiPort: "-dpm", external: "-dpe",
	},
	"sglang": {tensorSize: "--tp", pipelineSize: "--pp-size", dataSize: "--dp", nodeCount: "--nnode", nodeRank: "--node-r"},
}

// podLayout is one template. A flag that takes no value maps to "".
type podLayout struct {
	flags map[string]string
	gpus  int
}

// layout is a role with one template, or with a second one for its workers.
type layout struct {
	engine               string
	hasPlugin, hasClaims bool
	workers              int
	templates            []podLayout
	// spelling selects how the flags are written.
	spelling int
}

const spellings = 4

func (l layout) String() string {
	return fmt.Sprintf("%s, plugin %t, claims %t, spelling %d, %d workers, %v", l.engine, l.hasPlugin, l.hasClaims, l.spelling, l.workers, l.templates)
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// randomLayout adds a few mistakes to a typical layout, because fully random flags would rarely get past the first check.
func randomLayout(r *rand.Rand) layout {
	l := usualLayout(r)
	for range r.IntN(4) {
		l.makeMistake(r)
	}
	return l
}

func usualLayout(r *rand.Rand) layout {
	l := layout{engine: oneOf(r, "vllm", "vllm", "sglang"), hasPlugin: r.IntN(2) == 0, hasClaims: r.IntN(2) == 0, workers: r.IntN(4), spelling: r.IntN(spellings)}
	pods, gpus := l.workers+1, oneOf(r, 1, 2, 4)
	entry := podLayout{flags: map[string]string{tensorSize: strconv.Itoa(pods * gpus)}, gpus: gpus}
	if l.engine == "vllm" && r.IntN(3) > 0 {
		entry.flags = map[string]string{dataSize: strconv.Itoa(pods * gpus)}
		if mode := oneOf(r, "", "", hybrid, multiPort, external); mode != "" {
			entry.flags[mode] = ""
		}
	}
	statesRanks := entry.flags[dataSize] != "" && r.IntN(3) == 0
	switch {
	case statesRanks:
		entry.flags[localSize], entry.flags[dataAddress] = strconv.Itoa(gpus), "$(ENTRY_ADDRESS)"
	case !l.hasPlugin || r.IntN(2) == 0:
		entry.flags[nodeCount], entry.flags[nodeRank] = oneOf(r, groupSize, strconv.Itoa(pods)), workerIndex
	}
	l.templates = []podLayout{entry}
	if l.workers > 0 && (!l.hasPlugin || statesRanks || r.IntN(3) == 0) {
		worker := podLayout{maps.Clone(entry.flags), gpus}
		if statesRanks {
			worker.flags[startRank] = strconv.Itoa(gpus)
		}
		if !entry.hasAny(hybrid, multiPort, external) && l.engine == "vllm" {
			worker.flags[headless] = ""
		}
		l.templates = append(l.templates, worker)
	}
	return l
}

func (l *layout) makeMistake(r *rand.Rand) {
	flags := []string{tensorSize, pipelineSize, dataSize, nodeCount, nodeRank}
	if l.engine == "vllm" {
		flags = append(flags, localSize, oneOf(r, startRank, ownRank))
	}
	flag, value, gpus := oneOf(r, flags...), strconv.Itoa(oneOf(r, 1, 2, 3, 4, 8, 16)), oneOf(r, 1, 2, 4, 8)
	if strings.HasSuffix(flag, "rank") {
		value = oneOf(r, "0", "1", "2", "4", "-1", workerIndex)
	}
	kind, only := r.IntN(6), r.IntN(2*len(l.templates))
	for i := range l.templates {
		switch t := &l.templates[i]; {
		case only < len(l.templates) && only != i:
		case kind == 0:
			t.gpus = gpus
		case kind == 1:
			delete(t.flags, flag)
		default:
			t.flags[flag] = value
		}
	}
}

func (l layout) clone() layout {
	l.templates = slices.Clone(l.templates)
	for i := range l.templates {
		l.templates[i].flags = maps.Clone(l.templates[i].flags)
	}
	return l
}

func (p podLayout) hasAny(flags ...string) bool {
	return slices.ContainsFunc(flags, func(flag string) bool {
		_, has := p.flags[flag]
		return has
	})
}

func (l layout) template(p podLayout) workloadv1alpha1.PodTemplateSpec {
	c := corev1.Container{Name: l.engine, Image: "engine", Command: []string{l.engine, "serve"}, Args: []string{"m"}}
	for _, name := range slices.Sorted(maps.Keys(p.flags)) {
		value := p.flags[name]
		switch {
		case l.spelling == 1:
			name = cmp.Or(otherNames[l.engine][name], name)
		case l.spelling == 2 && l.engine == "vllm":
			name = "--" + strings.ReplaceAll(name[2:], "-", "_")
		}
		switch {
		case value == "":
			c.Args = append(c.Args, name)
		case l.spelling == 3:
			c.Args = append(c.Args, name, value)
		default:
			c.Args = append(c.Args, name+"="+value)
		}
	}
	var pod corev1.PodSpec
	if l.hasClaims {
		pod.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: new(strconv.Itoa(p.gpus))}}
		c.Resources.Claims = []corev1.ResourceClaim{{Name: "gpu"}}
	} else {
		c.Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": *resource.NewQuantity(int64(p.gpus), resource.DecimalSI)}
	}
	pod.Containers = []corev1.Container{c}
	return workloadv1alpha1.PodTemplateSpec{Spec: pod}
}

// finding is an error or a warning about ranks or GPUs.
type finding struct{ rule, text string }

var layoutRules = []string{
	"engine-gpu-count", "engine-ranks", "engine-nodes", "engine-data-parallel", "engine-rank-flags", "engine-replica-ranks",
	"engine-idle-gpus", "claim-gpu-count", "device-count", "gpu-missing",
}

func (l layout) findings() (found []finding) {
	ms, state := withModels(), controlledBy(names.GatewayController)
	role := workloadv1alpha1.Role{Name: "a", WorkerReplicas: int32(l.workers), EntryTemplate: l.template(l.templates[0])}
	if len(l.templates) > 1 {
		role.WorkerTemplate = new(l.template(l.templates[1]))
	}
	ms.Spec.GatewayRef, ms.Spec.Template = nil, workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{role}}
	if l.hasPlugin {
		ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: l.engine}}
	}
	state.ResourceClaimTemplates = map[string]*resourcev1.ResourceClaimSpec{}
	for _, p := range l.templates {
		state.ResourceClaimTemplates[strconv.Itoa(p.gpus)] = new(nvidia.ClaimSpec(dra.ClassGPU, int64(p.gpus)))
	}
	errs, warnings := validating.ModelServing(ms, state)
	for _, err := range errs {
		found = append(found, finding{err.Origin, err.Error()})
	}
	for _, w := range warnings {
		found = append(found, finding{w.Rule, w.String()})
	}
	return slices.DeleteFunc(found, func(f finding) bool { return !slices.Contains(layoutRules, f.rule) })
}

// number returns the value of a flag in one Pod.
func (l layout) number(pod int, flag string, byDefault int) int {
	value := l.templates[min(pod, len(l.templates)-1)].flags[flag]
	n, err := strconv.Atoi(strings.NewReplacer(groupSize, strconv.Itoa(l.workers+1), workerIndex, strconv.Itoa(pod)).Replace(value))
	if err != nil {
		return byDefault
	}
	return n
}

// ranksOf returns the global ranks that a Pod starts, and how many it expects in all Pods. Like the engines, it rounds down.
func (l layout) ranksOf(pod int) (ranks []int, expected int) {
	flags, nodes, node := l.templates[min(pod, len(l.templates)-1)], 1, 0
	if entry := l.templates[0]; l.hasPlugin && (!entry.hasAny(dataAddress) || entry.hasAny(hybrid, multiPort, external, startRank, ownRank)) {
		nodes, node = l.workers+1, pod
	}
	nodes, node = l.number(pod, nodeCount, nodes), l.number(pod, nodeRank, node)
	group, size := l.number(pod, tensorSize, 1)*l.number(pod, pipelineSize, 1), l.number(pod, dataSize, 1)
	local := max(1, size/nodes)
	if flags.hasAny(external, ownRank) {
		local = 1
	}
	local = l.number(pod, localSize, local)
	first, nodesInGroup := node*size/nodes, 1
	switch {
	case nodes > 1:
		nodesInGroup = nodes / max(1, size/local)
	case flags.hasAny(multiPort):
		first = node * local
	default:
		first, node = 0, 0
	}
	first = l.number(pod, ownRank, l.number(pod, startRank, first))
	if nodesInGroup == 0 || node < 0 || node >= nodes && nodes > 1 || l.engine == "sglang" && nodes > 1 && size > 1 {
		return nil, group * size
	}
	share := group / nodesInGroup
	for i := range local * share {
		ranks = append(ranks, (first+i/share)*group+node%nodesInGroup*share+i%share)
	}
	return ranks, group * size
}

// startsAllRanks reports whether the Pods start each rank once and in order, or are all complete servers.
func (l layout) startsAllRanks() bool {
	var together []int
	_, ofEntry := l.ranksOf(0)
	areSeparate, agree := true, true
	isComplete := func(ranks []int, expected int) bool {
		return len(ranks) == expected && ranks[0] == 0 && ranks[expected-1] == expected-1 && slices.IsSorted(ranks) && len(slices.Compact(ranks)) == expected
	}
	for pod := range l.workers + 1 {
		ranks, expected := l.ranksOf(pod)
		together = append(together, ranks...)
		areSeparate, agree = areSeparate && isComplete(ranks, expected), agree && expected == ofEntry
	}
	return areSeparate || agree && isComplete(together, ofEntry)
}
