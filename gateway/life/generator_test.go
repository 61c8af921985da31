package life_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

func (l lives) draw(seed uint64) life {
	random := rand.New(rand.NewPCG(seed, 0))
	script := l.drawSteps(seed, random)
	if script.breaksGPUs() && random.IntN(100) < *dra {
		return append(script, withDRA)
	}
	return script
}

func (l lives) drawSteps(seed uint64, random *rand.Rand) life {
	draw := l.drawModel
	if seed%*teams == 0 {
		draw = drawTeam
	}
	if seed%*crowds == *crowds-1 {
		return drawCrowd(random)
	}
	script := draw(random)
	if random.IntN(100) < *windows {
		return withWindows(script, random)
	}
	return script
}

func (l lives) drawModel(random *rand.Rand) life {
	model := pick(random, modelServing, modelServing, modelServing, modelServing, vllmService, stored, stored)
	header := []string{model}
	if model == stored {
		header = append(header, pick(random, l.records.names()...))
	}
	for _, f := range features {
		if model != stored && (f.kind == "" || f.kind == model) && random.IntN(100) < f.percent {
			header = append(header, f.name)
		}
	}
	script := life{strings.Join(header, " ")}
	if model == modelServing && random.IntN(100) < canaryPercent {
		script = append(script, drawCanary(header, random)...)
	}
	for len(script) <= 2*stepsOfALife {
		script = append(script, drawStep(steps(), random), drawPause(random))
	}
	if random.IntN(100) < busyPercent {
		script = slices.Insert(script, 1, pick(random, "load first=1", "load first=6"), "rounds 1")
	}
	if random.IntN(100) < *peers {
		return withPeer(script, random)
	}
	if random.IntN(100) < *failures {
		return withFailures(script, random)
	}
	return script
}

// drawCanary generates steps that give some replicas a model name that the others lack. A pause, an autoscaler and a
// further edit follow in random order, because they would hardly ever be combined by chance.
func drawCanary(header []string, random *rand.Rand) life {
	script := life{"edit " + pick(random, "partition=1", "partition=50%") + "," + pick(random, "rename=second", "adapter=lora-math"), "rest"}
	autoscale := "autoscale model"
	if slices.Contains(header, "rolls-roles") {
		autoscale = "autoscale role"
	}
	next := []string{"gangway pause", autoscale, "edit " + pick(random, "image=v0.36.1", "flag=8192")}
	for _, i := range random.Perm(len(next)) {
		script = append(script, next[i], drawPause(random))
	}
	return script
}

func pick(random *rand.Rand, from ...string) string { return from[random.IntN(len(from))] }

func drawStep(from []step, random *rand.Rand) string {
	var choices []step
	for _, s := range from {
		choices = append(choices, slices.Repeat([]step{s}, s.weight)...)
	}
	s := choices[random.IntN(len(choices))]
	if len(s.arguments) == 0 {
		return s.name
	}
	return s.name + " " + pick(random, s.arguments...)
}

func drawPause(random *rand.Rand) string {
	return pick(random, "rest", "rest", "rest", "rounds 0", fmt.Sprint("rounds ", 1+random.IntN(8)))
}
