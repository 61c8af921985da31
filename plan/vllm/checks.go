package vllm

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/names"
)

// result is the status, reason and message of a condition.
type result struct {
	status  metav1.ConditionStatus
	reason  string
	message string
	// exists is true if the VLLMService has the checked object, or will have it after the writes.
	exists bool
	// permanent is true if a user must change something before the condition can become True.
	permanent bool
}

func passed(reason, message string) result {
	return result{status: metav1.ConditionTrue, reason: reason, message: message, exists: true}
}

func pending(reason, message string) result {
	return result{status: metav1.ConditionFalse, reason: reason, message: message, exists: true}
}

func failed(reason, message string) result {
	return result{status: metav1.ConditionFalse, reason: reason, message: message, exists: true, permanent: true}
}

// nameConflict returns the result for an object that has a name that the VLLMService needs, but is not controlled by
// the VLLMService.
func nameConflict(s Snapshot, kind string, obj metav1.Object) result {
	return result{
		status: metav1.ConditionFalse, reason: v1alpha1.ReasonNameConflict,
		message: s.Route.Owner.ConflictMessage(kind, obj), permanent: true,
	}
}

// checkFaults returns the result for the first failed write of an object of the given kind, and false if there is none
// to report. exists says whether the object already exists.
func checkFaults(faults []action.Fault, kind string, exists bool) (result, bool) {
	for _, f := range faults {
		if kindOf(f.Action.Object) != kind {
			continue
		}
		r := result{status: metav1.ConditionFalse, reason: v1alpha1.ReasonCreateFailed, message: f.Message, exists: exists}
		switch f.Kind {
		case action.NameConflict:
			r.reason, r.permanent, r.exists = v1alpha1.ReasonNameConflict, true, false
		case foreignmutations.KindHarmfulChange:
			r.reason = workloadv1alpha1.ReasonOverwritten
		case action.Refused:
			r.permanent = true
		case action.Transient:
			if exists { // The write was an update, which will be retried.
				continue
			}
		case action.Overwritten:
			continue
		}
		return r, true
	}
	return result{}, false
}

// isOverwritten reports whether an update to an object of the given kind was overwritten. Repeating the update would
// not change the object.
func isOverwritten(faults []action.Fault, kind string) bool {
	return slices.ContainsFunc(faults, func(f action.Fault) bool {
		return f.Kind == action.Overwritten && kindOf(f.Action.Object) == kind
	})
}

// kindOf returns an object's kind based on its Go type, because the kind field of observed objects is empty.
func kindOf(obj action.Object) string {
	switch o := obj.(type) {
	case *appsv1.Deployment:
		return "Deployment"
	case *corev1.Service:
		return "Service"
	case *unstructured.Unstructured:
		return o.GetKind()
	}
	return ""
}

func checkDeployment(s Snapshot, faults []action.Fault) result {
	d, name := s.Deployment, names.Deployment(s.VLLMService.Name)
	if d != nil && !s.Route.Owner.Owns(d) {
		return nameConflict(s, "Deployment", d)
	}
	if r, found := checkFaults(faults, "Deployment", d != nil); found {
		r.message += explainDenial(s, r.message)
		return r
	}
	switch {
	case s.awaitsWeights():
		r := pending(workloadv1alpha1.ReasonWeightsPending, fmt.Sprintf("Deployment %q is waiting for the weights", name))
		r.exists = d != nil
		return r
	case d == nil:
		return pending(v1alpha1.ReasonDeploymentProgressing, fmt.Sprintf("Deployment %q is being created", name))
	case d.DeletionTimestamp != nil:
		return pending(v1alpha1.ReasonTerminating, fmt.Sprintf("the previous Deployment %q is still being deleted", name))
	}
	r := pending(v1alpha1.ReasonDeploymentProgressing, fmt.Sprintf("Deployment %q is being updated", name))
	if !needsUpdate(s, faults) && !isStatusStale(d) {
		r = excuseQueueTime(s, checkRollout(d, s.replicas()))
	}
	if s.withheld > 0 && r.reason == v1alpha1.ReasonDeploymentProgressing {
		return pending(workloadv1alpha1.ReasonWithheld, "Pods for additional replicas will be created once the model that is being swapped in is scheduled")
	}
	return r
}

// needsUpdate reports whether the plan changes the Deployment in a way that outdates the Deployment's status.
func needsUpdate(s Snapshot, faults []action.Fault) bool {
	updated, changed := deploymentUpdate(s)
	return changed && !isOverwritten(faults, "Deployment") && !isMigratedAt(updated, updated.Generation+1)
}

func isRolledOut(d *appsv1.Deployment, desired int32) bool {
	return d.Status.UpdatedReplicas == desired && d.Status.Replicas == desired && d.Status.AvailableReplicas == desired
}

func checkRollout(d *appsv1.Deployment, desired int32) result {
	st := d.Status
	if isRolledOut(d, desired) {
		return passed(v1alpha1.ReasonRolledOut, fmt.Sprintf("Deployment %q: %d of %d replicas are updated and available", d.Name, desired, desired))
	}
	for i := range st.Conditions {
		c := st.Conditions[i]
		switch {
		case c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue:
			return pending(v1alpha1.ReasonReplicaFailure, fmt.Sprintf("Deployment %q cannot create Pods: %s", d.Name, c.Message))
		case c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse &&
			c.Reason == "ProgressDeadlineExceeded":
			return failed(v1alpha1.ReasonProgressDeadlineExceeded, fmt.Sprintf("the rollout of Deployment %q is not progressing: %s", d.Name, c.Message))
		}
	}
	// The replica counts come last in the message, because "1 of 1" reads as success even if that replica never starts.
	obstacle := "is not finished"
	if d.Spec.Paused {
		obstacle = "is paused: resume it with kubectl rollout resume deployment/" + d.Name
	}
	available, old := int(st.AvailableReplicas), int(st.Replicas-st.UpdatedReplicas)
	return pending(v1alpha1.ReasonDeploymentProgressing, fmt.Sprintf(
		"the rollout of Deployment %q %s; %d of %d replicas are updated, %d %s available, %d old %s",
		d.Name, obstacle, st.UpdatedReplicas, desired, available, words.Plural(available, "is", "are"), old, words.Plural(old, "replica remains", "replicas remain")))
}

// blockingProblem returns the Deployment's result if it means that no Pods can be created, and a True result otherwise.
// Such a problem is reported before Pod and storage problems.
func blockingProblem(deployment result) result {
	switch deployment.reason {
	case v1alpha1.ReasonNameConflict, v1alpha1.ReasonCreateFailed, v1alpha1.ReasonReplicaFailure, workloadv1alpha1.ReasonOverwritten:
		return deployment
	}
	return result{status: metav1.ConditionTrue}
}

// checkService checks the Service. The Service has no condition of its own, so Ready and RouteReady report its
// problems.
func checkService(s Snapshot, faults []action.Fault) result {
	svc := s.Route.Service
	if svc != nil && !s.Route.Owner.Owns(svc) {
		return nameConflict(s, "Service", svc)
	}
	if r, found := checkFaults(faults, "Service", svc != nil); found {
		return r
	}
	if svc != nil && svc.DeletionTimestamp != nil {
		return pending(v1alpha1.ReasonTerminating, fmt.Sprintf("the previous Service %q is still being deleted", svc.Name))
	}
	return passed("", "")
}

// checkAvailable returns the Available condition's result: how many replicas are Ready and, if some are not, the first
// problem among the Pods.
func checkAvailable(s Snapshot, deployment result) result {
	desired, ready := s.replicas(), int32(0)
	if s.ownsDeployment() {
		ready = min(s.Deployment.Status.ReadyReplicas, desired)
	}
	message := fmt.Sprintf("%d of %d replicas are Ready", ready, desired)
	switch {
	case desired == 0 && deployment.exists:
		return passed(v1alpha1.ReasonScaledToZero, "spec.replicas is 0")
	case desired > 0 && ready == desired:
		return passed(v1alpha1.ReasonReplicasReady, message)
	}
	reason, details, transient := diagnosePods(s)
	isDownloading := reason == workloadv1alpha1.ReasonWeightsPending
	if isDownloading {
		details = weights.WithProgress(details, s.download.Condition)
	}
	if details != "" {
		message += "; " + details
	}
	if reason == "" || transient && !isDownloading {
		reason = v1alpha1.ReasonReplicasNotReady
	}
	return pending(reason, message)
}

func checkStorage(pvc *corev1.PersistentVolumeClaim, v *v1alpha1.VLLMService) result {
	name := v.Spec.Storage.PVCName
	switch {
	case name == "":
		return result{status: metav1.ConditionTrue}
	case pvc == nil:
		return pending(v1alpha1.ReasonPVCNotFound, fmt.Sprintf("PersistentVolumeClaim %q does not exist in namespace %q; create it, or correct storage.pvcName",
			name, v.Namespace))
	case pvc.Status.Phase == corev1.ClaimLost:
		return failed(v1alpha1.ReasonPVCLost, fmt.Sprintf("PersistentVolumeClaim %q has lost its volume; restore the volume, or recreate the claim", name))
	case pvc.Status.Phase != corev1.ClaimBound:
		return pending(v1alpha1.ReasonPVCNotBound, fmt.Sprintf("PersistentVolumeClaim %q is not bound to a volume yet (phase %q)",
			name, cmp.Or(string(pvc.Status.Phase), string(corev1.ClaimPending))))
	}
	return passed(v1alpha1.ReasonPVCBound, fmt.Sprintf("PersistentVolumeClaim %q is bound", name))
}

func checkServiceMonitor(s Snapshot, faults []action.Fault) result {
	current := s.ServiceMonitor
	switch {
	case !monitored(s.VLLMService):
		return result{}
	case !s.ServiceMonitorInstalled:
		return result{
			status: metav1.ConditionFalse, reason: v1alpha1.ReasonPrometheusOperatorNotInstalled,
			message: "the ServiceMonitor CRD (monitoring.coreos.com/v1) is not installed; install the Prometheus operator, or set monitoring.enabled to false",
		}
	case current != nil && !s.Route.Owner.Owns(current):
		return nameConflict(s, "ServiceMonitor", current)
	}
	if r, found := checkFaults(faults, "ServiceMonitor", current != nil); found {
		return r
	}
	return passed(v1alpha1.ReasonServiceMonitorReady, fmt.Sprintf("ServiceMonitor %q exists", names.ServiceMonitor(s.VLLMService.Name)))
}
