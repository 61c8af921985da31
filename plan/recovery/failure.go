package recovery

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// resetAfter is how long a ServingGroup or role replica must be Ready before its recovery records are deleted. In a
// Ready Pod, a restart that is older than this is not a failure.
const resetAfter = 10 * time.Minute

// failure describes why a role replica or ServingGroup needs a recovery, usually a failed Pod, and when the recovery is
// due.
type failure struct {
	// what describes the failure and names the Pod, for Events.
	what string
	// exit holds the failed container's exit code and last error line. It is "" if the container left no message.
	exit string
	// hungPod is set if the failure escalates a recovery from a hang. It is the name of the Pod that hung.
	hungPod string
	// due is when the recovery is due, which is the end of the grace period if one applies.
	due time.Time
	// podDeleted is true if another client deleted the Pod. Once the Pod no longer exists, only a recovery record shows
	// the failure.
	podDeleted bool
}

// String describes the failure for the recovery's Event. It includes the container's exit, which is lost when the Pod
// is recreated.
func (f *failure) String() string {
	if f.exit == "" {
		return f.what
	}
	return f.what + ": " + f.exit
}

// exitOf describes a container's last exit for failure.exit. It returns "" unless the container failed and left a
// message.
func exitOf(c *corev1.ContainerStatus) string {
	if t := exitlog.Last(c); t != nil && t.ExitCode != 0 && t.Message != "" {
		return exitlog.Describe(t)
	}
	return ""
}

// earlier returns the failure that is due first. Either argument may be nil. The result has podDeleted set if either
// failure does, because a deleted Pod still counts if the other failure clears up.
func earlier(a, b *failure) *failure {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	first := *a
	if b.due.Before(a.due) {
		first = *b
	}
	first.podDeleted = a.podDeleted || b.podDeleted
	return &first
}

// unitHistory describes the past readiness of the unit (ServingGroup or role replica) that a Pod belongs to. It is used
// to tell a crash from a restart during startup.
type unitHistory struct {
	// wasReady is true if all Pods of the unit have been Ready.
	wasReady bool
	// allReadySince is Input.AllReadySince if all of the unit's Pods existed at that time, and zero otherwise.
	allReadySince time.Time
	// loadedSince is when the last of the unit's Pods with probes became Ready, or zero if that is unknown.
	loadedSince time.Time
}

func (d *decision) historyOf(pods []*state.Pod, wasReady bool) unitHistory {
	return unitHistory{wasReady: wasReady, allReadySince: d.allReadySince(pods), loadedSince: loadedSince(pods)}
}

// check detects one kind of Pod failure. It returns nil if the Pod has not failed in that way.
type check func(p *state.Pod, unit unitHistory, grace time.Duration, now time.Time) *failure

// checks lists the failure checks in order of precedence, which matters because a deleted Pod may also have restarted
// earlier.
var checks = []check{checkDeleted, checkFinished, checkRestarted}

func findFailure(p *state.Pod, unit unitHistory, grace time.Duration, now time.Time) *failure {
	if p.Removing {
		return nil
	}
	for _, c := range checks {
		if f := c(p, unit, grace, now); f != nil {
			return f
		}
	}
	return nil
}

// checkDeleted detects Pods that another client deleted. The grace period does not apply to them.
func checkDeleted(p *state.Pod, _ unitHistory, _ time.Duration, now time.Time) *failure {
	if !p.IsDeletedExternally() {
		return nil
	}
	return &failure{what: fmt.Sprintf("Pod %q was deleted", p.Name), due: now, podDeleted: true}
}

// checkFinished detects Pods in phase Failed or Succeeded, and Pods with a container that has terminated and will not
// be restarted. The grace period does not apply to them.
func checkFinished(p *state.Pod, _ unitHistory, _ time.Duration, now time.Time) *failure {
	if !p.IsFinished() {
		if c := exitedcontainers.Container(p.Pod); c != nil {
			return &failure{what: fmt.Sprintf("container %q of Pod %q terminated and will not be restarted", c.Name, p.Name), exit: exitOf(c), due: now}
		}
		return nil
	}
	f := &failure{what: strings.TrimSpace(fmt.Sprintf("Pod %q is in phase %s %s", p.Name, p.Status.Phase, p.Status.Reason)), due: now}
	for _, c := range slices.Concat(p.Status.ContainerStatuses, p.Status.InitContainerStatuses) {
		f.exit = cmp.Or(f.exit, exitOf(&c))
	}
	return f
}

// checkRestarted detects containers that restarted after all Pods of the unit (ServingGroup or role replica) had been
// Ready. The grace period starts when the Pod stopped being Ready. A Pod that is Ready again within the grace period
// has not failed.
func checkRestarted(p *state.Pod, unit unitHistory, grace time.Duration, now time.Time) *failure {
	// A group that was Ready can have a newly added role replica that is still in its first startup.
	if !unit.wasReady || !p.HasBeenReady() || grace < 0 {
		return nil
	}
	for _, list := range [...][]corev1.ContainerStatus{p.Status.ContainerStatuses, p.Status.InitContainerStatuses} {
		for i := range list {
			c := &list[i]
			restartsUnplanned := isRestarting(p, c) && exitedcontainers.CountsRestarts(p, c.Name) && !p.IsPlannedRestart(c)
			if !restartsUnplanned || !isRestartFailure(p, lastTermination(c), unit, grace, now) {
				continue
			}
			return &failure{
				what: fmt.Sprintf("container %q of Pod %q restarted", c.Name, p.Name),
				exit: exitOf(c),
				due:  p.ReadySince().Add(grace),
			}
		}
	}
	return nil
}

// isRestartFailure reports whether a container's restart is a failure. The end argument is when the container
// terminated.
//
// If the Pod is not Ready, the restart counts only if it is the cause, so it must have happened after the Pod was last
// Ready. Otherwise a failed readiness probe today would count as a failure because of a restart yesterday.
//
// If the Pod is Ready, the restart counts only if it is recent and there is no grace period. It must also have happened
// after startup, which is the case if the Pod was already Ready, if all groups were Ready, or if the Pod has no probes
// and the Pods with probes were Ready.
func isRestartFailure(p *state.Pod, end time.Time, unit unitHistory, grace time.Duration, now time.Time) bool {
	if !p.Ready {
		return end.IsZero() || !end.Before(p.ReadySince().Add(-state.ReadinessLag))
	}
	if grace != 0 || now.Sub(end) >= resetAfter {
		return false
	}
	stayedReady := end.After(p.ReadySince())
	allGroupsWereReady := !unit.allReadySince.IsZero() && end.After(unit.allReadySince.Add(state.ReadinessLag))
	othersHadLoaded := !hasProbes(p) && !unit.loadedSince.IsZero() && end.After(unit.loadedSince)
	return stayedReady || allGroupsWereReady || othersHadLoaded
}

// hasProbes reports whether a Pod has a readiness or startup probe, and can therefore run without being Ready. A Pod
// without probes, such as a worker, is Ready again as soon as its container has restarted.
func hasProbes(p *state.Pod) bool {
	return slices.ContainsFunc(p.Spec.Containers, func(c corev1.Container) bool { return c.ReadinessProbe != nil || c.StartupProbe != nil })
}

// loadedSince returns when the last of the Pods with probes became Ready. It returns zero if no Pod has probes, or if
// one of those Pods is not Ready.
func loadedSince(pods []*state.Pod) (since time.Time) {
	for _, p := range pods {
		if !hasProbes(p) {
			continue
		}
		if !p.Ready {
			return time.Time{}
		}
		if p.ReadySince().After(since) {
			since = p.ReadySince()
		}
	}
	return since
}

// isRestarting reports whether a container has restarted, or is about to. The kubelet counts a restart only when the
// container runs again, and by then the Pod can be Ready.
func isRestarting(p *state.Pod, c *corev1.ContainerStatus) bool {
	if c.RestartCount > 0 {
		return true
	}
	isInit := slices.ContainsFunc(p.Spec.InitContainers, func(init corev1.Container) bool { return init.Name == c.Name })
	return !isInit && exitlog.Last(c) != nil
}

// lastTermination returns when a container last terminated or, if that is unknown, when it last started. It returns
// zero if both are unknown.
func lastTermination(c *corev1.ContainerStatus) time.Time {
	var at time.Time
	for _, s := range [...]corev1.ContainerState{c.LastTerminationState, c.State} {
		if s.Terminated != nil && s.Terminated.FinishedAt.After(at) {
			at = s.Terminated.FinishedAt.Time
		}
	}
	if at.IsZero() && c.State.Running != nil {
		at = c.State.Running.StartedAt.Time
	}
	return at
}

// allReadySince returns Input.AllReadySince if all of the given Pods already existed at that time, and zero otherwise.
func (d *decision) allReadySince(pods []*state.Pod) time.Time {
	for _, p := range pods {
		if p.CreationTimestamp.After(d.AllReadySince) {
			return time.Time{}
		}
	}
	return d.AllReadySince
}

// replicaWasReady reports whether all Pods of a role replica have been Ready. An in-place update counts as a new
// startup.
func replicaWasReady(pods []*state.Pod, size int) bool {
	return len(pods) >= size && !slices.ContainsFunc(pods, func(p *state.Pod) bool { return p.Updating || !p.HasBeenReady() })
}

// groupWasReady reports whether all Pods of a group have been Ready. It ignores role replicas that were
// added to a role whose other replicas were already Ready.
func groupWasReady(replicas []Replica) bool {
	var lastReady time.Time
	wasReady := map[string]bool{}
	for i := range replicas {
		r := &replicas[i]
		for _, p := range r.Pods {
			if at := readyAt(p); at.After(lastReady) {
				lastReady = at
			}
		}
		if replicaWasReady(r.Pods, max(r.Size, 1)) {
			wasReady[names.RoleOf(r.ID)] = true
		}
	}
	any := false
	for i := range replicas {
		r := &replicas[i]
		if replicaWasReady(r.Pods, r.Size) {
			any = any || len(r.Pods) > 0
			continue
		}
		added := func(p *state.Pod) bool { return p.CreationTimestamp.After(lastReady) && !p.HasBeenReady() }
		if !wasReady[names.RoleOf(r.ID)] || slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !added(p) }) {
			return false
		}
	}
	return any
}

// readyAt returns a lower bound on when a Pod last became Ready: the time of that transition if the Pod is still Ready,
// and its creation time otherwise. It returns zero for a Pod that has never been Ready.
func readyAt(p *state.Pod) time.Time {
	switch {
	case !p.HasBeenReady():
		return time.Time{}
	case p.Ready:
		return p.ReadySince()
	default:
		return p.CreationTimestamp.Time
	}
}
