package vllm

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

func TestAnEditThatIsTakenBackStartsNoDownload(t *testing.T) {
	t.Run("earlier defaults", func(t *testing.T) { takeEditsBack(t, defaultsEngine) })
	t.Run("only an earlier script", func(t *testing.T) { takeEditsBack(t, latestDefaults) })
}

func takeEditsBack(t *testing.T, version defaultsVersion) {
	const earlierScript = "the script of an earlier release"
	s := inPodSnapshot()
	spec := &s.VLLMService.Spec
	setDeployment(s.Deployment, withWeights(s, nil, now).VLLMService, version)
	s.Deployment.Annotations[annotationDefaults] = itoa(int32(version))
	s.VLLMService.Status.PodDefaults.Version = int32(version)
	initcontainer.Of(&s.Deployment.Spec.Template.Spec).Command[2] = earlierScript
	released, image := s.Deployment.Spec.Template.DeepCopy(), spec.Image

	// No rollout ends by itself.
	setImage := func(image string) {
		spec.Image = image
		for range 2 {
			status := Compute(s, now).Status
			if updated, changed := deploymentUpdate(withWeights(s, nil, now)); changed {
				s.Deployment = updated
				s.Deployment.Generation++
			}
			s.VLLMService.Status = status
		}
	}
	setImage(image)
	for range 2 {
		setImage("vllm/vllm-openai:wrong")
		setImage("vllm/vllm-openai:also-wrong")
		if initcontainer.Of(&s.Deployment.Spec.Template.Spec).Command[2] == earlierScript {
			t.Error("new Pods get the earlier script")
		}
		setImage(image)
		if diff := cmp.Diff(*released, s.Deployment.Spec.Template); diff != "" {
			t.Fatalf("the template (-before the edits +after their reversal):\n%s", diff)
		}
	}

	setImage("vllm/vllm-openai:next")
	s.Deployment.Status.ObservedGeneration = s.Deployment.Generation
	setImage("vllm/vllm-openai:later")
	if command := s.Deployment.Annotations[annotationPreviousPod]; command != "" {
		t.Errorf("the Deployment keeps a command that no Pod has: %s", command)
	}
}
