package write

import (
	"cmp"
	"maps"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// Selection says which entry Pods should have the labels that the Service, the Gateway and autoscalers select by.
type Selection struct {
	// serving maps each Pod that receives requests to its value of names.LabelServing.
	serving map[*state.Pod]string
	// The replaced field lists the role replicas whose node is being terminated and whose replacement is serving. The
	// standby field holds the entry Pods of the replaced replicas that still work. It maps each Pod to the value of
	// names.LabelServing that the Pod would have if it were not on standby.
	replaced []*state.Replica
	standby  map[*state.Pod]string
	// counted holds one Pod from each group, so that an autoscaler can count the groups. It is nil while every group
	// can be counted by its role replica 0.
	counted map[*state.Pod]bool
	// joining is true if some of the serving Pods do not have their serving label yet. The renamed field is true if
	// some of the serving Pods still have the role's earlier name.
	joining, renamed bool
	// port is the port of the model's Service and HTTPRoute.
	port int32
	// The reached field says which groups have a server that listens on the port above. It is nil unless the servers'
	// ports differ and the Gateway can reach only that port.
	reached map[*state.Group]bool
}

// CountsByLabel reports whether an autoscaler must count the groups by names.LabelCounted.
func (s *Selection) CountsByLabel() bool { return s.counted != nil }

func (s *Selection) equalFor(g *arbiter.Group, other *Selection) bool {
	return !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		p := r.Entry()
		return s.serving[p] != other.serving[p] || s.counted[p] != other.counted[p] ||
			s.standby[p] != other.standby[p] || slices.Contains(s.replaced, r) != slices.Contains(other.replaced, r)
	})
}

// valueOf returns the value of names.LabelServing for a Pod that serves or is on standby, and "" for any other.
func (s *Selection) valueOf(p *state.Pod) string { return cmp.Or(s.serving[p], s.standby[p]) }

func hasLabel(p *state.Pod, label string) bool { return p.Labels[label] == names.EntryValue }

// isSelected reports whether a Pod has the serving label, either as an endpoint of the Service or as a prefill server.
func isSelected(p *state.Pod) bool {
	return hasLabel(p, names.LabelServing) || p.Labels[names.LabelServing] == prefilldecode.Serving
}

// getsRequests reports whether a Pod has the serving label or is on standby, and has been Ready at some point.
func getsRequests(p *state.Pod) bool { return (isSelected(p) || isStandby(p)) && p.HasBeenReady() }

// selectPods decides which Pods receive requests. The writes for different groups run in parallel, so Pods that still
// work lose their serving label only after their successors have that label.
func selectPods(o *arbiter.Outcome, earlier removals) Selection {
	s := Selection{counted: countedPods(o, earlier), port: o.View.Route.Backend.Port}
	if o.Spec.GatewayRef == nil {
		// Without a gatewayRef, Pods do not get the serving label. They can still go on standby, because a user's route
		// can use the model as its backend.
		if s.replaced = s.findReplaced(o); len(s.replaced) > 0 {
			s.setAside(o.RequestTargets(), names.EntryValue)
		}
		return s
	}
	targets := slices.DeleteFunc(o.RequestTargets(), func(r *state.Replica) bool { return isInColdStart(o, r) })
	s.serving = make(map[*state.Pod]string, len(targets))
	s.choosePort(o, targets)
	s.renamed = slices.ContainsFunc(targets, func(r *state.Replica) bool { return r.Role != o.View.RequestRole })
	s.replaced = s.findReplaced(o)
	prefill := prefillTargets(o, targets)
	vacant := map[string]bool{
		names.EntryValue:      s.add(s.setAside(targets, names.EntryValue), names.EntryValue),
		prefilldecode.Serving: s.add(s.setAside(prefill, prefilldecode.Serving), prefilldecode.Serving),
	}
	if s.joining {
		for _, g := range o.Groups {
			s.keepPredecessors(&drainer{o: o, g: g, selection: &s, earlier: earlier}, vacant)
		}
	}
	return s
}

// add selects the entry Pods of the target replicas, and records the given value as their desired serving label. It
// returns true if there are targets and none of their entry Pods has that label value yet.
func (s *Selection) add(targets []*state.Replica, value string) bool {
	labeled := 0
	for _, r := range targets {
		s.serving[r.Entry()] = value
		if r.Entry().Labels[names.LabelServing] == value {
			labeled++
		}
	}
	s.joining = s.joining || labeled < len(targets)
	return labeled == 0 && len(targets) > 0
}

// prefillTargets returns the fully Ready prefill replicas that pair with one of the decode replicas that receive
// requests. decode must be sorted by group.
func prefillTargets(o *arbiter.Outcome, decode []*state.Replica) (targets []*state.Replica) {
	if prefilldecode.Of(o.ModelServing).PrefillRole == "" {
		return nil
	}
	for len(decode) > 0 {
		g, n := o.Group(decode[0].Group.Ordinal), 1
		for n < len(decode) && decode[n].Group == decode[0].Group {
			n++
		}
		for _, r := range g.Replicas {
			if !r.IsWhole(g.Gone) || !isUsablePrefill(o, r) {
				continue
			}
			if slices.ContainsFunc(decode[:n], func(d *state.Replica) bool { return o.WouldPair(r, nil, d, nil) }) {
				targets = append(targets, r)
			}
		}
		decode = decode[n:]
	}
	return targets
}

// isUsablePrefill reports whether a role replica, which must be fully Ready, is a prefill server that the Gateway can
// use.
func isUsablePrefill(o *arbiter.Outcome, r *state.Replica) bool {
	return o.IsPrefill(r) && !engine.LacksSideChannel(o.ModelServing, &r.Entry().Spec)
}

// keepPredecessors leaves the serving label on a group's working Pods that are about to stop. The vacant argument holds
// the label values that no successor Pod has yet. Every working Pod with one of those values keeps it too, so that the
// model is never left without an endpoint.
func (s *Selection) keepPredecessors(d *drainer, vacant map[string]bool) {
	for _, r := range d.g.Replicas {
		p := r.Entry()
		isEndpoint := p != nil && podstate.IsReady(p.Pod) && isSelected(p)
		if !isEndpoint || s.serving[p] == names.EntryValue {
			continue
		}
		value := p.Labels[names.LabelServing]
		isAboutToStop := p.AwaitsImages || d.reason(r, p) != ""
		if (vacant[value] || isAboutToStop) && !d.hasFailed(r) {
			s.serving[p] = value
			delete(s.standby, p)
		}
	}
}

// isInColdStart reports whether a Ready entry Pod must wait for the rest of its group before it receives requests. This
// applies only to a model that scales to zero, because the Gateway can buffer that model's requests. In other models, a
// Ready entry Pod receives requests if no group is serving. The wait ends at the progress deadline, because by then a
// misconfigured probe is a more likely cause than a cold start.
func isInColdStart(o *arbiter.Outcome, r *state.Replica) bool {
	buffersRequests, p := o.ScaleToZeroCondition != nil && o.ScaleToZeroCondition.Reason != workloadv1alpha1.ReasonNoDemandReports, r.Entry()
	return buffersRequests && !o.Group(r.Group.Ordinal).Serving && !hasLabel(p, names.LabelServing) && o.Clock.IsBefore(o.DeadlineFor(p, p.CreationTimestamp.Time))
}

// routeInput returns the route's input with the chosen port, and with the serving label in the Service's selector. An
// existing Service selects by that label only once the Pods have it.
func (s *Selection) routeInput(in route.Input) route.Input {
	selector := map[string]string{names.LabelServing: names.EntryValue}
	maps.Copy(selector, in.Backend.Selector)
	if s.renamed {
		delete(selector, names.LabelRole)
	}
	if !s.joining || s.renamed || in.Service == nil || maps.Equal(in.Service.Spec.Selector, selector) {
		in.Backend.Selector = selector
	}
	in.Backend.Port = s.port
	return in
}

// countedPods returns one Pod of each group, so that an autoscaler can count the groups by counting these Pods. It
// returns nil unless a scale-down or a replacement has left a group without role replica 0, because only then does the
// autoscaler need a dedicated label to select the Pods.
func countedPods(o *arbiter.Outcome, earlier removals) map[*state.Pod]bool {
	name := status.CountedRole(o.ModelServing)
	first := func(g *arbiter.Group) *target.Replica {
		for _, role := range g.Roles {
			if role.Role == name && len(role.Replicas) > 0 {
				return countedReplica(g.Name, role.Replicas, earlier)
			}
		}
		return nil
	}
	if !slices.ContainsFunc(o.Groups, func(g *arbiter.Group) bool { r := first(g); return r != nil && r.Ordinal > 0 }) {
		return nil
	}
	counted := map[*state.Pod]bool{}
	for _, g := range o.Groups {
		if r := first(g); r != nil {
			counted[r.Entry()] = true
		}
	}
	return counted
}

// countedReplica returns the replica whose entry Pod represents a group. The list of replicas must not be empty.
func countedReplica(group string, replicas []*target.Replica, earlier removals) *target.Replica {
	// A replica that a scale-down removed can be wanted again while it is still draining.
	stays := func(r *target.Replica) bool {
		return !r.Removing || earlier[removalKey{group: group, roleID: r.ID}].Reason != arbiter.ReasonScaleDown
	}
	first := replicas[max(0, slices.IndexFunc(replicas, stays))]
	if first.Entry() != nil {
		return first
	}
	// A replica and its replacement share a position, and one of them can lack Pods for a long time while the other
	// serves. Other positions are ignored, so that a recovery does not relabel every group.
	for _, r := range replicas {
		if r.Position == first.Position && r.Entry() != nil {
			return r
		}
	}
	return first
}
