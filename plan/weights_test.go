package plan_test

import (
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

func (f *fixture) setWeights(name string) {
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, "weights", name) })
	f.Weights.Claim = &corev1.PersistentVolumeClaim{}
}

func writeOfJob(t *testing.T, p plan.Plan) action.Action {
	t.Helper()
	i := slices.IndexFunc(p.Sequences, func(s action.Sequence) bool { return s.Name == "weights" })
	if i < 0 {
		t.Fatalf("no Job in %v", writes(p))
	}
	return p.Sequences[i].Stages[0][0]
}

func TestDownloadUsesTheImageOfTheEngineAndNotOfTheRouter(t *testing.T) {
	gpu := corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}}
	for name, tc := range map[string]struct{ router, engine corev1.Container }{
		"the engine has GPUs":       {corev1.Container{Args: []string{"--tokenizer=$(MODEL_PATH)"}}, corev1.Container{Image: "engine", Resources: gpu}},
		"the engine names the path": {corev1.Container{}, corev1.Container{Image: "engine", Args: []string{"$(MODEL_PATH)"}}},
	} {
		f := newReadyFixture(t, twoRoles())
		f.setWeights("x")
		roles := f.ModelServing.Spec.Template.Roles
		roles[0].EntryTemplate.Spec.Containers[0], roles[1].EntryTemplate.Spec.Containers[0] = tc.router, tc.engine
		if got := writeOfJob(t, f.compute()).Object.(*batchv1.Job).Spec.Template.Spec.Containers[0].Image; got != "engine" {
			t.Errorf("%s: the Job has the image %q", name, got)
		}
	}
}

func TestRefusedJobIsReported(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	f.setWeights("x")
	p := f.compute()
	st, _ := p.StatusAfter(f.Snapshot, []action.Fault{{Action: writeOfJob(t, p), Kind: action.Refused, Message: "denied by a policy"}}, f.now)
	for _, name := range []string{workloadv1alpha1.ConditionReady, workloadv1alpha1.ConditionWeightsReady} {
		if c := meta.FindStatusCondition(st.Conditions, name); c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, "denied by a policy") {
			t.Errorf("the condition is %+v", c)
		}
	}
}

func TestModelSleepsAndWakesDuringADownload(t *testing.T) {
	f := newReadyFixture(t, oneRole(2))
	old := f.ModelServing.Status.UpdateRevision
	f.setWeights("x")
	f.storeStatus(f.compute())

	reportIdle(&f.Snapshot, metav1.ConditionTrue)
	f.storeStatus(f.compute())
	if st := f.ModelServing.Status; !meta.IsStatusConditionTrue(st.Conditions, workloadv1alpha1.ConditionAsleep) {
		t.Fatalf("the model does not sleep: %v", st.Conditions)
	}
	f.Pods, f.Gangs, f.Services = nil, nil, nil
	f.storeStatus(f.compute())

	reportIdle(&f.Snapshot, metav1.ConditionFalse)
	var created []string
	for _, s := range f.compute().Sequences {
		for _, a := range slices.Concat(s.Stages...) {
			if action.KindOf(a.Object) == "Pod" {
				created = append(created, names.Revision("ms", a.Object.GetLabels()[names.LabelRevision]))
			}
		}
	}
	if !slices.Equal(slices.Compact(created), []string{old}) {
		t.Errorf("the model wakes with %v, want %s", created, old)
	}
}

func TestRolloutWaitsWhileTheVolumeOfItsWeightsIsGone(t *testing.T) {
	f := newReadyFixture(t, oneRole(2))
	f.setWeights("x")
	f.Snapshot, f.now = reconcileUntilStable(t, f.Snapshot)
	f.setImage(0, "other:2")
	if p := f.compute(); len(p.Status.Removals) != 1 {
		t.Fatalf("with the claim, the removals are %v", p.Status.Removals)
	}
	f.Weights.Claim = nil
	if p := f.compute(); len(p.Status.Removals) > 0 {
		t.Errorf("without the claim, the removals are %v", p.Status.Removals)
	}
}

func TestCachesAreCopiedOnlyInAnImageWithPython(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	f.setImage(0, "example/vllm:1")
	f.setWeights("x")
	expectPrograms := func(after string, want ...string) {
		t.Helper()
		f.settle()
		var got []string
		for _, c := range f.pod("ms-0-a-0-0").Spec.InitContainers {
			got = append(got, c.Command[0])
		}
		if !slices.Equal(got, want) {
			t.Errorf("after %s, the init containers run %q, want %q", after, got, want)
		}
	}
	expectPrograms("the first download", "python3")

	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Weights.Image = "example/python" })
	f.setImage(0, "example/vllm:without-python")
	expectPrograms("a rollout with another image for the download")
}

func TestCompileCacheIsMountedWithoutASubPath(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "org/model", HostPath: "/var/lib/models"}
	})
	f.settle()
	pod := f.pod("ms-0-a-0-0").Spec
	mounts := pod.Containers[0].VolumeMounts
	mount := mounts[slices.IndexFunc(mounts, func(m corev1.VolumeMount) bool { return m.MountPath == "/gangway/caches" })]
	volume := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
	if want := "/var/lib/models/" + f.ModelServing.Namespace + "/caches"; volume.HostPath.Path != want || mount.SubPath != "" {
		t.Errorf("the cache is the subPath %q of %s, want all of %s", mount.SubPath, volume.HostPath.Path, want)
	}
}

func TestPodsCacheBytecodeAndFlashInferKernels(t *testing.T) {
	f := newReadyFixture(t, withDerivedWorker())
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "org/model", HostPath: "/var/lib/models"}
	})
	f.settle()
	for _, pod := range []string{"ms-0-a-0-0", "ms-0-a-0-1"} {
		for _, name := range []string{"PYTHONPYCACHEPREFIX", "FLASHINFER_WORKSPACE_BASE"} {
			if !slices.ContainsFunc(f.pod(pod).Spec.Containers[0].Env, func(v corev1.EnvVar) bool { return v.Name == name }) {
				t.Errorf("Pod %s does not set %s", pod, name)
			}
		}
	}
}
