package gateway

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// drainSeconds is several times the duration of a stream, as a reserve for a busy machine.
	drainSeconds int32 = 9
	// streamClients are enough to keep all servers of three groups busy.
	streamClients = 12
)

// model is a ModelServing of three groups with a Gateway of its own.
type model struct {
	*workloadv1alpha1.ModelServing
	engine  engine
	gateway *gatewayv1.Gateway
}

func newModel(t *testing.T, e engine) *model {
	requiresGangway(t)
	ns := namespace(t, nil)
	return &model{engine: e, gateway: makeGateway(ns, listener(nil)), ModelServing: &workloadv1alpha1.ModelServing{
		Namespace: ns, Name: "llm",
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas:   new(int32(3)),
			GatewayRef: &workloadv1alpha1.GatewayReference{Name: gatewayName, SectionName: "http", Host: hostOf(ns, "llm"), DrainSeconds: new(drainSeconds)},
			Template:   workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{e.role}},
		},
	}}
}

func (m *model) service() *service {
	return &service{Object: m.ModelServing, status: func() (int64, []metav1.Condition, string) {
		return m.Status.ObservedGeneration, m.Status.Conditions, m.Status.Address
	}}
}

func (m *model) role() *workloadv1alpha1.Role { return &m.Spec.Template.Roles[0] }

func (m *model) server() *corev1.Container { return &m.role().EntryTemplate.Spec.Containers[0] }

func (m *model) edit(t *testing.T, change func()) {
	t.Helper()
	edit(t, m.ModelServing, func(*workloadv1alpha1.ModelServing) { change() })
}

func (m *model) deploy(t *testing.T) {
	t.Helper()
	create(t, m.gateway, m.ModelServing)
	m.waitServed(t)
}

// waitServed waits until all data planes forward requests. New connections go to each of them in turn.
func (m *model) waitServed(t *testing.T) {
	t.Helper()
	m.waitSettled(t)
	c := httpClient(m.gateway, nil)
	health := m.Status.Address + "/health"
	if models := m.Spec.GatewayRef.Models; models != nil && len(*models) > 0 {
		health += "?model=" + (*models)[0]
	}
	gangwaytesting.Eventually(t, "the Gateway serves the model", func(ctx context.Context) error {
		for range 4 {
			r, err := modelserver.Request(ctx, c, http.MethodGet, health, "")
			if err != nil {
				return err
			}
			if r.Code != http.StatusOK {
				return fmt.Errorf("status %d: %s", r.Code, r.Body)
			}
		}
		return nil
	})
}

// waitSettled waits until the model has just the Pods of its spec, and all are Ready.
func (m *model) waitSettled(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the model settles", func(ctx context.Context) error {
		if err := m.service().condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""); err != nil {
			return err
		}
		pods := m.pods(t)
		for _, p := range pods {
			if !isReady(p) || (isEntry(p) && p.Spec.Containers[0].Image != m.server().Image) {
				return fmt.Errorf("%s is not Ready with the current image", p.Name)
			}
		}
		return gangwaytesting.Equal(int(*m.Spec.Replicas**m.role().Replicas*(1+m.role().WorkerReplicas)), len(pods))
	})
}

// pods returns the Pods, sorted by name.
func (m *model) pods(t *testing.T) []corev1.Pod {
	t.Helper()
	var list corev1.PodList
	if err := k8s.List(t.Context(), &list, client.InNamespace(m.Namespace), client.MatchingLabels{names.LabelModelServing: m.Name}); err != nil {
		t.Fatal(err)
	}
	return list.Items
}

// servers returns the names of the Ready entry Pods.
func (m *model) servers(t *testing.T) (servers []string) {
	t.Helper()
	for _, p := range m.pods(t) {
		if isEntry(p) && isReady(p) {
			servers = append(servers, p.Name)
		}
	}
	return servers
}

func isEntry(p corev1.Pod) bool { return p.Labels[names.LabelEntry] == names.EntryValue }

func isReady(p corev1.Pod) bool {
	return p.DeletionTimestamp == nil && slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// client waits for each chunk, but lets a stream take any time.
func (m *model) client(t *testing.T) *chatClient {
	c := httpClient(m.gateway, nil)
	chat := chatClientOf(t, c, m.Status.Address, m.Name)
	c.Timeout = 0
	return chat
}

// startStreams returns when all servers are streaming.
func (m *model) startStreams(t *testing.T) *streams {
	t.Helper()
	s := startStreams(t, m.client(t), streamClients, m.engine.prompt, m.engine.streamTime)
	s.waitOpenOn(t, m.servers(t)...)
	return s
}

// keepsServing checks that no request fails during an event that deletes a number of Ready servers.
func (m *model) keepsServing(t *testing.T, wantDeleted int, event func()) {
	t.Helper()
	deletions := watchDeletions(t, client.InNamespace(m.Namespace), client.MatchingLabels{names.LabelEntry: names.EntryValue})
	s := m.startStreams(t)
	event()
	m.waitSettled(t)
	s.waitOpenOn(t, m.servers(t)...)
	s.wantAllComplete(t)
	s.wantDrained(t, deletions(), wantDeleted)
}

// wantDrained checks the number of deleted servers, and that streams were open on them at that moment.
func (s *streams) wantDrained(t *testing.T, deleted []deletion, wantDeleted int) {
	t.Helper()
	drained := 0
	for _, d := range deleted {
		drained += len(s.where(func(r stream) bool { return r.server == d.server && r.openInSecond(d.time) }))
	}
	t.Logf("%d streams were open on %d servers when these were deleted", drained, len(deleted))
	if len(deleted) != wantDeleted {
		t.Errorf("deleted servers: %v, want %d", deleted, wantDeleted)
	}
	if wantDeleted > 0 && drained == 0 {
		t.Error("no stream was open on a server when it was deleted, so the test shows nothing")
	}
}

type deletion struct {
	server string
	time   time.Time
}

func (d deletion) String() string { return d.server + " at " + d.time.Format(time.StampMilli) }

// retiredAt returns the second in which the deletion of a Pod began: Gangway first stops its new requests. On a busy
// machine, a watch shows the deletion only when the last streams have ended.
func retiredAt(p *corev1.Pod) time.Time {
	if at, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil]); err == nil {
		return at
	}
	return p.DeletionTimestamp.Add(-time.Duration(*p.DeletionGracePeriodSeconds) * time.Second)
}

// watchDeletions records when Ready Pods begin to terminate, until stop is called.
func watchDeletions(t *testing.T, selectors ...client.ListOption) (stop func() []deletion) {
	t.Helper()
	w, err := k8s.Watch(t.Context(), &corev1.PodList{}, selectors...)
	if err != nil {
		t.Fatal(err)
	}
	result := make(chan []deletion, 1)
	go func() {
		var all []deletion
		ready := map[types.UID]bool{}
		for event := range w.ResultChan() {
			if p, ok := event.Object.(*corev1.Pod); ok {
				if ready[p.UID] && p.DeletionTimestamp != nil {
					all = append(all, deletion{p.Name, retiredAt(p)})
				}
				ready[p.UID] = isReady(*p)
			}
		}
		result <- all
	}()
	return func() []deletion {
		w.Stop()
		return <-result
	}
}
