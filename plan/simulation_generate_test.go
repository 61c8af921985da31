package plan_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// generator produces the header and the random steps of one run from a seed. It reads the simulation's state to choose
// steps that apply, but choosing a step does not change the simulation.
type generator struct {
	gangwaytesting.SpecGenerator
	seed uint64
	// covered counts how often the test's runs have reached each situation of interest (see generatorEntry.covers).
	covered map[string]uint64
	// faults is true if the steps may make Pods and writes fail.
	faults bool
	begun  bool
	// opening contains the remaining setup steps, which run before the random steps.
	opening []string
	// versions counts the new images that the run has tried, so that each gets a unique tag.
	versions int
	// downloads is true if the run changes weights through spec.weights, and false if it changes them on the engine's
	// command line.
	downloads bool
}

// header returns a random script header, which describes a cluster and a ModelServing.
func (g *generator) header() string {
	return "cluster volcano=" + g.Pick("new", "new", "new", "old", "none") + " " + g.Spec()
}

// step returns the next random step. The probabilities are chosen so that most runs are a rollout with interruptions.
func (g *generator) step(sim *simulation) string {
	if !g.begun {
		// One in eight clusters starts with a quota.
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

// labelStep returns a step in which another client changes a Pod's label or annotation, or a PodGroup's queue.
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
		value = "wrong" // Do not delete this label: the cache only contains Pods that have it.
	}
	if key == "revision" && g.IntN(2) == 0 {
		// Use the hash of an existing revision.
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

// podStep returns a step that advances a random Pod through its lifecycle, or occasionally makes the Pod fail.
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
