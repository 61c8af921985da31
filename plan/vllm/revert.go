package vllm

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/templatematch"
)

// If a user reverts an unfinished rollout, the old Pods stay only if the Deployment gets exactly the template of their ReplicaSet.
// Any release may have written that template, with its own defaults, download script and queue, and without a record of them. So the
// spec is compared with the ReplicaSets themselves.

// revertedTemplate detects a revert. If the spec, with some version of the defaults, produces the template of running Pods, it returns
// that template and that version. It returns nil if no template matches, or if the Deployment already matches the spec.
func revertedTemplate(s Snapshot) (*corev1.PodTemplateSpec, defaultsVersion) {
	v := s.VLLMService
	template, version := findRunningTemplate(s, func(old *appsv1.Deployment, version defaultsVersion) bool {
		return hasTemplate(old, v, version)
	})
	if template == nil || slices.ContainsFunc(candidateDefaults(s), func(c defaultsVersion) bool { return hasTemplate(s.Deployment, v, c) }) {
		return nil, 0
	}
	return template, version
}

// revertedDefaults is like revertedTemplate, but also matches templates to which an admission policy has added fields. It can mistake the
// removal of a setting for a revert, so it returns only the version of the defaults and not the template.
func revertedDefaults(s Snapshot) (defaultsVersion, bool) {
	v := s.VLLMService
	template, version := findRunningTemplate(s, func(old *appsv1.Deployment, version defaultsVersion) bool {
		wanted := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Labels: podLabels(v), Annotations: podAnnotations(old, v)},
			Spec:       initcontainer.WithoutScript(podSpec(v, version)),
		}
		return templatematch.Match(wanted, &corev1.Pod{ObjectMeta: old.Spec.Template.ObjectMeta, Spec: initcontainer.WithoutScript(old.Spec.Template.Spec)}) > 0
	})
	return version, template != nil
}

// findRunningTemplate returns the first combination of a running template and a defaults version that the matches
// function accepts. It passes each template to matches inside a Deployment, without Kueue's metadata.
func findRunningTemplate(s Snapshot, matches func(*appsv1.Deployment, defaultsVersion) bool) (*corev1.PodTemplateSpec, defaultsVersion) {
	templates := s.RunningTemplates
	for i := range templates {
		old := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Template: *templates[i].DeepCopy()}}
		if isSubmitted(&old.Spec.Template, s) {
			withdraw(&old.Spec.Template, s)
		}
		// Annotations from other clients are compared too, so that a revert does not undo a restart.
		if !maps.Equal(old.Spec.Template.Annotations, podAnnotations(s.Deployment, s.VLLMService)) {
			continue
		}
		for _, version := range candidateDefaults(s) {
			if matches(old, version) {
				return &templates[i], version
			}
		}
	}
	return nil, 0
}

// candidateDefaults returns the defaults versions that the model can have, newest first.
func candidateDefaults(s Snapshot) (versions []defaultsVersion) {
	newest := newestDefaults(s)
	for version := newest; version >= defaultsInitial; version-- {
		if newest.includes(version) {
			versions = append(versions, version)
		}
	}
	return versions
}
