package crosscheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/words"
)

// cause is a reason why clients share a prefix cache despite cacheIsolation.
type cause int

const (
	noAuthentication cause = iota
	provider
	engineWithoutSalt
	unknownEngine
	partlySalted
)

// causeMessages contains the status message for each cause, as a format string that takes the list of affected objects.
var causeMessages = [...]string{
	noAuthentication:  "No policy authenticates the clients of %s, so all requests share one salt; add apiKeys or jwt",
	provider:          "Providers get the original request, so the caches of %s are not isolated; use a separate provider account for each team",
	engineWithoutSalt: "llama.cpp ignores cache_salt, so the caches of %s are not isolated; use vLLM or SGLang, or a private model for each team",
	unknownEngine:     "Gangway cannot identify the engine of %s; verify that it supports cache_salt",
	partlySalted:      "SGLang uses cache_salt only to generate text, so embeddings, reranking and scoring on %s are not isolated; use vLLM for those",
}

// isolationGap is a route or backend on which clients share a prefix cache despite cacheIsolation.
type isolationGap struct {
	cause  cause
	object objectindex.Ref
}

func (g isolationGap) String() string { return g.object.Kind + " " + g.object.NamespacedName.String() }

func compareGaps(a, b isolationGap) int {
	return cmp.Or(cmp.Compare(a.cause, b.cause), strings.Compare(a.object.Kind, b.object.Kind), objectindex.CompareNames(a.object.NamespacedName, b.object.NamespacedName))
}

type isolationGapOfPolicy struct {
	policyOnGateway
	isolationGap
}

// servedName is a model name that a route matches on a Gateway. It includes the namespace, because a fallback is looked
// up only in its route's namespace.
type servedName struct {
	gateway         types.NamespacedName
	namespace, name string
}

// isolation describes the cache isolation that the policies in a chain require. It is empty unless one of the policies
// sets cacheIsolation.
type isolation struct {
	policies      []objectindex.Ref
	authenticates bool
}

// caches finds the routes and backends on which a policy with cacheIsolation cannot isolate its clients.
type caches struct {
	cluster     *objectindex.Cluster
	attachments *attachment.Attachments
	gaps        *memo.Table[policyOnGateway, []isolationGap]
	// routesByName indexes all routes by model name, in order to resolve fallbacks. A fallback's own route may not have
	// any policy.
	routesByName *memo.Table[servedName, []objectindex.Ref]
	causesOf     func(backend objectindex.Ref) []cause
	// isolationOf returns a chain's isolation requirements. It is memoized so that routes do not depend on the rest of
	// a policy, such as its status.
	isolationOf func(chain) isolation
}

func newCaches(c *objectindex.Cluster, attachments *attachment.Attachments, flows *memo.Table[objectindex.Ref, *[]requestFlow]) *caches {
	all := &caches{cluster: c, attachments: attachments}
	all.causesOf, all.isolationOf = memo.Func(c.Graph, all.findCauses), memo.Func(c.Graph, all.findIsolation)
	byName := func(a, b objectindex.Ref) int {
		return cmp.Or(strings.Compare(a.Kind, b.Kind), strings.Compare(a.Name, b.Name))
	}
	all.routesByName = memo.Group(attachments.Routes, byName, func(name objectindex.Ref, a *attachment.Attachment, put func(servedName, objectindex.Ref)) {
		for _, binding := range a.Bindings {
			for _, rule := range a.Route.Rules {
				if model := routes.ModelOf(rule.Route); model != "" {
					put(servedName{binding.Gateway, name.Namespace, model}, name)
				}
			}
		}
	})
	all.gaps = memo.Group(memo.Each(flows, all.gapsOf), compareGaps, func(_ objectindex.Ref, found *[]isolationGapOfPolicy, put func(policyOnGateway, isolationGap)) {
		for _, one := range *found {
			put(one.policyOnGateway, one.isolationGap)
		}
	})
	return all
}

func (all *caches) findIsolation(c chain) (found isolation) {
	authenticates := false
	for _, name := range c.policies() {
		if p := tokenPolicy(all.cluster, name); p != nil {
			authenticates = authenticates || policies.Authenticates(&p.Spec)
			if policies.IsolatesCaches(&p.Spec) {
				found.policies = append(found.policies, name)
			}
		}
	}
	found.authenticates = authenticates && len(found.policies) > 0
	return found
}

func (all *caches) gapsOf(route objectindex.Ref, flows *[]requestFlow) *[]isolationGapOfPolicy {
	var found []isolationGapOfPolicy
	for _, flow := range *flows {
		required := all.isolationOf(flow.chain)
		if len(required.policies) == 0 || flow.isClosed {
			continue
		}
		var gaps []isolationGap
		if !required.authenticates && len(flow.backends) > 0 {
			gaps = append(gaps, isolationGap{noAuthentication, route})
		}
		for _, object := range all.receivers(route, flow) {
			for _, why := range all.causesOf(object) {
				gaps = append(gaps, isolationGap{why, object})
			}
		}
		for _, name := range required.policies {
			for _, g := range gaps {
				found = append(found, isolationGapOfPolicy{policyOnGateway{name, flow.gateway}, g})
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return &found
}

// receivers returns all objects that can receive the prompts of a request flow: its backends and mirrors, and those of
// its fallback model.
func (all *caches) receivers(route objectindex.Ref, flow requestFlow) []objectindex.Ref {
	flows := []requestFlow{flow}
	if name := all.attachments.Routes.Get(route).Route.Choice.Fallback; name != "" {
		var fallback requestFlow
		for _, ref := range all.routesByName.Get(servedName{flow.gateway, route.Namespace, name}) {
			other := all.attachments.Routes.Get(ref).Route
			for _, rule := range other.Rules {
				if routes.ModelOf(rule.Route) == name {
					fallback.addBackends(other, rule)
				}
			}
		}
		flows = append(flows, fallback)
	}
	var objects []objectindex.Ref
	for _, each := range flows {
		objects = append(objects, each.mirrors...)
		for _, b := range each.backends {
			objects = append(objects, b.object)
		}
	}
	return objects
}

func (all *caches) findCauses(object objectindex.Ref) (causes []cause) {
	switch object.Kind {
	case objectindex.AIService:
		return []cause{provider}
	case objectindex.VLLMService:
		return nil
	case objectindex.ModelServing:
	default:
		return []cause{unknownEngine}
	}
	ms := all.cluster.ModelServings.Get(object.NamespacedName)
	if ms == nil {
		return nil
	}
	origins := modelbackends.NewPodRevisions(ms, all.cluster.Revisions.Get(object.NamespacedName))
	for _, e := range origins.Engines(all.cluster.PodsOfModel(object)) {
		switch e {
		case engine.VLLM:
		case engine.SGLang:
			causes = append(causes, partlySalted)
		case engine.LlamaCpp:
			causes = append(causes, engineWithoutSalt)
		default:
			causes = append(causes, unknownEngine)
		}
	}
	slices.Sort(causes)
	return causes
}

// shared returns the problem to report in a policy's SharedCaches condition for a Gateway, if any.
func (all *caches) shared(policy objectindex.Ref, gateway types.NamespacedName) report.Problem {
	const most = 10
	var objects [len(causeMessages)][]string
	for _, g := range slices.Compact(slices.Clone(all.gaps.Get(policyOnGateway{policy, gateway}))) {
		objects[g.cause] = append(objects[g.cause], g.String())
	}
	var sentences []string
	for why, names := range objects {
		if len(names) > 0 {
			sentences = append(sentences, fmt.Sprintf(causeMessages[why], words.Abridge(names, most)))
		}
	}
	if len(sentences) == 0 {
		return report.Problem{}
	}
	return report.New(conditions.ReasonNotIsolated, strings.Join(sentences, ". "))
}
