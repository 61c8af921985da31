package controllers

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// +kubebuilder:rbac:groups="",resources=resourcequotas,verbs=list;watch

// IsQuotaFull reports whether a ResourceQuota in the namespace has reached its limit on Jobs or Pods, so that deleting
// a finished download Job would free some quota. It returns false if the manager is not permitted to watch quotas.
func (d *downloads) IsQuotaFull(ctx context.Context, namespace string) bool {
	var quotas corev1.ResourceQuotaList
	if !d.quotas.HasSynced() || d.cache.List(ctx, &quotas, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) != nil {
		return false
	}
	for i := range quotas.Items {
		if weightsjob.IsFull(&quotas.Items[i]) {
			return true
		}
	}
	return false
}

// modelsInFullQuota returns a request for each model with a download Job in the quota's namespace, if the quota has
// reached its limit on Jobs or Pods.
func (d *downloads) modelsInFullQuota(ctx context.Context, quota client.Object) (models []reconcile.Request) {
	var jobs batchv1.JobList
	isFull := weightsjob.IsFull(quota.(*corev1.ResourceQuota))
	if !isFull || d.List(ctx, &jobs, client.InNamespace(quota.GetNamespace()), client.HasLabels{weightsjob.Label}) != nil {
		return nil
	}
	for i := range jobs.Items {
		models = append(models, namedByLabel(weightsjob.Label)(ctx, &jobs.Items[i])...)
	}
	return models
}
