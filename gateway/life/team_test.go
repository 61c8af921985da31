package life_test

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// teamOfModels is the first word of a script in which several models share GPUs.
	teamOfModels = "team"
	// reactionTime is the length of a round that follows a write. It is short because the swapping logic gives the
	// manager and the scheduler only seconds to react.
	reactionTime = 2 * time.Second
)

// team simulates a namespace whose models share a few GPUs through model swapping. Each model has its own world on the
// shared cluster. The team has its own round, a scheduler that counts GPUs, and clients that send individual requests.
// Only the real swapping logic scales the models to zero and activates them.
type team struct {
	*cluster
	members []*teamMember
	traffic
	// packs is true if the scheduler prefers the fullest node instead of the emptiest.
	packs bool
	// ignoresPreferences is true if the scheduler's other scores outweigh a Pod's preferred node affinity.
	ignoresPreferences bool
	// roundBegan is the store's version at the start of the last round.
	roundBegan int
	// recheckAt is when the control plane's leader has asked to make its next pass.
	recheckAt time.Time
	// foreignPlacedAt is when a Pod that belongs to no model last got a node.
	foreignPlacedAt time.Time
	// hasRejection is true if admission has rejected a new model.
	hasRejection bool
	// cordonedAt is when the drained node was last seen to be cordoned. It advances until the node is uncordoned.
	cordonedAt time.Time
}

// teamMember is one model in a team. It combines the model's world with its state in the two proxy Pods, and with what
// the swapping checks remember about it.
type teamMember struct {
	*world
	proxies [2]proxyState
	history
	fairness
	nodeFailures
}

func newTeam(c *cluster, settings []string) *team {
	t := &team{cluster: c, offers: map[string][]offer{}}
	c.team = t
	t.addGateway("llm")
	t.addPriorityClass()
	t.setNodes("1")
	for _, setting := range settings {
		name, argument, _ := strings.Cut(setting, "=")
		teamSteps[name](t, argument)
	}
	t.runControlPlane(nil)
	return t
}

func (t *team) live(script life) (isAccepted bool) {
	t.play(script...)
	if t.violation == nil {
		t.endTroubles()
	}
	return !t.hasRejection
}

// member returns the team's model with the given name, or nil if there is none.
func (t *team) member(name string) *teamMember {
	for _, m := range t.members {
		if m.name == name {
			return m
		}
	}
	return nil
}

func (t *team) membersWhere(holds func(*teamMember) bool) []*teamMember {
	return slices.DeleteFunc(slices.Clone(t.members), func(m *teamMember) bool { return !holds(m) })
}

func (m *teamMember) String() string { return m.name }

func (m *teamMember) swapState() swapstate.State { return swapstate.Read(m.decided) }

func (w *world) usesSwapping() bool { return modelbackends.ScaleToZero(w.model()).Yield > 0 }

// round advances the clock, lets each part of the cluster act once, and runs the checks. The scheduler runs after the
// kubelets, so a pending Pod takes freed GPUs before Gangway learns of them.
func (t *team) round() {
	elapsed := t.roundLength()
	t.now, t.roundBegan = t.now.Add(elapsed), t.version
	t.runRequests()
	t.decide()
	podsBefore := t.allPods()
	for _, m := range t.members {
		before := m.pods()
		m.runManager()
		m.runDeployment()
		m.checkWithheldPods(before)
		m.runKubelets()
		m.reportDeployment()
	}
	t.checkVictimsStopTogether(podsBefore)
	t.runNodeDrains()
	t.schedule()
	t.runDownloads()
	t.reportLimits()
	t.publish()
	for _, m := range t.members {
		m.autoscaler.run()
		m.checkWindows()
		m.storeWindow()
		m.runRoleScaling()
		m.checkMoveKeepsGPUs()
		m.noteServers()
		m.observe()
		m.observeFairness()
	}
	for _, m := range t.members {
		m.checkWait(elapsed)
		m.checkFairness(elapsed)
		m.checkStranding(elapsed)
	}
}

// roundLength returns the time until the next round. Light clients leave idle periods that are not much longer than roundTime, so
// a round ends early when such a period begins or ends, and when the leader's timer expires.
func (t *team) roundLength() time.Duration {
	if t.roundBegan != t.version || slices.ContainsFunc(t.members, (*teamMember).hasStaleProxy) {
		return reactionTime
	}
	length := roundTime
	for _, at := range append(t.lightTrafficEvents(), t.recheckAt) {
		if at.After(t.now) {
			length = min(length, at.Sub(t.now))
		}
	}
	return max(length, reactionTime)
}

func (t *team) publish() {
	if t.translated == t.version {
		return
	}
	var worlds []*world
	for _, m := range t.members {
		worlds = append(worlds, m.world)
	}
	t.runControlPlane(worlds)
	clear(t.offers)
	for _, m := range t.members {
		m.checkNames()
		m.checkServers()
	}
}

// decide runs one pass of the real swapping logic, as the control plane's leader does, and checks its decisions. A pass
// knows only what the routes store, so any pass could be the first of a new leader.
func (t *team) decide() {
	var pass scaletozero.Pass
	before := map[*teamMember]swapDecision{}
	for _, m := range t.members {
		before[m] = m.decision()
		if s := m.scaleToZeroSettings(); s.Yield > 0 {
			pass = append(pass, scaletozero.SwappableModel{
				Settings: s, Pool: namespace, Conditions: m.decided, Reports: m.proxyReports(),
			})
		} else if meta.RemoveStatusCondition(&m.decided, swapstate.ConditionType) {
			m.writeRouteStatus() // Package status does the same for a model that no longer takes part in swapping.
		}
	}
	decisions, recheckAt, err := pass.Decide(context.Background(), t.store, t.now)
	t.recheckAt = recheckAt
	for _, v := range must(decisions, err) {
		t.member(modelinfo.ParseKey(v.Model).Name).storeVerdict(v)
	}
	for _, m := range t.members {
		m.checkDecision(before[m])
		m.checkExclusion()
	}
}

func (m *teamMember) storeVerdict(v scaletozero.Decision) {
	conditions := slices.Clone(m.decided)
	for _, c := range []*metav1.Condition{&v.Idle, v.Swap.Condition()} {
		if c == nil {
			meta.RemoveStatusCondition(&conditions, swapstate.ConditionType)
			continue
		}
		c.LastTransitionTime = metav1.NewTime(m.now)
		meta.SetStatusCondition(&conditions, *c)
	}
	if reflect.DeepEqual(conditions, m.decided) {
		return
	}
	if m.isIdle {
		m.idleAt = m.now
	}
	m.decided, m.isIdle = conditions, meta.IsStatusConditionTrue(conditions, names.ConditionIdle)
	m.tell("# %s %s: %+v, %s", m.now.Format(time.TimeOnly), m, m.decision(), v.Idle.Message)
	m.writeRouteStatus()
}

func (t *team) wait(d time.Duration) {
	for began := t.now; t.Since(began) < d && t.violation == nil; {
		t.round()
	}
}

// rest runs rounds until no object is written any more, and reports whether the team came to rest. If intermittent
// clients or failing images keep the models changing, it only waits for a fixed time.
func (t *team) rest() (isAtRest bool) {
	const quietTime = quietRounds * roundTime
	if teamNeverRests.Applies(t.hasPausingClients() || slices.ContainsFunc(t.members, (*teamMember).hasFailingImage)) {
		t.wait(quietTime)
		return false
	}
	for began, written := t.now, t.now; t.Since(written) < quietTime && t.violation == nil; {
		t.round()
		// A model without requests can stay paused for minutes without any write, until its reservation expires.
		isPaused := func(m *teamMember) bool { return m.decision().phase == swapstate.Asked }
		if t.version != t.roundBegan && !t.isDrainRenewed() || slices.ContainsFunc(t.members, isPaused) {
			written = t.now
		}
		if t.bouncedAt.After(began.Add(quietTime)) {
			return false // The requests go back and forth between a model and its fallback.
		}
		if t.Since(began) > time.Hour {
			last := t.writes[len(t.writes)-1]
			t.violate("no rest: objects still change after an hour; the last write was %s %T %s", last.verb, last.object, last.object.GetName())
		}
	}
	for _, m := range t.members {
		m.checkNothingIsWithheld()
	}
	return t.violation == nil
}

// endTroubles is the last step of every team life. It repairs all failures, provides capacity and requests for every
// model, and checks that each model then matches its spec.
func (t *team) endTroubles() {
	t.tell("# All troubles end.")
	t.clients = nil
	t.repairGPUs()
	t.play("uncordon", "foreign 0", "nodes 64+64", "quota 128", "queue 128")
	for _, m := range t.members {
		m.pace = pace{}
		m.apply(manifest.fix)
		if **editable(m.model()).replicas == 0 {
			m.scale("1")
		}
		m.noteChange()
		t.play("clients " + m.name + "=1")
	}
	t.wait(time.Minute)
	if slices.ContainsFunc(t.members, func(m *teamMember) bool { return !m.isHealthy() || m.placedReplicas() != m.replicas() }) {
		t.wait(15 * time.Minute) // Wait for the recovery backoffs to expire.
	}
	t.rest()
	for _, m := range t.members {
		m.checkPodsFollowSpec()
		m.checkNoDrainIsLeft()
	}
}
