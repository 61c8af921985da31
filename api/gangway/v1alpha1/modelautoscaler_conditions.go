package v1alpha1

// Reasons for the Ready condition of a ModelAutoscaler that is scaling with the load. The condition also uses
// ReasonScaled, which here means that the target has as many replicas as the load requires.
const (
	// ReasonReplicasLoading means that some replicas are not serving yet. The autoscaler already counts these replicas
	// as capacity.
	ReasonReplicasLoading = "ReplicasLoading"
	// ReasonScaleDownDelayed means that fewer replicas would be enough, but the load has not yet stayed low for
	// `scaleDownDelay`.
	ReasonScaleDownDelayed = "ScaleDownDelayed"
	// ReasonRequestsWait means that requests are queued even though there are enough replicas according to
	// `targetRequests`.
	ReasonRequestsWait = "RequestsWait"
	// ReasonAtMaxReplicas means that the load requires more replicas than `maxReplicas` allows.
	ReasonAtMaxReplicas = "AtMaxReplicas"
	// ReasonNamesDiffer means that scaling is restricted because the model's revisions serve different model names. The
	// autoscaler either keeps replicas that are needed to serve one of the names, or does not scale up because the new
	// replica would not serve the overloaded name.
	ReasonNamesDiffer = "NamesDiffer"
	// ReasonAsleep means that the model is scaled to zero. When the model is activated, it starts with the desired
	// number of replicas.
	ReasonAsleep = "Asleep"
)

// Reasons for the Ready condition of a ModelAutoscaler that cannot scale with the load. The condition also uses
// ReasonScaledToZero and ReasonUpdateRejected.
const (
	// ReasonUnschedulable means that some replicas are waiting for a node or for quota, so the autoscaler does not add
	// more.
	ReasonUnschedulable = "Unschedulable"
	// ReasonReportsMissing means that not all proxy Pods report the model's load, so the autoscaler does not remove
	// replicas.
	ReasonReportsMissing = "ReportsMissing"
	// ReasonSizeUnknown means that the autoscaler does not scale because it does not know how many concurrent requests
	// a replica can run: `targetRequests` is unset, and neither an engine flag nor the engine itself provides the
	// number.
	ReasonSizeUnknown = "SizeUnknown"
	// ReasonNameWithoutReplica means that the model's revisions serve different model names, and `maxReplicas` is too
	// low to keep a replica of each revision.
	ReasonNameWithoutReplica = "NameWithoutReplica"
	// ReasonWindowIgnored means that the control plane ignores a schedule that it cannot interpret, for example because
	// the time zone is newer than this Gangway release.
	ReasonWindowIgnored = "WindowIgnored"
	// ReasonTargetNotFound means that the scale target does not exist, or that the target is a RoleScalingAdapter whose
	// model or role does not exist.
	ReasonTargetNotFound = "TargetNotFound"
	// ReasonOtherAutoscaler means that a HorizontalPodAutoscaler or an older ModelAutoscaler scales the same replicas.
	ReasonOtherAutoscaler = "OtherAutoscaler"
)

// Reasons for a ModelAutoscaler's Events. When a condition becomes False, its reason is also used for an Event.
const (
	// EventScaledUp reports that the autoscaler added replicas.
	EventScaledUp = "ScaledUp"
	// EventScaledDown reports that the autoscaler removed replicas.
	EventScaledDown = "ScaledDown"
)
