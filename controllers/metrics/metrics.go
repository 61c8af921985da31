// Package metrics defines the Prometheus metrics of Gangway's controllers. The number of series is bounded by the
// number of ModelServings and by constants. A ModelServing's series are deleted with it.
package metrics

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

const prefix = "gangway_"

var (
	byModelServing = []string{"namespace", "name"}

	groupsDesired = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_groups_desired",
		Help: "Number of ServingGroups that the spec requires.",
	}, byModelServing)

	groupsAvailable = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_groups_available",
		Help: "Number of ServingGroups whose Pods all exist and are Ready.",
	}, byModelServing)

	groupsServing = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_groups_serving",
		Help: "Number of ServingGroups that can serve requests.",
	}, byModelServing)

	groupsUpdated = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_groups_updated",
		Help: "Number of ServingGroups that run the update revision.",
	}, byModelServing)

	rolloutInProgress = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_rollout_in_progress",
		Help: "Equals 1 while a rollout is in progress or paused, and 0 otherwise.",
	}, byModelServing)

	revisionFails = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_new_revision_fails",
		Help: "Equals 1 while the rollout is held because its new Pods return errors, and 0 otherwise.",
	}, byModelServing)

	gangPendingSince = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_gang_pending_since_timestamp_seconds",
		Help: "Unix time at which a gang became unschedulable. The series is absent if no gang is pending.",
	}, byModelServing)

	drainingRequests = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "modelserving_draining_requests",
		Help: "Number of open requests that are delaying deletions and in-place updates.",
	}, byModelServing)

	drainTimeouts = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "modelserving_drain_timeouts_total",
		Help: "Number of Pods that still had open requests when `maxDrainSeconds` expired.",
	}, []string{"namespace", "name"})
	recoveries = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "recoveries_total",
		Help: "Number of ServingGroups and role replicas recreated after a failure, by recovery policy.",
	}, []string{"policy"})

	writes = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "writes_total",
		Help: "Number of objects created, updated, or deleted. The counter does not increase while the cluster is unchanged.",
	}, []string{"verb", "kind", "reason"})

	writeFailures = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "write_failures_total",
		Help: "Number of failed API server writes. The `fault=Overwritten` label means that an admission webhook or policy reverted the write.",
	}, []string{"verb", "kind", "fault"})

	planDuration = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    prefix + "plan_duration_seconds",
		Help:    "Time spent computing changes during one reconciliation, excluding reads and writes.",
		Buckets: prometheus.ExponentialBuckets(0.00005, 4, 8),
	}, []string{"controller"})

	passDuration = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    prefix + "pass_duration_seconds",
		Help:    "Duration of one reconciliation, including reads and writes.",
		Buckets: prometheus.ExponentialBuckets(0.0005, 4, 9),
	}, []string{"controller"})
)

func init() {
	crmetrics.Registry.MustRegister(groupsDesired, groupsAvailable, groupsServing, groupsUpdated, rolloutInProgress,
		revisionFails, gangPendingSince, drainingRequests, drainTimeouts, recoveries, writes, writeFailures, planDuration, passDuration)
	// Start the counters at 0, because increase() misses the first recovery if the series starts with it.
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{workloadv1alpha1.RecoverRole, workloadv1alpha1.RecoverServingGroup} {
		recoveries.WithLabelValues(string(policy))
	}
}

// RecordWrite counts a write that succeeded.
func RecordWrite(a action.Action, kind string) {
	writes.WithLabelValues(string(a.Verb), kind, a.Reason).Inc()
}

// RecordWriteFailure counts a write that failed.
func RecordWriteFailure(f action.Fault, kind string) {
	writeFailures.WithLabelValues(string(f.Action.Verb), kind, string(f.Kind)).Inc()
}

// RecordDrainTimeout counts a Pod that still had open requests at the end of its drain.
func RecordDrainTimeout(ms *workloadv1alpha1.ModelServing) {
	drainTimeouts.WithLabelValues(ms.Namespace, ms.Name).Inc()
}

// ObservePlan records how long a controller took to compute a plan.
func ObservePlan(controller string, took time.Duration) {
	planDuration.WithLabelValues(controller).Observe(took.Seconds())
}

// ObservePass records how long one reconcile took.
func ObservePass(controller string, took time.Duration) {
	passDuration.WithLabelValues(controller).Observe(took.Seconds())
}

// ReportStatus updates a ModelServing's metrics from its spec and status.
func ReportStatus(ms *workloadv1alpha1.ModelServing, status *workloadv1alpha1.ModelServingStatus) {
	values := []string{ms.Namespace, ms.Name}
	desired := int32(1)
	if ms.Spec.Replicas != nil {
		desired = *ms.Spec.Replicas
	}
	if meta.IsStatusConditionTrue(status.Conditions, workloadv1alpha1.ConditionAsleep) {
		desired = 0 // Alerts must not mistake a model that is scaled to zero for an outage.
	}
	groupsDesired.WithLabelValues(values...).Set(float64(desired))
	groupsAvailable.WithLabelValues(values...).Set(float64(status.AvailableReplicas))
	groupsServing.WithLabelValues(values...).Set(float64(status.ServingReplicas))
	groupsUpdated.WithLabelValues(values...).Set(float64(status.UpdatedReplicas))

	open := 0.0
	for _, o := range status.OpenRequests {
		open += float64(o.Count)
	}
	drainingRequests.WithLabelValues(values...).Set(open)
	drainTimeouts.WithLabelValues(values...) // Start the counter at 0, so that increase() counts the first timeout.

	rolling := 0.0
	// Alerts must not mistake a long weights download for a stalled rollout. A rollout whose download has failed still
	// counts as in progress.
	update := meta.FindStatusCondition(status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	if update != nil && update.Status == metav1.ConditionTrue && update.Reason != workloadv1alpha1.ReasonWeightsPending {
		rolling = 1
	}
	rolloutInProgress.WithLabelValues(values...).Set(rolling)

	fails := 0.0
	if meta.IsStatusConditionTrue(status.Conditions, workloadv1alpha1.ConditionRolloutStalled) {
		fails = 1
	}
	revisionFails.WithLabelValues(values...).Set(fails)

	gang := meta.FindStatusCondition(status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady)
	if gang != nil && (isPending(gang.Reason) || waitsForQueue(status)) {
		gangPendingSince.WithLabelValues(values...).Set(float64(gang.LastTransitionTime.Unix()))
	} else {
		gangPendingSince.DeleteLabelValues(values...)
	}
}

// RecordRecoveries compares a ModelServing's recovery records from before and after a status update, and counts the new
// recoveries of failed ServingGroups and role replicas.
func RecordRecoveries(ms *workloadv1alpha1.ModelServing, before, after []workloadv1alpha1.RecoveryStatus) {
	type unit struct{ group, roleID string }
	known := make(map[unit]workloadv1alpha1.RecoveryStatus, len(before))
	for _, r := range before {
		known[unit{r.Group, r.RoleID}] = r
	}
	for _, r := range after {
		old := known[unit{r.Group, r.RoleID}]
		if r.LastRecoveryTime.After(old.LastRecoveryTime.Time) {
			recoveries.WithLabelValues(string(ms.Spec.RecoveryPolicy)).Inc()
		}
	}
}

// DeleteModelServing deletes a ModelServing's metric series.
func DeleteModelServing(name types.NamespacedName) {
	for _, gauge := range []*prometheus.GaugeVec{
		groupsDesired, groupsAvailable, groupsServing, groupsUpdated, rolloutInProgress, revisionFails, gangPendingSince, drainingRequests,
	} {
		gauge.DeleteLabelValues(name.Namespace, name.Name)
	}
	drainTimeouts.DeleteLabelValues(name.Namespace, name.Name)
}

func isPending(gangReason string) bool {
	return gangReason == workloadv1alpha1.ReasonGangPending || gangReason == workloadv1alpha1.ReasonWaitingForQuota
}

// waitsForQueue reports whether the model's Pods or its rollout are waiting for a missing, closed or unavailable queue.
// It checks the Ready condition, because a model that does not need new Pods stays Ready even if its queue is closed.
func waitsForQueue(status *workloadv1alpha1.ModelServingStatus) bool {
	ready := meta.FindStatusCondition(status.Conditions, workloadv1alpha1.ConditionReady)
	reasons := []string{workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen, workloadv1alpha1.ReasonKueueUnavailable}
	return ready != nil && slices.Contains(reasons, ready.Reason)
}
