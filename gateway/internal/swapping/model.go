package swapping

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/route"
)

// Model is the input to Decide for one swappable model, which is a model with yieldSeconds.
type Model struct {
	modelinfo.ID
	// Pool is the same for all models that can be swapped with each other.
	Pool string
	// YieldAfter and BufferTimeout are the model's yieldSeconds and holdSeconds.
	YieldAfter, BufferTimeout time.Duration
	// Swap and IsAtZero are the last Decision, as stored in the model's HTTPRoute.
	Swap     swapstate.State
	IsAtZero bool
	Demand
	// IsUnschedulable is true if the scheduler or a quota has rejected all of the model's replicas.
	IsUnschedulable bool
	// IsFreeingCapacity is true while a rollout or a recovery stops the model's last Pods, and the model's new Pods
	// need the capacity that those Pods occupy.
	IsFreeingCapacity bool
	// FailsToStart is true if the manager reports that the model has failed to start (swapstate.ReasonFailedToStart).
	FailsToStart bool

	// Observe sets the remaining fields. Decide reads them only if it has a Cluster.
	Workload
	Names Names
	// LacksCapacity is true if the manager reports that there is no capacity for the model's Pods
	// (swapstate.ReasonLacksCapacity).
	LacksCapacity bool
	// StartupFailure is the manager's message for swapstate.ReasonFailedToStart.
	StartupFailure string
	// FailingNodes are the nodes on which a ModelServing has failed to start.
	FailingNodes []workloadv1alpha1.MoveStatus
	// FreedCapacityAt is when IsFreeingCapacity ended, if the model has not served since.
	FreedCapacityAt time.Time
}

// Demand combines what the proxy Pods and the autoscalers report about a model.
type Demand struct {
	// Use is the model's combined request state. It is Wanted, Diverted or Busy if any proxy Pod reports that state,
	// and Spare or Released only if all of them do.
	Use demand.Use
	// Since is when requests began to wait or, for an idle model, when the last request ended.
	Since time.Time
	// LacksReports is true if a proxy Pod has not reported, or is from a release that does not report a Use.
	LacksReports bool
	// IsPastIdleSeconds is true if the model has had no request and no active schedule for idleSeconds.
	IsPastIdleSeconds bool
	// HasActiveSchedule is true while an autoscaler's schedule is active, which counts as a request.
	HasActiveSchedule bool
	// IsKeptBySchedule is true while a schedule is active, and for yieldSeconds afterwards.
	IsKeptBySchedule bool
}

func (m *Model) hasRequests() bool { return m.Use.NeedsServer() || m.Use == demand.Busy }

func (m *Model) isInDemand() bool { return m.hasRequests() || m.HasActiveSchedule }

// isIdle reports whether a model serves, and has had no request and no active schedule for yieldSeconds.
func (m *Model) isIdle() bool {
	return m.Serves && (m.Use == demand.Spare || m.Use == demand.Released) && !m.IsKeptBySchedule
}

// idleSince returns when the model became idle, which is yieldSeconds after its last request. It is only meaningful if
// isIdle is true.
func (m *Model) idleSince() time.Time { return m.Since.Add(m.YieldAfter) }

// hasFailed reports whether a model has failed to start. The proxy Pods can see a late startup before the manager does.
func (m *Model) hasFailed() bool { return m.StartupFailure != "" && m.Use != demand.Busy }

// NeedsCluster reports whether the decision for a model depends on the nodes and their Pods.
func (m *Model) NeedsCluster() bool {
	switch m.Swap.Phase {
	case swapstate.Asked, swapstate.Waiting, swapstate.Next, swapstate.Activated:
		return true
	default:
		mayLeaveNode := m.FailsToStart && m.Kind == modelinfo.ModelServing
		mayNeedSwap := m.isInDemand() && (m.IsAtZero || mayLeaveNode)
		expectsRetry := m.Swap.Phase == swapstate.Unneeded && !m.Swap.WaitsSince.IsZero()
		return mayNeedSwap || expectsRetry || !m.IsAtZero && (m.IsUnschedulable || m.IsFreeingCapacity) || m.Swap.Withholds || m.Swap.ReleasesStandby()
	}
}

// Observe sets the fields that come from a ModelServing or VLLMService. The object must be complete, not the stripped copy in
// the cache. pods are the model's unfinished Pods.
func (m *Model) Observe(object metav1.Object, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) {
	in, _ := route.For(object)
	if in.Ref == nil {
		return // The model has lost its gatewayRef, so the next translation removes it from swapping.
	}
	switch o := object.(type) {
	case *workloadv1alpha1.ModelServing:
		m.Workload = OfModelServing(o, pods, classes)
	case *aiinfrav1alpha1.VLLMService:
		m.Workload = OfVLLMService(o, pods, classes)
	}
	view := modelinfo.Of(object)
	trouble, status := swapstate.StartupProblem(view.Conditions), view.SwapStatus
	m.Names = Names{Offer: in.Claim().Offer, Fallback: view.GatewayRef.Fallback}
	m.LacksCapacity, m.IsFreeingCapacity = trouble.Reason == swapstate.ReasonLacksCapacity, swapstate.FreesCapacity(status)
	if status != nil && status.Start != nil && status.Start.RoomFreedTime != nil {
		m.FreedCapacityAt = status.Start.RoomFreedTime.Time
	}
	// Ignore a failure that was reported for an earlier generation. It concerns the earlier Pods, and must not count
	// against an edit that the manager has not seen yet.
	if trouble.Reason == swapstate.ReasonFailedToStart && trouble.ObservedGeneration == object.GetGeneration() {
		m.StartupFailure = trouble.Message
	}
	if ms, isModelServing := object.(*workloadv1alpha1.ModelServing); isModelServing {
		m.FailingNodes = failingNodesOf(ms, m.StartupFailure)
	}
}
