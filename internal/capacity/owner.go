package capacity

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/naming"
)

// Owner is the object that a user would scale or delete to remove a Pod.
type Owner struct {
	// Kind is as kubectl takes it: KindModelServing, KindVLLMService, or such as "deployment", "job" and "pod".
	Namespace, Kind, Name string
}

// The kinds of Gangway's models.
const (
	KindModelServing = "ms"
	KindVLLMService  = "vllm"
)

// labelLeaderWorkerSet is on the Pods of a LeaderWorkerSet, which has a StatefulSet for each of its groups.
const labelLeaderWorkerSet = "leaderworkerset.sigs.k8s.io/name"

// OwnerOf returns the owner of a Pod, as far as the Pod itself tells.
func OwnerOf(pod *corev1.Pod) Owner {
	for _, top := range [...]struct{ label, kind string }{
		{naming.LabelModelServing, KindModelServing}, {naming.LabelVLLMService, KindVLLMService}, {labelLeaderWorkerSet, "leaderworkerset"},
	} {
		if name := pod.Labels[top.label]; name != "" {
			return Owner{pod.Namespace, top.kind, name}
		}
	}
	controller := metav1.GetControllerOfNoCopy(pod)
	if controller == nil || controller.Kind == "Node" {
		return Owner{pod.Namespace, "pod", pod.Name}
	}
	deployment, hasHash := strings.CutSuffix(controller.Name, "-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
	if controller.Kind == "ReplicaSet" && hasHash {
		return Owner{pod.Namespace, "deployment", deployment}
	}
	return Owner{pod.Namespace, strings.ToLower(controller.Kind), controller.Name}
}

// String returns such as "ms/llama".
func (o Owner) String() string { return o.Kind + "/" + o.Name }

// SeenFrom adds the owner's namespace if it is not the reader's.
func (o Owner) SeenFrom(namespace string) string {
	if o.Namespace == namespace {
		return o.String()
	}
	return o.String() + " in namespace " + o.Namespace
}

// Holder is an owner, and how much of a resource its Pods hold.
type Holder struct {
	Owner
	Amount int64
}

// Holders returns who holds a resource with some Pods, the largest holder first.
func Holders(pods []*corev1.Pod, resource corev1.ResourceName) []Holder {
	amounts := map[Owner]int64{}
	for _, pod := range pods {
		if amount := Requests(pod)[resource]; amount > 0 && IsHolding(pod) {
			amounts[OwnerOf(pod)] += amount
		}
	}
	return largestFirst(amounts)
}

func largestFirst(amounts map[Owner]int64) []Holder {
	holders := make([]Holder, 0, len(amounts))
	for owner, amount := range amounts {
		holders = append(holders, Holder{owner, amount})
	}
	slices.SortFunc(holders, func(a, b Holder) int {
		return cmp.Or(cmp.Compare(b.Amount, a.Amount), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	return holders
}
