package controllers

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/kueueobjects"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// +kubebuilder:rbac:groups=kueue.x-k8s.io,resources=localqueues,verbs=get

// addKueue adds the state of Kueue's objects to a VLLMService's snapshot. It does nothing unless Options.Kueue is set.
func (r *VLLMServiceReconciler) addKueue(ctx context.Context, s *vllm.Snapshot) error {
	if !r.capabilities.usesKueue {
		return nil
	}
	isServed, err := r.capabilities.Served(ctx, kueueWorkloads)
	if err == nil {
		scheduler := kueue.Scheduler{Enabled: true, Served: isServed}
		s.Kueue, err = kueueobjects.ForDeployment(ctx, r.gather.Cache, r.gather.Live, scheduler, s.VLLMService, s.Deployment, s.Pods)
	}
	if err != nil {
		return fmt.Errorf("read Kueue's objects for VLLMService %q: %w", s.VLLMService.Name, err)
	}
	return nil
}

// usesQueue reports whether the status of a VLLMService depends on whether Kueue is installed.
func usesQueue(obj client.Object) bool {
	v, ok := obj.(*aiinfrav1alpha1.VLLMService)
	return ok && (kueue.QueueOf(v) != "" || meta.FindStatusCondition(v.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady) != nil)
}

// forWorkload maps the Workload of a single Pod to that Pod's VLLMService.
func forWorkload(pods client.Reader) handler.MapFunc {
	return func(ctx context.Context, workload client.Object) []reconcile.Request {
		owner, pod := metav1.GetControllerOfNoCopy(workload), &corev1.Pod{}
		if owner == nil || owner.Kind != kindPod {
			return nil
		}
		// The cache holds only the Pods of VLLMServices. If such a Pod is not cached yet, its own event will trigger
		// the reconcile.
		if err := pods.Get(ctx, client.ObjectKey{Namespace: workload.GetNamespace(), Name: owner.Name}, pod, client.UnsafeDisableDeepCopy); err != nil {
			return nil
		}
		return namedByLabel(names.LabelVLLMService)(ctx, pod)
	}
}
