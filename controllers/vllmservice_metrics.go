package controllers

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

var (
	vllmReplicasDesired = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_vllmservice_replicas_desired",
		Help: "Number of Pods that the spec requires. The value is 0 while the model is scaled to zero.",
	}, []string{"namespace", "name"})

	vllmReplicasReady = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_vllmservice_replicas_ready",
		Help: "Number of Ready Pods across all revisions.",
	}, []string{"namespace", "name"})

	vllmRevisionFails = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_vllmservice_new_revision_fails",
		Help: "Equals 1 if the model's new Pods returned errors for requests that the old Pods served successfully, and 0 otherwise.",
	}, []string{"namespace", "name"})
)

func init() {
	crmetrics.Registry.MustRegister(vllmReplicasDesired, vllmReplicasReady, vllmRevisionFails)
}

// reportVLLMMetrics updates a VLLMService's metrics from its spec and status.
func reportVLLMMetrics(v *aiinfrav1alpha1.VLLMService, status *aiinfrav1alpha1.VLLMServiceStatus) {
	desired := ptr.Deref(v.Spec.Replicas, 1)
	if meta.IsStatusConditionTrue(status.Conditions, workloadv1alpha1.ConditionAsleep) {
		desired = 0 // Alerts must not mistake a model that is scaled to zero for an outage.
	}
	vllmReplicasDesired.WithLabelValues(v.Namespace, v.Name).Set(float64(desired))
	vllmReplicasReady.WithLabelValues(v.Namespace, v.Name).Set(float64(status.ReadyReplicas))

	fails := 0.0
	ready := meta.FindStatusCondition(status.Conditions, aiinfrav1alpha1.ConditionReady)
	if ready != nil && (ready.Reason == workloadv1alpha1.ReasonNewRevisionFails || ready.Reason == workloadv1alpha1.ReasonNewPodFails) {
		fails = 1
	}
	vllmRevisionFails.WithLabelValues(v.Namespace, v.Name).Set(fails)
}

func deleteVLLMMetrics(name types.NamespacedName) {
	vllmReplicasDesired.DeleteLabelValues(name.Namespace, name.Name)
	vllmRevisionFails.DeleteLabelValues(name.Namespace, name.Name)
	vllmReplicasReady.DeleteLabelValues(name.Namespace, name.Name)
}
