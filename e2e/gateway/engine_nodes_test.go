package gateway

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const multiNodeGuide, multiNodeRecipe = "docs/guide/multi-node.md", "docs/recipes/multi-node-engines.md"

func TestVLLMOnTheNodesOfTheGuide(t *testing.T) {
	runsOnTwoNodes(t, vllmEngine().modelOfPage(t, multiNodeGuide, "Run a model"))
}

func TestVLLMOnNodesByHand(t *testing.T) {
	gangwaytesting.Variant(t)
	runsOnTwoNodes(t, vllmEngine().modelOfPage(t, multiNodeRecipe, "With another engine"))
}

func TestSGLangOnTheNodesOfTheGuide(t *testing.T) {
	runsOnTwoNodes(t, sglangEngine().modelOfPage(t, multiNodeRecipe, "With SGLang"))
}

// runsOnTwoNodes has an entry and a worker, each with half of the model.
func runsOnTwoNodes(t *testing.T, m *model) {
	f := m.fleet()
	create(t, f.gateway, f.copy())
	first := f.waitEntryAndWorker(t, nil)
	t.Run("answers equal direct ones", f.answersAsItsServers)

	t.Run("answers equal those of one server", func(t *testing.T) {
		gangwaytesting.Variant(t)
		f.answersAs(t, f.engine().startOneServer(t))
	})

	t.Run("a killed worker brings back both", func(t *testing.T) {
		gangwaytesting.Variant(t)
		ask := func() answer {
			return answerOf(f.send(t, nil, http.MethodPost, chatPath, chatRequest(words("both halves", 20)).String()))
		}
		before := ask()
		if err := nodes.Kill(&first[1]); err != nil {
			t.Fatal(err)
		}
		// The entry would also end by itself, but only minutes after its next request.
		waitReplacedFor(t, &first[1], "Recreating", fmt.Sprintf("of Pod %q restarted", first[1].Name))
		f.waitEntryAndWorker(t, first)
		if after := ask(); before.Texts[0] == "" || after.Texts[0] != before.Texts[0] {
			t.Errorf("the new Pods answer %+v, and the old ones answered %+v", after, before)
		}
	})
}

// startOneServer returns a Ready Pod that has the whole random model.
func (e *realEngine) startOneServer(t *testing.T) *corev1.Pod {
	t.Helper()
	f := e.modelOf(t, fmt.Appendf(nil, `
spec:
  plugins: [{name: %s}]
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - {name: server, image: %q, args: [%s, --served-model-name=llm]}`, e.Name, e.Image, realengine.RandomModel)).fleet()
	f.deploy(t)
	return &f.pods(t)[0]
}

// waitEntryAndWorker waits until an entry and a worker serve, neither of which is among some old Pods. It returns them in
// that order.
func (f *fleet) waitEntryAndWorker(t *testing.T, old []corev1.Pod) (pods []corev1.Pod) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "a new entry and a new worker", func(context.Context) error {
		pods = f.pods(t)
		if len(pods) != 2 {
			return fmt.Errorf("there are %d Pods", len(pods))
		}
		for _, p := range pods {
			isOld := slices.ContainsFunc(old, func(o corev1.Pod) bool { return o.UID == p.UID })
			if isOld || !isReady(p) {
				return fmt.Errorf("%s is old: %t, and Ready: %t", p.Name, isOld, isReady(p))
			}
		}
		return nil
	})
	for _, p := range pods {
		if n := p.Status.ContainerStatuses[0].RestartCount; n > 0 {
			t.Errorf("%s has restarted %d times instead of waiting for the other Pod", p.Name, n)
		}
	}
	f.waitOpen(t, http.MethodGet, "/v1/models", "")
	return pods
}
