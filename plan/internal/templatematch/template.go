package templatematch

import (
	"bytes"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/avoidnodes"
	"github.com/gangway-serving/gangway/plan/names"
)

// Template returns one from which a Pod of a group can be created again. like is the Pod that the spec has for its role now.
//
// It returns nil where a copy is not safe. A container that like does not have may come from admission, which would add it
// again, and a value with the name of the group may fit only this Pod. Of the labels and annotations, which other
// controllers add to running Pods, it takes only those that like has.
func Template(pod, like *corev1.Pod, group string) *workloadv1alpha1.PodTemplateSpec {
	spec := avoidnodes.OriginalSpec(pod)
	removeAssigned(spec, &like.Spec, group)
	removeMergedLabels(spec, pod.Labels)
	RemoveReservedEnv(spec)
	sameName := func(a, b corev1.Container) bool { return a.Name == b.Name }
	sameContainers := slices.EqualFunc(spec.Containers, like.Spec.Containers, sameName) && slices.EqualFunc(spec.InitContainers, like.Spec.InitContainers, sameName)
	if !sameContainers || mentions(spec, group) && !mentions(&like.Spec, group) {
		return nil
	}
	return &workloadv1alpha1.PodTemplateSpec{
		Metadata: &workloadv1alpha1.PodMetadata{Labels: withKeysOf(pod.Labels, like.Labels), Annotations: withKeysOf(pod.Annotations, like.Annotations)},
		Spec:     *spec,
	}
}

// RemoveReservedEnv removes the variables that the controller adds to each container.
func RemoveReservedEnv(spec *corev1.PodSpec) {
	eachContainer(spec, func(c *corev1.Container) {
		c.Env = slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool { return slices.Contains(names.ReservedEnv(), v.Name) })
	})
}

// removeAssigned removes what the controller and Kubernetes give to each new Pod.
func removeAssigned(spec, like *corev1.PodSpec, group string) {
	spec.NodeName, spec.SchedulingGates, spec.SchedulingGroup = like.NodeName, like.SchedulingGates, like.SchedulingGroup
	if strings.HasPrefix(spec.Subdomain, group) {
		spec.Hostname, spec.Subdomain = "", "" // They are those of the plugin headless-service.
	}
	spec.Priority, spec.PreemptionPolicy, spec.Overhead, spec.EphemeralContainers = nil, nil, nil, nil
	initcontainer.RemovePreference(spec)
	const tokenVolume = "kube-api-access-"
	spec.Volumes = slices.DeleteFunc(spec.Volumes, func(v corev1.Volume) bool { return strings.HasPrefix(v.Name, tokenVolume) })
	eachContainer(spec, func(c *corev1.Container) {
		c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.Name, tokenVolume) })
	})
}

// removeMergedLabels removes what the API server has added to selectors for matchLabelKeys and mismatchLabelKeys. It adds
// that to each new Pod, and rejects one that then has a key twice.
func removeMergedLabels(spec *corev1.PodSpec, labels map[string]string) {
	remove := func(selector *metav1.LabelSelector, keys []string) {
		if selector != nil {
			selector.MatchExpressions = slices.DeleteFunc(selector.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool {
				return slices.Contains(keys, r.Key) && slices.Equal(r.Values, []string{labels[r.Key]})
			})
		}
	}
	for _, c := range spec.TopologySpreadConstraints {
		remove(c.LabelSelector, c.MatchLabelKeys)
	}
	affinity := ptr.Deref(spec.Affinity, corev1.Affinity{})
	near, apart := ptr.Deref(affinity.PodAffinity, corev1.PodAffinity{}), ptr.Deref(affinity.PodAntiAffinity, corev1.PodAntiAffinity{})
	terms := slices.Concat(near.RequiredDuringSchedulingIgnoredDuringExecution, apart.RequiredDuringSchedulingIgnoredDuringExecution)
	for _, t := range slices.Concat(near.PreferredDuringSchedulingIgnoredDuringExecution, apart.PreferredDuringSchedulingIgnoredDuringExecution) {
		terms = append(terms, t.PodAffinityTerm)
	}
	for _, t := range terms {
		remove(t.LabelSelector, slices.Concat(t.MatchLabelKeys, t.MismatchLabelKeys))
	}
}

func eachContainer(spec *corev1.PodSpec, visit func(*corev1.Container)) {
	for _, containers := range [][]corev1.Container{spec.InitContainers, spec.Containers} {
		for i := range containers {
			visit(&containers[i])
		}
	}
}

// mentions reports whether a value of a spec contains a text.
func mentions(spec *corev1.PodSpec, text string) bool {
	encoded, err := spec.Marshal()
	return err != nil || bytes.Contains(encoded, []byte(text))
}

func withKeysOf(values, keys map[string]string) map[string]string {
	kept := map[string]string{}
	for key := range keys {
		if value, ok := values[key]; ok {
			kept[key] = value
		}
	}
	return kept
}
