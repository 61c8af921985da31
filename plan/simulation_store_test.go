package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/action"
)

// kind identifies a kind of API object. Each kind has its own store, and scripts use its value in the step "sync".
type kind string

const (
	modelServings kind = "modelservings"
	pods          kind = "pods"
	services      kind = "services"
	podGroups     kind = "podgroups"
	revisions     kind = "revisions"
	// jobs are not in kinds, the list of caches that lag, because adding a kind to that list would change the steps of
	// every seed.
	jobs kind = "jobs"
	// workloads are Kueue's Workloads. Their cache lags too, but only the generators for Kueue produce steps for it.
	workloads kind = "workloads"
)

var kinds = []kind{modelServings, pods, services, podGroups, revisions}

func kindOf(o action.Object) kind {
	switch o.(type) {
	case *workloadv1alpha1.ModelServing:
		return modelServings
	case *corev1.Pod:
		return pods
	case *corev1.Service:
		return services
	case *schedulingv1beta1.PodGroup:
		return podGroups
	case *appsv1.ControllerRevision:
		return revisions
	case *batchv1.Job:
		return jobs
	case *kueue.Workload:
		return workloads
	}
	panic(fmt.Sprintf("the simulated API server does not serve %T", o))
}

// event is one change to a store. obj is nil if the object was deleted.
type event struct {
	name string
	obj  action.Object
}

// store simulates the API server and the manager's cache for one kind of object. objects is the current state, events
// is the log of all changes, and the cache lags by having applied only a prefix of that log.
type store struct {
	objects map[string]action.Object
	events  []event
	// cached is the manager's cache. It shows the state after events[:observed].
	cached   map[string]action.Object
	observed int
	// ownWrites is the number of events up to and including the manager's last write. A pass starts only after the
	// cache has received these events.
	ownWrites int
}

func newStore() *store {
	return &store{objects: map[string]action.Object{}, cached: map[string]action.Object{}}
}

// list returns the current objects, sorted by name.
func (s *store) list() []action.Object {
	all := slices.AppendSeq(make([]action.Object, 0, len(s.objects)), maps.Values(s.objects))
	slices.SortFunc(all, func(a, b action.Object) int { return strings.Compare(a.GetName(), b.GetName()) })
	return all
}

func (s *store) put(o action.Object) {
	s.objects[o.GetName()] = o
	s.events = append(s.events, event{o.GetName(), o})
}

func (s *store) remove(name string) {
	delete(s.objects, name)
	s.events = append(s.events, event{name: name})
}

// sync delivers up to n events to the cache and reports whether there were any.
func (s *store) sync(n int) bool {
	until := min(s.observed+n, len(s.events))
	moved := until > s.observed
	for ; s.observed < until; s.observed++ {
		e := s.events[s.observed]
		if e.obj == nil {
			delete(s.cached, e.name)
		} else {
			s.cached[e.name] = e.obj
		}
	}
	return moved
}

func (s *store) pending() int { return len(s.events) - s.observed }
