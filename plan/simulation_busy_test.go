package plan_test

import (
	"fmt"
	"strings"
)

// This file generates busy runs. A busy run starts with a serving model and has the ordinary problems of production:
// few GPUs, Pods that stay unready, revisions that never start, and evictions. Each step does more work than in other
// runs, so that rollouts get far.

const busySteps = 60

// busyHeader gives a script header random replicas and roles for a busy run, which has production problems such as
// scarce GPUs. It also queues the opening steps, which may limit the GPUs and the quota to about the size of the model.
func (g *generator) busyHeader(header string) string {
	header, _, _ = strings.Cut(header, " roles=")
	header += fmt.Sprintf(" replicas=%d roles=%s", 1+g.IntN(3), g.Pick("a:1:0", "a:2:0", "a:3:0", "a:2:1", "a:1:1,b:1:0", "a:1:0,b:2:0", "a:2:0,b:2:0"))
	header += g.Pick("", " route=30", " route=30")
	ms, _ := makeModelServing(header)
	size, optional := 0, g.IntN(2) == 0
	for _, r := range ms.Spec.Template.Roles {
		size += int(*ms.Spec.Replicas * *r.Replicas * (1 + r.WorkerReplicas))
		if optional {
			g.opening = append(g.opening, "set minimum "+r.Name+" 1")
		}
	}
	limit := max(1, size-2+g.IntN(4))
	g.opening = append(g.opening, g.Pick("gpus 0", fmt.Sprint("gpus ", limit), fmt.Sprint("gpus ", size)), "run")
	if g.IntN(6) == 0 {
		g.opening = append(g.opening, fmt.Sprint("quota ", limit))
	}
	return header
}

func (g *generator) busyStep(sim *simulation) string {
	if len(g.opening) > 0 {
		step := g.opening[0]
		g.opening = g.opening[1:]
		return step
	}
	ms, all := sim.modelServing(), sim.ownedPods()
	role := ms.Spec.Template.Roles[g.IntN(len(ms.Spec.Template.Roles))].Name
	switch n := g.IntN(100); {
	case n < 30 || len(all) == 0 && n < 80:
		return "round"
	case n < 48:
		return "kubelets"
	case n < 54:
		return g.managerStep(sim)
	case n < 62:
		return g.podStep(sim)
	case n < 75:
		return g.Pick("sicken ", "sicken ", "evict ", "evict ", "delete ", "restart ", "hang ") + all[g.IntN(len(all))].Name
	case n < 80 && len(ms.Status.Evictions) > 0:
		return "delete " + ms.Status.Evictions[0].Pod
	case n < 85:
		return "tick " + g.Pick("5s", "31s", "3m", "31m")
	case n < 88 && sim.quota == 0:
		return "run-now"
	case n < 93:
		return "set image " + role + " " + g.Pick("1", "2", "3", "broken")
	case n < 96:
		return fmt.Sprintf("set roleReplicas %s %d", role, 1+g.IntN(4))
	case n < 99:
		return "set " + g.Change(ms)
	default:
		// Pods that were created before the model had a route do not have a preStop hook.
		return g.Pick("crash", "set route 30")
	}
}
