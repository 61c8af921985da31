package capacity

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/words"
)

// RaiseQuota is the suggested fix for any exceeded ResourceQuota.
const RaiseQuota = "raise the quota"

// String returns a text such as "quota team has 3 of requests.nvidia.com/gpu left".
func (e Excess) String() string {
	return fmt.Sprintf("%s %s has %s of %s left", e.Kind, e.Name, Format(e.Resource, e.Left()), e.Key)
}

func (e Excess) why(namespace string) string {
	why := fmt.Sprintf("%s, but %s; the limit is %s", e, areNeeded(Format(e.Resource, e.Needed)), Format(e.Resource, e.Most))
	if len(e.Holders) > 0 {
		why += ", of which " + DescribeHolders(e.Holders, e.Resource, namespace)
	}
	return why
}

// explain describes the quotas and queues that the Pods would exceed, and suggests fixes. The Account is empty if the
// Pods do not exceed any.
func (l Limits) explain(pods []*corev1.Pod, scalers ScalerLookup) Account {
	a := Account{Exceeded: l.Exceeded(pods)}
	if len(a.Exceeded) == 0 {
		return a
	}
	namespace := pods[0].Namespace
	a.Lack = "its " + a.Exceeded[0].Kind
	for _, e := range a.Exceeded {
		a.Why = append(a.Why, e.why(namespace))
	}
	l = l.Without(isTerminating)
	var raises []string
	var holders []Holder
	for _, e := range l.Exceeded(pods) {
		raises = append(raises, map[string]string{KindQuota: RaiseQuota, KindQueue: "raise the queue's capability"}[e.Kind])
		holders = append(holders, e.Holders...)
	}
	if len(raises) == 0 {
		a.Why = append(a.Why, "terminating Pods will free up enough quota")
		return a
	}
	a.Ways = []string{words.Join(slices.Compact(raises))}
	suffice := func(gone func(*corev1.Pod) bool) bool { return l.Without(gone).FirstExceeded(pods) == nil }
	if owners := fewestOwners(holders, OwnerOf(pods[0]), suffice); len(owners) > 0 {
		a.Ways = append(a.Ways, removal(owners, namespace, scalers))
	}
	return a
}
