package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// WasmPlugin runs a WebAssembly module with the ABI proxy-wasm 0.2 for the requests of a Gateway or route.
// Since: Gangway 0.2.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:categories=gateway-api
// +kubebuilder:metadata:labels="gateway.networking.k8s.io/policy=Inherited"
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.targetRefs[0].name`
// +kubebuilder:printcolumn:name="Accepted",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].message`
type WasmPlugin struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec WasmPluginSpec `json:"spec"`

	// Status has the conditions Accepted and ResolvedRefs for each Gateway.
	// +optional
	Status gatewayv1.PolicyStatus `json:"status,omitzero"`
}

// WasmPluginList is a list of WasmPlugins.
//
// +kubebuilder:object:root=true
type WasmPluginList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []WasmPlugin `json:"items"`
}

// WasmPluginSpec is the desired state of a WasmPlugin.
type WasmPluginSpec struct {
	// TargetRefs are Gateways, ListenerSets, HTTPRoutes or GRPCRoutes in the same namespace. A sectionName selects a
	// listener or a rule.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.group == 'gateway.networking.k8s.io' && t.kind in ['Gateway', 'ListenerSet', 'HTTPRoute', 'GRPCRoute'])",message="use the group gateway.networking.k8s.io and the kind Gateway, ListenerSet, HTTPRoute or GRPCRoute"
	TargetRefs []gatewayv1.LocalPolicyTargetReferenceWithSectionName `json:"targetRefs"`

	// Wasm says where the module is. Set one of url, configMap and inline.
	Wasm WasmSource `json:"wasm"`

	// RootID is the name under which the module registers the plugin, if it uses one: root_id in Envoy, pluginName in Istio.
	// +optional
	// +kubebuilder:example=add_header
	// +kubebuilder:validation:MaxLength=256
	RootID string `json:"rootID,omitempty"`

	// Hooks are what the plugin is called for: onRequest for the request, onResponse for the response except for the body
	// of an event stream, and onStreamChunk for that body.
	// Default: all.
	// +optional
	// +listType=set
	// +kubebuilder:example={"onRequest"}
	// +kubebuilder:validation:MaxItems=3
	Hooks []WasmHook `json:"hooks,omitempty"`

	// Config is the text that the plugin gets as its configuration.
	// +optional
	// +kubebuilder:example="PRIVATE KEY-----"
	// +kubebuilder:validation:MaxLength=262144
	Config string `json:"config,omitempty"`

	// Sandbox has the limits of each instance of the module.
	// +optional
	Sandbox WasmSandbox `json:"sandbox,omitzero"`

	// FailOpen lets requests pass without the plugin if it fails or cannot be loaded. Otherwise they get 503.
	// +optional
	FailOpen bool `json:"failOpen,omitempty"`
}

// WasmHook is a part of a request or its response.
// +kubebuilder:validation:Enum=onRequest;onResponse;onStreamChunk
type WasmHook string

// The values of WasmHook.
const (
	WasmHookOnRequest     WasmHook = "onRequest"
	WasmHookOnResponse    WasmHook = "onResponse"
	WasmHookOnStreamChunk WasmHook = "onStreamChunk"
)

// WasmSource is a module of at most 32 MiB. It can be compressed with gzip.
// +kubebuilder:validation:XValidation:rule="[has(self.url), has(self.configMap), has(self.inline)].exists_one(x, x)",message="set exactly one of url, configMap and inline"
// +kubebuilder:validation:XValidation:rule="!has(self.url) || has(self.sha256)",message="sha256 is required with url; add what sha256sum prints for the file"
type WasmSource struct {
	// URL from which the control plane fetches the module.
	// +optional
	// +kubebuilder:example="https://plugins.example.com/deny-text.wasm"
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.startsWith('https://')",message="must begin with https://; for other sources, put the module into a ConfigMap"
	URL string `json:"url,omitempty"`

	// ConfigMap in the same namespace that has the module.
	// +optional
	ConfigMap *WasmConfigMapReference `json:"configMap,omitempty"`

	// Inline is the module in base64.
	// +optional
	// +kubebuilder:example="AGFzbQEAAAA="
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1048576
	Inline string `json:"inline,omitempty"`

	// SHA256 is the checksum of the file. Required with url.
	// +optional
	// +kubebuilder:example="93a44bbb96c751218e4c00d479e4c14358122a389acca16205b1e4d0dc5f9476"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9a-fA-F]{64}$')",message="must have 64 hexadecimal digits; use what sha256sum prints for the file"
	SHA256 string `json:"sha256,omitempty"`
}

// WasmConfigMapReference is a file in a ConfigMap.
type WasmConfigMapReference struct {
	// Name of the ConfigMap.
	// +kubebuilder:example=deny-text
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Key of the module.
	// Default: the only key.
	// +optional
	// +kubebuilder:example=deny-text.wasm
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}

// WasmSandbox limits a plugin.
type WasmSandbox struct {
	// MaxMemoryBytes limits the memory of each instance, and the data that they share. If it is not set, requests
	// with a body above 512 KiB get more.
	// Default: 16777216.
	// +optional
	// +kubebuilder:validation:Minimum=65536
	// +kubebuilder:validation:Maximum=268435456
	MaxMemoryBytes int64 `json:"maxMemoryBytes,omitempty"`

	// MaxExecutionTimeMs limits the CPU time of each call of the plugin, in milliseconds. A call gets more for its
	// body and for the memory of its instance.
	// Default: 10.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MaxExecutionTimeMs int32 `json:"maxExecutionTimeMs,omitempty"`
}
