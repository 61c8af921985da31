package route

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/plan/internal/hosts"
)

// addAliases adds the aliases to Models, as further names of the first model. It skips duplicates, and aliases without a
// model, both of which admission rejects.
func (in *Input) addAliases(aliases *[]string) {
	if aliases == nil || len(in.Models) == 0 {
		return
	}
	in.Models, in.aliases = slices.Clone(in.Models), reach.Aliases{}
	for _, name := range *aliases {
		if !slices.Contains(in.Models, name) {
			in.Models = append(in.Models, name)
			in.aliases[name] = in.Models[0]
		}
	}
}

// keepAliases applies StillAliases.
func (in *Input) keepAliases() {
	if len(in.StillAliases) == 0 {
		return
	}
	aliases := reach.Aliases{}
	maps.Copy(aliases, in.aliases)
	for _, name := range in.StillAliases {
		aliases[name] = name
	}
	in.aliases = aliases
}

// keepServing keeps names in the HTTPRoute that the spec has dropped, until another object takes them over. If such a
// name is an alias, it still stands for the same model.
func (in *Input) keepServing(names []string, firstModel string) {
	if len(names) == 0 {
		return
	}
	before, _ := reach.ParseAliases(in.HTTPRoute.Annotations[reach.AnnotationAliases]) // Without it, no name is rewritten.
	maps.DeleteFunc(before, func(alias, _ string) bool { return !slices.Contains(names, alias) })
	for alias, model := range before {
		if alias == model {
			// It was one of the StillAliases. No server knows it, and data planes translate it only while the spec has it.
			before[alias] = firstModel
		}
	}
	maps.Copy(before, in.aliases)
	in.Models, in.aliases = slices.Concat(in.Models, names), before
}

// keepNamesOfOldPods keeps the names of the HTTPRoute with their meaning. New weights often come with a new name, which no
// Pod knows until the download is complete. A name that another object asks for is not kept, so that it can move.
func (in *Input) keepNamesOfOldPods() {
	routed := routedNames(*in)
	if len(routed) == 0 {
		return
	}
	before, _ := reach.ParseAliases(in.HTTPRoute.Annotations[reach.AnnotationAliases])
	models, aliases := slices.Clone(in.Models), reach.Aliases{}
	maps.Copy(aliases, in.aliases)
	for _, name := range routed {
		asksForIt := func(c Claim) bool { return c.Owner != in.Owner && slices.Contains(c.Models, name) }
		isDropped := name != hosts.Default && !slices.Contains(models, name)
		if isDropped && !slices.ContainsFunc(in.Claims, asksForIt) {
			models = append(models, name)
		}
		delete(aliases, name)
		if model := before[name]; model != "" {
			aliases[name] = model
		}
	}
	in.Models, in.aliases = models, aliases
}

// setAliases records which of the names that the HTTPRoute matches are aliases.
func setAliases(r *gatewayv1.HTTPRoute, in Input) {
	matched := maps.Clone(in.aliases)
	maps.DeleteFunc(matched, func(alias, _ string) bool { return !slices.Contains(in.Models, alias) })
	delete(r.Annotations, reach.AnnotationAliases)
	if len(matched) > 0 {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, reach.AnnotationAliases, matched.String())
	}
}
