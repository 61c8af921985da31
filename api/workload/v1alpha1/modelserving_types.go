package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// ModelServing serves one large model with groups of Pods. The Pods of each group are gang scheduled, which means
// that either all of them are scheduled or none are.
// Since: Gangway 0.1.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=ms,categories=all
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.labelSelector
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Available",type=integer,JSONPath=`.status.availableReplicas`,description="ServingGroups whose Pods are all Ready"
// +kubebuilder:printcolumn:name="Groups",type=integer,JSONPath=`.spec.replicas`,description="Desired number of ServingGroups"
// +kubebuilder:printcolumn:name="Updated",type=integer,JSONPath=`.status.updatedReplicas`,description="ServingGroups at the update revision"
// +kubebuilder:printcolumn:name="Host",type=string,JSONPath=`.spec.gatewayRef.host`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name="Revision",type=string,priority=1,JSONPath=`.status.updateRevision`
// +kubebuilder:printcolumn:name="Serving",type=integer,priority=1,JSONPath=`.status.servingReplicas`,description="ServingGroups that can serve requests"
type ModelServing struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec ModelServingSpec `json:"spec"`

	// Status is the observed state. The default status tells tools such as Flux that Gangway has not processed the
	// object yet.
	// +kubebuilder:default:={"observedGeneration":-1}
	// +optional
	Status ModelServingStatus `json:"status,omitempty"`
}

// ModelServingList is a list of ModelServings.
//
// +kubebuilder:object:root=true
type ModelServingList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ModelServing `json:"items"`
}

// ModelServingSpec is the desired state of a ModelServing.
type ModelServingSpec struct {
	// Replicas is the number of ServingGroups.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// SchedulerName selects the scheduler for all Pods. With `volcano`, each ServingGroup is gang scheduled. Gang
	// scheduling also works with `default-scheduler` if you set `gangPolicy` and the cluster serves the Kubernetes
	// PodGroup API.
	// +optional
	// +kubebuilder:default=volcano
	SchedulerName string `json:"schedulerName,omitempty"`

	// Template describes one ServingGroup.
	Template ServingGroup `json:"template"`

	// Weights configures Gangway to download one commit of the model from the Hugging Face Hub. Containers can
	// read the files from the `$(MODEL_PATH)` directory.
	// Since: Gangway 0.4.0.
	// +optional
	Weights *WeightsSpec `json:"weights,omitempty"`

	// RecoveryPolicy determines whether Gangway recreates the role replica or the entire ServingGroup when a Pod fails.
	// With `None`, Gangway recreates only Pods that were deleted or are in the `Failed` phase.
	// +optional
	// +kubebuilder:default=RoleRecreate
	// +kubebuilder:validation:Enum=ServingGroupRecreate;RoleRecreate;None
	RecoveryPolicy RecoveryPolicy `json:"recoveryPolicy,omitempty"`

	// RolloutStrategy controls how template changes are rolled out.
	// +optional
	RolloutStrategy *RolloutStrategy `json:"rolloutStrategy,omitempty"`

	// Plugins lists the plugins that modify the Pods, in the order in which they are applied. Changing this list starts
	// a rollout.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	Plugins []PluginSpec `json:"plugins,omitempty"`

	// GatewayRef attaches the ModelServing to a listener of an existing Gateway. If unset, Gangway does not create an
	// HTTPRoute.
	// +optional
	GatewayRef *GatewayReference `json:"gatewayRef,omitempty"`

	// RevisionHistoryLimit is the number of unused ControllerRevisions to keep.
	// +optional
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=0
	RevisionHistoryLimit *int32 `json:"revisionHistoryLimit,omitempty"`

	// MinReadySeconds is how long a ServingGroup or role replica must serve requests before rollouts, evictions, and
	// scale-down treat it as stable. The replica receives requests immediately.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:example=60
	// +kubebuilder:validation:Minimum=0
	MinReadySeconds int32 `json:"minReadySeconds,omitempty"`
}

// RecoveryPolicy defines what is recreated when a Pod fails.
type RecoveryPolicy string

const (
	// RecoverServingGroup recreates the entire ServingGroup that contains the failed Pod.
	RecoverServingGroup RecoveryPolicy = "ServingGroupRecreate"
	// RecoverRole recreates the role replica (the entry Pod and its worker Pods) that contains the failed Pod.
	RecoverRole RecoveryPolicy = "RoleRecreate"
	// RecoverNone leaves container restarts to the kubelet. Gangway replaces individual Pods that were deleted, have
	// terminated, or have a container that will not be restarted.
	RecoverNone RecoveryPolicy = "None"
)

// ServingGroup describes the Pods that together serve one copy of the model.
type ServingGroup struct {
	// RestartGracePeriodSeconds is the time allowed for a Pod to become Ready after a container restart. After this
	// time, the recovery policy applies. Use 0 to apply the policy immediately, or `-1` to never apply it. The grace
	// period does not apply to deleted or failed Pods.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=-1
	RestartGracePeriodSeconds *int64 `json:"restartGracePeriodSeconds,omitempty"`

	// ProgressDeadlineSeconds is the time allowed for a recreated role replica to become Ready. After this time,
	// Gangway recreates the entire ServingGroup. If a rollout does not progress within this time, Gangway reports the
	// rollout as stalled.
	// +optional
	// +kubebuilder:default=1800
	// +kubebuilder:validation:Minimum=1
	ProgressDeadlineSeconds *int32 `json:"progressDeadlineSeconds,omitempty"`

	// LeaveFailingNodes specifies whether Gangway moves a replica to another node after its engine fails to start three
	// times on the same node. Gangway moves the replica only if its revision has served successfully before.
	// Since: Gangway 0.7.0.
	// Default: `true`, unless `recoveryPolicy` is `None`.
	// +optional
	LeaveFailingNodes *bool `json:"leaveFailingNodes,omitempty"`

	// GangPolicy defines how many Pods of a ServingGroup the scheduler must place together.
	// +optional
	GangPolicy *GangPolicy `json:"gangPolicy,omitempty"`

	// NetworkTopology limits how far apart in the network Volcano can place the Pods.
	// +optional
	NetworkTopology *NetworkTopology `json:"networkTopology,omitempty"`

	// Roles lists the roles that make up a ServingGroup, for example `prefill` and `decode`.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	Roles []Role `json:"roles"`
}

// GangPolicy defines how many Pods of a ServingGroup the scheduler must place together.
type GangPolicy struct {
	// MinRoleReplicas maps each role to the number of replicas that the gang requires. The gang does not require unlisted
	// roles. If unset, the gang requires all replicas of all roles.
	// +optional
	// +kubebuilder:example={prefill:2,decode:2}
	MinRoleReplicas map[string]int32 `json:"minRoleReplicas,omitempty"`
}

// NetworkTopology limits how far apart in the network Volcano can place the Pods.
type NetworkTopology struct {
	// GroupPolicy is the topology constraint for all Pods of a ServingGroup.
	// +optional
	GroupPolicy *NetworkTopologySpec `json:"groupPolicy,omitempty"`

	// RolePolicy is the topology constraint for the Pods of each role replica.
	// +optional
	RolePolicy *NetworkTopologySpec `json:"rolePolicy,omitempty"`
}

// NetworkTopologySpec restricts Pods to part of the network. This type matches the type of the same name in
// Volcano's PodGroup API (`scheduling.volcano.sh/v1beta1`).
//
// +kubebuilder:validation:XValidation:rule="!(has(self.highestTierAllowed) && has(self.highestTierName))",message="set highestTierAllowed or highestTierName, not both"
type NetworkTopologySpec struct {
	// Mode determines whether the constraint is required (`hard`) or preferred (`soft`).
	// +optional
	// +kubebuilder:default=hard
	// +kubebuilder:validation:Enum=hard;soft
	Mode string `json:"mode,omitempty"`

	// HighestTierAllowed is the highest HyperNode tier that the Pods can span.
	// +optional
	// +kubebuilder:validation:Minimum=0
	HighestTierAllowed *int `json:"highestTierAllowed,omitempty"`

	// HighestTierName specifies the highest tier by name, as an alternative to `highestTierAllowed`.
	// +optional
	// +kubebuilder:example=rack
	// +kubebuilder:validation:MaxLength=253
	HighestTierName string `json:"highestTierName,omitempty"`
}

// Role is one part of a ServingGroup. Each role replica consists of an entry Pod and its worker Pods.
type Role struct {
	// Name is the name of the role, which must be unique within the ServingGroup. The name can contain lowercase
	// letters, digits, and hyphens. A letter must precede the first hyphen.
	// +kubebuilder:example=prefill
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=12
	// +kubebuilder:validation:Pattern=`^[0-9]*[a-z]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Replicas is the number of role replicas in each ServingGroup.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// EntryTemplate describes the entry Pod of each role replica.
	EntryTemplate PodTemplateSpec `json:"entryTemplate"`

	// WorkerReplicas is the number of worker Pods per role replica.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	WorkerReplicas int32 `json:"workerReplicas,omitempty"`

	// WorkerTemplate describes the worker Pods. This field is required if `workerReplicas` is greater than 0, unless
	// the `vllm` or `sglang` plugin derives the worker template from `entryTemplate`.
	// +optional
	WorkerTemplate *PodTemplateSpec `json:"workerTemplate,omitempty"`

	// MaxUnavailable is the number or percentage of this role's replicas that can be unavailable during a
	// `RoleRollingUpdate`. Percentages are rounded down. If `maxSurge` is 0, the rounded value is at least 1.
	// Default: 1.
	// +optional
	// +kubebuilder:example="50%"
	// +kubebuilder:validation:XIntOrString
	MaxUnavailable *intstr.IntOrString `json:"maxUnavailable,omitempty"`

	// Partition excludes replicas from a `RoleRollingUpdate`. If you specify a number, replicas with a lower ordinal
	// are not updated. If you specify a percentage, that fraction of the replicas (rounded up) keeps the current
	// template.
	// Default: 0.
	// +optional
	// +kubebuilder:example=2
	// +kubebuilder:validation:XIntOrString
	Partition *intstr.IntOrString `json:"partition,omitempty"`

	// MaxSurge is the number or percentage of extra replicas that a `RoleRollingUpdate` can add to this role in each
	// ServingGroup. Percentages are rounded up.
	// Default: 0.
	// +optional
	// +kubebuilder:example=1
	// +kubebuilder:validation:XIntOrString
	MaxSurge *intstr.IntOrString `json:"maxSurge,omitempty"`
}

// PodTemplateSpec describes a Pod.
type PodTemplateSpec struct {
	// Metadata contains labels and annotations for the Pod.
	// +optional
	Metadata *PodMetadata `json:"metadata,omitempty"`

	// Spec is the Pod specification. You can omit this field only in the `workerTemplate` of a role without workers.
	// +optional
	Spec corev1.PodSpec `json:"spec"`
}

// PodMetadata is the part of a Pod's metadata that a template can set.
type PodMetadata struct {
	// Labels are added to the Pod. Gangway's own labels take precedence.
	// +optional
	// +kubebuilder:example={team:chat}
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations are added to the Pod.
	// +optional
	// +kubebuilder:example={"prometheus.io/scrape":"true"}
	Annotations map[string]string `json:"annotations,omitempty"`
}

// RolloutStrategy controls how template changes are rolled out.
type RolloutStrategy struct {
	// Type selects whether a rollout replaces entire ServingGroups or individual role replicas.
	// +optional
	// +kubebuilder:default=ServingGroupRollingUpdate
	// +kubebuilder:validation:Enum=ServingGroupRollingUpdate;RoleRollingUpdate
	Type RolloutStrategyType `json:"type,omitempty"`

	// RollingUpdateConfiguration limits how many ServingGroups a rollout changes at a time. With `RoleRollingUpdate`,
	// only the `maxUnavailable` field applies.
	// +optional
	RollingUpdateConfiguration *RollingUpdateConfiguration `json:"rollingUpdateConfiguration,omitempty"`

	// Paused stops the rollout before its next step. Scaling and recovery continue.
	// +optional
	Paused bool `json:"paused,omitempty"`

	// UpdateMethod determines how Pods are updated. If you use `InPlace` and only images change, Gangway keeps the Pods
	// and restarts their containers. In all other cases, Gangway deletes and recreates the Pods.
	// Default: Recreate.
	// +optional
	// +kubebuilder:validation:Enum=Recreate;InPlace
	UpdateMethod string `json:"updateMethod,omitempty"`

	// ProgressDeadlineSeconds is the time allowed for Pods to become Ready during an in-place update. After this time,
	// the recovery policy applies.
	// Default: 1800.
	// +kubebuilder:example=600
	// +optional
	ProgressDeadlineSeconds *int32 `json:"progressDeadlineSeconds,omitempty"`

	// RoleCoordination limits the difference in progress between roles during a `RoleRollingUpdate`. Coordination applies
	// to all roles unless you list specific roles in the `roles` field. The `maxSkew` field is the percentage by which a
	// role can be ahead of the slowest role. Each entry in `dependencies` specifies a role. The entry's `dependsOn` field
	// lists the roles that this role calls. Gangway creates a new replica of each dependency before updating the roles
	// that call it. Each dependency keeps an old replica until the roles that call it are fully updated.
	// +kubebuilder:example={maxSkew:"25%"}
	// +optional
	RoleCoordination *apiextensionsv1.JSON `json:"roleCoordination,omitempty"`

	// EvictionStrategy delays evictions, such as those from a node drain, to keep enough replicas available. If
	// `protectionLevel` is `ServingGroup` (the default), `minAvailable` is the number of ServingGroups that must keep
	// serving. If `protectionLevel` is `Role`, `roleMinAvailable` sets the minimum number of Ready replicas per role in
	// each ServingGroup. Both fields also accept percentages, which Gangway rounds up.
	// +kubebuilder:example={minAvailable:2}
	// +optional
	EvictionStrategy *apiextensionsv1.JSON `json:"evictionStrategy,omitempty"`
}

// UpdateInPlace is the UpdateMethod that changes the images of running Pods.
const UpdateInPlace = "InPlace"

// RolloutStrategyType selects whether a rollout replaces ServingGroups or role replicas.
type RolloutStrategyType string

const (
	// ServingGroupRollingUpdate replaces entire ServingGroups.
	ServingGroupRollingUpdate RolloutStrategyType = "ServingGroupRollingUpdate"
	// RoleRollingUpdate replaces, within each ServingGroup, the role replicas whose template changed.
	RoleRollingUpdate RolloutStrategyType = "RoleRollingUpdate"
)

// RollingUpdateConfiguration limits how many ServingGroups a rollout changes.
type RollingUpdateConfiguration struct {
	// MaxUnavailable is the number or percentage of ServingGroups that can stop serving during the rollout. Percentages
	// are rounded down. If `maxSurge` is 0, the rounded value is at least 1.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:example="25%"
	// +kubebuilder:validation:XIntOrString
	MaxUnavailable *intstr.IntOrString `json:"maxUnavailable,omitempty"`

	// MaxSurge is the number or percentage of extra ServingGroups that the rollout can create. Percentages are rounded
	// up.
	// Default: 0.
	// +optional
	// +kubebuilder:example=1
	// +kubebuilder:validation:XIntOrString
	MaxSurge *intstr.IntOrString `json:"maxSurge,omitempty"`

	// Partition excludes ServingGroups from the rollout. If you specify a number, ServingGroups with a lower ordinal are not
	// updated. If you specify a percentage, that fraction of the ServingGroups (rounded up) keeps the current revision.
	// Default: 0.
	// +optional
	// +kubebuilder:example="50%"
	// +kubebuilder:validation:XIntOrString
	Partition *intstr.IntOrString `json:"partition,omitempty"`
}

// PluginSpec selects a built-in plugin that modifies Pods.
type PluginSpec struct {
	// Name is the name of the plugin: `vllm`, `sglang`, `headless-service`, `lws-standard-labels`, or
	// `demo-pod-tweaks`. Gangway ignores other names.
	// +kubebuilder:example=headless-service
	Name string `json:"name"`

	// Type specifies how the plugin is provided.
	// +optional
	// +kubebuilder:default=BuiltIn
	Type string `json:"type,omitempty"`

	// Config configures the plugin. The `demo-pod-tweaks` plugin accepts `runtimeClassName`, `annotations`, and `env`.
	// +kubebuilder:example={runtimeClassName:nvidia}
	// +optional
	Config *apiextensionsv1.JSON `json:"config,omitempty"`

	// Scope limits the plugin to specific roles and Pods.
	// +optional
	Scope *PluginScope `json:"scope,omitempty"`
}

// PluginScope selects roles and Pods.
type PluginScope struct {
	// Roles lists the names of the roles that the plugin applies to.
	// Default: all roles.
	// +optional
	Roles []string `json:"roles,omitempty"`

	// Target selects the Pods that the plugin modifies: `All`, `Entry`, or `Worker`.
	// +optional
	Target string `json:"target,omitempty"`
}
