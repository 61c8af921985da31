package plan_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/unplaced"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// observeTurn gives the model yieldSeconds, and its route what the control plane says after the step "turn".
func (sim *simulation) observeTurn(s *state.Snapshot) {
	if sim.turn == "" || s.ModelServing.Spec.GatewayRef == nil {
		return
	}
	if service := s.Route.Service; service != nil && !s.Route.Owner.Owns(service) {
		return // A model has no route while another owner has the name of its Service.
	}
	s.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 30}
	said := []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionFalse}}
	switch sim.turn {
	case "sleep":
		said[0].Status = metav1.ConditionTrue
	case "withhold":
		said = append(said, *turn.Turn{Withholds: true}.Condition())
	}
	r := s.Route.HTTPRoute.DeepCopy()
	if r == nil {
		r = route.HTTPRoute(s.Route)
	}
	// An update of the route stores what an earlier step has said.
	r.Status.Parents = slices.DeleteFunc(r.Status.Parents, func(p gatewayv1.RouteParentStatus) bool { return p.Conditions[0].Type == names.ConditionIdle })
	r.Status.Parents = append(r.Status.Parents, gatewayv1.RouteParentStatus{
		ParentRef: r.Spec.ParentRefs[0], ControllerName: sim.controller, Conditions: said,
	})
	s.Route.HTTPRoute = r
}

// checkWithheld checks, for a model at rest, that the manager withholds exactly what the control plane counts on.
func (sim *simulation) checkWithheld() {
	if sim.turn != "withhold" {
		return
	}
	ms := sim.modelServing()
	withheld, template := ptr.Deref(ms.Status.Turn, workloadv1alpha1.TurnStatus{}).Withheld, revision.TemplateOf(ms)
	isWithheld := func(group, roleID string) bool {
		return slices.Contains(withheld, group) || slices.Contains(withheld, group+"/"+roleID)
	}
	pods := slices.DeleteFunc(sim.ownedPods(), func(p *corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	model := unplaced.Model{ModelServing: ms, Roles: template.Roles, RoleHashes: template.RoleHashes}
	for _, unit := range model.Units(pods) {
		if unit.IsFurther && len(unit.Pending) > 0 {
			sim.violate("the further Pod %s is not withheld", unit.Pending[0].Name)
		}
		if !unit.IsFurther && isWithheld(unit.Group, unit.RoleID) {
			sim.violate("the urgent unit %s/%s is withheld", unit.Group, unit.RoleID)
		}
	}
	for _, name := range withheld {
		if sim.stores[podGroups].objects[name] != nil {
			sim.violate("the withheld group %s has a PodGroup", name)
		}
	}
}

// hasForeignPod reports whether another client's Pod has a name that the model may need. The model cannot come to rest then.
func (sim *simulation) hasForeignPod() bool {
	return slices.ContainsFunc(sim.stores[pods].list(), func(o action.Object) bool { return metav1.GetControllerOfNoCopy(o) == nil })
}

// TestWithholding lets the clusters of TestSimulation withhold their further replicas now and then. All invariants must hold.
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
		case n < 10 && sim.turn == "withhold" && sim.quota == 0 && !sim.hasForeignPod():
			return "check-withheld"
		default:
			return next(sim)
		}
	}, length)
}

// The second group wakes on the revision that last served, which knows only the old name.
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
		// The model sleeps while it waits for its turn.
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
			// A gang counts as refused after some seconds, and the refusal must then outlast the scheduler's back-off.
			playSteps(t, tc.model+awake+tc.steps+"; run-now; tick 11s; run-now; tick 11s; run-now; "+tc.want)
		})
	}
}
