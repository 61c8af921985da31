package vllm

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

const workingImage, wrongImage = "vllm/vllm-openai:v0.36.0", "vllm/vllm-openai:typo"

// stuckRollout is a model whose old Pods serve, while the Pods of wrongImage do not start.
type stuckRollout struct {
	Snapshot
	// working is the template of the old Pods.
	working corev1.PodTemplateSpec
	policy  func(*corev1.PodSpec)
}

// newStuckRollout returns what releases with these defaults have left behind. The policy changes each template that is written.
func newStuckRollout(ofOldPods, ofNewPods defaultsVersion, policy func(*corev1.PodSpec)) *stuckRollout {
	r := &stuckRollout{Snapshot: inPodSnapshot(), policy: policy}
	if ofOldPods < defaultsEngine {
		r.Snapshot = readySnapshot()
	}
	write := func(image string, version defaultsVersion) corev1.PodTemplateSpec {
		r.VLLMService.Spec.Image = image
		setDeployment(r.Deployment, withWeights(r.Snapshot, nil, now).VLLMService, version)
		r.Deployment.Annotations[annotationDefaults] = itoa(int32(version))
		r.VLLMService.Status.PodDefaults.Version = int32(version)
		policy(&r.Deployment.Spec.Template.Spec)
		return *r.Deployment.Spec.Template.DeepCopy()
	}
	r.working = write(workingImage, ofOldPods)
	r.RunningTemplates = []corev1.PodTemplateSpec{r.working, write(wrongImage, ofNewPods)}
	r.Deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: r.Deployment.Generation, Replicas: 2, UpdatedReplicas: 1, ReadyReplicas: 1}
	return r
}

// setImage returns the template after several passes.
func (r *stuckRollout) setImage(image string) corev1.PodTemplateSpec {
	r.VLLMService.Spec.Image = image
	for range 3 {
		status := Compute(r.Snapshot, now).Status
		r.Deployment, _ = deploymentUpdate(decide(r.Snapshot, nil, now))
		r.policy(&r.Deployment.Spec.Template.Spec)
		r.VLLMService.Status = status
	}
	return r.Deployment.Spec.Template
}

func expectTemplate(t *testing.T, after string, want, got corev1.PodTemplateSpec) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the template after %s (-want +got):\n%s", after, diff)
	}
}

func noPolicy(*corev1.PodSpec) {}

func TestRevertingAStuckRolloutOfAnyReleaseKeepsTheOldPods(t *testing.T) {
	for ofNewPods := range defaultsNoSubPathOpenRequests + 1 {
		for ofOldPods := range ofNewPods + 1 {
			if !ofNewPods.includes(ofOldPods) {
				continue
			}
			t.Run(fmt.Sprintf("from %d to %d", ofOldPods, ofNewPods), func(t *testing.T) {
				r := newStuckRollout(ofOldPods, ofNewPods, noPolicy)
				expectTemplate(t, "the upgrade", *r.Deployment.Spec.Template.DeepCopy(), r.setImage(wrongImage))
				expectTemplate(t, "the revert", r.working, r.setImage(workingImage))

				r = newStuckRollout(ofOldPods, ofNewPods, noPolicy)
				r.setImage(wrongImage)
				r.setImage("vllm/vllm-openai:v0.99.0")
				if got := defaultsVersion(r.VLLMService.Status.PodDefaults.Version); got < latestDefaults {
					t.Errorf("another edit gets the defaults of version %d", got)
				}
				expectTemplate(t, "another edit and the revert", r.working, r.setImage(workingImage))
			})
		}
	}
}

func TestRevertRestoresWhatTheSpecDoesNotDetermine(t *testing.T) {
	for name, change := range map[string]func(*corev1.PodTemplateSpec){
		"an earlier script": func(t *corev1.PodTemplateSpec) { initcontainer.Of(&t.Spec).Command[2] = "an earlier script" },
		"adjusted resources": func(t *corev1.PodTemplateSpec) {
			initcontainer.Of(&t.Spec).Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("0")}
		},
		"another queue": func(t *corev1.PodTemplateSpec) { kueue.Submit(&t.ObjectMeta, &t.Spec, "earlier", "") },
		"no queue":      func(*corev1.PodTemplateSpec) {},
	} {
		r := newStuckRollout(defaultsNoShell, defaultsNoShell, noPolicy)
		r.Kueue.Enabled, r.VLLMService.Labels = true, map[string]string{kueue.LabelQueue: "present"}
		working := &r.RunningTemplates[0]
		change(working)
		r.setImage(wrongImage)
		expectTemplate(t, "the revert to "+name, *working.DeepCopy(), r.setImage(workingImage))
	}
}

func TestRevertKeepsTheOldPodsUnderAPolicy(t *testing.T) {
	r := newStuckRollout(defaultsExitLog, defaultsNoShell, func(pod *corev1.PodSpec) { pod.PriorityClassName = "of-the-policy" })
	expectTemplate(t, "the upgrade", *r.Deployment.Spec.Template.DeepCopy(), r.setImage(wrongImage))
	expectTemplate(t, "the revert", r.working, r.setImage(workingImage))
}

func TestOldPodsDoNotUndoARestartOrNewDefaults(t *testing.T) {
	r := newStuckRollout(defaultsNoShell, latestDefaults, noPolicy)
	r.Deployment.Spec.Template.Annotations = map[string]string{"kubectl.kubernetes.io/restartedAt": "now"}
	if got := r.setImage(workingImage); len(got.Annotations) != 1 {
		t.Errorf("the template has the annotations %v", got.Annotations)
	}

	// Gangway 0.8.0 applied new defaults after a revert. An upgrade must not change the course of that rollout.
	r = newStuckRollout(defaultsNoShell, latestDefaults, noPolicy)
	r.VLLMService.Spec.Image = workingImage
	setDeployment(r.Deployment, withWeights(r.Snapshot, nil, now).VLLMService, latestDefaults)
	expectTemplate(t, "the upgrade", *r.Deployment.Spec.Template.DeepCopy(), r.setImage(workingImage))
}
