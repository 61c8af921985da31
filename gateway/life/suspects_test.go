package life_test

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// This file checks the second half of invariant 9. If one new Pod fails requests that another new Pod serves, Gangway
// blames that Pod and not the version, kubectl gangway why names the Pod and its node, and the rollout's hold ends when
// the Pod is deleted.

// maxRoundsUntilTwoNewPods limits the wait for two new servers. It leaves time for two replicas to load and to pass
// minReadySeconds.
const maxRoundsUntilTwoNewPods = 40

func (w *world) hasFaultyGPU(p *corev1.Pod) bool { return p.UID == w.faultyPod }

func (w *world) saysNewPodFails() bool {
	return slices.ContainsFunc(w.conditions(), func(c metav1.Condition) bool { return c.Reason == workloadv1alpha1.ReasonNewPodFails })
}

// rollOntoFaultyGPU rolls out a good version, breaks the GPU of its second Pod, and checks that Gangway blames that
// Pod. It then follows Gangway's advice to remove the Pod, and checks that the hold ends.
func (w *world) rollOntoFaultyGPU() {
	w.edit("image=v0.36.7")
	var victim *corev1.Pod
	for i := 0; i < maxRoundsUntilTwoNewPods && victim == nil && w.violation == nil; i++ {
		w.round()
		victim = w.secondNewServer()
	}
	if victim == nil {
		return
	}
	w.tell("# The GPU of Pod %s starts to fail every request.", victim.Name)
	w.faultyPod = victim.UID
	defer func() { w.faultyPod = "" }()
	w.sendChats()
	for i := 0; i < verdictRounds && !w.saysNewPodFails(); i++ {
		w.round()
	}
	if !w.saysNewPodFails() {
		// The rollout can remove the last old Pod before there is enough evidence. If Gangway wrongly blames the
		// version, checkHold reports that.
		return
	}
	w.blamedPods++
	if explanation := w.why(); !strings.Contains(explanation, victim.Name+" on node") || strings.Contains(explanation, "gangway undo") {
		w.violate("wrong blame: Pod %s has a faulty GPU, and why says: %s", victim.Name, explanation)
	}
	w.evictPods(only(w.pods(), w.hasFaultyGPU))
	for i := 0; i < verdictRounds && w.saysNewPodFails(); i++ {
		w.round()
	}
	if w.saysNewPodFails() {
		w.violate("hold outlasts its Pod: %s is deleted, and the conditions are %v", victim.Name, w.conditions())
	}
}

// secondNewServer returns a new Pod that gets requests alongside at least one other new Pod and one old Pod, all of
// which work. It returns nil if there is no such Pod.
func (w *world) secondNewServer() *corev1.Pod {
	names := slices.Sorted(maps.Keys(w.load))
	if len(names) != 1 {
		return nil
	}
	got := w.ask(names[0])
	fresh := only(got.pods, func(p *corev1.Pod) bool { return got.versionOf[p] == balancing.NewVersion && !w.machineOf(p).isOff })
	if len(fresh) < 2 || len(fresh) == len(got.pods) || got.restrictedTo != "" || len(only(got.pods, isSound)) < len(got.pods) {
		return nil
	}
	return fresh[len(fresh)-1]
}
