package admin

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// findSharedAliases returns the aliases that several models share. It reads the proxy configuration rather than the
// models' specs, so a model that requests an alias but does not get it is left out.
func (g *gateway) findSharedAliases() (aliases []adminapi.SharedAlias) {
	if g.envoy {
		return nil // Envoy ignores the weights.
	}
	for _, table := range g.snapshot.Tables {
		for _, host := range table.Hosts {
			aliases = append(aliases, g.sharedAliasesOn(host)...)
		}
	}
	// The same routes can appear on several listeners, and on every host that their wildcard covers. Among such
	// duplicates, the wildcard host sorts first and is kept.
	compare := func(a, b adminapi.SharedAlias) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), slices.CompareFunc(a.Models, b.Models, compareAliasModels))
	}
	slices.SortFunc(aliases, func(a, b adminapi.SharedAlias) int { return cmp.Or(compare(a, b), cmp.Compare(a.Host, b.Host)) })
	return slices.CompactFunc(aliases, func(a, b adminapi.SharedAlias) bool { return compare(a, b) == 0 })
}

func compareAliasModels(a, b adminapi.AliasModel) int { return cmp.Compare(a.Name, b.Name) }

func (g *gateway) sharedAliasesOn(host ir.Host) (aliases []adminapi.SharedAlias) {
	type aliasKey struct{ namespace, name string }
	// Collect the models in a map, because a route repeats the alias for each of its paths.
	found := map[aliasKey]map[string]adminapi.AliasModel{}
	for _, r := range host.Routes {
		rules, _ := rulesOf(r)
		if !rules.SharesAlias || len(r.Backends) == 0 {
			continue
		}
		namespace, _, _ := strings.Cut(r.Name, "/")
		key := aliasKey{namespace, rules.Alias}
		if found[key] == nil {
			found[key] = map[string]adminapi.AliasModel{}
		}
		backend := g.backends[r.Backends[0].Backend]
		model := spending.ModelOf(backend.Name)
		found[key][model] = adminapi.AliasModel{Name: model, Weight: rules.Weight, Servers: len(backend.Servers), ScalesToZero: backend.ScalesToZero}
	}
	for key, models := range found {
		if len(models) > 1 {
			aliases = append(aliases, adminapi.SharedAlias{
				Name: key.name, Namespace: key.namespace, Host: host.Domain, Models: slices.SortedFunc(maps.Values(models), compareAliasModels),
			})
		}
	}
	return aliases
}

// sharedAliasesIn returns the shared aliases in a namespace, or in all namespaces if namespace is "".
func (g *gateway) sharedAliasesIn(namespace string) []adminapi.SharedAlias {
	return slices.DeleteFunc(slices.Clone(g.sharedAliases()), func(a adminapi.SharedAlias) bool { return namespace != "" && a.Namespace != namespace })
}
