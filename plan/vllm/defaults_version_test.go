package vllm

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/weights"
)

// upgradedSnapshot has the Deployment and the status of Gangway 0.1.0.
func upgradedSnapshot() Snapshot {
	s := readySnapshot()
	s.VLLMService.Spec.Image = "vllm/vllm-openai:v0.33.0"
	s.Deployment.Annotations = nil
	setDeployment(s.Deployment, s.VLLMService, defaultsInitial)
	return s
}

func TestNewDefaultsWaitForTheUser(t *testing.T) {
	type step func(*Snapshot)
	writeStatus := func(s *Snapshot) { s.VLLMService.Status = Compute(*s, now).Status }
	writeDeployment := func(s *Snapshot) { s.Deployment, _ = deploymentUpdate(*s) }
	pass := func(s *Snapshot) {
		status := Compute(*s, now).Status
		writeDeployment(s)
		s.VLLMService.Status = status
	}
	scale := func(s *Snapshot) { *s.VLLMService.Spec.Replicas++ }
	removeRoute := func(s *Snapshot) { s.VLLMService.Spec.GatewayRef = nil }
	newImage := func(s *Snapshot) { s.VLLMService.Spec.Image = "vllm/vllm-openai:v0.34.0" }
	oldImage := func(s *Snapshot) { s.VLLMService.Spec.Image = upgradedSnapshot().VLLMService.Spec.Image }
	newLabel := func(s *Snapshot) { s.VLLMService.Spec.Labels = map[string]string{"team": "chat"} }
	newAnnotation := func(s *Snapshot) { s.VLLMService.Spec.PodAnnotations = map[string]string{"team": "chat"} }
	policy := func(s *Snapshot) { s.Deployment.Spec.Template.Spec.Containers[0].Image = "mirror.example/vllm" }
	loseStatus := func(s *Snapshot) { s.VLLMService.Status = v1alpha1.VLLMServiceStatus{} }
	undo := func(s *Snapshot) { s.Deployment = upgradedSnapshot().Deployment }
	downgrade := func(s *Snapshot) { setDeployment(s.Deployment, s.VLLMService, defaultsInitial) }

	for name, c := range map[string]struct {
		steps []step
		want  defaultsVersion
	}{
		"upgrade":                        {nil, defaultsInitial},
		"changes outside the template":   {[]step{pass, scale, removeRoute}, defaultsInitial},
		"scaling under a policy":         {[]step{policy, pass, policy, scale}, defaultsInitial},
		"upgrade after a downgrade":      {[]step{pass, newImage, pass, downgrade, loseStatus}, defaultsInitial},
		"new image":                      {[]step{pass, newImage}, latestDefaults},
		"new image, taken back":          {[]step{pass, newImage, pass, oldImage}, defaultsInitial},
		"taken back, and set again":      {[]step{pass, newImage, pass, oldImage, pass, newImage}, latestDefaults},
		"taken back with another edit":   {[]step{pass, newImage, pass, oldImage, newLabel}, latestDefaults},
		"new annotation":                 {[]step{pass, newAnnotation}, latestDefaults},
		"new label":                      {[]step{pass, newLabel}, latestDefaults},
		"new image under a policy":       {[]step{policy, pass, policy, newImage}, latestDefaults},
		"failed write of the Deployment": {[]step{pass, newImage, writeStatus}, latestDefaults},
		"failed write of the status":     {[]step{pass, newImage, writeDeployment}, latestDefaults},
		"lost status under a policy":     {[]step{pass, newImage, pass, policy, loseStatus}, latestDefaults},
		"kubectl rollout undo":           {[]step{pass, newImage, pass, undo}, latestDefaults},
	} {
		t.Run(name, func(t *testing.T) {
			s := upgradedSnapshot()
			for _, step := range c.steps {
				step(&s)
			}
			for i := range 2 {
				pass(&s)
				if !hasTemplate(s.Deployment, s.VLLMService, c.want) {
					t.Fatalf("pass %d: want the defaults of version %d, got %v", i, c.want, s.Deployment.Spec.Template.Spec)
				}
			}
		})
	}
}

func TestDefaultsOfEachReleaseWaitForTheUser(t *testing.T) {
	for released, next := range map[defaultsVersion]defaultsVersion{
		defaultsExitLog: defaultsNoSubPath, defaultsOpenRequests: defaultsNoSubPathOpenRequests,
		defaultsEngine: defaultsNoSubPath, defaultsEngineOpenRequests: defaultsNoSubPathOpenRequests,
		defaultsNoShell: defaultsNoSubPath, defaultsNoShellOpenRequests: defaultsNoSubPathOpenRequests,
	} {
		s := upgradedSnapshot()
		spec := &s.VLLMService.Spec
		spec.ExtraArgs = []string{"--data-parallel-size=2"}
		setDeployment(s.Deployment, s.VLLMService, released)
		s.VLLMService.Status.PodDefaults.Version = int32(released)
		expect := func(after string, want defaultsVersion) {
			t.Helper()
			for range 2 {
				status := Compute(s, now).Status
				s.Deployment, _ = deploymentUpdate(s)
				s.VLLMService.Status = status
				if !hasTemplate(s.Deployment, s.VLLMService, want) || status.PodDefaults.Version != int32(want) {
					t.Fatalf("version %d after %s: want version %d, got %+v and %v", released, after, want, status.PodDefaults, s.Deployment.Spec.Template.Spec)
				}
			}
		}
		expect("the upgrade", released)
		*spec.Replicas++
		expect("scaling", released)
		spec.Image = "vllm/vllm-openai:v0.34.0"
		expect("a new image", next)
		spec.Image = upgradedSnapshot().VLLMService.Spec.Image
		expect("its reversal", released)
	}
}

// With maxDrainSeconds, versions with and without the wait have the same template.
func TestAnUpgradeAddsNoWaitBehindAnotherGateway(t *testing.T) {
	s := upgradedSnapshot()
	s.VLLMService.Spec.GatewayRef.MaxDrainSeconds = new(int32(60))
	setDeployment(s.Deployment, s.VLLMService, defaultsExitLog)
	s.VLLMService.Status.PodDefaults.Version = int32(defaultsExitLog)
	if got := defaultsFor(s); got != defaultsExitLog {
		t.Errorf("got version %d, want %d", got, defaultsExitLog)
	}
}

// Clusters store these templates and their hashes. A change of either restarts models at an upgrade.
func TestReleasedDefaultsNeverChange(t *testing.T) {
	want := [defaultsOpenRequests + 1]string{
		defaultsInitial: "48fbcc09b437aefc", defaultsDrain: "b2cb7a2d93840386", defaultsStart: "c5008faed389f5a3", defaultsExitLog: "94dc4562a4360672",
		defaultsOpenRequests: "70c6405eefa4fdee",
	}
	for version, hash := range want {
		if got := templateHash(upgradedSnapshot().VLLMService, defaultsVersion(version)); got != hash {
			t.Errorf("version %d has the hash %s, want %s", version, got, hash)
		}
	}
}

// The model has weights and adapters, whose init container runs a shell in these versions.
func TestDefaultsOfGangway05NeverChange(t *testing.T) {
	v := withWeights(downloadedSnapshot(), nil, now).VLLMService
	v.Spec.Image, v.Spec.Env = "vllm/vllm-openai:v0.36.0", append(v.Spec.Env, corev1.EnvVar{Name: engine.VLLMAdapterFolder, Value: "/adapters"})
	for version, hash := range map[defaultsVersion]string{defaultsEngine: "1249b05639694113", defaultsEngineOpenRequests: "bcb51b61037f03fb"} {
		if got := templateHash(v, version); got != hash {
			t.Errorf("version %d has the hash %s, want %s", version, got, hash)
		}
	}
}

// With adapters in a directory, the Pod mounts the model's own folder a second time, beside the compile cache.
func TestOnlyNewTemplatesAvoidSubPathsOfAHostPath(t *testing.T) {
	s := downloadedSnapshot()
	v := s.VLLMService
	v.Spec.Image, v.Spec.Env = "vllm/vllm-openai:v0.36.0", append(v.Spec.Env, corev1.EnvVar{Name: engine.VLLMAdapterFolder, Value: "/adapters"})
	v.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", HostPath: "/var/lib/models"}
	mountWeights(v, &weights.Output{Commit: strings.Repeat("a", 40)})
	// mounted returns the host directory of each mount, and counts the subPaths.
	mounted := func(version defaultsVersion) (folders map[string]string, subPaths int) {
		pod, folders := podSpec(v, version), map[string]string{}
		for _, m := range pod.Containers[0].VolumeMounts {
			volume := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })]
			if volume.HostPath != nil {
				folders[fmt.Sprint(m.MountPath, m.ReadOnly)] = path.Join(volume.HostPath.Path, m.SubPath)
				subPaths += min(len(m.SubPath), 1)
			}
		}
		return folders, subPaths
	}
	released, releasedSubPaths := mounted(defaultsNoShell)
	latest, latestSubPaths := mounted(latestDefaults)
	if releasedSubPaths != 2 || latestSubPaths != 0 || !maps.Equal(released, latest) {
		t.Errorf("got %d subPaths in %v and then %d in %v, want 2 and then 0 for the same directories", releasedSubPaths, released, latestSubPaths, latest)
	}
}

func TestOnlyNewTemplatesCacheBytecodeAndFlashInferKernels(t *testing.T) {
	v := downloadedSnapshot().VLLMService
	v.Spec.Image, v.Spec.Weights = "vllm/vllm-openai:v0.36.0", &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", HostPath: "/var/lib/models"}
	mountWeights(v, &weights.Output{Commit: strings.Repeat("a", 40)})
	for version, want := range map[defaultsVersion]bool{defaultsNoShellOpenRequests: false, latestDefaults: true} {
		env := podSpec(v, version).Containers[0].Env
		for _, name := range []string{"PYTHONPYCACHEPREFIX", "FLASHINFER_WORKSPACE_BASE"} {
			if got := slices.ContainsFunc(env, func(v corev1.EnvVar) bool { return v.Name == name }); got != want {
				t.Errorf("version %d sets %s: %t, want %t", version, name, got, want)
			}
		}
	}
}
