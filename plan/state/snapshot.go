// Package state holds the observed objects of a ModelServing: a snapshot of all of them, and a view that
// sorts them into ServingGroups, roles and role replicas and says which of them serve.
//
// These are the types that the planner shares with its callers. What it concludes from them, with the clock and the
// history, is in internal/facts. New questions belong there.
package state

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// Snapshot is the input of the planner, which treats it as read-only.
type Snapshot struct {
	// ModelServing is the object, with defaults applied by the API server.
	ModelServing *workloadv1alpha1.ModelServing

	// Revisions, Pods, Services and PodGroups are those whose controller is ModelServing (by UID),
	// in no particular order.
	Revisions []*appsv1.ControllerRevision
	Pods      []*corev1.Pod
	Services  []*corev1.Service
	PodGroups []*schedulingv1beta1.PodGroup

	// Orphans are the objects of these kinds that have the label of the ModelServing and no controller.
	Orphans []metav1.Object

	// Nodes are those of terminating Pods, status.drains and status.standIns. If one is missing here, it does
	// not exist. The Node of any other Pod is here if it may go away. If such a Node is unreachable, all Nodes are here.
	// A replica that may move after failed starts also has one other Node here on which it could run, if there is one.
	// An annotation on that Node says whether the cluster has capacity for the move.
	Nodes map[string]*corev1.Node

	// Gang is what the installed Volcano supports.
	Gang GangSupport

	// Route holds the objects that the gatewayRef refers to.
	Route route.Input

	// Weights is what was observed for spec.weights.
	Weights weightsjob.Observed
}

// MissingRevisions returns the names of the ControllerRevisions that the status and the objects refer to,
// and that are not in the snapshot. They were deleted, or lost the label that the cache selects by. The
// result is sorted.
func (s *Snapshot) MissingRevisions() []string {
	ms := s.ModelServing
	known := make(map[string]bool, len(s.Revisions)+1)
	known[""] = true
	for _, r := range s.Revisions {
		known[names.RevisionHash(ms.Name, r.Name)] = true
	}
	var missing []string
	require := func(hash, name string) {
		if !known[hash] {
			known[hash] = true
			missing = append(missing, name)
		}
	}
	for _, name := range []string{ms.Status.CurrentRevision, ms.Status.UpdateRevision} {
		require(names.RevisionHash(ms.Name, name), names.RevisionName(ms.Name, name))
	}
	for _, role := range ms.Status.Roles {
		require(names.RevisionHash(ms.Name, role.CurrentRevision), role.CurrentRevision)
	}
	for i := range ms.Status.Recoveries {
		name := ms.Status.Recoveries[i].Revision
		require(names.RevisionHash(ms.Name, name), name)
	}
	for _, p := range s.Pods {
		if hash := p.Labels[names.LabelRevision]; !known[hash] {
			require(hash, names.Revision(ms.Name, hash))
		}
	}
	for _, o := range schedulers.Gangs(s.PodGroups, s.Gang.Scheduler) {
		if hash := o.GetLabels()[names.LabelRevision]; !known[hash] {
			require(hash, names.Revision(ms.Name, hash))
		}
	}
	slices.Sort(missing)
	return missing
}

// GangSupport is what the installed Volcano supports. The zero value means that it is not installed.
type GangSupport struct {
	// PodGroups is true if the CRD podgroups.scheduling.volcano.sh is served.
	PodGroups bool
	// SubGroups is true if its schema has spec.subGroupPolicy (Volcano 1.14 and later).
	SubGroups bool
	// NamespaceQueue is the queue that an annotation of the namespace names; "" for none.
	NamespaceQueue string
	// NoNetworkTopology is true if the schema has no spec.networkTopology (Volcano before 1.12).
	NoNetworkTopology bool
	// Scheduler has the queue and the configuration, and the gangs of other schedulers; nil if none were read.
	Scheduler gang.Scheduler
}
