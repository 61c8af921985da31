package simulation

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

// This file ends the trouble of a life, and judges what is left of it.

// countersOfWork are the gauges that must be 0 in a data plane without requests.
var countersOfWork = []string{
	usedSlotsMetric, "gangway_proxy_active_requests", "gangway_proxy_buffered_body_bytes",
	"gangway_proxy_model_open_requests", "gangway_proxy_model_waiting_requests", "gangway_proxy_role_open_requests",
}

// maxRounds is how many rounds of requests a data plane gets to use each server. The first rounds can be its probes.
const maxRounds = 4

// afterwards is what a life has left when its trouble has been over for recoveryTime.
type afterwards struct {
	// leftovers describes the counters that are not 0, and unused the servers that get no requests.
	leftovers, unused []string
	// overLimit is nil, or the only open request of a client, which its limit on open requests has kept from an answer.
	overLimit *request
	// auditCounters are by the number of the proxy Pod.
	auditCounters map[int]auditCounters
}

// endTrouble is for a world whose clients have left.
func (r *record) endTrouble(t *testing.T) {
	w := r.world
	w.locked(func() {
		for _, d := range w.deployments {
			d.heal(w.now)
		}
	})
	w.publish(t)
	for end := w.now + logTime; w.hasWork() && w.now < end; { // Engines that were frozen finish what they have kept.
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

// useEachServer sends rounds of short requests for the model's own name, until each of its servers has answered through a data plane.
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

// sendRound sends some calls at once with the key of a client, and returns them when they have ended.
func (r *record) sendRound(t *testing.T, name string, to *deployment, plane, calls int) (round []*call) {
	w := r.world
	c := &client{Name: name, Planes: []int{plane}, Tokens: 2, Parser: strictParser, Timeout: 5 * time.Second, Way: to.ownWay()}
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

func (j *judge) allIsAsBefore() {
	for _, detail := range j.leftovers {
		j.violate(violation{kind: "a counter is not free", detail: detail}, nil)
	}
	for _, detail := range j.unused {
		j.violate(violation{kind: "a server that works gets no requests", detail: detail}, nil)
	}
	if r := j.overLimit; r != nil {
		j.violate(violation{kind: "a client without open requests is at its limit", detail: r.result.detail}, r)
	}
}
