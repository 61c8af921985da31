package swapstartup

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/state"
)

// reasonAdmissionError is the status reason of a Pod to which the kubelet could not allocate its devices.
const reasonAdmissionError = "UnexpectedAdmissionError"

// EngineFailure describes the last failed attempt to start a Pod's engine. The Pod's replica never served during that
// attempt.
type EngineFailure struct {
	Pod          *state.Pod
	Began, Ended time.Time
	// Exit describes the failure, usually with the exit code and the last error line.
	Exit string
	// RunsAgain is true if the kubelet has already restarted the container.
	RunsAgain bool
	// Attempts is how often the kubelet has failed to prepare the Pod's DRA devices. It is 0 for other failures.
	Attempts int32
}

// EngineFailures returns the startup failures that one replica's Pods show, with the earliest first. It omits the crash
// of an engine that has served, which a request may have caused, and a failed download, which is not the node's fault.
func EngineFailures(pods []*state.Pod) (failures []EngineFailure) {
	if unprepared := deviceFailures(pods); len(unprepared) > 0 {
		return unprepared
	}
	for _, p := range pods {
		if p.Status.Reason == reasonAdmissionError && !p.IsTerminating() {
			created := p.CreationTimestamp.Time
			return []EngineFailure{{Pod: p, Began: created, Ended: created, Exit: withDetails(reasonAdmissionError, p.Status.Message)}}
		}
		if run, hasEnded := lastRun(p); hasEnded {
			failures = append(failures, run)
		}
	}
	// Report no failures while one of the Pods has never run. An engine also exits if it waits too long for another Pod
	// that is unscheduled, pulling its image or downloading weights.
	if len(failures) == 0 || slices.ContainsFunc(pods, hasNeverRun) {
		return nil
	}
	down := downSince(pods)
	initialized := later(down, initializedSince(pods))
	failures = slices.DeleteFunc(failures, func(f EngineFailure) bool {
		mayHaveServed := down.IsZero() || f.Began.Before(down)
		return mayHaveServed || !f.Ended.After(initialized)
	})
	slices.SortStableFunc(failures, func(a, b EngineFailure) int { return a.Ended.Compare(b.Ended) })
	return failures
}

// deviceFailures returns a failure for each Pod of one replica whose DRA devices the kubelet cannot prepare. It returns none while a
// Pod has no node, because a driver can wait for all Pods of a replica, as NVIDIA's driver does for a ComputeDomain.
func deviceFailures(pods []*state.Pod) (failures []EngineFailure) {
	for _, p := range pods {
		if !podstate.HasNode(p.Pod) {
			return nil
		}
		if f := p.DeviceFailure; f != nil && !p.IsTerminating() {
			exit := withDetails(podstate.ReasonDevicesNotPrepared, strings.TrimPrefix(f.Message, "Failed to prepare dynamic resources: "))
			failures = append(failures, EngineFailure{Pod: p, Began: f.Time, Ended: f.Time, Exit: exit, Attempts: f.Attempts})
		}
	}
	return failures
}

func lastRun(p *state.Pod) (run EngineFailure, hasEnded bool) {
	// A Pod's reason, such as Evicted, means that its containers were stopped from outside.
	wasStopped := p.IsTerminating() || p.Status.Reason != ""
	hasExit := func(c corev1.ContainerStatus) bool { return exitlog.Last(&c) != nil }
	if wasStopped || !slices.ContainsFunc(p.Status.ContainerStatuses, hasExit) {
		return run, false
	}
	c := engineStatus(p)
	exit := exitlog.Last(c)
	if exit == nil || !exitedcontainers.CountsRestarts(p, c.Name) || p.IsPlannedRestart(c) {
		return run, false
	}
	run = EngineFailure{Pod: p, Began: exit.StartedAt.Time, Ended: exit.FinishedAt.Time, Exit: exitlog.Describe(exit), RunsAgain: c.State.Running != nil}
	if run.Began.Unix() <= 0 {
		run.Began = run.Ended // The runtime could not start the container, for example because the GPU driver does not respond.
	}
	return run, true
}

// engineStatus returns the status of a Pod's engine container, or an empty status if the kubelet has not reported it
// yet.
func engineStatus(p *state.Pod) *corev1.ContainerStatus {
	name := engine.Read(&p.Spec).Container().Name
	for i := range p.Status.ContainerStatuses {
		if c := &p.Status.ContainerStatuses[i]; c.Name == name {
			return c
		}
	}
	return &corev1.ContainerStatus{}
}

func hasNeverRun(p *state.Pod) bool {
	c := engineStatus(p)
	return c.State.Running == nil && exitlog.Last(c) == nil
}

// downSince returns a time since which a replica has not served, or the zero time if all of its Pods are Ready. It must
// check every Pod, because a worker without probes is Ready whenever it runs.
func downSince(pods []*state.Pod) (earliest time.Time) {
	for _, p := range pods {
		since := p.CreationTimestamp.Time
		if p.HasBeenReady() {
			since = p.ReadySince()
		}
		if !podstate.IsReady(p.Pod) && (earliest.IsZero() || since.Before(earliest)) {
			earliest = since
		}
	}
	return earliest
}

// initializedSince returns when the last of the Pods completed its init containers.
func initializedSince(pods []*state.Pod) (latest time.Time) {
	for _, p := range pods {
		c := cmp.Or(p.Condition(corev1.PodInitialized), &corev1.PodCondition{})
		latest = later(latest, c.LastTransitionTime.Time)
	}
	return latest
}
