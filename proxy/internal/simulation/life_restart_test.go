package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"
)

// This file simulates a rolling restart of the Gateway. The proxy Pods are replaced one at a time, with a surge of one.

const (
	// preStop is how long a deleted proxy Pod keeps its connections. It is shorter than the default, so that the old Pods have
	// exited while the clients still send.
	preStop = 5 * time.Second
	// conversationClient is the name of the client with long conversations, each of which pauses between its turns.
	conversationClient = "writer"
	// peerNoticeDelay is how long a proxy Pod assumes that it takes to learn about a request that another Pod has sent.
	peerNoticeDelay = 250 * time.Millisecond
)

func restartGateway(s *setup, _ *rand.Rand) {
	s.troubleBegins, s.gatewayRestart = 8*time.Second, 8*time.Second
	s.add(&client{Name: conversationClient, AtOnce: 6, PerSecond: 0.4, Turns: 10, PromptBytes: 6000})
	s.at(s.gatewayRestart, "kubectl rollout restart deployment/llm-gangway")
}

// proxyPod contains the identity and the shutdown state of one proxy Pod, which a rolling restart needs.
type proxyPod struct {
	// pod is the Pod's unique number. A Pod and its replacement have the same value of pod % planes.
	pod int
	// stop drains the Pod, and then disconnects it from the control plane.
	stop       func()
	hasStopped *atomic.Bool
}

type restart struct {
	// starting is the new Pod that does not receive requests yet, or nil. isReady is true once that Pod is Ready.
	starting *dataPlane
	isReady  atomic.Bool
	replaced []dataPlane
}

// runningPods returns the proxy Pods that receive configuration, including Pods that are starting or draining.
func (w *world) runningPods() []dataPlane {
	pods := slices.Concat(w.dataPlanes[:], w.restart.replaced)
	if w.restart.starting != nil {
		pods = append(pods, *w.restart.starting)
	}
	return slices.DeleteFunc(pods, func(p dataPlane) bool { return p.hasStopped.Load() })
}

// continueRestart advances the restart. It is called at each step after the restart has begun.
func (w *world) continueRestart(t *testing.T) {
	r := &w.restart
	switch plane := len(r.replaced); {
	case plane == planes:
	case r.starting == nil:
		w.controlPlane.addLease(planeName(planes + plane))
		next := w.startDataPlane(t, planes+plane)
		r.starting = &next
		go func() {
			next.InheritPrompts(t.Context())
			r.isReady.Store(true)
		}()
	case r.isReady.Swap(false):
		old := w.dataPlanes[plane]
		w.dataPlanes[plane], r.starting, r.replaced = *r.starting, nil, append(r.replaced, old)
		time.AfterFunc(preStop, old.stop)
	}
	w.order.settle()
}

// serverStep is a map key that identifies a server at one step of the simulation.
type serverStep struct {
	server *engine
	time   time.Duration
}

// noteBusyServers is called at each step. It records the servers at which a request might have to wait, for prefill or for decode.
func (r *record) noteBusyServers(w *world) {
	if r.gatewayRestart == 0 {
		return
	}
	r.peersAt[w.now] = len(w.runningPods()) - 1
	for _, d := range w.deployments {
		for _, e := range d.engines {
			for _, server := range e.servers() {
				r.wasBusy[serverStep{server, w.now}] = !server.couldBeginAtOnce() || !e.couldBeginAtOnce() || e.spreadsList()
			}
		}
	}
}

// spreadsList reports whether the engine has spread an unfinished prompt list over its ranks. A proxy Pod cannot see
// which ranks have finished their part.
func (e *engine) spreadsList() bool {
	return slices.ContainsFunc(e.ranks(), func(rank *engine) bool {
		return slices.ContainsFunc(rank.jobs, func(j *job) bool { return j.isSpread && j.request != nil && j.request.Prompts > 0 })
	})
}

// mayLackShare reports whether a request may have left its conversation's server because its proxy Pod had no slot
// there. A Pod's queue has only its share of a server's slots, and a request waits for one of them only briefly. While
// the old Pods still have slots, one earlier request can use up a new Pod's share.
func (ck *checker) mayLackShare(r *request, server *engine) bool {
	if ck.NoQueue {
		return false
	}
	hasSmallShare := r.sent >= ck.gatewayRestart && r.sent < ck.gatewayRestart+preStop+rebalanceTime
	for other := range ck.requests {
		if hasSmallShare && other.number < r.number && other.pod == r.pod && other.closed >= r.sent && other.promptAt == server {
			return true
		}
	}
	return r.promptArrived > r.sent
}

// mayExpectBurst reports whether a request's proxy Pod had to assume that the server was full. A Pod cannot yet know
// what its peers have just sent, so it assumes that each peer has sent the server as much as it has itself. Otherwise,
// a burst would overfill that server.
func (ck *checker) mayExpectBurst(r *request, server *engine) bool {
	if r.paired > 0 { // A prefill server has no slots to overfill.
		return false
	}
	// The Pod chooses a server when it forwards the request, which is later than r.sent if the audit log delays the request.
	chosenAt := r.promptArrived
	open, justSent := 0, 0
	for other := range ck.requests {
		if other == r || other.promptAt != server || other.promptArrived > chosenAt || other.closed < chosenAt {
			continue
		}
		open += other.sequences()
		if other.pod == r.pod && chosenAt-other.promptArrived < peerNoticeDelay {
			justSent += other.sequences()
		}
	}
	return justSent > 0 && open+ck.peersAt[chosenAt]*justSent >= server.Slots
}

// mayBeReservedForList reports whether a request's proxy Pod had reserved slots on the server for later parts of a
// prompt list. Those parts wait in the Pod until the quarantine's isolation of the list ends.
func (ck *checker) mayBeReservedForList(r *request, server *engine) bool {
	for list := range ck.requests {
		isIsolated := list.spread > 0 && list.spread <= r.sent && r.sent <= list.isolationEnd()
		if isIsolated && list.pod == r.pod && slices.ContainsFunc(list.jobs, func(j *job) bool { return j.engine == server && j.arrived >= r.sent }) {
			return true
		}
	}
	return false
}

func (ck *checker) mayLeave(r *request, server *engine) bool {
	return leavesBusyServer.Applies(ck.wasBusyFor(r, server)) ||
		leavesSmallShare.Applies(ck.mayLackShare(r, server)) ||
		leavesExpectedBurst.Applies(ck.mayExpectBurst(r, server)) ||
		leavesReservedServer.Applies(ck.mayBeReservedForList(r, server))
}

// conversationsKeepTheirServer checks that conversations stay on their server while the Gateway restarts. A
// conversation may leave a busy server, as docs/load-balancing.md states. A proxy Pod learns that a prefill has
// finished only when it receives the first token, so the server must also have been free a moment earlier.
func (ck *checker) conversationsKeepTheirServer() {
	if ck.gatewayRestart == 0 {
		return
	}
	latest, afterRestart := map[string]*request{}, 0
	for r := range ck.requests {
		if r.Name != conversationClient || r.result.outcome != completed || r.promptAt == nil {
			continue
		}
		earlier := latest[r.topic]
		latest[r.topic] = r
		if earlier == nil || earlier.promptAt.model != r.promptAt.model { // Another check covers the choice of the model.
			continue
		}
		if earlier.pod < planes && r.pod >= planes {
			afterRestart++
		}
		if r.promptAt != earlier.promptAt && !ck.mayLeave(r, earlier.promptAt) {
			detail := fmt.Sprintf("%v reaches %s, and its previous turn reached %s", r, r.promptAt.name, earlier.promptAt.name)
			ck.violate(violation{kind: "a conversation leaves a free server", detail: detail}, r)
		}
	}
	if afterRestart == 0 && !conversationsAreRejected.Applies(slices.ContainsFunc(ck.callsOf(conversationClient), ck.wasDelayedByAuditLog)) {
		ck.violate(violation{kind: "no conversation continues through a new proxy Pod"}, nil)
	}
}

func (ck *checker) wasBusyFor(r *request, server *engine) bool {
	for at := r.sent - step; at <= r.promptArrived; at += step {
		if ck.wasBusy[serverStep{server, at}] {
			return true
		}
	}
	return false
}

// notePrompt records the first server that receives a request's prompt. With prefill and decode, that is the prefill server.
func (r *request) notePrompt(at *engine, now time.Duration) {
	if r.promptAt == nil {
		r.promptAt, r.promptArrived = at, now
	}
}
