package weights

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const waiting = workloadv1alpha1.ReasonWaitingForQuota

// setSuspended changes the Job as Kueue and the Job controller do.
func (m *model) setSuspended(status corev1.ConditionStatus) {
	m.Job.Spec.Suspend = new(status == corev1.ConditionTrue)
	m.Job.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobSuspended, Status: status, LastTransitionTime: metav1.NewTime(m.Now)}}
}

func (m *model) deletePod() {
	m.exit(download.Report{})
	m.JobPod.DeletionTimestamp = new(metav1.NewTime(m.Now))
}

func TestSuspendedJobWaitsWithoutADeadline(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.setSuspended(corev1.ConditionTrue)
	m.pass("", waiting, "has no queue", "weights.jobPod.labels")

	m.Job.Labels[kueuepod.LabelQueue], m.Job.UID, m.Warning = "default", "job-uid", "an old warning"
	m.Now = m.Now.Add(24 * time.Hour)
	out := m.pass("", waiting, `queue "default"`, "kubectl describe workloads -n team -l kueue.x-k8s.io/job-uid=job-uid", "weights.jobPod.labels")
	want(t, Output{Condition: out.Condition, Records: out.Records}, out)

	m.Job.Spec.Suspend = new(false)
	m.pass("", ReasonDownloading)
	m.setSuspended(corev1.ConditionFalse)
	want(t, m.Now.Add(weightsjob.StartGrace), m.pass("", ReasonDownloading).RequeueAt)
}

func TestAnotherQueueReplacesASuspendedJob(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.setSuspended(corev1.ConditionTrue)
	m.Spec.JobPod, m.Now = &workloadv1alpha1.WeightsJobPod{Labels: map[string]string{kueuepod.LabelQueue: "cpu"}}, m.Now.Add(time.Minute)
	m.pass("Delete", waiting)
	m.pass("Create", ReasonDownloading)
	want(t, "cpu", m.Job.Labels[kueuepod.LabelQueue])
}

func TestPreemptedJobIsNoFailure(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.deletePod()
	m.setSuspended(corev1.ConditionTrue)
	want(t, 0, m.pass("", waiting).Records[0].Failures)
	m.setSuspended(corev1.ConditionFalse) // The old Pod is still terminating.
	want(t, 0, m.pass("", ReasonDownloading).Records[0].Failures)

	m.exit(download.Report{Commit: first, Complete: true})
	m.setSuspended(corev1.ConditionTrue) // A preemption at the last moment does not undo the download.
	want(t, first, m.pass("", ReasonDownloaded).Commit)
}

func TestGatedPodWaitsAndItsEvictionIsNoFailure(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.Job.Annotations[annotationAvoidsDisks], m.Now = "true", m.Now.Add(time.Hour)
	m.JobPod = &corev1.Pod{
		Labels: map[string]string{kueuepod.LabelQueue: "gpus", kueuepod.LabelManaged: "true"},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{
			{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulingGated},
		}},
	}
	m.pass("", waiting, `queue "gpus"`)

	m.deletePod()
	m.JobPod.Status.Conditions = []corev1.PodCondition{{Type: kueuepod.ConditionStopped, Status: corev1.ConditionTrue, Message: "Preempted"}}
	m.endJob(batchv1.JobFailed)
	want(t, 0, m.pass("Delete", waiting, "Preempted").Records[0].Failures)
	m.pass("Create", ReasonDownloading)
}

func TestJobDoesNotJoinTheQueueOrGroupOfItsModel(t *testing.T) {
	m := newModel(t)
	m.Owner.SetLabels(map[string]string{kueuepod.LabelQueue: "gpus"})
	m.Pod.Labels = map[string]string{kueuepod.Prefix + "pod-group-name": "group"}
	m.Pod.Annotations = map[string]string{kueuepod.Prefix + "podset-required-topology": "rack"}
	m.pass("Create", ReasonDownloading)
	for _, job := range weightsjob.Forms(m.Job) {
		pod := &job.Spec.Template
		want(t, "", job.Labels[kueuepod.LabelQueue]+pod.Labels[kueuepod.LabelQueue]+
			pod.Labels[kueuepod.Prefix+"pod-group-name"]+pod.Annotations[kueuepod.Prefix+"podset-required-topology"])
	}
}
