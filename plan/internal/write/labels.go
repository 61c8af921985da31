package write

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// servesAlone reports whether a role replica's Pod in revision rev can serve requests as soon as it is Ready, without
// any other Pod. Such a Pod has the serving label even while it is not Ready. The reason is that load balancers add a
// readiness gate only to Pods that a Service selects at creation, and open the gate only while the Service selects
// them.
func (w *writer) servesAlone(r *state.Replica, rev *state.Revision) bool {
	isAlone := func(rev *state.Revision) bool {
		return rev != nil && len(rev.Template.Roles) == 1 && rev.Workers(r.Role) == 0
	}
	return w.o.Spec.GatewayRef != nil && r.Role == w.o.View.RequestRole && isAlone(rev) && isAlone(w.g.Target())
}

// awaitsReadiness reports whether a Pod should have the serving label although it does not receive requests yet (see
// servesAlone).
func (w *writer) awaitsReadiness(r *state.Replica, p *state.Pod) bool {
	if !w.servesAlone(r, w.o.Revisions.Get(p.Revision())) || slices.Contains(w.selection.replaced, r) {
		return false
	}
	_, restarts := p.RunsOldImage()
	return !p.Updating || !restarts
}

// RequestLabels returns only the writes that decide which Pods receive requests. It is for a plan that leaves the
// status unchanged. It does not change which Pods an autoscaler counts, because the autoscaler's selector is in that
// status.
func RequestLabels(o *arbiter.Outcome) (sequences []action.Sequence) {
	earlier := indexRemovals(o.Status.Removals)
	selection := selectPods(o, earlier)
	selection.counted = map[*state.Pod]bool{}
	for _, g := range o.Groups {
		for _, p := range g.AllPods() {
			selection.counted[p] = hasLabel(p, names.LabelCounted)
		}
		w := writer{o: o, g: g, selection: &selection, earlier: earlier}
		w.updateLabels()
		if stages := action.Stages(w.prefillLabels, w.labels); len(stages) > 0 {
			sequences = append(sequences, action.Sequence{Name: g.Name, Stages: stages})
		}
	}
	return sequences
}

// updateLabels adds the writes that apply the Selection to the group's Pods, and restores labels and annotations that
// another client changed.
func (w *writer) updateLabels() {
	for r, p := range w.g.AllPods() {
		if p.DeletionTimestamp == nil && !w.g.IsPrecondition(p) {
			w.updateLabelsOf(r, p)
		}
	}
}

// stays reports whether a Pod is neither being deleted by Gangway nor about to get new images.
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
		id.Revision, id.RoleHash = "", "" // The in-place update changes these labels together with the images.
	}
	counted, stays := w.selection.counted[p], w.stays(r, p)
	serving := w.selection.serving[p]
	if stays && w.awaitsReadiness(r, p) {
		serving = names.EntryValue
	}
	selectionChanges := func() bool {
		changesStandby := w.selection.standby[p] != p.Annotations[podreport.AnnotationStandby]
		return serving != p.Labels[names.LabelServing] || changesStandby || stays && counted != hasLabel(p, names.LabelCounted)
	}
	switch {
	case id.Entry && selectionChanges():
		pod := id.Restore(p.Pod)
		setLabel(pod, names.LabelCounted, counted)
		w.writeSelection(p, pod, serving)
	case stays && !id.Matches(p.Pod) && !w.isDeleting(p.Pod):
		w.pods[target.Required] = append(w.pods[target.Required], action.Action{Verb: action.Update, Object: id.Restore(p.Pod), Reason: reasonDrift})
	}
}

// writeSelection adds the update that sets a Pod's names.LabelServing label to the serving argument, or removes the
// label if that argument is "". It modifies and writes the pod argument, which must be a copy of p.
func (w *writer) writeSelection(p *state.Pod, pod *corev1.Pod, serving string) {
	delete(pod.Labels, names.LabelServing)
	delete(pod.Annotations, podreport.AnnotationStandby)
	switch standby := w.selection.standby[p]; {
	case serving != "":
		pod.Labels[names.LabelServing] = serving
		delete(pod.Annotations, names.AnnotationServedUntil)
	case standby != "":
		// The Gateway can still send requests to this Pod, so the time limit of a drain does not start yet.
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, podreport.AnnotationStandby, standby)
		delete(pod.Annotations, names.AnnotationServedUntil)
	case getsRequests(p) && (isSelected(p) || w.o.Spec.GatewayRef != nil):
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationServedUntil, w.o.Clock.Now.UTC().Format(time.RFC3339))
	}
	stage := &w.labels
	if serving == prefilldecode.Serving {
		stage = &w.prefillLabels // Prefill servers are labeled first, because the first decode server after a cold start receives all buffered requests at once.
	}
	*stage = append(*stage, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonSelect, Optional: true})
}

func setLabel(pod *corev1.Pod, key string, set bool) {
	delete(pod.Labels, key)
	if set {
		pod.Labels[key] = names.EntryValue
	}
}
