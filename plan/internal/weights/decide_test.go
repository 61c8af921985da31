package weights

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/plan/action"
)

var first, second = strings.Repeat("a", 40), strings.Repeat("b", 40)

// model carries the results of each decision into the next one.
type model struct {
	Input
	t *testing.T
}

func newModel(t *testing.T) *model {
	return &model{
		t:        t,
		Owner:    &metav1.ObjectMeta{Namespace: "team", Name: "qwen", UID: "uid"},
		OwnerRef: metav1.OwnerReference{Kind: "ModelServing", Name: "qwen", UID: "uid"},
		Spec:     &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models", SecretName: "hub", Include: []string{"*.json", "*.bin"}},
		Pod:      enginePod(t),
		Claim:    &corev1.PersistentVolumeClaim{},
		Now:      time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC),
	}
}

// pass decides, checks the write and the condition, and applies both.
func (m *model) pass(verb action.Verb, reason string, words ...string) Output {
	m.t.Helper()
	out := Decide(m.Input)
	var wrote action.Verb
	for _, a := range out.Actions {
		wrote += a.Verb
		m.Job, m.JobPod, m.Log = nil, nil, ""
		if a.Verb == action.Create {
			m.Job = a.Object.(*batchv1.Job)
			m.Job.CreationTimestamp.Time = m.Now
		}
	}
	if wrote != verb || out.Condition.Reason != reason {
		m.t.Fatalf("got the write %q and %+v, want %q and %s", wrote, out.Condition, verb, reason)
	}
	for _, word := range words {
		if !strings.Contains(out.Condition.Message, word) {
			m.t.Errorf("%q is not in %q", word, out.Condition.Message)
		}
	}
	m.Records, m.Conditions = out.Records, []metav1.Condition{*out.Condition}
	return out
}

func podIn(state corev1.ContainerState) *corev1.Pod {
	return &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: weightsjob.Container, State: state}}}}
}

func (m *model) exit(report download.Report) {
	message, _ := json.Marshal(report)
	m.Now = m.Now.Add(time.Minute)
	m.JobPod = podIn(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: string(message), FinishedAt: metav1.NewTime(m.Now)}})
}

func (m *model) run(bytes int64) {
	m.JobPod = podIn(corev1.ContainerState{Running: &corev1.ContainerStateRunning{}})
	m.Log = fmt.Sprintf(`{"commit": %q, "bytes": %d, "total": 16000000000}`, first, bytes)
}

func (m *model) endJob(as batchv1.JobConditionType) {
	m.Job.Status.Conditions = []batchv1.JobCondition{{Type: as, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(m.Now)}}
}

func (m *model) download(commit string) {
	m.t.Helper()
	m.pass("Create", ReasonDownloading)
	m.exit(download.Report{Commit: commit, Complete: true, Message: "a warning"})
	want(m.t, commit, m.pass("", ReasonDownloaded, commit).Commit)
}

func want[T any](t *testing.T, want, got T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestProgressIsReportedWithoutACommit(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.run(4e9)
	out := m.pass("", ReasonDownloading, "25% of 16.0 GB")
	want(t, Output{Condition: out.Condition, Records: out.Records, RequeueAt: m.Now.Add(10 * time.Second)}, out)
	m.Log = ""
	m.pass("", ReasonDownloading, "25%")
}

func TestCompleteWeightsAreAtRest(t *testing.T) {
	m := newModel(t)
	m.download(first)
	atRest := Output{Commit: first, Choice: weightsmount.Choice{Asked: download.HuggingFace}, Condition: &m.Conditions[0], Records: m.Records}

	m.Now = m.Now.Add(time.Hour)
	m.Spec.SecretName, m.Spec.Image, m.Spec.Revision, m.Spec.Include = "other", "other", "main", []string{"*.bin", "*.json"}
	want(t, atRest, m.pass("", ReasonDownloaded))
	m.endJob(batchv1.JobComplete)
	m.JobPod = nil
	want(t, atRest, m.pass("", ReasonDownloaded, "a warning"))
}

func TestFailuresBackOffAndKeepTheirCause(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	var delays []float64
	var events []action.Event
	for _, retryAfter := range []int{0, 0, 100, 0, 0, 0, 0, 1 << 30} {
		m.exit(download.Report{Reason: "RateLimited", Message: strings.Repeat("é", 900), RetryAfterSeconds: retryAfter})
		events = append(events, m.pass("", "RateLimited", "kubectl delete job").Events...)
		retryAt := m.pass("", "RateLimited").RequeueAt
		delays = append(delays, retryAt.Sub(m.Now).Seconds())
		m.Now = retryAt
		m.pass("Delete", "RateLimited")
		m.pass("Create", "RateLimited")
		m.pass("", "RateLimited")
	}
	want(t, []float64{10, 20, 100, 80, 160, 300, 300, 3600}, delays)
	if len(events) != 1 || events[0].Type != corev1.EventTypeWarning || len(events[0].Message) > 1024 {
		t.Errorf("the Events are %+v", events)
	}
	m.exit(download.Report{Commit: first, Complete: true})
	want(t, 0, m.pass("", ReasonDownloaded).Records[0].Failures)
}

func TestDeletedJobRunsAgainButNotInALoop(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.exit(download.Report{Reason: "VolumeFull"})
	m.pass("", "VolumeFull")
	m.Job = nil
	m.pass("Create", "VolumeFull")
	m.pass("", "VolumeFull")
	m.Job = nil
	m.Now = m.pass("", "VolumeFull").RequeueAt
	m.pass("Create", "VolumeFull")
}

func TestOnlyOtherFilesInterruptARunningJob(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.run(1)
	m.Spec.SecretName = "corrected"
	m.pass("", ReasonDownloading)
	m.exit(download.Report{Reason: "ModelGated"})
	m.pass("Delete", "ModelGated")
	m.pass("Create", "ModelGated")
	m.run(1)
	m.Spec.Model = "org/other"
	want(t, 1, len(m.pass("Delete", ReasonDownloading, "org/other").Records))
}

func TestRollbackHasItsCommitAtOnceAndRestoresMissingFiles(t *testing.T) {
	m := newModel(t)
	m.download(first)
	m.Spec.Revision = "v2"
	want(t, "", m.pass("Delete", ReasonDownloading).Commit)
	m.download(second)
	m.Spec.Revision = ""
	want(t, first, m.pass("Delete", ReasonDownloaded).Commit)
	m.pass("Create", ReasonDownloaded)
	want(t, true, strings.Contains(m.Job.Spec.Template.Spec.Containers[0].Command[4], first))
	m.Now = m.Now.Add(time.Hour)
	m.pass("", ReasonDownloaded)
	m.run(1)
	want(t, first, m.pass("", ReasonDownloading).Commit)
}

func TestMissingFilesStayMissingUntilAJobSucceeds(t *testing.T) {
	m := newModel(t)
	m.download(first)
	m.Job = nil
	m.pass("Create", ReasonDownloaded)
	m.run(1)
	m.pass("", ReasonDownloading)

	m.JobPod = nil // Its node is drained.
	m.pass("", ReasonDownloading)
	m.endJob(batchv1.JobFailed)
	m.Now = m.pass("", "JobFailed").RequeueAt
	m.pass("Delete", "JobFailed")
	m.pass("Create", "JobFailed")
	m.exit(download.Report{Commit: first, Complete: true})
	m.pass("", ReasonDownloaded)
}

func TestKnownCommitOverridesTheJobAndTheStatus(t *testing.T) {
	m := newModel(t)
	m.download(second)
	m.KnownCommit = first
	want(t, first, m.pass("", ReasonDownloaded, first).Commit)
}

func TestHistoryIsBoundedAndOutlivesTheField(t *testing.T) {
	m := newModel(t)
	for i := range 15 {
		m.Job, m.Spec.Revision = nil, fmt.Sprint("v", i)
		m.download(first)
	}
	want(t, 11, len(m.Records))
	m.Spec = nil
	want(t, action.Delete, Decide(m.Input).Actions[0].Verb)
	m.Job = nil
	want(t, Output{Records: m.Records}, Decide(m.Input))
}

func TestEachProblemHasWords(t *testing.T) {
	waits := func(reason, message string) func(*model) {
		return func(m *model) {
			m.JobPod = podIn(corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}})
		}
	}
	exits := func(reason string) func(*model) {
		return func(m *model) {
			m.JobPod = podIn(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: reason, FinishedAt: metav1.NewTime(m.Now)}})
		}
	}
	for name, c := range map[string]struct {
		change        func(*model)
		reason, words string
	}{
		"no claim":      {func(m *model) { m.Job, m.Claim = nil, nil }, "ClaimNotFound", "weights.claimName"},
		"no permission": {func(m *model) { m.Observed = weightsjob.Observed{Forbidden: "no"} }, "JobCannotStart", "roles"},
		"no Pod":        {func(*model) {}, "JobCannotStart", "kubectl describe job"},
		"no Secret":     {waits("CreateContainerConfigError", `secret "hub" not found`), "JobCannotStart", `"hub"`},
		"no image":      {waits("ImagePullBackOff", ""), "JobCannotStart", "vllm/vllm-openai"},
		"slow start":    {waits("ContainerCreating", ""), "Downloading", "kubectl describe pod"},
		"no Python":     {exits("StartError"), "JobFailed", "weights.image"},
		"no memory":     {exits("OOMKilled"), "JobFailed", "memory limit"},
		"no report":     {exits("Completed"), "JobFailed", "kubectl logs"},
		"lost report":   {func(m *model) { m.endJob(batchv1.JobComplete) }, "JobFailed", "deleted"},
		"evicted": {func(m *model) {
			m.endJob(batchv1.JobFailed)
			m.JobPod = &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted", Message: "low on disk"}}
		}, "JobFailed", "Evicted: low on disk"},
		"no node": {func(m *model) {
			m.JobPod = &corev1.Pod{}
			m.JobPod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "0/3 nodes"}}
		}, "JobCannotStart", "0/3 nodes"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newModel(t)
			m.pass("Create", ReasonDownloading)
			m.Now = m.pass("", ReasonDownloading).RequeueAt
			c.change(m)
			out := m.pass("", c.reason, c.words)
			want(t, "", out.Commit)
			want(t, c.reason != ReasonDownloading, out.Failed)
		})
	}
}

func TestLongNamesGiveValidJobs(t *testing.T) {
	for length := 44; length < 52; length++ {
		name := weightsjob.Name(&metav1.ObjectMeta{Name: strings.Repeat("a", length) + ".5-instruct"})
		want(t, 0, len(validation.IsValidLabelValue(name))+len(validation.IsDNS1123Subdomain(name)))
	}
}

func TestReplacedClaimIsFilledAgain(t *testing.T) {
	m := newModel(t)
	m.download(first)
	m.Claim = nil
	m.pass("", "ClaimNotFound")

	m.Claim = &corev1.PersistentVolumeClaim{CreationTimestamp: metav1.NewTime(m.Now)}
	m.pass("Delete", ReasonDownloading)
	m.download(first)
}

func TestAnotherClaimGetsTheSameCommit(t *testing.T) {
	m := newModel(t)
	m.download(first)
	m.Spec.ClaimName = "larger"
	want(t, "", m.pass("Delete", ReasonDownloading).Commit)
	m.pass("Create", ReasonDownloading)
	want(t, true, strings.Contains(m.Job.Spec.Template.Spec.Containers[0].Command[4], first))
}
