// Package apply performs the API writes that a planner requests, so that the planners never access the cluster
// themselves.
//
// It does not make decisions. It performs each Action as given, or returns a Fault (a failed write) with the API
// server's message. It also makes the writes safe: a create that finds an existing object succeeds only if that object
// has the same owner, an update sends the observed resourceVersion, and a delete sends the observed UID.
package apply

import (
	"context"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
)

// DefaultParallel is the default limit on parallel writes in one reconcile.
const DefaultParallel = 32

// Writer performs planned writes for one kind of owner, such as ModelServings. The only state that it keeps between
// calls is the set of owners for which the Pod webhook is being skipped.
type Writer struct {
	// Client performs the writes. It is not used for reads, which may be cached.
	Client client.Client
	// Live reads directly from the API server. It is used only to inspect objects that already exist, and to check the
	// owner before an adoption.
	Live client.Reader
	// Recorder emits Events about the owner.
	Recorder recorder.EventRecorder
	// Parallel limits the number of parallel writes. If it is 0, DefaultParallel is used.
	Parallel int

	// skips holds the recent reasons for bypassing the Pod webhook, keyed by the owner's UID or by allOwners. It is nil
	// unless InjectPods was called.
	skips *cache.Expiring
}

// Work holds the writes of one reconcile, except for the status update. As in plan.Plan, Before runs first, then
// Sequences, and then After.
type Work struct {
	Before    []action.Action
	Sequences []action.Sequence
	After     []action.Action
	// Outdated reports whether the owner has changed since the work was planned. Once it returns true, no further
	// sequences are started. If it is nil, the work is never outdated.
	Outdated func() bool
	// Consume makes Do clear the stages of each sequence that has succeeded, so that a large model's objects are not
	// held in memory twice, in the plan and in the cache.
	Consume bool
}

// Result is the outcome of Writer.Do. Both lists are in the same order as the actions in the Work.
type Result struct {
	// Written lists the successful writes, which the cache must eventually show.
	Written []Written
	// Faults lists the writes that failed. It does not include actions that were skipped because of a failure.
	Faults []action.Fault
	// Outdated is true if some of the work was skipped because the owner has changed.
	Outdated bool
}

// Written describes an object after a write. Two other outcomes also count as writes, because they show that the cache
// was stale: a create that finds an existing object with the same owner, and a delete that finds no object.
type Written struct {
	schema.GroupVersionKind
	Verb action.Verb
	Name string
	UID  types.UID
	// ResourceVersion is the version of the object after a Create or an Update.
	ResourceVersion string
}

// Do performs the writes in work on behalf of owner. The work is complete if the result has no Faults, the result is
// not Outdated, and ctx is not done.
func (w *Writer) Do(ctx context.Context, owner client.Object, work Work) Result {
	r := w.run(owner)
	all := outcome{done: true}
	for _, a := range work.Before {
		if all.add(r.stage(ctx, 0, []action.Action{a})); !all.done {
			return all.Result
		}
	}
	if all.add(r.sequences(ctx, work)); !all.done {
		return all.Result
	}
	all.add(r.stage(ctx, 0, work.After))
	return all.Result
}

// run holds the state of one call to Do.
type run struct {
	*Writer
	owner   client.Object
	creates *limiter
	others  *limiter
	active  int

	reportingSkip sync.Mutex
	ownerCheck    sync.Once
	ownerErr      error
}

func (w *Writer) run(owner client.Object) *run {
	parallel := w.Parallel
	if parallel <= 0 {
		parallel = DefaultParallel
	}
	return &run{
		Writer: w, owner: owner, active: parallel,
		creates: newLimiter(1, parallel),
		others:  newLimiter(parallel, parallel),
	}
}

// outcome is the result of a part of the work. done is true if every action has succeeded, or has failed in a way that
// does not block later actions.
type outcome struct {
	Result
	done bool
}

func (o *outcome) add(part outcome) {
	o.Written = append(o.Written, part.Written...)
	o.Faults = append(o.Faults, part.Faults...)
	o.Outdated = o.Outdated || part.Outdated
	o.done = o.done && part.done
}

func sum(parts []outcome) outcome {
	all := outcome{done: true}
	for _, part := range parts {
		all.add(part)
	}
	return all
}

// sequences runs the work's sequences in parallel. Creates from an earlier sequence take priority over creates from a
// later one, so that the ServingGroups with the lowest ordinals are complete if not all objects can be created.
func (r *run) sequences(ctx context.Context, work Work) outcome {
	all := make([]outcome, len(work.Sequences))
	var mu sync.Mutex
	started := 0
	next := func() (i int, ok bool) {
		mu.Lock()
		defer mu.Unlock()
		// The first sequence always runs, so frequent changes do not stop all progress.
		if started > 0 && started < len(all) && work.Outdated != nil && work.Outdated() {
			all[started].Outdated, started = true, len(all)
		}
		started++
		return started - 1, started <= len(all)
	}
	// Goroutines are reused, because each new one has to grow its stack several times for a request.
	var wg sync.WaitGroup
	for range min(r.active, len(all)) {
		wg.Go(func() {
			for i, ok := next(); ok; i, ok = next() {
				if all[i] = r.sequence(ctx, i, work.Sequences[i].Stages); work.Consume && all[i].done && len(all[i].Faults) == 0 {
					work.Sequences[i].Stages = nil
				}
			}
		})
	}
	wg.Wait()
	return sum(all)
}

func (r *run) sequence(ctx context.Context, rank int, stages [][]action.Action) outcome {
	all := outcome{done: true}
	for i := 0; i < len(stages) && all.done; i++ {
		all.add(r.stage(ctx, rank, stages[i]))
	}
	return all
}

// stage runs the actions of one stage in parallel. rank is the index of their sequence, and lower ranks take priority.
func (r *run) stage(ctx context.Context, rank int, actions []action.Action) outcome {
	all := make([]outcome, len(actions))
	var wg sync.WaitGroup
	for i, a := range actions {
		if act := func() { all[i] = r.act(ctx, rank, a) }; i < len(actions)-1 {
			wg.Go(act)
		} else {
			act()
		}
	}
	wg.Wait()
	return sum(all)
}

// act waits until the limiter allows another write, performs one action, and records its metrics and its Event.
func (r *run) act(ctx context.Context, rank int, a action.Action) outcome {
	limiter := r.others
	if a.Verb == action.Create {
		limiter = r.creates
	}
	if !limiter.acquire(ctx, rank) {
		return outcome{}
	}
	written, wrote, failure := r.write(ctx, a)
	overwritten := failure != nil && (failure.Kind == action.Overwritten || failure.Kind == foreignmutations.KindHarmfulChange)
	limiter.release(failure == nil || overwritten)
	gvk := r.gvk(a.Object)
	if failure != nil {
		// A rejected Job does not mean that Pods would be rejected, and must not keep a model from scaling or
		// recovering.
		_, isJob := a.Object.(*batchv1.Job)
		if failure.stopsCreates && !isJob {
			r.creates.stop()
		}
		metrics.RecordWriteFailure(failure.Fault, gvk.Kind)
		return outcome{Faults: []action.Fault{failure.Fault}, done: overwritten || a.Optional && !failure.stale}
	}
	if wrote {
		metrics.RecordWrite(a, gvk.Kind)
		if a.Event != nil {
			r.Emit(r.owner, string(a.Verb), *a.Event)
		}
	}
	return outcome{Written: []Written{{
		GroupVersionKind: gvk, Verb: a.Verb, Name: written.GetName(), UID: written.GetUID(), ResourceVersion: written.GetResourceVersion(),
	}}, done: true}
}
