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

// Volcano first admits a gang to its queue, and only then looks for nodes. It admits a gang if the gang's minResources
// fit into both the queue and the cluster, in addition to the allocated resources and the minResources of all gangs
// that it admitted earlier. Volcano never revokes an admission, so a gang that does not fit on any node keeps other
// gangs out forever. Neither the queue's status nor the status of the blocked PodGroups shows this.

// Reservation describes the resources that Volcano sets aside for a gang that it has admitted to a queue, but has not
// found nodes for.
type Reservation struct {
	Namespace, PodGroup string
	// Workload is the kind and name of the PodGroup's controlling owner, or of the PodGroup itself if it has none,
	// formatted for messages.
	Workload  string
	Queue     string
	Resources corev1.ResourceList
}

// ReservationOf returns the resources that Volcano has reserved for a PodGroup. It returns nil if there is no
// reservation, or if Volcano has not yet tried to schedule the gang.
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

// SameReservation reports whether two versions of a PodGroup have the same Reservation.
func SameReservation(a, b *PodGroup) bool {
	return equality.Semantic.DeepEqual(ReservationOf(a), ReservationOf(b))
}

// KeepWaiting returns a trimmed copy of a PodGroup, for the cache of all PodGroups in the cluster. A waiting gang keeps
// the fields that describe its reservation. Any other gang keeps only its namespace, name and resourceVersion.
func KeepWaiting(pg *PodGroup) *PodGroup {
	kept := &PodGroup{Namespace: pg.Namespace, Name: pg.Name, ResourceVersion: pg.ResourceVersion}
	if ReservationOf(pg) != nil || AwaitsAdmission(pg) {
		kept.OwnerReferences, kept.Status = pg.OwnerReferences, pg.Status
		kept.Spec.Queue, kept.Spec.MinResources = pg.Spec.Queue, pg.Spec.MinResources
	}
	return kept
}

// AwaitsAdmission reports whether Volcano has evaluated a gang, but has not admitted it to its queue.
func AwaitsAdmission(pg *PodGroup) bool {
	return pg.Status.Phase == schedulingv1beta1.PodGroupPending && pg.Spec.MinResources != nil
}

// whyBlocked returns an obstacle that names the reservations that keep a gang out of its queue. Its message is empty if
// there are none. Like the shortages method, it omits the amounts that other workloads use.
func (q *Queue) whyBlocked(pg *PodGroup) gang.Obstacle {
	switch {
	case !AwaitsAdmission(pg):
		return gang.Obstacle{}
	case len(q.Reservations) == 0:
		return q.ReportedBlocker
	}
	others := slices.DeleteFunc(slices.Clone(q.Reservations), func(r Reservation) bool {
		return r.Namespace == pg.Namespace && r.PodGroup == pg.Name // The list can include this gang, because the list and the PodGroup were read at different times.
	})
	if why := q.whyCapabilityIsReserved(pg, others); why != "" {
		return gang.Obstacle{Kind: gang.QueueReserved, Message: why}
	}
	return gang.Obstacle{Kind: gang.ClusterReserved, Message: q.whyClusterIsReserved(pg, others)}
}

// whyCapabilityIsReserved reproduces Volcano's admission check against the capability of the queue and its ancestors.
// It returns a message if the gang does not fit alongside the reservations of other gangs, and "" otherwise.
func (q *Queue) whyCapabilityIsReserved(pg *PodGroup, others []Reservation) string {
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
			if len(holders) > 0 && !need.IsZero() && !limit.fits(name, total) {
				return fmt.Sprintf("queue %q is held by %s: Volcano reserves %s for such gangs while they wait for nodes, and this one needs %s of the capability of %s"+
					queueHeldAdvice, limit.Queue, describeHolders(holders, pg.Namespace), name, &need, &capability)
			}
		}
	}
	return ""
}

// whyClusterIsReserved returns a message about the gangs that may have reserved the cluster resources that pg needs, or
// "" if there are none. It cannot reproduce Volcano's check, because the cluster's size is unknown here. It therefore
// names the reservations of the devices that the gang needs or, for a gang without devices, of any resource that it
// needs. Other gangs of the same model are ignored, because they usually wait for the same nodes.
func (q *Queue) whyClusterIsReserved(pg *PodGroup, others []Reservation) string {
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

// describeHolders lists the owners of reservations for a message. It names only the owners in the given namespace,
// because users who read the model's status may not be allowed to read other namespaces.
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

// Advice returns the fix for an obstacle that is caused by the queue, or "" for any other obstacle.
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
