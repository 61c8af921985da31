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

// Template rebuilds a Pod template from a running Pod in the named group, so that the Pod can be created again. The
// like argument is the Pod that the present spec would produce for the same role.
//
// It returns nil if a copy is not safe. A container that is missing from the like Pod may come from an admission
// webhook, which would add it again. A value that contains the group's name may be valid only for this Pod.
//
// Other controllers add labels and annotations to running Pods, so only the keys that the like Pod also has are copied.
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

// RemoveReservedEnv removes the environment variables that the controller adds to each container.
func RemoveReservedEnv(spec *corev1.PodSpec) {
	eachContainer(spec, func(c *corev1.Container) {
		c.Env = slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool { return slices.Contains(names.ReservedEnv(), v.Name) })
	})
}

// removeAssigned removes the values that the controller and Kubernetes assign to each new Pod, such as its node and its
// service account token volume.
func removeAssigned(spec, like *corev1.PodSpec, group string) {
	spec.NodeName, spec.SchedulingGates, spec.SchedulingGroup = like.NodeName, like.SchedulingGates, like.SchedulingGroup
	if strings.HasPrefix(spec.Subdomain, group) {
		spec.Hostname, spec.Subdomain = "", "" // The headless-service plugin has set these fields.
	}
	spec.Priority, spec.PreemptionPolicy, spec.Overhead, spec.EphemeralContainers = nil, nil, nil, nil
	initcontainer.RemovePreference(spec, like)
	const tokenVolume = "kube-api-access-"
	spec.Volumes = slices.DeleteFunc(spec.Volumes, func(v corev1.Volume) bool { return strings.HasPrefix(v.Name, tokenVolume) })
	eachContainer(spec, func(c *corev1.Container) {
		c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.Name, tokenVolume) })
	})
}

// removeMergedLabels removes the expressions that the API server has added to label selectors for matchLabelKeys and
// mismatchLabelKeys. The API server adds them to each new Pod, and rejects a Pod that then has a key twice.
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

// mentions reports whether text occurs anywhere in a Pod spec. It also returns true if the spec cannot be encoded.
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
