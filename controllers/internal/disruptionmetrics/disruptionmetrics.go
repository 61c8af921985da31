// Package disruptionmetrics holds the metrics of ModelServing replicas that have to leave their nodes, either because a node is
// being terminated or because the engine fails to start there. The series of a ModelServing are deleted with it.
package disruptionmetrics

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

var (
	standbyReplicas = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_modelserving_standby_replicas",
		Help: "Number of servers on standby. They keep their GPUs, but their replacements receive the new requests.",
	}, []string{"namespace", "name"})

	startsFailing = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_modelserving_starts_failing",
		Help: "Equals 1 while a replica keeps failing to start on a node. The series exists only for the current reason of the `StartsFailing` condition.",
	}, []string{"namespace", "name", "reason"})

	moves = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_modelserving_moves_total",
		Help: "Number of times that a role replica was moved off a node on which it failed to start.",
	}, []string{"namespace", "name"})
)

func init() { crmetrics.Registry.MustRegister(standbyReplicas, startsFailing, moves) }

// reasons lists the possible reasons of the StartsFailing condition.
var reasons = []string{
	workloadv1alpha1.ReasonMoving, workloadv1alpha1.ReasonNoOtherNode, workloadv1alpha1.ReasonNoCapacity, workloadv1alpha1.ReasonMovingHasNotHelped,
}

// Report updates a ModelServing's disruption metrics from its status and its Pods.
func Report(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) {
	standby := 0.0
	for _, pod := range pods {
		if pod.Annotations[podreport.AnnotationStandby] != "" && pod.DeletionTimestamp == nil {
			standby++
		}
	}
	standbyReplicas.WithLabelValues(ms.Namespace, ms.Name).Set(standby)

	failing := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionStartsFailing)
	for _, reason := range reasons {
		if failing != nil && failing.Reason == reason {
			startsFailing.WithLabelValues(ms.Namespace, ms.Name, reason).Set(1)
		} else {
			startsFailing.DeleteLabelValues(ms.Namespace, ms.Name, reason)
		}
	}
	moves.WithLabelValues(ms.Namespace, ms.Name) // The counter starts at 0, so that increase() includes the first move.
}

// RecordMoves counts the moves of replicas to other nodes that a status update has added. ms has the status from before
// the update.
func RecordMoves(ms *workloadv1alpha1.ModelServing, after *workloadv1alpha1.ModelServingStatus) {
	known := movesOf(&ms.Status)
	for _, move := range movesOf(after) {
		isSame := func(other workloadv1alpha1.MoveStatus) bool {
			return other.Node == move.Node && other.Time.Equal(&move.Time)
		}
		if !slices.ContainsFunc(known, isSame) {
			known = append(known, move)
			moves.WithLabelValues(ms.Namespace, ms.Name).Inc()
		}
	}
}

// movesOf returns all moves in a status. It includes the avoided nodes, because a move to a replacement replica is recorded only when it
// is already complete.
func movesOf(status *workloadv1alpha1.ModelServingStatus) []workloadv1alpha1.MoveStatus {
	all := slices.Clone(status.AvoidedNodes)
	for i := range status.FailedStarts {
		all = append(all, status.FailedStarts[i].Moves...)
	}
	return all
}

// Delete deletes a ModelServing's disruption metric series.
func Delete(name types.NamespacedName) {
	standbyReplicas.DeleteLabelValues(name.Namespace, name.Name)
	moves.DeleteLabelValues(name.Namespace, name.Name)
	for _, reason := range reasons {
		startsFailing.DeleteLabelValues(name.Namespace, name.Name, reason)
	}
}
