package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/internal/engine/prefilldecode"
	"github.com/gangway-serving/gangway/internal/exitlog"
	"github.com/gangway-serving/gangway/internal/spec/podstate"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/ended"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/unscheduled"
	"github.com/gangway-serving/gangway/plan/state"
)

// problem is why a group is not available.
type problem struct {
	reason, message string
	// transient: it is a normal step of a start, a rollout or a recovery, and ends without an action.
	transient bool
}

// diagnoser finds out why groups are not available.
type diagnoser struct {
	*Input
	// nextCheck is the earliest time at which an answer changes without an event, or zero.
	nextCheck time.Time
}

func (d *diagnoser) requeueAt(t time.Time) {
	if d.nextCheck.IsZero() || t.Before(d.nextCheck) {
		d.nextCheck = t
	}
}

// check returns one kind of problem of a group; nil when the group does not have it.
type check func(*diagnoser, *Group) *problem

// checks start with the most specific problem. The first check that finds one, in the group with the
// lowest ordinal, is reported.
var checks = []check{
	(*diagnoser).lacksWeights,
	(*diagnoser).queueRefuses,
	(*diagnoser).awaitsQuota,
	(*diagnoser).gatedByKueue,
	eachPod(topologyGated),
	(*diagnoser).gangPending,
	(*diagnoser).unschedulable,
	eachPod(podFailed),
	eachPod(imagePull),
	eachPod(configError),
	eachPod(downloadFailed),
	eachPod(initFailed),
	eachPod(crashLooping),
	(*diagnoser).stuckTerminating,
	recovering,
	terminating,
	creating,
	(*diagnoser).downloadProgress,
	eachPod(downloading),
	eachPod(notReady),
	(*diagnoser).noPair,
	(*diagnoser).withheld,
}

// diagnose returns the first problem of the groups that are desired and not available.
func (d *diagnoser) diagnose(groups []Group) *problem {
	var unavailable []*Group
	for i := range groups {
		if g := &groups[i]; (g.Kept || g.Recreating) && !g.Available {
			unavailable = append(unavailable, g)
		}
	}
	ordered := checks
	if d.replacesFailingReplica() {
		// The pending replacement is only an effect of the crashes, so it must not hide them.
		ordered = slices.Concat([]check{eachPod(configError), eachPod(crashLooping)}, checks)
	}
	for _, check := range ordered {
		for _, g := range unavailable {
			if p := check(d, g); p != nil {
				if !strings.Contains(p.message, g.PendingRecovery) {
					p.message += "; " + g.PendingRecovery
				}
				return p
			}
		}
	}
	if len(unavailable) > 0 {
		return &problem{
			reason: workloadv1alpha1.ReasonGroupsCreating, transient: true,
			message: fmt.Sprintf("ServingGroup %q is not complete yet", unavailable[0].Name),
		}
	}
	return nil
}

// replacesFailingReplica reports whether a replacement waits to take over from a replica that fails to start.
func (d *diagnoser) replacesFailingReplica() bool {
	return slices.ContainsFunc(d.Base.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return isForFailedStarts(&d.Base, s) })
}

// noPair explains a group that has all of its replicas and does not serve, for which there is no other cause.
func (d *diagnoser) noPair(g *Group) *problem {
	roles := prefilldecode.Of(d.ModelServing)
	if roles.Protocol == "" || g.Serving || !g.Mixed || facts.Count(g.Replicas, func(r *state.Replica) bool { return r.IsWhole(g.ToDelete) }) < g.DesiredReplicas {
		return nil
	}
	return &problem{reason: workloadv1alpha1.ReasonNoPair, message: fmt.Sprintf(
		"ServingGroup %q has no matching pair: its %s and %s replicas have weights from different revisions", g.Name, roles.PrefillRole, roles.DecodeRole)}
}

// withheld explains a group that lacks Pods only because another model takes its turn.
func (d *diagnoser) withheld(g *Group) *problem {
	isOfGroup := func(unit string) bool { return unit == g.Name || strings.HasPrefix(unit, g.Name+"/") }
	if d.Base.Turn == nil || !slices.ContainsFunc(d.Base.Turn.Withheld, isOfGroup) {
		return nil
	}
	return &problem{
		reason: workloadv1alpha1.ReasonWithheld, transient: true,
		message: fmt.Sprintf("the missing Pods of ServingGroup %q will be created once the model that is being swapped in is scheduled", g.Name),
	}
}

// eachPod checks those Pods of a group that are neither Ready nor being deleted.
func eachPod(checkPod func(*state.Pod) *problem) check {
	return func(_ *diagnoser, g *Group) *problem {
		for _, r := range g.Replicas {
			for _, p := range r.Pods {
				if p.Ready || p.IsTerminating() {
					continue
				}
				if found := checkPod(p); found != nil {
					return found
				}
			}
		}
		return nil
	}
}

const crashLoopBackOff = "CrashLoopBackOff"

func imagePull(p *state.Pod) *problem {
	return waitingFor(p, ended.PullReasons, workloadv1alpha1.ReasonImagePullFailed)
}

func configError(p *state.Pod) *problem {
	if failure := podstate.DeviceFailureOf(p.Pod); failure != nil {
		return &problem{reason: workloadv1alpha1.ReasonContainerConfigError, message: fmt.Sprintf("Pod %q: %.1000s", p.Name, words.Printable(failure.Message))}
	}
	return waitingFor(p, ended.ConfigReasons, workloadv1alpha1.ReasonContainerConfigError)
}

func waitingFor(p *state.Pod, reasons []string, reason string) *problem {
	for _, list := range [...][]corev1.ContainerStatus{p.Status.InitContainerStatuses, p.Status.ContainerStatuses} {
		for i := range list {
			w := list[i].State.Waiting
			if w == nil || !slices.Contains(reasons, w.Reason) {
				continue
			}
			return &problem{reason: reason, message: fmt.Sprintf("Pod %q, container %q: %s", p.Name, list[i].Name, joinReason(w.Reason, w.Message))}
		}
	}
	return nil
}

func initFailed(p *state.Pod) *problem {
	if weightsfetch.IsRunning(p.Pod) {
		return nil // It tries again, and no other init container has run yet.
	}
	return crashed(p, p.Status.InitContainerStatuses, "init container", workloadv1alpha1.ReasonInitContainerFailed)
}

func crashLooping(p *state.Pod) *problem {
	return crashed(p, p.Status.ContainerStatuses, "container", workloadv1alpha1.ReasonCrashLooping)
}

func crashed(p *state.Pod, list []corev1.ContainerStatus, what, reason string) *problem {
	if p.IsFinished() {
		return nil // podFailed reports why: an eviction also kills the containers
	}
	for i := range list {
		c := &list[i]
		last := exitlog.Last(c)
		waiting := c.State.Waiting != nil && c.State.Waiting.Reason == crashLoopBackOff
		// vLLM exits with 0 when its engine has died, so a message counts too.
		hasCrashed := last != nil && (last.ExitCode != 0 || exitlog.Cause(last.Message) != "")
		// A crash from before the Pod was last Ready is not why it is not Ready now.
		again := c.RestartCount > 0 && !c.Ready && hasCrashed && !last.FinishedAt.Time.Before(p.ReadySince().Add(-state.ReadinessLag))
		failing := c.State.Terminated != nil && c.State.Terminated.ExitCode != 0
		isCrash := (again || failing) && !p.IsPlannedRestart(c)
		if !waiting && !isCrash {
			continue
		}
		var details []string
		if last != nil {
			details = append(details, exitlog.Describe(last))
		}
		if waiting {
			details = append(details, joinReason(c.State.Waiting.Reason, c.State.Waiting.Message))
		}
		return &problem{reason: reason, message: fmt.Sprintf("Pod %q, %s %q: %s", p.Name, what, c.Name, strings.Join(details, "; "))}
	}
	return nil
}

// podFailed reports a Pod in phase Failed or Succeeded, or a container, that never runs again. The Pod's own reason, for
// example Evicted, comes before the exit codes of its containers.
func podFailed(p *state.Pod) *problem {
	if !p.IsFinished() {
		if c := ended.Container(p.Pod); c != nil {
			return &problem{reason: workloadv1alpha1.ReasonPodFailed, message: fmt.Sprintf(
				"Pod %q, container %q terminated and will not be restarted: %s", p.Name, c.Name, exitlog.Describe(c.State.Terminated))}
		}
		return nil
	}
	message := fmt.Sprintf("Pod %q is in phase %s", p.Name, p.Status.Phase)
	if details := joinReason(p.Status.Reason, p.Status.Message); details != "" {
		message += ": " + details
	}
	for i := range p.Status.ContainerStatuses {
		c := &p.Status.ContainerStatuses[i]
		if t := c.State.Terminated; t != nil && t.ExitCode != 0 {
			message += fmt.Sprintf("; container %q: %s", c.Name, exitlog.Describe(t))
			break
		}
	}
	return &problem{reason: workloadv1alpha1.ReasonPodFailed, message: message}
}

// stuckAfter is the time after the end of its grace period at which a terminating object is reported as
// stuck.
const stuckAfter = 30 * time.Second

// stuckTerminating reports an object that is not removed, and whose name its replacement needs.
func (d *diagnoser) stuckTerminating(g *Group) *problem {
	for _, pg := range d.schedulers().OfGroup(g.Name, g.PodGroup) {
		if facts.IsEnding(pg, g.Group) && d.isStuck(pg) {
			return stuckProblem(action.KindOf(pg), pg, "the API server has not removed it")
		}
	}
	for _, replica := range g.Replicas {
		if replica.Service != nil && d.isStuck(replica.Service) {
			return stuckProblem("Service", replica.Service, "the API server has not removed it")
		}
		for _, p := range replica.Pods {
			if d.isStuck(p) {
				return stuckProblem("Pod", p, fmt.Sprintf("the kubelet of node %q has not stopped it", p.Spec.NodeName))
			}
		}
	}
	return nil
}

// isStuck reports whether an object has been terminating for too long.
func (d *diagnoser) isStuck(o metav1.Object) bool {
	deleted := o.GetDeletionTimestamp()
	if deleted == nil {
		return false
	}
	at := deleted.Add(stuckAfter)
	if d.Now.Before(at) {
		d.requeueAt(at)
		return false
	}
	return true
}

// stuckProblem reports an object that is stuck because of its finalizers or, without any, because of why.
func stuckProblem(kind string, o metav1.Object, why string) *problem {
	if f := o.GetFinalizers(); len(f) > 0 {
		why = "it still has the finalizers " + strings.Join(f, ", ")
	}
	return &problem{reason: workloadv1alpha1.ReasonPodTerminating, message: fmt.Sprintf(
		"%s %q is stuck in Terminating: %s; its replacement needs the same name", kind, o.GetName(), why)}
}

func recovering(_ *diagnoser, g *Group) *problem {
	message := cmp.Or(g.PendingRecovery, g.ActiveRecovery)
	if message == "" {
		return nil
	}
	return &problem{
		reason:  workloadv1alpha1.ReasonRecovering,
		message: fmt.Sprintf("ServingGroup %q: %s", g.Name, message),
	}
}

func terminating(d *diagnoser, g *Group) *problem {
	for _, replica := range g.Replicas {
		for _, p := range replica.Pods {
			if p.IsTerminating() {
				return &problem{
					reason: workloadv1alpha1.ReasonPodTerminating, transient: true,
					message: fmt.Sprintf("Pod %q %s; its replacement needs the same name", p.Name, d.leaving(g)),
				}
			}
		}
	}
	return nil
}

func creating(_ *diagnoser, g *Group) *problem {
	if g.Creates == 0 {
		return nil
	}
	return &problem{
		reason: workloadv1alpha1.ReasonGroupsCreating, transient: true,
		message: fmt.Sprintf("ServingGroup %q is being created", g.Name),
	}
}

func notReady(p *state.Pod) *problem {
	message := "its containers have not started yet"
	if c := p.Condition(corev1.PodScheduled); p.Spec.NodeName == "" && c != nil && c.Reason == corev1.PodReasonSchedulerError {
		message = "the scheduler reports an error: " + c.Message
	} else if gates := unscheduled.Gates(p.Pod); len(gates) > 0 {
		message = unscheduled.Gated + words.Plural(len(gates), "gate ", "gates ") + strings.Join(gates, ", ")
	} else if p.Spec.NodeName == "" {
		message = "it is not scheduled yet"
	} else if p.Updating {
		message = "its role replica is being updated in place"
	} else if c := p.Condition(corev1.PodReady); c != nil && c.Message != "" {
		message = c.Message
	} else if containers := p.Condition(corev1.ContainersReady); containers != nil && containers.Status == corev1.ConditionTrue {
		message = fmt.Sprintf("its containers are Ready, but the Pod is not: a readiness gate is not met, or node %q was not Ready", p.Spec.NodeName)
	} else if c != nil {
		message = "its containers are not Ready yet"
	}
	return &problem{reason: workloadv1alpha1.ReasonPodsNotReady, transient: true, message: fmt.Sprintf("Pod %q: %s", p.Name, message)}
}

// joinReason joins a reason and a message of the kubelet; either may be empty.
func joinReason(reason, message string) string {
	switch {
	case message == "":
		return reason
	case reason == "":
		return message
	default:
		return reason + ": " + message
	}
}

// leaving says what the Pods of a group do that Gangway is deleting.
func (d *diagnoser) leaving(g *Group) string {
	if facts.IsAwaited(d.Base.OpenRequests, g.Name) {
		return "is waiting for its ServingGroup's open requests to finish"
	}
	return "is terminating"
}
