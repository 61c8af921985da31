package plan_test

import (
	"fmt"
	"strings"
)

// This file generates autoscaled runs. In these runs, the model is already serving, an autoscaler can change the number
// of groups and role replicas at any step, and a user tries new versions behind pauses and partitions and rolls them
// back.

const autoscaledSteps = 90

// autoscaledHeader replaces the roles in a script header with random replica counts and roles for an autoscaled run. It
// also queues a first "run" step, so that the model is serving when the random steps begin.
func (g *generator) autoscaledHeader(header string) string {
	header, _, _ = strings.Cut(header, " roles=")
	g.opening = []string{"run"}
	return header + fmt.Sprintf(" replicas=%d roles=%s", 1+g.IntN(4), g.Pick("a:1:0", "a:1:0", "a:4:0", "a:1:1", "a:1:0,b:2:0", "a:3:0,b:2:0"))
}

func (g *generator) autoscaledStep(sim *simulation) string {
	if len(g.opening) > 0 {
		step := g.opening[0]
		g.opening = g.opening[1:]
		return step
	}
	ms, all := sim.modelServing(), sim.ownedPods()
	role := ms.Spec.Template.Roles[g.IntN(len(ms.Spec.Template.Roles))].Name
	isHalfway := ms.Status.UpdatedReplicas > 0 && ms.Status.UpdatedReplicas < ms.Status.Replicas
	switch n := g.IntN(100); {
	case n < 8 && isHalfway:
		return fmt.Sprint("set replicas ", ms.Status.Replicas-1)
	case n < 12:
		return "rounds 4"
	case n < 24:
		return "round"
	case n < 40:
		return "kubelets"
	case n < 48:
		return g.managerStep(sim)
	case n < 54:
		return g.podStep(sim)
	case n < 62:
		return "run-now"
	case n < 74:
		return "set replicas " + g.Pick("0", "0", "1", "2", "3", "4", "6")
	case n < 81:
		return "set roleReplicas " + role + " " + g.Pick("0", "1", "2", "4")
	case n < 95:
		return "set " + g.releaseChange(sim, role)
	case n < 97 && g.faults && len(all) > 0:
		return g.Pick("sicken ", "delete ") + all[g.IntN(len(all))].Name
	default:
		return g.Pick("crash", "crash", "tick 31s")
	}
}

// releaseChange returns the arguments of a random "set" step: a new version, a rollback, a pause or a partition.
func (g *generator) releaseChange(sim *simulation, role string) string {
	switch n := g.IntN(10); {
	case n < 4:
		g.versions++
		return fmt.Sprintf("image %s %s%d", role, g.Pick("v", "v", "broken"), g.versions)
	case n < 5:
		return "image " + role + " 1"
	case n < 7:
		return "paused " + g.Pick("true", "false", "false")
	case byRole(&sim.modelServing().Spec):
		return "rolePartition " + role + " " + g.Pick("0", "0", "1", "2", "25%", "50%", "100%")
	default:
		return "partition " + g.Pick("0", "0", "1", "3", "25%", "50%", "100%")
	}
}
