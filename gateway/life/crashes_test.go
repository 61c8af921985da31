package life_test

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file simulates engines that crash, and the kubelets that restart them.

const crashLoopBackOff = "CrashLoopBackOff"

func isWorker(p *corev1.Pod) bool {
	return p.Labels[names.LabelRole] != "" && p.Labels[names.LabelEntry] != names.EntryValue
}

// roleReplicaOf returns a key for p's role replica, which is the set of Pods that run one engine together.
func roleReplicaOf(p *corev1.Pod) string { return replicaOf(p) + "/" + p.Labels[names.LabelRoleID] }

func isBackingOff(p *corev1.Pod) bool {
	waiting := p.Status.ContainerStatuses[0].State.Waiting
	return waiting != nil && waiting.Reason == crashLoopBackOff
}

func (w *world) isInCrashLoop(p *corev1.Pod) bool {
	if p.Status.ContainerStatuses[0].State.Running == nil {
		return isBackingOff(p)
	}
	machine := w.machineOf(p)
	hasBrokenGPU := machine.hasBrokenGPU && (!machine.sparesServers || !isReady(p) || isWorker(p))
	return strings.Contains(p.Spec.Containers[0].Image, crashingTag) || hasBrokenGPU || w.failsEverywhere && !isReady(p) && !isWorker(p)
}

func (w *world) keepsCrashing() bool {
	return w.failsEverywhere || slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool { return w.machineOf(p).hasBrokenGPU })
}

// runCrashLoop advances the crash loop of p by one round. The engine restarts immediately after its first exit, and
// after that with a backoff that doubles.
func (w *world) runCrashLoop(p *corev1.Pod) {
	s := p.Status.ContainerStatuses[0]
	backOff := min(5*time.Minute, 5*time.Second<<min(s.RestartCount, 6))
	switch {
	case s.State.Running == nil:
		if w.Since(s.LastTerminationState.Terminated.FinishedAt.Time) >= backOff {
			w.changePod(p, func(p *gangwaytesting.PodWrapper) {
				p.Restarted(w.now).Status.ContainerStatuses[0].LastTerminationState = s.LastTerminationState
			})
		}
	case w.Since(s.State.Running.StartedAt.Time) >= crashTime:
		w.restartEngine(p)
	case isWorker(p) && p.Spec.Containers[0].ReadinessProbe == nil && !isReady(p):
		w.changePod(p, func(p *gangwaytesting.PodWrapper) { p.Ready(w.now) })
	}
}

// restartEngine makes the running engine in p exit. The first restart is immediate, and later exits put the container
// into CrashLoopBackOff.
func (w *world) restartEngine(p *corev1.Pod) {
	s := p.Status.ContainerStatuses[0]
	w.noteFailedStart(p, !s.State.Running.StartedAt.Time.Before(w.crashesSince))
	w.changePod(p, func(p *gangwaytesting.PodWrapper) {
		p.Restarted(w.now).Status.ContainerStatuses[0].LastTerminationState.Terminated.StartedAt = s.State.Running.StartedAt
		if s.RestartCount > 0 {
			p.Waiting(crashLoopBackOff, "back-off restarting failed container").Status.ContainerStatuses[0].RestartCount--
		}
	})
}

// noteFailedStart records a failed startup for the checks. isRecent is false for an engine that started before
// crashesSince, and such a failure is not added to crashes.
func (w *world) noteFailedStart(p *corev1.Pod, isRecent bool) {
	if isRecent {
		w.crashes[p.Name]++
	}
	w.noteCrash(p)
	if w.team != nil {
		w.team.member(w.name).noteCrashOn(p)
	}
	w.noteFailure([]*corev1.Pod{p})
}

// brokenWorkersOf returns the Pods in the role replica of an entry Pod that are on a node with a broken GPU. It returns
// nil if entry is itself a worker.
func (w *world) brokenWorkersOf(entry *corev1.Pod) []*corev1.Pod {
	if isWorker(entry) || !w.hasNodeTroubles() {
		return nil
	}
	return only(w.pods(), func(p *corev1.Pod) bool {
		return w.machineOf(p).hasBrokenGPU && roleReplicaOf(p) == roleReplicaOf(entry)
	})
}

// followWorkers makes the engine in an entry Pod exit if one of its workers has exited, as a real engine does after an
// NCCL error.
func (w *world) followWorkers(entry *corev1.Pod) {
	running := entry.Status.ContainerStatuses[0].State.Running
	hasExited := func(worker *corev1.Pod) bool {
		return slices.ContainsFunc(worker.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool {
			exit := s.LastTerminationState.Terminated
			return exit != nil && exit.FinishedAt.After(running.StartedAt.Time)
		})
	}
	if running != nil && slices.ContainsFunc(w.brokenWorkersOf(entry), hasExited) {
		w.restartEngine(entry)
	}
}
