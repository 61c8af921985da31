package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// ModelServing serves one large model with groups of Pods. The Pods of a group are scheduled all or nothing.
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
// +kubebuilder:printcolumn:name="Serving",type=integer,priority=1,JSONPath=`.status.servingReplicas`,description="ServingGroups that can answer requests"
type ModelServing struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec ModelServingSpec `json:"spec"`

	// Status is the observed state. The default shows tools such as Flux that a new object is not processed yet.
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

	// SchedulerName is the scheduler of all Pods. With "volcano", each ServingGroup is a gang.
	// So it is with "default-scheduler" and a gangPolicy, if the cluster serves the PodGroups of Kubernetes.
	// +optional
	// +kubebuilder:default=volcano
	SchedulerName string `json:"schedulerName,omitempty"`

	// Template describes one ServingGroup.
	Template ServingGroup `json:"template"`

	// Weights are downloaded from Hugging Face at one commit, to a claim, to each node or to each Pod. Containers find them in
	// the folder $(MODEL_PATH).
	// Since: Gangway 0.4.0.
	// +optional
	Weights *WeightsSpec `json:"weights,omitempty"`

	// RecoveryPolicy defines what is recreated when a Pod fails: its role replica (entry and workers),
	// its ServingGroup, or with None only Pods that were deleted or are in phase Failed.
	// +optional
	// +kubebuilder:default=RoleRecreate
	// +kubebuilder:validation:Enum=ServingGroupRecreate;RoleRecreate;None
	RecoveryPolicy RecoveryPolicy `json:"recoveryPolicy,omitempty"`

	// RolloutStrategy defines how a change of the template is rolled out to the Pods.
	// +optional
	RolloutStrategy *RolloutStrategy `json:"rolloutStrategy,omitempty"`

	// Plugins change the Pods, in this order. A change of them starts a rollout.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	Plugins []PluginSpec `json:"plugins,omitempty"`

	// GatewayRef attaches the ModelServing to a listener of an existing Gateway.
	// Without it, no HTTPRoute is created.
	// +optional
	GatewayRef *GatewayReference `json:"gatewayRef,omitempty"`

	// RevisionHistoryLimit is the number of ControllerRevisions that are kept in addition to those in use.
	// +optional
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=0
	RevisionHistoryLimit *int32 `json:"revisionHistoryLimit,omitempty"`

	// MinReadySeconds is how long a ServingGroup or role replica must have served before rollouts and evictions count on
	// it, before it proves its revision, and before scaling down prefers it. It gets requests at once. Use it for a load
	// balancer that takes time to add a Pod, or for versions that may fail under their first requests.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:example=60
	// +kubebuilder:validation:Minimum=0
	MinReadySeconds int32 `json:"minReadySeconds,omitempty"`
}

// RecoveryPolicy defines what is recreated when a Pod fails.
type RecoveryPolicy string

const (
	// RecoverServingGroup recreates the ServingGroup of a failed Pod.
	RecoverServingGroup RecoveryPolicy = "ServingGroupRecreate"
	// RecoverRole recreates the role replica (entry and workers) of a failed Pod.
	RecoverRole RecoveryPolicy = "RoleRecreate"
	// RecoverNone leaves restarts to the kubelet. It replaces only Pods that were deleted or are in phase
	// Failed.
	RecoverNone RecoveryPolicy = "None"
)

// ServingGroup describes the Pods that together serve one copy of the model.
type ServingGroup struct {
	// RestartGracePeriodSeconds is the time that a Pod has to become Ready again after a container
	// restarted, before the recovery policy applies. 0 applies the policy immediately, and -1 never. Pods that were
	// deleted or are in phase Failed have no grace period.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=-1
	RestartGracePeriodSeconds *int64 `json:"restartGracePeriodSeconds,omitempty"`

	// ProgressDeadlineSeconds is the time that a role replica has to become Ready after it was
	// recreated, before its ServingGroup is recreated. It is also the time without
	// progress after which a rollout is reported as stalled.
	// +optional
	// +kubebuilder:default=1800
	// +kubebuilder:validation:Minimum=1
	ProgressDeadlineSeconds *int32 `json:"progressDeadlineSeconds,omitempty"`

	// LeaveFailingNodes moves a replica whose engine has failed to start three times on a node, if its revision has served
	// before.
	// Since: Gangway 0.7.0. Default: true, except with recoveryPolicy None.
	// +optional
	LeaveFailingNodes *bool `json:"leaveFailingNodes,omitempty"`

	// GangPolicy defines how many Pods of a ServingGroup the scheduler must place together.
	// +optional
	GangPolicy *GangPolicy `json:"gangPolicy,omitempty"`

	// NetworkTopology constrains how far apart in the network Volcano places the Pods.
	// +optional
	NetworkTopology *NetworkTopology `json:"networkTopology,omitempty"`

	// Roles are the parts of a ServingGroup, for example prefill and decode.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	Roles []Role `json:"roles"`
}

// GangPolicy defines how many Pods of a ServingGroup the scheduler must place together.
type GangPolicy struct {
	// MinRoleReplicas maps a role to the number of its replicas that the gang requires.
	// Roles that are not in the map are not required. Without the map, all replicas of all roles
	// are required.
	// +optional
	// +kubebuilder:example={prefill:2,decode:2}
	MinRoleReplicas map[string]int32 `json:"minRoleReplicas,omitempty"`
}

// NetworkTopology constrains how far apart in the network Volcano places the Pods.
type NetworkTopology struct {
	// GroupPolicy applies to all Pods of a ServingGroup.
	// +optional
	GroupPolicy *NetworkTopologySpec `json:"groupPolicy,omitempty"`

	// RolePolicy applies to the Pods of each role replica.
	// +optional
	RolePolicy *NetworkTopologySpec `json:"rolePolicy,omitempty"`
}

// NetworkTopologySpec limits the part of the network in which the Pods run. It is the type of the same name in
// Volcano's PodGroup API (scheduling.volcano.sh/v1beta1).
//
// +kubebuilder:validation:XValidation:rule="!(has(self.highestTierAllowed) && has(self.highestTierName))",message="set highestTierAllowed or highestTierName, not both"
type NetworkTopologySpec struct {
	// Mode is hard (the constraint is required) or soft (it is preferred).
	// +optional
	// +kubebuilder:default=hard
	// +kubebuilder:validation:Enum=hard;soft
	Mode string `json:"mode,omitempty"`

	// HighestTierAllowed is the highest tier of HyperNodes that the Pods may span.
	// +optional
	// +kubebuilder:validation:Minimum=0
	HighestTierAllowed *int `json:"highestTierAllowed,omitempty"`

	// HighestTierName is the name of the highest tier that the Pods may span, instead of highestTierAllowed.
	// +optional
	// +kubebuilder:example=rack
	// +kubebuilder:validation:MaxLength=253
	HighestTierName string `json:"highestTierName,omitempty"`
}

// Role is one part of a ServingGroup. Each of its replicas is an entry Pod and its workers.
type Role struct {
	// Name is unique among the roles. It has only lowercase letters, digits and "-", and a letter before the first "-".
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

	// WorkerReplicas is the number of worker Pods of each role replica.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	WorkerReplicas int32 `json:"workerReplicas,omitempty"`

	// WorkerTemplate describes the worker Pods. Required when workerReplicas is above 0, unless the plugin vllm or
	// sglang derives it from entryTemplate.
	// +optional
	WorkerTemplate *PodTemplateSpec `json:"workerTemplate,omitempty"`

	// MaxUnavailable is the number or percentage of this role's replicas that may be unavailable
	// during a RoleRollingUpdate. Percentages are rounded down, but not below 1 unless maxSurge is above 0. Default: 1.
	// +optional
	// +kubebuilder:example="50%"
	// +kubebuilder:validation:XIntOrString
	MaxUnavailable *intstr.IntOrString `json:"maxUnavailable,omitempty"`

	// Partition limits a RoleRollingUpdate. Replicas with an ordinal below a number are not updated. A percentage,
	// rounded up, is the share of the replicas that keeps the current template. Default: 0.
	// +optional
	// +kubebuilder:example=2
	// +kubebuilder:validation:XIntOrString
	Partition *intstr.IntOrString `json:"partition,omitempty"`

	// MaxSurge is the number or percentage of replicas that a RoleRollingUpdate may add to this role in each
	// ServingGroup. Percentages are rounded up. Default: 0.
	// +optional
	// +kubebuilder:example=1
	// +kubebuilder:validation:XIntOrString
	MaxSurge *intstr.IntOrString `json:"maxSurge,omitempty"`
}

// PodTemplateSpec describes a Pod. Its metadata may set labels and annotations.
type PodTemplateSpec struct {
	// Metadata contains labels and annotations for the Pod.
	// +optional
	Metadata *PodMetadata `json:"metadata,omitempty"`

	// Spec is the Pod's specification. Only a workerTemplate of a role without workers may omit it.
	// +optional
	Spec corev1.PodSpec `json:"spec"`
}

// PodMetadata is the part of a Pod's metadata that a template may set.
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

// RolloutStrategy defines how a change of the template is rolled out to the Pods.
type RolloutStrategy struct {
	// Type is the unit that a rollout replaces: ServingGroups or role replicas.
	// +optional
	// +kubebuilder:default=ServingGroupRollingUpdate
	// +kubebuilder:validation:Enum=ServingGroupRollingUpdate;RoleRollingUpdate
	Type RolloutStrategyType `json:"type,omitempty"`

	// RollingUpdateConfiguration limits a rollout. With RoleRollingUpdate, only its maxUnavailable applies.
	// +optional
	RollingUpdateConfiguration *RollingUpdateConfiguration `json:"rollingUpdateConfiguration,omitempty"`

	// Paused stops the rollout before its next step. Scaling and recovery continue.
	// +optional
	Paused bool `json:"paused,omitempty"`

	// UpdateMethod InPlace keeps the Pods and restarts their containers if only images change. After other changes, and
	// with Recreate, Pods are deleted and created again. Default: Recreate.
	// +optional
	// +kubebuilder:validation:Enum=Recreate;InPlace
	UpdateMethod string `json:"updateMethod,omitempty"`

	// ProgressDeadlineSeconds is the time that Pods have to become Ready in an in-place update, before the recovery
	// policy applies. Default: 1800.
	// +kubebuilder:example=600
	// +optional
	ProgressDeadlineSeconds *int32 `json:"progressDeadlineSeconds,omitempty"`

	// RoleCoordination keeps roles in step during a RoleRollingUpdate. It applies to those in its list roles, or to all.
	// maxSkew is the percentage by which one may be ahead of the slowest. Each of its dependencies has a role and the
	// list dependsOn of the roles that it calls: these get a new replica first, and lose their last old one last.
	// +kubebuilder:example={maxSkew:"25%"}
	// +optional
	RoleCoordination *apiextensionsv1.JSON `json:"roleCoordination,omitempty"`

	// EvictionStrategy makes evictions, as of a node drain, wait while they would go below a minimum. With
	// protectionLevel ServingGroup, the default, minAvailable ServingGroups keep serving. With Role, roleMinAvailable
	// maps a role to the Ready replicas that each ServingGroup keeps. A minimum is a number or a percentage, rounded up.
	// +kubebuilder:example={minAvailable:2}
	// +optional
	EvictionStrategy *apiextensionsv1.JSON `json:"evictionStrategy,omitempty"`
}

// UpdateInPlace is the UpdateMethod that changes the images of running Pods.
const UpdateInPlace = "InPlace"

// RolloutStrategyType is the unit that a rollout replaces.
type RolloutStrategyType string

const (
	// ServingGroupRollingUpdate replaces complete ServingGroups.
	ServingGroupRollingUpdate RolloutStrategyType = "ServingGroupRollingUpdate"
	// RoleRollingUpdate replaces, within each ServingGroup, the role replicas whose template changed.
	RoleRollingUpdate RolloutStrategyType = "RoleRollingUpdate"
)

// RollingUpdateConfiguration limits how many ServingGroups a rollout changes.
type RollingUpdateConfiguration struct {
	// MaxUnavailable is the number or percentage of ServingGroups that may stop serving during
	// the rollout. Percentages are rounded down, but not below 1 unless maxSurge is above 0.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:example="25%"
	// +kubebuilder:validation:XIntOrString
	MaxUnavailable *intstr.IntOrString `json:"maxUnavailable,omitempty"`

	// MaxSurge is the number or percentage of ServingGroups that the rollout may create
	// above replicas. Percentages are rounded up. Default: 0.
	// +optional
	// +kubebuilder:example=1
	// +kubebuilder:validation:XIntOrString
	MaxSurge *intstr.IntOrString `json:"maxSurge,omitempty"`

	// Partition limits the rollout. ServingGroups with an ordinal below a number are not updated. A percentage,
	// rounded up, is the share of the ServingGroups that keeps the current revision. Default: 0.
	// +optional
	// +kubebuilder:example="50%"
	// +kubebuilder:validation:XIntOrString
	Partition *intstr.IntOrString `json:"partition,omitempty"`
}

// PluginSpec selects a built-in change of the Pods.
type PluginSpec struct {
	// Name of the plugin: vllm, sglang, headless-service, lws-standard-labels or demo-pod-tweaks. Others are ignored.
	// +kubebuilder:example=headless-service
	Name string `json:"name"`

	// Type of the plugin.
	// +optional
	// +kubebuilder:default=BuiltIn
	Type string `json:"type,omitempty"`

	// Config is the configuration of the plugin. demo-pod-tweaks has runtimeClassName, annotations and env.
	// +kubebuilder:example={runtimeClassName:nvidia}
	// +optional
	Config *apiextensionsv1.JSON `json:"config,omitempty"`

	// Scope limits the plugin to some roles and Pods.
	// +optional
	Scope *PluginScope `json:"scope,omitempty"`
}

// PluginScope limits a plugin to some roles and Pods.
type PluginScope struct {
	// Roles are the names of the roles. Default: all roles.
	// +optional
	Roles []string `json:"roles,omitempty"`

	// Target is All, Entry or Worker.
	// +optional
	Target string `json:"target,omitempty"`
}
