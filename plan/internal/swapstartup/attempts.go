package swapstartup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// attempt is a run of a container, or the life of a Pod, that has ended.
type attempt struct {
	began, ended time.Time
	cause        string
	// isRepeated is true if the kubelet has counted an earlier failure, which no plan may have seen.
	isRepeated bool
}

// lagTime is how much older than the record a Pod must be to belong to an earlier start. The record can be written late.
const lagTime = time.Minute

// countedPods leaves out the Pods that predate an edit, or were already failing before this startup. A broken canary must not
// fail a model whose good replica loads again after one crash. These Pods do count if no other Pod can start, as after an edit that
// a partition holds back, or whose surge does not fit. The model would otherwise seem to load until its deadline.
func countedPods(record *workloadv1alpha1.StartStatus, o Observed, clock *facts.Clock) []*state.Pod {
	others := slices.DeleteFunc(slices.Clone(o.Pods), func(p *state.Pod) bool {
		if o.MixesTemplates {
			return p.CreationTimestamp.Before(&record.Time)
		}
		return !p.HasBeenReady() && !p.Updating && p.CreationTimestamp.Add(lagTime).Before(record.Time.Time)
	})
	// A worker or a router can be Ready beside an entry that crashes.
	canStart := func(p *state.Pod) bool { return !state.IsReady(p.Pod) && !p.IsFinished() && !facts.IsUnschedulable(p) }
	if !o.HasAllPods || o.FreesCapacity || slices.ContainsFunc(others, canStart) || hasJustFreedRoom(record, clock) {
		return others
	}
	return o.Pods
}

// failedAttempts returns the attempts that the Pods still show and that began since some time, in the order of their ends.
func failedAttempts(pods []*state.Pod, since time.Time) (all []attempt) {
	for _, p := range pods {
		runs := failedRuns(p, since)
		// The reason of a Pod, such as Evicted, says more than the exit codes of the containers that were killed for it.
		if p.IsFinished() && (len(runs) == 0 || p.Status.Reason != "") {
			created := p.CreationTimestamp.Time
			cause := withDetails("a Pod terminated", cmp.Or(p.Status.Message, p.Status.Reason))
			runs = []attempt{{began: created, ended: created, cause: cause}}
		}
		all = append(all, runs...)
	}
	for _, f := range deviceFailures(pods) {
		isRepeated := f.Attempts > 1 && !f.Pod.CreationTimestamp.Time.Before(since)
		all = append(all, attempt{began: f.Began, ended: f.Ended, cause: "its devices cannot be prepared: " + f.Exit, isRepeated: isRepeated})
	}
	slices.SortFunc(all, func(a, b attempt) int { return cmp.Or(a.ended.Compare(b.ended), cmp.Compare(a.cause, b.cause)) })
	return slices.DeleteFunc(all, func(a attempt) bool { return a.began.Before(since) })
}

func failedRuns(p *state.Pod, since time.Time) (runs []attempt) {
	containers, created := containersOf(p), p.CreationTimestamp.Time
	for i := range containers {
		c := &containers[i]
		exit := exitlog.Last(c)
		if exit == nil || !exitedcontainers.CountsRestarts(p, c.Name) || p.IsPlannedRestart(c) {
			continue
		}
		// vLLM exits with 0 when its engine has died, so only an init container can succeed.
		if isInit := i < len(p.Status.InitContainerStatuses); isInit && exit.ExitCode == 0 {
			continue
		}
		exits := c.RestartCount
		if c.State.Running == nil {
			exits++ // The kubelet counts a restart only when the container runs again.
		}
		runs = append(runs, attempt{
			// A container whose command does not exist has no time of its start.
			began: later(created, exit.StartedAt.Time), ended: later(created, exit.FinishedAt.Time),
			cause:      fmt.Sprintf("container %q terminated with %s", c.Name, exitlog.Describe(exit)),
			isRepeated: exits > 1 && !created.Before(since),
		})
	}
	return runs
}

// findObstacle returns what keeps a Pod from being created or a container from running, or "".
func findObstacle(rejection string, pods []*state.Pod) string {
	if rejection != "" {
		return withDetails("its Pods cannot be created", rejection)
	}
	var causes []string
	for _, p := range pods {
		containers := containersOf(p)
		for i := range containers {
			switch c := &containers[i]; {
			case c.State.Waiting == nil, p.IsFinished():
			case slices.Contains(exitedcontainers.PullReasons, c.State.Waiting.Reason):
				causes = append(causes, fmt.Sprintf("the image of container %q cannot be pulled", c.Name))
			case slices.Contains(exitedcontainers.ConfigReasons, c.State.Waiting.Reason):
				causes = append(causes, withDetails(fmt.Sprintf("container %q cannot be started", c.Name), c.State.Waiting.Message))
			}
		}
	}
	if len(causes) == 0 {
		return ""
	}
	return slices.Min(causes)
}

func containersOf(p *state.Pod) []corev1.ContainerStatus {
	return slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses)
}

// withDetails adds the start of another component's message, on one line. The condition Ready has the whole message.
func withDetails(cause, details string) string {
	if details == "" {
		return cause
	}
	return fmt.Sprintf("%s: %.300s", cause, strings.Join(strings.Fields(details), " "))
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
