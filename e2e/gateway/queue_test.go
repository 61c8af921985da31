package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Alice floods llama.cpp through two data planes. Bob has the same priority, and does not wait for her backlog.
func TestQueueWithLlamaCpp(t *testing.T) {
	const slots, flood = 4, 40
	t.Parallel()
	g := &guarded{model: newModel(t, llamaCpp(t))}
	g.Name, g.gateway.Name, g.Spec.GatewayRef.Name, g.Spec.Replicas = "chat", "llm", "llm", new(int32(1))
	server := g.server()
	server.Args[slices.Index(server.Args, "--parallel")+1] = "4"
	server.Resources.Limits[corev1.ResourceCPU] = resource.MustParse("100m")
	create(t, &corev1.Secret{
		Namespace: g.Namespace, Name: "api-keys", StringData: map[string]string{"alice": "sk-alice", "bob": "sk-bob"},
	})
	g.deploy(t)
	g.api = openai.NewClient(option.WithBaseURL(g.Status.Address+"/v1"), option.WithHTTPClient(patientClient(g)), option.WithMaxRetries(0))
	kubectl(t, "apply", "--namespace="+g.Namespace, "--filename=config/samples/policies/tokenpolicy.yaml", "--filename=config/samples/policies/queue.yaml")
	g.awaitStatus(t, "stranger", http.StatusUnauthorized)
	// While the other one is idle, each data plane may fill all slots.
	g.awaitSum(t, "gangway_proxy_queue_slots", 2*slots)

	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	var alice errgroup.Group
	var served atomic.Int32
	for range flood {
		alice.Go(func() (err error) {
			for ; err == nil; served.Add(1) {
				_, err = g.streamAs(ctx, "alice", 100, false)
			}
			if ctx.Err() != nil {
				return nil
			}
			return err
		})
	}
	g.awaitSum(t, "gangway_proxy_queue_slots", slots)
	g.awaitSum(t, "gangway_proxy_model_waiting_requests", flood-slots)
	before := served.Load()
	if _, err := g.streamAs(t.Context(), "bob", 4, false); err != nil {
		t.Fatal(err)
	}
	if n := served.Load() - before; n > flood/2 {
		t.Errorf("%d requests of Alice have ended before that of Bob", n)
	}
	gangwaytesting.Eventually(t, "why names the queue", func(context.Context) error {
		if out := command(t, "bin/kubectl-gangway", "why", "-n", g.Namespace, "ms/chat"); !strings.Contains(out, "each server runs 4 requests") {
			return errors.New(out)
		}
		return nil
	})

	if leave(); alice.Wait() != nil {
		t.Error(alice.Wait())
	}
	g.awaitSum(t, "gangway_proxy_queue_used_slots", 0)
	g.awaitSum(t, "gangway_proxy_model_open_requests", 0)
}

// patientClient has a new connection for each request, so that the data planes take turns.
func patientClient(g *guarded) *http.Client {
	c := httpClient(g.gateway, g.roots)
	c.Timeout = 0
	return c
}

func TestQueueOfAModelThatCannotBeScheduled(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	m.Spec.Replicas, m.Spec.GatewayRef.ScaleToZero = new(int32(1)), &workloadv1alpha1.ScaleToZero{HoldSeconds: 1}
	m.server().Resources = corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1000")}}
	create(t, m.gateway, m.ModelServing)
	c := httpClient(m.gateway, nil)
	gangwaytesting.Eventually(t, "the answer says why", func(ctx context.Context) error {
		r, err := modelserver.Request(ctx, c, http.MethodPost, hostURL(m.Spec.GatewayRef.Host)+"/v1/completions", "{}")
		if err == nil && !strings.Contains(string(r.Body), "model_unschedulable") {
			return fmt.Errorf("status %d: %s", r.Code, r.Body)
		}
		return err
	})
}
