// Package swapstartup analyzes the startup of a model that uses model swapping (yieldSeconds), is not scaled to zero,
// and has no serving replica. Such a model is loading, lacks capacity, or has failed to start. The control plane lets
// the model keep its GPUs only while it is loading.
//
// A startup has failed after two failures, where the second attempt must have begun after the first failure. Three
// replicas that crash together therefore count as one failure, and the crash of an engine that has served is not a
// startup failure at all.
//
// engines.go applies to any model, and finds the startup failures that a node may have caused.
package swapstartup

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

const (
	// retryTime is how long an error such as a failed image pull must last to count as a second failure. Kubernetes
	// does not report how often a pull failed or a Pod was rejected, and the kubelet retries after 10 s.
	retryTime = 20 * time.Second
	// schedulerLag is how long a Pod can still be marked unschedulable after capacity was freed. It is kube-scheduler's
	// longest back-off.
	schedulerLag = 10 * time.Second
)

// Observed describes the Pods and the scheduling state of a starting ModelServing or VLLMService.
type Observed struct {
	TemplateHash string
	// Pods lists the model's Pods, except those that are terminating or that a rollout is about to replace.
	Pods []*state.Pod
	// MixesTemplates is true if Pods can include Pods that predate an edit of the template. Only their age
	// distinguishes them from the new Pods.
	MixesTemplates bool
	// HasAllPods is true if Pods contains every wanted Pod, or if a quota rejects the missing Pods.
	HasAllPods bool
	// WasDown is true if no replica was serving in the previous status either.
	WasDown bool
	// IsPlaced is true if at least one replica has all of its required Pods on nodes.
	IsPlaced bool
	// LacksCapacity is true if the scheduler, a queue or a quota rejects every replica.
	LacksCapacity bool
	// FreesCapacity is true if some of the model's Pods are terminating and still occupy their nodes.
	FreesCapacity bool
	// Rejection is the API server's error message if no replica's Pods can be created, for a cause other than a quota.
	Rejection string
	Deadline  time.Duration
}

// Analysis is the result of Analyze. The zero value describes a model that is serving or scaled to zero.
type Analysis struct {
	Record *workloadv1alpha1.StartStatus
	// obstacle describes an error that keeps Pods or containers from starting. It counts as a failure only while it
	// lasts: once a missing Secret is created, the model loads and keeps its GPUs.
	obstacle      string
	lacksCapacity bool
}

// Analyze decides whether a starting model is loading, lacks capacity or has failed to start. last is the startup
// record from the previous plan, and can be nil.
func Analyze(last *workloadv1alpha1.StartStatus, o Observed, clock *facts.Clock) Analysis {
	now := metav1.NewTime(clock.Now.Truncate(time.Second))
	if o.MixesTemplates && (last == nil || last.TemplateHash != o.TemplateHash) {
		o.Pods = nil // This plan is the first to see the template, so all existing Pods predate it.
	}
	record := continueRecord(last, o, now)
	isRefused := o.LacksCapacity && !o.IsPlaced
	mayBeOutdated := isRefused && hasJustFreedCapacity(record, clock)
	lacksCapacity := isRefused && !o.FreesCapacity && !mayBeOutdated
	// A recorded failure ends when the model has lost its capacity. Otherwise the model would never ask to be swapped
	// in again.
	if record.Failure != "" && !lacksCapacity {
		return Analysis{Record: record}
	}

	starting := countedPods(record, o, clock)
	if o.MixesTemplates {
		o.Pods = starting // The download of an outdated Pod must not extend the deadline.
	}
	crash, obstacle := countAttempts(record, starting), countObstacle(record, findObstacle(o.Rejection, starting), clock)
	if isRefused || obstacle != "" {
		record.LoadingSince = nil
	} else if o.IsPlaced {
		record.LoadingSince = cmp.Or(record.LoadingSince, &now)
	}
	record.Failure = cmp.Or(crash, missedDeadline(record, o, clock))
	return Analysis{Record: record, obstacle: obstacle, lacksCapacity: lacksCapacity}
}

// continueRecord returns an updated copy of the previous startup record. It starts a new record if there is none, or if
// the Pod template has changed.
func continueRecord(last *workloadv1alpha1.StartStatus, o Observed, now metav1.Time) *workloadv1alpha1.StartStatus {
	record := last.DeepCopy()
	if record == nil || record.TemplateHash != o.TemplateHash {
		record = &workloadv1alpha1.StartStatus{Time: now, TemplateHash: o.TemplateHash}
	}
	if last == nil && o.WasDown {
		// The startup began before the model had yieldSeconds, or before an upgrade of Gangway.
		for _, p := range o.Pods {
			if !p.HasBeenReady() && p.CreationTimestamp.Before(&record.Time) {
				record.Time = p.CreationTimestamp
			}
		}
	}
	if record.FreesRoom && !o.FreesCapacity {
		record.RoomFreedTime = &now
	}
	record.FreesRoom = o.FreesCapacity
	return record
}

func hasJustFreedCapacity(record *workloadv1alpha1.StartStatus, clock *facts.Clock) bool {
	return record.RoomFreedTime != nil && clock.IsBefore(record.RoomFreedTime.Add(schedulerLag))
}

// countAttempts records the time of the first failed startup attempt. It returns the cause of a second failed attempt,
// or "" if there is none.
func countAttempts(record *workloadv1alpha1.StartStatus, pods []*state.Pod) string {
	for _, a := range failedAttempts(pods, record.Time.Time) {
		record.FirstFailureTime = cmp.Or(record.FirstFailureTime, &metav1.Time{Time: a.ended})
		first := record.FirstFailureTime.Time
		if a.isRepeated || !a.began.Before(first) && a.ended.After(first) {
			return a.cause
		}
	}
	return ""
}

// countObstacle handles an error that keeps a container from running at all, such as a failed image pull. It records
// the time of the first failure, and returns cause once retryTime has passed since then. Until then it returns "".
func countObstacle(record *workloadv1alpha1.StartStatus, cause string, clock *facts.Clock) string {
	if cause == "" {
		return ""
	}
	record.FirstFailureTime = cmp.Or(record.FirstFailureTime, &metav1.Time{Time: clock.Now.Truncate(time.Second)})
	if clock.IsBefore(record.FirstFailureTime.Add(retryTime)) {
		return ""
	}
	return cause
}

func missedDeadline(record *workloadv1alpha1.StartStatus, o Observed, clock *facts.Clock) string {
	if !o.IsPlaced || record.LoadingSince == nil {
		return ""
	}
	since := record.LoadingSince.Time
	for _, p := range o.Pods {
		since = initcontainer.AfterDownload(p.Pod, since, clock.Now)
	}
	if clock.IsBefore(since.Add(o.Deadline)) {
		return ""
	}
	return fmt.Sprintf("it did not become Ready within %.0f s", o.Deadline.Seconds())
}

// Describe returns the Asleep condition with a reason that says whether the model has failed to start or lacks
// capacity. If the model is simply loading, the condition is unchanged.
func (a Analysis) Describe(asleep metav1.Condition) metav1.Condition {
	switch {
	case a.Record == nil, asleep.Reason == workloadv1alpha1.ReasonNoDemandReports:
	case a.Record.Failure != "", a.obstacle != "":
		asleep.Reason, asleep.Message = swapstate.ReasonFailedToStart, cmp.Or(a.Record.Failure, a.obstacle)
	case a.lacksCapacity && asleep.Reason == workloadv1alpha1.ReasonAwake:
		asleep.Reason = swapstate.ReasonLacksCapacity // Keep the Gateway's message, which says what serves the requests in the meantime.
	case a.lacksCapacity:
		asleep.Reason, asleep.Message = swapstate.ReasonLacksCapacity, "the model is scaling up from zero, but there is no capacity for its first replica"
	}
	return asleep
}

// CannotStart reports whether a model's conditions say that it lacks capacity or has failed to start. Such a model has
// no working Pods, so it loses nothing by scaling to zero.
func CannotStart(conditions ...metav1.Condition) bool {
	return swapstate.StartupProblem(conditions).Reason != ""
}
