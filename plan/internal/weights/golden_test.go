package weights

import (
	"os"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func enginePod(t *testing.T) *corev1.PodTemplateSpec {
	t.Helper()
	data, err := os.ReadFile("testdata/engine.yaml")
	if err != nil {
		t.Fatal(err)
	}
	pod := &corev1.PodTemplateSpec{}
	if err := yaml.UnmarshalStrict(data, pod); err != nil {
		t.Fatal(err)
	}
	return pod
}

func wantGolden(t *testing.T, file string, value any) {
	t.Helper()
	data, err := yaml.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Golden(t, file, data)
}

func TestWhatPodsGet(t *testing.T) {
	m := newModel(t)
	weightsmount.Mount(&m.Pod.Spec, weightsmount.Files{Spec: m.Spec, Commit: first})
	wantGolden(t, "testdata/mounted.yaml", m.Pod)
}

func TestWhatTheJobTakesFromTheEngine(t *testing.T) {
	m := newModel(t)
	m.pass("Create", ReasonDownloading)
	m.Job.Spec.Template.Spec.Containers[0].Command[2] = "SCRIPT"
	delete(m.Job.Annotations, annotationSettings)
	wantGolden(t, "testdata/job.yaml", weightsjob.Forms(m.Job)[0])
}
