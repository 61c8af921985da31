// Package swapstartup judges an awake model with yieldSeconds of which no replica serves: it loads, has no room, or has failed to
// start. The control plane lets a model keep its GPUs only while it loads.
//
// A model has failed twice if an attempt fails that began after the first failure. So three replicas that crash together have
// failed once, and the crash of an engine that has served is no failed start at all.
//
// engines.go finds the failed starts for which a node may be to blame, in any model.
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
	// retryTime is how long an obstacle must last to count as a second failure. Nobody reports how often an image was pulled
	// or a Pod refused, and the kubelet tries again after 10 s.
	retryTime = 20 * time.Second
	// noticeTime is how long a refusal can be out of date after room was freed. It is the longest back-off of kube-scheduler.
	noticeTime = 10 * time.Second
)

// Observed describes a model of either kind.
type Observed struct {
	TemplateHash string
	// Pods leaves out the Pods that terminate, or that a rollout is about to replace.
	Pods []*state.Pod
	// MixesTemplates is true if Pods can include Pods that predate an edit. Only their age distinguishes them from the new Pods.
	MixesTemplates bool
	// HasAllPods says that Pods has each wanted Pod, or that a quota refuses the missing ones.
	HasAllPods bool
	// WasDown says that no replica served in the last status either.
	WasDown bool
	// IsPlaced says that a replica has its required Pods on nodes.
	IsPlaced bool
	// LacksCapacity says that the scheduler, a queue or a quota refuses each replica.
	LacksCapacity bool
	// FreesCapacity says that Pods of the model terminate on their nodes.
	FreesCapacity bool
	// Rejection is the API server's message if no replica gets its Pods, for another cause than a quota.
	Rejection string
	Deadline  time.Duration
}

// Analysis is the result of Analyze. The zero value is for a model that serves or sleeps.
type Analysis struct {
	Record *workloadv1alpha1.StartStatus
	// obstacle is a failure only while it lasts. A model whose missing Secret has been created loads, and keeps its GPUs.
	obstacle  string
	hasNoRoom bool
}

// Analyze continues the record of the last plan, which may be nil.
func Analyze(last *workloadv1alpha1.StartStatus, o Observed, clock *facts.Clock) Analysis {
	now := metav1.NewTime(clock.Now.Truncate(time.Second))
	if o.MixesTemplates && (last == nil || last.TemplateHash != o.TemplateHash) {
		o.Pods = nil // This plan is the first to see the template, so all existing Pods predate it.
	}
	record := continueRecord(last, o, now)
	isRefused := o.LacksCapacity && !o.IsPlaced
	mayBeOutdated := isRefused && hasJustFreedRoom(record, clock)
	hasNoRoom := isRefused && !o.FreesCapacity && !mayBeOutdated
	// A failure ends when the model has lost its room, or the model would never ask for another turn.
	if record.Failure != "" && !hasNoRoom {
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
	return Analysis{Record: record, obstacle: obstacle, hasNoRoom: hasNoRoom}
}

// continueRecord returns a copy of the last record, or a new record if there is none for these Pods.
func continueRecord(last *workloadv1alpha1.StartStatus, o Observed, now metav1.Time) *workloadv1alpha1.StartStatus {
	record := last.DeepCopy()
	if record == nil || record.TemplateHash != o.TemplateHash {
		record = &workloadv1alpha1.StartStatus{Time: now, TemplateHash: o.TemplateHash}
	}
	if last == nil && o.WasDown {
		// The start began before the model had yieldSeconds, or before an upgrade of Gangway.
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

func hasJustFreedRoom(record *workloadv1alpha1.StartStatus, clock *facts.Clock) bool {
	return record.RoomFreedTime != nil && clock.IsBefore(record.RoomFreedTime.Add(noticeTime))
}

// countAttempts records the first failed attempt, and returns the cause of a second.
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

// countObstacle is countAttempts for what keeps a container from running at all.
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

// Describe returns the condition Asleep with the verdict as its reason, unless the model only loads.
func (v Analysis) Describe(asleep metav1.Condition) metav1.Condition {
	switch {
	case v.Record == nil, asleep.Reason == workloadv1alpha1.ReasonNoDemandReports:
	case v.Record.Failure != "", v.obstacle != "":
		asleep.Reason, asleep.Message = swapstate.ReasonFailedToStart, cmp.Or(v.Record.Failure, v.obstacle)
	case v.hasNoRoom && asleep.Reason == workloadv1alpha1.ReasonAwake:
		asleep.Reason = swapstate.ReasonLacksCapacity // The message is from the Gateway, and says who answers meanwhile.
	case v.hasNoRoom:
		asleep.Reason, asleep.Message = swapstate.ReasonLacksCapacity, "the model is scaling up from zero, but there is no capacity for its first replica"
	}
	return asleep
}

// CannotStart reports whether the conditions of a model say that it has no room or has failed to start. Such a model has no Pods
// that work, and so loses nothing by its sleep.
func CannotStart(conditions ...metav1.Condition) bool {
	return swapstate.StartupProblem(conditions).Reason != ""
}
