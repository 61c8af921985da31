package volcano

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/gang"
)

// Volcano first admits a gang to its queue, and only then looks for nodes. It admits one if its minResources fit into the
// queue and into the cluster, beside what is allocated and beside the minResources of all gangs that it has admitted
// before. It never takes that back, so a gang that fits no node keeps others out for ever. Neither the status of the queue
// nor that of their PodGroups says so.

// Reservation is what Volcano keeps for a gang that it has admitted, and has found no nodes for.
type Reservation struct {
	Namespace, PodGroup string
	// Workload has the kind and the name of what controls the PodGroup.
	Workload  string
	Queue     string
	Resources corev1.ResourceList
}

// ReservationOf returns nil for a gang that has none, and for one that Volcano has not tried to place yet.
func ReservationOf(pg *PodGroup) *Reservation {
	if pg.Status.Phase != schedulingv1beta1.PodGroupInqueue || pg.Spec.MinResources == nil || unschedulableMessage(pg) == "" {
		return nil
	}
	return &Reservation{
		Namespace: pg.Namespace, PodGroup: pg.Name, Workload: workloadOf(pg),
		Queue: API.State(pg).Queue, Resources: *pg.Spec.MinResources,
	}
}

func workloadOf(pg *PodGroup) string {
	if owner := metav1.GetControllerOfNoCopy(pg); owner != nil {
		return fmt.Sprintf("%s %q", owner.Kind, owner.Name)
	}
	return fmt.Sprintf("PodGroup %q", pg.Name)
}

// SameReservation reports whether two versions of a PodGroup have the same.
func SameReservation(a, b *PodGroup) bool {
	return equality.Semantic.DeepEqual(ReservationOf(a), ReservationOf(b))
}

// KeepWaiting reduces a PodGroup for a cache of all of them. Of one that runs, only the name is left.
func KeepWaiting(pg *PodGroup) *PodGroup {
	kept := &PodGroup{ObjectMeta: metav1.ObjectMeta{Namespace: pg.Namespace, Name: pg.Name, ResourceVersion: pg.ResourceVersion}}
	if ReservationOf(pg) != nil || AwaitsAdmission(pg) {
		kept.OwnerReferences, kept.Status = pg.OwnerReferences, pg.Status
		kept.Spec.Queue, kept.Spec.MinResources = pg.Spec.Queue, pg.Spec.MinResources
	}
	return kept
}

// AwaitsAdmission reports whether Volcano has looked at a gang, and has not admitted it to its queue.
func AwaitsAdmission(pg *PodGroup) bool {
	return pg.Status.Phase == schedulingv1beta1.PodGroupPending && pg.Spec.MinResources != nil
}

// whyHeld names the reservations that keep a gang out of its queue. The message is empty if there are none. Like
// shortages, it leaves out the amounts of others.
func (q *Queue) whyHeld(pg *PodGroup) gang.Obstacle {
	switch {
	case !AwaitsAdmission(pg):
		return gang.Obstacle{}
	case len(q.Reservations) == 0:
		return q.ReportedBlocker
	}
	others := slices.DeleteFunc(slices.Clone(q.Reservations), func(r Reservation) bool {
		return r.Namespace == pg.Namespace && r.PodGroup == pg.Name // The two were read at different times.
	})
	if why := q.whyCapabilityIsHeld(pg, others); why != "" {
		return gang.Obstacle{Kind: gang.QueueReserved, Message: why}
	}
	return gang.Obstacle{Kind: gang.ClusterReserved, Message: q.whyClusterIsHeld(pg, others)}
}

// whyCapabilityIsHeld repeats Volcano's sum for the capability of the queue and of its ancestors.
func (q *Queue) whyCapabilityIsHeld(pg *PodGroup, others []Reservation) string {
	needed := *pg.Spec.MinResources
	for _, limit := range q.Limits {
		for _, name := range slices.Sorted(maps.Keys(limit.Capability)) {
			holders := slices.DeleteFunc(slices.Clone(others), func(r Reservation) bool {
				return !r.has(name) || r.Queue != q.Name && r.Queue != limit.Queue
			})
			need, capability := needed[name], limit.Capability[name]
			total := need.DeepCopy()
			for _, r := range holders {
				total.Add(r.Resources[name])
			}
			if len(holders) > 0 && !need.IsZero() && !limit.hasRoom(name, total) {
				return fmt.Sprintf("queue %q is held by %s: Volcano reserves %s for such gangs while they wait for nodes, and this one needs %s of the capability of %s"+
					queueHeldAdvice, limit.Queue, describeHolders(holders, pg.Namespace), name, &need, &capability)
			}
		}
	}
	return ""
}

// whyClusterIsHeld cannot repeat the sum, because the size of the cluster is not known here. So it names the reservations
// of the devices that the gang needs or, for a gang without devices, of any resource. The other gangs of the same model
// do not count: they mostly wait for the same nodes.
func (q *Queue) whyClusterIsHeld(pg *PodGroup, others []Reservation) string {
	needed := slices.Sorted(maps.Keys(ptr.Deref(pg.Spec.MinResources, nil)))
	isDevice := func(name corev1.ResourceName) bool { return strings.Contains(string(name), "/") }
	if slices.ContainsFunc(needed, isDevice) {
		needed = slices.DeleteFunc(needed, func(name corev1.ResourceName) bool { return !isDevice(name) })
	}
	for _, name := range needed {
		holders := slices.DeleteFunc(slices.Clone(others), func(r Reservation) bool {
			isSameModel := r.Namespace == pg.Namespace && r.Workload == workloadOf(pg)
			return isSameModel || !r.has(name)
		})
		if len(holders) > 0 {
			return fmt.Sprintf("queue %q has not admitted the gang, and may be held by %s: Volcano reserves %s of the cluster for such gangs while they wait for nodes"+
				clusterHeldAdvice, q.Name, describeHolders(holders, pg.Namespace), name)
		}
	}
	return ""
}

func (r Reservation) has(name corev1.ResourceName) bool {
	amount := r.Resources[name]
	return amount.Sign() > 0
}

// describeHolders names only the gangs in one namespace, because those who read its status may not read others.
func describeHolders(holders []Reservation, namespace string) string {
	var named []string
	for _, r := range holders {
		if r.Namespace == namespace {
			named = append(named, r.Workload)
		}
	}
	hasOtherNamespace := len(named) < len(holders)
	slices.Sort(named)
	named = slices.Compact(named)
	const maxNamed = 3
	if len(named) > maxNamed {
		named = append(named[:maxNamed], "more")
	}
	if hasOtherNamespace {
		named = append(named, "a PodGroup in another namespace")
	}
	return strings.Join(named, " and ")
}

// Advice returns the fix for an obstacle that blames the queue, or "" for any other obstacle.
func Advice(kind gang.ObstacleKind) string {
	const find = "to find those gangs, look for the Inqueue phase in kubectl get podgroups.scheduling.volcano.sh -A"
	switch kind {
	case gang.QueueReserved:
		return "shrink or delete the gangs that are blocking the queue, raise its capability, or use another queue; " + find
	case gang.QueueShortage:
		return "raise the queue's capability, free up resources in the queue, use another queue, or lower the resource requests"
	case gang.ClusterReserved:
		return "shrink or delete the gangs that are blocking the queue, or add nodes if the existing ones are full; " + find
	default:
		return ""
	}
}
