package route

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/plan/internal/hostownership"
)

// Claim returns the host and model names that the object asks for, in the form in which other objects' plans compare
// them. in.Ref must not be nil.
func (in Input) Claim() Claim {
	previous := in.previous
	previous.Routed, previous.RoutedWeights = routedNames(in), routedWeights(in)
	return Claim{
		Owner: in.Owner, Ref: *in.Ref, Tenure: in.Tenure, Models: in.Models, AllowedNamespaces: in.AllowedNamespaces, NamespaceLabels: in.NamespaceLabels,
		Offer: in.offer(), previous: previous, hasServerReport: hasServerReport(in),
	}
}

// previousStateOf reads from an object's status which model names it already holds on the host that it asks for now,
// and whether it was rejected because of a conflict.
func previousStateOf(tenure Tenure, record *hostownership.Record, observed []metav1.Condition, generation int64) (previous hostownership.PreviousState) {
	ready := meta.FindStatusCondition(observed, workloadv1alpha1.ConditionRouteReady)
	switch {
	case tenure.Joining:
		return previous
	case record != nil:
		previous.Record = *record
	case ready != nil:
		// The status comes from a release without status.host, so the HTTPRoute shows which names the object holds. A
		// route that the listener has not accepted does not hold any names.
		previous.Unrecorded = ready.Reason != string(NotAllowedByListener) && ready.Reason != string(HostnameMismatch)
	}
	previous.Refused = ready != nil && ready.Reason == workloadv1alpha1.ReasonHostConflict
	previous.ChangedSinceRefusal = previous.Refused && ready.ObservedGeneration < generation
	return previous
}

// routedNames returns the model names that the object's HTTPRoute currently matches, with hostownership.Default for a
// match on all models. It returns nil unless the object owns that route, and the route is on the host and listener of
// the gatewayRef.
func routedNames(in Input) (names []string) {
	if !in.ownsRoute() {
		return nil
	}
	r := in.HTTPRoute
	isOnHost := slices.Equal(r.Spec.Hostnames, []gatewayv1.Hostname{gatewayv1.Hostname(in.Ref.Host)})
	isOnListener := slices.ContainsFunc(r.Spec.ParentRefs, func(p gatewayv1.ParentReference) bool { return isGatewayRef(p, in) })
	if !isOnHost || !isOnListener {
		return nil
	}
	for _, rule := range r.Spec.Rules {
		for _, m := range rule.Matches {
			name := hostownership.Default
			if len(m.Headers) > 0 {
				name = m.Headers[0].Value
			}
			names = append(names, name)
		}
	}
	return slices.Compact(names)
}

// HostOwner returns the claim that decides which other namespaces may use a host: the oldest claim from the namespace
// that used the host first. claims must not be empty.
func HostOwner(claims []Claim) Claim {
	const (
		ofFirstNamespace = iota
		guest
		notAdmitted
	)
	precedence := func(c Claim) int {
		switch {
		case !c.previous.Record.Admitted:
			return notAdmitted
		case len(c.previous.Record.AdmittedBy) > 0:
			return guest
		}
		return ofFirstNamespace
	}
	return slices.MinFunc(claims, func(a, b Claim) int { return cmp.Or(cmp.Compare(precedence(a), precedence(b)), compareAge(a, b)) })
}

// Allows reports whether c, as the owner of a host, lets objects in the given namespace share the host.
func (c Claim) Allows(namespace string) bool {
	return namespace == c.Owner.Namespace || slices.Contains(c.AllowedNamespaces, namespace) || slices.Contains(c.AllowedNamespaces, "*")
}

func (c Claim) wants() []string {
	if len(c.Models) == 0 {
		return []string{hostownership.Default}
	}
	return c.Models
}

// allocateHost returns the model names that the object gets on its host. If the object does not get all that it asks
// for, it also returns the competing claim.
func allocateHost(in Input, listener *gatewayv1.Listener) (got hostownership.Allocation, competitor *Claim) {
	claims := []Claim{in.Claim()}
	for _, c := range in.Claims {
		if competes(c, *in.Ref, listener) {
			claims = append(claims, c)
		}
	}
	slices.SortStableFunc(claims, compareAge)
	canShare := !ignoresWeights(in)
	all := make([]hostownership.HostClaim, len(claims))
	for i := range claims {
		c := &claims[i]
		all[i] = hostownership.HostClaim{
			UID: c.Owner.UID, Namespace: c.Owner.Namespace, Host: strings.ToLower(hostpattern.Narrower(c.Ref.Host, cmp.Or(listenerHostname(listener), c.Ref.Host))),
			Wants: c.wants(), Allows: c.Allows, PreviousState: c.previous,
		}
		if canShare {
			all[i].Offer = c.Offer
		}
	}
	got = hostownership.Allocate(all, slices.IndexFunc(claims, func(c Claim) bool { return c.Owner == in.Owner }))
	if got.Conflict != nil {
		competitor = &claims[got.Conflict.Competitor]
	}
	return got, competitor
}

// competes reports whether claim c could receive requests that are meant for ref, because it is attached to the same
// listener with an overlapping host.
func competes(c Claim, ref Ref, listener *gatewayv1.Listener) bool {
	host := c.Ref.Host
	c.Ref.Host = ref.Host
	isAttached := host != "" && hostpattern.Overlap(listenerHostname(listener), host) &&
		NamespaceNotAllowed(listener, ref.Namespace, c.Owner.Namespace, c.NamespaceLabels) == ""
	return c.Ref == ref && isAttached && hostpattern.Overlap(host, ref.Host)
}

// keptRecord returns the value of status.host to use when the model names on the host cannot be allocated, for example
// because the Gateway is missing. The object keeps the names that it still asks for, so a missing Gateway does not
// release them.
func keptRecord(in Input) hostownership.Record {
	record, wants := *in.previous.Record.DeepCopy(), in.Claim().wants()
	dropped := func(name string) bool { return !slices.Contains(wants, name) }
	record.Models, record.Standby = slices.DeleteFunc(record.Models, dropped), slices.DeleteFunc(record.Standby, dropped)
	return record
}

// conflictMessage describes a conflict over a host or model name, and how to fix it.
func conflictMessage(in Input, c *hostownership.Conflict, competitor Claim) string {
	host := fmt.Sprintf("host %q on listener %q of Gateway %s/%s", in.Ref.Host, in.Ref.SectionName, in.Ref.Namespace, in.Ref.Name)
	other, field := describeHolder(in, competitor), "models"
	if !strings.EqualFold(competitor.Ref.Host, in.Ref.Host) {
		other += ", whose host overlaps with it"
	}
	if in.aliases[c.Name] != "" {
		field = "aliases"
	}
	switch {
	case c.Kind == hostownership.NotAllowed:
		return fmt.Sprintf("%s belongs to %s; ask its owner to add %q to gatewayRef.allowedNamespaces, or use another host or listener", host, other, in.Owner.Namespace)
	case c.Kind == hostownership.HidesModels:
		return fmt.Sprintf("as the default backend of %s, this model would receive requests for the models of %s; set gatewayRef.models, or use another host or listener", host, other)
	case c.Name == hostownership.Default:
		return fmt.Sprintf("%s is already used by %s; use another host or listener", host, other)
	case c.Kind == hostownership.AboutToShare:
		return fmt.Sprintf("model %q on %s will be shared once the HTTPRoute of %s lists it as an alias with a weight", c.Name, host, other)
	}
	remedy := "use another name in gatewayRef." + field
	if c.Kind == hostownership.StandsBy {
		remedy = "remove the name from that object to move it to this one, or " + remedy
	}
	if how := howToShare(in, competitor, c.Name); how != "" {
		remedy += "; " + how
	}
	return fmt.Sprintf("model %q on %s is already served by %s; %s", c.Name, host, other, remedy)
}

// compareAge orders claims by how long they have claimed the host (see Tenure), then by the creation time, namespace,
// name and kind of their objects.
func compareAge(a, b Claim) int {
	switch {
	case a.Tenure.Joining && !b.Tenure.Joining:
		return 1
	case b.Tenure.Joining && !a.Tenure.Joining:
		return -1
	}
	return cmp.Or(
		a.since().Compare(b.since()),
		a.Owner.Created.Compare(b.Owner.Created.Time),
		cmp.Compare(a.Owner.Namespace, b.Owner.Namespace),
		cmp.Compare(a.Owner.Name, b.Owner.Name),
		cmp.Compare(a.Owner.Kind, b.Owner.Kind),
	)
}

// describeHolder describes, for a conflict message, the other object that holds a host or model name. It names that
// object only if it is in the same namespace, because readers of this status may not be allowed to read other
// namespaces.
func describeHolder(in Input, other Claim) string {
	rank := "older"
	if in.Owner.Created.Before(&other.Owner.Created) {
		rank = "incumbent"
	}
	if other.Owner.Namespace != in.Owner.Namespace {
		return "an " + rank + " object in another namespace"
	}
	return fmt.Sprintf("the %s %s %q", rank, other.Owner.Kind, other.Owner.Name)
}
