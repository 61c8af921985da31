package controllers

import (
	"context"
	"fmt"
	"slices"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/state"
)

// reservations are what Volcano keeps for gangs that wait for nodes. The manager's cache has only the PodGroups of
// ModelServings, but any workload can hold a queue, also a VLLMService.
type reservations struct{ informer toolscache.SharedIndexInformer }

// indexReserving is the name of the index of PodGroups with a reservation, and its only value.
const indexReserving = "reserving"

func newReservations(c client.WithWatch) (reservations, error) {
	all, err := newOptionalCache(c, volcano.API.NewGang(), volcano.API.NewGangList(), client.ObjectKey{})
	if err != nil {
		return reservations{}, err
	}
	err = all.informer.SetTransform(func(obj any) (any, error) {
		if pg, isGang := obj.(*volcano.PodGroup); isGang {
			return volcano.KeepReservation(pg), nil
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
func (r reservations) addTo(s state.Snapshot) error {
	scheduler, isVolcano := schedulers.Of(gang.Support(s.Gang)).Scheduler.(*volcano.Scheduler)
	if !isVolcano || !slices.ContainsFunc(s.PodGroups, volcano.AwaitsAdmission) {
		return nil
	}
	if !r.informer.HasSynced() {
		scheduler.RecallHold(s.ModelServing.Status.Conditions) // A new leader keeps the message until it knows better.
		return nil
	}
	reserving, err := r.informer.GetIndexer().ByIndex(indexReserving, indexReserving)
	if err != nil {
		return fmt.Errorf("list the PodGroups that wait for nodes: %w", err)
	}
	for _, pg := range reserving {
		scheduler.Queue.Reservations = append(scheduler.Queue.Reservations, *volcano.ReservationOf(pg.(*volcano.PodGroup)))
	}
	return nil
}
