package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/forecast/forecasttest"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// TestForecastsComeTrue compares the forecasts of 200 random changes with what the controllers do. With -short and in
// make test-full, there are ten.
func TestForecastsComeTrue(t *testing.T) {
	t.Parallel()
	const changes = 5
	modelServings := 40
	few := testing.Short() || !gangwaytesting.AllVariants()
	if few {
		modelServings = 2
	}
	env := newTestEnv(t)
	h := env.newHistory()
	var recreated atomic.Int64
	t.Run("seeds", func(t *testing.T) {
		for seed := range modelServings {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				own := *env
				own.TB = t
				f := &forecastTest{testEnv: &own, history: h, SpecGenerator: gangwaytesting.NewSpecGenerator(uint64(seed)), recreated: &recreated}
				f.create(fmt.Sprintf("m%d", seed))
				for f.compared = 0; f.compared < changes && !t.Failed(); {
					f.change()
				}
			})
		}
	})
	if n := recreated.Load(); !few && !t.Failed() && n < 100 {
		t.Errorf("only %d Pods were recreated; the changes are too small", n)
	}
}

// forecastTest changes a ModelServing.
type forecastTest struct {
	*testEnv
	gangwaytesting.SpecGenerator
	history *history
	ms      *workloadv1alpha1.ModelServing
	// log contains the changes so far.
	log []string
	// changed is when the last change began, in whole seconds as in a status.
	changed time.Time
	// compared is the number of forecasts that were compared.
	compared int
	// recreated counts the Pods that the changes of all tests recreated.
	recreated *atomic.Int64
}

// create creates a ModelServing and compares the result with its forecast.
func (f *forecastTest) create(name string) {
	f.Helper()
	// A slow test must not reach the progress deadline.
	spec := strings.Replace(f.Spec(), "deadline=120", "deadline=1200", 1)
	f.log = append(f.log, spec)
	f.ms = gangwaytesting.ParseSpec(name, spec)
	f.testEnv.create(f.ms)
	f.compare(state.Snapshot{ModelServing: f.ms})
}

// change changes the ModelServing in one or two fields and compares the result with its forecast.
func (f *forecastTest) change() {
	f.Helper()
	before := f.history.snapshot(f.testEnv, f.ms)
	updated := before.ModelServing.DeepCopy()
	var changes []string
	for equality.Semantic.DeepEqual(updated.Spec, before.ModelServing.Spec) || f.IntN(3) == 0 {
		change := f.Change(updated)
		gangwaytesting.ChangeSpec(updated, strings.Fields(change)...)
		changes = append(changes, change)
	}
	f.log = append(f.log, strings.Join(changes, ", "))
	f.changed = f.clock.time().Truncate(time.Second)
	if err := f.client.Patch(context.Background(), updated, client.MergeFrom(before.ModelServing)); err != nil {
		f.Fatalf("%s: %v", f.log, err)
	}
	f.ms = updated
	before.ModelServing = updated
	if hasNewBrokenImage(before) {
		f.settle() // The forecast cannot know that the image is broken.
		return
	}
	f.compare(before)
}

// hasNewBrokenImage reports whether new Pods can have a broken image that no existing Pod has.
func hasNewBrokenImage(s state.Snapshot) bool {
	const broken = "broken"
	if slices.ContainsFunc(s.Pods, func(p *corev1.Pod) bool { return strings.Contains(p.Spec.Containers[0].Image, broken) }) {
		return false
	}
	for _, r := range s.Revisions {
		if r.Name == s.ModelServing.Status.CurrentRevision && strings.Contains(string(r.Data.Raw), broken) {
			return true
		}
	}
	return slices.ContainsFunc(s.ModelServing.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return strings.Contains(r.EntryTemplate.Spec.Containers[0].Image, broken)
	})
}

// compare waits until nothing changes any more, and compares the result with the forecast. before has the observed
// objects and the new spec.
func (f *forecastTest) compare(before state.Snapshot) {
	f.Helper()
	before.Schedulers, before.Route = gangtest.Volcano(), route.ForModelServing(before.ModelServing)
	predicted, err := forecast.Run(forecast.Input{Snapshot: before, Now: f.clock.time()})
	if err != nil {
		f.Fatalf("%s: %v", f.log, err)
	}
	after := f.settle()
	f.compared++
	f.recreated.Add(int64(len(predicted.Recreated)))
	// If the change resumes a rollout, the forecast cannot know in which second the controller gets to it.
	if resumed := after.ModelServing.Status.RolloutResumeTime; f.isSinceChange(resumed) && f.isSinceChange(predicted.Final.RolloutResumeTime) {
		predicted.Final.RolloutResumeTime = resumed
	}
	observed := forecasttest.Observed{Before: before.Pods, After: after.Pods, Statuses: f.history.statusesOf(f.testEnv, after.ModelServing)}
	if diff := forecasttest.Compare(predicted, observed); diff != "" {
		f.Errorf("the forecast is wrong: %s\nchanges:\n  %s", diff, strings.Join(f.log, "\n  "))
	}
}

func (f *forecastTest) isSinceChange(t *metav1.Time) bool {
	return t != nil && !t.Time.Before(f.changed)
}

// settle waits until neither the controllers nor the kubelet will change anything, and returns the state.
func (f *forecastTest) settle() state.Snapshot {
	f.Helper()
	var s state.Snapshot
	gangwaytesting.Eventually(f, strings.Join(f.log, "; "), func(context.Context) error {
		s = f.history.snapshot(f.testEnv, f.ms)
		if s.ModelServing.Status.ObservedGeneration != f.ms.Generation {
			return errors.New("the status is of another generation")
		}
		for _, p := range s.Pods {
			if p.DeletionTimestamp != nil || len(p.Status.ContainerStatuses) == 0 {
				return fmt.Errorf("Pod %s is starting or terminating", p.Name)
			}
		}
		p := plan.Compute(s, f.clock.time())
		if len(p.Before)+len(p.Sequences)+len(p.After) > 0 {
			return errors.New("the planner wants to write")
		}
		if diff := cmp.Diff(s.ModelServing.Status, p.Status); diff != "" {
			return fmt.Errorf("the status is not up to date:\n%s", diff)
		}
		return nil
	})
	return s
}

// history contains all versions of the ModelServings in a namespace.
type history struct {
	gatherer *gather.ModelServings
	cache    cache.Cache

	mu       sync.Mutex
	versions map[string][]*workloadv1alpha1.ModelServing
}

func (env *testEnv) newHistory() *history {
	env.Helper()
	env.waitForSync()
	// With another cache, the next change could reach the manager before the end of the last one.
	h := &history{cache: env.manager.GetCache(), versions: map[string][]*workloadv1alpha1.ModelServing{}}
	h.gatherer = &gather.ModelServings{
		Cache: h.cache, Live: env.client,
		Schedulers: func(context.Context) (schedulers.Set, error) { return gangtest.Volcano(), nil },
		// The API server has no queue and no configuration of Volcano. Asking it at each poll makes a quarter of all requests.
		Volcano: func(_ context.Context, key client.ObjectKey, _ gang.Object) error {
			return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
		},
		Route: func(_ context.Context, ms *workloadv1alpha1.ModelServing) (route.Input, error) {
			return route.ForModelServing(ms), nil
		},
	}
	informer, err := h.cache.GetInformer(context.Background(), &workloadv1alpha1.ModelServing{})
	if err != nil {
		env.Fatal(err)
	}
	record := func(obj any) {
		h.mu.Lock()
		defer h.mu.Unlock()
		ms := obj.(*workloadv1alpha1.ModelServing)
		h.versions[ms.Name] = append(h.versions[ms.Name], ms)
	}
	_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{AddFunc: record, UpdateFunc: func(_, obj any) { record(obj) }})
	if err != nil {
		env.Fatal(err)
	}
	return h
}

// snapshot returns what the planner observes now.
func (h *history) snapshot(env *testEnv, ms *workloadv1alpha1.ModelServing) state.Snapshot {
	env.Helper()
	now := &workloadv1alpha1.ModelServing{}
	if err := h.cache.Get(context.Background(), client.ObjectKeyFromObject(ms), now); err != nil {
		return state.Snapshot{ModelServing: &workloadv1alpha1.ModelServing{}}
	}
	s, err := h.gatherer.Snapshot(context.Background(), now)
	if err != nil {
		env.Fatal(err)
	}
	return s
}

// statusesOf returns the statuses that the controllers wrote for the current generation of ms, up to this version.
func (h *history) statusesOf(env *testEnv, ms *workloadv1alpha1.ModelServing) []workloadv1alpha1.ModelServingStatus {
	env.Helper()
	var statuses []workloadv1alpha1.ModelServingStatus
	gangwaytesting.Eventually(env, "the event of the last status", func(context.Context) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		statuses = nil
		for _, v := range h.versions[ms.Name] {
			if v.Status.ObservedGeneration == ms.Generation {
				statuses = append(statuses, v.Status)
			}
			if v.ResourceVersion == ms.ResourceVersion {
				return nil
			}
		}
		return errors.New("there was no such event")
	})
	return statuses
}
