package gateway

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/names"
)

// ranked is a fleet with one role replica of data-parallel ranks, or with one for prefill and one for decode.
type ranked struct {
	*fleet
	model *model
	// ranks are those of a role replica. portsOfAPod is 0 for one.
	ranks, portsOfAPod int
	// modelDir is empty unless the test has written the model.
	modelDir string
	// hasFewSlots says that all ranks together cannot run 8 chats at once.
	hasFewSlots bool
}

// readings returns what the engines say of each rank, by role and number.
func (r *ranked) readings(t *testing.T) map[string]loadmetrics.Reading {
	t.Helper()
	signal, all := loadmetrics.VLLM, map[string]loadmetrics.Reading{}
	if r.engine().Engine == realengine.SGLang {
		signal = loadmetrics.SGLang
	}
	for _, pod := range r.pods(t) {
		for i := range int32(max(1, r.portsOfAPod)) {
			address := urlOf("http", pod.Status.PodIP, pod.Spec.Containers[0].Ports[0].ContainerPort+i)
			response, err := modelserver.Request(t.Context(), clientFor(pod.Status.PodIP), http.MethodGet, address+signal.Path, "")
			if err != nil {
				t.Fatal(err)
			}
			for rank, part := range signal.ByRank(response.Body) {
				all[fmt.Sprint(pod.Labels[names.LabelRole], " ", rank)] = signal.Read(part)
			}
		}
	}
	return all
}

// waitAllRanksWork waits until each rank has had output since before an event.
func (r *ranked) waitAllRanksWork(t *testing.T, event func()) {
	t.Helper()
	before := r.readings(t)
	event()
	gangwaytesting.Eventually(t, "each rank gets work", func(context.Context) error {
		now := r.readings(t)
		for rank, reading := range now {
			if reading.Output <= before[rank].Output {
				return fmt.Errorf("%s has had none: %+v", rank, now)
			}
		}
		return gangwaytesting.Equal(r.ranks*len(r.model.Spec.Template.Roles), len(now))
	})
}

// waitPickedFrom waits until each data plane picks among this number of ranks, and has met the others.
func (r *ranked) waitPickedFrom(t *testing.T, ranks int) {
	t.Helper()
	backend := fmt.Sprintf("Service/%s/%s/%d", r.GetNamespace(), names.Service("llm"), r.pods(t)[0].Spec.Containers[0].Ports[0].ContainerPort)
	gangwaytesting.Eventually(t, fmt.Sprint("the data planes pick from ", ranks, " ranks"), func(ctx context.Context) error {
		planes, err := dataPlanes(ctx, r.GetNamespace())
		for _, address := range planes {
			url := urlOf("http", address, ir.AdminPort) + adminapi.BacklogsPath + "?backend=" + backend
			response, err := modelserver.Request(ctx, clientFor(address), http.MethodGet, url, "")
			if err != nil || len(gjson.GetBytes(response.Body, "#.rank").Array()) != ranks {
				return errors.Join(err, fmt.Errorf("%s has %s", address, response.Body))
			}
		}
		peers, peersErr := sumOfDataPlanes(ctx, r.GetNamespace(), "gangway_proxy_peers ")
		return errors.Join(err, peersErr, gangwaytesting.Equal(len(planes)*(len(planes)-1), int(peers)))
	})
}

// open sends a request with a rank, unless that is empty. It has no time limit.
func (r *ranked) open(ctx context.Context, c http.Client, path string, body members, rank string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, r.address()+path, strings.NewReader(body.String()))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if rank != "" {
		request.Header.Set(balancing.RankHeader, rank)
	}
	c.Timeout = 0
	return c.Do(request)
}

// brokenOff ends the body of an answer whose connection has broken, which every client reports as an error.
const brokenOff = "\n(the connection has broken)"

// ask returns as much of an answer as comes. Any goroutine can call it.
func (r *ranked) ask(t *testing.T, path string, body members, rank string) modelserver.Response {
	ctx, cancel := context.WithTimeout(t.Context(), gangwaytesting.WaitLimit)
	defer cancel()
	response, err := r.open(ctx, *httpClient(r.gateway.DeepCopy(), nil), path, body, rank)
	if err != nil {
		return modelserver.Response{Body: []byte(err.Error())}
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil && ctx.Err() == nil {
		text = append(text, brokenOff...)
	}
	return modelserver.Response{Code: response.StatusCode, Body: text}
}

// chat runs 8 chats of 4 turns. It returns how many tokens of earlier turns came from a cache, and how many could.
func (r *ranked) chat(t *testing.T) (hits, possible int64) {
	block := int64(blockTokens)
	if r.engine().Engine == realengine.SGLang {
		block = 1
	}
	var mu sync.Mutex
	var chats sync.WaitGroup
	name := time.Now().UnixNano()
	for chat := range 8 {
		chats.Go(func() {
			var turns []string
			var earlier int64
			for turn := range 4 {
				turns = append(turns, words(fmt.Sprint(name, " ", chat, " ", turn), promptWords))
				response := r.ask(t, chatPath, chatRequest(turns...), "")
				got := answerOf(response)
				if got.Code != http.StatusOK || got.PromptTokens == 0 {
					t.Errorf("turn %d of chat %d: %d %s", turn, chat, response.Code, response.Body)
					return
				}
				mu.Lock()
				hits, possible = hits+min(got.CachedTokens, earlier), possible+earlier
				mu.Unlock()
				turns, earlier = append(turns, " ok"), got.PromptTokens/block*block
			}
		})
		if r.hasFewSlots { // A chat leaves a rank whose slots are taken.
			chats.Wait()
		}
	}
	chats.Wait()
	return hits, possible
}

func (r *ranked) keepsChatsOnTheirRanks(t *testing.T) {
	r.waitPickedFrom(t, r.ranks)
	r.waitAllRanksWork(t, func() {
		hits, possible := r.chat(t)
		t.Logf("%d of %d possible tokens came from a cache", hits, possible)
		if possible == 0 || 100*hits < 95*possible {
			t.Error("that is less than 95%")
		}
	})
	r.waitPickedFrom(t, r.ranks) // The engine has not seemed to ignore the rank.
}

// setPolicy sets some fields of the model's BackendLBPolicy. They end with the test.
func (r *ranked) setPolicy(t *testing.T, spec gangwayv1alpha1.BackendLBPolicySpec) {
	target := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.Group(workloadv1alpha1.GroupVersion.Group), Kind: workloadv1alpha1.ModelServingKind, Name: "llm"}
	spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}}
	policy := &gangwayv1alpha1.BackendLBPolicy{Namespace: r.GetNamespace(), Name: "llm", Spec: spec}
	create(t, policy)
	t.Cleanup(func() {
		if err := client.IgnoreNotFound(k8s.Delete(context.Background(), policy)); err != nil {
			t.Error(err)
		}
	})
}

func (r *ranked) checkForHangs(t *testing.T) {
	r.setPolicy(t, gangwayv1alpha1.BackendLBPolicySpec{HealthCheck: &gangwayv1alpha1.BackendHealthCheck{Generate: true, Interval: "2s", Timeout: "5s"}})
	r.waitChecked(t, &r.pods(t)[0], "working")
}

func (r *ranked) replaceAfterAMoment(t *testing.T) {
	kubectl(t, "patch", "--namespace="+r.GetNamespace(), "backendlbpolicies.gangway.dev/llm", "--type=merge", `--patch={"spec": {"healthCheck": {"replaceAfter": "10s"}}}`)
}

// signalLastRank returns the Pod of that rank.
func (r *ranked) signalLastRank(t *testing.T, signal syscall.Signal) *corev1.Pod {
	t.Helper()
	pods := r.pods(t)
	pod := &pods[len(pods)-1]
	r.signalLastRankOf(t, pod, signal)
	return pod
}

func (r *ranked) signalLastRankOf(t *testing.T, pod *corev1.Pod, signal syscall.Signal) {
	t.Helper()
	if err := processOf(t, pod, fmt.Sprint(r.engine().scheduler, "_DP", r.ranks-1)).Signal(signal); err != nil {
		t.Fatal(err)
	}
}

// flood keeps endless streams open until the test ends. It returns the number of those that have had a token.
// All go through one data plane, since several may overfill a server until their shares have settled.
func (r *ranked) flood(t *testing.T, streams int, rank string) *atomic.Int32 {
	planes, err := dataPlanes(t.Context(), r.GetNamespace())
	if err != nil {
		t.Fatal(err)
	}
	var clients sync.WaitGroup
	var begun atomic.Int32
	t.Cleanup(clients.Wait)
	for i := range streams {
		clients.Go(func() {
			request := completionRequest(fmt.Sprint("flood ", i)).with(members{"stream": true, "max_tokens": endless})
			response, err := r.open(t.Context(), *clientFor(planes[0]), completionsPath, request, rank)
			if err != nil {
				return // It has waited until the end.
			}
			defer response.Body.Close()
			events := bufio.NewReader(response.Body)
			if line, _ := events.ReadString('\n'); strings.Contains(line, "choices") {
				begun.Add(1)
			}
			_, _ = io.Copy(io.Discard, events)
		})
	}
	return &begun
}

// loadEachRank keeps a stream open on the first and on the last rank of a port with two.
func (r *ranked) loadEachRank(t *testing.T) {
	first, last := r.flood(t, 1, "0"), r.flood(t, 1, "1")
	gangwaytesting.Eventually(t, "the streams begin", func(context.Context) error { return gangwaytesting.Equal(2, int(first.Load()+last.Load())) })
}

// avoidsAFrozenRank is for an engine whose other rank goes on, and keeps the health and the counters of the port alive.
func (r *ranked) avoidsAFrozenRank(t *testing.T) {
	r.checkForHangs(t)
	r.loadEachRank(t)
	pod := r.signalLastRank(t, syscall.SIGSTOP)
	r.waitChecked(t, pod, "silent")
	r.waitPickedFrom(t, r.ranks-1)
	for i := range 8 {
		if err := r.client(t).stream(t.Context(), words(fmt.Sprint("frozen ", i), promptWords), 1, func(string) {}); err != nil {
			t.Errorf("request %d: %v", i, err)
		}
	}
	r.signalLastRank(t, syscall.SIGCONT)
	r.waitPickedFrom(t, r.ranks)
}

// replacesAFrozenRank is for a mixture of experts, in which all ranks wait for that one.
func (r *ranked) replacesAFrozenRank(t *testing.T) {
	r.checkForHangs(t)
	r.loadEachRank(t)
	before := r.pods(t)
	r.signalLastRank(t, syscall.SIGSTOP)
	for _, pod := range before {
		r.waitChecked(t, &pod, "silent")
	}
	r.replaceAfterAMoment(t)
	for _, pod := range before {
		waitReplacedFor(t, &pod, workloadv1alpha1.EventRoleRecreating, "the engine of Pod")
	}
}

// replacesAKilledRank is for SGLang, which does not exit.
func (r *ranked) replacesAKilledRank(t *testing.T) {
	r.checkForHangs(t)
	r.replaceAfterAMoment(t)
	cut := make(chan modelserver.Response, 1)
	go func() {
		cut <- r.ask(t, chatPath, chatRequest("cut").with(members{"stream": true, "max_tokens": endless}), "1")
	}()
	r.waitRunning(t, "server 1", 1)
	pod := r.signalLastRank(t, syscall.SIGKILL)
	waitReplacedFor(t, pod, workloadv1alpha1.EventRoleRecreating, pod.Name)
	wantFailed(t, "the stream", <-cut)
}

func (r *ranked) waitRunning(t *testing.T, rank string, atLeast int) {
	t.Helper()
	gangwaytesting.Eventually(t, "the requests of "+rank, func(context.Context) error {
		return gangwaytesting.Equal(atLeast, min(atLeast, r.readings(t)[rank].Running))
	})
}

func wantFailed(t *testing.T, name string, r modelserver.Response) {
	t.Helper()
	text := string(r.Body)
	end := text[max(0, len(text)-300):]
	t.Logf("%s ends with %d %q", name, r.Code, end)
	// The SDKs raise an error for an event that has one at its top level.
	hasErrorEvent := slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool {
		data, isData := strings.CutPrefix(line, "data:")
		return isData && gjson.Get(data, "error").IsObject()
	})
	if r.Code < http.StatusInternalServerError && !hasErrorEvent && !strings.HasSuffix(end, brokenOff) {
		t.Errorf("the client of %s sees no error", name)
	}
}

// failsAllAnswersOfAKilledRank has an answer of each API open on the rank that survives.
func (r *ranked) failsAllAnswersOfAKilledRank(t *testing.T) {
	chat := chatRequest("cut").with(members{"max_tokens": endless})
	requests := map[string]members{chatPath: chat, "/v1/messages": chat, "/v1/responses": {"model": "llm", "input": "cut", "max_output_tokens": endless}}
	gangwaytesting.Eventually(t, "earlier requests end", func(context.Context) error { return gangwaytesting.Equal(0, r.readings(t)["server 0"].Running) })
	var clients sync.WaitGroup
	defer clients.Wait()
	for path, request := range requests {
		for _, stream := range []bool{false, true} {
			clients.Go(func() {
				wantFailed(t, fmt.Sprint(path, ", stream ", stream), r.ask(t, path, request.with(members{"stream": stream}), "0"))
			})
		}
	}
	r.waitRunning(t, "server 0", 2*len(requests))
	r.signalLastRank(t, syscall.SIGKILL)
}

// queuesForEachRank is for ranks that run two sequences each.
func (r *ranked) queuesForEachRank(t *testing.T) {
	r.setPolicy(t, gangwayv1alpha1.BackendLBPolicySpec{Queue: &gangwayv1alpha1.BackendQueue{Timeout: "10m"}})
	m := &sizedModel{guarded: &guarded{model: r.model}}
	m.awaitSlots(t, fmt.Sprint(2*r.ranks/max(1, r.portsOfAPod), " requests"))
	gangwaytesting.Eventually(t, "the data planes have the queue", func(ctx context.Context) error {
		slots, err := sumOfDataPlanes(ctx, r.GetNamespace(), "gangway_proxy_queue_slots{")
		return errors.Join(err, gangwaytesting.Equal(2*2*r.ranks, int(slots)))
	})
	const beyondTheSlots = 2
	begun := r.flood(t, 2*r.ranks+beyondTheSlots, "")
	gangwaytesting.Eventually(t, "each slot has a stream, and the others wait in the queue", func(ctx context.Context) error {
		waiting, err := sumOfDataPlanes(ctx, r.GetNamespace(), "gangway_proxy_model_waiting_requests")
		running := 0
		for _, reading := range r.readings(t) {
			running += reading.Running
		}
		return errors.Join(err, gangwaytesting.Equal([3]int{2 * r.ranks, 2 * r.ranks, beyondTheSlots}, [3]int{int(begun.Load()), running, int(waiting)}))
	})
	for rank, reading := range r.readings(t) {
		if reading.Running != 2 || reading.Waiting != 0 {
			t.Errorf("%s has %+v", rank, reading)
		}
	}
}

// growsWithItsLoad has work for two replicas of two ranks with two slots each.
func (r *ranked) growsWithItsLoad(t *testing.T) {
	waitNoReportedRequests(t, r.GetNamespace()) // A new autoscaler takes them at their word.
	create(t, &gangwayv1alpha1.ModelAutoscaler{
		Namespace: r.GetNamespace(), Name: "llm",
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{MaxReplicas: 4, ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{
			APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: workloadv1alpha1.ModelServingKind, Name: "llm",
		}},
	})
	m := &sizedModel{guarded: &guarded{model: r.model}}
	m.awaitTarget(t, "^3, three quarters of the 4 slots of a replica")
	r.flood(t, 5, "")
	m.awaitField(t, "modelserving/llm", "{.spec.replicas}", "^[2-9]")
	if got := kubectl(t, "get", "--namespace="+r.GetNamespace(), "modelserving/llm", "--output=jsonpath={.spec.replicas}"); strings.TrimSpace(got) != "2" {
		t.Errorf("%s replicas for 5 requests", got)
	}
}
