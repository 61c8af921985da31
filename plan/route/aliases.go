package route

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/internal/hostownership"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
)

// addAliases appends the aliases to in.Models, and records them as additional names of the first model. It skips
// duplicates, and does nothing if there is no model. Admission rejects both cases.
func (in *Input) addAliases(aliases *[]string) {
	if aliases == nil || len(in.Models) == 0 {
		return
	}
	in.Models, in.aliases = slices.Clone(in.Models), routerules.Aliases{}
	for _, name := range *aliases {
		if !slices.Contains(in.Models, name) {
			in.Models = append(in.Models, name)
			in.aliases[name] = in.Models[0]
		}
	}
}

// withOldNames returns in with the model names and aliases that older revisions still need during a rename, as
// modelnames.ServedRevisions.Names decides. The old names are added to Models only if they fit within the HTTPRoute's
// limit on matches.
func withOldNames(in Input) Input {
	if in.Ref == nil || len(in.Models) == 0 {
		return in
	}
	offer := in.offer()
	r := modelnames.Route{
		Models: offer.Models, Aliases: offer.Aliases, AwaitsWeights: in.AwaitsWeights,
		Routed: routedNames(in), RoutedAliases: modelinfo.RoutedAliases(in.HTTPRoute, in.Owner.UID),
	}
	r.Dropped = slices.DeleteFunc(slices.Concat(r.Routed, in.previous.Record.Models), func(name string) bool {
		asksForIt := func(c Claim) bool { return c.Owner != in.Owner && slices.Contains(c.Models, name) }
		return name == hostownership.Default || slices.Contains(in.Models, name) || slices.ContainsFunc(in.Claims, asksForIt)
	})
	old, aliases := in.ServedRevisions.Names(r)
	if (len(in.Models)+len(old))*len(httpRouteMatches(nil, in.paths)) <= maxRules*matchesPerRule {
		in.Models = slices.Concat(in.Models, old)
	}
	in.nextAliases = aliases
	return in
}

// setAliases records in an annotation which of the model names that the HTTPRoute matches are aliases.
func setAliases(r *gatewayv1.HTTPRoute, in Input) {
	matched := maps.Clone(in.aliases)
	maps.DeleteFunc(matched, func(alias, _ string) bool { return !slices.Contains(in.Models, alias) })
	delete(r.Annotations, routerules.AnnotationAliases)
	if len(matched) > 0 {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, routerules.AnnotationAliases, matched.String())
	}
}
