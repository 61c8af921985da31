package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	// floodClients is less than three quarters of any stated size here. So only a measured size makes requests wait in the
	// Gateway, and makes the model grow.
	floodClients = 32
	// The small cache of an engine holds four requests with such a prompt.
	longPromptTokens = 230
)

func TestVLLMNeedsItsSizeOnce(t *testing.T) {
	newServer := func(t *testing.T) *model {
		requiresVLLM(t)
		return newModel(t, engine{role: vllmRole("serve")})
	}
	needsItsSizeOnce(t, newServer, "--max-num-seqs", "256 requests, the default of vLLM")
}

func TestSGLangNeedsItsSizeOnce(t *testing.T) {
	newServer := func(t *testing.T) *model { return sglangSample(t, "sglang") }
	needsItsSizeOnce(t, newServer, "--max-running-requests", `\d{3,} requests, as the engine reports`)
}

// needsItsSizeOnce gives a model `queue: {}`, an autoscaler with only maxReplicas, two data planes, and a small cache.
func needsItsSizeOnce(t *testing.T, newServer func(*testing.T) *model, flag, sizeWithoutFlag string) {
	gangwaytesting.Variant(t)
	t.Run("flag", func(t *testing.T) {
		m := deploySized(t, newServer(t), flag+"=64")
		m.awaitSlots(t, "64 requests, from "+flag)
		m.awaitTarget(t, "^48, three quarters of the 64 slots of a replica, from "+flag)
		m.isFairWithAFullCache(t)
		m.grows(t)
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the second replica answers", func(context.Context) error {
			return gangwaytesting.Equal(true, m.secondHasAnswered.Load())
		})
	})
	t.Run("default", func(t *testing.T) {
		m := deploySized(t, newServer(t))
		m.awaitSlots(t, sizeWithoutFlag)
		m.isFairWithAFullCache(t)
		m.promptTokens.Store(4)
		m.awaitSlots(t, `([89]|\d{2,}) requests`)
		m.promptTokens.Store(longPromptTokens)
		m.grows(t)
	})
}

// sizedModel is a model whose policies state no size.
type sizedModel struct {
	*guarded
	promptTokens, sent, answered atomic.Int32
	secondHasAnswered            atomic.Bool
}

func deploySized(t *testing.T, of *model, flags ...string) *sizedModel {
	m := &sizedModel{guarded: &guarded{model: of}}
	m.gateway.Name, m.Spec.GatewayRef.Name, m.Spec.Replicas = "llm", "llm", new(int32(1))
	m.server().Args = slices.Concat(m.server().Args, m.fleet().engine().SmallCache, flags)
	name, version := metav1.ObjectMeta{Namespace: m.Namespace, Name: m.Name}, workloadv1alpha1.GroupVersion
	target := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.Group(version.Group), Kind: workloadv1alpha1.ModelServingKind, Name: "llm"}
	create(t,
		&gangwayv1alpha1.BackendLBPolicy{ObjectMeta: name, Spec: gangwayv1alpha1.BackendLBPolicySpec{
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}},
			Queue:      &gangwayv1alpha1.BackendQueue{},
		}},
		&gangwayv1alpha1.ModelAutoscaler{ObjectMeta: name, Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: version.String(), Kind: workloadv1alpha1.ModelServingKind, Name: m.Name},
			MaxReplicas:    1, // A second server must not be what makes the model fair.
		}},
		&corev1.Secret{
			Namespace: m.Namespace, Name: "api-keys", StringData: map[string]string{"alice": "sk-alice", "bob": "sk-bob"},
		})
	m.fleet().deploy(t)
	kubectl(t, "apply", "--namespace="+m.Namespace, "--filename=config/samples/policies/tokenpolicy.yaml")
	m.fleet().waitAnswers(t, http.MethodGet, "/v1/models", "", func(r modelserver.Response) bool { return r.Code == http.StatusUnauthorized })
	return m
}

func (m *sizedModel) awaitField(t *testing.T, object, path, pattern string) {
	t.Helper()
	gangwaytesting.Eventually(t, object+" says "+pattern, func(context.Context) error {
		got := kubectl(t, "get", "--namespace="+m.Namespace, object, "--output=jsonpath="+path)
		if !regexp.MustCompile(pattern).MatchString(got) {
			return errors.New(got)
		}
		t.Logf("%s: %s", object, got)
		return nil
	})
}

func (m *sizedModel) awaitSlots(t *testing.T, pattern string) {
	t.Helper()
	m.awaitField(t, "backendlbpolicies.gangway.dev/llm", `{..conditions[?(@.type=="gangway.dev/Slots")].message}`, "each server runs "+pattern)
}

func (m *sizedModel) awaitTarget(t *testing.T, pattern string) {
	t.Helper()
	m.awaitField(t, "modelautoscaler/llm", "{.status.targetRequests}, {.status.targetRequestsSource}", pattern)
}

// isFairWithAFullCache starts a flood of Alice, which lasts until the test ends. Bob does not wait for her backlog.
func (m *sizedModel) isFairWithAFullCache(t *testing.T) {
	m.promptTokens.Store(longPromptTokens)
	var alice sync.WaitGroup
	t.Cleanup(alice.Wait)
	for range floodClients {
		alice.Go(func() {
			var err error
			for err == nil {
				err = m.complete(t.Context(), "alice", 20)
			}
			if t.Context().Err() == nil {
				t.Error(err)
			}
		})
	}
	m.awaitSlots(t, "[3-5] requests, as measured")
	m.awaitTarget(t, "^[23], .* as measured")
	gangwaytesting.Eventually(t, "the backlog moves from the engine to the Gateway", func(ctx context.Context) error {
		waiting, err := sumOfDataPlanes(ctx, m.Namespace, "gangway_proxy_model_waiting_requests")
		return errors.Join(err, gangwaytesting.Equal(true, waiting >= floodClients*3/4))
	})
	for range 4 {
		before := m.answered.Load()
		if err := m.complete(t.Context(), "bob", 1); err != nil {
			t.Fatal(err)
		}
		ahead := m.answered.Load() - before - 1
		t.Logf("%d requests of Alice have ended before that of Bob", ahead)
		if ahead > floodClients/2 {
			t.Error("Bob has waited for her backlog")
		}
	}
}

func (m *sizedModel) grows(t *testing.T) {
	t.Helper()
	kubectl(t, "patch", "--namespace="+m.Namespace, "modelautoscaler/llm", "--type=merge", `--patch={"spec": {"maxReplicas": 2}}`)
	m.awaitField(t, "modelserving/llm", "{.spec.replicas}", "^2")
}

func (m *sizedModel) complete(ctx context.Context, client string, tokens int) error {
	body := realengine.UncachedCompletion(int(m.sent.Add(1)), int(m.promptTokens.Load()), tokens)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, m.fleet().address()+"/v1/completions", strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer sk-" + client}}
	response, err := patientClient(m.guarded).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("status %d: %s", response.StatusCode, answer)
	}
	m.answered.Add(1)
	if strings.HasPrefix(response.Header.Get("X-Served-By"), "llm-1-") {
		m.secondHasAnswered.Store(true)
	}
	return err
}
