package gateway

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// The model needs its three groups for all clients, and one for the few.
const (
	fewClients, manyClients = 6, 18
	fullGroups, fullSlots   = 3, 6
	scaleDownDelay          = 5 * time.Second
)

// fullModel has a queue, an autoscaler and checks that replace servers. Each of its two data planes has clients of its own.
type fullModel struct {
	*model
	autoscaler *gangwayv1alpha1.ModelAutoscaler
	planes     []corev1.Pod
	// few are the clients of the first data plane, and many those of the second.
	few, many *streams
	// grown are the Pods that it must keep.
	grown map[string]types.UID
}

func TestAFullModelSurvivesFaults(t *testing.T) {
	if !gangwaytesting.AllVariants() {
		t.Parallel() // Only the variants kill what other tests need.
	}
	m := newFullModel(t)
	t.Run("the leader of the control plane is killed", func(t *testing.T) {
		gangwaytesting.Variant(t)
		killLeader(t)
		m.waitAutoscaler(t, gangwayv1alpha1.ReasonReportsMissing)
		m.waitReports(t)
		m.staysFull(t)
	})
	t.Run("the manager is killed", func(t *testing.T) {
		gangwaytesting.Variant(t)
		killManager(t)
		m.staysFull(t)
	})
	if failed := m.many.failed(); len(failed) > 0 {
		t.Errorf("%d requests of the second data plane failed, among them %s", len(failed), failed[0])
	}

	t.Log("the data plane with most requests freezes, and is killed")
	if err := nodes.Freeze(&m.planes[1]); err != nil {
		t.Fatal(err)
	}
	m.waitAutoscaler(t, gangwayv1alpha1.ReasonReportsMissing)
	m.waitAllSlots(t, m.few)
	m.staysFull(t)
	// Its clients are lost with it, so that the model could rightly shrink.
	m.setScaleDownDelay(t, time.Hour)
	m.many.cancel()
	if err := nodes.Kill(&m.planes[1]); err != nil {
		t.Fatal(err)
	}
	m.waitReports(t)
	m.few.wantAllComplete(t)
	again := m.startOn(t, 1, fewClients)
	m.waitAllSlots(t, again)
	again.wantAllComplete(t)
	if err := m.keepsPods(t); err != nil {
		t.Error(err)
	}
	gangwaytesting.Eventually(t, "no request is counted any more", func(ctx context.Context) error {
		open, err := sumOfDataPlanes(ctx, m.Namespace, "gangway_proxy_model_open_requests")
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(0, open)
	})

	t.Run("both leaders are killed during a drain", func(t *testing.T) {
		gangwaytesting.Variant(t)
		m.drainsWithoutLeaders(t)
	})
}

func newFullModel(t *testing.T) *fullModel {
	m := &fullModel{model: newModel(t, withWorker(time.Second))}
	m.Spec.Replicas, m.Spec.GatewayRef.DrainSeconds = new(int32(1)), new(int32(1))
	m.deploy(t)
	m.autoscaler = &gangwayv1alpha1.ModelAutoscaler{Namespace: m.Namespace, Name: m.Name}
	manifest := filepath.Join(t.TempDir(), "policies.yaml")
	err := os.WriteFile(manifest, fmt.Appendf(nil, `
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {name: llm}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: llm}]
  queue: {requestsPerServer: %d}
  healthCheck: {generate: true, interval: 1s, timeout: 10s, replaceAfter: 10s}
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {name: llm}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: llm}
  maxReplicas: %d
  targetRequests: %d
  scaleDownDelay: %s
`, fullSlots/fullGroups, fullGroups, fewClients, scaleDownDelay), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	kubectl(t, "apply", "--namespace="+m.Namespace, "--filename="+manifest)
	gangwaytesting.Eventually(t, "both data planes serve the model", func(ctx context.Context) error {
		var pods corev1.PodList
		if err := k8s.List(ctx, &pods, client.InNamespace(m.Namespace), client.HasLabels{names.LabelGatewayClass}); err != nil {
			return err
		}
		for _, p := range pods.Items {
			if r, err := modelserver.Request(ctx, clientFor(p.Status.PodIP), http.MethodGet, m.Status.Address+"/health", ""); err != nil || r.Code != http.StatusOK {
				return fmt.Errorf("%s: status %d, error %w", p.Name, r.Code, err)
			}
		}
		m.planes = pods.Items
		return gangwaytesting.Equal(2, len(m.planes))
	})

	m.few, m.many = m.startOn(t, 0, fewClients), m.startOn(t, 1, manyClients)
	m.waitReplicas(t, fullGroups)
	m.grown = m.uids(t)
	m.many.waitOpenOn(t, m.servers(t)...)
	gangwaytesting.Eventually(t, "the data planes divide the slots", func(ctx context.Context) error {
		waiting, err := sumOfDataPlanes(ctx, m.Namespace, "gangway_proxy_model_waiting_requests")
		if err == nil && waiting < fewClients+manyClients-fullSlots {
			return fmt.Errorf("only %d requests wait", waiting)
		}
		return err
	})
	return m
}

func (m *fullModel) clientOf(t *testing.T, plane int) *chatClient {
	c := clientFor(m.planes[plane].Status.PodIP)
	c.Timeout = gangwaytesting.WaitLimit + 2*time.Minute // It includes the wait in the queue, and the longest stream.
	return chatClientOf(t, c, m.Status.Address, m.Name)
}

func (m *fullModel) startOn(t *testing.T, plane, clients int) *streams {
	return startStreams(t, m.clientOf(t, plane), clients, m.engine.prompt, m.engine.streamTime)
}

func (m *fullModel) uids(t *testing.T) map[string]types.UID {
	all := map[string]types.UID{}
	for _, p := range m.pods(t) {
		if p.DeletionTimestamp == nil && p.Annotations[names.AnnotationServedUntil] == "" {
			all[p.Name] = p.UID
		}
	}
	return all
}

func (m *fullModel) keepsPods(t *testing.T) error { return gangwaytesting.Equal(m.grown, m.uids(t)) }

// staysFull checks that the model is neither shrunk nor replaced, and that the first data plane serves what waits in it.
func (m *fullModel) staysFull(t *testing.T) {
	t.Helper()
	gangwaytesting.Consistently(t, scaleDownDelay+2*time.Second, "the model keeps its Pods", func(context.Context) error { return m.keepsPods(t) })
	m.few.waitOpenOn(t, m.servers(t)...)
}

func (m *fullModel) waitReplicas(t *testing.T, want int32) {
	t.Helper()
	gangwaytesting.Eventually(t, "the autoscaler sets the replicas", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(m), m.ModelServing); err != nil {
			return err
		}
		return gangwaytesting.Equal(want, *m.Spec.Replicas)
	})
	m.waitSettled(t)
}

// waitAllSlots waits until some clients have all slots of the model.
func (m *fullModel) waitAllSlots(t *testing.T, s *streams) {
	t.Helper()
	gangwaytesting.Eventually(t, "one data plane fills all slots", func(context.Context) error {
		return gangwaytesting.Equal(fullSlots, len(s.where(func(r stream) bool { return r.server != "" && r.ended.IsZero() })))
	})
}

// reason returns that of the autoscaler's condition.
func (m *fullModel) reason(ctx context.Context) (string, error) {
	err := k8s.Get(ctx, client.ObjectKeyFromObject(m.autoscaler), m.autoscaler)
	if c := meta.FindStatusCondition(m.autoscaler.Status.Conditions, "Ready"); c != nil {
		return c.Reason, err
	}
	return "", err
}

func (m *fullModel) waitAutoscaler(t *testing.T, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the autoscaler explains itself", func(ctx context.Context) error {
		reason, err := m.reason(ctx)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(want, reason)
	})
}

func (m *fullModel) waitReports(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "all data planes report", func(ctx context.Context) error {
		reason, err := m.reason(ctx)
		if reason == gangwayv1alpha1.ReasonReportsMissing {
			return fmt.Errorf("the autoscaler has the conditions %v", m.autoscaler.Status.Conditions)
		}
		return err
	})
}

func (m *fullModel) setScaleDownDelay(t *testing.T, delay time.Duration) {
	t.Helper()
	kubectl(t, "patch", "--namespace="+m.Namespace, "modelautoscaler/"+m.Name, "--type=merge", fmt.Sprintf(`--patch={"spec": {"scaleDownDelay": "%.0fs"}}`, delay.Seconds()))
}

// drainsWithoutLeaders lets the model shrink while each server has a stream that outlasts a change of both leaders.
func (m *fullModel) drainsWithoutLeaders(t *testing.T) {
	const tokens = 1000
	var long errgroup.Group
	c := m.clientOf(t, 0)
	for i := range fullGroups {
		long.Go(func() error {
			return c.stream(t.Context(), fmt.Sprint(i, strings.Repeat(" word", tokens)), tokens, func(string) {})
		})
	}
	m.setScaleDownDelay(t, scaleDownDelay)
	gangwaytesting.Eventually(t, "a drain waits for a stream", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(m), m.ModelServing); err != nil {
			return err
		}
		return gangwaytesting.Equal(true, m.Status.OpenRequests != nil)
	})
	killManager(t)
	killLeader(t)
	if err := long.Wait(); err != nil {
		t.Error(err)
	}
	m.waitReplicas(t, 1)
}

// killManager sends SIGKILL to all replicas of the manager, and waits until a new one leads.
func killManager(t *testing.T) {
	t.Helper()
	if err := local.KillManager(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if err := local.StartManager(t.Context(), cluster.GangwayOptions{}); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "a new leader of the manager", func(ctx context.Context) error {
		_, err := local.Leader(ctx)
		return err
	})
}
