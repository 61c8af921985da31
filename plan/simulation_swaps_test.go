package plan_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/cpuset"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// observeSwapState adds model swapping to a snapshot after a "turn" step. It gives the model yieldSeconds, and gives
// its HTTPRoute the conditions that the control plane would report in that state.
func (sim *simulation) observeSwapState(s *state.Snapshot) {
	if sim.swapState == "" || s.ModelServing.Spec.GatewayRef == nil {
		return
	}
	if service := s.Route.Service; service != nil && !s.Route.Owner.Owns(service) {
		return // A model has no route while another owner has the name of its Service.
	}
	s.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 30}
	conditions := []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionFalse}}
	switch sim.swapState {
	case "sleep":
		conditions[0].Status = metav1.ConditionTrue
	case "withhold":
		conditions = append(conditions, *swapstate.State{Withholds: true}.Condition())
	case "release":
		conditions = append(conditions, *swapstate.State{StandbyNeeded: time.Unix(1, 0)}.Condition())
	}
	r := s.Route.HTTPRoute.DeepCopy()
	if r == nil {
		r = route.HTTPRoute(s.Route)
	}
	// An update of the route stores the conditions from an earlier step, so remove them first.
	r.Status.Parents = slices.DeleteFunc(r.Status.Parents, func(p gatewayv1.RouteParentStatus) bool { return p.Conditions[0].Type == names.ConditionIdle })
	r.Status.Parents = append(r.Status.Parents, gatewayv1.RouteParentStatus{
		ParentRef: r.Spec.ParentRefs[0], ControllerName: sim.controller, Conditions: conditions,
	})
	s.Route.HTTPRoute = r
}

// checkWithheld checks the wanted and withheld replicas in status.turn (the model swapping status) of a model at rest.
// It derives its expectations from the spec, the Pods and the other status fields, and does not call the planner's
// rules.
func (sim *simulation) checkWithheld() {
	ms := sim.modelServing()
	if sim.swapState != "withhold" || ms.Status.Turn == nil {
		return
	}
	withheld := ms.Status.Turn.Withheld
	isWithheld := func(group, roleID string) bool {
		return slices.Contains(withheld, group) || slices.Contains(withheld, group+"/"+roleID)
	}
	listed, groups, hasUrgent := map[string]workloadv1alpha1.WantedReplicas{}, sets.New[int](), false
	for _, entry := range ms.Status.Turn.Wanted {
		hasUrgent = hasUrgent || !entry.Additional
		for _, g := range sim.parseOrdinals(entry.Groups) {
			groups.Insert(g)
			for _, r := range sim.parseOrdinals(entry.Replicas) {
				group, roleID := names.Group(ms.Name, g), names.RoleReplica(entry.Role, r)
				if _, isDuplicate := listed[group+"/"+roleID]; isDuplicate {
					sim.violate("%s/%s is listed twice", group, roleID)
				}
				listed[group+"/"+roleID] = entry
				if entry.Additional != isWithheld(group, roleID) {
					sim.violate("%s/%s is listed as %+v, but these units are withheld: %v", group, roleID, entry, withheld)
				}
			}
		}
	}
	if len(withheld) > 0 && !hasUrgent {
		sim.violate("the first replica is withheld")
	}
	if limit := int(*ms.Spec.Replicas + ms.Status.SurgeReplicas); groups.Len() > limit {
		sim.violate("the groups %v are listed, but the model needs only %d", sets.List(groups), limit)
	}
	for _, name := range withheld {
		if sim.stores[podGroups].objects[name] != nil {
			sim.violate("the withheld group %s has a PodGroup", name)
		}
		if replacesOrSurges(&ms.Status, name) {
			sim.violate("the urgent group %s is withheld", name)
		}
	}

	active := slices.DeleteFunc(slices.Clone(sim.ownedPods()), func(p *corev1.Pod) bool {
		return p.DeletionTimestamp != nil || p.Status.Phase == corev1.PodFailed
	})
	isStable := ms.Status.CurrentRevision == ms.Status.UpdateRevision && ms.Status.SurgeReplicas == 0
	for _, pod := range active {
		group, roleID := originalLabel(pod, names.LabelGroup), originalLabel(pod, names.LabelRoleID)
		if isWithheld(group, roleID) {
			sim.violate("the withheld Pod %s exists", pod.Name)
		}
		if pod.Spec.NodeName != "" || !isStable || replacesOrSurges(&ms.Status, group) {
			continue
		}
		entry, isListed := listed[group+"/"+roleID]
		if !isListed {
			sim.violate("the Pending Pod %s is not listed", pod.Name)
		}
		isOfUnit := func(p *corev1.Pod) bool {
			return groupOf(p) == groupOf(pod) && (!entry.Optional || originalLabel(p, names.LabelRoleID) == roleID)
		}
		holdsNode := slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool { return isOfUnit(p) && p.Spec.NodeName != "" })
		isFirstReplica := !slices.ContainsFunc(active, func(p *corev1.Pod) bool { return !isOfUnit(p) })
		if !holdsNode && !isFirstReplica {
			sim.violate("the additional Pod %s is not withheld", pod.Name)
		}
	}
}

// replacesOrSurges reports whether the status has a recovery, a replacement or a role surge in a group.
func replacesOrSurges(st *workloadv1alpha1.ModelServingStatus, group string) bool {
	return slices.ContainsFunc(st.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool { return r.Group == group }) ||
		slices.ContainsFunc(st.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return s.Group == group }) ||
		slices.ContainsFunc(st.Groups, func(g workloadv1alpha1.GroupStatus) bool {
			return g.Name == group && (len(g.SurgeReplicas) > 0 || g.Replacement != nil && len(g.Replacement.ScheduledReplicas) > 0)
		})
}

func (sim *simulation) parseOrdinals(ranges string) []int {
	set, err := cpuset.Parse(ranges)
	if err != nil || set.IsEmpty() {
		sim.violate("status.turn.wanted has the ordinals %q", ranges)
	}
	return set.List()
}

func TestWantedReplicasAddNoStatusWritesToAColdStart(t *testing.T) {
	sim := playSteps(t, "cluster volcano=new type=group replicas=1 route=5 roles=a:2:1; turn awake; round")
	first := sim.modelServing().Status.Turn.DeepCopy()
	for range 6 {
		sim.step("rounds 1")
		if got := sim.modelServing().Status.Turn.Wanted; !slices.Equal(got, first.Wanted) {
			t.Fatalf("status.turn.wanted has changed from %v to %v", first.Wanted, got)
		}
	}
	if sim.modelServing().Status.ServingReplicas != 1 {
		t.Error("the model has not started")
	}
}

func TestStatusListsTheWantedReplicas(t *testing.T) {
	const (
		three = "cluster type=group replicas=3 route=5 roles=a:1:0; "
		// Only m-2 has the new revision. A scale-down removes m-1, and then m-2 fails during a pause. The quota
		// rejects its new Pod.
		pausedCanary = "cluster type=group replicas=3 partition=2 route=5 roles=a:1:0; turn awake; run; set image a 2; run; " +
			"set paused true; set partition 0; cost m-1-a-0-0 -1; set replicas 2; run; turn withhold; run; " +
			"quota 1; fail m-2-a-0-0; rounds 6; expect pods 1"
	)
	// Each entry in want has the form GROUPS/ROLE/REPLICAS+WORKERS.
	for name, tc := range map[string]struct{ script, want string }{
		"all replicas serve": {"cluster type=group replicas=3 route=5 roles=a:2:1,b:1:0; turn awake; run", "0-2/a/0-1+1, 0-2/b/0+0"},
		"Pending groups":     {three + "gpus 1; turn awake; run", "0/a/0+0, 1-2/a/0+0 additional"},
		"a cold start":       {three + "turn withhold; check-withheld; expect pods 1", "0/a/0+0, 1-2/a/0+0 additional"},
		"optional role replicas": {
			"cluster volcano=new type=group replicas=2 route=5 roles=a:3:0; set minimum a 2; sync modelservings; turn withhold; check-withheld",
			"0/a/0-1+0, 0-1/a/2+0 optional additional, 1/a/0-1+0 additional",
		},
		"a recovery that has no Pod yet": {
			three + "turn awake; run; turn withhold; quota 2; fail m-1-a-0-0; rounds 6; expect pods 2", "0-2/a/0+0",
		},
		"a surge": {
			"cluster type=group maxUnavailable=0 maxSurge=1 replicas=1 route=5 roles=a:1:0; gpus 1; turn awake; run; turn withhold; " +
				"set image a 2; run-now; expect pods 2",
			"0-1/a/0+0",
		},
		"a replacement replica is listed instead of the original": {
			"cluster type=group maxUnavailable=0 maxSurge=1 replicas=1 route=5 roles=a:1:0; gpus 1; turn awake; run; turn withhold; " +
				"notice node-0; run-now; expect pods 2",
			"1/a/0+0",
		},
		// The canary comes back in its own position (size.Pool.Reserved), and not in the lowest free one.
		"a paused canary recovers": {pausedCanary, "0,2/a/0+0"},
	} {
		t.Run(name, func(t *testing.T) {
			var entries []string
			for _, e := range ptr.Deref(playSteps(t, tc.script).modelServing().Status.Turn, workloadv1alpha1.TurnStatus{}).Wanted {
				entry := fmt.Sprintf("%s/%s/%s+%d", e.Groups, e.Role, e.Replicas, e.Workers)
				if e.Optional {
					entry += " optional"
				}
				if e.Additional {
					entry += " additional"
				}
				entries = append(entries, entry)
			}
			if got := strings.Join(entries, ", "); got != tc.want {
				t.Errorf("status.turn.wanted is %q, want %q", got, tc.want)
			}
		})
	}
}

// hasForeignPod reports whether another client has created a Pod with a name that the model may need. In that case, the
// cluster cannot come to rest.
func (sim *simulation) hasForeignPod() bool {
	return slices.ContainsFunc(sim.stores[pods].list(), func(o action.Object) bool { return metav1.GetControllerOfNoCopy(o) == nil })
}

// TestWithholding runs the clusters of TestSimulation, and occasionally makes the model withhold its additional
// replicas for model swapping. All invariants must still hold.
func TestWithholding(t *testing.T) { runGenerator(t) }

func runWithholding(g *generator) ([]string, error) {
	header, next, length := g.cluster()
	r := rand.New(rand.NewPCG(g.seed, 91))
	return runSteps(header+" route=30", func(sim *simulation) string {
		switch n := r.IntN(100); {
		case n < 5:
			return "turn withhold"
		case n < 8:
			return "turn awake"
		case n < 10 && sim.swapState == "withhold" && sim.quota == 0 && !sim.hasForeignPod():
			return "check-withheld"
		default:
			return next(sim)
		}
	}, length)
}

// After the cold start, the second group runs the revision that last served, which serves only the old model name.
func TestModelThatSleepsAfterAFailedEditKeepsItsPast(t *testing.T) {
	sim := newSimulation(makeModelServing("cluster volcano=new type=group replicas=2 maxUnavailable=1 history=0 route=5 roles=a:1:0"))
	for _, step := range []string{
		"listen " + string(names.GatewayController), "set model m", "set name old", "sync modelservings", "turn awake", "run",
		"set name new", "set image a broken", "sync modelservings", "run",
		"overload", "rounds 2", "tick 21s", "round", "expect condition 1 Asleep CannotGiveWay",
		"run", "expect condition 1 Asleep FailedToStart",
		"turn sleep", "run", "expect pods 0", "heal", "turn awake", "run", "expect ready 1 llm:1",
	} {
		sim.step(step)
		if sim.violation != nil {
			t.Fatalf("%s: %v\n%s", step, sim.violation, sim.lastPlan())
		}
	}
	if !sim.isRouted("old") {
		t.Error("the route has lost the name that the serving group knows")
	}
}

func TestAStandInAsksForATurnIfNoReplicaServes(t *testing.T) {
	const (
		// The model is scaled to zero while it waits to be swapped in.
		getsTurn = "expect condition 1 Asleep NoRoom; turn sleep; run-now; gpus 9; turn awake; run-now; "
		waits    = "expect condition 1 Asleep Awake"

		surge   = "cluster type=group maxUnavailable=0 maxSurge=1 replicas=1 route=30 "
		single  = surge + "recovery=None roles=a:1:0; gpus 1"
		workers = surge + "roles=a:1:1; gpus 2"
		byRole  = "cluster type=role replicas=1 route=30 roles=a:1:0; set roleMaxSurge a 1; gpus 1"

		lose     = "disconnect node-0; tick 1m"
		drain    = "cordon node-0; evicted m-0-a-0-0"
		shutDown = "shut-down node-0; sicken m-0-a-0-0"
	)
	for name, tc := range map[string]struct{ model, steps, want string }{
		"a lost node":                   {single, lose, getsTurn + "expect ready 1 m-1"},
		"a lost worker":                 {workers, "disconnect node-1; tick 1m", getsTurn + "expect ready 2 m-1"},
		"a lost role replica":           {byRole, lose, getsTurn + "run; expect ready 1"},
		"a drain":                       {single, drain, getsTurn + "expect ready 1 m-1"},
		"a drain with workers":          {workers, drain, getsTurn + "expect ready 2 m-1"},
		"a drain of a role replica":     {byRole, drain, getsTurn + "run; expect ready 1"},
		"a shutdown":                    {single, shutDown, getsTurn + "expect ready 1"},
		"a short outage":                {single, "disconnect node-0", waits},
		"a notice":                      {single, "notice node-0", waits},
		"an eviction from an open node": {single, "evicted m-0-a-0-0", waits},
		"another replica serves":        {single + "; set replicas 2; gpus 2", lose, waits},
	} {
		t.Run(name, func(t *testing.T) {
			awake := "; listen " + string(names.GatewayController) + "; turn awake; run; "
			// A gang counts as rejected after a few seconds, and the rejection must then outlast the scheduler's
			// backoff.
			playSteps(t, tc.model+awake+tc.steps+"; run-now; tick 11s; run-now; tick 11s; run-now; "+tc.want)
		})
	}
}
