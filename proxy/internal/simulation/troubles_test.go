package simulation

import (
	"slices"
	"syscall"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/tcp"
)

const (
	// An engine dies crashAfter tokens into the answer to a request that crashes it, and is back after restartTime.
	crashAfter  = 10
	restartTime = 5 * time.Second
	// nodeTimeout is how long Kubernetes takes to notice a lost node.
	nodeTimeout = 40 * time.Second
)

// causeTroubles begins and ends those that are due in this step.
func (d *deployment) causeTroubles(now time.Duration) {
	for _, e := range d.engines {
		if slices.Contains(d.MeshRestarts, now) {
			e.cutConnections(syscall.ECONNRESET)
		}
		if slices.ContainsFunc(e.jobs, (*job).crashesEngine) {
			e.crash()
			d.lastRestart = now + restartTime
		}
	}
	if d.LosesNode == 0 {
		return
	}
	switch e := d.engines[0]; now {
	case d.LosesNode:
		e.freezes = append(e.freezes, freeze{From: now, Until: time.Hour})
		e.listener.setState(unreachable)
	case d.LosesNode + tcp.LostAfter:
		e.cutConnections(syscall.ETIMEDOUT)
	case d.LosesNode + nodeTimeout:
		e.isLeaving = true
	}
}

func (j *job) crashesEngine() bool {
	return j.request != nil && j.request.CrashesEngines && j.sequences[0].generated >= crashAfter
}

func (e *engine) crash() {
	e.listener.setState(refusing)
	time.AfterFunc(restartTime, func() { e.listener.setState(accepting) })
	e.cutConnections(syscall.ECONNRESET)
	e.readTokens, e.generatedTokens = 0, 0
	clear(e.cached)
}

func (e *engine) cutConnections(err error) {
	for _, j := range e.jobs {
		if j.request != nil {
			j.request.wasCut = true
		}
	}
	e.jobs = nil
	e.listener.cutConnections(err)
}
