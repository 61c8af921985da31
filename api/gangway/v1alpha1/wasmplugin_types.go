package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// WasmPlugin runs a WebAssembly module on requests to a Gateway or route. The module must use the proxy-wasm 0.2 ABI.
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

	// Status reports the `Accepted` and `ResolvedRefs` conditions for each Gateway.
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
	// TargetRefs lists the Gateways, ListenerSets, HTTPRoutes, or GRPCRoutes that the plugin applies to. Targets must
	// be in the same namespace as the WasmPlugin. Use `sectionName` to select a listener or rule.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.group == 'gateway.networking.k8s.io' && t.kind in ['Gateway', 'ListenerSet', 'HTTPRoute', 'GRPCRoute'])",message="use the group gateway.networking.k8s.io and the kind Gateway, ListenerSet, HTTPRoute or GRPCRoute"
	TargetRefs []gatewayv1.LocalPolicyTargetReferenceWithSectionName `json:"targetRefs"`

	// Wasm specifies the module's source. Set one of `url`, `configMap`, or `inline`.
	Wasm WasmSource `json:"wasm"`

	// RootID is the name under which the module registers the plugin, if any. This field corresponds to `root_id` in
	// Envoy and `pluginName` in Istio.
	// +optional
	// +kubebuilder:example=add_header
	// +kubebuilder:validation:MaxLength=256
	RootID string `json:"rootID,omitempty"`

	// Hooks selects when the plugin runs. Use `onRequest` for requests, `onStreamChunk` for event stream bodies, and
	// `onResponse` for all other parts of responses.
	// Default: all hooks.
	// +optional
	// +listType=set
	// +kubebuilder:example={"onRequest"}
	// +kubebuilder:validation:MaxItems=3
	Hooks []WasmHook `json:"hooks,omitempty"`

	// Config is the configuration text passed to the plugin.
	// +optional
	// +kubebuilder:example="PRIVATE KEY-----"
	// +kubebuilder:validation:MaxLength=262144
	Config string `json:"config,omitempty"`

	// Sandbox sets resource limits for each module instance.
	// +optional
	Sandbox WasmSandbox `json:"sandbox,omitzero"`

	// FailOpen lets requests bypass the plugin if it fails or cannot be loaded. If this field is `false`, those
	// requests receive a 503 response.
	// +optional
	FailOpen bool `json:"failOpen,omitempty"`
}

// WasmHook selects a part of a request or response on which a plugin runs.
// +kubebuilder:validation:Enum=onRequest;onResponse;onStreamChunk
type WasmHook string

// The values of WasmHook.
const (
	WasmHookOnRequest     WasmHook = "onRequest"
	WasmHookOnResponse    WasmHook = "onResponse"
	WasmHookOnStreamChunk WasmHook = "onStreamChunk"
)

// WasmSource locates a module. The maximum module size is 32 MiB. You can compress the module with gzip.
// +kubebuilder:validation:XValidation:rule="[has(self.url), has(self.configMap), has(self.inline)].exists_one(x, x)",message="set exactly one of url, configMap and inline"
// +kubebuilder:validation:XValidation:rule="!has(self.url) || has(self.sha256)",message="sha256 is required with url; add the file's checksum from sha256sum"
type WasmSource struct {
	// URL is the address from which the control plane downloads the module.
	// +optional
	// +kubebuilder:example="https://plugins.example.com/deny-text.wasm"
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.startsWith('https://')",message="must begin with https://; for other sources, put the module into a ConfigMap"
	URL string `json:"url,omitempty"`

	// ConfigMap references the ConfigMap that contains the module, in the WasmPlugin's namespace.
	// +optional
	ConfigMap *WasmConfigMapReference `json:"configMap,omitempty"`

	// Inline is the base64-encoded module.
	// +optional
	// +kubebuilder:example="AGFzbQEAAAA="
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1048576
	Inline string `json:"inline,omitempty"`

	// SHA256 is the SHA-256 checksum of the module file. This field is required if you set `url`.
	// +optional
	// +kubebuilder:example="93a44bbb96c751218e4c00d479e4c14358122a389acca16205b1e4d0dc5f9476"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9a-fA-F]{64}$')",message="must have 64 hexadecimal digits; use the file's checksum from sha256sum"
	SHA256 string `json:"sha256,omitempty"`
}

// WasmConfigMapReference references a module that is stored in a ConfigMap.
type WasmConfigMapReference struct {
	// Name is the name of the ConfigMap.
	// +kubebuilder:example=deny-text
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Key is the ConfigMap key that contains the module.
	// Default: the ConfigMap's only key.
	// +optional
	// +kubebuilder:example=deny-text.wasm
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}

// WasmSandbox limits a plugin's resources.
type WasmSandbox struct {
	// MaxMemoryBytes limits each module instance's memory and the size of the data that instances share. If unset, the
	// limit increases for requests with a body larger than 512 KiB.
	// Default: 16777216.
	// +optional
	// +kubebuilder:validation:Minimum=65536
	// +kubebuilder:validation:Maximum=268435456
	MaxMemoryBytes int64 `json:"maxMemoryBytes,omitempty"`

	// MaxExecutionTimeMs limits the CPU time per plugin call, in milliseconds. Each call receives an additional 1
	// microsecond per body byte and 2 milliseconds per MiB of instance memory.
	// Default: 10.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MaxExecutionTimeMs int32 `json:"maxExecutionTimeMs,omitempty"`
}
