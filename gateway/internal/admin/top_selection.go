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

// namespaceOn returns the namespace whose traffic on a Gateway the query asks for, or "" for all namespaces. A query
// for the Gateway's own namespace sees all traffic.
func (q *query) namespaceOn(g *gateway) string {
	if namespace := q.values.Get("namespace"); namespace != g.key.Namespace {
		return namespace
	}
	return ""
}

// selectModels returns, by Gateway, the models that the "model" query parameter names, plus the models that share an
// alias with them. Gateways without such models are omitted. It returns nil if the parameter is not set.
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
			selected[g] = withAliasMembers(named, g.sharedAliasesIn(q.namespaceOn(g)))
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

// namesOfModels maps each model with traffic metrics to the names by which a user may refer to it: NAMESPACE/NAME,
// NAME, and the names that requests use for it.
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

// withAliasMembers returns the named models plus the models that share an alias with any of them, because a canary is
// compared with those models.
func withAliasMembers(named sets.Set[string], aliases []adminapi.SharedAlias) sets.Set[string] {
	all := named.Clone()
	for _, a := range aliases {
		if models := a.ModelNames(); named.HasAny(models...) {
			all.Insert(models...)
		}
	}
	return all
}

// keepModels removes everything from t that concerns models outside the given set. An alias is kept only if all of its
// models are in the set, because its traffic split would be wrong otherwise.
func keepModels(t *adminapi.Traffic, models sets.Set[string]) {
	t.Models = slices.DeleteFunc(t.Models, func(m adminapi.Model) bool { return !models.Has(m.Name) })
	t.Aliases = slices.DeleteFunc(t.Aliases, func(a adminapi.SharedAlias) bool { return !models.HasAll(a.ModelNames()...) })
	t.Clients = slices.DeleteFunc(t.Clients, func(c adminapi.Client) bool { return !models.Has(c.Model) })
	t.Checks = slices.DeleteFunc(t.Checks, func(c adminapi.Check) bool { return !models.Has(spending.ModelOf(c.Backend)) })
	t.Drains = slices.DeleteFunc(t.Drains, func(d adminapi.Drain) bool { return !models.Has(d.Model) })
	t.Ranks = slices.DeleteFunc(t.Ranks, func(r adminapi.Rank) bool { return !models.Has(r.Model) })
}
