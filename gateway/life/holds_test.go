package life_test

import (
	"cmp"
	"net/http"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// This file has promise 9: a version that fails requests which the old version answers is held, and no other version is. The
// hold lasts until an edit ends it. It replaces no old replica, adds no new replica, and leaves the requests to the old Pods.
// A VLLMService only reports such a version. That a hold causes no writes is checked by each rest.

const (
	// enoughContradictions is twice what a hold needs, and verdictRounds is the way from the data planes to the status.
	enoughContradictions, verdictRounds = 10, 3
)

// rolloutTrial is what the judge of holds has seen since the last edit of the Pods or of holdRolloutOn.
type rolloutTrial struct {
	version, holdRolloutOn string
	// newRequests have reached a Pod of this version. The contradictions failed there, while only sound old Pods stood ready.
	newRequests, contradictions int
	overdueRounds               int
	isHeld                      bool
	// flawedUnits had the version when the hold began, and leaving has the ServingGroups whose replacement had begun.
	flawedUnits int
	leaving     sets.Set[string]
	// hasFlawedBaseline is true if an old version that was not held has failed requests too.
	hasFlawedBaseline bool
}

func revisionOf(p *corev1.Pod) string {
	return cmp.Or(p.Labels[names.LabelRevision], p.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
}

// newVersion identifies the Pods that the model rolls out.
func (w *world) newVersion() string {
	if ms := w.modelServing(); ms != nil {
		return names.RevisionHash(w.name, ms.Status.UpdateRevision)
	}
	return cmp.Or(w.deployment.newest, &replicaSet{}).hash
}

func (w *world) isOfNewVersion(p *corev1.Pod) bool {
	return revisionOf(p) == w.trial.version
}

func (m manifest) holdsOn(status int) bool {
	return status != http.StatusOK && *m.holdRolloutOn != workloadv1alpha1.HoldNever &&
		(status == http.StatusInternalServerError || *m.holdRolloutOn == workloadv1alpha1.HoldOnAllErrors)
}

func (w *world) saysNewRevisionFails() bool {
	return slices.ContainsFunc(w.conditions(), func(c metav1.Condition) bool { return c.Reason == workloadv1alpha1.ReasonNewRevisionFails })
}

func (w *world) flawedPods() []*corev1.Pod {
	return only(w.pods(), func(p *corev1.Pod) bool { return !isSound(p) && w.isOfNewVersion(p) && !isTerminating(p) })
}

// flawedUnits counts what a rollout replaces as one. Such a unit never mixes versions, so a ServingGroup of the held version
// also gives that version to the replicas that the user adds to its roles.
func (w *world) flawedUnits() int {
	units := pool{pods: w.flawedPods(), unitOf: replicaOf}
	if editable(w.model()).rollsRoles() {
		units.unitOf = roleReplicaOf
	}
	return units.units().Len()
}

func (w *world) noteLastResorts() {
	for _, p := range w.flawedPods() {
		w.lastResorts[p.UID] = revisionOf(p)
	}
}

// isLastResort is false for a Pod that was updated in place since the hold, because its new version gets a trial of its own.
func (w *world) isLastResort(p *corev1.Pod) bool {
	version, wasHeld := w.lastResorts[p.UID]
	return wasHeld && version == revisionOf(p)
}

func (w *world) areLastResorts(pods []*corev1.Pod) bool {
	return len(only(pods, w.isLastResort)) == len(pods)
}

// checkHold follows each pass of the manager.
func (w *world) checkHold() {
	m, t := editable(w.model()), &w.trial
	if m.holdRolloutOn == nil {
		return
	}
	holdRolloutOn := cmp.Or(*m.holdRolloutOn, workloadv1alpha1.HoldOnServerErrors)
	if t.holdRolloutOn != holdRolloutOn {
		clear(w.lastResorts)
	}
	// Until its Deployment has seen an edit, the status of a VLLMService describes the version before.
	if d := named[*appsv1.Deployment](w.store, w.name); d != nil && d.Generation != d.Status.ObservedGeneration {
		return
	}
	if t.version != w.newVersion() && m.rollsRoles() {
		w.retryUnchangedRoles()
	}
	if t.version != w.newVersion() || t.holdRolloutOn != holdRolloutOn || **m.replicas == 0 {
		*t = rolloutTrial{version: w.newVersion(), holdRolloutOn: holdRolloutOn}
	}
	isFlawedOld := func(p *corev1.Pod) bool { return !isSound(p) && !w.isOfNewVersion(p) && !w.isLastResort(p) }
	t.hasFlawedBaseline = t.hasFlawedBaseline || slices.ContainsFunc(w.served, isFlawedOld)
	switch saysSo := w.saysNewRevisionFails(); {
	case saysSo && !t.isHeld:
		w.beginHold()
	case t.isHeld && m.ms != nil:
		w.checkHoldLasts()
		w.noteLastResorts()
	case !t.isHeld && t.contradictions >= enoughContradictions && 12*t.contradictions >= t.newRequests && slices.ContainsFunc(w.served, isSound):
		t.overdueRounds++
		if t.overdueRounds > verdictRounds && !oldPodsFailToo.Applies(t.hasFlawedBaseline) {
			w.violate("no hold: the new version has failed %d of %d requests that old Pods answer", t.contradictions, t.newRequests)
		}
	}
}

// retryUnchangedRoles follows an edit. The held Pods of a role that it leaves alone are part of the new version, and of its trial.
func (w *world) retryUnchangedRoles() {
	hashes := revision.TemplateOf(w.modelServing()).RoleHashes
	for _, p := range w.pods() {
		if p.Labels[names.LabelRoleTemplateHash] == hashes[p.Labels[names.LabelRole]] {
			delete(w.lastResorts, p.UID)
		}
	}
}

func (w *world) beginHold() {
	m, t := editable(w.model()), &w.trial
	deservesIt := func(c container) bool { return m.holdsOn(flawOf(*c.image).status) }
	if !holdAwaitsWeights.Applies(m.lacksWeights()) && !slices.ContainsFunc(m.containers, deservesIt) {
		w.violate("false hold: the new version has no error that holdRolloutOn %s counts", t.holdRolloutOn)
	}
	w.holds++
	t.isHeld, t.flawedUnits, t.leaving = true, w.flawedUnits(), sets.New[string]()
	w.noteLastResorts()
	if m.ms != nil {
		for _, removal := range m.ms.Status.Removals {
			t.leaving.Insert(removal.Group)
		}
		// An update in place that has begun may go on if it replaces another failing version.
		for _, update := range m.ms.Status.InPlaceUpdates {
			awaitsImage := func(p *corev1.Pod) bool { return replicaOf(p) == update.Group && !isSound(p) && !w.isOfNewVersion(p) }
			if slices.ContainsFunc(w.pods(), awaitsImage) {
				t.flawedUnits++
			}
		}
	}
}

func (w *world) checkHoldLasts() {
	switch {
	case holdWithoutRoute.Applies(!w.isRouted()):
	case !w.saysNewRevisionFails():
		w.violate("hold lost: no edit has ended it, and the conditions are %v", w.conditions())
	case meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionAsleep):
		w.violate("asleep in a hold: the model has %d Pods", len(w.pods()))
	case w.flawedUnits() > w.trial.flawedUnits:
		w.violate("held version grows: it had %d replicas, and has %d", w.trial.flawedUnits, w.flawedUnits())
	}
}

// isHeld is false as soon as the user has edited the model, since that edit may end the hold.
func (w *world) isHeld() bool {
	ms := w.modelServing()
	return ms != nil && w.trial.isHeld && ms.Generation == ms.Status.ObservedGeneration
}

// checkActionInHold gets an action of the manager, and the object before it.
func (w *world) checkActionInHold(a action.Action, stored client.Object) {
	pod, isPod := stored.(*corev1.Pod)
	if isPod && w.isHeld() && a.Verb == action.Delete && a.Reason == "Rollout" && isSound(pod) && isReady(pod) &&
		!replacedBeforeHold.Applies(w.trial.leaving.Has(replicaOf(pod))) {
		w.violate("replaced in a hold: %s", describeAction(a))
	}
}

// checkEvictionInHold gets a Pod whose eviction passes although the model keeps one replica in a drain.
func (w *world) checkEvictionInHold(pod *corev1.Pod) {
	isOldServer := func(p *corev1.Pod) bool { return isReady(p) && !isTerminating(p) && !w.isOfNewVersion(p) }
	if old := only(w.pods(), isOldServer); w.isHeld() && slices.Equal(old, []*corev1.Pod{pod}) && slices.Contains(w.served, pod) {
		w.violate("last old replica evicted: after Pod %s, only the held version is left", pod.Name)
	}
}

// noteChat gets the Pod that a chat reaches first. A name that only some versions have is no evidence.
func (w *world) noteChat(c chat, first *corev1.Pod, got outcome) {
	if isSound(first) || !slices.Contains(w.served, first) {
		return
	}
	if w.isLastResort(first) && slices.ContainsFunc(got.pods, isSound) {
		w.violate("request for a held version: Pod %s gets it, although a sound Pod could", first.Name)
	}
	if !w.isOfNewVersion(first) || got.restrictedTo != "" {
		return
	}
	w.trial.newRequests++
	old := slices.DeleteFunc(slices.Clone(got.pods), w.isOfNewVersion)
	if len(old) > 0 && len(only(old, isSound)) == len(old) && !c.isMistake && editable(w.model()).holdsOn(c.statusAt(first)) {
		w.trial.contradictions++
	}
}
