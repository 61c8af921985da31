package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// generator draws random steps that apply to the state of a simulation. It does not change the simulation.
type generator struct {
	gangwaytesting.SpecGenerator
	seed uint64
	// covered counts the situations that the runs of a test have reached.
	covered map[string]uint64
	// faults: Pods and writes can fail.
	faults bool
	begun  bool
	// opening are the first steps of a busy cluster.
	opening []string
	// versions is the number of images that an autoscaled cluster has tried.
	versions int
	// downloads is true if new weights are those of spec.weights, and false if a flag names them.
	downloads bool
}

// header draws a cluster and a ModelServing.
func (g *generator) header() string {
	return "cluster volcano=" + g.Pick("new", "new", "new", "old", "none") + " " + g.Spec()
}

// step draws the next step. The weights are such that most runs are a rollout with interruptions.
func (g *generator) step(sim *simulation) string {
	if !g.begun {
		// One of eight clusters starts with a quota.
		g.begun = true
		if g.IntN(8) == 0 {
			return fmt.Sprintf("quota %d", 1+g.IntN(14))
		}
	}
	n := g.IntN(100)
	switch {
	case n < 45:
		return g.managerStep(sim)
	case n < 58:
		k := kinds[g.IntN(len(kinds))]
		if g.IntN(3) == 0 {
			return fmt.Sprintf("sync %s %d", k, 1+g.IntN(3))
		}
		return fmt.Sprintf("sync %s", k)
	case n < 86:
		return g.podStep(sim)
	case n < 91:
		return "tick " + g.Pick("300ms", "1s", "5s", "31s", "2m", "11m")
	case n < 97:
		return "set " + g.Change(sim.modelServing())
	case n < 98:
		return "crash"
	default:
		if g.faults {
			return g.faultStep(sim)
		}
		return g.labelStep(sim)
	}
}

// labelStep changes a label, an annotation or a queue.
func (g *generator) labelStep(sim *simulation) string {
	all := sim.ownedPods()
	if len(all) == 0 {
		return "pass"
	}
	p := all[g.IntN(len(all))]
	switch g.IntN(8) {
	case 0:
		return fmt.Sprintf("annotate %s %s wrong", p.Name, g.Pick(names.AnnotationGroupName, names.AnnotationTaskSpec))
	case 1:
		return fmt.Sprintf("queue %s other", originalLabel(p, names.LabelGroup))
	}
	key := g.Pick("name", "group-name", "role", "role-id", "entry", "revision", "role-template-hash")
	value := g.Pick("-", "wrong")
	if key == "name" {
		value = "wrong" // The cache only contains Pods with this label.
	}
	if key == "revision" && g.IntN(2) == 0 {
		// Use an existing revision.
		for _, name := range slices.Sorted(maps.Keys(sim.stores[revisions].objects)) {
			if hash := strings.TrimPrefix(name, modelServingName+"-"); g.IntN(2) == 0 {
				value = hash
			}
		}
	}
	return fmt.Sprintf("label %s %s %s", p.Name, key, value)
}

func (g *generator) managerStep(sim *simulation) string {
	n := sim.manager.choices()
	if n == 0 {
		if sim.manager.isDue() || g.IntN(4) == 0 {
			return "pass"
		}
		return fmt.Sprintf("sync %s", kinds[g.IntN(len(kinds))])
	}
	how := ""
	if g.faults && g.IntN(20) == 0 {
		how = " " + g.Pick("transient", "lost", "quota")
	}
	return fmt.Sprintf("do %d%s", g.IntN(n), how)
}

// podStep takes the next step in the life of a Pod, or makes it fail.
func (g *generator) podStep(sim *simulation) string {
	all := sim.ownedPods()
	if len(all) == 0 {
		return "pass"
	}
	p := all[g.IntN(len(all))]
	switch {
	case p.DeletionTimestamp != nil:
		return "terminated " + p.Name
	case p.Spec.NodeName == "":
		return "start " + p.Name
	case g.faults && g.IntN(12) == 0:
		return g.Pick("restart ", "unready ", "fail ", "crashloop ", "delete ", "delete ") + p.Name
	default:
		return "ready " + p.Name
	}
}

func (g *generator) faultStep(sim *simulation) string {
	switch g.IntN(18) {
	case 12, 13:
		return g.labelStep(sim)
	case 16, 17:
		return fmt.Sprintf("quota %d", g.IntN(14))
	case 14, 15:
		step := "revision " + g.Pick("remove", "replace", "disown", "terminate", "unlabel")
		if all := sim.ownedPods(); len(all) > 0 && g.IntN(2) == 0 {
			step = "revision unlabel " + originalLabel(all[g.IntN(len(all))], names.LabelRevision)
		}
		return step
	case 0:
		if all := slices.Sorted(maps.Keys(sim.stores[podGroups].objects)); len(all) > 0 {
			return "remove podgroup " + all[g.IntN(len(all))]
		}
	case 1:
		if all := slices.Sorted(maps.Keys(sim.stores[services].objects)); len(all) > 0 {
			return "remove service " + all[g.IntN(len(all))]
		}
	case 2:
		return fmt.Sprintf("%s node-%d", g.Pick("delete-node", "disconnect"), g.IntN(nodeCount))
	case 3, 4:
		return fmt.Sprintf("connect node-%d", g.IntN(nodeCount))
	case 5:
		return fmt.Sprintf("occupy m-%d-a-0-0", g.IntN(4))
	case 6:
		return fmt.Sprintf("free m-%d-a-0-0", g.IntN(4))
	case 7:
		return "volcano new"
	case 8:
		return "recreate"
	case 9:
		return "collect"
	case 10:
		if all := sim.ownedPods(); len(all) > 0 {
			return fmt.Sprintf("cost %s %d", all[g.IntN(len(all))].Name, g.IntN(5)-2)
		}
	default:
		if all := sim.ownedPods(); len(all) > 0 {
			return g.Pick("hang ", "unhang ") + all[g.IntN(len(all))].Name
		}
	}
	return "crash"
}
