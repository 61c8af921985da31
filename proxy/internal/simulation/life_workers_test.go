package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// This file simulates a multi-node replica that loses the node of a worker. The engine's API server keeps all requests
// open.

const (
	// workerTimeout is a shorter substitute for nodeTimeout, so that clients are still sending when the node is known
	// to be unreachable.
	workerTimeout = 8 * time.Second
	// rescueTime is how long a request may stay open after its worker is known to be lost. It covers the pause between
	// two health checks, one check, and the response of another server.
	rescueTime = 2*health.MinWatchPeriod + 10*time.Second
)

// workerLoss describes how the first replica of a model loses a worker's node. No worker is lost if From is 0.
type workerLoss struct {
	From      time.Duration
	OfPrefill bool
	// LeavesEndpoints is true if the replica is removed from the endpoints and replaced as soon as its node is known to
	// be unreachable.
	LeavesEndpoints bool
}

func (l workerLoss) known() time.Duration { return l.From + workerTimeout }

func loseWorker(s *setup, random *rand.Rand) {
	s.WorkerLoss = workerLoss{From: 8 * time.Second, OfPrefill: oneIn(random, 2), LeavesEndpoints: oneIn(random, 2)}
	s.troubleBegins, s.ListsDraining = s.WorkerLoss.From, false
	s.before("Give each role a worker on another node.")
	s.at(s.troubleBegins, "Switch off the node of one worker of %s: %+v", modelName, s.WorkerLoss)
}

// causeWorkerLoss freezes the affected Pod when its worker is lost, and may remove the replica once the loss is known.
// It must be called in each step.
func (d *deployment) causeWorkerLoss(now time.Duration) {
	switch loss := d.WorkerLoss; {
	case loss.From == 0, len(d.engines) == 0:
	case now == loss.From:
		d.withoutWorker = d.engines[0]
		if loss.OfPrefill && d.PrefillDecode {
			d.withoutWorker = d.engines[0].prefill
		}
		for _, rank := range d.withoutWorker.ranks() {
			rank.freezes = []freeze{{From: now, Until: time.Hour}}
		}
	case now == loss.known():
		d.engines[0].isLeaving = loss.LeavesEndpoints
	}
}

func (d *deployment) lostWorkers(now time.Duration) *balancing.LostWorkers {
	if d.withoutWorker == nil || now < d.WorkerLoss.known() || !d.withoutWorker.isFrozen(now) {
		return nil
	}
	return &balancing.LostWorkers{Servers: []string{d.withoutWorker.address()}}
}

// noRequestWaitsForLostWorker checks that requests at a replica with a lost worker end within rescueTime after the loss
// is known. It skips background responses, which have no open request that the proxy could end.
func (ck *checker) noRequestWaitsForLostWorker() {
	lost := ck.world.deployments[0].withoutWorker
	for r := range ck.requests {
		hasMetLoss := lost != nil && slices.ContainsFunc(r.seenBy, func(e *engine) bool { return e.ip == lost.ip })
		if hasMetLoss && !backgroundAtLostNode.Applies(r.InBackground) && r.closed > max(r.sent, ck.WorkerLoss.known())+rescueTime {
			ck.violate(violation{kind: "a request waits for a lost worker", detail: fmt.Sprintf("%v is open until %v", r, r.closed)}, r)
		}
	}
}
