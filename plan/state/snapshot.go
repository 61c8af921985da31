// Package state holds a ModelServing's observed objects. A Snapshot contains all of them, and a View sorts them into
// ServingGroups, roles and role replicas, and determines which of those are serving.
//
// The planner shares these types with its callers. What the planner derives from them, using the clock and the revision
// history, is in internal/facts. New queries belong there.
package state

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// Snapshot is the input of the planner, which treats it as read-only.
type Snapshot struct {
	// ModelServing is the object to plan for, with the API server's defaults applied.
	ModelServing *workloadv1alpha1.ModelServing

	// Revisions, Pods and Services are the objects that the ModelServing controls (matched by UID), in no particular
	// order.
	Revisions []*appsv1.ControllerRevision
	Pods      []*corev1.Pod
	Services  []*corev1.Service
	// Gangs are the model's PodGroups and Workloads of all gang schedulers, in no particular order.
	Gangs []gang.Object

	// Orphans are the ControllerRevisions, Pods, Services and PodGroups that have the ModelServing's label but no
	// controller.
	Orphans []metav1.Object

	// Nodes holds the Nodes that terminating Pods, status.drains and status.standIns refer to. If one of those is
	// missing here, it does not exist.
	//
	// Any other Pod's Node is included if it may be disrupted. If such a Node is unreachable, all Nodes are included.
	//
	// For a replica that may move after failed startups, the map also includes one other Node on which the replica
	// could run, if there is one.
	Nodes map[string]*corev1.Node
	// Moves says whether the cluster has capacity to move those replicas.
	Moves moveroom.Results

	// Blockers holds what keeps Pods from starting although their status does not show it.
	Blockers Blockers

	// Schedulers holds the features and the state of each gang scheduler.
	Schedulers schedulers.Set

	// Route holds the objects that the gatewayRef refers to.
	Route route.Input

	// Weights holds the observed state of the download for spec.weights.
	Weights weightsjob.Observed
}

// MissingRevisions returns the sorted names of the ControllerRevisions that the status or the objects refer to, but
// that are not in the snapshot. Those revisions were deleted, or lost the label that the cache selects by.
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
	for _, o := range s.Gangs {
		if hash := o.GetLabels()[names.LabelRevision]; !known[hash] {
			require(hash, names.Revision(ms.Name, hash))
		}
	}
	slices.Sort(missing)
	return missing
}
