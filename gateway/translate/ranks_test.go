package translate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// newLayout returns a ModelServing with the plugin vllm. Its roles have one worker, and four ranks of 10 slots.
func newLayout(t *testing.T, flags string, roles ...string) *rollout {
	r := newRollout(t, workloadv1alpha1.ModelServingKind)
	r.editLayout(flags, roles...)
	return r
}

func (r *rollout) editLayout(flags string, roles ...string) {
	r.edits++
	ms := r.ModelServings[0].DeepCopy()
	ms.Generation, ms.Spec.Plugins, ms.Spec.Template.Roles = r.edits, []workloadv1alpha1.PluginSpec{{Name: "vllm"}}, nil
	for _, name := range roles {
		role := workloadv1alpha1.Role{Name: name, WorkerReplicas: 1}
		r.parse(fmt.Sprintf("{containers: [{name: vllm, image: vllm/vllm-openai, args: [org/m, --max-num-seqs=10, -dp=4, %s]}]}", flags), &role.EntryTemplate.Spec)
		ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, role)
	}
	if len(roles) > 1 {
		ms.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	}
	r.ModelServings = []*workloadv1alpha1.ModelServing{ms}
	r.writeService()
}

// startReplica adds an entry Pod that serves, and its worker, at the next two addresses.
func (r *rollout) startReplica(group int, role string) {
	ms := r.observe()
	for index := range 2 {
		pod := children.Pod(ms, revision.TemplateOf(engineplugin.Expand(ms)), ms.Status.UpdateRevision, children.PodID{Group: group, Role: role, Index: index})
		if index == 0 {
			pod.Labels[names.LabelServing] = map[bool]string{false: names.EntryValue, true: prefilldecode.Serving}[role == "prefill"]
		}
		r.run(pod)
	}
}

func (r *rollout) change(index int, edit func(*corev1.Pod)) {
	r.Pods = slices.Clone(r.Pods)
	r.Pods[index] = r.Pods[index].DeepCopy()
	edit(r.Pods[index])
}

// expectSettings compares a part of the settings of both backends. Addresses lose their beginning, "10.0.0.".
func (r *rollout) expectSettings(when, want string, describe func(*balancing.Settings) []string) {
	r.t.Helper()
	for _, b := range r.translate().Backends {
		var got string
		if b.Balancing != nil {
			got = strings.ReplaceAll(strings.Join(describe(b.Balancing), ", "), "10.0.0.", "")
		}
		if got != want {
			r.t.Errorf("%s, %s has\n%s, want\n%s", when, b.Name, got, want)
		}
	}
}

// describeRanks gives the first and the last rank of each port, and its entry Pod.
func describeRanks(s *balancing.Settings) (ports []string) {
	if s.Ranks == nil {
		return nil
	}
	for _, address := range slices.Sorted(maps.Keys(s.Ranks.Ports)) {
		p := s.Ranks.Ports[address]
		ports = append(ports, fmt.Sprintf("%s %s %d-%d %s", address, p.Engine, p.First, p.First+p.Count-1, p.Replica))
	}
	return ports
}

func TestPortsAndRanksOfEachLayout(t *testing.T) {
	const entry = " llm-0-server-0-0"
	for flags, want := range map[string]struct{ servers, ranks string }{
		"":     {"10.0.0.1:8000", "1:8000 vLLM 0-3" + entry},
		"-dph": {"10.0.0.1:8000 10.0.0.2:8000", "1:8000 vLLM 0-1" + entry + ", 2:8000 vLLM 2-3" + entry},
		"-dpm, --port=9000": {
			"10.0.0.1:9000 10.0.0.1:9001 10.0.0.2:9000 10.0.0.2:9001",
			"1:9000 vLLM 0-0" + entry + ", 1:9001 vLLM 1-1" + entry + ", 2:9000 vLLM 2-2" + entry + ", 2:9001 vLLM 3-3" + entry,
		},
		"-dp=1, -tp=2":      {"10.0.0.1:8000", ""},
		"--config, /c.yaml": {"10.0.0.1:8000", ""},
	} {
		r := newLayout(t, flags, "server")
		r.startReplica(0, "server")
		r.expectServers("with "+flags, want.servers)
		r.expectSettings("with "+flags, want.ranks, describeRanks)
	}
}

func TestBothKindsHaveRanksWithoutAPlugin(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.edit("first", 8000, "--data-parallel-size=2")
		second := r.start().Name
		r.edit("first", 8000, "-dp=2", "-dpl=2", "-dpm")
		third := r.start().Name
		r.expectServers("in a rollout", "10.0.0.1:8000 10.0.0.2:8000 10.0.0.3:8000 10.0.0.3:8001")
		r.expectSettings("in a rollout", fmt.Sprintf("2:8000 vLLM 0-1 %s, 3:8000 vLLM 0-0 %s, 3:8001 vLLM 1-1 %[2]s", second, third), describeRanks)
	})
}

func TestWorkersGetRequestsOnlyWhileTheirReplicaDoes(t *testing.T) {
	r := newLayout(t, "-dph", "server")
	r.startReplica(0, "server")
	r.startReplica(1, "server")
	whole := r.Pods
	for when, edit := range map[string]func(*corev1.Pod){
		"while the entry loads": func(p *corev1.Pod) { p.Status.Conditions = nil },
		"during a drain": func(p *corev1.Pod) {
			delete(p.Labels, names.LabelServing)
			p.Annotations = map[string]string{names.AnnotationServedUntil: "now"}
			ms := r.ModelServings[0].DeepCopy()
			ms.Status.Removals = []workloadv1alpha1.RemovalStatus{{Group: "llm-1"}}
			r.ModelServings = []*workloadv1alpha1.ModelServing{ms}
		},
	} {
		r.Pods = whole
		r.change(2, edit)
		r.expectServers(when, "10.0.0.1:8000 10.0.0.2:8000")
		if ports := r.translate().Backends[0].Balancing.Ranks.Ports; len(ports) != 4 {
			t.Errorf("%s, the ranks are at %v, want those of all Pods", when, ports)
		}
	}

	r.Pods = whole[:2]
	r.change(1, func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} })
	for _, e := range r.translate().Endpoints {
		if got := fmt.Sprint(e.Addresses); got != "[{10.0.0.1 8000 false} {10.0.0.2 8000 true}]" {
			t.Errorf("when the only worker terminates, %s has %s", e.Backend, got)
		}
	}
	r.change(1, func(p *corev1.Pod) { p.Status.Conditions = nil })
	r.expectServers("when the only worker is not Ready", "10.0.0.1:8000")
}

func TestARolloutToAnotherLayoutPortAndName(t *testing.T) {
	r := newLayout(t, "-dph, --served-model-name=old", "server")
	r.Policies = []metav1.Object{r.policy(`queue: {}`)}
	r.startReplica(0, "server")
	r.editLayout("-dpm, --port=9000, --served-model-name=new", "server")
	r.startReplica(1, "server")
	r.expectServers("with both", "10.0.0.1:8000 10.0.0.2:8000 10.0.0.3:9000 10.0.0.3:9001 10.0.0.4:9000 10.0.0.4:9001")
	r.expectNames("with both", "[new] [] refuses [10.0.0.3:9000 10.0.0.3:9001 10.0.0.4:9000 10.0.0.4:9001]", "[old] [] refuses [10.0.0.1:8000 10.0.0.2:8000]")
	r.expectSettings("with both", "1:8000 20, 2:8000 20, 3:9000 10, 3:9001 10, 4:9000 10, 4:9001 10", func(s *balancing.Settings) (sizes []string) {
		for _, address := range slices.Sorted(maps.Keys(s.Sizing.Flags)) {
			sizes = append(sizes, fmt.Sprint(address, " ", s.Sizing.Flags[address].Slots))
		}
		return sizes
	})
}

func (r *rollout) policy(spec string) *gangwayv1alpha1.BackendLBPolicy {
	p := &gangwayv1alpha1.BackendLBPolicy{Namespace: "demo", Name: "llm"}
	r.parse("{targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: llm}], "+spec+"}", &p.Spec)
	return p
}

func describeServers(servers []balancing.Server) (all []string) {
	for _, s := range servers {
		all = append(all, strings.Join(strings.Fields(s.Address+" "+s.Role+" "+s.Group), " "))
	}
	return all
}

func TestAWorkerThatFailsItsProbeStaysChecked(t *testing.T) {
	r := newLayout(t, "-dph", "server")
	r.Policies = []metav1.Object{r.policy(`healthCheck: {generate: true}`)}
	r.startReplica(0, "server")
	checked := func(s *balancing.Settings) []string { return describeServers(s.Checked.Servers) }
	r.change(1, func(p *corev1.Pod) { p.Status.Conditions = nil })
	r.expectSettings("while it loads", "1:8000", checked)
	r.change(1, func(p *corev1.Pod) {
		lost := &gangwaytesting.PodWrapper{Pod: *p}
		failProbe(lost.Ready(checkedAt.Add(-time.Hour)))
		*p = lost.Pod
	})
	r.expectSettings("when it has served", "1:8000, 2:8000", checked)
}

func TestAllPortsOfPrefillAndDecodeArePartners(t *testing.T) {
	r := newLayout(t, engine.VLLMHybridFlag, "prefill", "decode")
	r.startReplica(0, "prefill")
	r.startReplica(0, "decode")
	r.expectServers("as endpoints", "10.0.0.3:8000 10.0.0.4:8000")
	r.expectSettings("as a pair", "1:8000 prefill llm-0, 2:8000 prefill llm-0, 3:8000 decode llm-0, 4:8000 decode llm-0",
		func(s *balancing.Settings) []string { return describeServers(s.PrefillDecode.Servers) })
	r.expectSettings("as a pair", "1:8000 vLLM 0-1 llm-0-prefill-0-0, 2:8000 vLLM 2-3 llm-0-prefill-0-0, "+
		"3:8000 vLLM 0-1 llm-0-decode-0-0, 4:8000 vLLM 2-3 llm-0-decode-0-0", describeRanks)
}

func TestPodsThatDisagreeOnTheLayoutAreOneServer(t *testing.T) {
	r := newLayout(t, "-dpl=2, -dpr=0", "server")
	r.startReplica(0, "server")
	r.change(1, func(p *corev1.Pod) { p.Spec.Containers[0].Args = []string{"--headless"} })
	r.expectServers("with a headless worker", "10.0.0.1:8000")
	r.expectSettings("with a headless worker", "", describeRanks)
}
