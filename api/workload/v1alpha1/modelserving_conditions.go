package v1alpha1

// Condition types of a ModelServing.
const (
	// ConditionReady summarizes the other conditions for kstatus, Argo CD and kubectl wait.
	ConditionReady = "Ready"
	// ConditionAvailable is True when all desired ServingGroups are available.
	ConditionAvailable = "Available"
	// ConditionProgressing is True while ServingGroups are being created, replaced or recovered, and
	// False when their rollout has stalled.
	ConditionProgressing = "Progressing"
	// ConditionUpdateInProgress is True while some ServingGroups are not at the update revision yet.
	ConditionUpdateInProgress = "UpdateInProgress"
	// ConditionGangSchedulingReady is True when the gangs of all ServingGroups are scheduled.
	ConditionGangSchedulingReady = "GangSchedulingReady"
	// ConditionSchedulingSupported is False when the gang scheduler ignores part of the spec. Otherwise, the condition
	// is absent.
	ConditionSchedulingSupported = "SchedulingSupported"
	// ConditionRouteReady is True when the Gateway has accepted the HTTPRoute. The condition is present only if
	// `gatewayRef` is set.
	ConditionRouteReady = "RouteReady"
	// ConditionCoordinatedRoleRolloutBlocked is True while one role's rollout waits for another role. The condition is
	// present only if `roleCoordination` is set, or while a RoleRollingUpdate changes the weights of the prefill or
	// decode role.
	ConditionCoordinatedRoleRolloutBlocked = "CoordinatedRoleRolloutBlocked"
	// ConditionPodsStuck is True while Pods that cannot terminate are being replaced by Pods with different names.
	// Otherwise, the condition is absent.
	ConditionPodsStuck = "PodsStuck"
	// ConditionEnginesHung is True while a Pod with a hung engine is waiting to be deleted. An engine counts as hung
	// once it has been unresponsive for `healthCheck.replaceAfter`. If there is no such Pod, the condition is absent.
	// VLLMServices also use this condition.
	ConditionEnginesHung = "EnginesHung"
	// ReasonNoToken is the reason for ConditionEnginesHung. It means that an engine does not generate tokens.
	ReasonNoToken = "NoToken"
	// ConditionRolloutStalled is True while a rollout is held because its new Pods fail requests. Otherwise, the
	// condition is absent.
	ConditionRolloutStalled = "RolloutStalled"
)

// Reasons for ConditionReady, ConditionAvailable, ConditionProgressing and ConditionUpdateInProgress.
const (
	// ReasonAllGroupsAvailable means that all desired ServingGroups are available.
	ReasonAllGroupsAvailable = "AllGroupsAvailable"
	// ReasonScaledToZero means that the desired number of ServingGroups is 0. The Ready and Progressing conditions use
	// this reason only once no Pods are left. On the UpdateInProgress condition, it means that the rollout is suspended
	// until there are replicas to update.
	ReasonScaledToZero = "ScaledToZero"
	// ReasonGroupsCreating means that ServingGroups or role replicas are being created or deleted.
	ReasonGroupsCreating = "GroupsCreating"
	// ReasonPodsNotReady means that all Pods exist, but some are not Ready yet.
	ReasonPodsNotReady = "PodsNotReady"
	// ReasonNoPair means that all Pods are Ready, but the prefill and decode replicas cannot be paired because they use
	// weights from different revisions.
	ReasonNoPair = "NoPair"
	// ReasonGangPending means that the scheduler cannot place a gang. The condition's message comes from the scheduler.
	ReasonGangPending = "GangPending"
	// ReasonQueueNotFound means that the scheduler queue for the model's gangs does not exist.
	ReasonQueueNotFound = "QueueNotFound"
	// ReasonQueueNotOpen means that the scheduler queue for the model's gangs is closed or not open yet.
	ReasonQueueNotOpen = "QueueNotOpen"
	// ReasonWaitingForQuota means that Kueue has not admitted some Pods. The message names the queue and gives Kueue's
	// reason.
	// Since: Gangway 0.8.0.
	ReasonWaitingForQuota = "WaitingForQuota"
	// ReasonKueueUnavailable means that Kueue is not installed, is not running, or does not manage the model's namespace.
	// Since: Gangway 0.8.0.
	ReasonKueueUnavailable = "KueueUnavailable"
	// ReasonUnschedulable means that the scheduler cannot place a Pod. The condition's message comes from the
	// scheduler.
	ReasonUnschedulable = "Unschedulable"
	// ReasonWithheld means that Gangway delays creating the Pods of additional replicas until another model that is
	// being swapped in has its first replica scheduled.
	ReasonWithheld = "Withheld"
	// ReasonImagePullFailed means that the kubelet cannot pull an image.
	ReasonImagePullFailed = "ImagePullFailed"
	// ReasonCrashLooping means that a container crashes repeatedly.
	ReasonCrashLooping = "CrashLooping"
	// ReasonInitContainerFailed means that an init container is failing.
	ReasonInitContainerFailed = "InitContainerFailed"
	// ReasonContainerConfigError means that the kubelet cannot create a container from its configuration.
	ReasonContainerConfigError = "ContainerConfigError"
	// ReasonPodFailed means that a Pod is in the Failed or Succeeded phase and will not run again.
	ReasonPodFailed = "PodFailed"
	// ReasonRecovering means that a failed ServingGroup or role replica is being recreated, or is waiting for its
	// backoff or grace period to end.
	ReasonRecovering = "Recovering"
	// ReasonPodTerminating means that Pods, a PodGroup or a Service that Gangway is replacing are still terminating.
	ReasonPodTerminating = "PodTerminating"
	// ReasonNameConflict means that Gangway needs to create an object whose name is taken by an object that Gangway
	// does not control.
	ReasonNameConflict = "NameConflict"
	// ReasonCreateFailed means that the API server rejected an object, for example because of a quota or an admission
	// policy. The condition's message comes from the API server.
	ReasonCreateFailed = "CreateFailed"
	// ReasonOverwritten means that an admission webhook or policy modifies one of the model's objects in a way that
	// makes the object unusable.
	ReasonOverwritten = "Overwritten"
	// ReasonQuotaExceeded means that a ResourceQuota rejects Pods, so Gangway creates the missing Pods for one
	// ServingGroup at a time, in ordinal order. Only the Progressing condition uses this reason. The other conditions
	// use ReasonCreateFailed.
	ReasonQuotaExceeded = "QuotaExceeded"
	// ReasonRollingUpdate means that a rollout is in progress.
	ReasonRollingUpdate = "RollingUpdate"
	// ReasonRolloutPaused means that some ServingGroups are outdated and the rollout is paused.
	ReasonRolloutPaused = "RolloutPaused"
	// ReasonRolloutStalled means that the rollout has not progressed for `progressDeadlineSeconds`. The Progressing
	// condition also uses this reason while the rollout is held.
	ReasonRolloutStalled = "RolloutStalled"
	// ReasonNewRevisionFails means that new Pods failed requests that old Pods then served successfully.
	// ConditionRolloutStalled and VLLMServices also use this reason.
	ReasonNewRevisionFails = "NewRevisionFails"
	// ReasonNewPodFails is used instead of ReasonNewRevisionFails if one new Pod fails requests that other new Pods serve.
	// Since: Gangway 0.8.0.
	ReasonNewPodFails = "NewPodFails"
	// ReasonUpToDate means that no ServingGroup is waiting to be updated.
	ReasonUpToDate = "UpToDate"
	// ReasonInvalidSpec means that the spec is invalid, or that the manager does not have enough memory for the model's
	// Pods. An invalid spec can be stored while the validating webhook is not in use.
	ReasonInvalidSpec = "InvalidSpec"
	// ReasonRouteNotReady means that the ServingGroups are available, but the route is not ready.
	ReasonRouteNotReady = "RouteNotReady"
	// ReasonNameNotServed means that the route lists a model name that none of the Pods serves. The Ready condition
	// uses this reason.
	ReasonNameNotServed = "NameNotServed"
)

// Reasons for ConditionGangSchedulingReady. The condition also uses ReasonGangPending, ReasonQueueNotFound and
// ReasonQueueNotOpen.
const (
	// ReasonGangScheduled means that the gangs of all ServingGroups are scheduled.
	ReasonGangScheduled = "GangScheduled"
	// ReasonVolcanoNotInstalled means that Volcano's PodGroup CRD is not installed, so Pods are created without gang
	// scheduling.
	ReasonVolcanoNotInstalled = "VolcanoNotInstalled"
	// ReasonPodGroupsNotServed means that the cluster does not serve the Kubernetes PodGroup API, so Pods are created
	// without gang scheduling.
	// Since: Gangway 0.3.0.
	ReasonPodGroupsNotServed = "PodGroupsNotServed"
	// ReasonSchedulerHasNoGangs means that the spec does not request gang scheduling from a scheduler that supports it,
	// so Gangway does not create PodGroups.
	ReasonSchedulerHasNoGangs = "SchedulerHasNoGangs"
	// ReasonOutsideQueue means that the model names a Kueue queue, but some of its Pods do not count against that queue's quota.
	// Since: Gangway 0.8.0.
	ReasonOutsideQueue = "OutsideQueue"
)

// ReasonFeatureIgnored is the reason for ConditionSchedulingSupported. The condition's message names the fields that
// the scheduler ignores and says what to change.
const ReasonFeatureIgnored = "FeatureIgnored"

// Reasons for ConditionRouteReady.
const (
	// ReasonRouteAccepted means that the Gateway has accepted the route and resolved its backends.
	ReasonRouteAccepted = "RouteAccepted"
	// ReasonGatewayNotFound means that the Gateway does not exist.
	ReasonGatewayNotFound = "GatewayNotFound"
	// ReasonListenerNotFound means that the Gateway does not have the listener that `gatewayRef.sectionName` names.
	ReasonListenerNotFound = "ListenerNotFound"
	// ReasonListenerProtocolNotHTTP means that the listener's protocol is neither HTTP nor HTTPS.
	ReasonListenerProtocolNotHTTP = "ListenerProtocolNotHTTP"
	// ReasonNotAllowedByListener means that the listener's `allowedRoutes` field excludes the model's namespace or the
	// HTTPRoute kind.
	ReasonNotAllowedByListener = "NotAllowedByListener"
	// ReasonHostnameMismatch means that `gatewayRef.host` does not match the listener's hostname.
	ReasonHostnameMismatch = "HostnameMismatch"
	// ReasonGatewayAPINotInstalled means that the Gateway API CRDs are not installed.
	ReasonGatewayAPINotInstalled = "GatewayAPINotInstalled"
	// ReasonHostConflict means that another object on the same listener claimed the host, or one of the model names,
	// first.
	ReasonHostConflict = "HostConflict"
	// ReasonRouteShadowed means that another route or listener receives requests that are meant for the model.
	ReasonRouteShadowed = "RouteShadowed"
	// ReasonClosedByPolicy means that the Gateway fails the model's requests because it cannot enforce a policy. The
	// condition's message names the policy.
	ReasonClosedByPolicy = "ClosedByPolicy"
	// ReasonRouteNotAccepted means that the Gateway controller rejected the route. The condition's message comes from
	// that controller.
	ReasonRouteNotAccepted = "RouteNotAccepted"
	// ReasonBackendNotResolved means that the Gateway controller cannot resolve the route's backend. The condition's
	// message comes from that controller.
	ReasonBackendNotResolved = "BackendNotResolved"
	// ReasonWaitingForGatewayController means that the Gateway controller has not reported a status for the route's
	// current generation yet.
	ReasonWaitingForGatewayController = "WaitingForGatewayController"
)

// Reasons for ConditionCoordinatedRoleRolloutBlocked while the condition is True.
const (
	// ReasonDependencyNotReady means that a role depends on another role that does not have a Ready replica with the
	// new template yet.
	ReasonDependencyNotReady = "DependencyNotReady"
	// ReasonMaxSkewLimitReached means that a role's rollout is as far ahead of the slowest role as `maxSkew` allows.
	ReasonMaxSkewLimitReached = "MaxSkewLimitReached"
	// ReasonOldVersionDependencyPresent means that a role keeps its last old replica because old replicas of other
	// roles depend on it.
	ReasonOldVersionDependencyPresent = "OldVersionDependencyPresent"
	// ReasonPartnerNotReady means that the prefill or decode role is waiting for the other of the two roles to have a
	// Ready replica with the new weights.
	ReasonPartnerNotReady = "PartnerNotReady"
	// ReasonLastPartnerKept means that the prefill or decode role keeps its last replica with the old weights, because
	// old replicas of the other role still need it.
	ReasonLastPartnerKept = "LastPartnerKept"
	// ReasonTargetReplicaNotReady means that replicas with the new template are not Ready yet.
	ReasonTargetReplicaNotReady = "TargetReplicaNotReady"
)

// Reasons for a ModelServing's Events. Events also use ReasonNameConflict, ReasonCreateFailed, ReasonGangPending and
// ReasonRolloutStalled.
const (
	EventRoleCreating      = "RoleCreating"
	EventRoleRunning       = "RoleRunning"
	EventRoleDeleting      = "RoleDeleting"
	EventRoleScaled        = "RoleScaled"
	EventPodWebhookSkipped = "PodWebhookSkipped"
	EventGroupRecreating   = "GroupRecreating"
	EventRoleRecreating    = "RoleRecreating"
	EventRecoveryEscalated = "RecoveryEscalated"
	EventRolloutStarted    = "RolloutStarted"
	EventRolloutCompleted  = "RolloutCompleted"
	EventDrainTimeout      = "DrainTimeout"

	EventInPlaceUpdateStarted   = "InPlaceUpdateStarted"
	EventInPlaceUpdateCompleted = "InPlaceUpdateCompleted"
	EventInPlaceUpdateFallback  = "InPlaceUpdateFallback"
	EventInPlaceUpdateTimeout   = "InPlaceUpdateTimeout"
)
