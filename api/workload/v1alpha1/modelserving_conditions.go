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
	// ConditionUpdateInProgress is True while ServingGroups are not at the update revision yet.
	ConditionUpdateInProgress = "UpdateInProgress"
	// ConditionGangSchedulingReady is True when the gangs of all ServingGroups are scheduled.
	ConditionGangSchedulingReady = "GangSchedulingReady"
	// ConditionSchedulingSupported is False when the gang scheduler ignores a part of the spec. Otherwise it is not set.
	ConditionSchedulingSupported = "SchedulingSupported"
	// ConditionRouteReady is True when the Gateway has accepted the route. It is set only with a gatewayRef.
	ConditionRouteReady = "RouteReady"
	// ConditionCoordinatedRoleRolloutBlocked is True while roles wait for one another. It is set only with a roleCoordination,
	// and while a RoleRollingUpdate changes the weights of prefill or decode.
	ConditionCoordinatedRoleRolloutBlocked = "CoordinatedRoleRolloutBlocked"
	// ConditionPodsStuck is True while Pods that cannot stop are replaced under other names. Otherwise it is not set.
	ConditionPodsStuck = "PodsStuck"
	// ConditionEnginesHung is True while engines that have failed healthCheck.replaceAfter are not deleted yet. Otherwise it is
	// not set. A VLLMService has it too.
	ConditionEnginesHung = "EnginesHung"
	// ReasonNoToken is its reason.
	ReasonNoToken = "NoToken"
	// ConditionRolloutStalled is True while a rollout is held because its new Pods fail requests. Otherwise it is not set.
	ConditionRolloutStalled = "RolloutStalled"
)

// Reasons of ConditionReady, ConditionAvailable, ConditionProgressing and ConditionUpdateInProgress.
const (
	// ReasonAllGroupsAvailable: all desired ServingGroups are available.
	ReasonAllGroupsAvailable = "AllGroupsAvailable"
	// ReasonScaledToZero: replicas is 0 and no ServingGroup exists. Of UpdateInProgress: the rollout waits for replicas.
	ReasonScaledToZero = "ScaledToZero"
	// ReasonGroupsCreating: ServingGroups or role replicas are being created or deleted.
	ReasonGroupsCreating = "GroupsCreating"
	// ReasonPodsNotReady: all Pods exist, but some are not Ready yet.
	ReasonPodsNotReady = "PodsNotReady"
	// ReasonNoPair: all Pods are Ready, but the prefill and the decode replicas have the weights of different revisions.
	ReasonNoPair = "NoPair"
	// ReasonGangPending: the scheduler cannot place a gang. The message is the scheduler's.
	ReasonGangPending = "GangPending"
	// ReasonQueueNotFound: the queue of the gangs does not exist.
	ReasonQueueNotFound = "QueueNotFound"
	// ReasonQueueNotOpen: the queue of the gangs is closed, or not open yet.
	ReasonQueueNotOpen = "QueueNotOpen"
	// ReasonWaitingForQuota means that Kueue has not admitted some Pods. The message has the queue and Kueue's reason.
	// Since: Gangway 0.8.0.
	ReasonWaitingForQuota = "WaitingForQuota"
	// ReasonKueueUnavailable means that Kueue is not installed, is not running, or does not manage the model's namespace.
	// Since: Gangway 0.8.0.
	ReasonKueueUnavailable = "KueueUnavailable"
	// ReasonUnschedulable: the scheduler cannot place a Pod. The message is the scheduler's.
	ReasonUnschedulable = "Unschedulable"
	// ReasonWithheld: further replicas get no Pods until the first replica of another model has its nodes.
	ReasonWithheld = "Withheld"
	// ReasonImagePullFailed: the kubelet cannot pull an image.
	ReasonImagePullFailed = "ImagePullFailed"
	// ReasonCrashLooping: a container crashes repeatedly.
	ReasonCrashLooping = "CrashLooping"
	// ReasonInitContainerFailed: an init container fails.
	ReasonInitContainerFailed = "InitContainerFailed"
	// ReasonContainerConfigError: the kubelet cannot create a container from its configuration.
	ReasonContainerConfigError = "ContainerConfigError"
	// ReasonPodFailed: a Pod is in phase Failed or Succeeded and will not run again.
	ReasonPodFailed = "PodFailed"
	// ReasonRecovering: a failed ServingGroup or role replica is being recreated, or waits for its back-off
	// or grace period.
	ReasonRecovering = "Recovering"
	// ReasonPodTerminating: Pods, a PodGroup or a Service that are being replaced are still terminating.
	ReasonPodTerminating = "PodTerminating"
	// ReasonNameConflict: an object that Gangway does not control has a name that Gangway needs.
	ReasonNameConflict = "NameConflict"
	// ReasonCreateFailed: the API server refused an object, for example because of a quota or an admission
	// policy. The message is the API server's.
	ReasonCreateFailed = "CreateFailed"
	// ReasonOverwritten: an admission webhook or policy changes an object so that it cannot do its job.
	ReasonOverwritten = "Overwritten"
	// ReasonQuotaExceeded: a ResourceQuota refuses Pods, so ServingGroups are completed one at a time in
	// order of their ordinals. Only Progressing has it; the other conditions have ReasonCreateFailed.
	ReasonQuotaExceeded = "QuotaExceeded"
	// ReasonRollingUpdate: a rollout is in progress.
	ReasonRollingUpdate = "RollingUpdate"
	// ReasonRolloutPaused: ServingGroups are outdated and the rollout is paused.
	ReasonRolloutPaused = "RolloutPaused"
	// ReasonRolloutStalled: the rollout has made no progress for progressDeadlineSeconds. Progressing also has this reason
	// while the rollout is held.
	ReasonRolloutStalled = "RolloutStalled"
	// ReasonNewRevisionFails: new Pods have failed requests that old Pods then answered. It is also the reason of
	// ConditionRolloutStalled, and a VLLMService has it too.
	ReasonNewRevisionFails = "NewRevisionFails"
	// ReasonNewPodFails is used instead of ReasonNewRevisionFails if one new Pod fails requests that other new Pods serve.
	// Since: Gangway 0.8.0.
	ReasonNewPodFails = "NewPodFails"
	// ReasonUpToDate: no ServingGroup is waiting for the update revision.
	ReasonUpToDate = "UpToDate"
	// ReasonInvalidSpec: the spec is invalid and was stored while the validating webhook was not in use.
	ReasonInvalidSpec = "InvalidSpec"
	// ReasonRouteNotReady: the ServingGroups are available, but the route is not ready.
	ReasonRouteNotReady = "RouteNotReady"
	// ReasonNameNotServed: no Pod knows a name that the route lists. It is a reason of ConditionReady.
	ReasonNameNotServed = "NameNotServed"
)

// Reasons of ConditionGangSchedulingReady, in addition to ReasonGangPending, ReasonQueueNotFound and ReasonQueueNotOpen.
const (
	// ReasonGangScheduled: the gangs of all ServingGroups are scheduled.
	ReasonGangScheduled = "GangScheduled"
	// ReasonVolcanoNotInstalled: the PodGroup CRD is not installed; Pods are created without a gang.
	ReasonVolcanoNotInstalled = "VolcanoNotInstalled"
	// ReasonPodGroupsNotServed: the cluster does not serve the PodGroups of Kubernetes; Pods are created without a gang.
	// Since: Gangway 0.3.0.
	ReasonPodGroupsNotServed = "PodGroupsNotServed"
	// ReasonSchedulerHasNoGangs: the spec asks for the gangs of no scheduler; no PodGroup is created.
	ReasonSchedulerHasNoGangs = "SchedulerHasNoGangs"
	// ReasonOutsideQueue means that the model names a Kueue queue, but some of its Pods do not count against that queue's quota.
	// Since: Gangway 0.8.0.
	ReasonOutsideQueue = "OutsideQueue"
)

// ReasonFeatureIgnored is the reason of ConditionSchedulingSupported. The message names the fields and what to change.
const ReasonFeatureIgnored = "FeatureIgnored"

// Reasons of ConditionRouteReady.
const (
	// ReasonRouteAccepted: the Gateway has accepted the route and resolved its backends.
	ReasonRouteAccepted = "RouteAccepted"
	// ReasonGatewayNotFound: the Gateway does not exist.
	ReasonGatewayNotFound = "GatewayNotFound"
	// ReasonListenerNotFound: the Gateway has no listener of that name.
	ReasonListenerNotFound = "ListenerNotFound"
	// ReasonListenerProtocolNotHTTP: the listener's protocol is neither HTTP nor HTTPS.
	ReasonListenerProtocolNotHTTP = "ListenerProtocolNotHTTP"
	// ReasonNotAllowedByListener: the listener's allowedRoutes exclude the namespace or HTTPRoutes.
	ReasonNotAllowedByListener = "NotAllowedByListener"
	// ReasonHostnameMismatch: the host does not match the listener's hostname.
	ReasonHostnameMismatch = "HostnameMismatch"
	// ReasonGatewayAPINotInstalled: the Gateway API CRDs are not installed.
	ReasonGatewayAPINotInstalled = "GatewayAPINotInstalled"
	// ReasonHostConflict: another object was first to use the host or one of the models on the same listener.
	ReasonHostConflict = "HostConflict"
	// ReasonRouteShadowed: another route or listener gets requests that are meant for the model.
	ReasonRouteShadowed = "RouteShadowed"
	// ReasonClosedByPolicy: the Gateway fails the model's requests because it cannot enforce a policy. The message names it.
	ReasonClosedByPolicy = "ClosedByPolicy"
	// ReasonRouteNotAccepted: the Gateway controller refused the route. The message is the controller's.
	ReasonRouteNotAccepted = "RouteNotAccepted"
	// ReasonBackendNotResolved: the Gateway controller cannot resolve the backend. The message is the
	// controller's.
	ReasonBackendNotResolved = "BackendNotResolved"
	// ReasonWaitingForGatewayController: the Gateway controller has not reported a status for this
	// generation yet.
	ReasonWaitingForGatewayController = "WaitingForGatewayController"
)

// Reasons of ConditionCoordinatedRoleRolloutBlocked while it is True.
const (
	// ReasonDependencyNotReady: a role depends on one that has no Ready replica with the new template.
	ReasonDependencyNotReady = "DependencyNotReady"
	// ReasonMaxSkewLimitReached: a role is as far ahead of the slowest one as maxSkew allows.
	ReasonMaxSkewLimitReached = "MaxSkewLimitReached"
	// ReasonOldVersionDependencyPresent: a role keeps its last old replica for the old replicas that depend on it.
	ReasonOldVersionDependencyPresent = "OldVersionDependencyPresent"
	// ReasonPartnerNotReady: prefill or decode waits for a Ready replica of the other role with the new weights.
	ReasonPartnerNotReady = "PartnerNotReady"
	// ReasonLastPartnerKept: prefill or decode keeps its last replica with the old weights for the old replicas of the other role.
	ReasonLastPartnerKept = "LastPartnerKept"
	// ReasonTargetReplicaNotReady: replicas with the new template are not Ready yet.
	ReasonTargetReplicaNotReady = "TargetReplicaNotReady"
)

// Reasons of Events, in addition to ReasonNameConflict, ReasonCreateFailed, ReasonGangPending and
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
