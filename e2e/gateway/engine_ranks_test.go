package gateway

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Each layout starts once, and its checks end with the one that destroys it.

const (
	// oneAPIServer saves the CPU time of one for each rank.
	oneAPIServer = "--api-server-count=1"
	expertsModel = "/models/experts"
)

func TestVLLMWithRanksBehindOnePort(t *testing.T) {
	gangwaytesting.Variant(t)
	r := newRanked(t, vllmEngine(), 2, 0, realengine.RandomModel, "--data-parallel-size=2", oneAPIServer)
	r.deploy(t)
	t.Run("chats stay on their ranks", r.keepsChatsOnTheirRanks)
	t.Run("a frozen rank is avoided", r.avoidsAFrozenRank)
	t.Run("a killed rank cuts no answer in silence", r.failsAllAnswersOfAKilledRank)
}

func TestVLLMWithRanksInEachPod(t *testing.T) {
	gangwaytesting.Variant(t)
	r := newRanked(t, vllmEngine(), 4, 1, expertsModel, "--data-parallel-size=4", "--data-parallel-hybrid-lb", "--enable-expert-parallel", oneAPIServer)
	r.deploy(t)
	t.Run("parallel experts answer as transformers does", r.answersAsTransformers)
	t.Run("chats stay on their ranks", r.keepsChatsOnTheirRanks)
	t.Run("a frozen rank has its role replica replaced", r.replacesAFrozenRank)
}

func TestVLLMWithAPortForEachRank(t *testing.T) {
	gangwaytesting.Variant(t)
	r := newRanked(t, vllmEngine(), 2, 0, expertsModel, "--data-parallel-size=2", "--data-parallel-multi-port-external-lb", "--max-num-seqs=2")
	r.portsOfAPod, r.hasFewSlots = 2, true
	r.deploy(t)
	t.Run("answers equal those of transformers", r.answersAsTransformers)
	t.Run("chats stay on their ranks", r.keepsChatsOnTheirRanks)
	t.Run("each rank has its slots", r.queuesForEachRank)
	t.Run("the autoscaler counts them", r.growsWithItsLoad)
}

func TestSGLangWithRanks(t *testing.T) {
	r := newRanked(t, sglangEngine(), 2, 0, realengine.RandomModel, "--dp-size=2", "--max-running-requests=2")
	r.hasFewSlots = true
	r.deploy(t)
	t.Run("chats stay on their ranks", r.keepsChatsOnTheirRanks)
	t.Run("under load", func(t *testing.T) {
		gangwaytesting.Variant(t)
		t.Run("each rank has its slots", r.queuesForEachRank)
		t.Run("a frozen rank is avoided", r.avoidsAFrozenRank)
		t.Run("a killed rank has its Pod replaced", r.replacesAKilledRank)
	})
}

func TestVLLMPrefillAndDecodeWithRanks(t *testing.T) {
	gangwaytesting.Variant(t)
	r, p := deployRolesWithRanks(t, vllmEngine(), workloadv1alpha1.ProtocolVLLM, "--data-parallel-size=2", oneAPIServer)
	t.Run("chats stay on their ranks of prefill", r.keepsChatsOnTheirRanks)
	p.plain = p.prefill
	t.Run("answers equal those of one server", r.answersAsOneServer(p))
}

func TestSGLangPrefillAndDecodeWithRanks(t *testing.T) {
	gangwaytesting.Variant(t)
	r, p := deployRolesWithRanks(t, sglangEngine(), workloadv1alpha1.ProtocolSGLang, "--dp-size=2")
	t.Run("chats stay on their ranks of prefill", r.keepsChatsOnTheirRanks)
	p.plain = r.engine().startOneServer(t)
	t.Run("answers equal those of one server", r.answersAsOneServer(p))
	t.Run("the checks tell a frozen rank from its sibling in both roles", func(t *testing.T) {
		r.checkForHangs(t)
		for _, pod := range []*corev1.Pod{p.prefill, p.decode} {
			r.signalLastRankOf(t, pod, syscall.SIGSTOP)
			r.model.waitTopShows(t, pod.Name+" 2 1 0 0")
		}
	})
}

// newRanked returns a model with one role replica, to whose flags only the plugin adds.
func newRanked(t *testing.T, e *realEngine, ranks int, workers int32, modelPath string, flags ...string) *ranked {
	e.require(t)
	r, pod := &ranked{ranks: ranks}, template(corev1.Container{
		Name: e.Name, Image: e.Image, Args: append([]string{modelPath, "--served-model-name=llm"}, flags...), Env: []corev1.EnvVar{slowSteps},
	})
	if modelPath == expertsModel {
		r.modelDir = writeModel(t, e, "experts")
		pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "model", MountPath: modelPath}}
		pod.Spec.Volumes = []corev1.Volume{{Name: "model", HostPath: &corev1.HostPathVolumeSource{Path: r.modelDir}}}
	}
	r.model = newModel(t, engine{role: workloadv1alpha1.Role{Name: "server", Replicas: new(int32(1)), EntryTemplate: pod, WorkerReplicas: workers}})
	r.model.Spec.Replicas, r.model.Spec.Plugins = new(int32(1)), []workloadv1alpha1.PluginSpec{{Name: e.Name}}
	r.fleet = r.model.fleet()
	return r
}

func (r *ranked) deploy(t *testing.T) {
	t.Helper()
	if r.model.role().WorkerReplicas == 0 {
		r.fleet.deploy(t)
		return
	}
	create(t, r.gateway, r.copy())
	r.waitEntryAndWorker(t, nil)
}

func deployRolesWithRanks(t *testing.T, e *realEngine, protocol workloadv1alpha1.PrefillDecodeProtocol, flags ...string) (*ranked, *onePair) {
	r := newRanked(t, e, 2, 0, realengine.RandomModel, flags...)
	prefill, decode := *r.model.role(), *r.model.role().DeepCopy()
	prefill.Name, decode.Name = prefillRole, decodeRole
	r.model.Spec.Template.Roles = []workloadv1alpha1.Role{prefill, decode}
	r.model.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: protocol}
	r.fleet = r.model.fleet()
	d := &disaggregated{r.fleet, r.model}
	d.deploy(t)
	return r, d.onePair(t)
}

// answersAsOneServer has clients that name a rank, which would make SGLang hang if it reached the engines.
func (r *ranked) answersAsOneServer(p *onePair) func(*testing.T) {
	return func(t *testing.T) {
		computed := r.engine().computedByDecode(p.disaggregated, t)
		for i := range 6 {
			request := chatRequest(words(fmt.Sprint("one server ", i), promptWords)).with(members{"stream": i%2 == 0})
			got := answerOf(r.ask(t, chatPath, request.with(members{"routed_dp_rank": 1}), "1"))
			want, err := p.plainAnswer(t.Context(), chatPath, request)
			if err != nil || want.Texts[0] == "" || got.Texts[0] != want.Texts[0] {
				t.Errorf("got %+v, want %+v: %v", got, want, err)
			}
		}
		if now := r.engine().computedByDecode(p.disaggregated, t); now != computed || now > 0 && r.engine().Engine == realengine.SGLang {
			t.Errorf("decode has computed %d prompts itself, %d of them before", now, computed)
		}
		p.wantNoCrash(t)
	}
}

func (r *ranked) answersAsTransformers(t *testing.T) {
	known, err := os.ReadFile(filepath.Join(r.modelDir, "answer.json"))
	if err != nil {
		t.Fatal(err)
	}
	prompt, want := gjson.GetBytes(known, "prompt").Str, gjson.GetBytes(known, "answer").Str
	for range r.ranks {
		response := r.send(t, nil, http.MethodPost, completionsPath, completionRequest(prompt).String())
		if got := answerOf(response).Texts[0]; got != want || len(strings.Fields(want)) != 6 {
			t.Errorf("got %q, want %q: %s", got, want, response.Body)
		}
	}
}
