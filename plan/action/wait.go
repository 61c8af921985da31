package action

import "time"

// WaitReason says why a planner postpones an action on a unit, which is a ServingGroup or a role replica.
type WaitReason string

const (
	// WaitRollout means that the rollout will replace the ServingGroup or role replica once more of its peers are
	// serving.
	WaitRollout WaitReason = "Rollout"
	// WaitGroupBudget means that a role replica cannot be replaced yet, because its ServingGroup cannot serve without
	// it and too few other groups are serving.
	WaitGroupBudget WaitReason = "GroupBudget"
	// WaitUnproven means that the rollout will replace the ServingGroup or role replica once one of its peers serves on
	// the update revision.
	WaitUnproven WaitReason = "Unproven"
	// WaitEscalation means that a recovery has missed its deadline, and that the ServingGroup will be recreated once
	// more of the other groups are serving.
	WaitEscalation WaitReason = "Escalation"
	// WaitCapacity means that an optional role replica will be created once the ServingGroups that need the nodes more
	// urgently are scheduled.
	WaitCapacity WaitReason = "Capacity"
	// WaitDrain means that Pods will be deleted once the in-flight requests that depend on them have had time to
	// finish.
	WaitDrain WaitReason = "Drain"
	// WaitQueue means that the ServingGroup or role replica will be replaced once its scheduler queue is open, because
	// its new Pods could not start before then.
	WaitQueue WaitReason = "Queue"
	// WaitImages means that Pods will be updated in place once the in-flight requests that depend on them have had time
	// to finish.
	WaitImages WaitReason = "Images"
	// WaitRestart means that an in-place update is waiting for the containers to become Ready with their new images.
	WaitRestart WaitReason = "Restart"
	// WaitDependency means that the role replica will get the new template once each role that it depends on has an
	// available replica with the new template.
	WaitDependency WaitReason = "Dependency"
	// WaitSkew means that the role replica will be updated once the slowest coordinated role has caught up.
	WaitSkew WaitReason = "Skew"
	// WaitCallers means that a role's last old replica will be updated once the roles that depend on it have no old
	// replicas left.
	WaitCallers WaitReason = "Callers"
	// WaitPaused means that the rollout is paused.
	WaitPaused WaitReason = "Paused"
	// WaitPartition means that the partition protects the ServingGroup or role replica from the rollout.
	WaitPartition WaitReason = "Partition"
	// WaitSurge means that a rollout has added the ServingGroup or role replica as a surge, and will delete it when the
	// rollout ends.
	WaitSurge WaitReason = "Surge"
	// WaitGracePeriod means that the failed ServingGroup or role replica will be recreated when
	// restartGracePeriodSeconds has passed.
	WaitGracePeriod WaitReason = "GracePeriod"
	// WaitBackOff means that the failed ServingGroup or role replica will be recreated when its back-off ends.
	WaitBackOff WaitReason = "BackOff"
	// WaitDeadline means that the ServingGroup will be recreated if a recreated role replica is not available by the
	// progress deadline.
	WaitDeadline WaitReason = "Deadline"
	// WaitTerminating means that new objects need the names of objects that are still terminating.
	WaitTerminating WaitReason = "Terminating"
	// WaitForceDelete means that Pods on an unresponsive node will be force deleted.
	WaitForceDelete WaitReason = "ForceDelete"
	// WaitQuota means that more important Pods are created first, because a ResourceQuota does not allow all of them.
	WaitQuota WaitReason = "Quota"
	// WaitRevision means that no Pods can be created in the ServingGroup or role replica, because its
	// ControllerRevision does not exist.
	WaitRevision WaitReason = "Revision"
)

// Wait describes an action that a planner has postponed for a ServingGroup or for one of its role replicas.
type Wait struct {
	Reason WaitReason
	// RoleID identifies the role replica that waits. It is "" if the whole ServingGroup waits.
	RoleID string
	// For lists the names of the ServingGroups, role replicas or other objects that the action waits for.
	For []string
	// Until is when the wait ends. It is zero if the wait has no fixed end.
	Until time.Time
	// Cause describes the failure or node disruption that led to the wait, or is "" if there is none.
	Cause string
}
