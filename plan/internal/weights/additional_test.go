package weights

import (
	"encoding/json"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

var draftAtSecond = weightsmount.Commits{"org/draft": second}

func withDraft(t *testing.T) *model {
	m := newModel(t)
	m.Spec.Additional = []workloadv1alpha1.AdditionalWeights{{Model: "org/draft"}}
	return m
}

// wantRevisions checks what a Job asks for: the revision of the model, and then the revisions of the additional repositories.
func wantRevisions(t *testing.T, o weightsjob.Observed, revisions ...string) {
	t.Helper()
	command := o.Job.Spec.Template.Spec.Containers[0].Command
	var request download.Request
	want(t, nil, json.Unmarshal([]byte(command[len(command)-1]), &request))
	got := []string{request.Revision}
	for _, a := range request.Additional {
		got = append(got, a.Revision)
	}
	want(t, revisions, got)
}

func TestWhatPodsGetWithAdditionalWeights(t *testing.T) {
	m := withDraft(t)
	pod := corev1.PodSpec{Containers: []corev1.Container{{Name: "vllm", Image: "vllm/vllm-openai"}}}
	initcontainer.AddWeights(&pod, weightsmount.Files{Spec: m.Spec, Commit: first, Additional: draftAtSecond}, "")
	wantGolden(t, "testdata/additional.yaml", pod)
}

func TestAnotherRepositoryMovesNoCommit(t *testing.T) {
	m := withDraft(t)
	m.pass("Create", ReasonDownloading, "(with org/draft)")
	m.exit(download.Report{Commit: first, Additional: []string{second}, Complete: true})
	want(t, draftAtSecond, m.pass("", ReasonDownloaded).Choice.Additional)

	m.Spec.Additional = append(m.Spec.Additional, workloadv1alpha1.AdditionalWeights{Model: "org/adapter", Revision: "v1"})
	want(t, "", m.pass("Delete", ReasonDownloading).Commit)
	m.pass("Create", ReasonDownloading)
	wantRevisions(t, m.Observed, first, "v1", second)

	slices.Reverse(m.Spec.Additional)
	m.pass("", ReasonDownloading)

	m.Spec.Additional = m.Spec.Additional[1:]
	want(t, draftAtSecond, m.pass("Delete", ReasonDownloaded).Choice.Additional)
}

func TestAdditionalCommitsOutliveTheStatus(t *testing.T) {
	m := withDraft(t)
	m.KnownCommit, m.KnownChoice = first, weightsmount.Choice{Asked: download.HuggingFace, Additional: draftAtSecond}
	out := m.pass("Create", ReasonDownloaded)
	want(t, m.KnownChoice, out.Choice)
	want(t, second, out.Records[0].Additional[0].Commit)
	wantRevisions(t, m.Observed, first, second)
}

func TestAReportWithoutTheAdditionalCommitsIsAFailure(t *testing.T) {
	m := withDraft(t)
	m.pass("Create", ReasonDownloading)
	m.exit(download.Report{Commit: first, Complete: true})
	want(t, "", m.pass("", reasonJobFailed).Commit)
}

func TestNodesThatServeGetADraftFirst(t *testing.T) {
	m := withDraft(t)
	m.Spec.ClaimName, m.Spec.HostPath, m.Claim = "", "/mnt/models", nil
	m.Pods = []*corev1.Pod{&podOn("a").Ready(m.Now).Pod}
	m.pass("Create", ReasonDownloading)
	report := download.Report{Commit: first, Additional: []string{second}, Complete: true}
	m.exit(report)
	out, _ := m.passOnNodes()
	want(t, "", out.Commit)
	wantRevisions(t, m.NodeJobs[0], first, second)
	m.exitOnNode(0, report)
	out, _ = m.passOnNodes()
	want(t, draftAtSecond, out.Choice.Additional)
}
