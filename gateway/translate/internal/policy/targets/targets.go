// Package targets is the step of the translator that decides which policies apply where, for all kinds:
//
//   - decide.go: whether a policy applies to one of its targets, loses to another policy, or closes the target.
//   - levels.go: which policies a rule gets on its policies.Levels, and which a backend gets.
//   - private.go: whether any policy finds the clients that a private policy names.
//   - status.go: what the policy's status says of that.
//
// What a policy does where it applies is up to the package of its kind.
package targets

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Policies are the results of the step.
type Policies struct {
	// Outcomes have the policies that have a status.
	Outcomes *memo.Table[objectindex.Ref, *Outcome]
	// Filters are those that the data planes of each Gateway know, sorted as in a Snapshot. A request passes only those that
	// its rule or its backend refers to.
	Filters *memo.Table[types.NamespacedName, []ir.Filter]

	// effects have those on an object and its sections, the oldest policy first.
	effects *memo.Table[objectOnGateway, []effect]
	// detached are the guards of each Gateway whose listener does not exist, the oldest first.
	detached *memo.Table[types.NamespacedName, []detachedAccessPolicy]
}

// Outcome is all that follows from one policy.
type Outcome struct {
	// Status has an entry for each target that no Gateway serves, then one for each Gateway.
	Status []gatewayv1.PolicyAncestorStatus
	// Issuers are those whose keys each Gateway needs.
	Issuers map[types.NamespacedName][]policies.Issuer

	effects []effect
	// known are the Filters that each Gateway gets. They apply only where an effect refers to them.
	known    map[types.NamespacedName][]ir.Filter
	detached []detachedAccessPolicy
}

// target is an object, or one of its listeners, rules or ports.
type target struct {
	objectindex.Ref
	section string
}

func (t target) wholeObject() target { return target{Ref: t.Ref} }

type objectOnGateway struct {
	gateway types.NamespacedName
	object  objectindex.Ref
}

// origin is a policy, and one of its targetRefs.
type origin struct {
	policy    objectindex.Ref
	created   time.Time
	targetRef int
}

func (a origin) compare(b origin) int {
	return cmp.Or(a.created.Compare(b.created), objectindex.CompareNames(a.policy.NamespacedName, b.policy.NamespacedName),
		cmp.Compare(a.policy.Kind, b.policy.Kind), cmp.Compare(a.targetRef, b.targetRef))
}

// effect is what a policy does to one target on one Gateway.
type effect struct {
	origin
	gateway types.NamespacedName
	on      target
	// filters handle the requests of the target.
	filters   []ir.FilterRef
	onBackend policy.BackendChange
	// failure is why all its requests get status 503, or empty.
	failure string
	// authenticates and isPrivate are the policy.Effects of these names.
	authenticates, isPrivate bool
}

// detachedAccessPolicy is a guard that names a listener which does not exist.
type detachedAccessPolicy struct {
	origin
	gateway types.NamespacedName
	message string
}

// Input is what the step reads.
type Input struct {
	Cluster     *objectindex.Cluster
	Kinds       []policy.Kind
	Gateways    *listeners.Gateways
	Attachments *attachment.Attachments
	Controller  gatewayv1.GatewayController
}

// analyzer decides about policies. It only reads.
type analyzer struct {
	Input
	// contenders have the policies of one kind that name a target, the oldest first.
	contenders *memo.Table[kindOnTarget, []metav1.Object]
	resultOf   func(objectOnGateway) *policy.Result
}

type kindOnTarget struct {
	kind string
	on   target
}

// New adds the step.
func New(in Input) *Policies {
	j := &analyzer{Input: in}
	j.contenders = memo.Group(in.Cluster.Policies, policies.CompareAge, func(name objectindex.Ref, o metav1.Object, put func(kindOnTarget, metav1.Object)) {
		for _, ref := range j.read(name, o).refs {
			if ref.isSupported {
				put(kindOnTarget{name.Kind, ref.target}, o)
			}
		}
	})
	j.resultOf = memo.Func(in.Cluster.Graph, j.translate)

	p := &Policies{Outcomes: memo.Each(in.Cluster.Policies, func(name objectindex.Ref, o metav1.Object) *Outcome { return j.outcomeOf(j.read(name, o)) })}
	p.effects = memo.Group(p.Outcomes, func(a, b effect) int { return a.compare(b.origin) },
		func(_ objectindex.Ref, o *Outcome, put func(objectOnGateway, effect)) {
			for _, e := range o.effects {
				put(objectOnGateway{e.gateway, e.on.Ref}, e)
			}
		})
	p.Filters = memo.Group(p.Outcomes, CompareFilters, func(_ objectindex.Ref, o *Outcome, put func(types.NamespacedName, ir.Filter)) {
		for gateway, filters := range o.known {
			for _, f := range filters {
				put(gateway, f)
			}
		}
	})
	p.detached = memo.Group(p.Outcomes, func(a, b detachedAccessPolicy) int { return a.compare(b.origin) },
		func(_ objectindex.Ref, o *Outcome, put func(types.NamespacedName, detachedAccessPolicy)) {
			for _, d := range o.detached {
				put(d.gateway, d)
			}
		})
	return p
}

// CompareFilters sorts as in a Snapshot.
func CompareFilters(a, b ir.Filter) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Policy, b.Policy))
}

// translate returns what a policy becomes on a Gateway, or nil if it is gone.
func (j *analyzer) translate(of objectOnGateway) *policy.Result {
	o, kind := j.Cluster.Policies.Get(of.object), j.kindNamed(of.object.Kind)
	if o == nil {
		return nil
	}
	result := kind.Translate(j.Cluster, o, of.gateway)
	if !kind.WorksOnEnvoy && j.Cluster.RunsEnvoy(of.gateway) {
		result.Invalid = report.Newf(policy.ReasonUnsupportedProxy,
			"The Gateway runs Envoy, which does not support the kind %s; set its parameter proxy to gangway", kind.Name)
	}
	if result.Invalid.Found() {
		result.Filters = nil
	}
	for i := range result.Filters {
		result.Filters[i].Policy = kind.Name + "/" + of.object.String()
	}
	return &result
}

// outcomeOf decides about each target of a policy, on each Gateway that serves it. It returns nil if the policy is not for us.
func (j *analyzer) outcomeOf(p *subject) *Outcome {
	outcome := &Outcome{Issuers: map[types.NamespacedName][]policies.Issuer{}, known: map[types.NamespacedName][]ir.Filter{}}
	// These have the first problem on each Gateway that serves a target, and on each that has served one.
	serving, former := map[types.NamespacedName]report.Problem{}, map[types.NamespacedName]report.Problem{}
	for i, ref := range p.refs {
		gateways := j.gatewaysOf(ref.Ref)
		for _, gateway := range gateways {
			result := j.resultOf(objectOnGateway{gateway, p.name})
			d := j.decide(p, i, gateway, result)
			serving[gateway] = cmp.Or(serving[gateway], d.reported())
			outcome.add(d, origin{p.name, p.GetCreationTimestamp().Time, i}, gateway, result)
		}
		if len(gateways) > 0 || p.kind.IsStandard || slices.Contains(p.refs[:i], ref) {
			continue
		}
		notServed := j.notServed(p, i)
		outcome.Status = append(outcome.Status, j.ancestor(p, ref.reference(), types.NamespacedName{}, notServed))
		// The keys of a policy whose target is gone stay with the Gateways that had them. Clients still send them, and could
		// reach another team. Other Gateways must not learn their hashes.
		for _, gateway := range policies.GatewaysWithKeys(p.Object) {
			if j.Gateways.IsOurs(objectindex.Ref{Kind: objectindex.Gateway, NamespacedName: gateway}) {
				outcome.known[gateway], former[gateway] = j.resultOf(objectOnGateway{gateway, p.name}).Filters, notServed
			}
		}
	}
	problems := former
	maps.Copy(problems, serving)
	for _, gateway := range slices.SortedFunc(maps.Keys(problems), objectindex.CompareNames) {
		outcome.Status = append(outcome.Status, j.ancestor(p, report.Gateway(gateway), gateway, problems[gateway]))
	}
	if len(outcome.Status) == 0 {
		return nil
	}
	return outcome
}

// add carries out a decision.
func (o *Outcome) add(d decision, from origin, gateway types.NamespacedName, result *policy.Result) {
	e := effect{origin: from, gateway: gateway, on: d.on}
	switch d.action {
	case apply:
		for _, f := range result.Filters {
			e.filters = append(e.filters, ir.FilterRef{Name: f.Name, Policy: f.Policy, Optional: !result.IsAccessPolicy})
		}
		e.onBackend, e.authenticates, e.isPrivate = result.OnBackend, result.Authenticates, result.IsPrivate
		if result.RemovesServers {
			e.failure = cmp.Or(result.Unresolved, result.Invalid).Message
		}
		o.effects, o.known[gateway] = append(o.effects, e), result.Filters
		if len(result.Issuers) > 0 {
			o.Issuers[gateway] = result.Issuers
		}
	case closeRoutes:
		e.failure = d.problem.Message
		o.effects = append(o.effects, e)
	}
	if result.Authenticates && d.action != ignore {
		// This makes the policy apply nowhere. Data planes only learn its keys, to keep them from reaching other teams.
		o.known[gateway] = result.Filters
	}
	if d.isDetached {
		o.detached = append(o.detached, detachedAccessPolicy{from, gateway, d.reported().Message})
	}
}
