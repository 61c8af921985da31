package topology

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

type part = modelstatus.Part

// model returns groups with one role. The first Pod of the last group crashes.
func model(groups, pods int) (all []part) {
	for g := range groups {
		role := part{Kind: "Role", Name: "decode"}
		for p := range pods {
			role.Parts = append(role.Parts, part{Parts: []part{{Kind: "Pod", Name: fmt.Sprint(g, "-", p), State: modelstatus.Ready, Healthy: true}, {Kind: "Service"}}})
		}
		all = append(all, part{Kind: "ServingGroup", Name: strconv.Itoa(g), State: modelstatus.Available, Healthy: true, Parts: []part{{Kind: "PodGroup"}, role}})
	}
	last := &all[groups-1]
	last.State, last.Healthy, last.Parts[1].Parts[0].Parts[0] = "CrashLooping", false, part{Kind: "Pod", State: "CrashLooping"}
	return all
}

func TestAModelOf8000PodsFitsAScreen(t *testing.T) {
	for _, groups := range []int{1, 10, 100, 1000, 8000} {
		p := Draw(model(groups, 8000/groups), func(pod string) bool { return pod == "0-0" && groups > 1 })
		want := []Square{{Look: Ready, Count: 7998}, {Look: Earlier, Count: 1}, {Look: Failing, Count: 1}}
		if groups == 1 {
			want = []Square{{Look: Ready, Count: 7999}, {Look: Failing, Count: 1}}
		}
		if err := gangwaytesting.Equal(want, p.Legend); err != nil {
			t.Errorf("%d groups: %v", groups, err)
		}
		squares, counted := 0, p.Omitted
		for _, card := range p.Cards {
			squares, counted = squares+len(slices.Concat(card.Roles[0].Replicas...))+len(card.Roles[0].Tally), counted+card.Count
		}
		showsTheCrash := slices.ContainsFunc(p.Cards, func(c Card) bool { return c.Look == Failing && c.Name == strconv.Itoa(groups-1) })
		if len(p.Cards) > 12 || squares > 50 || len(p.Overview) > 1000 || counted != groups || !showsTheCrash {
			t.Errorf("%d groups: %d cards for %d groups with %d squares, an overview of %d; the crash: %t", groups, len(p.Cards), counted, squares, len(p.Overview), showsTheCrash)
		}
	}
}

func TestPodsWithoutAServingGroup(t *testing.T) {
	pods := []part{{Kind: "Pod", Name: "a", State: modelstatus.Pending}, {Kind: "Pod", Name: "b", State: modelstatus.Terminating}}
	for name, parts := range map[string][]part{"qwen": {{Kind: "Deployment", Name: "qwen", Parts: pods}, {Kind: "Service"}}, "Remaining Pods": pods} {
		p := Draw(parts, func(string) bool { return false })
		want := [][]Square{{{Waiting, "a: Pending", 1}}, {{Leaving, "b: Terminating", 1}}}
		if err := gangwaytesting.Equal(want, p.Cards[0].Roles[0].Replicas); err != nil || len(p.Cards) != 1 || p.Cards[0].Name != name {
			t.Errorf("%s: %v: %+v", name, err, p.Cards)
		}
	}
}
