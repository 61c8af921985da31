package gateway

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

var turnsSeed = flag.Uint64("turns-seed", 1, "the `seed` of the requests for models that take turns on GPUs")

func TestIdleModelsGiveWay(t *testing.T) {
	t.Parallel()
	p := newPool(t, 2)
	recent := p.add(t, "recent", kubernetesVLLM)
	recentPods := recent.waitAwake(t)
	idle := p.add(t, "idle", volcanoGang)
	idlePods := idle.waitAwake(t)

	// A new model that finds no room, and that nobody asks, takes the GPUs of no other.
	third := p.add(t, "third", volcanoPod)
	third.waitAsleep(t)
	if err := recent.ask(t.Context(), 2*yieldTime); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Consistently(t, 3*yieldTime, "idle models stay awake while nobody needs their GPUs", func(context.Context) error {
		return errors.Join(gangwaytesting.Equal(idlePods, idle.podUIDs(t)), gangwaytesting.Equal(recentPods, recent.podUIDs(t)))
	})

	third.wantAnswer(t)
	idle.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	idle.wantWhy(t, "it yielded its GPUs to another model")
	if err := gangwaytesting.Equal(recentPods, recent.podUIDs(t)); err != nil {
		t.Errorf("only the model that was idle for the longest time must give way: %v", err)
	}

	idle.wantAnswer(t)
	recent.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	p.wantPromisesKept(t)
}

// The GPUs go to the model for which they were freed, and the others follow in the order in which they were asked.
func TestModelsGetTheirTurnsInOrder(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 1)
	first := p.add(t, "first", volcanoPod)
	first.waitAwake(t)
	second, third := p.add(t, "second", volcanoGang), p.add(t, "third", kubernetesVLLM)
	second.waitAsleep(t)
	third.waitAsleep(t)

	begin := time.Now()
	var clients sync.WaitGroup
	defer clients.Wait()
	ask := func(m *pooledModel) { clients.Go(func() { _ = m.ask(t.Context(), yieldTime) }) } // The pool keeps the error.
	stop := first.keepBusy(t)
	for _, m := range []*pooledModel{third, second} {
		ask(m)
		m.waitSleepsFor(t, workloadv1alpha1.ReasonWaitingForTurn)
	}
	stop()
	first.waitSleepsFor(t, workloadv1alpha1.ReasonGaveWay)
	ask(first)
	clients.Wait()

	if err := gangwaytesting.Equal([]string{"third", "second", "first"}, modelsOf(p.history.since(begin, scheduled))); err != nil {
		t.Errorf("the order of the turns: %v", err)
	}
	p.wantPromisesKept(t)
}

// keepBusy has a stream open all the time, until stop is called.
func (m *pooledModel) keepBusy(t *testing.T) (stop func()) {
	t.Helper()
	busy, cancel := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	// With two lengths, the clients rarely pause at the same moment.
	for _, length := range []time.Duration{2 * yieldTime, 3 * yieldTime} {
		clients.Go(func() {
			for busy.Err() == nil && m.ask(t.Context(), length) == nil { // The pool keeps the error.
			}
		})
	}
	t.Cleanup(clients.Wait)
	m.wantAnswer(t)
	return func() {
		cancel()
		clients.Wait()
	}
}

func TestABusyModelKeepsItsGPUs(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 1)
	busy := p.add(t, "llama", volcanoGang)
	pods := busy.waitAwake(t)
	waiting := p.addWith(t, "qwen", kubernetesVLLM, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 60}") // The last request waits for a whole swap.
	waiting.waitAsleep(t)
	stop := busy.keepBusy(t)

	var refusal modelserver.Response
	done := make(chan error, 1)
	go func() {
		var err error
		refusal, err = modelserver.Request(t.Context(), waiting.client, http.MethodPost, hostURL(p.host())+chatPath, chatBody("qwen", "hello"))
		done <- err
	}()
	waiting.waitSleepsFor(t, workloadv1alpha1.ReasonWaitingForTurn)
	waiting.wantWhy(t, "in use by a busy model: "+busy.object)
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	t.Logf("%d %s", refusal.Code, refusal.Body)
	reason := gjson.GetBytes(refusal.Body, "error")
	if refusal.Code != http.StatusServiceUnavailable || reason.Get("code").Str != "gpus_busy" || !strings.Contains(reason.Get("message").Str, "in use by a busy model") {
		t.Error("want a 503 that says that a busy model keeps the GPUs")
	}
	if err := gangwaytesting.Equal(pods, busy.podUIDs(t)); err != nil {
		t.Errorf("the busy model has lost Pods: %v", err)
	}
	waiting.waitSleepsFor(t, workloadv1alpha1.ReasonIdle)
	waiting.wantWhy(t, "was still waiting for GPUs", "in use by a busy model: "+busy.object)

	stop()
	gangwaytesting.Consistently(t, 5*yieldTime, "no model gives way for a request that has ended", func(context.Context) error {
		return gangwaytesting.Equal(pods, busy.podUIDs(t))
	})
	waiting.wantAnswer(t)
	busy.wantWhy(t, "it yielded its GPUs to another model")
	p.wantPromisesKept(t)
}

// The estimate does not count affinity between Pods, so it finds room where the scheduler finds none.
func TestOnlyOneModelGivesWayToAReplicaThatIsNotScheduled(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 2)
	first := p.add(t, "first", kubernetesVLLM)
	first.waitAwake(t)
	second := p.add(t, "second", volcanoGang)
	second.waitAwake(t)
	besideNobody := volcanoPod
	besideNobody.manifest += `
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: absent}}}]`
	stuck := p.addWith(t, "stuck", besideNobody, "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 20}")
	stuck.waitAsleep(t)

	begin := time.Now()
	if err := stuck.ask(t.Context(), 0); err == nil || !strings.Contains(err.Error(), "model_unschedulable") {
		t.Errorf("got %v, want model_unschedulable", err)
	}
	stuck.waitAsleep(t)
	if stopped := modelsOf(p.history.since(begin, stopping)); len(stopped) != 1 {
		t.Errorf("the models %q have given way, want one", stopped)
	}
	first.wantAnswer(t)
	second.wantAnswer(t)
}

// fiveModels returns a pool with GPUs for two of them. The first two are awake.
func fiveModels(t *testing.T) (*pool, []*pooledModel) {
	t.Helper()
	p := newPool(t, 2)
	single := p.add(t, "single", volcanoPod)
	single.waitAwake(t)
	gang := p.add(t, "gang-a", volcanoGang)
	gang.waitAwake(t)
	models := []*pooledModel{single, gang, p.add(t, "gang-b", volcanoGang), p.add(t, "two-pods", kubernetesPods), p.add(t, "service", kubernetesVLLM)}
	for _, m := range models[2:] {
		m.waitAsleep(t)
	}
	return p, models
}

// askAtRandom has three clients, so that often more models are asked than fit. Each client asks each model in each round, in an
// order of its own, and most answers last longer than yieldSeconds. The rounds go on until the event has returned.
func askAtRandom(t *testing.T, models []*pooledModel, event func()) {
	t.Helper()
	t.Logf("-turns-seed=%d", *turnsSeed)
	running, finish := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	defer clients.Wait()
	defer finish()
	for i := range uint64(3) {
		random := rand.New(rand.NewPCG(*turnsSeed, i))
		clients.Go(func() {
			for isLast := false; !isLast; {
				isLast = running.Err() != nil
				for _, next := range random.Perm(len(models)) {
					if models[next].ask(t.Context(), time.Duration(random.Float64()*3*float64(yieldTime))) != nil {
						return // The pool keeps the error.
					}
				}
			}
		})
	}
	event()
}

// waitNextSleep returns when a Pod stops, and so in the middle of a turn.
func (p *pool) waitNextSleep(t *testing.T) {
	t.Helper()
	begin := time.Now()
	gangwaytesting.Eventually(t, "a model gives way", func(context.Context) error {
		return gangwaytesting.Equal(true, len(p.history.since(begin, stopping)) > 0)
	})
}

func TestFiveModelsTakeTurnsOnGPUsForTwo(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	t.Run("at random", func(t *testing.T) {
		t.Parallel()
		p, models := fiveModels(t)
		askAtRandom(t, models, func() { p.waitNextSleep(t) })
		p.wantPromisesKept(t)
	})
	t.Run("while one is always busy", func(t *testing.T) {
		t.Parallel()
		p, models := fiveModels(t)
		busy := models[0]
		pods, stop := busy.podUIDs(t), busy.keepBusy(t)
		askAtRandom(t, models, func() {})
		if err := gangwaytesting.Equal(pods, busy.podUIDs(t)); err != nil {
			t.Errorf("the busy model has lost Pods: %v", err)
		}
		stop()
		p.wantPromisesKept(t)
	})
	t.Run("while one rolls out", func(t *testing.T) {
		t.Parallel()
		p, models := fiveModels(t)
		rolled := models[1]
		ms := rolled.Object.(*workloadv1alpha1.ModelServing)
		// A rollout stops Pods that have requests, so it needs the drain that the pool's manifests have turned off.
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.MaxDrainSeconds = new(int32(600)) })
		askAtRandom(t, models, func() {
			for _, image := range []string{"registry.example.com/vllm-openai:v2", "registry.example.com/vllm-openai:v3"} {
				rolled.wantAnswer(t) // A model that sleeps would need no rollout.
				edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
					ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = image
				})
				gangwaytesting.Eventually(t, "a Pod is Ready with "+image, func(context.Context) error {
					return gangwaytesting.Equal(true, slices.ContainsFunc(listPods(t, rolled.pods...), func(p corev1.Pod) bool {
						return isReady(p) && p.Spec.Containers[0].Image == image
					}))
				})
			}
		})
		p.wantPromisesKept(t, rolled.GetName())
	})
}

// This test kills a part of the control plane, so no other runs beside it.
func TestTurnsSurviveTheLeaderOfTheControlPlane(t *testing.T) {
	gangwaytesting.Variant(t)
	p, models := fiveModels(t)
	askAtRandom(t, models, func() {
		p.waitNextSleep(t)
		killLeader(t)
	})
	p.wantPromisesKept(t)
}

// Each kind has a model of its own with the real vLLM. It starts four times, so no other test runs beside this one.
func TestVLLMTakesTurnsOnOneGPU(t *testing.T) {
	gangwaytesting.Variant(t)
	ns := newWeightsNamespace(t, "8Mi")
	addReservedNode(t, ns.name, corev1.ResourceList{gpu: resource.MustParse("1")})
	create(t, ns.gateway)
	add := func(kind string) *downloadedModel {
		repository := "org/" + strings.ToLower(kind)
		ns.hub.Push(repository, hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), realengine.RandomModel)))
		m := ns.newModel(t, kind, realengine.VLLM.Image, 1)
		m.weights().ClaimName, m.weights().HostPath, m.client.Timeout = "", onNode, engineWaitLimit
		useReservedNodes(m.Object)
		field := map[string]string{"ModelServing": "weights: {model: %s}", "VLLMService": "modelPath: %s"}[kind]
		spec := "spec: {gatewayRef: {scaleToZero: {idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 360}}, " + fmt.Sprintf(field, repository) + "}"
		if err := yaml.UnmarshalStrict([]byte(spec), m.Object); err != nil { // That keeps the other fields.
			t.Fatal(err)
		}
		create(t, m.Object)
		return m
	}
	takeTurn := func(asked, other *downloadedModel) {
		t.Helper()
		if err := asked.chat(t.Context()); err != nil {
			t.Fatalf("ask %s: %v", asked.object, err)
		}
		engineOf(t, &listPods(t, asked.pods...)[0]) // A fake has no such process.
		if err := other.condition(t.Context(), workloadv1alpha1.ConditionAsleep, metav1.ConditionTrue, workloadv1alpha1.ReasonGaveWay); err != nil {
			t.Error(err)
		}
	}
	first := add("VLLMService")
	first.waitAnswers(t)
	second := add("ModelServing")
	second.waitAsleep(t)
	takeTurn(second, first)

	ns.hub.Fail(hubtest.Fault{Status: http.StatusServiceUnavailable}) // Unlike a closed hub, this one counts calls.
	calls := ns.hub.Calls(hubtest.Any)
	takeTurn(first, second)
	takeTurn(second, first)
	ns.wantDownloads(t, 2)
	if later := ns.hub.Calls(hubtest.Any) - calls; later != 0 {
		t.Errorf("the hub got %d calls after the downloads", later)
	}
}

// BenchmarkWakeInTurn measures the time from a request until the Pods of a sleeping gang are scheduled: where GPUs are free,
// and where another gang gives way. The second does not count the time from the deletion of the other's Pods until they are gone.
func BenchmarkWakeInTurn(b *testing.B) {
	use(gangway)
	alone := newPool(b, 1).addWith(b, "alone", volcanoGang, "{idleSeconds: 1}")
	p := newPool(b, 1)
	awake := p.add(b, "a", volcanoGang)
	awake.waitAwake(b)
	asleep := p.add(b, "b", volcanoGang)

	times := map[string][]time.Duration{}
	wake := func(m *pooledModel) (untilScheduled, stop time.Duration) {
		m.waitAsleep(b)
		// Volcano schedules once a second. The pause keeps the requests out of step with that, and outlasts yieldSeconds.
		time.Sleep(2*yieldTime + rand.N(time.Second))
		begin := time.Now()
		m.wantAnswer(b)
		last := func(stage podStage) time.Time {
			events := m.pool.history.since(begin, stage)
			return events[len(events)-1].seen
		}
		if stopped := m.pool.history.since(begin, stopping); len(stopped) > 0 {
			stop = last(gone).Sub(stopped[0].seen)
			times["before-stop"] = append(times["before-stop"], stopped[0].seen.Sub(begin))
			times["after-stop"] = append(times["after-stop"], last(scheduled).Sub(last(gone)))
		}
		return last(scheduled).Sub(begin) - stop, stop
	}
	for b.Loop() {
		free, _ := wake(alone)
		inTurn, stop := wake(asleep)
		times["free"], times["in-turn"], times["stop"] = append(times["free"], free), append(times["in-turn"], inTurn), append(times["stop"], stop)
		awake, asleep = asleep, awake
	}
	reportMedians(b, times)
}
