package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	"github.com/tidwall/gjson"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// halfUpgraded is a model behind a current data plane and one of the last release.
type halfUpgraded struct {
	*guarded
	current, released *corev1.Pod
	// requests, input and output add up the answers that the client has got, and their tokens.
	requests, input, output int64
}

func newHalfUpgraded(t *testing.T) *halfUpgraded {
	image := lastReleaseImage(t, "gangway-proxy")
	h := &halfUpgraded{guarded: newGuardedModel(t, newModel(t, withWorker(0)))}
	kubectl(t, "patch", "-n", h.Namespace, "configmap/store", "-p", `{"data": {"replicas": "1"}}`)
	h.awaitDataPlanes(t, "one data plane is left", func(_ context.Context, addresses []string) error {
		return gangwaytesting.Equal(1, len(addresses))
	})
	h.current = &listPods(t, client.InNamespace(h.Namespace), client.HasLabels{names.LabelGatewayClass})[0]

	template := h.current.DeepCopy()
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey) // The ReplicaSet would adopt the Pod, and have one too many.
	template.Spec.NodeName, template.Spec.Containers[0].Image = "", image
	h.released = &corev1.Pod{Namespace: h.Namespace, Name: "released", Labels: template.Labels, Spec: template.Spec}
	create(t, h.released)
	awaitTwoDataPlanes(t, h.Namespace)
	if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(h.released), h.released); err != nil {
		t.Fatal(err)
	}

	kubectl(t, "create", "-n", h.Namespace, "secret", "generic", "api-keys", "--from-literal=alice=sk-alice")
	kubectl(t, "apply", "-n", h.Namespace, "-f", "config/samples/policies/tokenpolicy.yaml")
	h.setLimits(t, 1000000, `"tokensPerMinute": 1000000, "requestsPerMinute": null, "usage": {}`)
	h.awaitStatus(t, "stranger", http.StatusUnauthorized)
	return h
}

// ask sends a new conversation to each of some data planes, and wants it answered.
func (h *halfUpgraded) ask(t *testing.T, planes ...*corev1.Pod) {
	t.Helper()
	for _, plane := range planes {
		h.requests++
		messages := []openai.ChatCompletionMessageParamUnion{openai.UserMessage(words(fmt.Sprint(h.requests), 8))}
		answer, err := h.api.Chat.Completions.New(t.Context(), openai.ChatCompletionNewParams{Model: "llm", Messages: messages},
			keyOf("alice"), option.WithHTTPClient(clientFor(plane.Status.PodIP)))
		if err != nil {
			t.Fatalf("request %d, to %s: %v", h.requests, plane.Name, err)
		}
		h.input += answer.Usage.PromptTokens
		h.output += answer.Usage.CompletionTokens
	}
}

// secondTries returns how many requests a data plane has sent to more than one server.
func secondTries(t *testing.T, plane *corev1.Pod) (n int) {
	t.Helper()
	for line := range strings.Lines(kubectl(t, "logs", "-n", plane.Namespace, plane.Name)) {
		if gjson.Get(line, "attempts").Int() > 1 {
			n++
		}
	}
	return n
}

// activity returns a text that changes with each second try, and with each write of the model, its route or a Lease.
func (h *halfUpgraded) activity(t *testing.T) string {
	t.Helper()
	versions := kubectl(t, "get", "-n", h.Namespace, "ms,httproutes,leases", "-o", "custom-columns=:kind,:metadata.name,:metadata.resourceVersion")
	return fmt.Sprintf("%ssecond tries: %d current, %d released", versions, secondTries(t, h.current), secondTries(t, h.released))
}

// activityDuring asks both data planes for some time, and returns what has changed meanwhile.
func (h *halfUpgraded) activityDuring(t *testing.T, period time.Duration) error {
	t.Helper()
	before := h.activity(t)
	gangwaytesting.Consistently(t, period, "both data planes answer", func(context.Context) error {
		h.ask(t, h.current, h.released)
		return nil
	})
	return gangwaytesting.Equal(before, h.activity(t))
}

func TestFailingVersionIsHeldBesideTheLastRelease(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	h := newHalfUpgraded(t)
	kubectl(t, "patch", "-n", h.Namespace, "ms/llm", "--type=merge", "-p", `{"spec": {"minReadySeconds": 300,
		"rolloutStrategy": {"rollingUpdateConfiguration": {"maxSurge": 1, "maxUnavailable": 0}}}}`)
	h.edit(t, func() {
		h.server().Env = append(h.server().Env, corev1.EnvVar{Name: "MODELSERVER_FAIL_CHATS", Value: "1"})
	})
	// With further failures, the released data plane would eject the new Pod, and so avoid it even without a hold.
	gangwaytesting.Eventually(t, "the released data plane tries the new Pod", func(context.Context) error {
		h.ask(t, h.released)
		return gangwaytesting.Equal(true, secondTries(t, h.released) > 0)
	})
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the evidence of one data plane holds the rollout", func(ctx context.Context) error {
		h.ask(t, h.current)
		err := k8s.Get(ctx, client.ObjectKeyFromObject(h.ModelServing), h.ModelServing)
		isHeld := slices.ContainsFunc(h.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == "NewRevisionFails" })
		return errors.Join(err, gangwaytesting.Equal(true, isHeld))
	})

	gangwaytesting.Eventually(t, "the hold has reached both data planes", func(context.Context) error { return h.activityDuring(t, 10*time.Second) })
	if err := h.activityDuring(t, time.Minute); err != nil {
		t.Errorf("during the hold: %v", err)
	}
	wantPhrases(t, h.activity(t), "ModelServing", "HTTPRoute", "Lease", h.current.Name)

	gangwaytesting.Eventually(t, "each request is billed once", func(context.Context) error {
		bill := strings.Join(strings.Fields(h.plugin(t, "usage")), " ")
		if want := fmt.Sprintf("alice %d %d 0 %d ", h.requests, h.input, h.output); !strings.Contains(bill+" ", want) {
			return fmt.Errorf("the bill lacks the row %q", want)
		}
		return nil
	})
}
