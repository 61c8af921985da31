package write

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// Selection holds the entry Pods that should have the labels by which others select them.
type Selection struct {
	// serving get requests. counted stand for their groups; nil while replica 0 of each group does.
	serving, counted map[*state.Pod]bool
	// joining: some of the serving Pods do not have their label yet. renamed: some have an earlier name of the role.
	joining, renamed bool
}

// CountsByLabel reports whether an autoscaler must count the groups by names.LabelCounted.
func (s *Selection) CountsByLabel() bool { return s.counted != nil }

func (s *Selection) equalFor(g *arbiter.Group, other *Selection) bool {
	return !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		return s.serving[r.Entry()] != other.serving[r.Entry()] || s.counted[r.Entry()] != other.counted[r.Entry()]
	})
}

func hasLabel(p *state.Pod, label string) bool { return p.Labels[label] == names.EntryValue }

// getsRequests reports whether a Pod has the label, and was ever in its Service for that.
func getsRequests(p *state.Pod) bool { return hasLabel(p, names.LabelServing) && p.HasBeenReady() }

// servesAlone reports whether a Pod of a revision can answer requests as soon as it is Ready. It then has the label even
// while it is not: load balancers give a readiness gate only to Pods that a Service selects at their creation, and open it
// only while the Service does.
func (w *writer) servesAlone(r *state.Replica, rev *state.Revision) bool {
	isAlone := func(rev *state.Revision) bool {
		return rev != nil && len(rev.Template.Roles) == 1 && rev.Workers(r.Role) == 0
	}
	return w.o.Spec.GatewayRef != nil && r.Role == w.o.View.RequestRole && isAlone(rev) && isAlone(w.g.Target())
}

// awaitsReadiness reports whether a Pod that gets no requests yet has the label nevertheless.
func (w *writer) awaitsReadiness(r *state.Replica, p *state.Pod) bool {
	if !w.servesAlone(r, w.o.Revisions.Get(p.Revision())) {
		return false
	}
	_, restarts := p.RunsOldImage()
	return !p.Updating || !restarts
}

// selectPods decides which Pods get requests. Groups are written in parallel, so Pods that still work lose their label only
// after their successors have it.
func selectPods(o *arbiter.Outcome, earlier removals) Selection {
	s := Selection{counted: countedPods(o)}
	if o.Spec.GatewayRef == nil {
		return s
	}
	targets := slices.DeleteFunc(o.RequestTargets(), func(r *state.Replica) bool { return isWaking(o, r) })
	s.serving = make(map[*state.Pod]bool, len(targets))
	labeled := 0
	for _, r := range targets {
		s.renamed = s.renamed || r.Role != o.View.RequestRole
		if s.serving[r.Entry()] = true; hasLabel(r.Entry(), names.LabelServing) {
			labeled++
		}
	}
	if s.joining = labeled < len(targets); s.joining {
		for _, g := range o.Groups {
			w := writer{o: o, g: g, selection: &s, earlier: earlier}
			w.keepPredecessors(labeled == 0)
		}
	}
	return s
}

// keepPredecessors leaves the label on the working Pods that are about to go or, if no successor has it yet, on all.
func (w *writer) keepPredecessors(all bool) {
	for _, r := range w.g.Replicas {
		p := r.Entry()
		if p == nil || !state.IsReady(p.Pod) || !hasLabel(p, names.LabelServing) {
			continue
		}
		if (all || p.AwaitsImages || w.reason(r, p) != "") && !w.hasFailed(r) {
			w.selection.serving[p] = true
		}
	}
}

// isWaking reports whether a Ready entry Pod has to wait for the rest of its group. Usually it would get requests while no
// group serves, but here the Gateway holds them. After the progress deadline, a wrong probe is the likelier cause.
func isWaking(o *arbiter.Outcome, r *state.Replica) bool {
	held, p := o.Sleep != nil && o.Sleep.Reason != workloadv1alpha1.ReasonNoDemandReports, r.Entry()
	return held && !o.Group(r.Group.Ordinal).Serving && !hasLabel(p, names.LabelServing) && o.Clock.IsBefore(p.CreationTimestamp.Add(o.Deadline))
}

// routeInput lets the Service of the route select the label. An existing Service does so only once the Pods have it.
func (s *Selection) routeInput(in route.Input) route.Input {
	selector := map[string]string{names.LabelServing: names.EntryValue}
	maps.Copy(selector, in.Backend.Selector)
	if s.renamed {
		delete(selector, names.LabelRole)
	}
	if !s.joining || s.renamed || in.Service == nil || maps.Equal(in.Service.Spec.Selector, selector) {
		in.Backend.Selector = selector
	}
	return in
}

// countedPods returns the Pods by which an autoscaler counts the groups. It needs a label of its own only if scaling down
// has left a group without replica 0.
func countedPods(o *arbiter.Outcome) map[*state.Pod]bool {
	name := status.CountedRole(o.ModelServing)
	first := func(g *arbiter.Group) *target.Replica {
		for _, role := range g.Roles {
			if role.Role == name && len(role.Replicas) > 0 {
				return role.Replicas[0]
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

// updateLabels writes the selection, and restores the labels and annotations that another client changed.
func (w *writer) updateLabels() {
	for r, p := range w.g.AllPods() {
		if p.DeletionTimestamp == nil && !w.g.IsPrecondition(p) {
			w.updateLabelsOf(r, p)
		}
	}
}

// stays reports whether a Pod is neither deleted nor about to get new images.
func (w *writer) stays(r *state.Replica, p *state.Pod) bool {
	return !p.Removing && !p.AwaitsImages && !w.g.Gone(r)
}

func (w *writer) updateLabelsOf(r *state.Replica, p *state.Pod) {
	id := children.Identity{
		ModelServing: w.o.Name, Group: w.g.Name, Role: r.Role, RoleID: r.ID, Entry: p.Index == 0,
		Gang:     p.Spec.SchedulerName == names.SchedulerVolcano,
		Revision: p.Revision(), RoleHash: p.RoleHash(),
	}
	if p.AwaitsImages {
		id.Revision, id.RoleHash = "", "" // These labels change with the images.
	}
	counted, stays := w.selection.counted[p], w.stays(r, p)
	serving := w.selection.serving[p] || stays && w.awaitsReadiness(r, p)
	switch {
	case id.Entry && (serving != hasLabel(p, names.LabelServing) || stays && counted != hasLabel(p, names.LabelCounted)):
		pod := id.Restore(p.Pod)
		if serving {
			delete(pod.Annotations, names.AnnotationServedUntil)
		} else if getsRequests(p) {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationServedUntil, w.o.Clock.Now.UTC().Format(time.RFC3339))
		}
		setLabel(pod, names.LabelServing, serving)
		setLabel(pod, names.LabelCounted, counted)
		w.labels = append(w.labels, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonSelect, Optional: true})
	case stays && !id.Matches(p.Pod) && !w.isDeleting(p.Pod):
		w.pods[target.Required] = append(w.pods[target.Required], action.Action{Verb: action.Update, Object: id.Restore(p.Pod), Reason: reasonDrift})
	}
}

func setLabel(pod *corev1.Pod, key string, set bool) {
	if delete(pod.Labels, key); set {
		pod.Labels[key] = names.EntryValue
	}
}
