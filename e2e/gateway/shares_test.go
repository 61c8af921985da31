package gateway

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const halfOfChat = "aliases: [chat], weight: 50"

func TestSharesFollowTheWeightsUnderStreams(t *testing.T) {
	t.Parallel()
	h := newSharedHost(t)
	old, next := h.standIn(t, "old", "aliases: [chat], weight: 90"), h.standIn(t, "next", "aliases: [chat], weight: 10")
	create(t, old.ModelServing)
	h.awaitAnswers(t, "chat", "old")
	waitForDataPlanes(t, h.gateway)
	s := startStreams(t, newChatClient(t, h.gateway, hostURL(h.host), "chat"), streamClients, strings.Repeat("word ", maxTokens), time.Second)
	create(t, next.ModelServing)
	next.waitSettled(t)
	oldServer, nextServer := old.process(t), next.process(t)

	var before []string
	for _, percent := range []int{10, 50, 100} {
		next.patchRef(t, fmt.Sprint("weight: ", percent))
		old.patchRef(t, fmt.Sprint("weight: ", 100-percent))
		now := h.awaitShare(t, "next", percent)
		for i, model := range before {
			if model == "next" && now[i] != model {
				t.Errorf("at %d%%, conversation %d has left the model whose weight has risen", percent, i)
			}
		}
		before = now
	}
	listed := gjson.GetBytes(h.send(t.Context(), h.planes[0], "/v1/models", nil).Body, "data.#.id").Raw
	if err := cmp.Or(gangwaytesting.Equal(`["chat","next","old"]`, listed), gangwaytesting.Equal(oldServer, old.process(t))); err != nil {
		t.Error(err)
	}

	remove(t, old.ModelServing)
	gangwaytesting.Eventually(t, "the old Pod is gone", func(context.Context) error { return gangwaytesting.Equal(0, len(old.pods(t))) })
	s.waitOpenOn(t, next.servers(t)...)
	s.wantAllComplete(t)
	if err := gangwaytesting.Equal(nextServer, next.process(t)); err != nil {
		t.Error(err)
	}
}

// process changes when a Pod of the model is replaced or restarts.
func (m *model) process(t *testing.T) (id string) {
	t.Helper()
	for _, p := range m.pods(t) {
		for _, c := range p.Status.ContainerStatuses {
			id += fmt.Sprint(p.UID, " restarts: ", c.RestartCount)
		}
	}
	return id
}

// awaitShare waits until both data planes give a model the same share of the alias chat, and returns who has each conversation.
// All attempts have the same conversations, so a wrong share does not pass by luck.
func (h sharedHost) awaitShare(t *testing.T, model string, percent int) []string {
	t.Helper()
	const conversations, deviations = 400, 5
	share := float64(percent) / 100
	var models [2][conversations]string
	gangwaytesting.Eventually(t, fmt.Sprintf("%s gets %d%%", model, percent), func(context.Context) error {
		for p, plane := range h.planes {
			got := 0.0
			for i, r := range h.chats(t.Context(), plane, "chat", "hello", conversations) {
				if err := r.failure(); err != nil {
					t.Fatal(err)
				}
				models[p][i] = r.model
				if r.model == model {
					got++
				}
			}
			t.Logf("at %d%%, %s has %v of %d conversations in data plane %d", percent, model, got, conversations, p)
			if math.Abs(got-share*conversations) > deviations*math.Sqrt(conversations*share*(1-share)) {
				return fmt.Errorf("it has %v of %d conversations", got, conversations)
			}
		}
		return gangwaytesting.Equal(models[0], models[1])
	})
	return models[0][:]
}

// The requests are no streams, because nothing can save a stream whose server crashes after the first token.
func TestASharedAliasOutlastsTheTroublesOfItsCanary(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	h := newSharedHost(t)
	next := h.standIn(t, "next", halfOfChat+", drainSeconds: 2")
	next.server().Env = append(next.server().Env, corev1.EnvVar{Name: modelserver.EnvStartDelay, Value: "2s"})
	// The canary has the first route that matches.
	create(t, next.ModelServing, h.standIn(t, "old", halfOfChat).ModelServing)
	h.awaitAnswers(t, "chat", "old", "next")
	outlasts := func(t *testing.T, trouble func()) {
		before := next.process(t)
		h.keepAsking(t, "chat", reply.failure)
		h.awaitAnswers(t, "chat", "next")
		trouble()
		gangwaytesting.Eventually(t, "the canary has another process", func(context.Context) error { return gangwaytesting.Equal(false, next.process(t) == before) })
		next.waitSettled(t)
		h.awaitAnswers(t, "chat", "next")
	}

	t.Run("its process crashes", func(t *testing.T) { outlasts(t, func() { next.tellServer(t, "/crash") }) })
	t.Run("it is in a rollout", func(t *testing.T) {
		outlasts(t, func() { next.edit(t, func() { next.server().Image += ".1" }) })
	})
	t.Run("its engine dies", func(t *testing.T) {
		outlasts(t, func() { next.tellServer(t, "/engine/kill") })
	})
	t.Run("it sleeps", func(t *testing.T) {
		// The start takes longer than a request would wait for it.
		next.patchRef(t, "scaleToZero: {idleSeconds: 5, holdSeconds: 1}")
		next.awaitSleep(t)
		h.keepAsking(t, "chat", reply.failure)
		h.awaitAnswers(t, "chat", "next")
	})
	t.Run("it is a VLLMService", func(t *testing.T) {
		h.keepAsking(t, "chat", reply.failure)
		v := vllmService(t, h.ns, "third", refTo(h.host)).Object.(*aiinfrav1alpha1.VLLMService)
		ref := v.Spec.GatewayRef
		v.Spec.Env, ref.Models, ref.Aliases, ref.Weight = []corev1.EnvVar{steadyTokens}, &[]string{"third"}, &[]string{"chat"}, new(int32(50))
		create(t, v)
		h.awaitAnswers(t, "chat", "third", "old")
	})
}
