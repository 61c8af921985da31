package vllm

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/names"
)

// downloadedSnapshot returns a VLLMService whose Deployment has its weights. Its storage names the same claim.
func downloadedSnapshot() Snapshot {
	s := readySnapshot()
	s.VLLMService.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "org/old", ClaimName: "models"}
	s.VLLMService.Status.Weights = []workloadv1alpha1.WeightsStatus{{Model: "org/old", Revision: "main", ClaimName: "models", Commit: strings.Repeat("a", 40)}}
	s.Weights.Claim = s.PVC
	s.Weights.Job = decide(s, nil, now).download.Actions[0].Object.(*batchv1.Job)
	s.Deployment, _ = deploymentUpdate(decide(s, nil, now))
	return s
}

func TestOnlyReplicasChangeDuringADownload(t *testing.T) {
	s := downloadedSnapshot()
	spec := &s.VLLMService.Spec
	spec.Weights.Model, spec.Image, spec.Port, spec.Replicas = "org/new", "other", 9000, new(int32(3))
	s.Route.Backend.Port = spec.Port
	p := Compute(s, now)
	if diff := cmp.Diff(map[string][]string{"workload": {"Update Deployment"}, "weights": {"Delete Job"}}, writes(p)); diff != "" {
		t.Fatalf("writes (-want +got):\n%s", diff)
	}
	want := s.Deployment.DeepCopy()
	want.Spec.Replicas = spec.Replicas
	if diff := cmp.Diff(want, p.Sequences[0].Stages[0][0].Object.(*appsv1.Deployment)); diff != "" {
		t.Errorf("Deployment (-want +got):\n%s", diff)
	}
}

func TestModelSleepsAndWakesWithItsOldWeightsDuringADownload(t *testing.T) {
	s := downloadedSnapshot()
	s.VLLMService.Spec.Weights.Model = "org/new"
	s.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
	want := s.Deployment.DeepCopy()
	for _, step := range []struct {
		idle     metav1.ConditionStatus
		replicas int32
	}{{metav1.ConditionTrue, 0}, {metav1.ConditionFalse, 2}} {
		meta.SetStatusCondition(&s.Route.HTTPRoute.Status.Parents[0].Conditions, metav1.Condition{Type: names.ConditionIdle, Status: step.idle})
		p := Compute(s, now)
		if got := writes(p)["workload"]; !slices.Equal(got, []string{"Update Deployment"}) {
			t.Fatalf("with Idle=%s, the writes are %v", step.idle, got)
		}
		s.Deployment, s.VLLMService.Status = p.Sequences[0].Stages[0][0].Object.(*appsv1.Deployment), p.Status
		want.Spec.Replicas = &step.replicas
		if diff := cmp.Diff(want, s.Deployment); diff != "" {
			t.Errorf("Deployment with Idle=%s (-want +got):\n%s", step.idle, diff)
		}
	}
}

func TestNoPodIsReplacedWhileTheClaimIsMissing(t *testing.T) {
	s := downloadedSnapshot()
	s.Weights.Claim = nil
	s.VLLMService.Spec.ExtraArgs = []string{"--enforce-eager"}
	if got := writes(Compute(s, now)); got != nil {
		t.Errorf("got the writes %v", got)
	}
}

func TestModelWhoseWeightsAreGoneStaysAwake(t *testing.T) {
	s := downloadedSnapshot()
	s.Weights.Claim = nil
	s.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
	meta.SetStatusCondition(&s.Route.HTTPRoute.Status.Parents[0].Conditions, metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue})
	if got := writes(Compute(s, now))["workload"]; got != nil {
		t.Errorf("got the writes %v", got)
	}
}

func TestARestoredDeploymentKeepsItsAdditionalCommits(t *testing.T) {
	s := downloadedSnapshot()
	v := s.VLLMService
	want := []workloadv1alpha1.AdditionalWeightsStatus{
		{Model: "org/adapter", Revision: "v1", Commit: strings.Repeat("b", 40)}, {Model: "org/draft", Revision: "main", Commit: strings.Repeat("c", 40)},
	}
	v.Spec.Weights.Additional = []workloadv1alpha1.AdditionalWeights{{Model: "org/draft"}, {Model: "org/adapter", Revision: "v1"}}
	v.Status.Weights[0].Additional = want
	s.Deployment, _ = deploymentUpdate(decide(s, nil, now))

	v.Status.Weights, s.Weights.Job = nil, nil
	slices.Reverse(v.Spec.Weights.Additional)
	p := Compute(s, now)
	if diff := cmp.Diff(want, p.Status.Weights[0].Additional); diff != "" || writes(p)["workload"] != nil {
		t.Errorf("writes %v, commits (-want +got):\n%s", writes(p), diff)
	}
}

func TestLostStatusKeepsTheCommitOfTheDeployment(t *testing.T) {
	s := downloadedSnapshot()
	records := s.VLLMService.Status.Weights
	s.VLLMService.Status.Weights = nil
	p := Compute(s, now)
	if diff := cmp.Diff(records[0].Commit, p.Status.Weights[0].Commit); diff != "" || writes(p) != nil {
		t.Errorf("writes %v, commit (-want +got):\n%s", writes(p), diff)
	}
}

func TestMistralsFilesComeWithTheNextChangeOfPods(t *testing.T) {
	s := downloadedSnapshot()
	v := s.VLLMService
	v.Spec.ExtraArgs = []string{"--load-format=mistral"}
	// An earlier release has chosen the usual files for these flags.
	src := sourceWithWeights(v, v.Status.Weights[0].Commit, weightsmount.Choice{})
	earlier := &record{Source: src, Template: src.template(0)}
	setDeployment(s.Deployment, v, earlier)
	earlier.writeTo(&s.Deployment.ObjectMeta)

	p := Compute(s, now)
	if got := writes(p); got != nil {
		t.Fatalf("the upgrade has the writes %v", got)
	}
	v.Status, v.Spec.Image = p.Status, "vllm/vllm-openai:next"
	if diff := cmp.Diff(map[string][]string{"weights": {"Delete Job"}}, writes(Compute(s, now))); diff != "" {
		t.Errorf("writes after a new image (-want +got):\n%s", diff)
	}
}

func TestWeightsShareTheReadOnlyVolumeOfStorage(t *testing.T) {
	pod := downloadedSnapshot().Deployment.Spec.Template.Spec
	claims := slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim == nil })
	if len(claims) != 1 {
		t.Errorf("the claim has the volumes %v", claims)
	}
	want := []corev1.VolumeMount{
		{Name: "model", MountPath: "/gangway/volume", ReadOnly: true},
		{Name: "gangway-scratch", MountPath: "/gangway/caches", SubPath: "caches"},
	}
	if diff := cmp.Diff(want, pod.Containers[0].VolumeMounts[:2]); diff != "" {
		t.Errorf("mounts (-want +got):\n%s", diff)
	}
}

// inPodSnapshot returns a VLLMService whose Deployment downloads 16 GiB in each Pod.
func inPodSnapshot() Snapshot {
	s := readySnapshot()
	s.VLLMService.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "org/model"}
	s.VLLMService.Status.Weights = []workloadv1alpha1.WeightsStatus{{Model: "org/model", Revision: "main", Commit: strings.Repeat("a", 40), Bytes: 16 << 30}}
	s.Deployment, _ = deploymentUpdate(decide(s, nil, now))
	return s
}

func TestPodsThatDownloadGetRoomAndTime(t *testing.T) {
	d := inPodSnapshot().Deployment
	room := initcontainer.Of(&d.Spec.Template.Spec).Resources.Requests.StorageEphemeral().String()
	moreTime := *d.Spec.ProgressDeadlineSeconds - *downloadedSnapshot().Deployment.Spec.ProgressDeadlineSeconds
	if room != "16Gi" || moreTime != 1717 {
		t.Errorf("the Pods request %s, and have %d s more", room, moreTime)
	}
}

func TestNeitherAnotherScriptNorALostStatusRestartsPodsThatDownload(t *testing.T) {
	s := inPodSnapshot()
	makeEarlier(s.Deployment, func(pod *corev1.PodSpec) { initcontainer.Of(pod).Command[2] = "the script of an earlier release" })
	s.VLLMService.Status.Weights = nil
	if got := writes(Compute(s, now)); got != nil {
		t.Errorf("got the writes %v", got)
	}
}

// With adapters in a directory, the Pod mounts the model's own folder a second time, beside the compile cache.
func TestWeightsOnAHostPathHaveCachesAndNoSubPaths(t *testing.T) {
	v := readySnapshot().VLLMService
	v.Spec.Image, v.Spec.Env = "vllm/vllm-openai:v0.36.0", []corev1.EnvVar{{Name: engine.VLLMAdapterFolder, Value: "/adapters"}}
	v.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", HostPath: "/var/lib/models"}
	src := sourceWithWeights(v, strings.Repeat("a", 40), weightsmount.Choice{})
	c := src.template(0).Spec.Containers[0]
	mountsFolder := func(m corev1.VolumeMount) bool { return strings.HasSuffix(m.MountPath, v.Spec.Weights.Model) }
	if !slices.ContainsFunc(c.VolumeMounts, mountsFolder) || slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.SubPath != "" }) {
		t.Errorf("got the mounts %v, want the model's folder and no subPath", c.VolumeMounts)
	}
	for _, name := range []string{"PYTHONPYCACHEPREFIX", "FLASHINFER_WORKSPACE_BASE"} {
		if !slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name }) {
			t.Errorf("%s is not set", name)
		}
	}
}
