package life_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// sharedFeatures maps the general features that affect model swapping to the percentage of team members that have them.
var sharedFeatures = map[string]int{
	"pair": 12, "workers": 10, "weights-on-a-claim": 8, "recovers-in-place": 25, "four-replicas": 8, "in-place": 15, "surge": 40,
}

// teamStepChoices lists the steps from which the generator picks for a team. X and Y are placeholders for two different
// models.
var teamStepChoices = []step{
	{name: "clients", weight: 12, arguments: []string{"X=1", "X=1", "X=0", "X=0", "X=18", "chat=2", "chat=0"}},
	{name: "ask X", weight: 8},
	{name: "ask-and-leave X", weight: 2},
	{name: "poll X", weight: 2},
	{name: "retry X", weight: 1},
	{name: "alternate X,Y", weight: 2},
	{name: "X autoscale model; clients X=18", weight: 3},
	{name: "X autoscale role; clients X=18", weight: 1},
	{name: "X edit fallback=Y; clients X=1", weight: 3},
	{name: "X edit alias=chat,weight=90; Y edit alias=chat,weight=10; clients chat=2", weight: 3},
	{name: "X edit", weight: 5, arguments: []string{
		"image=v0.36.1", "image=v0.36.1", "flag=8192", "weights=Org/b", "partition=1,flag=4096", "image=v0.36.9" + crashingTag, "image=v0.36.9" + brokenTag,
	}},
	{name: "X gangway", weight: 1, arguments: []string{"undo", "restart", "pause"}},
	{name: "X scale", weight: 2, arguments: []string{"0", "1", "2", "4"}},
	{name: "X lose", weight: 3, arguments: []string{"one", "all"}},
	{name: "X follow-advice", weight: 3},
	{name: "foreign", weight: 1, arguments: []string{"0", "1", "1"}},
	{name: "drain; X follow-advice; uncordon", weight: 1},
}

// mixedSizesPercent is the percentage of teams in which a large model competes with several small models.
const mixedSizesPercent = 30

func drawTeam(random *rand.Rand) life {
	switch n := random.IntN(100); {
	case n < *broken:
		return drawBrokenGPUs(random)
	case n < *broken+mixedSizesPercent:
		return drawMixedSizes(random)
	}
	capacity := pick(random, "nodes=1", "nodes=2", "nodes=2", "nodes=1+1", "nodes=2+1", "nodes=2+2",
		"nodes=4 quota=1", "nodes=2+2 quota=2", "nodes=2 quota=3", "nodes=4 queue=1", "nodes=2+2 queue=2", "nodes=4 quota=3 queue=2")
	script, models := life{teamOfModels + " " + capacity + pick(random, "", " packs")}, []string{"a", "b", "c"}
	for _, name := range models {
		script = append(script, name+" "+drawMember(random), pick(random, "wait 0s", "wait 10s", "rest"))
	}
	return append(script, drawTeamSteps(random, models, stepsOfALife+2)...)
}

func drawTeamSteps(random *rand.Rand, models []string, steps int) (script life) {
	for range steps {
		order := random.Perm(len(models))
		lines := strings.NewReplacer("X", models[order[0]], "Y", models[order[1]]).Replace(drawStep(teamStepChoices, random) + pick(random, "", "; ask Y"))
		script = append(script, strings.Split(lines, "; ")...)
		script = append(script, pick(random, "rest", "rest", "wait 6m", "wait 1m", "wait 0s", fmt.Sprintf("wait %ds", 2+random.IntN(30))))
	}
	return append(script, "rest")
}

// drawMixedSizes generates a team life that fills the GPUs with small models that have light or constant traffic, and
// then requests a large model, c. drawTeam's other teams would hardly ever reach that state by chance.
func drawMixedSizes(random *rand.Rand) life {
	layouts := []struct{ capacity, small, large string }{
		{"nodes=2", "a,b", "two-gpus"},
		{"nodes=2", "a,b", "two-gpus"},
		{"nodes=4 quota=2", "a,b", "two-gpus"},
		{"nodes=4 queue=2", "a,b", "two-gpus"},
		{"nodes=1+1", "a,b", "pair"},
		{"nodes=3", "a,b,d", "three-gpus"},
		{"nodes=3", "a,b,d", "two-gpus"},
		{"nodes=2+2", "a,b,d,e", "two-gpus"},
	}
	layout := layouts[random.IntN(len(layouts))]
	small := strings.Split(layout.small, ",")
	script := life{teamOfModels + " " + layout.capacity + pick(random, "", " packs")}
	drawTraits := func() string {
		return pick(random, "", " loads-slowly") + pick(random, "", " stops-slowly") +
			pick(random, "", "", "", "", "", " holds-a-minute", " holds-briefly", " high-priority")
	}
	for _, name := range small {
		script = append(script, name+" "+pick(random, modelServing, vllmService)+drawTraits())
	}
	largeKind := modelServing
	if layout.large != "pair" {
		largeKind = pick(random, modelServing, vllmService)
	}
	// f is a small model that gets no GPU at first, and competes with c for the GPUs of idle models.
	script = append(script, "rest", "c "+largeKind+" "+layout.large+drawTraits(), "f "+modelServing+drawTraits(), "rest")

	random.Shuffle(len(small), func(i, j int) { small[i], small[j] = small[j], small[i] })
	light := small
	if random.IntN(3) == 0 {
		script, light = append(script, "clients "+small[0]+"=1"), small[1:]
	}
	switch {
	case len(light) == 1:
		script = append(script, pick(random, "poll "+light[0], "poll "+light[0]+"=30s", "ask "+light[0]))
	case len(light) == 4:
		script = append(script, "alternate "+light[0]+","+light[1], "alternate "+light[2]+","+light[3])
	default:
		script = append(script, "alternate "+strings.Join(light, ","))
	}
	shortWait := func() string { return fmt.Sprintf("wait %ds", 10+random.IntN(80)) }
	script = append(script, shortWait(), pick(random, "clients c=1", "clients c=1", "ask c", "retry c"), shortWait(),
		pick(random, "wait 0s", "wait 0s", "ask f", "poll f", "foreign 1", "clients "+small[0]+"=0"), pick(random, "wait 5m", "wait 15m"))
	return append(script, drawTeamSteps(random, append(small, "c", "f"), 2)...)
}

func drawMember(random *rand.Rand) string {
	kind := pick(random, modelServing, modelServing, vllmService)
	words := []string{kind}
	for i, f := range slices.Concat(features, memberFeatures(nil)) {
		if i < len(features) {
			f.percent = sharedFeatures[f.name]
		}
		if (f.kind == "" || f.kind == kind) && random.IntN(100) < f.percent {
			words = append(words, f.name)
		}
	}
	return strings.Join(words, " ")
}
