package served

import (
	"fmt"
	"maps"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/plan/internal/hosts"
	"github.com/gangway-serving/gangway/plan/route"
)

// maxRules is the limit of an HTTPRoute.
const maxRules = 16

// Lineup has the names of the revisions of a model.
type Lineup struct {
	// Newest is that of the spec.
	Newest engine.Names
	// Earlier are the other revisions that get requests, or have replicas to come.
	Earlier []engine.Names
	// NewestServes is true if a Pod with the template of the spec gets requests.
	NewestServes bool
}

// IsRenamed reports whether KeepNames can change a route. held is status.host, and models is gatewayRef.models.
func IsRenamed(in *route.Input, held *workloadv1alpha1.HostStatus, models []string) bool {
	return in.AwaitsWeights || len(droppedNames(in, held))+len(promotedAliases(in, models)) > 0
}

// KeepNames returns a route that loses no name through a rename.
//
// It also asks for the names which the rename has dropped, as long as an earlier revision serves them. Its Pods do not know the
// new name, so without the old one the model would answer nobody until a new Pod has loaded. A name that is only withdrawn goes
// at once, and so does one that another object asks for.
//
// If the new name was an alias, the old Pods go on answering it until a new Pod does.
func (l Lineup) KeepNames(in route.Input, held *workloadv1alpha1.HostStatus, models []string) route.Input {
	// While weights are awaited, aliases keep their meaning. But the data plane finds a Pod's own name only for a name of the
	// spec or of another Pod, so a meaning that neither has must end.
	in.AwaitsWeights = in.AwaitsWeights && !slices.ContainsFunc(slices.Collect(maps.Values(routedAliases(&in))), l.earlierRefuse)
	for _, name := range promotedAliases(&in, models) {
		lacksIt := func(earlier engine.Names) bool { return earlier.MayLack(name, l.Newest) }
		if !l.NewestServes && l.Newest.Lists(name) && slices.ContainsFunc(l.Earlier, lacksIt) {
			in.StillAliases = append(in.StillAliases, name)
		}
	}
	kept := in
	for _, name := range droppedNames(&in, held) {
		servesItInstead := func(pod engine.Names) bool {
			isNew := func(model string) bool { return pod.MayLack(model, l.Newest) && !l.Newest.Refuses(model) }
			return pod.Lists(name) && slices.ContainsFunc(models, isNew)
		}
		if slices.ContainsFunc(l.Earlier, servesItInstead) {
			kept.Models = append(slices.Clip(kept.Models), name)
		}
	}
	if len(kept.Models) > len(in.Models) && len(route.HTTPRoute(kept).Spec.Rules) > maxRules {
		return in
	}
	return kept
}

// earlierRefuse reports whether there are earlier revisions, and all of them refuse a name.
func (l Lineup) earlierRefuse(name string) bool {
	return len(l.Earlier) > 0 && !slices.ContainsFunc(l.Earlier, func(earlier engine.Names) bool { return !earlier.Refuses(name) })
}

func routedAliases(in *route.Input) reach.Aliases {
	if in.HTTPRoute == nil || in.HTTPRoute.Annotations[reach.AnnotationAliases] == "" {
		return nil
	}
	aliases, _ := reach.ParseAliases(in.HTTPRoute.Annotations[reach.AnnotationAliases]) // Without it, no name is an alias.
	return aliases
}

// promotedAliases returns the models that the HTTPRoute has as aliases.
func promotedAliases(in *route.Input, models []string) []string {
	aliases := routedAliases(in)
	if len(aliases) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(models), func(name string) bool { return aliases[name] == "" })
}

// droppedNames returns the names that an object holds on its host, and that neither it nor another one asks for.
func droppedNames(in *route.Input, held *workloadv1alpha1.HostStatus) (dropped []string) {
	if in.Ref == nil || len(in.Models) == 0 || held == nil || held.Claim != in.Ref.ClaimKey() {
		return nil
	}
	for _, name := range held.Models {
		asksForIt := func(c route.Claim) bool { return c.Owner != in.Owner && slices.Contains(c.Models, name) }
		if name != hosts.Default && !slices.Contains(in.Models, name) && !slices.ContainsFunc(in.Claims, asksForIt) {
			dropped = append(dropped, name)
		}
	}
	return dropped
}

// Refusal describes a name of gatewayRef.models that the engine of the spec refuses, with the way out.
func Refusal(name string, newest engine.Names) string {
	return fmt.Sprintf("no Pod knows the name %q of gatewayRef.models, so its requests fail; the engine knows the model as %q: "+
		"list that first in models and move %[1]q to gatewayRef.aliases, or add the name to --served-model-name or --lora-modules", name, newest.Base[0])
}
