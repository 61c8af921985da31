package avoidnodes

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
)

// excludedAnnotation lists the nodes that Exclude has added to a Pod's required node affinity.
const excludedAnnotation = "gangway.dev/excluded-nodes"

// Exclude keeps a Pod off the given nodes with a required affinity. A preference is not enough after a model swap: the failing node's GPU
// is already free, so the scheduler would use it if the other node's GPU is released slightly later, as happens with DRA devices.
func Exclude(pod *corev1.Pod, nodes []string) {
	if len(nodes) > 0 {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, excludedAnnotation, strings.Join(nodes, ","))
		nodestate.Exclude(&pod.Spec, nodes)
	}
}

// ExcludesOthers reports whether Exclude keeps a Pod off any node other than the given ones.
func ExcludesOthers(pod *corev1.Pod, nodes []string) bool {
	return slices.ContainsFunc(listedIn(pod, excludedAnnotation), func(node string) bool { return !slices.Contains(nodes, node) })
}
