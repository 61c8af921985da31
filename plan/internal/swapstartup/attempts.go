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
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// attempt is a failed attempt to start: one run of a container, or the lifetime of a Pod that has terminated.
type attempt struct {
	began, ended time.Time
	cause        string
	// isRepeated is true if the kubelet has also counted an earlier failure, which the planner may never have observed.
	isRepeated bool
}

// lagTime is how much older than the startup record a Pod must be to belong to an earlier startup. The margin is needed
// because the record can be written late.
const lagTime = time.Minute

// countedPods returns the Pods whose failures count toward this startup. It omits Pods that predate an edit or were
// already failing before this startup, because a broken canary must not fail a model whose good replica is reloading
// after one crash.
//
// Those Pods do count if no other Pod can start, because the model would otherwise seem to be loading until its
// deadline. For example, no other Pod can start if a partition holds back the edit, or if the rollout's surge does not
// fit.
func countedPods(record *workloadv1alpha1.StartStatus, o Observed, clock *facts.Clock) []*state.Pod {
	others := slices.DeleteFunc(slices.Clone(o.Pods), func(p *state.Pod) bool {
		if o.MixesTemplates {
			return p.CreationTimestamp.Before(&record.Time)
		}
		return !p.HasBeenReady() && !p.Updating && p.CreationTimestamp.Add(lagTime).Before(record.Time.Time)
	})
	// Ready Pods do not count, because a worker or a router can be Ready while the entry Pod keeps crashing.
	canStart := func(p *state.Pod) bool {
		return !podstate.IsReady(p.Pod) && !p.IsFinished() && !facts.IsUnschedulable(p)
	}
	if !o.HasAllPods || o.FreesCapacity || slices.ContainsFunc(others, canStart) || hasJustFreedCapacity(record, clock) {
		return others
	}
	return o.Pods
}

// failedAttempts returns the failed attempts that are still visible in the Pods' statuses and did not begin before
// since, sorted by their end times.
func failedAttempts(pods []*state.Pod, since time.Time) (all []attempt) {
	for _, p := range pods {
		runs := failedRuns(p, since)
		// A Pod's reason, such as Evicted, is more informative than the exit codes of the containers that were killed
		// as a result.
		if p.IsFinished() && (len(runs) == 0 || p.Status.Reason != "") {
			created := p.CreationTimestamp.Time
			cause := withDetails("a Pod terminated", cmp.Or(p.Status.Message, p.Status.Reason))
			runs = []attempt{{began: created, ended: created, cause: cause}}
		}
		all = append(all, runs...)
	}
	for _, replica := range byReplica(pods) {
		for _, f := range deviceFailures(replica) {
			isRepeated := f.Attempts > 1 && !f.Pod.CreationTimestamp.Time.Before(since)
			all = append(all, attempt{began: f.Began, ended: f.Ended, cause: "its devices cannot be prepared: " + f.Exit, isRepeated: isRepeated})
		}
	}
	slices.SortFunc(all, func(a, b attempt) int { return cmp.Or(a.ended.Compare(b.ended), cmp.Compare(a.cause, b.cause)) })
	return slices.DeleteFunc(all, func(a attempt) bool { return a.began.Before(since) })
}

// byReplica groups Pods by their role replica. Each Pod of a VLLMService is a replica of its own.
func byReplica(pods []*state.Pod) map[string][]*state.Pod {
	replicas := map[string][]*state.Pod{}
	for _, p := range pods {
		key := p.Name
		if roleID := p.Labels[names.LabelRoleID]; roleID != "" {
			key = p.Labels[names.LabelGroup] + "/" + roleID
		}
		replicas[key] = append(replicas[key], p)
	}
	return replicas
}

func failedRuns(p *state.Pod, since time.Time) (runs []attempt) {
	containers, created := containersOf(p), p.CreationTimestamp.Time
	for i := range containers {
		c := &containers[i]
		exit := exitlog.Last(c)
		if exit == nil || !exitedcontainers.CountsRestarts(p, c.Name) || p.IsPlannedRestart(c) {
			continue
		}
		// vLLM exits with code 0 when its engine has crashed, so only an init container's exit can be a success.
		if isInit := i < len(p.Status.InitContainerStatuses); isInit && exit.ExitCode == 0 {
			continue
		}
		exits := c.RestartCount
		if c.State.Running == nil {
			exits++ // The kubelet counts a restart only when the container runs again.
		}
		runs = append(runs, attempt{
			// A container whose command does not exist has no start time.
			began: later(created, exit.StartedAt.Time), ended: later(created, exit.FinishedAt.Time),
			cause:      fmt.Sprintf("container %q terminated with %s", c.Name, exitlog.Describe(exit)),
			isRepeated: exits > 1 && !created.Before(since),
		})
	}
	return runs
}

// findObstacle returns the error that keeps a Pod from being created or a container from running, or "" if there is
// none.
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

// withDetails appends up to 300 characters of another component's message to cause, on a single line. The Ready
// condition contains the whole message.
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
