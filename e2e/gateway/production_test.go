package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// production is config/samples/production in a namespace. Its guarded has only the namespace, the client and its roots.
type production struct{ *guarded }

func TestTheProductionSample(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	object := metav1.ObjectMeta{Namespace: namespace(t, nil), Name: "llm"}
	p := production{&guarded{model: &model{
		ModelServing: &workloadv1alpha1.ModelServing{ObjectMeta: object}, gateway: &gatewayv1.Gateway{ObjectMeta: object},
	}}}
	// The test takes the place of cert-manager, which runs in the same test on kind.
	secret, roots := certificate(t, p.Namespace, "llm.example.com")
	secret.Name, p.roots = "llm-tls", roots
	create(t, secret)
	p.api = openai.NewClient(option.WithBaseURL("https://llm.example.com/v1"), option.WithHTTPClient(patientClient(p.guarded)), option.WithMaxRetries(0))

	createClaim(t, p.Namespace, "models", "/data/models")
	for line := range strings.Lines(p.kubectl(t, "apply", "-f", "config/samples/production")) {
		if isOfBusyMachine := strings.Contains(line, "did not respond"); strings.HasPrefix(line, "Warning") && !isOfBusyMachine {
			t.Error(line)
		}
	}
	// The stand-in for vLLM must be slow, so that requests stay open.
	p.kubectl(t, "patch", "vllm/coder", "--type=merge", "-p", `{"spec": {"podAnnotations": {"`+node.TokenIntervalAnnotation+`": "500ms"}}}`)

	p.awaitWhy(t, "503, because TokenPolicy "+p.Namespace+"/keys cannot be enforced")
	p.kubectl(t, "create", "secret", "generic", "api-keys", "--from-literal=alice=sk-alice", "--from-literal=batch=sk-batch")
	p.kubectl(t, "wait", "vllm/coder", "--for=condition=Ready", "--timeout=2m")
	p.awaitSum(t, "gangway_proxy_control_plane_connected", 2)
	p.awaitWhy(t, "each server runs 32 requests")

	t.Run("keys and limits", p.testKeysAndLimits)
	t.Run("usage and budgets", p.testUsage)
	t.Run("a flood waits, and the model grows", p.testFlood)
	t.Run("an engine that hangs is replaced", p.testHang)
}

func (p production) testKeysAndLimits(t *testing.T) {
	p.awaitStatus(t, "stranger", http.StatusUnauthorized)
	for name, limit := range map[string]string{"alice": "200000", "batch": "2000000"} {
		gangwaytesting.Eventually(t, name+" gets an answer with its limit", func(ctx context.Context) error {
			var response *http.Response
			if err := p.ask(ctx, 1, keyOf(name), option.WithResponseInto(&response)); err != nil {
				return err
			}
			return gangwaytesting.Equal(limit, response.Header.Get("X-Ratelimit-Limit-Tokens"))
		})
	}
}

// The Gateway has no store here, so the command adds up the counts of both data planes.
func (p production) testUsage(t *testing.T) {
	p.kubectl(t, "patch", "secret", "api-keys", "-p", `{"stringData": {"carol": "sk-carol"}}`)
	for range 4 {
		gangwaytesting.Eventually(t, "carol gets an answer", func(ctx context.Context) error { return p.ask(ctx, 1, keyOf("carol")) })
	}
	gangwaytesting.Eventually(t, "usage has the cost and the budgets", func(context.Context) error {
		out := command(t, "bin/kubectl-gangway", "usage", "-n", p.Namespace, "-o=csv")
		for _, want := range []string{",carol,4,4,0,4,0.000004,0.000004 of 500 this month", " of 5000 this month", "does not use Valkey"} {
			if !strings.Contains(out, want) {
				return fmt.Errorf("want %q in:\n%s", want, out)
			}
		}
		return nil
	})
}

func (p production) testFlood(t *testing.T) {
	const flood, slotsPerServer = 160, 32
	ctx, leave := context.WithCancel(t.Context())
	var batch sync.WaitGroup
	defer batch.Wait()
	defer leave()
	for range flood {
		batch.Go(func() {
			var err error
			for err == nil {
				err = p.ask(ctx, 30, keyOf("batch"))
			}
			if ctx.Err() == nil {
				t.Errorf("a request has failed: %v", err)
			}
		})
	}
	p.kubectl(t, "wait", "modelautoscaler/coder", "--for=jsonpath={.status.servingReplicas}=3", "--timeout=3m")
	// Servers can be too full while the data planes divide the slots, until those requests have ended.
	gangwaytesting.Eventually(t, "all servers are full, and the other requests wait", func(ctx context.Context) error {
		running, runningErr := sumOfDataPlanes(ctx, p.Namespace, "gangway_proxy_queue_used_slots")
		waiting, waitingErr := sumOfDataPlanes(ctx, p.Namespace, "gangway_proxy_model_waiting_requests")
		if running != 3*slotsPerServer || running+waiting != flood {
			return errors.Join(fmt.Errorf("%d requests run, and %d wait", running, waiting), runningErr, waitingErr)
		}
		return nil
	})
}

func (p production) testHang(t *testing.T) {
	// The test only shortens the times. A JSON patch fails if the sample has no such field.
	p.kubectl(t, "patch", "backendlbpolicy/coder", "--type=json", "-p", `[
		{"op": "test", "path": "/spec/healthCheck/replaceAfter", "value": "5m"},
		{"op": "replace", "path": "/spec/healthCheck/replaceAfter", "value": "10s"},
		{"op": "add", "path": "/spec/healthCheck/interval", "value": "1s"}]`)
	var pods corev1.PodList
	if err := k8s.List(t.Context(), &pods, client.InNamespace(p.Namespace), client.HasLabels{names.LabelVLLMService}); err != nil {
		t.Fatal(err)
	}
	victim := &pods.Items[slices.IndexFunc(pods.Items, isReady)]
	if _, err := modelserver.Request(t.Context(), clientFor(victim.Status.PodIP), http.MethodPost, podURL(victim)+"/engine/freeze", ""); err != nil {
		t.Fatal(err)
	}
	waitReplaced(t, victim, "")
	if err := p.ask(t.Context(), 1, keyOf("alice")); err != nil {
		t.Error(err)
	}
}

// ask streams an answer. The stand-in repeats the words of the question.
func (p production) ask(ctx context.Context, words int, options ...option.RequestOption) error {
	answer := p.api.Chat.Completions.NewStreaming(ctx, openai.ChatCompletionNewParams{
		Model: "coder", Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage(strings.Repeat("a ", words))},
	}, options...)
	defer answer.Close()
	for answer.Next() {
	}
	return answer.Err()
}

func (p production) kubectl(t *testing.T, args ...string) string {
	t.Helper()
	return kubectl(t, append(args, "--namespace="+p.Namespace)...)
}

func (p production) awaitWhy(t *testing.T, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "why says "+want, func(context.Context) error {
		out := command(t, "bin/kubectl-gangway", "why", "-n", p.Namespace, "vllm/coder")
		if !strings.Contains(out, want) {
			return errors.New(out)
		}
		return nil
	})
}
