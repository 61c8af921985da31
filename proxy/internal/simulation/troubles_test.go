package simulation

import (
	"slices"
	"syscall"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

const (
	// An engine crashes after it has generated crashAfter tokens for a crashing request, and is back after restartTime.
	crashAfter  = 10
	restartTime = 5 * time.Second
	// nodeTimeout is how long Kubernetes takes to notice a lost node.
	nodeTimeout = 40 * time.Second
)

// causeTroubles injects the failures that are due in this step, such as crashes, connection resets and node losses.
func (d *deployment) causeTroubles(now time.Duration) {
	for _, e := range d.engines {
		if slices.Contains(d.MeshRestarts, now) {
			for _, p := range e.pods() {
				p.cutConnections(now, syscall.ECONNRESET)
			}
		}
		if r := e.crashingRequest(); r != nil {
			e.crash(now)
			d.crashes[r.plane]++
			d.lastRestart = now + restartTime
			r.deployment.story.note(now, "%v crashes %s", r, e.name)
		}
	}
	if d.Outage.Kind == vanishes && d.Outage.From == now {
		d.wanted = 0
		for _, e := range d.engines {
			e.cutConnections(now, syscall.ECONNRESET)
			e.stop()
		}
	}
	d.causeWorkerLoss(now)
	if d.LosesNode == 0 {
		return
	}
	switch e := d.engines[0]; now {
	case d.LosesNode:
		e.freezes = append(e.freezes, freeze{From: now, Until: time.Hour})
		e.listener.setState(unreachable)
	case d.LosesNode + tcpconn.LostAfter:
		e.cutConnections(now, syscall.ETIMEDOUT)
	case d.LosesNode + nodeTimeout:
		e.isLeaving = true
	}
}

// heal ends the outage, the freezes and the defects of all remaining engines, and lifts any hold on the rollout.
func (d *deployment) heal(now time.Duration) {
	d.Outage.Until, d.isLifted = now, true
	for _, e := range d.engines {
		for _, server := range e.servers() {
			server.freezes, server.defect = nil, defect{}
		}
	}
}

// crashingRequest returns a request that crashes one of the Pod's ranks in this step, or nil.
func (e *engine) crashingRequest() *request {
	for _, rank := range e.ranks() {
		for _, j := range rank.jobs {
			if j.request != nil && j.request.CrashesEngines && j.sequences[0].generated >= crashAfter {
				return j.request
			}
		}
	}
	return nil
}

func (e *engine) crash(now time.Duration) {
	e.listener.setState(refusing)
	time.AfterFunc(restartTime, func() { e.listener.setState(accepting) })
	e.cutConnections(now, syscall.ECONNRESET)
	for _, rank := range e.ranks() {
		rank.readTokens, rank.generatedTokens = 0, 0
		clear(rank.cached)
	}
}

func (e *engine) cutConnections(now time.Duration, err error) {
	for _, rank := range e.ranks() {
		for _, j := range rank.jobs {
			if j.request != nil {
				j.request.wasCut = true
			}
		}
		rank.jobs, rank.lastCut = nil, now
	}
	e.listener.cutConnections(err)
}
