package capacity

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// labelLeaderWorkerSet names the LeaderWorkerSet that a Pod belongs to. The Pod's owner reference is not enough,
// because a LeaderWorkerSet has a StatefulSet for each of its groups.
const labelLeaderWorkerSet = "leaderworkerset.sigs.k8s.io/name"

// OwnerOf returns the object that a user would scale or delete to remove a Pod, as far as the Pod's own labels and
// owner reference show.
func OwnerOf(pod *corev1.Pod) modelinfo.ID {
	for _, top := range [...]struct{ label, kind string }{
		{podmeta.LabelModelServing, modelinfo.ModelServing}, {podmeta.LabelVLLMService, modelinfo.VLLMService}, {labelLeaderWorkerSet, "leaderworkerset"},
	} {
		if name := pod.Labels[top.label]; name != "" {
			return modelinfo.ID{Namespace: pod.Namespace, Kind: top.kind, Name: name}
		}
	}
	controller := metav1.GetControllerOfNoCopy(pod)
	if controller == nil || controller.Kind == "Node" {
		return modelinfo.ID{Namespace: pod.Namespace, Kind: "pod", Name: pod.Name}
	}
	deployment, hasHash := strings.CutSuffix(controller.Name, "-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
	if controller.Kind == "ReplicaSet" && hasHash {
		return modelinfo.ID{Namespace: pod.Namespace, Kind: "deployment", Name: deployment}
	}
	return modelinfo.ID{Namespace: pod.Namespace, Kind: strings.ToLower(controller.Kind), Name: controller.Name}
}

// Holder is a workload, and the amount of a resource that its Pods use.
type Holder struct {
	Owner  modelinfo.ID
	Amount int64
}

// Holders returns how much of a resource the given Pods occupy on nodes, summed by owner and with the largest amount
// first.
func Holders(pods []*corev1.Pod, resource corev1.ResourceName) []Holder {
	return (*DRA)(nil).holders(pods, resource)
}

func (d *DRA) holders(pods []*corev1.Pod, resource corev1.ResourceName) []Holder {
	amounts := map[modelinfo.ID]int64{}
	for _, pod := range pods {
		if amount := d.Requests(pod)[resource]; amount > 0 && IsHolding(pod) {
			amounts[OwnerOf(pod)] += amount
		}
	}
	return largestFirst(amounts)
}

func largestFirst(amounts map[modelinfo.ID]int64) []Holder {
	holders := make([]Holder, 0, len(amounts))
	for owner, amount := range amounts {
		holders = append(holders, Holder{owner, amount})
	}
	slices.SortFunc(holders, func(a, b Holder) int {
		return cmp.Or(cmp.Compare(b.Amount, a.Amount), a.Owner.Compare(b.Owner))
	})
	return holders
}
