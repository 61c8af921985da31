package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// ModelServingStatus is the observed state of a ModelServing.
type ModelServingStatus struct {
	// ObservedGeneration is the most recent generation that Gangway has processed.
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

	// AvailableReplicas is the number of ServingGroups in which all Pods exist and are Ready.
	// +optional
	AvailableReplicas int32 `json:"availableReplicas"`

	// ServingReplicas is the number of ServingGroups that can serve requests. A group can serve if every required role has a
	// replica whose Pods are all Ready.
	// Since: Gangway 0.2.0.
	// +optional
	ServingReplicas int32 `json:"servingReplicas"`

	// CurrentRevision is the name of the ControllerRevision of the ServingGroups that are not yet updated.
	// With --status-revision=hash, this field contains only the hash.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// UpdateRevision is the name of the ControllerRevision of the current spec. With --status-revision=hash, this field
	// contains only the hash.
	// +optional
	UpdateRevision string `json:"updateRevision,omitempty"`

	// FallbackRevision is the name of the ControllerRevision that Gangway uses for recovery and scaling until a ServingGroup
	// has served on the update revision.
	// Since: Gangway 0.2.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// LastServedRevision is the most recent ControllerRevision on which a ServingGroup served for minReadySeconds. It
	// becomes the fallback revision if the template changes while no ServingGroup is serving. RoleRollingUpdate tracks it
	// per role.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`

	// RolloutResumeTime is when the current rollout resumed after a pause, a scale to zero or a template change. Time that
	// elapsed before then does not count toward progressDeadlineSeconds.
	// Since: Gangway 0.4.0.
	// +optional
	RolloutResumeTime *metav1.Time `json:"rolloutResumeTime,omitempty"`

	// Keeping the old meaning prevents an upgrade from replacing Pods.

	// OrdinalPartitions lists the percentage partitions that still protect the lowest ordinals, as in Gangway 0.2.0. Gangway
	// removes an entry when its partition or template changes.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	OrdinalPartitions []OrdinalPartitionStatus `json:"ordinalPartitions,omitempty"`

	// Until then, revisions from Kthena or an earlier release are assumed to have the plugins in the spec, so that Pods do
	// not restart.

	// PluginsRecorded is true once the ControllerRevisions include spec.plugins.
	// Since: Gangway 0.2.0.
	// +optional
	PluginsRecorded bool `json:"pluginsRecorded,omitempty"`

	// CollisionCount counts revision hash collisions. Gangway includes it in the hash.
	// +optional
	CollisionCount *int32 `json:"collisionCount,omitempty"`

	// LabelSelector selects one Pod per ServingGroup. The scale subresource reports this selector.
	// +optional
	LabelSelector string `json:"labelSelector,omitempty"`

	// Roles reports the state of each role across all ServingGroups.
	// +optional
	// +listType=map
	// +listMapKey=name
	Roles []RoleStatus `json:"roles,omitempty"`

	// Recoveries lists the ServingGroups and role replicas that were recreated after a failure and are still in backoff or
	// unavailable.
	// +optional
	// +listType=atomic
	Recoveries []RecoveryStatus `json:"recoveries,omitempty"`

	// FailedStarts lists the role replicas whose engines failed to start. It is set only if template.leaveFailingNodes
	// applies.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	FailedStarts []FailedStartsStatus `json:"failedStarts,omitempty"`

	// AvoidedNodes lists the nodes that role replicas were moved off in the last 24 hours. New Pods prefer other nodes.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	AvoidedNodes []MoveStatus `json:"avoidedNodes,omitempty"`

	// The list distinguishes Gangway's own deletions from those made by other clients.

	// Removals lists the deletions that Gangway has started but not finished.
	// +optional
	// +listType=atomic
	Removals []RemovalStatus `json:"removals,omitempty"`

	// InPlaceUpdates lists the role replicas whose images are being updated. These replicas do not receive requests or count
	// as Ready.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	InPlaceUpdates []InPlaceUpdateStatus `json:"inPlaceUpdates,omitempty"`

	// OpenRequests lists the draining entry Pods whose open requests are delaying a deletion or an in-place update.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	OpenRequests []OpenRequestsStatus `json:"openRequests,omitempty"`

	// UndrainablePods lists the Pods that still receive requests because a policy prevents Gangway from removing their
	// label. Gangway deletes these Pods without waiting for open requests.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	UndrainablePods []string `json:"undrainablePods,omitempty"`

	// Evictions lists the admitted evictions whose Pods still exist. Rollouts and other evictions treat these Pods as
	// unavailable.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Evictions []EvictionStatus `json:"evictions,omitempty"`

	// The list keeps a retried eviction from removing a replacement Pod.

	// Drains lists the nodes that are being drained.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Drains []DrainStatus `json:"drains,omitempty"`

	// StandIns lists the ServingGroups and role replicas that replace a replica with a different ordinal. Gangway creates
	// these replacements when a node is drained or disrupted, or a Pod cannot terminate.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	StandIns []StandInStatus `json:"standIns,omitempty"`

	// Groups lists the ServingGroups that are being replaced or have new role replicas that are not yet scheduled.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Groups []GroupStatus `json:"groups,omitempty"`

	// SurgeReplicas is the number of ServingGroups that a rollout added beyond spec.replicas.
	// +optional
	SurgeReplicas int32 `json:"surgeReplicas,omitempty"`

	// Address is the model's URL. It is set once the route is accepted.
	// +optional
	Address string `json:"address,omitempty"`

	// Host records this object's claim on gatewayRef.host.
	// Since: Gangway 0.3.0.
	// +optional
	Host *HostStatus `json:"host,omitempty"`

	// NameSplit is set while the revisions in use serve different model names. A ModelAutoscaler then keeps a replica for
	// each name.
	// Since: Gangway 0.6.0.
	// +optional
	NameSplit *NameSplitStatus `json:"nameSplit,omitempty"`

	// Weights lists the current download, followed by up to 10 earlier downloads for rollbacks.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Weights []WeightsStatus `json:"weights,omitempty"`

	// JudgedRevisions lists the revisions whose responses the Gateway checks: the one being rolled out, and failed revisions
	// that are still relevant.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	JudgedRevisions []JudgedRevision `json:"judgedRevisions,omitempty"`

	// Turn is the model swapping state. It is set only while a model with yieldSeconds is running.
	// Since: Gangway 0.7.0.
	// +optional
	Turn *TurnStatus `json:"turn,omitempty"`

	// Conditions contains the Ready, Available, Progressing, UpdateInProgress, GangSchedulingReady, RouteReady,
	// CoordinatedRoleRolloutBlocked and WeightsReady conditions.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// NameSplitStatus lists the routed model names that only some revisions serve.
type NameSplitStatus struct {
	// Earlier lists the names that only earlier revisions serve.
	// +optional
	// +listType=atomic
	Earlier []string `json:"earlier,omitempty"`

	// Update lists the names that the update revision serves but an earlier revision does not.
	// +optional
	// +listType=atomic
	Update []string `json:"update,omitempty"`

	// Divisions contains one entry for the ServingGroups and one for each role that the rollout changes.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Divisions []DivisionStatus `json:"divisions,omitempty"`
}

// DivisionStatus describes, for autoscalers, how a rollout divides replicas between revisions.
type DivisionStatus struct {
	// Role is empty in the entry for the ServingGroups. For a role, minReplicas and partition apply per ServingGroup.
	// Since: Gangway 0.7.0.
	// +optional
	Role string `json:"role,omitempty"`

	// Earlier is the number of replicas assigned to earlier revisions.
	// Since: Gangway 0.7.0.
	Earlier int32 `json:"earlier"`

	// Update is the number of replicas assigned to the update revision.
	// Since: Gangway 0.7.0.
	Update int32 `json:"update"`

	// MinReplicas is the number of replicas needed to serve every name.
	// Since: Gangway 0.7.0.
	// +optional
	MinReplicas int32 `json:"minReplicas,omitempty"`

	// Partition is the number of replicas that use an earlier revision after scaling.
	// Since: Gangway 0.7.0.
	// +optional
	Partition *intstr.IntOrString `json:"partition,omitempty"`

	// Growth determines which revision new replicas use. With Update, replicas beyond the partition use the update revision.
	// With Paused or Unproven, they use an earlier revision. Proportional keeps the current ratio. An empty value means
	// unknown.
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

// RoleStatus counts the replicas of one role across all ServingGroups.
type RoleStatus struct {
	// Name of the role.
	Name string `json:"name"`

	// Replicas is the number of role replicas whose Pods all exist.
	Replicas int32 `json:"replicas"`

	// ReadyReplicas is the number of role replicas whose Pods all exist and are Ready.
	ReadyReplicas int32 `json:"readyReplicas"`

	// UpdatedReplicas is the number of role replicas that use the current template.
	UpdatedReplicas int32 `json:"updatedReplicas"`

	// CurrentRevision is the name of the ControllerRevision that new replicas use if the rollout is paused or the partition
	// protects them. It is set only with RoleRollingUpdate.
	// Since: Gangway 0.3.0.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// FallbackRevision is a working ControllerRevision that Gangway uses until the new template has served. With
	// ServingGroupRollingUpdate, it is set only while the role is scaled to zero.
	// Since: Gangway 0.3.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// LastServedRevision is the most recent ControllerRevision on which a replica stayed Ready for minReadySeconds. It is
	// set only with RoleRollingUpdate.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`
}

// OrdinalPartitionStatus records a percentage partition that behaves as in Gangway 0.2.0.
type OrdinalPartitionStatus struct {
	// Role is the role that the partition applies to. It is empty if the partition applies to ServingGroups.
	// +optional
	Role string `json:"role,omitempty"`

	// Partition is the percentage at the time of the upgrade.
	Partition string `json:"partition"`

	// TemplateHash identifies the update revision, or the role's template, at the time of the upgrade.
	TemplateHash string `json:"templateHash"`
}

// RecoveryStatus records the recoveries of one ServingGroup or role replica.
type RecoveryStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID identifies the role replica, such as "prefill-0". It is empty for an entire ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Count is the number of recoveries since the replica last stayed Ready for 10 minutes.
	Count int32 `json:"count"`

	// LastRecoveryTime is when the replica was last recreated and its backoff began. The backoff is 10 seconds and doubles
	// with each recovery after the second, up to 5 minutes.
	LastRecoveryTime metav1.Time `json:"lastRecoveryTime"`

	// ProgressingSince is when the role replica was first recreated after it was last fully Ready. progressDeadlineSeconds
	// counts from this time.
	// +optional
	ProgressingSince *metav1.Time `json:"progressingSince,omitempty"`

	// Revision is the replica's ControllerRevision. If the partition protects the replica, Gangway recreates it from this
	// revision.
	// +optional
	Revision string `json:"revision,omitempty"`

	// Lost is true while the replica awaits recovery because another client deleted one of its Pods.
	// +optional
	Lost bool `json:"lost,omitempty"`

	// LastExit contains the exit code and last error line, if any, of the container that caused the last recovery. If the
	// engine hung, this field identifies the Pod.
	// Since: Gangway 0.3.0.
	// +optional
	LastExit string `json:"lastExit,omitempty"`

	// HungPod is the Pod whose unresponsive engine caused the last recovery, if any.
	// Since: Gangway 0.4.0.
	// +optional
	HungPod string `json:"hungPod,omitempty"`
}

// Gangway writes a RemovalStatus before it deletes the first Pod, and removes the record when the last Pod no longer
// exists.

// RemovalStatus records a deletion in progress.
type RemovalStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID identifies the role replica. If empty, the entire ServingGroup and its PodGroup are deleted.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Pod is the Pod to delete. If empty, all Pods of the replica are deleted.
	// +optional
	Pod string `json:"pod,omitempty"`

	// CreatedUntil is the creationTimestamp of the newest object to delete. Newer objects are kept.
	CreatedUntil metav1.Time `json:"createdUntil"`

	// Reason explains the deletion, for example Rollout, ScaleDown or Recovery.
	// Since: Gangway 0.2.0.
	// +optional
	Reason string `json:"reason,omitempty"`
}

// OpenRequestsStatus is the latest report from Gangway's own Gateway about a draining entry Pod.
type OpenRequestsStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// Count is the number of open requests and unread KV cache transfers.
	Count int32 `json:"count"`

	// Deadline is when gatewayRef.maxDrainSeconds expires.
	Deadline metav1.Time `json:"deadline"`
}

// Gangway writes an InPlaceUpdateStatus before it changes the first Pod.

// InPlaceUpdateStatus records one step of an in-place update.
type InPlaceUpdateStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleIDs lists the role replicas that are not yet Ready with the new images.
	// +listType=atomic
	RoleIDs []string `json:"roleIDs"`

	// Revision is the ControllerRevision with the new images.
	Revision string `json:"revision"`

	// Time is when the step started, after any wait for open requests.
	Time metav1.Time `json:"time"`

	// TimedOut is true once rolloutStrategy.progressDeadlineSeconds has elapsed.
	// +optional
	TimedOut bool `json:"timedOut,omitempty"`
}

// EvictionStatus records an eviction that Gangway has admitted.
type EvictionStatus struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// UID distinguishes the Pod from its replacement, which has the same name.
	UID types.UID `json:"uid"`

	// The record must expire because the API server might reject the eviction for another reason.

	// Time is when the eviction was admitted. The record expires after 2 minutes.
	Time metav1.Time `json:"time"`
}

// DrainStatus records the Pods that were on a node when it was drained.
type DrainStatus struct {
	// Node is the name of the node.
	Node string `json:"node"`

	// Pods are the names of the Pods.
	// +listType=atomic
	Pods []string `json:"pods"`

	// Refused lists the Pods whose eviction was rejected to maintain the evictionStrategy minimum.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	Refused []string `json:"refused,omitempty"`

	// The API server evicts by name, so it could otherwise evict the replacement.

	// Admitted lists the evictions that the API server might still carry out. Gangway delays the replacement of these Pods.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Admitted []AdmittedEviction `json:"admitted,omitempty"`

	// Time is when an eviction was recently requested. The record expires 2 minutes later.
	Time metav1.Time `json:"time"`
}

// AdmittedEviction records an eviction that the API server might still be processing.
type AdmittedEviction struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// Time is when the eviction was last admitted. The record expires when the Pod is evicted, or after 12 seconds.
	Time metav1.Time `json:"time"`
}

// StandInStatus records a replacement ServingGroup or role replica.
type StandInStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID identifies the role replica. It is empty for an entire ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Position is the ordinal that partitions and scaling use for this replica.
	Position int32 `json:"position"`

	// Node is the node that the original replica is leaving. It is empty once the replacement has taken over.
	// +optional
	Node string `json:"node,omitempty"`
}

// GroupStatus records ServingGroup state that must outlive the group's Pods.
type GroupStatus struct {
	// Name of the ServingGroup.
	Name string `json:"name"`

	// MinRoleReplicas is the number of replicas per role that the gang requires. It is set while new, unscheduled replicas
	// keep this number below the spec.
	// +optional
	MinRoleReplicas map[string]int32 `json:"minRoleReplicas,omitempty"`

	// SurgeReplicas is the number of replicas that a rollout added to each role.
	// Since: Gangway 0.2.0.
	// +optional
	SurgeReplicas map[string]int32 `json:"surgeReplicas,omitempty"`

	// Replacement is set while a rollout replaces the ServingGroup or some of its role replicas.
	// +optional
	Replacement *ReplacementStatus `json:"replacement,omitempty"`
}

// ReplacementStatus records the latest rollout step in a ServingGroup.
type ReplacementStatus struct {
	// Revision is the ControllerRevision of the new Pods.
	Revision string `json:"revision"`

	// Time is when the step started.
	Time metav1.Time `json:"time"`

	// ScheduledReplicas is the number of replicas per role that were scheduled before this step. Their capacity is reserved
	// for the new Pods.
	// +optional
	ScheduledReplicas map[string]int32 `json:"scheduledReplicas,omitempty"`
}
