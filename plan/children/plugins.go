package children

import (
	"crypto/sha1"
	"encoding/hex"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

const lwsPrefix = "leaderworkerset.sigs.k8s.io/"

func applyPlugins(ms *workloadv1alpha1.ModelServing, t revision.Template, pod *corev1.Pod, id PodID) {
	for _, p := range t.Plugins {
		switch {
		case !plugins.Applies(p, id.Role, id.Index == 0):
		case p.Name == plugins.PodTweaks:
			tweaks, _ := plugins.TweaksOf(p) // The error can be ignored, because a revision's template contains only valid plugins.
			tweak(pod, tweaks)
		case p.Name == plugins.LWSLabels:
			addLWSLabels(ms, pod, id)
		}
	}
	if _, discovery := HeadlessServices(ms, t, id.Role); discovery {
		pod.Spec.Hostname = pod.Name
		pod.Spec.Subdomain = names.DiscoveryService(names.Group(ms.Name, id.Group), names.RoleReplica(id.Role, id.Replica))
	}
}

func tweak(pod *corev1.Pod, t plugins.Tweaks) {
	if t.RuntimeClassName != "" {
		pod.Spec.RuntimeClassName = &t.RuntimeClassName
	}
	for key, value := range t.Annotations {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, key, value)
	}
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			// Append without removing duplicates: the last variable with a name wins, and it can refer to the earlier
			// value.
			containers[i].Env = append(containers[i].Env, t.Env...)
		}
	}
}

// addLWSLabels sets the labels that the Pod would have in a LeaderWorkerSet, except those that the template already
// sets.
func addLWSLabels(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, id PodID) {
	set := ms.Name
	for _, owner := range ms.OwnerReferences {
		if owner.Kind == "LeaderWorkerSet" {
			set = owner.Name
		}
	}
	key := sha1.Sum([]byte(ms.Namespace + "/" + names.Group(set, id.Group)))
	for name, value := range map[string]string{
		"name": set, "group-index": strconv.Itoa(id.Group), "worker-index": strconv.Itoa(id.Index), "group-key": hex.EncodeToString(key[:]),
	} {
		if _, exists := pod.Labels[lwsPrefix+name]; !exists {
			pod.Labels[lwsPrefix+name] = value
		}
	}
}
