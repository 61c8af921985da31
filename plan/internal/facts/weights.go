package facts

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// A Pod gets the weights of its revision, at the commit that the ControllerRevision records. The update revision gets
// that record when its download is complete, and the record never changes. A plan writes revisions before Pods, so all
// Pods of a revision use the same commit, even after a rollback or the loss of the status.

// LacksWeights reports whether a revision specifies weights that are not on their volume yet. rev may be nil.
func LacksWeights(rev *state.Revision) bool {
	return rev != nil && rev.Template.Weights != nil && rev.Template.Commit == ""
}

// AwaitsWeights reports whether the spec's weights are missing from their volume, because they have not been downloaded
// yet or were deleted.
func (m *Model) AwaitsWeights() bool {
	return m.Download.Condition != nil && m.Download.Condition.Status != metav1.ConditionTrue
}

// DecideDownload returns the state of the download of spec.weights, and the writes that it needs. update is the spec's
// template, and faults are the writes that have failed in this reconciliation.
func DecideDownload(s *state.Snapshot, update revision.Template, faults []action.Fault, now time.Time) weights.Output {
	ms := s.ModelServing
	in := weights.Input{
		Observed: s.Weights, Owner: ms, Spec: ms.Spec.Weights,
		Records: ms.Status.Weights, Conditions: ms.Status.Conditions, FailedWrites: faults, Now: now,
	}
	if in.Spec != nil {
		in.OwnerRef, in.Pod = podmeta.OwnerReference(ms), engineTemplate(update)
		var known revision.Template
		known, in.KnownBytes = recordedCommit(update, s.Revisions)
		in.KnownCommit, in.KnownChoice, in.IsKnownForPod = known.Commit, known.Choice, update.Commit != ""
	}
	if in.Spec != nil && in.Spec.ClaimName == "" {
		idle := initcontainer.RolesWithoutFiles(update.Roles, in.Spec)
		in.Pods = slices.DeleteFunc(slices.Clone(s.Pods), func(p *corev1.Pod) bool { return slices.Contains(idle, p.Labels[names.LabelRole]) })
	}
	return weights.Decide(in)
}

// readWeights sets m.Download. If the update revision does not name a commit of the weights yet, it records the
// downloaded commit. If that download is not complete, it sets m.Interim instead.
func (m *Model) readWeights(s *state.Snapshot) {
	m.Download = DecideDownload(s, m.Update.Template, nil, m.Clock.Now)
	m.Clock.RequeueAt(m.Download.RequeueAt)
	if !LacksWeights(m.Update) {
		return
	}
	if m.Download.Commit != "" {
		m.recordCommit(m.Download.Commit)
	} else {
		m.Interim = m.newestWithWeights()
	}
}

// engineTemplate returns the template of the Pod that runs the engine, as chosen by initcontainer.EnginePod, including
// its labels and annotations.
func engineTemplate(t revision.Template) *corev1.PodTemplateSpec {
	pod := initcontainer.EnginePod(t.Roles)
	template := &corev1.PodTemplateSpec{Spec: *pod}
	for i := range t.Roles {
		for _, own := range []*workloadv1alpha1.PodTemplateSpec{&t.Roles[i].EntryTemplate, t.Roles[i].WorkerTemplate} {
			if own != nil && &own.Spec == pod && own.Metadata != nil {
				template.Labels, template.Annotations = own.Metadata.Labels, own.Metadata.Annotations
			}
		}
	}
	return template
}

// recordedCommit returns a template that already records a commit for the update template's weights, and the size of
// those weights. The result is the update template itself, or else the newest stored template with the same weights.
// Revisions with the same weights must use the same commit, because Pods can carry over from one revision to the other:
// in a role whose template is the same in both, and in an in-place update.
func recordedCommit(update revision.Template, stored []*appsv1.ControllerRevision) (known revision.Template, bytes int64) {
	if update.Commit != "" {
		return update, recordedBytes(update.Hash, stored)
	}
	newest := int64(-1)
	for _, o := range stored {
		t, err := revision.Decode(o)
		hasSameWeights := err == nil && t.Commit != "" && equality.Semantic.DeepEqual(t.Weights, update.Weights)
		if hasSameWeights && o.Revision > newest {
			known, bytes, newest = t, weights.RecordedBytes(o), o.Revision
		}
	}
	return known, bytes
}

// recordedBytes returns the size of the weights that the revision with the given hash records, or 0 if it is unknown.
func recordedBytes(hash string, stored []*appsv1.ControllerRevision) int64 {
	i := slices.IndexFunc(stored, func(o *appsv1.ControllerRevision) bool { return o.Labels[names.LabelRevision] == hash })
	if i < 0 {
		return 0
	}
	return weights.RecordedBytes(stored[i])
}

// PlaceNearWeights adds scheduling hints for the weights download to a new Pod: either a request for the disk space
// that the download needs, or a preference for the nodes that already have the files. Neither is known when the
// revision is created, so they are not part of the revision.
func (m *Model) PlaceNearWeights(pod *corev1.Pod, rev *state.Revision) {
	source := rev.Template.Weights
	switch {
	case source == nil || source.ClaimName != "" || initcontainer.Of(&pod.Spec) == nil:
	case source.HostPath != "":
		initcontainer.PreferNodes(&pod.Spec, weights.PreferredNodes(m.Download.Records, source, m.hasPodOn))
	case rev == m.Update:
		initcontainer.RequestDiskSpace(&pod.Spec, m.Download.Bytes)
	default:
		initcontainer.RequestDiskSpace(&pod.Spec, recordedBytes(rev.Hash, m.History.Objects))
	}
}

func (m *Model) hasPodOn(node string) bool {
	if m.busyNodes == nil {
		m.busyNodes = map[string]bool{}
		for _, g := range m.View.Groups {
			for _, r := range g.Replicas {
				for _, p := range r.Pods {
					m.busyNodes[p.Spec.NodeName] = m.busyNodes[p.Spec.NodeName] || !p.IsTerminating()
				}
			}
		}
	}
	return m.busyNodes[node]
}

// DeadlineFor returns the progress deadline of a Pod that has been starting since the given time. Time spent
// downloading the weights does not count.
func (m *Model) DeadlineFor(p *state.Pod, since time.Time) time.Time {
	return initcontainer.AfterDownload(p.Pod, since, m.Clock.Now).Add(m.Deadline)
}

// recordCommit sets the downloaded commit on the update revision. The planner's write stage then stores the changed
// ControllerRevision.
func (m *Model) recordCommit(commit string) {
	m.Update.Template.Commit, m.Update.Template.Choice = commit, m.Download.Choice
	m.History.Update = m.History.Update.DeepCopy()
	metav1.SetMetaDataAnnotation(&m.History.Update.ObjectMeta, names.AnnotationWeightsCommit, commit)
	weights.RecordBytes(&m.History.Update.ObjectMeta, m.Download.Bytes)
	m.Update.Template.Choice.Record(&m.History.Update.ObjectMeta)
}

func (m *Model) newestWithWeights() (newest *state.Revision) {
	for _, o := range m.History.Objects {
		if rev := m.RevisionNamed(o.Name); !LacksWeights(rev) {
			newest = Newer(newest, rev)
		}
	}
	return newest
}
