package simulation

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"
)

// neglectTime is how long a request may wait while a server that it may use could begin it.
const neglectTime = 2 * time.Second

// neglect finds requests that wait beside such a server.
type neglect struct {
	empty, withRoom vacancies
	// lastServed is when a request has last been at a prefill server or at its client's limit.
	lastServed map[*request]time.Duration
	// waitsSince is when a job has begun to wait in its engine.
	waitsSince map[*job]time.Duration
	// isExcused says that the data plane could not avoid that wait.
	isExcused map[*job]bool
	// answerTimes has how long the engines have generated for each request that has ended.
	answerTimes map[*request]time.Duration
	// inEngine is the first request that has waited in an engine, or nil.
	inEngine *neglected
	// inDataPlane has the moments at which a request has waited beside empty servers of any models. Only the access log tells
	// later for which model it has waited.
	inDataPlane map[*request][]emptyServers
}

// vacancy is a server that has been free since some time.
type vacancy struct {
	server *engine
	since  time.Duration
}

type emptyServers map[*model]vacancy

type neglected struct {
	vacancy
	request *request
}

func (n neglected) String() string {
	return fmt.Sprintf("%v has waited for more than %v, and %s has been free since %v", n.request, neglectTime, n.server.name, n.since)
}

func newNeglect() neglect {
	return neglect{
		empty:       vacancies{isVacant: func(e *engine) bool { return len(e.jobs) == 0 }, lastTaken: map[*engine]time.Duration{}},
		withRoom:    vacancies{isVacant: (*engine).couldBeginAtOnce, lastTaken: map[*engine]time.Duration{}},
		lastServed:  map[*request]time.Duration{},
		waitsSince:  map[*job]time.Duration{},
		isExcused:   map[*job]bool{},
		answerTimes: map[*request]time.Duration{},
		inDataPlane: map[*request][]emptyServers{},
	}
}

// watch is for each step.
func (n *neglect) watch(deployments []*deployment, now time.Duration) {
	// A data plane has good reasons to keep a slot free, but none to leave a whole server empty.
	empty := emptyServers{}
	for _, d := range deployments {
		if server, since := n.empty.longest(d, now); now-since > neglectTime {
			empty[d.model] = vacancy{server, since}
		}
		n.watchEngines(d, now)
	}
	n.watchDataPlanes(deployments[0], empty, now)
}

// watchDataPlanes is for the deployment that has the clients.
func (n *neglect) watchDataPlanes(d *deployment, empty emptyServers, now time.Duration) {
	usage := d.usage()
	for _, r := range d.requests {
		if r.result != nil && r.firstToken > 0 {
			n.answerTimes[r] = r.closed - r.firstToken
		}
		if heldAtLimit.Applies(r.atPrefill > 0 || d.mayBeAtLimit(r, usage[d.accountOf(r)])) {
			n.lastServed[r] = now
		}
		if len(empty) > 0 && now-max(r.sent, n.lastServed[r]) > neglectTime && d.holds(r) {
			n.inDataPlane[r] = append(n.inDataPlane[r], empty)
		}
	}
}

// watchEngines blames the data plane only if the other server has had room ever since the pick, because a request cannot leave an engine.
func (n *neglect) watchEngines(d *deployment, now time.Duration) {
	server, since := n.withRoom.longest(d, now)
	for _, j := range d.waitingJobs(now) {
		if n.waitsSince[j] == 0 {
			n.waitsSince[j] = now
			n.isExcused[j] = inEngineOnTrial.Applies(j.request.isListOnTrial()) || inEngineSpread.Applies(j.isSpreadChoice()) ||
				inEngineUnknownWork.Applies(j.waitsBehindUnknownWork()) || inEngineForCache.Applies(n.expectsShortWait(j, now)) ||
				inEngineUnevenPeer.Applies(d.fillsEvenShare(j))
		}
		picked := n.waitsSince[j] - step
		if d.PrefillDecode { // The decode server is picked before prefill.
			picked = j.request.sent
		}
		if since < picked && now-n.waitsSince[j] > neglectTime && !n.isExcused[j] {
			n.inEngine = cmp.Or(n.inEngine, &neglected{vacancy{server, since}, j.request})
		}
	}
}

// waitsBehindUnknownWork reports whether an engine is full only with work of which the job's data plane cannot know. These are
// the exceptions that docs/load-balancing.md states:
//
//   - Responses in the background, whose end the data plane does not see.
//   - The choices of one prompt, whose ranks the engine has chosen.
//   - Later requests that have reached decode while the job's request was at prefill.
//   - The single short prompts of the other data plane, for which a notice would cost more than it gains.
//   - What the other data plane has sent at the moment of the pick, beyond as much as this data plane has sent.
func (j *job) waitsBehindUnknownWork() bool {
	var all, earlier int
	var atOnce [planes]int
	for _, ahead := range j.engine.jobs[:slices.Index(j.engine.jobs, j)] {
		all += len(ahead.sequences)
		switch r := ahead.request; {
		case r == nil, r.InBackground, ahead.isSpreadChoice(), j.engine.PrefillDecode && r.number > j.request.number:
		case r.plane != j.request.plane && r.isTooShortForNotice():
		case ahead.arrived == j.arrived, j.engine.PrefillDecode && (ahead.arrived == j.request.sent || ahead.arrived == j.request.paired):
			atOnce[r.plane] += len(ahead.sequences)
		default:
			earlier += len(ahead.sequences)
		}
	}
	own, ofPeer := atOnce[j.request.plane], atOnce[1-j.request.plane]
	return all >= j.engine.Slots && earlier+own+min(own, ofPeer) < j.engine.Slots
}

// fillsEvenShare is an exception that docs/queue.md states. A queue assumes that the other data plane's requests are spread evenly,
// and a list takes all of the remaining slots at once. It reports whether a part of a list would have a slot under that assumption.
func (d *deployment) fillsEvenShare(j *job) bool {
	if d.NoQueue || j.request.Prompts == 0 {
		return false
	}
	var servers, ofPeer, own int
	for _, e := range d.routed() {
		for _, server := range e.ranks() {
			servers, ofPeer = servers+1, ofPeer+server.load(through(1-j.request.plane))
		}
	}
	for _, ahead := range j.engine.jobs[:slices.Index(j.engine.jobs, j)] {
		if ahead.request != nil && ahead.request.plane == j.request.plane && !ahead.isSpreadChoice() {
			own += len(ahead.sequences)
		}
	}
	evenShare := ofPeer / max(1, servers)
	return j.engine.load(through(1-j.request.plane)) > evenShare && own+evenShare < j.engine.Slots
}

// isSpreadChoice reports whether the engine has chosen the rank of a job, which is one of several answers to one prompt.
func (j *job) isSpreadChoice() bool { return j.isSpread && j.request.Prompts == 0 }

// expectsShortWait is an exception that docs/load-balancing.md states. An engine has the system prompt of a job. If its oldest
// answer took the usual time, that answer would end before a server without the cache had computed the prompt.
func (n *neglect) expectsShortWait(j *job, now time.Duration) bool {
	ahead := j.engine.jobs[:slices.Index(j.engine.jobs, j)]
	hasCache := slices.ContainsFunc(ahead, func(other *job) bool {
		return other.request != nil && other.request.Name == j.request.Name && other.request.firstToken > 0
	})
	if !hasCache || len(n.answerTimes) == 0 {
		return false
	}
	times := slices.Sorted(maps.Values(n.answerTimes))
	usual := times[len(times)/2]
	left := max(usual/time.Duration(j.engine.Slots), ahead[0].arrived+usual-now)
	return left < step*time.Duration(j.request.SystemBytes/bytesPerToken)/promptTokensPerStep
}

// isListOnTrial is an exception that docs/engines.md states. After a death or a server's error, a list may reach only one server.
func (r *request) isListOnTrial() bool {
	metServerError := r.metDefect && r.deployment.Defect.Status >= http.StatusInternalServerError
	return r.Prompts > 0 && (r.wasCut || metServerError)
}

func (r *request) isTooShortForNotice() bool {
	const shortestWithNotice = 256
	return r.sequences() == 1 && r.SystemBytes+r.PromptBytes < shortestWithNotice && !r.deployment.PrefillDecode
}

func (j *judge) noServerIsNeglected() {
	if n := j.neglect.inEngine; n != nil {
		j.violate(violation{kind: "a request waits in an engine beside a server with room", detail: n.String()}, n.request)
	}
	for r := range j.requests {
		tried := j.modelsTriedBy(r)
		if tried == nil { // Its client has left before the log could name a model.
			tried = slices.DeleteFunc(slices.Clone(j.models), func(m *model) bool { return m.IsStopped })
		}
		for _, empty := range j.neglect.inDataPlane[r] {
			isNeglected := !slices.ContainsFunc(tried, func(m *model) bool { return empty[m].server == nil })
			if isNeglected && !heldForFirstExport.Applies(j.waitedForFirstExport(r)) {
				detail := neglected{empty[tried[0]], r}.String()
				j.violate(violation{kind: "a request waits in the data plane beside an empty server", detail: detail}, r)
			}
		}
	}
}

// vacancies follows since when each server has been vacant in some sense.
type vacancies struct {
	isVacant func(*engine) bool
	// lastTaken is when a server was last not vacant, or could have got no request.
	lastTaken map[*engine]time.Duration
}

// longest returns the server that has been vacant for longest, and since when. That is now if there is none. With prefill and
// decode, a request needs a server of each role.
func (v vacancies) longest(d *deployment, now time.Duration) (server *engine, since time.Duration) {
	server, since = v.longestOfRole(d, now, func(e *engine) *engine { return e })
	if d.PrefillDecode {
		_, prefillSince := v.longestOfRole(d, now, func(e *engine) *engine { return e.prefill })
		since = max(since, prefillSince)
	}
	return server, since
}

func (v vacancies) longestOfRole(d *deployment, now time.Duration, role func(*engine) *engine) (longest *engine, since time.Duration) {
	since = now
	for _, e := range d.engines {
		for _, server := range role(e).ranks() {
			if !v.isVacant(server) || !e.isRouted || serverMayBeAvoided.Applies(server.mayBeAvoided(now)) {
				v.lastTaken[server] = now
			}
			if taken := v.lastTaken[server]; taken < since {
				longest, since = server, taken
			}
		}
	}
	return longest, since
}

// couldBeginAtOnce reports whether an engine has a free slot, and no prompt that takes it more than a step. All sequences
// of a request hold their slots until its last has ended, since an answer need not show the end of the others.
func (e *engine) couldBeginAtOnce() bool {
	sequences, unread := 0, 0
	for _, j := range e.jobs {
		sequences += len(j.sequences)
	}
	for s := range e.unfinished {
		if s.generated == 0 {
			unread += s.tokens()
		}
	}
	return sequences < e.Slots && unread <= promptTokensPerStep
}

func (e *engine) mayBeAvoided(now time.Duration) bool {
	return !e.isHealthy(now) || e.Defect.Status != 0 && e.isNew() || e.lastCut > 0 && now < e.lastCut+recoveryTime
}

// holds reports whether a data plane holds back a request that may use any server. A suspect of the quarantine may not, nor may
// a priority that has to leave a reserve.
func (d *deployment) holds(r *request) bool {
	leavesReserve := d.ReservedPercent > 0 && !r.mayUseReserve()
	return r.undelivered() > 0 && !heldAsSuspect.Applies(r.wasCut || r.isListOnTrial()) && !heldForReserve.Applies(leavesReserve)
}

// waitingJobs returns the jobs of clients of which a working engine has not begun any sequence. Without a queue, a list is not
// split, so it has begun when one rank has begun it.
func (d *deployment) waitingJobs(now time.Duration) (waiting []*job) {
	for _, e := range d.engines {
		for _, server := range e.ranks() {
			for _, j := range server.jobs {
				hasBegun := slices.ContainsFunc(j.sequences, func(s *sequence) bool { return s.isAdmitted })
				if j.request == nil || hasBegun || server.isFrozen(now) {
					continue
				}
				if !inEngineListBegun.Applies(d.NoQueue && j.request.firstToken > 0) {
					waiting = append(waiting, j)
				}
			}
		}
	}
	return waiting
}
