package gateway

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

const onlyForSupport = `
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: llm}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: llm}]
  allowedClients: [support]`

// The model llm is private, has a plugin, and keeps /metrics closed. It shares one alias with a model whose route comes before
// its own route, and another alias with a model whose route comes after it.
func TestNeitherAliasNorFallbackGetsAroundAGuard(t *testing.T) {
	t.Parallel()
	h := newSharedHost(t).as("support")
	wasmtest.Module(t, "deny-text")
	const open, forbiddenText = "paths: [/v1, /metrics], ", "github_pat_"
	create(t, h.standIn(t, "first", open+"aliases: [with-first], weight: 1").ModelServing,
		h.standIn(t, "llm", "aliases: [with-first, with-third], weight: 1").ModelServing,
		h.standIn(t, "third", open+"aliases: [with-third], weight: 1").ModelServing,
		h.withoutServer(t, "down", open+"fallback: llm").ModelServing)
	h.requireKeys(t, "", "support", "alice")
	applyIn(t, h.ns, onlyForSupport)
	kubectl(t, "-n", h.ns, "create", "configmap", "deny-text", "--from-file=bin/wasm/deny-text.wasm")
	kubectl(t, "-n", h.ns, "apply", "-f", "config/samples/policies/wasmplugin.yaml")
	h.awaitOnEachPlane(t, "the model is private", func(ctx context.Context, plane string) error {
		if err := h.chat(ctx, plane, "llm", forbiddenText).refusedWith(http.StatusBadRequest, ""); err != nil {
			return err
		}
		return h.as("alice").chat(ctx, plane, "llm", "hello").refusedWith(http.StatusNotFound, "model_not_found")
	})
	h.awaitAnswers(t, "with-first", "first", "llm")
	h.awaitAnswers(t, "with-third", "third", "llm")
	h.awaitAnswers(t, "down", "llm")

	for _, tc := range []struct {
		guard string
		send  func(plane, name string, i int) reply
		// want has the models that answer, and the statuses of refusals, for each name.
		want map[string][]string
	}{
		{
			"allowedClients",
			func(plane, name string, i int) reply {
				return h.as("alice").chat(t.Context(), plane, name, fmt.Sprint(i))
			},
			map[string][]string{"with-first": {"first"}, "with-third": {"third"}, "down": {"503"}},
		},
		{
			"a plugin",
			func(plane, name string, i int) reply {
				return h.chat(t.Context(), plane, name, fmt.Sprint(forbiddenText, i))
			},
			map[string][]string{"with-first": {"400", "first"}, "with-third": {"400", "third"}, "down": {"503"}},
		},
		{
			"a closed path",
			func(plane, name string, _ int) reply { return h.send(t.Context(), plane, "/metrics?model="+name, nil) },
			map[string][]string{"with-first": {"first"}, "with-third": {"third"}, "down": {"503"}},
		},
	} {
		for name, want := range tc.want {
			got := sets.New[string]()
			for i := range 24 {
				r := tc.send(h.planes[i%2], name, i)
				if r.failure() == nil {
					got.Insert(r.model)
				} else {
					got.Insert(fmt.Sprint(r.Code))
				}
			}
			if err := gangwaytesting.Equal(want, sets.List(got)); err != nil {
				t.Errorf("%s, asked as %s: %v", tc.guard, name, err)
			}
		}
	}
}
