package explain

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/internal/weights"
)

// missingWeights explains a weights download that is in progress or has failed. The WeightsReady condition's message
// contains the progress or the fix.
func (x *explanation) missingWeights(kind, name string, conditions []metav1.Condition, observed weightsjob.Observed) []Finding {
	c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionWeightsReady)
	if c == nil || c.Status == metav1.ConditionTrue {
		return nil
	}
	f := Finding{Subject: kind, Names: []string{name}, State: "its weights cannot be downloaded", Why: []string{c.Message}}
	if c.Reason == weights.ReasonDownloading {
		f.State = "its weights are being downloaded"
		f.Next = []Step{{WaitsFor: "the download to finish"}}
	} else if c.Reason == workloadv1alpha1.ReasonWaitingForQuota {
		f.State = "the download of its weights is waiting for Kueue"
		f.Next = []Step{{WaitsFor: "Kueue to admit the Job"}}
	} else if pod := observed.JobPod; pod != nil && len(observed.NodeJobs) == 0 && weights.IsFailureOfJob(c.Reason) {
		f.Advice = fmt.Sprintf("check the download log: kubectl logs -n %s %s", pod.Namespace, pod.Name)
	}
	var pods []*corev1.Pod
	for _, job := range append([]weightsjob.Observed{observed}, observed.NodeJobs...) {
		if job.JobPod != nil {
			pods = append(pods, job.JobPod)
		}
	}
	x.addPodErrors(&f, pods, podstate.EventsByPod(x.Events))
	return []Finding{f}
}
