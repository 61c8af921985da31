package gateway

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
)

// guarded is llama.cpp behind two data planes with a shared store, and the sample of a TokenPolicy.
type guarded struct {
	*model
	// api has a new connection for each request, so that the data planes take turns.
	api   openai.Client
	store *redis.Server
	// roots is nil without HTTPS.
	roots *x509.CertPool
}

func TestTokenPolicyWithLlamaCpp(t *testing.T) {
	t.Parallel()
	g := newGuarded(t)
	kubectl(t, "apply", "--namespace="+g.Namespace, "--filename=config/samples/policies/tokenpolicy.yaml")
	g.awaitStatus(t, "alice", http.StatusServiceUnavailable)
	g.awaitMessage(t, "spec.apiKeys.secret")

	keys := &corev1.Secret{Namespace: g.Namespace, Name: "api-keys", StringData: map[string]string{}}
	for _, name := range []string{"alice", "bob", "carol", "dave"} {
		keys.StringData[name] = "sk-" + name + "\n"
	}
	create(t, keys)
	g.awaitStatus(t, "alice", http.StatusOK)
	g.awaitStatus(t, "stranger", http.StatusUnauthorized)
	g.awaitMessage(t, "across all proxy Pods")

	t.Run("counts are those of the server", g.testCounts)
	t.Run("the client backs off", g.testBackOff)
	t.Run("50 streams share a limit", g.testParallelStreams)

	g.store.Kill()
	if _, err := g.streamAs(t.Context(), "dave", 4, false); err != nil {
		t.Errorf("without the store: %v", err)
	}
	g.awaitSum(t, "gangway_proxy_rate_limit_store_down", 2)
	g.awaitMessage(t, "because the rateLimitStore is failing")

	edit(t, keys, func(s *corev1.Secret) { delete(s.Data, "alice") })
	g.awaitStatus(t, "alice", http.StatusUnauthorized)
}

// startStore returns a server, and its URL for the parameter rateLimitStore.
func startStore(t *testing.T, ns string) (*redis.Server, string) {
	t.Helper()
	// The address of a Service is one of this machine that Pods can reach.
	service := &corev1.Service{Namespace: ns, Name: "store", Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1}}}}
	create(t, service)
	ip := service.Spec.ClusterIP
	store := redis.Start(t, "--bind", ip, "--protected-mode", "no")
	return store, strings.Replace(store.URL, "127.0.0.1", ip, 1)
}

func newGuarded(t *testing.T) *guarded { return newGuardedModel(t, newModel(t, llamaCpp(t))) }

func newGuardedModel(t *testing.T, m *model) *guarded {
	store, storeURL := startStore(t, m.Namespace)
	g := &guarded{model: m, store: store}
	meta := metav1.ObjectMeta{Namespace: g.Namespace, Name: "store"}
	create(t, &corev1.ConfigMap{ObjectMeta: meta, Data: map[string]string{"replicas": "2", "rateLimitStore": storeURL}})
	g.gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: meta.Name}}
	g.gateway.Name, g.Spec.GatewayRef.Name, g.Spec.Replicas, g.server().Resources.Limits = "llm", "llm", new(int32(1)), nil
	g.deploy(t)
	g.awaitSum(t, "gangway_proxy_control_plane_connected", 2)
	g.awaitSum(t, "gangway_proxy_rate_limit_store_down", 0)
	g.api = openai.NewClient(option.WithBaseURL(g.Status.Address+"/v1"), option.WithHTTPClient(httpClient(g.gateway, nil)), option.WithMaxRetries(0))
	return g
}

func (g *guarded) testCounts(t *testing.T) {
	plain, err := g.api.Chat.Completions.New(t.Context(), gangwayQuestion(7), keyOf("alice"))
	if err != nil {
		t.Fatal(err)
	}
	streamed, err := g.streamAs(t.Context(), "alice", 11, true)
	if err != nil {
		t.Fatal(err)
	}
	cached := gjson.Get(plain.RawJSON(), "timings.cache_n").Int() + gjson.Get(streamed.RawJSON(), "timings.cache_n").Int()
	g.awaitSum(t, `gen_ai_client_token_usage_sum{gen_ai_token_type="cached"`, cached)

	// This one has the same usage, but the client must not see it.
	if last, err := g.streamAs(t.Context(), "alice", 11, false); err != nil || len(last.Choices) == 0 {
		t.Fatalf("the last chunk is %s: %v", last.RawJSON(), err)
	}
	for kind, want := range map[string]int64{
		"input":  plain.Usage.PromptTokens + 2*streamed.Usage.PromptTokens,
		"output": plain.Usage.CompletionTokens + 2*streamed.Usage.CompletionTokens,
	} {
		t.Logf("%s: %d tokens", kind, want)
		g.awaitSum(t, fmt.Sprintf(`gangway_proxy_token_policy_tokens_total{client="alice",policy="%s/clients",type=%q}`, g.Namespace, kind), want)
		g.awaitSum(t, fmt.Sprintf(`gen_ai_client_token_usage_sum{gen_ai_token_type=%q,model="%s/llm"`, kind, g.Namespace), want)
	}
	g.awaitSum(t, "gen_ai_server_time_to_first_token_seconds_count", 2)
}

func (g *guarded) testBackOff(t *testing.T) {
	// An answer takes about 2 s to drain. Without Retry-After, the client would try again after 0.5 s.
	g.setLimits(t, 2000, `"tokensPerMinute": 2000, "burst": 0.01`)
	gangwaytesting.Eventually(t, "a request is answered at its second attempt", func(ctx context.Context) error {
		var response *http.Response
		if _, err := g.api.Chat.Completions.New(ctx, gangwayQuestion(4), keyOf("bob"), option.WithMaxRetries(1), option.WithResponseInto(&response)); err != nil {
			t.Fatal(err)
		}
		return gangwaytesting.Equal("1", response.Request.Header.Get("X-Stainless-Retry-Count"))
	})
}

func (g *guarded) testParallelStreams(t *testing.T) {
	const limit = 1000
	g.setLimits(t, limit, fmt.Sprint(`"tokensPerMinute": null, "burst": null, "tokensPerHour": `, limit))
	start := time.Now()
	var total, each atomic.Int64
	// Reservations are too high, so it takes several waves to use all of the limit.
	for before := int64(-1); total.Load() > before && total.Load() < 2*limit; {
		before = total.Load()
		var wg sync.WaitGroup
		for range 50 {
			wg.Go(func() {
				switch last, err := g.streamAs(t.Context(), "carol", 100, true); statusOfCall(err) {
				case http.StatusOK:
					total.Add(last.Usage.TotalTokens)
					each.Store(last.Usage.TotalTokens)
				case http.StatusTooManyRequests:
				default:
					t.Error(err)
				}
			})
		}
		wg.Wait()
	}
	refilled := int64(time.Since(start).Hours() * limit)
	t.Logf("%d tokens with a limit of %d, and %d for each request", total.Load(), limit, each.Load())
	if total.Load() < limit || total.Load() > limit+refilled+each.Load() {
		t.Error("the limit must be used up, and exceeded by at most one request")
	}
}

func keyOf(name string) option.RequestOption { return option.WithAPIKey("sk-" + name) }

func gangwayQuestion(tokens int64) openai.ChatCompletionNewParams {
	return openai.ChatCompletionNewParams{
		Model: "llm", MaxTokens: openai.Int(tokens), Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage("What is a gangway?")},
	}
}

func (g *guarded) streamAs(ctx context.Context, name string, tokens int64, withUsage bool) (last openai.ChatCompletionChunk, err error) {
	request := gangwayQuestion(tokens)
	if withUsage {
		request.StreamOptions.IncludeUsage = openai.Bool(true)
	}
	answer := g.api.Chat.Completions.NewStreaming(ctx, request, keyOf(name))
	defer answer.Close()
	for answer.Next() {
		last = answer.Current()
	}
	return last, answer.Err()
}

// statusOfCall returns 0 if there was no response.
func statusOfCall(err error) int {
	if refusal, ok := errors.AsType[*openai.Error](err); ok {
		return refusal.StatusCode
	}
	if err != nil {
		return 0
	}
	return http.StatusOK
}

// awaitDataPlanes waits until the data planes are Ready and pass a check.
func (g *guarded) awaitDataPlanes(t *testing.T, what string, check func(ctx context.Context, addresses []string) error) {
	t.Helper()
	gangwaytesting.Eventually(t, what, func(ctx context.Context) error {
		addresses, err := dataPlanes(ctx, g.Namespace)
		if err != nil {
			return err
		}
		return check(ctx, addresses)
	})
}

// awaitResponse waits until each data plane passes a check of its response to a request without tokens.
func (g *guarded) awaitResponse(t *testing.T, name string, check func(*http.Response) error) {
	t.Helper()
	g.awaitDataPlanes(t, "the response for "+name, func(ctx context.Context, addresses []string) error {
		for _, address := range addresses {
			var response *http.Response
			direct := modelserver.NewHTTPClient(g.roots, func(port string) string { return net.JoinHostPort(address, port) })
			if _, err := g.api.Models.List(ctx, keyOf(name), option.WithHTTPClient(direct), option.WithResponseInto(&response)); response == nil {
				return fmt.Errorf("no response: %w", err)
			}
			if err := check(response); err != nil {
				return err
			}
		}
		return nil
	})
}

func (g *guarded) awaitStatus(t *testing.T, name string, want int) {
	t.Helper()
	g.awaitResponse(t, name, func(r *http.Response) error { return gangwaytesting.Equal(want, r.StatusCode) })
}

func (g *guarded) setLimits(t *testing.T, tokens int, fields string) {
	t.Helper()
	kubectl(t, "patch", "--namespace="+g.Namespace, "tokenpolicy/clients", "--type=merge", `--patch={"spec": {`+fields+`}}`)
	g.awaitResponse(t, "alice", func(r *http.Response) error {
		return gangwaytesting.Equal(strconv.Itoa(tokens), r.Header.Get("X-Ratelimit-Limit-Tokens"))
	})
}

func (g *guarded) awaitMessage(t *testing.T, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the status says "+want, func(context.Context) error {
		if table := kubectl(t, "get", "--namespace="+g.Namespace, "tokenpolicies", "--output=wide"); !strings.Contains(table, want) {
			return errors.New(table)
		}
		return nil
	})
}

// awaitSum waits for the sum of the series of all data planes that begin with a text.
func (g *guarded) awaitSum(t *testing.T, series string, want int64) {
	t.Helper()
	gangwaytesting.Eventually(t, series, func(ctx context.Context) error {
		sum, err := sumOfDataPlanes(ctx, g.Namespace, series)
		return errors.Join(err, gangwaytesting.Equal(want, sum))
	})
}
