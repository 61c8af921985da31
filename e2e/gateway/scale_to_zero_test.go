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

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// sleeper is a model that scales to zero.
type sleeper struct {
	*service
	client *http.Client
	pods   []client.ListOption
}

func newSleeper(t testing.TB, g *gatewayv1.Gateway, s *service) *sleeper {
	t.Helper()
	s.route(refTo(hostOf(g.Namespace, s.GetName())))
	label := names.LabelModelServing
	switch o := s.Object.(type) {
	case *workloadv1alpha1.ModelServing:
		o.Spec.GatewayRef.DrainSeconds, o.Spec.GatewayRef.ScaleToZero = new(int32(0)), &workloadv1alpha1.ScaleToZero{IdleSeconds: 1}
	case *aiinfrav1alpha1.VLLMService:
		label = names.LabelVLLMService
		o.Spec.GatewayRef.DrainSeconds, o.Spec.GatewayRef.ScaleToZero = new(int32(0)), &aiinfrav1alpha1.ScaleToZero{IdleSeconds: 1}
		o.Spec.ShutdownTimeoutSeconds = new(int32(0))
	}
	create(t, s.Object)
	c := httpClient(g.DeepCopy(), nil)
	c.Timeout = 3 * timeout
	return &sleeper{s, c, []client.ListOption{client.InNamespace(g.Namespace), client.MatchingLabels{label: s.GetName()}}}
}

// waitAsleep returns since when the model sleeps.
func (s *sleeper) waitAsleep(t testing.TB) time.Time {
	t.Helper()
	gangwaytesting.Eventually(t, "the model sleeps", func(ctx context.Context) error {
		pods := &corev1.PodList{}
		return errors.Join(
			s.condition(ctx, workloadv1alpha1.ConditionAsleep, metav1.ConditionTrue, ""),
			s.condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""),
			k8s.List(ctx, pods, s.pods...), gangwaytesting.Equal(0, len(pods.Items)))
	})
	_, conditions, _ := s.status()
	return meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep).LastTransitionTime.Time
}

// ask sends requests at the same time, each only once.
func (s *sleeper) ask(t testing.TB, requests int) {
	t.Helper()
	var group errgroup.Group
	for range requests {
		group.Go(func() error {
			r, err := s.client.Post(hostURL(hostOf(s.GetNamespace(), s.GetName()))+"/v1/chat/completions", "application/json",
				strings.NewReader(fmt.Sprintf(`{"model":%q,"stream":true,"messages":[{"role":"user","content":"hello"}]}`, s.GetName())))
			if err != nil {
				return err
			}
			defer r.Body.Close()
			return gangwaytesting.Equal(http.StatusOK, r.StatusCode)
		})
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
}

// wake returns, for the Pods that requests have caused, when each was created and Ready, and when all had their answer.
func (s *sleeper) wake(t testing.TB, requests, pods int) (created, ready []time.Duration, answered time.Duration) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*timeout)
	defer cancel()
	w, err := k8s.Watch(ctx, &corev1.PodList{}, s.pods...)
	if err != nil {
		t.Fatal(err)
	}
	start, done := time.Now(), make(chan struct{})
	go func() {
		defer close(done)
		wasReady := map[types.UID]bool{}
		for event := range w.ResultChan() {
			p, ok := event.Object.(*corev1.Pod)
			if !ok {
				return
			}
			was, known := wasReady[p.UID]
			if !known {
				created = append(created, time.Since(start))
			}
			if wasReady[p.UID] = was || isReady(*p); !was && isReady(*p) {
				if ready = append(ready, time.Since(start)); len(ready) == pods {
					return
				}
			}
		}
	}()
	s.ask(t, requests)
	answered = time.Since(start)
	if <-done; len(created) != pods || len(ready) != pods {
		t.Fatalf("%d Pods were created and %d Ready, want %d", len(created), len(ready), pods)
	}
	return created, ready, answered
}

// waitForDataPlanes waits until the address of a Gateway works, without a request for a model.
func waitForDataPlanes(t testing.TB, g *gatewayv1.Gateway) {
	t.Helper()
	c := httpClient(g.DeepCopy(), nil)
	gangwaytesting.Eventually(t, "the Gateway responds", func(context.Context) error {
		r, err := c.Get(hostURL(hostOf(g.Namespace, "none")))
		if err == nil {
			r.Body.Close()
		}
		return err
	})
}

func TestScaleToZero(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	g := makeGateway(namespace(t, nil), listener(nil))
	create(t, g)
	for kind, pods := range map[string]int{"ModelServing": 3, "VLLMService": 1} {
		name := strings.ToLower(kind)
		s := newSleeper(t, g, kinds[kind](t, g.Namespace, name, nil))
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			waitForDataPlanes(t, g)
			s.waitAsleep(t)
			for _, verb := range []string{"why", "status"} {
				if out := command(t, "bin/kubectl-gangway", verb, "-n", g.Namespace, name+"/"+name); !strings.Contains(out, "the model is scaled to zero: it received no requests for 1s") {
					t.Errorf("%s:\n%s", verb, out)
				}
			}
			s.wake(t, 100, pods)
			if s.waitAsleep(t); s.GetGeneration() != 1 {
				t.Errorf("the spec has generation %d", s.GetGeneration())
			}
		})
	}
}

// BenchmarkWake measures the time that Gangway adds to the start of a model's Pods.
func BenchmarkWake(b *testing.B) {
	use(gangway)
	g := makeGateway(namespace(b, nil), listener(nil))
	create(b, g)
	s := newSleeper(b, g, modelServing(nil, g.Namespace, "llm", nil))
	waitForDataPlanes(b, g)
	times := map[string][]time.Duration{}
	for b.Loop() {
		s.waitAsleep(b)
		created, ready, answered := s.wake(b, 1, 3)
		times["request-to-Pod"] = append(times["request-to-Pod"], created[0])
		times["Ready-to-answer"] = append(times["Ready-to-answer"], answered-slices.Max(ready))
	}
	reportMedians(b, times)
}

func reportMedians(b *testing.B, times map[string][]time.Duration) {
	for name, all := range times {
		slices.Sort(all)
		b.ReportMetric(float64(all[len(all)/2].Milliseconds()), "ms-median-"+name)
		b.ReportMetric(float64(slices.Max(all).Milliseconds()), "ms-max-"+name)
	}
	b.ReportMetric(0, "ns/op")
}
