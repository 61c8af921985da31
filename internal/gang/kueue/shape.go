package kueue

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// A Workload has one PodSet for the entry Pods of each role, and one for its workers. A new Pod can take the place of an old one,
// and so keep its quota, only if it has the same PodSet name.
//
// By default, Kueue derives that name from a hash of the Pod, which includes the node affinity. Gangway changes the affinity of
// individual Pods, for example to avoid a node with a broken GPU, and Kueue would not accept such a Pod as a replacement. So
// Gangway names the PodSets itself. The name changes only with what Kueue's admission depends on, so a new image or flag keeps the
// quota.

// MaxPodSets is the most PodSets that Kueue accepts in one Workload.
const MaxPodSets = 18

const (
	hashLength = 6
	// entrySuffix and workerSuffix separate the role from the hash in a PodSet name. They are short because the name is
	// limited to 63 characters.
	entrySuffix  = "-e"
	workerSuffix = "-w"
)

// shape is a role name and a hash of everything that Kueue's admission depends on. Role replicas with the same shape
// can use each other's quota.
type shape struct{ role, hash string }

// newShape computes the shape of a role replica. pods holds the replica's entry Pod and, if it has workers, one worker
// Pod.
func newShape(role string, workers int, queue, priorityClass string, pods []*corev1.Pod) shape {
	parts := []any{workers, queue, priorityClass}
	for _, pod := range pods {
		s := &pod.Spec
		parts = append(parts,
			resourcesOf(s.InitContainers), resourcesOf(s.Containers), s.Resources, s.ResourceClaims, s.RuntimeClassName,
			s.NodeSelector, s.Affinity, s.Tolerations, s.PriorityClassName, onlyKueueKeys(pod.Labels), onlyKueueKeys(pod.Annotations))
	}
	encoded, _ := json.Marshal(parts) // API types can always be encoded.
	sum := sha256.Sum256(encoded)
	return shape{role, strings.ToLower(base32.StdEncoding.EncodeToString(sum[:])[:hashLength])}
}

// resourcesOf returns the requests, limits and restart policy of each container. It includes containers without
// resources, because a LimitRange can give them requests that Kueue must count.
func resourcesOf(containers []corev1.Container) (all []any) {
	for i := range containers {
		c := &containers[i]
		all = append(all, c.Resources.Requests, c.Resources.Limits, c.RestartPolicy)
	}
	return all
}

func onlyKueueKeys(metadata map[string]string) map[string]string {
	kept := map[string]string{}
	maps.Copy(kept, metadata)
	maps.DeleteFunc(kept, func(key, _ string) bool { return !strings.HasPrefix(key, Prefix) })
	return kept
}

// shapeOfPodSet parses a PodSet name that shape.podSet has built. It returns the zero value for a name that is too
// short.
func shapeOfPodSet(name string) shape {
	end := len(name) - hashLength - len(entrySuffix)
	if end < 0 {
		return shape{}
	}
	return shape{name[:end], name[len(name)-hashLength:]}
}

func (s shape) podSet(isEntry bool) string {
	if isEntry {
		return s.role + entrySuffix + s.hash
	}
	return s.role + workerSuffix + s.hash
}

// pods returns the number of Pods that one role replica has in each PodSet.
func (s shape) pods(workers int) podCounts {
	counts := podCounts{s.podSet(true): 1}
	if workers > 0 {
		counts[s.podSet(false)] = workers
	}
	return counts
}

// podCounts maps the names of PodSets to numbers of Pods.
type podCounts map[string]int

func (c podCounts) add(other podCounts) {
	for name, n := range other {
		c[name] += n
	}
}

func (c podCounts) total() (total int) {
	for _, n := range c {
		total += n
	}
	return total
}
