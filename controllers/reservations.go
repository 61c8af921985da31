package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// reservations tracks the resources that Volcano reserves for admitted gangs that are still waiting for nodes. It needs
// its own informer, because the manager's cache has only the PodGroups of ModelServings, while any workload, including
// a VLLMService, can block a queue.
type reservations struct {
	informer toolscache.SharedIndexInformer
}

// indexReserving is the name of the index of PodGroups for which Volcano has reserved resources. It is also the only
// value in that index.
const indexReserving = "reserving"

func newReservations(c client.WithWatch) (reservations, error) {
	all, err := newOptionalCache(c, volcano.API.NewGang(), volcano.API.NewGangList(), client.ObjectKey{})
	if err != nil {
		return reservations{}, err
	}
	err = all.informer.SetTransform(func(obj any) (any, error) {
		if pg, isGang := obj.(*volcano.PodGroup); isGang {
			return volcano.KeepWaiting(pg), nil
		}
		return obj, nil
	})
	if err != nil {
		return reservations{}, err
	}
	return reservations{all.informer}, all.informer.AddIndexers(toolscache.Indexers{indexReserving: func(obj any) ([]string, error) {
		if isReserving(obj) {
			return []string{indexReserving}, nil
		}
		return nil, nil
	}})
}

func isReserving(obj any) bool {
	pg, isGang := obj.(*volcano.PodGroup)
	return isGang && volcano.ReservationOf(pg) != nil
}

// run starts the informer, which calls changed when a reservation begins, changes or ends.
func (r reservations) run(ctx context.Context, changed func()) error {
	_, err := r.informer.AddEventHandler(toolscache.FilteringResourceEventHandler{
		FilterFunc: func(obj any) bool {
			_, isMissedDeletion := obj.(toolscache.DeletedFinalStateUnknown)
			return isMissedDeletion || isReserving(obj)
		},
		Handler: toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(any) { changed() },
			DeleteFunc: func(any) { changed() },
			UpdateFunc: func(before, after any) {
				if !volcano.SameReservation(before.(*volcano.PodGroup), after.(*volcano.PodGroup)) {
					changed()
				}
			},
		},
	})
	if err != nil {
		return fmt.Errorf("watch the PodGroups of all workloads: %w", err)
	}
	go r.informer.RunWithContext(ctx)
	return nil
}

// addTo adds the reservations to the snapshot of a model with a gang that Volcano has not admitted.
func (r reservations) addTo(s *state.Snapshot) {
	scheduler := &s.Schedulers.Volcano
	awaitsAdmission := func(o gang.Object) bool {
		pg, isPodGroup := o.(*volcano.PodGroup)
		return isPodGroup && volcano.AwaitsAdmission(pg)
	}
	if !volcano.Enabled(s.ModelServing, scheduler.Support) || !slices.ContainsFunc(s.Gangs, awaitsAdmission) {
		return
	}
	if !r.informer.HasSynced() {
		scheduler.RecallBlocker(s.ModelServing.Status.Conditions) // A new leader keeps the reported cause until its informer has synced.
		return
	}
	scheduler.Queue.Reservations = r.list()
}

func (r reservations) list() (all []volcano.Reservation) {
	reserving, _ := r.informer.GetIndexer().ByIndex(indexReserving, indexReserving) // The index exists.
	for _, pg := range reserving {
		all = append(all, *volcano.ReservationOf(pg.(*volcano.PodGroup)))
	}
	return all
}

// queueCheckInterval is how often a VLLMService with waiting Pods is reconciled to reread its Volcano queue. Changes to
// the queue do not trigger a reconcile.
const queueCheckInterval = 10 * time.Second

// explainPods adds to a VLLMService's snapshot why Volcano has not admitted the waiting Pods to their queue.
// It returns the delay until the next check, or 0 if no Pod is waiting.
func (s *schedulerObjects) explainPods(ctx context.Context, snapshot *vllm.Snapshot) (again time.Duration, err error) {
	if !slices.ContainsFunc(snapshot.Pods, volcano.IsWaiting) {
		return 0, nil
	}
	gangs := s.reservations.informer
	if !gangs.HasSynced() {
		snapshot.Blockers.Queue = volcano.RecallPodObstacles(snapshot.Pods, snapshot.VLLMService.Status.Conditions)
		return queueCheckInterval, nil
	}
	snapshot.Blockers.Queue = map[string]gang.Obstacles{}
	for _, pod := range snapshot.Pods {
		key := toolscache.NewObjectName(pod.Namespace, volcano.API.GangOf(pod)).String()
		cached, _, _ := gangs.GetStore().GetByKey(key) // A lookup in the in-memory store cannot fail.
		pg, exists := cached.(*volcano.PodGroup)
		if !volcano.IsWaiting(pod) || !exists || !volcano.AwaitsAdmission(pg) {
			continue
		}
		scheduler, err := volcano.Observe(ctx, s.get, volcano.Support{}, map[string]string{names.AnnotationQueue: pg.Spec.Queue})
		if err != nil {
			return 0, err
		}
		scheduler.Queue.Reservations = s.reservations.list()
		snapshot.Blockers.Queue[pod.Name] = scheduler.PodObstacles(pod, pg)
	}
	return queueCheckInterval, nil
}
