package volcano

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
)

// LimitedQueues converts the Volcano queues that have a capability (a resource limit) for the free capacity estimate in
// package capacity.
func LimitedQueues(queues []QueueObject) (limited []capacity.Queue) {
	parents, descendants := map[string]string{}, map[string][]string{}
	for i := range queues {
		parents[queues[i].Name] = queues[i].Spec.Parent
	}
	for name, ancestor := range parents {
		for depth := 0; ancestor != "" && depth < maxQueueDepth; depth++ {
			descendants[ancestor] = append(descendants[ancestor], name)
			ancestor = parents[ancestor]
		}
	}
	for i := range queues {
		if q := &queues[i]; hasLimit(q) {
			limited = append(limited, capacity.Queue{Name: q.Name, Descendants: descendants[q.Name], Capability: q.Spec.Capability, Allocated: q.Status.Allocated})
		}
	}
	return limited
}

// QueuedGang converts a PodGroup for the free capacity estimate in package capacity.
func QueuedGang(pg *PodGroup) capacity.Gang {
	state := API.State(pg)
	owner := ptr.Deref(metav1.GetControllerOfNoCopy(pg), metav1.OwnerReference{})
	g := capacity.Gang{
		Namespace: pg.Namespace, Name: pg.Name,
		Queue:       state.Queue,
		IsAdmitted:  state.Phase != string(schedulingv1beta1.PodGroupPending),
		FollowsPods: owner.Kind == workloadv1alpha1.ModelServingKind || owner.Kind == "ReplicaSet",
	}
	if pg.Status.Phase == schedulingv1beta1.PodGroupInqueue {
		g.Reserved = ptr.Deref(pg.Spec.MinResources, nil)
	}
	return g
}
