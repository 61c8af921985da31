package simulation

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

// This file ends a scenario's failure or overload, and checks that the proxy Pods recover completely.

// countersOfWork are the gauges that must be 0 in a proxy Pod without requests.
var countersOfWork = []string{
	usedSlotsMetric, "gangway_proxy_active_requests", "gangway_proxy_buffered_body_bytes",
	"gangway_proxy_model_open_requests", "gangway_proxy_model_waiting_requests", "gangway_proxy_role_open_requests",
}

// maxRounds is how many rounds of requests a proxy Pod gets to show that it uses every server. The Pod may spend the
// first rounds on probes.
const maxRounds = 4

// afterwards is the state of a run after its failure or overload has been over for at least recoveryTime.
type afterwards struct {
	// leftovers describes the counters that have not returned to 0, and unused describes the servers that receive no
	// requests.
	leftovers, unused []string
	// overLimit is a request that failed although it was the only open request of a client whose maxOpenRequests is 1.
	// It is nil if there is no such request.
	overLimit *request
	// auditCounters contains the audit log's metrics, by the number of the proxy Pod.
	auditCounters map[int]auditCounters
}

// endTrouble repairs all engines, waits for the proxy Pods to recover, and records their state in r.afterwards. The
// clients must already have disconnected.
func (r *record) endTrouble(t *testing.T) {
	w := r.world
	w.locked(func() {
		for _, d := range w.deployments {
			d.heal(w.now)
		}
	})
	w.publish(t)
	for end := w.now + logTime; w.hasWork() && w.now < end; { // Let the engines that were frozen finish their remaining jobs.
		w.generate()
	}
	pause := max(recoveryTime, w.timeUntilAuditLogRecovers())
	time.Sleep(pause)
	w.settled(func() { w.now += pause })
	r.findLeftovers()
	for plane := range max(1, len(r.client("app").Planes)) {
		for _, d := range r.ownDeployments() {
			r.useEachServer(t, d, plane)
		}
	}
	r.auditCounters = w.awaitAuditRecords()
}

func (w *world) hasWork() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.ContainsFunc(w.deployments, func(d *deployment) bool {
		return slices.ContainsFunc(d.engines, func(e *engine) bool { return !e.isIdle() })
	})
}

func (r *record) findLeftovers() {
	for plane, p := range r.world.dataPlanes {
		for _, family := range must(p.Gather()) {
			for _, series := range family.GetMetric() {
				if slices.Contains(countersOfWork, family.GetName()) && series.GetGauge().GetValue() != 0 {
					r.leftovers = append(r.leftovers, fmt.Sprintf("data plane %d has %s %v", plane, family.GetName(), series))
				}
			}
		}
	}
	for _, m := range r.models {
		total := r.world.controlPlane.total(m)
		for _, requests := range total.InSequences() {
			if requests.All() > 0 {
				r.leftovers = append(r.leftovers, fmt.Sprintf("the autoscaler of %s sees %+v", m.name(), requests))
			}
		}
	}
}

// useEachServer sends rounds of short requests for the model's own name through one proxy Pod, until each of the
// model's servers has served a request. It records the servers that are still unused after maxRounds.
func (r *record) useEachServer(t *testing.T, d *deployment, plane int) {
	var servers []*engine
	unused := map[string]int{}
	r.world.locked(func() {
		for _, e := range d.routed() {
			servers = append(servers, e.servers()...)
		}
		for _, s := range servers {
			unused[s.name] = s.generatedTokens
		}
	})
	for round := 0; round < maxRounds && len(unused) > 0; round++ {
		r.sendRound(t, "app", d, plane, len(servers))
		r.world.locked(func() {
			for _, s := range servers {
				if s.generatedTokens > unused[s.name] {
					delete(unused, s.name)
				}
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(unused)) {
		r.unused = append(r.unused, fmt.Sprintf("data plane %d sends nothing to %s", plane, name))
	}
	hasLimitOfOne := func(c *client) bool { return c.MaxOpenRequests == 1 }
	if i := slices.IndexFunc(d.Clients, hasLimitOfOne); i >= 0 && servers != nil {
		alone := r.sendRound(t, d.Clients[i].Name, d, plane, 1)[0]
		if !alone.succeeded() {
			r.overLimit = alone.last
		}
	}
}

// sendRound sends several calls at once with the named client's API key, and returns them when they have ended.
func (r *record) sendRound(t *testing.T, name string, to *deployment, plane, calls int) (round []*call) {
	w := r.world
	c := &client{Name: name, Planes: []int{plane}, Tokens: 2, Parser: strictParser, Timeout: 5 * time.Second, Target: to.ownTarget()}
	sender := &caller{client: c, deployment: w.deployments[0], random: life{seed: uint64(len(w.requests))}.random("afterwards")}
	for range calls {
		next := sender.newCall(w.now)
		round = append(round, next)
		w.send(t, next)
		w.order.settle()
	}
	for isOpen := true; isOpen; {
		w.generate()
		w.locked(func() { isOpen = slices.ContainsFunc(round, func(c *call) bool { return c.last.result == nil }) })
	}
	return round
}

func (ck *checker) allIsAsBefore() {
	for _, detail := range ck.leftovers {
		ck.violate(violation{kind: "a counter is not free", detail: detail}, nil)
	}
	for _, detail := range ck.unused {
		ck.violate(violation{kind: "a server that works gets no requests", detail: detail}, nil)
	}
	if r := ck.overLimit; r != nil {
		ck.violate(violation{kind: "a client without open requests is at its limit", detail: r.result.detail}, r)
	}
}
