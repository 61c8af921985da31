package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// This file adds the audit log to a scenario, with failures of its endpoint, a second team, and a flood of large
// prompts.

const (
	// auditRecordSize is large enough for the largest prompt in any scenario, so no record may be truncated.
	auditRecordSize = 256 << 10
	// The small audit buffer holds about 70 open requests, and the large buffer holds the requests of any failure
	// scenario.
	smallAuditBuffer, largeAuditBuffer = 4 << 20, 32 << 20
	exportRetryAfter                   = 7 * time.Second
	// exportPause is the longest time between two attempts to export to a failing endpoint.
	exportPause = exportRetryAfter
	// exportTimeout is how long a proxy Pod waits for an audit endpoint that does not respond.
	exportTimeout = 30 * time.Second
	// deliveryTime covers the retries after which a poison record (a record that the endpoint always rejects) is sent
	// without its content.
	deliveryTime = time.Minute
)

type auditSettings struct {
	HasAuditLog     bool
	AuditOnFailure  auditlog.OnFailure
	AuditBufferSize int
	// AuditExcludes is the value of auditLogExcludeModels.
	AuditExcludes string
	// AuditFailures are sorted by start time. If two overlap, the earlier one applies.
	AuditFailures []failureWindow
	AuditMove     endpointMove
}

// endpointMove is an outage of the audit endpoint from which the original host never recovers. The operator first
// configures a mistyped host that does not work either, and then a working host. The zero value means that the endpoint
// does not move.
type endpointMove struct {
	begins                         time.Duration
	ofOriginalHost, ofMistypedHost endpointFailure
}

// The operator configures the mistyped host and then the working host at these times after the start of an
// endpointMove.
const mistypedAfter, correctedAfter = 2 * time.Second, 5 * time.Second

func (m endpointMove) hostAt(now time.Duration) auditHost {
	switch {
	case m.begins == 0 || now < m.begins+mistypedAfter:
		return originalHost
	case now < m.begins+correctedAfter:
		return mistypedHost
	}
	return newHost
}

func addAuditLog(s *setup, random *rand.Rand) {
	s.HasAuditLog, s.AuditOnFailure, s.AuditBufferSize = true, auditlog.Reject, largeAuditBuffer
	if oneIn(random, 6) {
		s.AuditOnFailure = auditlog.Drop
	}
	s.AuditExcludes = pick(random, "", "a/"+providerName, "a/"+providerName+",a/"+spareName, "a/"+modelName)
	search := &client{Name: "search", PerSecond: 0.8, Tokens: 5, PromptBytes: 200}
	secondTeam := s.addNeighbor("b", "search", search)
	if oneIn(random, 2) {
		s.AuditBufferSize = smallAuditBuffer
		s.floodAuditLog(pick(random, 4*time.Second, 12*time.Second, s.duration-8*time.Second))
	}
	s.before(fmt.Sprintf("Set auditLogEndpoint, auditLogSecret, auditLogOnFailure: %s, auditLogBufferSize: %d, auditLogMaxRecordSize: %d and auditLogExcludeModels: %q.",
		s.AuditOnFailure, s.AuditBufferSize, auditRecordSize, s.AuditExcludes))
	s.before(fmt.Sprintf("Send %v short requests a second to a model in the namespace %s.", search.PerSecond, secondTeam.Team))
	s.failAuditEndpoint(random)
	for _, window := range s.AuditFailures {
		if window.failure == refusesPoisonRecord {
			poison := &client{Name: poisonClient, From: window.From, AtOnce: pick(random, 1, 2), Tokens: 5, SystemBytes: 100, PromptBytes: 200}
			secondTeam.Clients = append(secondTeam.Clients, poison)
		}
	}
	if oneIn(random, 3) {
		s.moveAuditEndpoint(random)
	}
}

// addNeighbor adds a model whose engine has capacity for all of its requests, so that they affect other models only
// through the audit log.
func (s *setup) addNeighbor(team, name string, clients ...*client) *model {
	m := &model{Team: team, Name: name, IsNeighbor: true, Engines: 1, Slots: 1000, NoQueue: true, StreamInterval: 100, Clients: clients}
	s.neighbors = append(s.neighbors, m)
	return m
}

// floodAuditLog makes the first team send more prompt data than the small audit buffer holds. Shorter prompts then take
// the space that is left.
func (s *setup) floodAuditLog(at time.Duration) {
	large := &client{Name: "archive", From: at, AtOnce: 30, Tokens: 40, PromptBytes: 80_000}
	short := &client{Name: "archive", From: at + step, AtOnce: 20, Tokens: 40, PromptBytes: 2000}
	s.addNeighbor(s.Team, "batch", large, short)
	s.at(at, "Send %d prompts of %d bytes, and then %d of %d bytes, to another model in the namespace %s. Each response takes %v.",
		large.AtOnce, large.PromptBytes, short.AtOnce, short.PromptBytes, s.Team, time.Duration(large.Tokens)*step)
}

// failAuditEndpoint adds up to three failures of the audit endpoint: before the proxy Pods start, around the time of a
// Gateway restart, and at the end. Only the last failure can be long, so that most requests are still exposed to the
// scenario's main failure.
func (s *setup) failAuditEndpoint(random *rand.Rand) {
	middle, late := pick(random, 7*time.Second, 11*time.Second), s.duration-5*time.Second
	periods := []period{
		{From: 0, Until: pick(random, time.Second, 3*time.Second)},
		{From: middle, Until: middle + pick(random, 3*time.Second, 7*time.Second)},
		{From: late, Until: late + pick(random, 4*time.Second, 20*time.Second, 50*time.Second)},
	}
	// A model that scales up from zero only after the rollout of a bad version has begun would have no old replicas.
	mustStartEarly := s.ScalesFromZero && s.Defect.Status != 0
	if oneIn(random, 2) || mustStartEarly {
		periods = periods[1:]
	}
	for _, p := range periods {
		s.AuditFailures = append(s.AuditFailures, failureWindow{p, pick(random, endpointFailures...)})
	}
	// Consecutive seeds cover all endpoint failures, just as they cover all entries of troubles.
	s.AuditFailures[len(periods)-1-random.IntN(2)].failure = endpointFailures[s.seed%uint64(len(endpointFailures))]
	for _, window := range s.AuditFailures {
		s.at(window.From, "Until %v, the audit log's endpoint %s.", window.Until, window.failure)
	}
}

func (s *setup) moveAuditEndpoint(random *rand.Rand) {
	m := endpointMove{
		begins:         pick(random, 5*time.Second, 10*time.Second, 18*time.Second),
		ofOriginalHost: pick(random, isDown, isDownWithDelay, refusesConnections, isSilent, deniesAccess, failsRecords),
		ofMistypedHost: pick(random, refusesConnections, isSilent, deniesAccess, lacksPath),
	}
	s.AuditMove = m
	s.at(m.begins, "From now on, the audit log's endpoint %s.", m.ofOriginalHost)
	s.at(m.begins+mistypedAfter, "Change auditLogEndpoint and its Secret to a host that %s.", m.ofMistypedHost)
	s.at(m.begins+correctedAfter, "Change auditLogEndpoint and its Secret to a working host.")
}

// auditCounters contains the audit log metrics of one proxy Pod at the end of a run.
type auditCounters struct {
	bufferBytes float64
	// records counts the audit records by the value of the metric's result label.
	records map[string]int
}

// timeUntilAuditLogRecovers returns the longest time that can still pass until every proxy Pod has seen the audit
// endpoint work again.
func (w *world) timeUntilAuditLogRecovers() time.Duration {
	if !w.HasAuditLog {
		return 0
	}
	return w.AuditFailures[len(w.AuditFailures)-1].Until + exportTimeout + exportPause - w.now
}

// awaitAuditRecords waits for up to deliveryTime until the audit buffers of the running proxy Pods are empty. It
// returns the counters of each proxy Pod.
func (w *world) awaitAuditRecords() (all map[int]auditCounters) {
	const interval = 5 * time.Second
	for end, isWaiting := w.now+deliveryTime, w.HasAuditLog; isWaiting && w.now < end; {
		time.Sleep(interval)
		w.settled(func() { w.now += interval })
		all, isWaiting = map[int]auditCounters{}, false
		for _, p := range slices.Concat(w.dataPlanes[:], w.restart.replaced) {
			all[p.pod] = p.auditCounters()
			isWaiting = isWaiting || all[p.pod].bufferBytes > 0 && !p.hasStopped.Load()
		}
	}
	return all
}

func (p dataPlane) auditCounters() auditCounters {
	counters := auditCounters{records: map[string]int{}}
	for _, family := range must(p.Gather()) {
		for _, series := range family.GetMetric() {
			switch family.GetName() {
			case "gangway_proxy_audit_buffer_bytes":
				counters.bufferBytes = series.GetGauge().GetValue()
			case "gangway_proxy_audit_records_total":
				counters.records[series.GetLabel()[0].GetValue()] = int(series.GetCounter().GetValue())
			}
		}
	}
	return counters
}
