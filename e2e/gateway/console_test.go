package gateway

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/explain"
)

// keysWithBudget guards the Gateway of a test, and prices its model llm.
const keysWithBudget = `
apiVersion: v1
kind: Secret
metadata: {name: api-keys}
stringData: {alice: sha256 099295a3784e1bd368dc348843a7398c1931b6b8ec2504c73e91ed2040bdc46c user=<b>ada} # the key sk-alice
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: ` + gatewayName + `}]
  apiKeys: {secret: api-keys}
  prices: [{model: llm, input: "1000", output: "2000"}]
  budget: {per: Month, cost: "50"}
  userBudget: {per: Month, cost: "50"}
`

// newEcho returns a model of one Pod, which answers with the words of the question.
func newEcho(t *testing.T, streamTime time.Duration) *model {
	m := newModel(t, withWorker(streamTime))
	m.Spec.Replicas, m.Spec.GatewayRef.DrainSeconds = new(int32(1)), new(int32(0))
	m.role().WorkerReplicas, m.role().WorkerTemplate = 0, nil
	return m
}

// simulated returns a model of one Pod that runs no program.
func simulated(namespace, name string, change func(*workloadv1alpha1.PodTemplateSpec)) *workloadv1alpha1.ModelServing {
	return gangwaytesting.MakeModelServing(name).Namespace(namespace).UID("").Role(gangwaytesting.MakeRole("server").Entry(change).Obj()).Obj()
}

func withBehavior(behavior string) func(*workloadv1alpha1.PodTemplateSpec) {
	return func(p *workloadv1alpha1.PodTemplateSpec) {
		p.Metadata = &workloadv1alpha1.PodMetadata{Annotations: map[string]string{cluster.BehaviorAnnotation: behavior}}
	}
}

// awaitKeys waits until all data planes ask for a key, and serve the model with it.
func (m *model) awaitKeys(t *testing.T) {
	t.Helper()
	g := &guarded{model: m, api: openai.NewClient(option.WithBaseURL(m.Status.Address+"/v1"), option.WithHTTPClient(httpClient(m.gateway, nil)), option.WithMaxRetries(0))}
	g.awaitStatus(t, "stranger", http.StatusUnauthorized)
	g.awaitStatus(t, "alice", http.StatusOK)
}

func TestConsole(t *testing.T) {
	t.Parallel()
	m := newEcho(t, 0)
	ns := m.Namespace
	create(t, simulated(ns, "typo", withBehavior(cluster.BehaviorImagePullFailure)))
	m.deploy(t)
	applyIn(t, ns, keysWithBudget)
	p := openConsole(t, "--namespace="+ns)

	p.await(t, "h1", "^1 of 2 models needs attention$")
	p.await(t, ".models tbody", "^typo .* Image pull failed .* You can correct the image or the pull secret llm .* Ready 1/1")
	p.follow(t, "/models/"+ns+"/ms/typo")
	p.awaitWordsOfWhy(t, ".why", ns, "ms/typo", allWords)

	m.awaitKeys(t)
	p.follow(t, "/chat")
	p.ask(t, "hello")
	p.await(t, lastAnswer, `^This model requires an API key \(status 401\)`)
	p.do(t, "fill", "#key", "sk-wrong")
	p.ask(t, "hello")
	p.await(t, lastAnswer, `^The API key was rejected \(status 401\): \w+`)
	p.do(t, "fill", "#key", "sk-alice")
	p.ask(t, "say "+markup)
	p.await(t, lastAnswer, "^say "+regexp.QuoteMeta(markup)+` first token after .* tokens in.* out`)
	p.audit(t, "chat")
	if kept := p.do(t, "evaluate", "JSON.stringify([location.href, localStorage, sessionStorage, document.documentElement.outerHTML])"); strings.Contains(kept, "sk-alice") {
		t.Errorf("the key has left its field: %s", kept)
	}
	p.awaitTrue(t, `!location.href.includes("token") && document.cookie === ""`)

	p.follow(t, "/usage")
	p.await(t, ".budgets", `^alice \d+% [\d.]+ of 50 this month`)
	p.await(t, ".gaps", "does not use Valkey.*gateway.store.enabled=true")
	p.await(t, "[data-key=Models] tbody", "^"+ns+"/llm [1-9]")
	p.audit(t, "usage")
	p.do(t, "click", "[data-key=Clients] a")
	p.await(t, "[data-key=Users] tbody", "^<b>ada [1-9]")
	p.await(t, ".budgets", `^<b>ada \d+% [\d.]+ of 50 this month`)
	p.audit(t, "users")
	p.do(t, "fill", "#filter", "nobody")
	p.await(t, "main", "^Users of alice .* No user matches")
	p.follow(t, "/chat")
	p.await(t, lastAnswer, "^say ")

	for name, change := range map[string]func(*http.Request){
		"no token":         func(r *http.Request) { r.URL.RawQuery = "" },
		"a foreign Host":   func(r *http.Request) { r.Host = "evil.example:" + r.URL.Port() },
		"a foreign Origin": func(r *http.Request) { r.Header.Set("Origin", "http://evil.example") },
	} {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, p.url.String(), http.NoBody)
		change(request)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if isRefused := response.StatusCode == http.StatusUnauthorized || response.StatusCode == http.StatusForbidden; !isRefused || bytes.Contains(body, []byte(ns)) {
			t.Errorf("with %s: status %d: %s", name, response.StatusCode, body)
		}
	}
}

func TestConsoleSaysWhatWhySays(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	closed := newEcho(t, 0)
	ns := closed.Namespace
	closed.Name = "closed"
	crashing := vllmService(t, ns, "crashing", nil)
	crashing.Object.(*aiinfrav1alpha1.VLLMService).Spec.Env = []corev1.EnvVar{{Name: modelserver.EnvStartDelay, Value: markup}}
	tooLarge := simulated(ns, "too-large", func(p *workloadv1alpha1.PodTemplateSpec) {
		p.Spec.Containers[0].Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("64")}
	})
	create(t, closed.gateway, closed.ModelServing, crashing.Object, tooLarge)
	applyIn(t, ns, `{apiVersion: gangway.dev/v1alpha1, kind: TokenPolicy, metadata: {name: keys},
spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: closed}], apiKeys: {secret: missing}}}`)
	newSleeper(t, closed.gateway, modelServing(t, ns, "asleep", nil))
	create(t, &corev1.Event{
		Namespace: ns, Name: "markup", Type: corev1.EventTypeWarning, Reason: "Markup", Message: markup,
		InvolvedObject: corev1.ObjectReference{Kind: "ModelServing", Namespace: ns, Name: "too-large"}, LastTimestamp: metav1.NewTime(time.Now().Add(time.Hour)),
	})
	p := openConsole(t, "--namespace="+ns)

	p.await(t, ".models .phase", "^Closed by policy Crash looping Not scheduled Scaled to zero$")
	p.await(t, rowOf(ns, "ms/asleep"), "the model is scaled to zero: it received no requests for 1s")
	problems := []string{"ms/closed", "vllm/crashing", "ms/too-large"}
	for _, model := range problems {
		p.awaitWordsOfWhy(t, rowOf(ns, model), ns, model, func(a explain.Answer) []string {
			i := slices.IndexFunc(a.Findings, func(f explain.Finding) bool { return f.Advice != "" })
			if i < 0 {
				return []string{"a way out"}
			}
			return []string{a.Findings[i].Why[0], a.Findings[i].Advice}
		})
	}
	p.audit(t, "problems")
	for _, model := range append(problems, "ms/asleep") {
		p.follow(t, "/models/"+ns+"/"+model)
		p.awaitWordsOfWhy(t, ".why", ns, model, allWords)
		switch model {
		case "vllm/crashing":
			p.await(t, ".why", regexp.QuoteMeta(markup)) // It is from the log.
			p.audit(t, "crashing")
		case "ms/too-large":
			p.await(t, ".events", regexp.QuoteMeta(markup))
		}
		p.follow(t, "/")
	}

	p.follow(t, "/models/"+ns+"/ms/too-large")
	p.await(t, "h1", "^too-large$")
	remove(t, tooLarge)
	p.await(t, "h1", "^There is no model ms/too-large$")
	p.do(t, "goto", "http://"+p.url.Host+"/models/"+ns+"/ms/"+url.PathEscape(markup))
	p.await(t, "h1", regexp.QuoteMeta(markup))
}

func TestConsoleLeavesTheUserInPeace(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	ns := namespace(t, nil)
	p := openConsole(t, "--namespace="+ns)
	p.await(t, "main", "^No models yet .* kubectl gangway serve ")
	p.audit(t, "empty")

	last := simulated(ns, "last", func(*workloadv1alpha1.PodTemplateSpec) {})
	create(t, last)
	for i := range 12 {
		idle := simulated(ns, fmt.Sprint("idle-", i), func(*workloadv1alpha1.PodTemplateSpec) {})
		idle.Spec.Replicas = new(int32(0))
		create(t, idle)
	}
	p.await(t, ".counts", "^1 ready 12 scaled to zero$")
	p.await(t, ".gaps", "only Gangway's own Gateway measures it")
	link := fmt.Sprintf("document.querySelector('%s a')", rowOf(ns, "ms/last"))
	p.do(t, "evaluate", fmt.Sprintf("%[1]s.focus(); getSelection().selectAllChildren(%[1]s); scrollTo(0, 60)", link))
	// Its row moves from the top of the table to the end.
	edit(t, last, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(0)) })
	p.await(t, ".models tbody:last-child", "^last .* Stopped")
	p.awaitTrue(t, "document.activeElement === "+link+" && getSelection().toString() === 'last' && scrollY > 0")

	p.do(t, "fill", "#filter", "IDLE-1")
	p.await(t, ".models tbody a", "^idle-1 idle-10 idle-11$")
	p.do(t, "reload")
	p.await(t, ".models tbody a", "^idle-1 idle-10 idle-11$")

	second := &consolePage{Tab: p.browser.NewTab()}
	second.do(t, "goto", "http://"+p.url.Host+"/chat/"+ns+"/ms/last")
	second.await(t, ".state", "it is not attached to a Gateway; add a gatewayRef")
	second.do(t, "click", "summary")
	second.do(t, "fill", "[name=system]", "Be brief.")
	edit(t, last, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(1)) })
	second.await(t, ".partner .phase", "^Ready$")
	second.awaitTrue(t, "document.querySelector('details').open && document.activeElement.value === 'Be brief.'")

	if err := p.stop(); err != nil {
		t.Fatal(err)
	}
	second.await(t, ".alerts", `^Last updated at \d\d:\d\d:\d\d\. The console is not responding`)
}

func TestConsoleShowsARollout(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newEcho(t, time.Second)
	prefill, decode := m.role().DeepCopy(), m.role().DeepCopy()
	prefill.Name, decode.Name = prefillRole, decodeRole
	m.Spec.Replicas, m.Spec.GatewayRef.Role, m.Spec.Template.Roles = new(int32(3)), decodeRole, []workloadv1alpha1.Role{*prefill, *decode}
	create(t, m.gateway, m.ModelServing)
	p := openConsole(t, "--namespace="+m.Namespace)
	p.follow(t, "/models/"+m.Namespace+"/ms/llm")
	p.await(t, ".group", `^(llm-\d Available prefill decode llm-\w+ ?){3}$`)
	p.do(t, "evaluate", "window.isFirstLoad = true")

	// The partition lets the test see each step, however slow the machine is.
	for updated, want := range []string{"Outdated Outdated Available", "Outdated Available Available", "Available Available Available"} {
		kubectl(t, "patch", "--namespace="+m.Namespace, "ms/llm", "--type=json", fmt.Sprintf(`--patch=[
			{"op": "add", "path": "/spec/rolloutStrategy", "value": {"rollingUpdateConfiguration": {"partition": %d}}},
			{"op": "add", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/image", "value": %[2]q},
			{"op": "add", "path": "/spec/template/roles/1/entryTemplate/spec/containers/0/image", "value": %[2]q}]`, 2-updated, "registry.example.com/vllm-openai:v2"))
		p.await(t, ".group .word", "^"+want+"$")
		if updated == 0 {
			p.await(t, ".legend", "^2 ready 4 ready, earlier revision$")
			p.await(t, ".commands", "kubectl gangway undo ms/llm -n "+m.Namespace+" .* --context=gangway-local")
			p.audit(t, "rollout")
		}
	}
	p.await(t, ".legend", "^6 ready$")
	p.awaitTrue(t, "window.isFirstLoad")
}

func TestConsoleShowsAFlood(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newEcho(t, time.Second)
	m.deploy(t)
	applyIn(t, m.Namespace, `
{apiVersion: gangway.dev/v1alpha1, kind: BackendLBPolicy, metadata: {name: llm}, spec: {
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: llm}], queue: {requestsPerServer: 2}}}`)
	applyIn(t, m.Namespace, `
{apiVersion: gangway.dev/v1alpha1, kind: ModelAutoscaler, metadata: {name: llm}, spec: {
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: llm}, maxReplicas: 2, targetRequests: 2}}`)
	p := openConsole(t, "--namespace="+m.Namespace)
	p.follow(t, "/models/"+m.Namespace+"/ms/llm")
	p.await(t, "[data-key=Requests] .values", "^0 open 0 waiting$")
	p.await(t, ".autoscaler .values", "^1 serving 1 desired$")

	streams := m.startStreams(t)
	p.await(t, "[data-key=Requests] .values", `^1\d open [1-9]\d* waiting$`)
	p.await(t, "[data-key='Time to first token'] .values", `^[\d.]+m?s mean [\d.]+m?s P95$`)
	p.await(t, ".autoscaler .values", "^2 serving 2 desired$")
	p.await(t, ".servers li", `^llm-0-serve-0-0 [1-9] llm-1-serve-0-0 [1-9]$`)
	for _, curve := range []string{"[data-key=Requests] g + g", "[data-key='Time to first token'] g", ".autoscaler g + g"} {
		p.awaitTrue(t, fmt.Sprintf("document.querySelector(%q).querySelector('.line').getBBox().height > 0", curve))
	}
	p.audit(t, "flood")
	p.follow(t, "/")
	p.await(t, rowOf(m.Namespace, "ms/llm"), `Ready 2/2 – 1\d \d+ waiting [1-9]`)
	p.audit(t, "models")
	streams.wantAllComplete(t)
}

func TestVLLMWeightsInTheConsole(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ns := newWeightsNamespace(t, "32Mi")
	ns.hub.Push(hubModel, filesOf("first", 24))
	defer ns.hub.StallDownloads()()
	create(t, ns.gateway, ns.newModel(t, "ModelServing", fakeEngineImage, 1).Object)
	p := openConsole(t, "--namespace="+ns.name)
	p.await(t, rowOf(ns.name, "ms/modelserving"), `Downloading .* \d+% of 25\.2 MB.* Next Gangway waits for the download to finish$`)
	p.follow(t, "/models/"+ns.name+"/ms/modelserving")
	p.awaitWordsOfWhy(t, ".why", ns.name, "ms/modelserving", func(a explain.Answer) []string { return []string{a.Findings[0].State} })
	p.await(t, ".weights header", `^Weights [1-9]\d%$`)
	p.await(t, "#log-pod option:checked", "weights")
	p.await(t, ".lines", `\S`)
	p.audit(t, "download")
}
