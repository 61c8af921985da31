package plan_test

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file simulates and checks in-place updates. As on a real node, a Pod stays Ready for a while after its image has
// changed. The kubelet then kills the container, and counts a restart only if it can pull the new image.

const exitKilled = 137

func runsOtherImage(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodRunning && p.Status.ContainerStatuses[0].Image != p.Spec.Containers[0].Image
}

func (sim *simulation) restartWithNewImage(pod *corev1.Pod) {
	sim.changeStatus(pod, func(p *gangwaytesting.PodWrapper) {
		p.Restarted(sim.timestamp().Time)
		c := &p.Status.ContainerStatuses[0]
		c.Image, c.LastTerminationState.Terminated.ExitCode = p.Spec.Containers[0].Image, exitKilled
		if hasBrokenImage(pod) {
			c.RestartCount--
			p.Waiting("ImagePullBackOff", "Back-off pulling image")
		}
	})
}

func hasCrashed(c corev1.ContainerStatus) bool {
	return c.RestartCount > 0 && c.LastTerminationState.Terminated.ExitCode != exitKilled
}

// updateOf returns the in-place update that the status lists for a Pod's role replica, or nil if there is none.
func updateOf(st *workloadv1alpha1.ModelServingStatus, p *corev1.Pod) *workloadv1alpha1.InPlaceUpdateStatus {
	for i, u := range st.InPlaceUpdates {
		if u.Group == originalLabel(p, names.LabelGroup) && slices.Contains(u.RoleIDs, originalLabel(p, names.LabelRoleID)) {
			return &st.InPlaceUpdates[i]
		}
	}
	return nil
}

func awaitsImages(st *workloadv1alpha1.ModelServingStatus, p *corev1.Pod) bool {
	u := updateOf(st, p)
	return u != nil && !strings.Contains(p.Annotations[names.AnnotationInPlaceUpdate], hashOf(u.Revision))
}

// isStopping reports whether, according to a status, Gangway is going to delete a Pod or change its images.
func isStopping(st *workloadv1alpha1.ModelServingStatus, p *corev1.Pod) bool {
	return isRemoving(st, p) || awaitsImages(st, p)
}

// changeImages checks the invariants for an in-place update of a Pod. It returns a copy of the updated Pod for which
// originalLabel returns the new revision and role template hash.
func (sim *simulation) changeImages(old, updated *corev1.Pod) *corev1.Pod {
	ms, pod := sim.manager.pass.observed, updated.DeepCopy()
	hash, role := pod.Labels[names.LabelRevision], pod.Labels[names.LabelRoleTemplateHash]
	pod.Annotations[originalKeys[names.LabelRevision]], pod.Annotations[originalKeys[names.LabelRoleTemplateHash]] = hash, role
	isBroken := ms.UID == sim.modelServing().UID && sim.isBroken(sim.manager.pass, old)
	switch u := updateOf(&ms.Status, old); {
	case ms.UID != sim.modelServing().UID:
	case u == nil || hashOf(u.Revision) != hash:
		sim.violate("unrecorded update of Pod %s to revision %s", pod.Name, hash)
	case !runsOtherImage(pod) || !isReady(old) || isBroken:
	case ms.Spec.GatewayRef != nil && sim.now.Before(sim.lastRequest[pod.UID].Add(drainTime)):
		sim.violate("requests cut: Pod %s is updated without time to finish them", pod.Name)
	case !isEntry(pod) && !exceptUpdateTimeout.Applies(u.TimedOut):
		entry := sim.pod(names.Pod(u.Group, originalLabel(pod, names.LabelRoleID), 0))
		if entry != nil && awaitsImages(&ms.Status, entry) && slices.ContainsFunc(sim.manager.pass.snapshot.Pods, func(p *corev1.Pod) bool { return p.UID == entry.UID && isReady(p) }) {
			sim.violate("drain order: Pod %s is updated before its entry", pod.Name)
		}
	}
	if ms.UID == sim.modelServing().UID && !isBroken && runsOtherImage(pod) {
		sim.checkRequests(old, action.ReasonInPlace)
	}
	return pod
}

// recordUpdates checks the in-place updates that a pass starts, and records updates that have timed out as failures.
func (sim *simulation) recordUpdates(p *pass) {
	ms := p.snapshot.ModelServing
	for _, pod := range p.snapshot.Pods {
		u, was := updateOf(&p.plan.Status, pod), updateOf(&ms.Status, pod)
		if was != nil && p.startedAt.Sub(was.Time.Time) >= progressDeadline(&ms.Spec) && u != nil {
			sim.markFailed(pod)
			sim.recordFailure(pod, true)
		}
		if u == nil || was != nil && was.Revision == u.Revision {
			continue
		}
		g := sim.groups[groupOf(pod)]
		g.revision, g.revisionUnknown, g.wasUnavailable = hashOf(u.Revision), true, !p.availability[u.Group]
		g.replicas[originalLabel(pod, names.LabelRoleID)].wasUnavailable = !p.availability[replicaKeyOf(pod)]
		switch _, partition, _ := budget(&ms.Spec); {
		case isPaused(&ms.Spec), !byRole(&ms.Spec) && groupOf(pod) < partition:
			sim.violate("protected Pod %s is updated in place", pod.Name)
		case byRole(&ms.Spec) && p.availability[replicaKeyOf(pod)]:
			sim.checkPartition(p.newDecision("Rollout"), pod)
			sim.checkRoleBudget(p.newDecision("Rollout"), pod)
		}
	}
}

// checkContent checks that a Pod has the same image and environment as a Pod that is newly created from the same
// revision.
func (sim *simulation) checkContent(p *corev1.Pod) {
	t, _ := sim.template(originalLabel(p, names.LabelRevision))
	g, role, replica, index, _ := names.ParsePod(modelServingName, p.Name)
	// The environment variable that prefillDecode adds is not part of the revision, so leave it out on both sides.
	ms := sim.modelServing().DeepCopy()
	ms.Spec.GatewayRef = nil
	want := children.Pod(ms, t.Template, "", children.PodID{Group: g, Role: role, Replica: replica, Index: index}).Spec.Containers[0]
	got := p.Spec.Containers[0]
	got.Env = slices.DeleteFunc(slices.Clone(got.Env), func(v corev1.EnvVar) bool { return v.Name == engine.EnvSideChannelHost })
	if got.Image != want.Image || !equality.Semantic.DeepEqual(got.Env, want.Env) {
		sim.violate("after convergence, Pod %s has %s and %v instead of %s and %v", p.Name, got.Image, got.Env, want.Image, want.Env)
	}
}

// abandonsUpdate reports whether, when its removal was decided, a group was being updated in place to a revision other
// than the update revision.
func (d decision) abandonsUpdate(group string) bool {
	return slices.ContainsFunc(d.snapshot.ModelServing.Status.InPlaceUpdates, func(u workloadv1alpha1.InPlaceUpdateStatus) bool {
		return u.Group == group && u.Revision != d.update
	})
}
