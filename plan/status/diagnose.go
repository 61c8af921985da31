package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
)

// diagnoser finds out why groups are not available.
type diagnoser struct {
	*Input
	// nextCheck is the earliest time at which the diagnosis can change without an event, or zero if there is no such
	// time.
	nextCheck time.Time
}

func (d *diagnoser) requeueAt(t time.Time) {
	if d.nextCheck.IsZero() || t.Before(d.nextCheck) {
		d.nextCheck = t
	}
}

// check looks for one kind of problem in a group. It returns nil if the group does not have that problem.
type check func(*diagnoser, *Group) *podproblem.Problem

// checks lists the checks that explain why a group is unavailable, beginning with the most specific. The status reports
// the first check that finds a problem, for the affected group with the lowest ordinal.
var checks = []check{
	(*diagnoser).lacksWeights,
	(*diagnoser).queueRejects,
	(*diagnoser).awaitsQuota,
	(*diagnoser).gatedByKueue,
	eachPod(podproblem.TopologyGated),
	(*diagnoser).gangPending,
	(*diagnoser).unschedulable,
	eachPod(podproblem.PodFailed),
	eachPod(podproblem.ImagePull),
	eachPod(podproblem.ConfigError),
	eachPod(podproblem.DownloadFailed),
	eachPod(podproblem.InitFailed),
	eachPod(podproblem.CrashLooping),
	(*diagnoser).stuckTerminating,
	recovering,
	terminating,
	creating,
	(*diagnoser).downloadProgress,
	eachPod(podproblem.Downloading),
	eachPod(podproblem.NotReady),
	(*diagnoser).noPair,
	(*diagnoser).withheld,
}

// diagnose returns the first problem in the groups, or nil. If the problem's group is waiting for a recovery, the
// message says so too.
func (d *diagnoser) diagnose(groups []Group) *podproblem.Problem {
	p, g := d.firstProblem(groups)
	// A problem with the reason Recovering already describes the pending recovery.
	if p != nil && g.PendingRecovery != "" && p.Reason != workloadv1alpha1.ReasonRecovering {
		p.Message += "; " + g.PendingRecovery
		p.HasPendingRecovery = true
	}
	return p
}

// firstProblem returns the first problem among the groups that are desired but not available, and the group that has
// it.
func (d *diagnoser) firstProblem(groups []Group) (*podproblem.Problem, *Group) {
	var unavailable []*Group
	for i := range groups {
		if g := &groups[i]; (g.Kept || g.Recreating) && !g.Available {
			unavailable = append(unavailable, g)
		}
	}
	ordered := checks
	if d.replacesFailingReplica() {
		// The pending replacement is only an effect of the crashes, so it must not hide them.
		ordered = slices.Concat([]check{eachPod(podproblem.ConfigError), eachPod(podproblem.CrashLooping)}, checks)
	}
	for _, check := range ordered {
		for _, g := range unavailable {
			if p := check(d, g); p != nil {
				return p, g
			}
		}
	}
	if len(unavailable) > 0 {
		return &podproblem.Problem{
			Reason: workloadv1alpha1.ReasonGroupsCreating, Transient: true,
			Message: fmt.Sprintf("ServingGroup %q is not complete yet", unavailable[0].Name),
		}, unavailable[0]
	}
	return nil, nil
}

// replacesFailingReplica reports whether a replacement replica is waiting to take over from a replica that fails to
// start.
func (d *diagnoser) replacesFailingReplica() bool {
	return slices.ContainsFunc(d.Base.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return isForFailedStarts(&d.Base, s) })
}

// noPair reports a group whose replicas are all Ready, but that is not serving because its prefill and decode replicas
// come from incompatible revisions.
func (d *diagnoser) noPair(g *Group) *podproblem.Problem {
	roles := prefilldecode.Of(d.ModelServing)
	if roles.Protocol == "" || g.Serving || !g.Mixed || facts.Count(g.Replicas, func(r *state.Replica) bool { return r.IsWhole(g.ToDelete) }) < g.DesiredReplicas {
		return nil
	}
	return &podproblem.Problem{Reason: workloadv1alpha1.ReasonNoPair, Message: fmt.Sprintf(
		"ServingGroup %q has no matching pair: its %s and %s replicas have weights from different revisions", g.Name, roles.PrefillRole, roles.DecodeRole)}
}

// withheld reports a group whose missing Pods are not created because another model is being swapped in.
func (d *diagnoser) withheld(g *Group) *podproblem.Problem {
	isOfGroup := func(unit string) bool { return unit == g.Name || strings.HasPrefix(unit, g.Name+"/") }
	if d.Base.Turn == nil || !slices.ContainsFunc(d.Base.Turn.Withheld, isOfGroup) {
		return nil
	}
	return &podproblem.Problem{
		Reason: workloadv1alpha1.ReasonWithheld, Transient: true,
		Message: fmt.Sprintf("the missing Pods of ServingGroup %q will be created once the model that is being swapped in is scheduled", g.Name),
	}
}

// eachPod returns a check that applies checkPod to a group's Pods, and reports the first problem. It skips Pods that
// are Ready or being deleted.
func eachPod(checkPod func(*state.Pod) *podproblem.Problem) check {
	return func(_ *diagnoser, g *Group) *podproblem.Problem {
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

// stuckAfter is how long after the end of its grace period a terminating object is reported as stuck.
const stuckAfter = 30 * time.Second

// stuckTerminating reports an object that is stuck in Terminating, which blocks its replacement because that needs the
// same name.
func (d *diagnoser) stuckTerminating(g *Group) *podproblem.Problem {
	for _, pg := range g.AllGangs {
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

// stuckProblem returns the problem for an object that is stuck in Terminating. The message names the object's
// finalizers as the cause. If there are none, it uses the why argument instead.
func stuckProblem(kind string, o metav1.Object, why string) *podproblem.Problem {
	if f := o.GetFinalizers(); len(f) > 0 {
		why = "it still has the finalizers " + strings.Join(f, ", ")
	}
	return &podproblem.Problem{Reason: workloadv1alpha1.ReasonPodTerminating, Message: fmt.Sprintf(
		"%s %q is stuck in Terminating: %s; its replacement needs the same name", kind, o.GetName(), why)}
}

func recovering(_ *diagnoser, g *Group) *podproblem.Problem {
	message := cmp.Or(g.PendingRecovery, g.ActiveRecovery)
	if message == "" {
		return nil
	}
	return &podproblem.Problem{
		Reason:  workloadv1alpha1.ReasonRecovering,
		Message: fmt.Sprintf("ServingGroup %q: %s", g.Name, message),
	}
}

func terminating(d *diagnoser, g *Group) *podproblem.Problem {
	for _, replica := range g.Replicas {
		for _, p := range replica.Pods {
			if p.IsTerminating() {
				return &podproblem.Problem{
					Reason: workloadv1alpha1.ReasonPodTerminating, Transient: true,
					Message: fmt.Sprintf("Pod %q %s; its replacement needs the same name", p.Name, d.describeTermination(g)),
				}
			}
		}
	}
	return nil
}

func creating(_ *diagnoser, g *Group) *podproblem.Problem {
	if g.Creates == 0 {
		return nil
	}
	return &podproblem.Problem{
		Reason: workloadv1alpha1.ReasonGroupsCreating, Transient: true,
		Message: fmt.Sprintf("ServingGroup %q is being created", g.Name),
	}
}

// describeTermination returns the end of a status message about a Pod that Gangway is deleting from a group. The text
// says either that the Pod is waiting for open requests, or that it is terminating.
func (d *diagnoser) describeTermination(g *Group) string {
	if facts.IsAwaited(d.Base.OpenRequests, g.Name) {
		return "is waiting for its ServingGroup's open requests to finish"
	}
	return "is terminating"
}
