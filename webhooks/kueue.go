package webhooks

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	ctrl "sigs.k8s.io/controller-runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/kueueobjects"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// +kubebuilder:rbac:groups=kueue.x-k8s.io,resources=localqueues;workloadpriorityclasses,verbs=get

// submitsToKueue reports whether Gangway submits a model's Pods to Kueue.
func (c *clusterReader) submitsToKueue(model metav1.Object, schedulerName string) bool {
	return c.usesKueue && kueue.QueueOf(model) != "" && schedulerName != names.SchedulerVolcano
}

// assumeKueue returns a Kueue state that only says whether Kueue is enabled, without reading from the cluster. That is
// enough for an update that changes neither the spec nor the queue.
func (c *clusterReader) assumeKueue() *kueue.ForAdmission {
	return &kueue.ForAdmission{Enabled: c.usesKueue}
}

// observeKueue reads the Kueue objects that a model's labels name. It works in the background, while the caller does
// its dry runs.
func (c *clusterReader) observeKueue(ctx context.Context, model metav1.Object, schedulerName string) <-chan *kueue.ForAdmission {
	result := make(chan *kueue.ForAdmission, 1)
	if !c.submitsToKueue(model, schedulerName) {
		result <- c.assumeKueue()
		return result
	}
	go func() {
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		result <- c.readKueue(ctx, model)
	}()
	return result
}

func (c *clusterReader) readKueue(ctx context.Context, model metav1.Object) *kueue.ForAdmission {
	found := c.assumeKueue()
	if c.presence(ctx, kueue.WorkloadCRD) == validating.Absent {
		found.IsMissing = true
		return found
	}
	lacks := func(exists bool, err error) bool {
		switch {
		case meta.IsNoMatchError(err):
			found.IsMissing = true // The installed Kueue is too old to serve this API version.
		case err != nil:
			ctrl.LoggerFrom(ctx).Error(err, "Kueue queue or priority class not validated")
		}
		return err == nil && !exists
	}
	// Skip an invalid name, which is reported as a separate error.
	if queue := kueue.QueueOf(model); len(validation.IsDNS1123Subdomain(queue)) == 0 {
		found.LacksQueue = lacks(kueueobjects.HasQueue(ctx, c.live, model.GetNamespace(), queue))
	}
	if class := model.GetLabels()[kueue.LabelPriorityClass]; len(validation.IsDNS1123Subdomain(class)) == 0 {
		found.LacksPriorityClass = lacks(kueueobjects.HasPriorityClass(ctx, c.live, class))
	}
	if ms, isModelServing := model.(*workloadv1alpha1.ModelServing); isModelServing && ms.Status.Replicas > 0 && !found.IsMissing {
		var err error
		if found.Admitted, err = kueueobjects.AdmittedWorkloads(ctx, c.live, ms); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Kueue Workloads not checked")
		}
	}
	return found
}

// inQueue adds the model's Kueue queue to the Pods that are created in dry runs, because a cluster with Kueue often has
// a policy that requires a queue.
func (c *clusterReader) inQueue(templates []podTemplate, model metav1.Object, schedulerName string) []podTemplate {
	if !c.submitsToKueue(model, schedulerName) {
		return templates
	}
	for i := range templates {
		build := templates[i].pod
		templates[i].pod = func() *corev1.Pod {
			pod := build().DeepCopy() // The Pod may share its metadata with the template.
			kueue.Submit(&pod.ObjectMeta, &pod.Spec, kueue.QueueOf(model), model.GetLabels()[kueue.LabelPriorityClass])
			return pod
		}
	}
	return templates
}
