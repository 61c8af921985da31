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

	// ServingReplicas is the number of ServingGroups that can serve requests. A ServingGroup can serve requests if
	// every required role has a replica whose Pods are all Ready.
	// Since: Gangway 0.2.0.
	// +optional
	ServingReplicas int32 `json:"servingReplicas"`

	// CurrentRevision identifies the ControllerRevision used by ServingGroups that are not yet updated. With the
	// `--status-revision=hash` flag, this field contains only the hash.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// UpdateRevision identifies the ControllerRevision that matches the current spec. With the `--status-revision=hash`
	// flag, this field contains only the hash.
	// +optional
	UpdateRevision string `json:"updateRevision,omitempty"`

	// FallbackRevision is the name of the ControllerRevision that Gangway uses for recovery and scaling while the
	// update revision is unproven. A revision is unproven until it has served for `minReadySeconds`.
	// Since: Gangway 0.2.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// With RoleRollingUpdate, each RoleStatus tracks its own LastServedRevision.

	// LastServedRevision is the name of the most recent ControllerRevision on which a ServingGroup served for
	// `minReadySeconds`. This revision becomes the fallback revision if the template changes while no ServingGroup is
	// serving.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`

	// RolloutResumeTime is when the current rollout resumed after a pause, a period with zero replicas, or a template
	// change. The `progressDeadlineSeconds` period restarts at this time.
	// Since: Gangway 0.4.0.
	// +optional
	RolloutResumeTime *metav1.Time `json:"rolloutResumeTime,omitempty"`

	// The partitions in OrdinalPartitions keep their Gangway 0.2.0 meaning so that upgrading Gangway does not replace
	// Pods.

	// OrdinalPartitions lists the percentage partitions that still protect the lowest ordinals, as they did in Gangway
	// 0.2.0. Gangway removes an entry when its partition or template changes.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	OrdinalPartitions []OrdinalPartitionStatus `json:"ordinalPartitions,omitempty"`

	// Until PluginsRecorded is true, revisions that Kthena or an earlier Gangway release created are assumed to use the
	// plugins in the current spec, so that Pods do not restart.

	// PluginsRecorded is `true` once the ControllerRevisions include `spec.plugins`.
	// Since: Gangway 0.2.0.
	// +optional
	PluginsRecorded bool `json:"pluginsRecorded,omitempty"`

	// CollisionCount is an input to the revision hash.

	// CollisionCount counts revision hash collisions.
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

	// Recoveries lists the ServingGroups and role replicas that Gangway recreated after a failure. An entry remains
	// until the replica has been Ready for 10 minutes.
	// +optional
	// +listType=atomic
	Recoveries []RecoveryStatus `json:"recoveries,omitempty"`

	// FailedStarts lists the role replicas whose engines failed to start. This field is set only if
	// `template.leaveFailingNodes` is in effect.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	FailedStarts []FailedStartsStatus `json:"failedStarts,omitempty"`

	// AvoidedNodes lists the nodes from which Gangway moved role replicas in the last 24 hours. The scheduler prefers
	// other nodes for new Pods.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	AvoidedNodes []MoveStatus `json:"avoidedNodes,omitempty"`

	// Removals lets Gangway distinguish its own deletions from deletions by other API clients.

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

	// OpenRequests lists the draining entry Pods whose in-flight requests are delaying a deletion or an in-place
	// update.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	OpenRequests []OpenRequestsStatus `json:"openRequests,omitempty"`

	// UndrainablePods lists the Pods that Gangway cannot drain. A policy prevents Gangway from removing the label that
	// routes traffic to these Pods. Gangway deletes these Pods without waiting for in-flight requests.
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

	// Drains prevents a retried eviction from removing the replacement of the evicted Pod.

	// Drains lists the nodes that are being drained.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Drains []DrainStatus `json:"drains,omitempty"`

	// StandIns lists the replacement ServingGroups and role replicas that use a different ordinal than the original.
	// Gangway creates these replacements when a node is drained or disrupted, an engine keeps failing to start, or a
	// Pod cannot terminate.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	StandIns []StandInStatus `json:"standIns,omitempty"`

	// Groups lists the ServingGroups that are being replaced or have new role replicas that are not yet scheduled.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	Groups []GroupStatus `json:"groups,omitempty"`

	// SurgeReplicas is the number of ServingGroups that a rollout added beyond `spec.replicas`.
	// +optional
	SurgeReplicas int32 `json:"surgeReplicas,omitempty"`

	// Address is the model's URL. This field is set once the route is accepted.
	// +optional
	Address string `json:"address,omitempty"`

	// Host records this object's claim on `gatewayRef.host`.
	// Since: Gangway 0.3.0.
	// +optional
	Host *HostStatus `json:"host,omitempty"`

	// NameSplit is set while the revisions in use serve different model names. While this field is set, a ModelAutoscaler
	// keeps a replica for each model name.
	// Since: Gangway 0.6.0.
	// +optional
	NameSplit *NameSplitStatus `json:"nameSplit,omitempty"`

	// Weights lists the current download of the model weights, followed by up to 10 earlier downloads that are recorded
	// for rollbacks.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Weights []WeightsStatus `json:"weights,omitempty"`

	// JudgedRevisions contains the revision being rolled out and any failed revisions that are still relevant.

	// JudgedRevisions lists the new revisions that the Gateway is checking for errors or has marked as failing.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	JudgedRevisions []JudgedRevision `json:"judgedRevisions,omitempty"`

	// Turn is the state of model swapping. This field is present only while a model with `yieldSeconds` is running.
	// Since: Gangway 0.7.0.
	// +optional
	Turn *TurnStatus `json:"turn,omitempty"`

	// Conditions contains the `Ready`, `Available`, `Progressing`, `UpdateInProgress`, `GangSchedulingReady`,
	// `RouteReady`, `CoordinatedRoleRolloutBlocked`, and `WeightsReady` conditions.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// NameSplitStatus lists the routed model names that only some of the model's revisions serve.
type NameSplitStatus struct {
	// Earlier lists the model names that only earlier revisions serve.
	// +optional
	// +listType=atomic
	Earlier []string `json:"earlier,omitempty"`

	// Update lists the model names that the update revision serves but an earlier revision does not.
	// +optional
	// +listType=atomic
	Update []string `json:"update,omitempty"`

	// Divisions contains one entry for the ServingGroups and one for each role that the rollout changes.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Divisions []DivisionStatus `json:"divisions,omitempty"`
}

// DivisionStatus describes how a rollout divides replicas between revisions. Autoscalers use this information.
type DivisionStatus struct {
	// Role is the name of the role that this entry describes. This field is empty if the entry describes the
	// ServingGroups. For a role, `minReplicas` and `partition` apply per ServingGroup.
	// Since: Gangway 0.7.0.
	// +optional
	Role string `json:"role,omitempty"`

	// Earlier is the number of replicas assigned to earlier revisions.
	// Since: Gangway 0.7.0.
	Earlier int32 `json:"earlier"`

	// Update is the number of replicas assigned to the update revision.
	// Since: Gangway 0.7.0.
	Update int32 `json:"update"`

	// MinReplicas is the minimum number of replicas needed to serve every model name.
	// Since: Gangway 0.7.0.
	// +optional
	MinReplicas int32 `json:"minReplicas,omitempty"`

	// Partition is the number of replicas that use an earlier revision after scaling.
	// Since: Gangway 0.7.0.
	// +optional
	Partition *intstr.IntOrString `json:"partition,omitempty"`

	// Growth determines which revision new replicas use. With `Update`, replicas beyond the partition use the update
	// revision. With `Paused` or `Unproven`, new replicas use an earlier revision. With `Proportional`, new replicas
	// keep the current ratio between the revisions. This field is empty if Gangway cannot determine which revision new
	// replicas use.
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
	// Name is the name of the role.
	Name string `json:"name"`

	// Replicas is the number of role replicas whose Pods all exist.
	Replicas int32 `json:"replicas"`

	// ReadyReplicas is the number of role replicas whose Pods all exist and are Ready.
	ReadyReplicas int32 `json:"readyReplicas"`

	// UpdatedReplicas is the number of role replicas that use the current template.
	UpdatedReplicas int32 `json:"updatedReplicas"`

	// CurrentRevision is the name of the ControllerRevision that Gangway uses to create replicas during a pause or within
	// the partition. This field is set only with `RoleRollingUpdate`.
	// Since: Gangway 0.3.0.
	// +optional
	CurrentRevision string `json:"currentRevision,omitempty"`

	// FallbackRevision is the name of a known working ControllerRevision that Gangway uses until the new template has
	// served successfully. With `ServingGroupRollingUpdate`, this field is set only while the role is scaled to zero.
	// Since: Gangway 0.3.0.
	// +optional
	FallbackRevision string `json:"fallbackRevision,omitempty"`

	// LastServedRevision is the most recent ControllerRevision on which a replica stayed Ready for `minReadySeconds`.
	// This field is set only with `RoleRollingUpdate`.
	// Since: Gangway 0.4.0.
	// +optional
	LastServedRevision string `json:"lastServedRevision,omitempty"`
}

// OrdinalPartitionStatus records a percentage partition that still protects the lowest ordinals, regardless of their
// revisions, as it did in Gangway 0.2.0. Other percentage partitions keep that percentage of the replicas on the
// current revision, regardless of their ordinals.
type OrdinalPartitionStatus struct {
	// Role is the role that the partition applies to. This field is empty if the partition applies to ServingGroups.
	// +optional
	Role string `json:"role,omitempty"`

	// Partition is the partition percentage at the time of the Gangway upgrade.
	Partition string `json:"partition"`

	// TemplateHash identifies the update revision, or the role's template, at the time of the Gangway upgrade.
	TemplateHash string `json:"templateHash"`
}

// RecoveryStatus records the recoveries of one ServingGroup or role replica.
type RecoveryStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID identifies the role replica, such as `prefill-0`. This field is empty if the entry describes an entire
	// ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Count is the number of recoveries since the replica last stayed Ready for 10 minutes.
	Count int32 `json:"count"`

	// LastRecoveryTime is when the replica was last recreated and its backoff began. The backoff starts at 10 seconds
	// and doubles with each further recovery, up to 5 minutes.
	LastRecoveryTime metav1.Time `json:"lastRecoveryTime"`

	// ProgressingSince is when Gangway first recreated the role replica after one of its Pods became unready.
	// The `progressDeadlineSeconds` period starts at this time.
	// +optional
	ProgressingSince *metav1.Time `json:"progressingSince,omitempty"`

	// Revision is the replica's ControllerRevision. If the partition protects the replica, Gangway recreates the
	// replica from this revision.
	// +optional
	Revision string `json:"revision,omitempty"`

	// Lost is `true` while the replica awaits recovery because another API client deleted one of its Pods.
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

	// The removal does not delete objects that were created after CreatedUntil.

	// CreatedUntil is the `creationTimestamp` of the newest object to delete.
	CreatedUntil metav1.Time `json:"createdUntil"`

	// Reason explains the deletion, for example `Rollout`, `ScaleDown`, or `Recovery`.
	// Since: Gangway 0.2.0.
	// +optional
	Reason string `json:"reason,omitempty"`
}

// OpenRequestsStatus is the latest report from Gangway's Gateway about a draining entry Pod.
type OpenRequestsStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// Count is the number of in-flight requests and unread KV cache transfers.
	Count int32 `json:"count"`

	// Deadline is when `gatewayRef.maxDrainSeconds` expires.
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

	// Time is when this update step started, after any wait for in-flight requests.
	Time metav1.Time `json:"time"`

	// TimedOut is `true` once `rolloutStrategy.progressDeadlineSeconds` has elapsed.
	// +optional
	TimedOut bool `json:"timedOut,omitempty"`
}

// EvictionStatus records an eviction that Gangway has admitted.
type EvictionStatus struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// UID distinguishes the Pod from its replacement, which has the same name.
	UID types.UID `json:"uid"`

	// An EvictionStatus must expire, because the API server might still reject the admitted eviction for another
	// reason.

	// Time is when the eviction was admitted. The record expires after 2 minutes.
	Time metav1.Time `json:"time"`
}

// DrainStatus records the Pods that were on a node when it was drained.
type DrainStatus struct {
	// Node is the name of the node.
	Node string `json:"node"`

	// Pods lists the model's Pods that were on the node during the drain.
	// +listType=atomic
	Pods []string `json:"pods"`

	// Refused lists the Pods whose eviction was rejected to maintain the minimum availability that `evictionStrategy`
	// specifies.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	Refused []string `json:"refused,omitempty"`

	// The API server evicts a Pod by name, so a pending eviction could remove the Pod's replacement if Gangway created
	// it too early.

	// Admitted lists the evictions that the API server might still carry out. Gangway delays the replacement of these Pods.
	// Since: Gangway 0.4.0.
	// +optional
	// +listType=atomic
	Admitted []AdmittedEviction `json:"admitted,omitempty"`

	// A DrainStatus expires 2 minutes after its Time.

	// Time is when an eviction request for one of these Pods last renewed this record.
	Time metav1.Time `json:"time"`
}

// AdmittedEviction records an eviction that the API server might still be processing.
type AdmittedEviction struct {
	// Pod is the name of the Pod.
	Pod string `json:"pod"`

	// An AdmittedEviction expires when the Pod is evicted, or after 12 seconds.

	// Time is when the eviction was last admitted.
	Time metav1.Time `json:"time"`
}

// StandInStatus records a replacement ServingGroup or role replica.
type StandInStatus struct {
	// Group is the name of the ServingGroup.
	Group string `json:"group"`

	// RoleID identifies the role replica. This field is empty if the entry describes an entire ServingGroup.
	// +optional
	RoleID string `json:"roleID,omitempty"`

	// Position is the ordinal that partitions and scaling use for this replica.
	Position int32 `json:"position"`

	// Node is the node that the original replica is leaving. This field is empty after the new replica replaces the
	// original.
	// +optional
	Node string `json:"node,omitempty"`
}

// GroupStatus records the state of a ServingGroup that must persist after its Pods are deleted.
type GroupStatus struct {
	// Name is the name of the ServingGroup.
	Name string `json:"name"`

	// MinRoleReplicas is the number of replicas per role that the gang requires. This field is set while the gang requires
	// fewer replicas than the spec does, because new replicas are awaiting scheduling.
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

	// Time is when this rollout step started.
	Time metav1.Time `json:"time"`

	// ScheduledReplicas is the number of replicas per role that were scheduled before this step. Gangway reserves the
	// capacity of those replicas for the new Pods.
	// +optional
	ScheduledReplicas map[string]int32 `json:"scheduledReplicas,omitempty"`
}
