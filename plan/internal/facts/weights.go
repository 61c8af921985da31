package facts

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// Which weights does a Pod get? Those of its revision, at the commit that the ControllerRevision records. The update revision
// gets that record when its download is complete, and never another one. A plan writes revisions before Pods, so all Pods
// of a revision have one commit, also after a rollback or the loss of the status.

// LacksWeights reports whether a revision, which may be nil, names weights that are not on their volume yet.
func LacksWeights(rev *state.Revision) bool {
	return rev != nil && rev.Template.Weights != nil && rev.Template.Commit == ""
}

// AwaitsWeights reports whether the weights of the spec are not on their volume: not yet, or because someone has deleted them.
func (m *Model) AwaitsWeights() bool {
	return m.Download.Condition != nil && m.Download.Condition.Status != metav1.ConditionTrue
}

// DecideDownload returns the state of spec.weights. update is the template of the spec, and faults are the writes of this
// pass that have failed.
func DecideDownload(s *state.Snapshot, update revision.Template, faults []action.Fault, now time.Time) weights.Output {
	ms := s.ModelServing
	in := weights.Input{
		Observed: s.Weights, Owner: ms, Spec: ms.Spec.Weights,
		Records: ms.Status.Weights, Conditions: ms.Status.Conditions, Faults: faults, Now: now,
	}
	if in.Spec != nil {
		in.OwnerRef, in.Pod, in.KnownCommit = names.OwnerReference(ms), engineTemplate(update), recordedCommit(update, s.Revisions)
	}
	return weights.Decide(in)
}

// readWeights sets Download, and then either the commit of the update revision or Interim.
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

// engineTemplate returns the template from which the download takes its image and its nodes. The first role is often a
// router, whose image has no client for the hub, and which runs on other nodes than the engines.
func engineTemplate(t revision.Template) *corev1.PodTemplateSpec {
	var pods []*corev1.PodSpec
	for i := range t.Roles {
		pods = append(pods, &t.Roles[i].EntryTemplate.Spec)
		if worker := t.Roles[i].WorkerTemplate; worker != nil {
			pods = append(pods, &worker.Spec)
		}
	}
	return &corev1.PodTemplateSpec{Spec: *engine.LikeliestPod(pods)}
}

// recordedCommit returns the commit of a template, or of a stored revision with the same weights. They must agree, because
// a role whose template is equal in both keeps its Pods, and so does an update in place.
func recordedCommit(update revision.Template, stored []*appsv1.ControllerRevision) string {
	if update.Commit != "" {
		return update.Commit
	}
	commit, newest := "", int64(-1)
	for _, o := range stored {
		t, err := revision.Decode(o)
		hasSameWeights := err == nil && t.Commit != "" && equality.Semantic.DeepEqual(t.Weights, update.Weights)
		if hasSameWeights && o.Revision > newest {
			commit, newest = t.Commit, o.Revision
		}
	}
	return commit
}

// recordCommit gives the update revision its commit. The stage write stores the changed object.
func (m *Model) recordCommit(commit string) {
	m.Update.Template.Commit = commit
	m.History.Update = m.History.Update.DeepCopy()
	metav1.SetMetaDataAnnotation(&m.History.Update.ObjectMeta, names.AnnotationWeightsCommit, commit)
}

func (m *Model) newestWithWeights() (newest *state.Revision) {
	for _, o := range m.History.Objects {
		if rev := m.RevisionNamed(o.Name); !LacksWeights(rev) {
			newest = Newer(newest, rev)
		}
	}
	return newest
}
