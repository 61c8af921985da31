package plan_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/names"
)

// pairedGates contains a scenario for each gate that both the arbiter and package target have. After the script, only that gate
// keeps the Pod on its old revision.
var pairedGates = map[string]struct {
	script, pod string
	wait        action.WaitReason
}{
	"holdGate": {
		"cluster route=30 minReady=60 replicas=4 roles=a:1:0; run; gateway; " + tryVersion + hold + "set maxUnavailable 3; run",
		"m-0-a-0-0", arbiter.WaitHold,
	},
	"weightsGate": {
		"cluster replicas=3 roles=a:1:0 weights=x; run-now; download; run; set weights y; run-now",
		"m-0-a-0-0", arbiter.WaitWeights,
	},
	"coordinationGate": {
		"cluster type=role roles=a:2:0,b:2:0; set coordination 50% a b; run; set image a 2; set image b broken; run",
		"m-0-a-1-0", action.WaitDependency,
	},
	"pairGate": {
		splitScript("roles=a:3:0,b:1:0", "set rolePartition b 1; set model y; run"),
		"m-0-a-2-0", arbiter.WaitPartner,
	},
	"unprovenGate": {
		"cluster replicas=4 roles=a:1:0 maxUnavailable=1; run; set image a broken; run; sicken m-0-a-0-0; run",
		"m-0-a-0-0", action.WaitUnproven,
	},
}

// deletionGates only decide when a running unit may stop. They have no counterpart, because they have no objection to the update
// revision itself.
var deletionGates = []string{"queueGate", "namesGate", "poolGate", "groupGate", "readinessGate"}

// A gate that is added to either list needs a counterpart and a scenario, or an entry in deletionGates.
func TestGateListsAgree(t *testing.T) {
	paired := slices.Sorted(maps.Keys(pairedGates))
	for file, want := range map[string][]string{
		"internal/target/gates.go":  paired,
		"internal/arbiter/gates.go": slices.Sorted(slices.Values(slices.Concat(paired, deletionGates))),
	} {
		if diff := cmp.Diff(want, gateNames(t, file)); diff != "" {
			t.Errorf("the gates in %s do not match pairedGates and deletionGates (-want +got):\n%s", file, diff)
		}
	}
}

// gateNames returns the sorted entries of a file's variable gates. It reads the source because both lists are unexported.
func gateNames(t *testing.T, file string) (gates []string) {
	t.Helper()
	source, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(source) {
		if variable, ok := node.(*ast.ValueSpec); ok && variable.Names[0].Name == "gates" {
			for _, entry := range variable.Values[0].(*ast.CompositeLit).Elts {
				gates = append(gates, types.ExprString(entry))
			}
		}
	}
	slices.Sort(gates)
	return gates
}

// While a gate is closed, the rollout must not delete a Pod, and a Pod that is lost must come back with its old revision.
func TestPairedGatesAgree(t *testing.T) {
	for name, c := range pairedGates {
		t.Run(name, func(t *testing.T) {
			sim := afterScript(t, c.script)
			before := sim.pod(c.pod).DeepCopy()
			waits := plan.Explain(sim.manager.snapshot(sim.modelServing()), sim.now).Groups[0].Waits
			if !slices.ContainsFunc(waits, func(w action.Wait) bool { return w.Reason == c.wait }) {
				t.Fatalf("the arbiter's gate is open: the group waits for %+v, want %s", waits, c.wait)
			}

			sim.step("delete " + c.pod)
			sim.step("run-now")
			after := sim.pod(c.pod)
			if sim.violation != nil || after == nil || after.UID == before.UID {
				t.Fatalf("%s was not recreated; the simulation's error is %v", c.pod, sim.violation)
			}
			if got, want := after.Labels[names.LabelRevision], before.Labels[names.LabelRevision]; got != want {
				t.Errorf("the gate in package target is open: %s came back with revision %s, want %s", c.pod, got, want)
			}
		})
	}
}
