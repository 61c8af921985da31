package modelrenames

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestWhoGetsARequestUnderWhichName(t *testing.T) {
	revision := func(server string, others balancing.OtherNames, models, adapters string) balancing.Revision {
		return balancing.Revision{Models: strings.Fields(models), Adapters: strings.Fields(adapters), Others: others, Servers: strings.Fields(server)}
	}
	renamed := []balancing.Revision{revision("old", balancing.RefusesOthers, "first both", ""), revision("new", balancing.RefusesOthers, "second both", "sql")}
	loadsAdapters := []balancing.Revision{revision("old", balancing.MayHaveOthers, "first", ""), revision("new", balancing.MayHaveOthers, "second", "")}
	mayHaveBoth := []balancing.Revision{revision("old", balancing.MayHaveOthers, "base", "sql"), revision("new", balancing.MayHaveOthers, "base", "sql2")}
	gainsResolver := []balancing.Revision{revision("old", balancing.RefusesOthers, "first", ""), revision("new", balancing.MayHaveOthers, "first", "")}
	mergesAdapter := []balancing.Revision{revision("old", balancing.RefusesOthers, "base", "sql"), revision("new", balancing.RefusesOthers, "sql", "")}
	three := append([]balancing.Revision{revision("oldest", balancing.RefusesOthers, "zeroth", "")}, mergesAdapter...)
	changesEngine := []balancing.Revision{revision("old", balancing.AcceptsOthers, "first", ""), revision("new", balancing.RefusesOthers, "second", "")}
	replacesAdapter := func(by balancing.Revision) []balancing.Revision {
		old := revision("old", balancing.RefusesOthers, "base", "sql")
		old.StandIns = map[string]string{"sql2": "sql"}
		return []balancing.Revision{old, by}
	}
	nextAdapter := replacesAdapter(revision("new", balancing.RefusesOthers, "base", "sql2 other"))
	mergedAdapter := replacesAdapter(revision("new", balancing.RefusesOthers, "sql2", ""))
	for name, c := range map[string]struct {
		revisions    []balancing.Revision
		model, alias string
		// loading is a server that is not ready.
		loading string
		// want has the servers that can get the request, with their substitute. A question mark says that they are asked first.
		want string
	}{
		"the old name":                        {renamed, "first", "", "", "old"},
		"the new name":                        {renamed, "second", "", "", "new"},
		"the new name before it has a server": {renamed, "second", "", "new", "new"},
		"a name of both":                      {renamed, "both", "", "", "old new"},
		"a name of neither":                   {renamed, "typo", "", "", "old new"},
		"no name":                             {renamed, "", "", "", "old new"},
		"an alias of the new name":            {renamed, "second", "chat", "", "old=first new"},
		"an alias of the old name":            {renamed, "first", "chat", "", "old new=second"},
		"an alias of a name of neither":       {renamed, "typo", "chat", "", "old new"},
		"an alias of a new adapter":           {renamed, "sql", "chat", "", "new"},
		"an alias of a former adapter":        {three, "sql", "chat", "", "old new"},
		"an alias of the next adapter":        {nextAdapter, "sql2", "chat", "", "old=sql new"},
		"the next adapter itself":             {nextAdapter, "sql2", "", "", "new"},
		"an alias of another adapter":         {nextAdapter, "other", "chat", "", "new"},
		"an alias of a merged adapter":        {mergedAdapter, "sql2", "chat", "", "old=sql new"},
		"an adapter that a resolver may find": {gainsResolver, "sql", "", "", "new"},
		"an alias of such an adapter":         {gainsResolver, "sql", "chat", "", "new"},
		"an adapter of two resolvers":         {loadsAdapters, "sql", "chat", "", "old new"},
		"a new name beside a resolver":        {loadsAdapters, "second", "", "", "new"},
		"the same before it has a server":     {loadsAdapters, "second", "", "new", "old new"},
		"an alias beside a resolver":          {loadsAdapters, "second", "chat", "", "old=first? new"},
		"an old adapter that both may have":   {mayHaveBoth, "sql", "", "", "old"},
		"a new adapter that both may have":    {mayHaveBoth, "sql2", "", "", "new"},
		"an alias of that adapter":            {mayHaveBoth, "sql2", "chat", "", "new"},
		"that adapter before it has a server": {mayHaveBoth, "sql2", "", "new", "old new"},
		"an engine that ignores names":        {changesEngine, "second", "", "", "old new"},
		"an alias at such an engine":          {changesEngine, "first", "chat", "", "old new=second"},
	} {
		t.Run(name, func(t *testing.T) {
			var servers []string
			for _, r := range c.revisions {
				servers = append(servers, r.Servers...)
			}
			d := New(&balancing.Names{Revisions: c.revisions}, func(s *Subset) (ready bool) {
				for _, server := range servers {
					ready = ready || s.Has(server) && server != c.loading
				}
				return ready
			})
			n := Name{Model: c.model, Alias: c.alias}
			var got []string
			for _, server := range servers {
				if !d.Servers(n).Has(server) {
					continue
				}
				if own, isCertain := d.Substitute(server, n); isCertain {
					server += "=" + own
				} else if own != "" {
					server += "=" + own + "?"
				}
				got = append(got, server)
			}
			if text := strings.Join(got, " "); text != c.want {
				t.Errorf("got %q, want %q", text, c.want)
			}
		})
	}
}

func TestClientsCannotMakeUpRestrictions(t *testing.T) {
	d := New(&balancing.Names{Revisions: []balancing.Revision{
		{Models: []string{"first"}, Others: balancing.AcceptsOthers, Servers: []string{"old"}},
		{Models: []string{"second"}, Others: balancing.RefusesOthers, Servers: []string{"new"}},
	}}, func(*Subset) bool { return true })
	for model, want := range map[string]string{"first": "first", "second": "", "made up": ""} {
		if got := d.Restriction(Name{Model: model}); got != want {
			t.Errorf("a request for %q has the restriction %q, want %q", model, got, want)
		}
	}
}
