package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// ModelServingStatus is the observed state of a ModelServing.
type ModelServingStatus struct {
	// ObservedGeneration is the most recent generation that this status is based on.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Replicas is the number of ServingGroups that exist.
	// +optional
	Replicas int32 `json:"replicas"`

	// CurrentReplicas is the number of ServingGroups at the current revision.
	// +optional
	CurrentReplicas int32 `json:"currentReplicas"`

	// UpdatedReplicas is the number of ServingGroups at the update revision.
	// +optional
	UpdatedReplicas int32 `json:"updatedReplicas"`

	// AvailableReplicas is the number of ServingGroups all of whose Pods exist and are Ready.
	// +optional
	AvailableReplicas int32 `json:"availableReplicas"`

	// ServingReplicas is the number of ServingGroups that can answer requests: for each role that they need, they have
	// a replica whose entry and workers are Ready.
	// Since: Gangway 0.2.0.
	// +optional
	ServingReplicas int32 `json:"servingReplicas"`

	// CurrentRevision is the name of the ControllerRevision of the ServingGroups that are not
	// updated yet. With --status-revision=hash, it is the hash in that name.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// UpdateRevision is the name of the ControllerRevision of the current spec. With --status-revision=hash, it is the
	// hash in that name.
	// +optional
	UpdateRevision string `json:"updateRevision,omitempty"`

	// FallbackRevision is set while the update revision is unproven. It is the name of the ControllerRevision on which
	// the rest of the model recovers and scales in the meantime.
	// Since: Gangway 0.2.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// LastServedRevision is the name of the ControllerRevision on which a ServingGroup last served for minReadySeconds. It
	// becomes the fallback if the template changes while no ServingGroup serves. With RoleRollingUpdate, each role has its own.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`

	// RolloutResumeTime is when the rollout in progress went on after a pause, after zero replicas, or with another template.
	// The time before it does not count toward progressDeadlineSeconds.
	// Since: Gangway 0.4.0.
	// +optional
	RolloutResumeTime *metav1.Time `json:"rolloutResumeTime,omitempty"`

	// OrdinalPartitions lists the percentage partitions that still protect the lowest ordinals, as in Gangway 0.2.0, so that
	// the upgrade replaces no Pod. An entry ends when its partition or its template changes.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	OrdinalPartitions []OrdinalPartitionStatus `json:"ordinalPartitions,omitempty"`

	// PluginsRecorded is true once the ControllerRevisions record spec.plugins. Until then, those of Kthena and of
	// earlier versions count as having the plugins of the spec, so that no Pod restarts.
	// Since: Gangway 0.2.0.
	// +optional
	PluginsRecorded bool `json:"pluginsRecorded,omitempty"`

	// CollisionCount is part of the revision hash. It is increased when two revisions have the same hash.
	// +optional
	CollisionCount *int32 `json:"collisionCount,omitempty"`

	// LabelSelector selects one Pod of each ServingGroup. The scale subresource reports it.
	// +optional
	LabelSelector string `json:"labelSelector,omitempty"`

	// Roles is the state of each role, summed over all ServingGroups.
	// +optional
	// +listType=map
	// +listMapKey=name
	Roles []RoleStatus `json:"roles,omitempty"`

	// Recoveries lists the ServingGroups and role replicas that were recreated after a failure and are
	// in back-off or not available again yet.
	// +optional
	// +listType=atomic
	Recoveries []RecoveryStatus `json:"recoveries,omitempty"`

	// FailedStarts lists the role replicas whose engines have failed to start, if template.leaveFailingNodes applies.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	FailedStarts []FailedStartsStatus `json:"failedStarts,omitempty"`

	// AvoidedNodes lists the nodes that role replicas have left in the last 24 hours. New Pods prefer other nodes.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	AvoidedNodes []MoveStatus `json:"avoidedNodes,omitempty"`

	// Removals lists the deletions that Gangway has started and that are not complete.
	// They distinguish its own deletions from those of other clients.
	// +optional
	// +listType=atomic
	Removals []RemovalStatus `json:"removals,omitempty"`

	// InPlaceUpdates lists the role replicas whose images are being changed. They get no requests and do not count as Ready.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	InPlaceUpdates []InPlaceUpdateStatus `json:"inPlaceUpdates,omitempty"`

	// OpenRequests lists the entry Pods that get no more requests, and for whose open ones a deletion or an in-place
	// update waits.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	OpenRequests []OpenRequestsStatus `json:"openRequests,omitempty"`

	// UndrainablePods lists the Pods that keep getting requests, because a policy refuses the removal of their
	// label. Their deletion does not wait for open requests.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	UndrainablePods []string `json:"undrainablePods,omitempty"`

	// Evictions lists the evictions that Gangway has admitted and whose Pods still exist. Rollouts and other evictions
	// do not count on these Pods.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Evictions []EvictionStatus `json:"evictions,omitempty"`

	// Drains lists the nodes from which Pods are being evicted, so that a repeated eviction spares their replacements.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Drains []DrainStatus `json:"drains,omitempty"`

	// StandIns lists the ServingGroups and role replicas that replace one of another ordinal, because its node was
	// drained or going away, or its Pod could not stop.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	StandIns []StandInStatus `json:"standIns,omitempty"`

	// Groups lists the ServingGroups that are being replaced, or whose added role replicas are not scheduled yet.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Groups []GroupStatus `json:"groups,omitempty"`

	// SurgeReplicas is the number of ServingGroups that a rollout has added above spec.replicas.
	// +optional
	SurgeReplicas int32 `json:"surgeReplicas,omitempty"`

	// Address is the URL of the model, once its route is accepted.
	// +optional
	Address string `json:"address,omitempty"`

	// Host is what the object holds on the host of its gatewayRef.
	// Since: Gangway 0.3.0.
	// +optional
	Host *HostStatus `json:"host,omitempty"`

	// NameSplit is set while the revisions that have or should have replicas differ in the names that they know.
	// A ModelAutoscaler then keeps a replica for each name.
	// Since: Gangway 0.6.0.
	// +optional
	NameSplit *NameSplitStatus `json:"nameSplit,omitempty"`

	// Weights has the download of spec.weights first, and then up to 10 earlier ones, for rollbacks.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Weights []WeightsStatus `json:"weights,omitempty"`

	// JudgedRevisions has the new version of a rollout, and the versions that have failed requests and still matter.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	JudgedRevisions []JudgedRevision `json:"judgedRevisions,omitempty"`

	// Turn is set only while a model with yieldSeconds is awake.
	// Since: Gangway 0.7.0.
	// +optional
	Turn *TurnStatus `json:"turn,omitempty"`

	// Conditions: Ready, Available, Progressing, UpdateInProgress, GangSchedulingReady, RouteReady,
	// CoordinatedRoleRolloutBlocked, WeightsReady.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// NameSplitStatus has the routed names that only some revisions of a model know.
type NameSplitStatus struct {
	// Earlier lists the names that only the Pods of earlier revisions know.
	// +optional
	// +listType=atomic
	Earlier []string `json:"earlier,omitempty"`

	// Update lists the names that the update revision knows, and an earlier one lacks.
	// +optional
	// +listType=atomic
	Update []string `json:"update,omitempty"`

	// Divisions has an entry for the ServingGroups, and one for each role that the rollout changes.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Divisions []DivisionStatus `json:"divisions,omitempty"`
}

// DivisionStatus tells an autoscaler how a rollout divides replicas between the earlier revisions and the update revision.
type DivisionStatus struct {
	// Role is empty for the ServingGroups. For a role, minReplicas and partition apply in each ServingGroup.
	// Since: Gangway 0.7.0.
	// +optional
	Role string `json:"role,omitempty"`

	// Earlier is the number of replicas that have or get an earlier revision.
	// Since: Gangway 0.7.0.
	Earlier int32 `json:"earlier"`

	// Update is the number of replicas that have or get the update revision.
	// Since: Gangway 0.7.0.
	Update int32 `json:"update"`

	// MinReplicas is the lowest number of replicas at which each name has one.
	// Since: Gangway 0.7.0.
	// +optional
	MinReplicas int32 `json:"minReplicas,omitempty"`

	// Partition is how many replicas keep or get an earlier revision when their number changes.
	// Since: Gangway 0.7.0.
	// +optional
	Partition *intstr.IntOrString `json:"partition,omitempty"`

	// Growth says which revision added replicas get. Update: the update revision, beyond the partition. Paused, Unproven: an
	// earlier revision. Proportional: both, in the ratio of earlier to update. It is empty if that is unknown.
	// Since: Gangway 0.7.0.
	// +optional
	Growth string `json:"growth,omitempty"`
}

// The values of DivisionStatus.Growth.
const (
	GrowthUpdate       = "Update"
	GrowthPaused       = "Paused"
	GrowthUnproven     = "Unproven"
	GrowthProportional = "Proportional"
)

// RoleStatus is the state of one role, summed over all ServingGroups. It counts role replicas.
type RoleStatus struct {
	// Name of the role.
	Name string `json:"name"`

	// Replicas is the number of role replicas all of whose Pods exist.
	Replicas int32 `json:"replicas"`

	// ReadyReplicas is the number of role replicas all of whose Pods exist and are Ready.
	ReadyReplicas int32 `json:"readyReplicas"`

	// UpdatedReplicas is the number of role replicas that were created from the current template.
	UpdatedReplicas int32 `json:"updatedReplicas"`

	// CurrentRevision is set with RoleRollingUpdate. It is the name of the ControllerRevision with the template that a pause
	// or the partition gives to added replicas.
	// Since: Gangway 0.3.0.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// FallbackRevision is the name of the ControllerRevision with a template that works, while the new one is unproven.
	// With ServingGroupRollingUpdate, it is set only while the role is scaled to zero.
	// Since: Gangway 0.3.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// LastServedRevision is set with RoleRollingUpdate. It is the name of the ControllerRevision with the template on which a
	// replica was last Ready for minReadySeconds.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`
}

// OrdinalPartitionStatus records a percentage partition that keeps the meaning that it had in Gangway 0.2.0.
type OrdinalPartitionStatus struct {
	// Role is the role that has the partition. Empty: it is the partition of the ServingGroups.
	// +optional
	Role string `json:"role,omitempty"`

	// Partition is the percentage at the time of the upgrade.
	Partition string `json:"partition"`

	// TemplateHash is the hash of the update revision, or of the role's template in it, at that time.
	TemplateHash string `json:"templateHash"`
}

// RecoveryStatus records the recoveries of one unit: a ServingGroup or a role replica.
type RecoveryStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID is the role replica, for example "prefill-0". Empty: the ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Count is the number of recoveries since the unit was last Ready for 10 minutes.
	Count int32 `json:"count"`

	// LastRecoveryTime is when the unit was last recreated. The back-off of the next recovery starts
	// here: 10 s, doubled for each recovery after the second, at most 5 min.
	LastRecoveryTime metav1.Time `json:"lastRecoveryTime"`

	// ProgressingSince is when the role replica was first recreated since all of its Pods were last
	// Ready. progressDeadlineSeconds starts here.
	// +optional
	ProgressingSince *metav1.Time `json:"progressingSince,omitempty"`

	// Revision is the name of the ControllerRevision of the unit. A unit that the rollout's partition
	// protects is recreated from it.
	// +optional
	Revision string `json:"revision,omitempty"`

	// Lost is true while the unit waits for its next recovery because another client deleted one of its Pods.
	// +optional
	Lost bool `json:"lost,omitempty"`

	// LastExit is the exit code and the last error line of the container that caused the last recovery, if it left one.
	// After a hang, it names the Pod. Since: Gangway 0.3.0.
	// +optional
	LastExit string `json:"lastExit,omitempty"`

	// HungPod is the name of the Pod whose engine hung, if that caused the last recovery.
	// Since: Gangway 0.4.0.
	// +optional
	HungPod string `json:"hungPod,omitempty"`
}

// RemovalStatus records a deletion by Gangway. It is written before the first Pod is deleted, and
// removed when the last Pod no longer exists.
type RemovalStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID is the role replica. Empty: the ServingGroup with its PodGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Pod is the name of the Pod. Empty: all Pods of the unit.
	// +optional
	Pod string `json:"pod,omitempty"`

	// CreatedUntil is the creationTimestamp of the newest object to delete. Newer objects are kept.
	CreatedUntil metav1.Time `json:"createdUntil"`

	// Reason is why the Pods are deleted, for example Rollout, ScaleDown or Recovery.
	// Since: Gangway 0.2.0.
	// +optional
	Reason string `json:"reason,omitempty"`
}

// OpenRequestsStatus is what Gangway's own Gateway has last reported of an entry Pod that is being drained.
type OpenRequestsStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// Count is the number of open requests and unread hand-overs.
	Count int32 `json:"count"`

	// Deadline is when gatewayRef.maxDrainSeconds ends the wait.
	Deadline metav1.Time `json:"deadline"`
}

// InPlaceUpdateStatus records a step of a rollout that keeps the Pods. It is written before the first one is changed.
type InPlaceUpdateStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleIDs are the role replicas that are not Ready with the new images yet.
	// +listType=atomic
	RoleIDs []string `json:"roleIDs"`

	// Revision is the name of the ControllerRevision with the new images.
	Revision string `json:"revision"`

	// Time is when the step started or, if it has waited for open requests, when those ended.
	Time metav1.Time `json:"time"`

	// TimedOut is true once rolloutStrategy.progressDeadlineSeconds have passed.
	// +optional
	TimedOut bool `json:"timedOut,omitempty"`
}

// EvictionStatus records an eviction that Gangway has admitted.
type EvictionStatus struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// UID distinguishes the Pod from its replacement, which has the same name.
	UID types.UID `json:"uid"`

	// Time is when the eviction was admitted. The record expires after 2 minutes, because the API server may have
	// refused the eviction for another reason.
	Time metav1.Time `json:"time"`
}

// DrainStatus records which Pods a node had when it was drained.
type DrainStatus struct {
	// Node is the name of the node.
	Node string `json:"node"`

	// Pods are the names of the Pods.
	// +listType=atomic
	Pods []string `json:"pods"`

	// Refused are those whose eviction was refused for the minimum of the evictionStrategy.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	Refused []string `json:"refused,omitempty"`

	// Admitted are the evictions that Gangway has admitted and that the API server may still carry out. It does that by
	// name, so the replacement of such a Pod is not created yet.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Admitted []AdmittedEviction `json:"admitted,omitempty"`

	// Time is that of a recent request to evict one of them. The record expires 2 minutes later.
	Time metav1.Time `json:"time"`
}

// AdmittedEviction records an eviction that may be on its way through the API server.
type AdmittedEviction struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// Time is when the eviction was last admitted. The record ends when the Pod shows the eviction, or after 12 seconds.
	Time metav1.Time `json:"time"`
}

// StandInStatus records a ServingGroup or role replica that has the position of another ordinal.
type StandInStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID is the role replica. Empty: the ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Position is the ordinal that partitions and scaling take it to have.
	Position int32 `json:"position"`

	// Node is the node that the replaced replica loses. It is empty once the stand-in has taken over.
	// +optional
	Node string `json:"node,omitempty"`
}

// GroupStatus records what must outlast the Pods of a ServingGroup.
type GroupStatus struct {
	// Name of the ServingGroup.
	Name string `json:"name"`

	// MinRoleReplicas maps a role to the number of its replicas that the gang requires, while that is less than the spec
	// says because added replicas are not scheduled yet.
	// +optional
	MinRoleReplicas map[string]int32 `json:"minRoleReplicas,omitempty"`

	// SurgeReplicas maps a role to the number of replicas that a rollout has added to it.
	// Since: Gangway 0.2.0.
	// +optional
	SurgeReplicas map[string]int32 `json:"surgeReplicas,omitempty"`

	// Replacement is set while a rollout replaces the ServingGroup or some of its role replicas.
	// +optional
	Replacement *ReplacementStatus `json:"replacement,omitempty"`
}

// ReplacementStatus records the last step of a rollout in a ServingGroup.
type ReplacementStatus struct {
	// Revision is the name of the ControllerRevision of the new Pods.
	Revision string `json:"revision"`

	// Time is when the step started.
	Time metav1.Time `json:"time"`

	// ScheduledReplicas maps a role to the number of its replicas that had nodes before. This capacity is reserved for
	// the new Pods.
	// +optional
	ScheduledReplicas map[string]int32 `json:"scheduledReplicas,omitempty"`
}
