package admin

import (
	"slices"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// During a rollout, a model's servers can serve different model names. Package modelrenames implements the rules for
// that, both for the proxy and for this file.

// name returns the model name that the proxy reads from the request, on a route with the given rules.
func (r *request) name(rules routerules.Rules) modelrenames.Name {
	hasBody := r.body() != nil
	switch {
	case rules.Alias != "" && (!hasBody || r.model == rules.Alias):
		return modelrenames.Name{Model: rules.Model, Alias: rules.Alias}
	case hasBody:
		return modelrenames.Name{Model: r.model}
	default:
		return modelrenames.Name{Model: r.URL.Query().Get("model")}
	}
}

// chooseByName narrows a backend down to the servers that can receive a request for the model name. It lists the other
// servers in backend.Avoided. Servers that get the request under a substitute name are listed in backend.Substitutes.
func (g *gateway) chooseByName(backend *adminapi.WeightedBackend, name modelrenames.Name) {
	at := slices.IndexFunc(g.snapshot.Backends, func(b ir.Backend) bool { return b.Name == backend.Name })
	if at < 0 || g.snapshot.Backends[at].Balancing == nil {
		return
	}
	settings := g.snapshot.Backends[at].Balancing
	directory := modelrenames.OfBackend(settings, backend.Servers)
	subset := directory.Servers(name)
	for _, address := range addressesOf(&backend.Backend) {
		if !subset.Has(address) {
			backend.Avoided = append(backend.Avoided, address)
		} else if own, _ := directory.Substitute(address, name); own != "" {
			if backend.Substitutes == nil {
				backend.Substitutes = map[string][]string{}
			}
			backend.Substitutes[own] = append(backend.Substitutes[own], address)
		}
	}
	if len(backend.Avoided) == 0 {
		return
	}
	if settings.PrefillDecode != nil {
		setRoles(&backend.Backend, subset.OfRoles(settings.PrefillDecode))
	} else {
		// Clone the lists, because all explanations share them.
		isAvoided := func(address string) bool { return !subset.Has(address) }
		backend.Servers = slices.DeleteFunc(slices.Clone(backend.Servers), isAvoided)
		backend.Draining = slices.DeleteFunc(slices.Clone(backend.Draining), isAvoided)
	}
	backend.Problems = missingServers(&backend.Backend)
	for i := range backend.Problems {
		backend.Problems[i] += " for this name"
	}
}
