// Package targets is the translation step that decides which policies apply where, for all kinds of policy:
//
//   - decide.go decides whether a policy applies to a target, loses a conflict to another policy, or makes the target
//     fail closed.
//   - levels.go finds the policies that apply to a rule on each of its policies.Levels, and the policies that apply to
//     a backend.
//   - private.go checks whether any policy authenticates the clients that a private policy (one with allowedClients)
//     lists.
//   - status.go reports these decisions in the policy's status.
//
// The package for each kind defines what a policy does where it applies.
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

// Policies contains the results of deciding where each policy applies.
type Policies struct {
	// Outcomes contains the Outcome of each policy that gets a status from this controller.
	Outcomes *memo.Table[objectindex.Ref, *Outcome]
	// Filters lists the filters that each Gateway's proxy Pods receive, sorted as in an ir.Snapshot. A request passes
	// through only the filters that its rule or backend refers to.
	Filters *memo.Table[types.NamespacedName, []ir.Filter]

	// effects lists the policy effects on each object and its sections, oldest policy first.
	effects *memo.Table[objectOnGateway, []effect]
	// detached lists, for each Gateway, the access policies that target a listener that does not exist, oldest first.
	detached *memo.Table[types.NamespacedName, []detachedAccessPolicy]
}

// Outcome contains everything that results from one policy: its status, its effects on targets, and what each Gateway
// needs for it.
type Outcome struct {
	// Status contains one entry for each target that no Gateway serves, followed by one entry for each Gateway.
	Status []gatewayv1.PolicyAncestorStatus
	// Issuers lists the OIDC issuers whose keys each Gateway needs for this policy.
	Issuers map[types.NamespacedName][]policies.Issuer

	effects []effect
	// known lists the Filters that each Gateway receives. A Filter applies only where an effect refers to it.
	known    map[types.NamespacedName][]ir.Filter
	detached []detachedAccessPolicy
}

// target is what a policy targets: an object, or one of its sections (a listener, rule or port).
type target struct {
	objectindex.Ref
	section string
}

func (t target) wholeObject() target { return target{Ref: t.Ref} }

type objectOnGateway struct {
	gateway types.NamespacedName
	object  objectindex.Ref
}

// origin identifies a policy and one of its targetRefs.
type origin struct {
	policy    objectindex.Ref
	created   time.Time
	targetRef int
}

func (o origin) compare(b origin) int {
	return cmp.Or(o.created.Compare(b.created), objectindex.CompareNames(o.policy.NamespacedName, b.policy.NamespacedName),
		cmp.Compare(o.policy.Kind, b.policy.Kind), cmp.Compare(o.targetRef, b.targetRef))
}

// effect describes how a policy affects one target on one Gateway.
type effect struct {
	origin
	gateway   types.NamespacedName
	on        target
	filters   []ir.FilterRef
	onBackend policy.BackendChange
	// failure explains why all of the target's requests get status 503. It is empty if the policy can be enforced.
	failure string
	// authenticates and isPrivate are copied from the fields of the same names in policy.Effects.
	authenticates, isPrivate bool
}

// detachedAccessPolicy is an access policy that targets a listener that does not exist.
type detachedAccessPolicy struct {
	origin
	gateway types.NamespacedName
	message string
}

// Input contains the policy kinds, and the results of the earlier translation steps, that are needed to decide where
// policies apply.
type Input struct {
	Cluster     *objectindex.Cluster
	Kinds       []policy.Kind
	Gateways    *listeners.Gateways
	Attachments *attachment.Attachments
	Controller  gatewayv1.GatewayController
}

// analyzer decides where policies apply. Its methods only read Tables, and do not modify any state.
type analyzer struct {
	Input
	// contenders lists the policies of one kind that name the same target, oldest first.
	contenders *memo.Table[kindOnTarget, []metav1.Object]
	resultOf   func(objectOnGateway) *policy.Result
}

type kindOnTarget struct {
	kind string
	on   target
}

// New adds the translation step that decides where policies apply.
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

// CompareFilters orders filters by name and then by policy, which is their order in an ir.Snapshot.
func CompareFilters(a, b ir.Filter) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Policy, b.Policy))
}

// translate returns the result of a policy on a Gateway, or nil if the policy no longer exists.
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

// outcomeOf makes a decision for each of a policy's targets, on each Gateway that serves the target. It returns nil if
// the policy does not concern this controller.
func (j *analyzer) outcomeOf(p *subject) *Outcome {
	outcome := &Outcome{Issuers: map[types.NamespacedName][]policies.Issuer{}, known: map[types.NamespacedName][]ir.Filter{}}
	// serving records the first problem on each Gateway that serves a target. former does the same for Gateways that
	// previously served a target.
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
		// If a policy's target is gone, its API keys stay known to the Gateways that had them. Clients still send those
		// keys, which could otherwise be forwarded to another team. Other Gateways must not learn the keys' hashes.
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

// add records the effects of a decision in the Outcome.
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
		// This does not apply the policy anywhere. The proxy Pods only learn its keys, so that they do not forward
		// those keys to other teams.
		o.known[gateway] = result.Filters
	}
	if d.isDetached {
		o.detached = append(o.detached, detachedAccessPolicy{from, gateway, d.reported().Message})
	}
}
