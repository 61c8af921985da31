package oldplanner

import (
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// selection holds the entry Pods that should have the labels by which others select them.
type selection struct {
	// serving get requests. counted stand for their groups; nil while replica 0 of each group does.
	serving, counted map[*state.Pod]bool
	// joining: some of the serving Pods do not have their label yet.
	joining bool
	// renamed: some of them have an earlier name of the role.
	renamed bool
}

func hasLabel(p *state.Pod, label string) bool { return p.Labels[label] == names.EntryValue }

// requestTargets returns the role replicas that get requests after the deletions that are decided so far.
func (c *computation) requestTargets() []*state.Replica {
	return c.view.RequestTargets(func(r *state.Replica) bool { return c.groupOf(r).gone(r) })
}

// selectServingPods decides which Pods get requests. Groups are written in parallel, so Pods that still work lose their
// label only after their successors have it.
func (c *computation) selectServingPods() {
	if c.ms.Spec.GatewayRef == nil {
		return
	}
	s, targets := &c.selection, slices.DeleteFunc(c.requestTargets(), c.isWaking)
	s.serving = make(map[*state.Pod]bool, len(targets))
	labeled := 0
	for _, r := range targets {
		s.renamed = s.renamed || r.Role != c.view.RequestRole
		if s.serving[r.Entry()] = true; hasLabel(r.Entry(), names.LabelServing) {
			labeled++
		}
	}
	if s.joining = labeled < len(targets); !s.joining {
		return
	}
	for _, g := range c.groups {
		for _, r := range g.Replicas {
			p := r.Entry()
			if p != nil && state.IsReady(p.Pod) && hasLabel(p, names.LabelServing) && (labeled == 0 || p.AwaitsImages || c.deletionReason(g, r, p) != "") && !c.hasFailed(g, r) {
				s.serving[p] = true
			}
		}
	}
}

// routeInput lets the Service of the route select the label. An existing Service does so only once the Pods have it.
func (c *computation) routeInput() route.Input {
	in := c.snapshot.Route
	selector := map[string]string{names.LabelServing: names.EntryValue}
	maps.Copy(selector, in.Backend.Selector)
	if c.selection.renamed {
		delete(selector, names.LabelRole)
	}
	if !c.selection.joining || c.selection.renamed || in.Service == nil || maps.Equal(in.Service.Spec.Selector, selector) {
		in.Backend.Selector = selector
	}
	return in
}

// selectCountedPods decides by which Pods an autoscaler counts the groups. It needs a label of its own only if scaling
// down has left a group without replica 0.
func (c *computation) selectCountedPods() {
	name := status.CountedRole(c.ms)
	first := func(g *group) *replica {
		for i := range g.roles {
			if role := &g.roles[i]; role.name == name && len(role.replicas) > 0 {
				return role.replicas[0]
			}
		}
		return nil
	}
	if !slices.ContainsFunc(c.groups, func(g *group) bool { r := first(g); return r != nil && r.ordinal > 0 }) {
		return
	}
	c.selection.counted = map[*state.Pod]bool{}
	for _, g := range c.groups {
		if r := first(g); r != nil && r.observed != nil {
			c.selection.counted[r.observed.Entry()] = true
		}
	}
}

// updateLabels writes the selection, and restores the labels and annotations that another client changed.
func (c *computation) updateLabels(s *stages, g *group) {
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if p.DeletionTimestamp != nil || slices.Contains(g.conditional, p) {
				continue
			}
			id := children.Identity{
				ModelServing: c.ms.Name, Group: g.Name, Role: r.Role, RoleID: r.ID, Entry: p.Index == 0,
				Gang:     p.Spec.SchedulerName == names.SchedulerVolcano,
				Revision: p.Revision(), RoleHash: p.RoleHash(),
			}
			if p.AwaitsImages {
				id.Revision, id.RoleHash = "", "" // These labels change with the images.
			}
			serving, counted, stays := c.selection.serving[p], c.selection.counted[p], !p.Removing && !p.AwaitsImages && !g.gone(r)
			switch {
			case id.Entry && (serving != hasLabel(p, names.LabelServing) || stays && counted != hasLabel(p, names.LabelCounted)):
				pod := id.Restore(p.Pod)
				if serving {
					delete(pod.Annotations, names.AnnotationServedUntil)
				} else if hasLabel(p, names.LabelServing) {
					metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationServedUntil, c.now.UTC().Format(time.RFC3339))
				}
				setLabel(pod.Labels, names.LabelServing, serving)
				setLabel(pod.Labels, names.LabelCounted, counted)
				s.labels = append(s.labels, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonSelect, Optional: true})
			case stays && !id.Matches(p.Pod) && !s.isDeleting(p.Pod):
				s.pods[required] = append(s.pods[required], action.Action{Verb: action.Update, Object: id.Restore(p.Pod), Reason: reasonDrift})
			}
		}
	}
}

func setLabel(labels map[string]string, key string, set bool) {
	if delete(labels, key); set {
		labels[key] = names.EntryValue
	}
}
