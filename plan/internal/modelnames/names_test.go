package modelnames

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

func TestWhichNamesARouteKeeps(t *testing.T) {
	for name, tc := range map[string]struct {
		// The route has the name "first" and its alias "chat". pod is the name that an old Pod knows.
		pod, model, aliases, dropped string
		awaitsWeights                bool
		want                         string
	}{
		"a rename":                       {"first", "second", "chat", "first", false, `[first] {"chat":"second"}`},
		"the end of a rename":            {"second", "second", "chat", "first", false, `[] {"chat":"second"}`},
		"a withdrawn alias":              {"first", "first", "", "chat", false, `[] {}`},
		"an alias that becomes the name": {"first", "chat", "", "first", false, `[first] {"chat":"chat"}`},
		"an alias that moves away":       {"first", "second", "", "first", false, `[first] {"chat":"first"}`},
		"a download":                     {"first", "second", "", "first chat", true, `[first chat] {"chat":"first"}`},
		"a download after a held rename": {"zeroth", "second", "first chat", "", true, `[] {"chat":"second","first":"second"}`},
	} {
		for _, others := range []engine.OtherNames{engine.OthersRefused, engine.OthersUnlikely, engine.OthersLoaded} {
			l := NewServedRevisions(tc.model, []Replica[string]{{Revision: tc.pod}}, func(base string) engine.Names {
				return engine.Names{Base: []string{base}, Others: others}
			})
			l.AddWithoutReplicas(engine.Names{Base: []string{"first"}})
			old, aliases := l.Names(Route{
				Models: []string{tc.model}, Aliases: strings.Fields(tc.aliases), Dropped: strings.Fields(tc.dropped),
				Routed: []string{"first", "chat"}, RoutedAliases: routerules.Aliases{"chat": "first"}, AwaitsWeights: tc.awaitsWeights,
			})
			if got := fmt.Sprint(old, aliases); got != tc.want {
				t.Errorf("%s, with the others %d: got %s, want %s", name, others, got, tc.want)
			}
		}
	}
}

// An alias that has become the model's name reaches the old Pods only until a new Pod serves.
func TestPromotedAliasEndsWithTheFirstNewPod(t *testing.T) {
	for newestServes, want := range map[bool]string{false: `{"chat":"chat"}`, true: `{}`} {
		l := NewServedRevisions("chat", []Replica[string]{{Revision: "first", IsAvailable: true}, {Revision: "chat", IsAvailable: newestServes}},
			func(base string) engine.Names {
				return engine.Names{Base: []string{base}, Others: engine.OthersRefused}
			})
		l.NewestServes = newestServes
		_, aliases := l.Names(Route{
			Models: []string{"chat"}, Dropped: []string{"first"}, Routed: []string{"first", "chat"}, RoutedAliases: routerules.Aliases{"chat": "chat"},
		})
		if got := fmt.Sprint(aliases); got != want {
			t.Errorf("with NewestServes %t, the aliases are %s, want %s", newestServes, got, want)
		}
	}
}
