package gateway

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/plan/names"
)

// podStage is how far a Pod with GPUs has come since the scheduler has given it a node.
type podStage string

const (
	scheduled podStage = "is scheduled"
	stopping  podStage = "stops"
	gone      podStage = "is gone"
)

// gpuEvent says that a Pod has reached a stage.
type gpuEvent struct {
	stage            podStage
	model, pod, node string
	gpus             int64
	// seen is when the watch has shown the event. retired is the second in which a stopping Pod has lost its requests.
	seen, retired time.Time
}

// gpuHistory has what the Pods of a namespace did with GPUs, in the order of the API server. It knows nothing of Gangway's
// own estimate and status, so it can judge them.
type gpuHistory struct {
	mu     sync.Mutex
	events []gpuEvent
	stages map[types.UID]podStage
}

func watchGPUs(t testing.TB, namespace string) *gpuHistory {
	t.Helper()
	var pods corev1.PodList
	if err := k8s.List(t.Context(), &pods, client.InNamespace(namespace)); err != nil {
		t.Fatal(err)
	}
	w, err := watchtools.NewRetryWatcherWithContext(t.Context(), pods.ResourceVersion, &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			return k8s.Watch(ctx, &corev1.PodList{}, &client.ListOptions{Namespace: namespace, Raw: &options})
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	h := &gpuHistory{stages: map[types.UID]podStage{}}
	go func() {
		for event := range w.ResultChan() {
			if p, isPod := event.Object.(*corev1.Pod); isPod {
				h.observe(p, event.Type == watch.Deleted)
			}
		}
	}()
	return h
}

func (h *gpuHistory) observe(p *corev1.Pod, isDeleted bool) {
	gpus := p.Spec.Containers[0].Resources.Limits[gpu]
	if gpus.IsZero() || p.Spec.NodeName == "" {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	e := gpuEvent{
		model: cmp.Or(p.Labels[names.LabelModelServing], p.Labels[names.LabelVLLMService]),
		pod:   p.Name, node: p.Spec.NodeName, gpus: gpus.Value(), seen: time.Now(),
	}
	advance := func(from, to podStage) {
		if h.stages[p.UID] == from {
			h.stages[p.UID], e.stage = to, to
			h.events = append(h.events, e)
		}
	}
	advance("", scheduled)
	if p.DeletionTimestamp != nil {
		e.retired = retiredAt(p)
		advance(scheduled, stopping)
	}
	if isDeleted {
		advance(stopping, gone)
	}
}

// since returns the events of a stage that were seen after a time.
func (h *gpuHistory) since(begin time.Time, stage podStage) []gpuEvent {
	return slices.DeleteFunc(h.all(), func(e gpuEvent) bool { return e.stage != stage || e.seen.Before(begin) })
}

// modelsOf has one name for the events of a model that follow each other.
func modelsOf(events []gpuEvent) (models []string) {
	for _, e := range events {
		models = append(models, e.model)
	}
	return slices.Compact(models)
}

func (h *gpuHistory) all() []gpuEvent {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.events)
}

func (h *gpuHistory) String() string {
	var text strings.Builder
	for _, e := range h.all() {
		fmt.Fprintf(&text, "%s %s %s on %s\n", e.seen.Format(time.StampMilli), e.pod, e.stage, e.node)
	}
	return text.String()
}

// sleep lasts from the stop of a model's first Pod until a Pod of the model is scheduled again.
type sleep struct {
	first gpuEvent
	// freed are the GPUs of the model, by node.
	freed map[string]int64
	// wasNeeded says that a model that waited has got a place that it would not have got without the sleep.
	wasNeeded bool
}

// sleeps replays the history. waited reports whether a model wanted GPUs at a time.
func (h *gpuHistory) sleeps(waited func(model string, at time.Time) bool) (all []*sleep) {
	current, used := map[string]*sleep{}, map[string]int64{}
	for _, e := range h.all() {
		switch e.stage {
		case stopping:
			if current[e.model] == nil {
				current[e.model] = &sleep{first: e, freed: map[string]int64{}}
				all = append(all, current[e.model])
			}
			current[e.model].freed[e.node] += e.gpus
			used[e.node] -= e.gpus
		case scheduled:
			delete(current, e.model)
			used[e.node] += e.gpus
			for _, s := range current {
				if s.freed[e.node] > 0 && used[e.node]+s.freed[e.node] > gpusPerNode && waited(e.model, s.first.retired) {
					s.wasNeeded = true
				}
			}
		case gone:
		}
	}
	return all
}

// wantPromisesKept checks that each request was answered in full, and that each sleep has made room for a model for which a
// request waited. The Pods of a model that rolls out stop and start for another reason. It returns the number of sleeps.
func (p *pool) wantPromisesKept(t *testing.T, rollingOut ...string) (sleeps int) {
	t.Helper()
	for _, r := range p.requests.failed() {
		t.Error(r)
	}
	waited := func(model string, at time.Time) bool {
		return slices.Contains(rollingOut, model) || len(p.requests.where(func(r stream) bool { return r.server == model && r.openInSecond(at) })) > 0
	}
	for _, s := range p.history.sleeps(waited) {
		if slices.Contains(rollingOut, s.first.model) {
			continue
		}
		sleeps++
		if !s.wasNeeded {
			t.Errorf("%s has slept in vain at %s", s.first.model, s.first.seen.Format(time.StampMilli))
		}
	}
	requests := p.requests.where(func(stream) bool { return true })
	t.Logf("%d requests, %d sleeps", len(requests), sleeps)
	if t.Failed() {
		t.Log("the Pods:\n", p.history)
		for _, r := range requests {
			t.Log(r)
		}
	}
	return sleeps
}
