package weights

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
)

// withoutClaim returns a model whose Job has just resolved the commit first.
func withoutClaim(t *testing.T, hostPath string) *model {
	m := newModel(t)
	m.Spec.ClaimName, m.Spec.HostPath, m.Claim = "", hostPath, nil
	m.pass("Create", ReasonDownloading, "resolves the commit")
	m.exit(download.Report{Commit: first, Complete: true, Bytes: 16e9, Total: 16e9})
	return m
}

func TestWhatPodsGetWithoutAClaim(t *testing.T) {
	for name, hostPath := range map[string]string{"in-pod": "", "on-node": "/mnt/models/"} {
		m := withoutClaim(t, hostPath)
		initcontainer.AddWeights(&m.Pod.Spec, weightsmount.Files{Spec: m.Spec, Namespace: "team", Commit: first}, "")
		initcontainer.Of(&m.Pod.Spec).Command = nil
		wantGolden(t, "testdata/"+name+".yaml", m.Pod)
	}
}

func TestJobOnlyResolvesWithoutAClaim(t *testing.T) {
	for _, hostPath := range []string{"", "/mnt/models"} {
		m := withoutClaim(t, hostPath)
		pod := m.Job.Spec.Template.Spec
		command := pod.Containers[0].Command
		if request := command[len(command)-1]; !strings.Contains(request, string(download.Resolve)) || pod.Volumes[0].EmptyDir == nil {
			t.Errorf("the Job has the request %s and the volumes %v", request, pod.Volumes)
		}
		out := m.pass("", ReasonResolved, first)
		want(t, Output{Commit: first, Choice: weightsmount.Choice{Asked: download.HuggingFace}, Bytes: 16e9, Condition: out.Condition, Records: out.Records, Events: out.Events}, out)

		m.Job, m.JobPod = nil, nil
		m.pass("", ReasonResolved, first)
	}
}

func TestAnotherSecretIsCheckedBeforePodsGetIt(t *testing.T) {
	m := withoutClaim(t, "")
	m.pass("", ReasonResolved)
	m.Spec.SecretName = "other"
	want(t, "", m.pass("Delete", ReasonDownloading).Commit)
	m.pass("Create", ReasonDownloading)
	if command := m.Job.Spec.Template.Spec.Containers[0].Command; !strings.Contains(command[len(command)-1], first) {
		t.Errorf("the Job does not keep the commit: %s", command[len(command)-1])
	}
}

func podOn(node string) *gangwaytesting.PodWrapper {
	pod := &gangwaytesting.PodWrapper{}
	pod.Name = "on-" + node
	return pod.Scheduled(time.Time{}, node)
}

// passOnNodes decides, applies the writes to the Jobs of nodes, and returns the nodes that then have one.
func (m *model) passOnNodes() (out Output, nodes []string) {
	m.Now = m.Now.Add(minJobInterval)
	out = Decide(m.Input)
	m.Records, m.Conditions = out.Records, []metav1.Condition{*out.Condition}
	for _, a := range out.Actions {
		job := a.Object.(*batchv1.Job)
		m.NodeJobs = slices.DeleteFunc(m.NodeJobs, func(o weightsjob.Observed) bool { return o.Job.Name == job.Name })
		if a.Verb == action.Create {
			job.CreationTimestamp.Time = m.Now
			m.NodeJobs = append(m.NodeJobs, weightsjob.Observed{Job: job})
		}
	}
	for _, o := range m.NodeJobs {
		nodes = append(nodes, o.Job.Spec.Template.Spec.NodeName)
	}
	return out, nodes
}

func (m *model) exitOnNode(i int, report download.Report) {
	own := m.JobPod
	m.exit(report)
	m.NodeJobs[i].JobPod, m.JobPod = m.JobPod, own
}

func wantMessage(t *testing.T, out Output, reason, words string) {
	t.Helper()
	if c := out.Condition; c.Reason != reason || !strings.Contains(c.Message, words) {
		t.Errorf("got %s: %s\nwant %s: %s", c.Reason, c.Message, reason, words)
	}
}

func TestNodesThatServeGetTheFilesFirst(t *testing.T) {
	m := withoutClaim(t, "/mnt/models")
	m.Pods = []*corev1.Pod{&podOn("a").Ready(m.Now).Pod, &podOn("a").Ready(m.Now).Pod, &podOn("b").Ready(m.Now).Pod, &podOn("loads").Starting(m.Now).Pod}
	out, nodes := m.passOnNodes()
	want(t, []string{"a", "b"}, nodes)
	want(t, "", out.Commit)
	pod := m.NodeJobs[0].Job.Spec.Template.Spec
	want(t, "/mnt/models/team", pod.Volumes[0].HostPath.Path)
	if request := pod.Containers[0].Command[len(pod.Containers[0].Command)-1]; pod.NodeSelector != nil || !strings.Contains(request, first) {
		t.Errorf("the Job has the selector %v and the request %s", pod.NodeSelector, request)
	}

	m.exitOnNode(0, download.Report{Commit: first, Complete: true})
	m.exitOnNode(1, download.Report{Reason: "VolumeFull", Message: "The disk is full"})
	out, _ = m.passOnNodes()
	wantMessage(t, out, "VolumeFull", `on node "b": The disk is full`)
	want(t, "", out.Commit)
	m.passOnNodes()
	out, nodes = m.passOnNodes()
	want(t, []string{"b"}, nodes)
	wantMessage(t, out, "VolumeFull", `on node "b"`)

	m.NodeJobs[0].JobPod = podIn(corev1.ContainerState{Running: &corev1.ContainerStateRunning{}})
	m.NodeJobs[0].Log = fmt.Sprintf(`{"commit": %q, "bytes": 4000000000, "total": 16000000000}`, first)
	out, _ = m.passOnNodes()
	wantMessage(t, out, ReasonDownloading, "1 of the model's 2 nodes have the files")
	wantMessage(t, out, ReasonDownloading, `node "b": 25% of 16.0 GB`)

	m.exitOnNode(0, download.Report{Commit: first, Complete: true})
	m.passOnNodes()
	m.Pods = append(m.Pods, &podOn("late").Ready(m.Now).Pod)
	out, nodes = m.passOnNodes()
	want(t, nil, nodes)
	want(t, first, out.Commit)
	want(t, []string{"b", "a"}, out.Records[0].Nodes)
}

func TestDownloadToTheOnlyNode(t *testing.T) {
	m := withoutClaim(t, "/mnt/models")
	m.Pods = []*corev1.Pod{&podOn("a").Ready(m.Now).Pod}
	out, _ := m.passOnNodes()
	wantMessage(t, out, ReasonDownloading, "the model's node does not have the files yet; Job ")
}

func TestNodesDownloadInTurn(t *testing.T) {
	m := withoutClaim(t, "/mnt/models")
	for i := range 25 {
		m.Pods = append(m.Pods, &podOn(fmt.Sprint("node-", i)).Ready(m.Now).Pod)
	}
	var sizes []int
	for out, nodes := m.passOnNodes(); out.Commit == "" && len(sizes) < 20; out, nodes = m.passOnNodes() {
		sizes = append(sizes, len(nodes))
		for i := range nodes {
			m.exitOnNode(i, download.Report{Commit: first, Complete: true})
		}
	}
	want(t, maxNodeJobs, slices.Max(sizes))
	want(t, 25, len(m.Records[0].Nodes))
	want(t, first, m.Records[0].Commit)
}

func TestNodeThatNoLongerServesHoldsNothingBack(t *testing.T) {
	m := withoutClaim(t, "/mnt/models")
	m.Pods = []*corev1.Pod{&podOn("a").Ready(m.Now).Pod}
	m.passOnNodes()
	m.Pods = nil
	out, nodes := m.passOnNodes()
	want(t, nil, nodes)
	want(t, first, out.Commit)
}

func TestNodeWithoutRoomForTheJob(t *testing.T) {
	m := withoutClaim(t, "/mnt/models")
	m.Pods = []*corev1.Pod{&podOn("a").Ready(m.Now).Pod}
	m.passOnNodes()
	m.NodeJobs[0].JobPod = &podOn("a").Failed(m.Now, "OutOfcpu", "Pod was rejected").Pod
	m.NodeJobs[0].Job.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(m.Now)}}
	out, _ := m.passOnNodes()
	wantMessage(t, out, reasonJobFailed, "weights.jobPod.resources")
}

func TestProgressOfAPod(t *testing.T) {
	m := withoutClaim(t, "")
	pod := &podOn("a").Pod
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: initcontainer.Container, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	m.Pods, m.PodLog = []*corev1.Pod{pod}, fmt.Sprintf(`{"commit": %q, "bytes": 4000000000, "total": 16000000000}`, first)
	const progress = `Pod "on-a" downloads the weights: 25% of 16.0 GB`
	want(t, m.Now.Add(weightsjob.ProgressInterval), m.pass("", ReasonResolved, progress).RequeueAt)
	m.PodLog = ""
	want(t, progress, WithProgress(PodDownloads(pod), m.pass("", ReasonResolved).Condition))
}

func TestRoomForTheFilesIsAddedToThatOfTheContainers(t *testing.T) {
	storage := func(size string) corev1.ResourceList {
		if size == "" {
			return nil
		}
		return corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse(size)}
	}
	for _, c := range []struct{ request, limit, wantRequest, wantLimit string }{
		{"", "", "2Gi", "0"}, {"1Gi", "", "3Gi", "0"}, {"", "4Gi", "6Gi", "6Gi"}, {"1Gi", "4Gi", "3Gi", "6Gi"},
	} {
		pod := &corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: storage(c.request), Limits: storage(c.limit)}}}}
		initcontainer.AddWeights(pod, weightsmount.Files{Spec: &workloadv1alpha1.WeightsSpec{Model: "org/model"}, Commit: first}, "")
		initcontainer.RequestDiskSpace(pod, 2<<30-1)
		got := initcontainer.Of(pod).Resources
		want(t, []string{c.wantRequest, c.wantLimit}, []string{got.Requests.StorageEphemeral().String(), got.Limits.StorageEphemeral().String()})
	}
}

func TestKnownNodesAreBoundedAndIdleOnesPreferred(t *testing.T) {
	record := workloadv1alpha1.WeightsStatus{Model: "org/model", Revision: "main", HostPath: "/mnt/models", Commit: first}
	for i := range 3 * maxKnownNodes {
		pod := &podOn(fmt.Sprint("node-", i)).Pod
		initcontainer.AddWeights(&pod.Spec, filesOf(&record, "team", first), "")
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: initcontainer.Container, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}}}
		noteNodes(&record, "team", []*corev1.Pod{pod})
	}
	want(t, maxKnownNodes, len(record.Nodes))
	source := Source(&workloadv1alpha1.WeightsSpec{Model: "org/model", HostPath: "/mnt/models"})
	preferred := PreferredNodes([]workloadv1alpha1.WeightsStatus{record}, source, func(node string) bool { return node == "node-299" })
	want(t, maxPreferredNodes, len(preferred))
	want(t, "node-298", preferred[0])
}

func TestPreferenceYieldsOnlyToThatOfTheUser(t *testing.T) {
	weightBeside := func(own ...corev1.PreferredSchedulingTerm) int32 {
		nodes := &corev1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: own}
		initcontainer.PreferNodes(&corev1.PodSpec{Affinity: &corev1.Affinity{NodeAffinity: nodes}}, []string{"a"})
		return nodes.PreferredDuringSchedulingIgnoredDuringExecution[len(own)].Weight
	}
	want(t, 100, weightBeside())
	want(t, 20, weightBeside(corev1.PreferredSchedulingTerm{Weight: 80}, corev1.PreferredSchedulingTerm{Weight: 40}))
}
