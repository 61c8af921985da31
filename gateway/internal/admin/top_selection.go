package admin

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// namespaceOn returns the namespace whose traffic a query is about, or "" for all. The namespace of a Gateway sees all.
func (q *query) namespaceOn(g *gateway) string {
	if namespace := q.values.Get("namespace"); namespace != g.key.Namespace {
		return namespace
	}
	return ""
}

// selectModels returns, for each Gateway that has any, the models that the parameter model names and the models that share an
// alias with them. Without the parameter, it returns nil.
func (q *query) selectModels() (map[*gateway]sets.Set[string], error) {
	if q.values.Get("model") == "" {
		return nil, nil
	}
	selected, known := map[*gateway]sets.Set[string]{}, sets.New[string]()
	for _, g := range q.gateways {
		named := sets.New[string]()
		for model, names := range g.namesOfModels(q.namespaceOn(g)) {
			known.Insert(model)
			if names.HasAny(q.values["model"]...) {
				named.Insert(model)
			}
		}
		if len(named) > 0 {
			selected[g] = withPartners(named, g.sharedAliasesIn(q.namespaceOn(g)))
		}
	}
	if len(selected) == 0 {
		where := ""
		if namespace := q.values.Get("namespace"); namespace != "" {
			where = fmt.Sprintf(" for namespace %q", namespace)
		}
		return nil, fail(http.StatusNotFound, "Gangway's Gateways have no model or alias %q%s; they serve %s", q.values.Get("model"), where, enumerate(sets.List(known)))
	}
	return selected, nil
}

// namesOfModels returns what a user may call each model of the traffic: NAMESPACE/NAME, NAME, and its names in requests.
func (g *gateway) namesOfModels(namespace string) map[string]sets.Set[string] {
	measured, names := sets.New[string](), map[string]sets.Set[string]{}
	for _, b := range g.snapshot.Backends {
		if b.Model {
			measured.Insert(b.Name)
		}
	}
	isInNamespace := func(name string) bool { return namespace == "" || strings.HasPrefix(name, namespace+"/") }
	add := func(r *ir.Route) {
		for _, b := range r.Backends {
			model := spending.ModelOf(b.Backend)
			if !measured.Has(b.Backend) || !isInNamespace(model) && !isInNamespace(r.Name) {
				continue
			}
			if names[model] == nil {
				names[model] = sets.New(model, path.Base(model))
			}
			for _, h := range r.Match.Headers {
				if strings.EqualFold(h.Name, modelrouting.Header) {
					names[model].Insert(h.Value.Value)
				}
			}
		}
	}
	for _, table := range g.snapshot.Tables {
		for _, host := range table.Hosts {
			for _, r := range host.Routes {
				add(r)
			}
		}
	}
	return names
}

// withPartners adds the models that share an alias with a named model, since a canary is judged against them.
func withPartners(named sets.Set[string], aliases []adminapi.SharedAlias) sets.Set[string] {
	all := named.Clone()
	for _, a := range aliases {
		if models := a.ModelNames(); named.HasAny(models...) {
			all.Insert(models...)
		}
	}
	return all
}

// keepModels removes what concerns other models. An alias stays only with all its models, or its shares would be wrong.
func keepModels(t *adminapi.Traffic, models sets.Set[string]) {
	t.Models = slices.DeleteFunc(t.Models, func(m adminapi.Model) bool { return !models.Has(m.Name) })
	t.Aliases = slices.DeleteFunc(t.Aliases, func(a adminapi.SharedAlias) bool { return !models.HasAll(a.ModelNames()...) })
	t.Clients = slices.DeleteFunc(t.Clients, func(c adminapi.Client) bool { return !models.Has(c.Model) })
	t.Checks = slices.DeleteFunc(t.Checks, func(c adminapi.Check) bool { return !models.Has(spending.ModelOf(c.Backend)) })
	t.Drains = slices.DeleteFunc(t.Drains, func(d adminapi.Drain) bool { return !models.Has(d.Model) })
	t.Ranks = slices.DeleteFunc(t.Ranks, func(r adminapi.Rank) bool { return !models.Has(r.Model) })
}
