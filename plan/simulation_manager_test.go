package plan_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// manager simulates the ModelServing controller. It computes plans with the real planner and applies them as
// controllers/ does, but one write at a time, so that other events can happen between any two writes. Each
// reconciliation is a pass. Cache events, the manager's own requeue requests and failed writes trigger a pass.
type manager struct {
	sim       *simulation
	pass      *pass
	memo      plan.Memo
	triggered bool
	// requeueAt is the time at which the manager has requested its next pass, or zero if it has not requested one.
	requeueAt time.Time
	// passes counts the passes so far. wrote is true if the last pass attempted a write.
	passes int
	wrote  bool
}

// phase identifies which writes a pass is applying. The phases run in order: the early status write (if the plan has
// StatusFirst), the plan's Before, Sequences and After actions, and the final status write.
type phase int

const (
	statusFirst phase = iota
	before
	sequences
	after
	status
	finished
)

type pass struct {
	snapshot  state.Snapshot
	plan      plan.Plan
	startedAt time.Time
	// version is the cluster's latest resourceVersion at the start of the pass.
	version   int
	phase     phase
	next      int
	sequences []*sequenceState
	faults    []action.Fault
	quota     bool
	// observed is the ModelServing as this pass last read or wrote it.
	observed     *workloadv1alpha1.ModelServing
	availability availability
	// createdPodGroups contains the names of the PodGroups that this pass created.
	createdPodGroups map[string]bool
	createdPods      []*corev1.Pod
	// report is the Gateway's report at the time of the snapshot, or nil if there is none.
	report *podreport.Report
}

type sequenceState struct {
	stage  int
	left   []action.Action
	failed bool
}

// newManager returns a freshly started manager. It brings all caches up to date, as the initial list of an informer
// does.
func newManager(sim *simulation) *manager {
	for _, s := range sim.stores {
		s.sync(s.pending())
	}
	return &manager{sim: sim, triggered: true}
}

// startPass starts a pass, unless one is already running. It takes a snapshot from the caches, computes the plan, and
// checks the invariants that apply to plans. doWrite then applies the writes.
func (m *manager) startPass() {
	if m.pass != nil {
		return
	}
	for _, s := range m.sim.stores {
		s.sync(s.ownWrites - s.observed)
	}
	m.sim.killOverduePods()
	ms, _ := m.sim.stores[modelServings].cached[modelServingName].(*workloadv1alpha1.ModelServing)
	m.triggered, m.requeueAt, m.wrote = false, time.Time{}, false
	if ms == nil {
		return
	}
	m.passes++
	p := &pass{snapshot: m.snapshot(ms), startedAt: m.sim.now, version: m.sim.lastVersion, observed: ms, createdPodGroups: map[string]bool{}, report: m.sim.gateway.report}
	m.sim.observeEvictions(p)
	p.availability = m.sim.observeAvailability(p)
	for _, pod := range p.snapshot.Pods {
		if m.sim.getsRequests(pod) || getsPrompts(pod) {
			m.sim.lastRequest[pod.UID] = m.sim.timestamp().Time
		}
	}
	if m.passes%24 == 1 {
		p.plan = m.checkPure(p.snapshot)
	} else {
		p.plan = m.computeWithMemo(p.snapshot)
	}
	for i := range p.plan.Sequences {
		l := &sequenceState{stage: -1}
		l.next(&p.plan.Sequences[i])
		p.sequences = append(p.sequences, l)
	}
	// Computing a second plan is expensive, so only some passes do it. These include all passes with both a Gateway
	// report and a recovery, which are rare and have the most records in the status.
	if m.passes%24 == 12 || p.report != nil && len(ms.Status.Recoveries) > 0 {
		m.sim.checkIgnoresMessages(p)
	}
	m.sim.plannedFor = ms
	m.sim.checkSpread(p)
	m.sim.checkWeightsGate(p)
	m.sim.checkPrefillDecodePairs(p)
	m.sim.recordNames()
	m.sim.onPassStarted(p)
	m.pass = p
	m.advance()
}

// snapshot builds the planner's input from the caches, as controllers/gather does.
func (m *manager) snapshot(ms *workloadv1alpha1.ModelServing) state.Snapshot {
	s := state.Snapshot{
		ModelServing: ms,
		Pods:         owned[*corev1.Pod](m.sim.stores[pods], ms),
		Services:     owned[*corev1.Service](m.sim.stores[services], ms),
		Revisions:    owned[*appsv1.ControllerRevision](m.sim.stores[revisions], ms),
		Nodes:        map[string]*corev1.Node{},
		Schedulers:   m.sim.gang,
	}
	m.sim.observeWeights(&s)
	s.Route = route.ForModelServing(ms)
	s.Route.Service, _ = m.sim.stores[services].cached[names.Service(ms.Name)].(*corev1.Service)
	if report := m.sim.gateway.report; report != nil && ms.Spec.GatewayRef != nil {
		s.Route.HTTPRoute = gangwaytesting.ReportedRoute(ms, report)
	}
	m.sim.observeGateway(&s)
	m.sim.observeSwapState(&s)
	m.sim.observeWorkloads(&s)
	if s.Schedulers.Volcano.Support.PodGroups {
		s.Gangs = append(s.Gangs, owned[gang.Object](m.sim.stores[podGroups], ms)...)
	}
	for _, name := range s.MissingRevisions() {
		if rev, _ := podmeta.FindRevision(ms, name, m.sim.getRevision); rev != nil {
			s.Revisions = append(s.Revisions, rev)
		}
	}
	for _, p := range s.Pods {
		if node := m.sim.nodes[p.Spec.NodeName]; node != nil && (p.DeletionTimestamp != nil || nodestate.IsDisrupted(node)) {
			s.Nodes[node.Name] = node
			if nodestate.IsUnreachable(node) {
				maps.Copy(s.Nodes, m.sim.nodes)
			}
		}
	}
	// The scripts move failing replicas to another node only while a rollout is held. moves_test.go covers the other
	// moves.
	if len(ms.Status.FailedStarts) > 0 && m.sim.isHeld() {
		maps.Copy(s.Nodes, m.sim.nodes)
		m.sim.confirmCapacity(&s)
	}
	for _, name := range modelinfo.DrainingNodes(&ms.Status) {
		if node := m.sim.nodes[name]; node != nil {
			s.Nodes[name] = node
		}
	}
	return s
}

func owned[T action.Object](s *store, ms *workloadv1alpha1.ModelServing) []T {
	var out []T
	for _, o := range s.cached {
		if controlledBy(o, ms.UID) && o.GetLabels()[names.LabelModelServing] != "" {
			out = append(out, o.(T))
		}
	}
	// A fixed order makes scripts reproducible. checkPure tries other orders.
	slices.SortFunc(out, func(a, b T) int {
		if a.GetName() < b.GetName() {
			return -1
		}
		return 1
	})
	return out
}

func (s *sequenceState) next(sequence *action.Sequence) {
	for len(s.left) == 0 && !s.failed && s.stage < len(sequence.Stages)-1 {
		s.stage++
		s.left = slices.Clone(sequence.Stages[s.stage])
	}
}

// advance moves the pass on to the next phase that has something to write, or ends the pass if no such phase is left.
func (m *manager) advance() {
	p := m.pass
	for m.pass != nil {
		switch p.phase {
		case statusFirst:
			if p.plan.StatusFirst && p.next == 0 {
				return
			}
			p.phase, p.next = before, 0
			m.sim.observeFailures(p)
		case before:
			failed := len(p.faults) > 0 && !p.continuesAfter(p.plan.Before[p.next-1])
			if p.next < len(p.plan.Before) && !failed {
				return
			}
			p.phase, p.next = sequences, 0
			if len(p.faults) == 0 {
				m.sim.recordRoleReplicas(&p.snapshot.ModelServing.Spec)
			}
			if failed {
				p.phase = status
			}
		case sequences:
			if len(p.runnable()) > 0 {
				return
			}
			p.phase, p.next = after, 0
			if len(p.faults) > 0 {
				p.phase = status
			}
		case after:
			if p.next < len(p.plan.After) {
				return
			}
			p.phase, p.next = status, 0
		case status:
			if p.next == 0 {
				return
			}
			p.phase = finished
		case finished:
			m.end()
		}
	}
}

// runnable returns the writes in the plan's sequences that may run next. Each result is the index of a sequence and the
// index of a remaining write in its current stage.
func (p *pass) runnable() [][2]int {
	var all [][2]int
	for i, l := range p.sequences {
		for j := range l.left {
			all = append(all, [2]int{i, j})
		}
	}
	return all
}

// choices returns the number of writes that may run next, or 0 if no pass is running.
func (m *manager) choices() int {
	if m.pass == nil {
		return 0
	}
	if m.pass.phase == sequences {
		return len(m.pass.runnable())
	}
	return 1
}

// doWrite applies the n-th of the writes that may run next. fault is "" or the failure to inject: with "transient" or
// "quota" the write is rejected, and with "lost" it succeeds but the response is lost.
func (m *manager) doWrite(n int, fault string) {
	p := m.pass
	if p == nil {
		return
	}
	switch p.phase {
	case before:
		m.execute(p.plan.Before[p.next], fault)
		p.next++
	case statusFirst:
		p.next++
		if !m.writeStatus(p.plan.Status, fault) {
			return
		}
	case sequences:
		all := p.runnable()
		at := all[n%len(all)]
		l := p.sequences[at[0]]
		a := l.left[at[1]]
		l.left = slices.Delete(slices.Clone(l.left), at[1], at[1]+1)
		if !m.execute(a, fault) && !p.continuesAfter(a) {
			l.failed = true
		}
		if p.quota {
			m.dropCreates()
		}
		l.next(&p.plan.Sequences[at[0]])
	case after:
		m.execute(p.plan.After[p.next], fault)
		p.next++
	case status:
		p.next++
		final, _ := p.plan.StatusAfter(p.snapshot, p.faults, p.startedAt)
		if len(p.faults) == 0 && !semanticallyEqual(final, p.plan.Status) {
			m.sim.violate("StatusAfter without faults changes the status:\n%+v\n%+v", p.plan.Status, final)
		}
		if !m.writeStatus(final, fault) {
			return
		}
		m.sim.events = append(m.sim.events, p.plan.Events...)
	}
	m.advance()
}

// continuesAfter reports whether the pass continues with the following actions after a has failed. It does if a is
// optional and did not fail with an update conflict.
func (p *pass) continuesAfter(a action.Action) bool {
	return a.Optional && !slices.ContainsFunc(p.faults, func(f action.Fault) bool {
		return f.Action.Object == a.Object && strings.HasSuffix(f.Message, conflictMessage)
	})
}

// dropCreates drops the remaining creations from the current stage of each sequence, after a quota has rejected one
// creation.
func (m *manager) dropCreates() {
	for _, l := range m.pass.sequences {
		kept := l.left[:0:0]
		for _, a := range l.left {
			if a.Verb == action.Create {
				l.failed = true
				continue
			}
			kept = append(kept, a)
		}
		l.left = kept
	}
}

// execute applies an action, or injects the given failure (see doWrite), and reports whether the manager saw the action
// succeed.
func (m *manager) execute(a action.Action, fault string) bool {
	m.wrote = true
	var got response
	switch fault {
	case "transient":
		got = response{action.Transient, "the server is currently unable to handle the request"}
	case "quota":
		got = response{action.QuotaExceeded, "exceeded quota: gpus"}
	default:
		m.sim.log("  %-6s %-9s %s (%s)", a.Verb, shortKind(a.Object), a.Object.GetName(), a.Reason)
		got = m.sim.write(a)
		if got == success {
			m.sim.onWrite(a)
		}
		m.sim.updateRecords("gangway")
		if fault == "lost" && got == success {
			got = response{action.Transient, "http2: client connection lost"}
		}
	}
	if got == success {
		return true
	}
	m.pass.quota = m.pass.quota || got.kind == action.QuotaExceeded
	m.sim.log("         failed: %s", got.message)
	m.pass.faults = append(m.pass.faults, action.Fault{Action: a, Kind: got.kind, Message: got.message})
	return false
}

func shortKind(o action.Object) string { return strings.TrimPrefix(action.KindOf(o), "Controller") }

// writeStatus checks and writes the status if it has changed, with the observed resourceVersion as a precondition. It
// reports whether the pass continues: a conflict or an injected failure aborts the pass.
func (m *manager) writeStatus(wanted workloadv1alpha1.ModelServingStatus, fault string) bool {
	p := m.pass
	if semanticallyEqual(p.observed.Status, wanted) {
		return true
	}
	m.wrote = true
	live := m.sim.modelServing()
	conflict := live.UID != p.observed.UID || live.ResourceVersion != p.observed.ResourceVersion
	if conflict || fault == "transient" || fault == "quota" {
		m.abort()
		return false
	}
	m.sim.recordUpdates(p)
	m.sim.recordBrokenVersions(p)
	m.sim.checkStatus(live.Status, wanted)
	m.sim.recordRemovals(p, wanted.Removals)
	if p.phase == statusFirst {
		m.sim.checkRecoveries(p)
		m.sim.checkDisruptions(p)
	}
	updated := live.DeepCopy()
	wanted.DeepCopyInto(&updated.Status)
	m.sim.storeObject(updated)
	s := m.sim.stores[modelServings]
	s.ownWrites = len(s.events)
	p.observed = updated
	if fault == "lost" {
		m.abort()
		return false
	}
	return true
}

// abort ends the running pass early and schedules a retry.
func (m *manager) abort() {
	m.pass, m.triggered = nil, true
}

func (m *manager) end() {
	p := m.pass
	m.pass = nil
	m.sim.acknowledgeEvictions(p)
	if len(p.faults) > 0 {
		m.triggered = true
	}
	if p.plan.RequeueAfter < 0 {
		m.sim.violate("RequeueAfter is %s", p.plan.RequeueAfter)
	}
	if p.plan.RequeueAfter > 0 {
		m.requeueAt = m.sim.now.Add(p.plan.RequeueAfter)
	}
}

// sawPodGroup reports whether the pass observed or created the named PodGroup. If such a PodGroup no longer exists,
// another client has deleted it.
func (p *pass) sawPodGroup(podGroup string) bool {
	isNamed := func(pg *schedulingv1beta1.PodGroup) bool { return pg.Name == podGroup }
	return p.createdPodGroups[podGroup] || slices.ContainsFunc(gangtest.PodGroups(p.snapshot.Gangs), isNamed)
}

// isDue reports whether a pass has been triggered or the requeue time has arrived.
func (m *manager) isDue() bool {
	return m.triggered || (!m.requeueAt.IsZero() && !m.sim.now.Before(m.requeueAt))
}

// trigger requests a pass.
func (m *manager) trigger() { m.triggered = true }
