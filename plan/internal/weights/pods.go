package weights

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// Without a PersistentVolumeClaim, each Pod downloads the files that it lacks as part of its startup. WeightsReady
// stays True, because one Pod on a full disk must not block the others. The Ready condition reports that Pod instead.

// describeResolved returns the message of the WeightsReady condition for weights without a PersistentVolumeClaim, once
// their commit is resolved. It includes the progress of a Pod that is downloading.
func describeResolved(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) string {
	location := "each Pod"
	if record.HostPath != "" {
		location = fmt.Sprintf("%s on each node", record.HostPath)
	}
	message := fmt.Sprintf("%s is downloaded to %s, at commit %s", describeRepositories(record), location, record.Commit)
	pod := initcontainer.FirstRunning(in.Pods)
	if pod == nil {
		return message
	}
	out.add(nil, in.Now.Add(weightsjob.ProgressInterval))
	if report, _ := download.LastReport(in.PodLog); report.Reason == "" && report.Total > 0 {
		return fmt.Sprintf("%s; %s: %s", message, PodDownloads(pod), progress(&report))
	}
	// Keep the last reported percentage while the log cannot be read.
	last := lastCondition(in)
	if known := WithProgress(PodDownloads(pod), &last); known != PodDownloads(pod) {
		return message + "; " + known
	}
	return message
}

// PodDownloads returns the status message for a Pod whose init container is downloading the weights.
func PodDownloads(pod *corev1.Pod) string {
	return fmt.Sprintf("Pod %q downloads the weights", pod.Name)
}

// PodFailure returns why a Pod's init container failed to download the weights, along with the fix. It returns "" if
// the container has not failed or is running again.
func PodFailure(pod *corev1.Pod) string {
	c := initcontainer.Status(pod)
	if c == nil || c.State.Running != nil {
		return ""
	}
	exit := exitlog.Last(c)
	if exit == nil || exit.ExitCode == 0 {
		return ""
	}
	return shorten(fmt.Sprintf("Pod %q cannot download the weights on node %q: %s", pod.Name, pod.Spec.NodeName, causeOf(pod, exit)))
}

func causeOf(pod *corev1.Pod, exit *corev1.ContainerStateTerminated) string {
	if report, _ := download.LastReport(exit.Message); report.Reason != "" {
		return report.Reason + ": " + report.Message
	}
	switch exit.Reason {
	case "OOMKilled":
		return "it ran out of memory; raise the engine's memory limit"
	case "StartError", "ContainerCannotRun":
		return exitlog.Describe(exit) + "; " + adviceImage
	}
	return fmt.Sprintf("%s; see kubectl logs -n %s %s -c %s", exitlog.Describe(exit), pod.Namespace, pod.Name, initcontainer.Container)
}
