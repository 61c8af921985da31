package v1alpha1

import "k8s.io/apimachinery/pkg/types"

// GatewayReference attaches a ModelServing to a listener of an existing Gateway.
type GatewayReference struct {
	// The validating webhook checks the required fields instead of the schema: the API server reports
	// schema errors first, and users would see the webhook's errors only after they have corrected those.

	// Name of an existing Gateway. Required.
	// +optional
	// +kubebuilder:example=llm-gateway
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// Namespace of the Gateway. Default: the namespace of the ModelServing.
	// +optional
	// +kubebuilder:example=gateways
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// SectionName is the name of the Gateway's listener. Required.
	// +optional
	// +kubebuilder:example=http
	// +kubebuilder:validation:MaxLength=253
	SectionName string `json:"sectionName,omitempty"`

	// Host is the host name under which the model is served. It may start with "*.". Required.
	// +optional
	// +kubebuilder:example=llm.example.com
	// +kubebuilder:validation:MaxLength=253
	Host string `json:"host,omitempty"`

	// The lists are pointers, so that a GatewayReference can be compared with ==.

	// Models are the values of "model" in the requests that this object gets. Its servers must accept these names.
	// Objects with different models can share a host. One without models gets all other requests of the host.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"Qwen/Qwen3-8B"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	Models *[]string `json:"models,omitempty"`

	// Aliases are further names of the first entry of models, which its servers need not know: Gangway's own Gateway
	// rewrites "model" in requests and responses. They follow the rules of models, and count towards its limit of 64.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"chat"}
	// +kubebuilder:validation:MaxItems=63
	// +kubebuilder:validation:items:MaxLength=256
	Aliases *[]string `json:"aliases,omitempty"`

	// Weight is the model's share of the requests for its aliases. Models of one namespace share an alias if they all list it
	// and all have a weight. A conversation stays with one model. With 0, the model gets requests only while no other model
	// has a server. It needs Gangway's own data plane.
	// Since: Gangway 0.6.0.
	// +optional
	// +kubebuilder:example=90
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000
	Weight *int32 `json:"weight,omitempty"`

	// Fallback is another name on the same host, which answers when this model has no server, fails before its first output,
	// or has no room in its queue in time. The name must belong to a model or an HTTPRoute in this namespace. It needs
	// Gangway's own data plane.
	// Since: Gangway 0.6.0.
	// +optional
	// +kubebuilder:example="small"
	// +kubebuilder:validation:MaxLength=256
	Fallback string `json:"fallback,omitempty"`

	// HoldRolloutOn says which errors of a new version stop its rollout, if old Pods then answer the same requests.
	// ServerErrors are 500, 502 and an error event before the first token. AllErrors adds 400, 404 and 422, and sends such a
	// request once more, to an old Pod. Never counts none. It needs Gangway's own data plane.
	// Since: Gangway 0.7.0. Default: ServerErrors.
	// +optional
	// +kubebuilder:validation:Enum=ServerErrors;AllErrors;Never
	HoldRolloutOn string `json:"holdRolloutOn,omitempty"`

	// AllowedNamespaces are the other namespaces whose objects may share the host, or "*" for all. Only the list of
	// the first object of the namespace that owns the host counts.
	// Since: Gangway 0.2.0.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"team-b"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	AllowedNamespaces *[]string `json:"allowedNamespaces,omitempty"`

	// Paths are the prefixes that are forwarded. All other paths are closed. Gangway's own Gateway opens a path of the
	// engine's operator, such as /metrics or /v1/load_lora_adapter, only if it is listed itself, or if "/" is.
	// An HTTPRoute has room for 128 paths, divided by the number of models and aliases.
	// Since: Gangway 0.3.0.
	// Default: all paths; on Gangway's own Gateway, all but those of the operator.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"/v1"}
	Paths *[]string `json:"paths,omitempty"`

	// TransferParams says what happens to the members of a request that make an engine connect to another one, such as
	// kv_transfer_params and bootstrap_host. Remove them unless the client is a router. It needs Gangway's own Gateway.
	// Since: Gangway 0.3.0.
	// Default: Forward.
	// +optional
	// +kubebuilder:example=Remove
	TransferParams TransferParamsPolicy `json:"transferParams,omitempty"`

	// CORS lets web pages of other origins call the model. It needs the CRDs of Gateway API 1.5 or later.
	// Since: Gangway 0.3.0.
	// +optional
	CORS *GatewayCORS `json:"cors,omitempty"`

	// Timeouts become those of the HTTPRoute.
	// Since: Gangway 0.2.0.
	// Default: those of the Gateway. Gangway's has none; Envoy Gateway ends a response after 15 seconds.
	// +optional
	Timeouts *GatewayTimeouts `json:"timeouts,omitempty"`

	// PrefillDecode sends each request to a prefill and a decode replica of one ServingGroup. It needs Gangway's own
	// Gateway: others send requests to the decode role alone.
	// Since: Gangway 0.3.0.
	// +optional
	PrefillDecode *PrefillDecode `json:"prefillDecode,omitempty"`

	// Role whose entry Pods receive the traffic. Default: the first role; with prefillDecode, the decode role.
	// +optional
	// +kubebuilder:example=prefill
	// +kubebuilder:validation:MaxLength=12
	Role string `json:"role,omitempty"`

	// Port is the container port that receives the traffic.
	// Default: the first container port in the role's entry template, or 8000 if it has none.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`

	// DrainSeconds is how long an entry Pod keeps running after its last new request, so that open requests can finish.
	// New Pods get it as a preStop hook, unless their server has one. A change restarts nothing. 0 turns it off.
	// Since: Gangway 0.2.0.
	// Default: 30.
	// +optional
	// +kubebuilder:example=120
	DrainSeconds *int32 `json:"drainSeconds,omitempty"`

	// MaxDrainSeconds is how long a planned deletion or in-place update waits at most while Gangway's own Gateway
	// reports open requests. If they end, drainSeconds follows. A change restarts nothing. 0 turns the wait off.
	// Since: Gangway 0.3.0.
	// Default: 600, or 0 if drainSeconds is 0.
	// +optional
	// +kubebuilder:example=1800
	MaxDrainSeconds *int32 `json:"maxDrainSeconds,omitempty"`

	// ScaleToZero deletes all Pods of an idle model, and creates them again for the next request. It needs Gangway's own
	// Gateway. spec.replicas does not change.
	// Since: Gangway 0.2.0.
	// +optional
	ScaleToZero *ScaleToZero `json:"scaleToZero,omitempty"`
}

// TransferParamsPolicy says what happens to the members of a request by which engines talk to each other.
// +kubebuilder:validation:Enum=Forward;Remove
type TransferParamsPolicy string

const (
	// TransferParamsForward lets the engine get them.
	TransferParamsForward TransferParamsPolicy = "Forward"
	// TransferParamsRemove removes them, and refuses a body that is neither JSON nor a form.
	TransferParamsRemove TransferParamsPolicy = "Remove"
)

// HostStatus records what an object holds on the host of its gatewayRef, so that no later object can take it.
type HostStatus struct {
	// Claim identifies the host that this record and the condition HostClaimed are about, as
	// NAMESPACE/GATEWAY/LISTENER/HOST.
	// Since: Gangway 0.4.0.
	// +optional
	Claim string `json:"claim,omitempty"`

	// Admitted is true if the object may use the host.
	// Since: Gangway 0.3.0.
	// +optional
	Admitted bool `json:"admitted"`

	// AdmittedBy has the UIDs of the objects that have let it in, and can withdraw that. It is empty in the namespace
	// that came to the host first.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	AdmittedBy []types.UID `json:"admittedBy,omitempty"`

	// Models are the models and aliases that it serves, or "*" for the default of the host.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	Models []string `json:"models,omitempty"`

	// Standby are those that it takes over when another object of its namespace gives them up.
	// Since: Gangway 0.3.0.
	// +optional
	// +listType=atomic
	Standby []string `json:"standby,omitempty"`
}
