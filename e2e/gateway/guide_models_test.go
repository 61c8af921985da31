package gateway

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	// shortWaits are arguments of kubectl patch. With the waits that serve chooses, each rollout takes minutes.
	shortWaits = " --type=merge -p 'spec: {minReadySeconds: 0, gatewayRef: {drainSeconds: 3}}'"
	// finishRollout shortens the rollout of the model chat, and waits for its end.
	finishRollout = "kubectl patch ms/chat" + shortWaits + "\nkubectl wait ms/chat --for=condition=Ready --timeout=3m"
)

// newGuideWithoutKeys follows only the quick start, with further flags for serve, and with short waits.
func newGuideWithoutKeys(t *testing.T, flags string) *guide {
	g := newGuide(t)
	g.open(t, "guide/quick-start.md")
	g.replace(t, "--served-name=chat\n", "--served-name=chat "+flags+" --dry-run |\n"+
		"kubectl patch --local -f - -o yaml"+shortWaits+" | kubectl apply -f -\n"+finishRollout+"\n")
	followQuickStart(t, g)
	return g
}

func followRollouts(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	const newImage, images = simulatedimages.MockEngine + "-new", "kubectl get pods -l gangway.dev/serving=true -o jsonpath='{..image}'"
	g.replace(t, "vllm/vllm-openai-cpu:v0.35.0", newImage)
	g.replace(t, "vllm/vllm-openai-cpu:v0.36.0", simulatedimages.MockEngine)
	g.replace(t, "30m", "3m") // A Pod from before finishRollout still drains for half a minute.
	g.mustRun(t, finishRollout)
	g.follow(t, "Change the image")
	g.awaitOutput(t, images, newImage)
	g.follow(t, "Roll back")

	// The page's loop over all models comes to this model first, and must neither change it nor stop at it.
	g.mustRun(t, "kubectl gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --cpu --name=another --image="+simulatedimages.MockEngine+"-patched")
	g.replace(t, "IMAGE\n", "IMAGE\n...\n")
	g.follow(t, "Upgrade the engine for multiple models")
	g.awaitOutput(t, "kubectl get ms -o jsonpath='{.items[*].spec..image}'", simulatedimages.MockEngine+"-patched "+newImage)
	g.mustRun(t, "kubectl delete ms/another")
}

// followCanary shows that the page fits between the other pages. TestModelsOfTheGuideChangeUnderLoad checks where the requests go.
func followCanary(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	g.mustRun(t, finishRollout)
	g.follow(t, "Turn the model name into an alias", "Start the canary", "Promote the canary")
	g.awaitOutput(t, "ask chat -i", "X-Gangway-Model: chat-v2")
	g.follow(t, "Roll back the canary")
	g.awaitOutput(t, "ask chat -i", "200 OK")
}

func followProduction(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	g.apply(t, codeOfPage(t, "guide/scaling.md", "yaml")[0])
	wholePage(t, g)
	g.awaitOutput(t, "kubectl get ms/chat -o jsonpath={.status.servingReplicas}", "2")
	g.awaitOutput(t, "ask chat -i", "200 OK")
}

// Clients stream from the name chat during the rollouts and the canary. The limits of TestTheGuide would refuse so many requests.
func TestModelsOfTheGuideChangeUnderLoad(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	steady := "--env=" + steadyTokens.Name + "=" + steadyTokens.Value
	g := newGuideWithoutKeys(t, steady)
	h := sharedHostOn(t, &gatewayv1.Gateway{Namespace: g.ns, Name: "llm"})
	h.host = "llm." + g.ns + ".internal"
	h.awaitNames(t, "chat")
	waitForDataPlanes(t, h.gateway)
	s := startStreams(t, newChatClient(t, h.gateway, hostURL(h.host), "chat"), streamClients, strings.Repeat("word ", maxTokens), time.Second)
	step := func(t *testing.T, heading string, wantModels ...string) {
		g.follow(t, heading)
		h.awaitOnEachPlane(t, "the models after "+heading, func(_ context.Context, plane string) error {
			got := sets.New[string]()
			for _, r := range h.chats(t.Context(), plane, "chat", "hello", 128) {
				got.Insert(r.model)
			}
			return gangwaytesting.Equal(wantModels, sets.List(got))
		})
		if failed := s.failed(); len(failed) > 0 {
			t.Fatalf("up to %q, %d requests have failed, first %s", heading, len(failed), failed[0])
		}
	}

	t.Run("rollouts", func(t *testing.T) {
		g.open(t, "guide/rolling-update.md")
		followRollouts(t, g)
	})
	t.Run("canary", func(t *testing.T) {
		g.open(t, "guide/canary.md")
		g.replace(t, "--cpu", "--cpu "+steady)
		step(t, "Turn the model name into an alias", "chat-v1")
		step(t, "Start the canary", "chat-v1", "chat-v2")
		awaitComparison(t, g)
		step(t, "Promote the canary", "chat-v2")
		step(t, "Roll back the canary", "chat-v1")
	})
	s.wantAllComplete(t)
	t.Run("move-model", func(t *testing.T) { followMove(t, g) })
}

// followMove runs without streams, because the recipe says that requests fail for a moment.
func followMove(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	g.open(t, "recipes/move-model.md")
	g.replace(t, "kubectl create namespace research\n", "")
	g.replace(t, "research", namespace(t, nil))
	wholePage(t, g)
	g.awaitOutput(t, "ask chat-v1", "model_not_found")
	g.awaitOutput(t, "ask chat -i", "200 OK")

	// The host is still open to the old namespace.
	g.mustRun(t, "kubectl gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --cpu --served-name=later")
	g.awaitOutput(t, "ask later -i", "200 OK")
}

// awaitComparison waits until top prints the table of the page, with any figures.
func awaitComparison(t *testing.T, g *guide) {
	t.Helper()
	if !gangwaytesting.AllVariants() {
		g.replace(t, "--window=30s", "--window=5s")
	}
	figure := regexp.MustCompile(` [0-9.]+(%|µs|ms|s)?`)
	form := func(table string) string {
		return strings.Join(strings.Fields(figure.ReplaceAllString(table, " N")), " ")
	}
	line, shown, _ := strings.Cut(codeUnder(t, g.page, "Compare the models")[0], "\n")
	g.await(t, strings.TrimPrefix(line, "$ ")+" -n default", shown, func(output string) bool {
		t.Log(output)
		return strings.Contains(form(output), form(strings.ReplaceAll(shown, "...", "")))
	})
}

// TestTheGuide skips all downloads, because they need vLLM's Python.
func TestVLLMImageFollowsTheGuideToWeights(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	requiresVLLM(t)
	t.Parallel()
	const image = "--image=" + fakeEngineImage
	g := newGuideWithoutKeys(t, image)
	step := func(heading, wantInPod string) {
		g.follow(t, heading)
		g.mustRun(t, finishRollout)
		g.awaitOutput(t, "kubectl get pods -l gangway.dev/serving=true -o yaml", wantInPod)
		g.awaitOutput(t, "ask chat -i", "200 OK")
	}

	g.open(t, "guide/serve.md")
	g.replace(t, "--cpu", "--cpu "+image)
	g.replace(t, "kubectl wait ms/chat --for=condition=Ready --timeout=15m", "")
	step("Set vLLM's flags", "--max-model-len=2048")

	g.open(t, "guide/cache-weights.md")
	g.replace(t, "--cpu", "--cpu --wait=false "+image)
	g.replace(t, "257 MiB", "...") // TestCommandsOfTheManual has the real size.
	step("Cache weights on the nodes", "/var/lib/models")
	step("Cache weights on a shared volume", "claimName: models")
	commit := g.hub.Push("HuggingFaceTB/SmolLM2-135M-Instruct", filesOf("newer", 1))
	g.replace(t, "COMMIT", commit)
	step("Update to a newer commit", commit)
}

// followAutoscaling moves the window of the page, first to the day after tomorrow and then to all times.
func followAutoscaling(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	later := time.Now().UTC().AddDate(0, 0, 2)
	g.replace(t, "Mon, Tue, Wed, Thu, Fri", later.Format("Mon"))
	g.replace(t, "Mon 2027-01-04", later.Format("Mon "+time.DateOnly))
	const always = `kubectl patch modelautoscaler/chat --type=merge -p 'spec: {schedules: [
  {name: office, from: "00:00", to: "24:00", timeZone: Europe/Berlin, minReplicas: 2}]}'`
	g.replace(t, "choose a time range that includes the current time:", "```sh\n"+always+"\n```")
	wholePage(t, g)
	g.mustRun(t, "kubectl scale ms/chat --replicas=1") // The second replica would stay for the scaleDownDelay.
}
