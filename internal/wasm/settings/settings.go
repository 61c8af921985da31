// Package settings defines the WasmPlugin configuration that the control plane sends to proxy Pods along with the
// plugin's module.
package settings

import "time"

// Filter is the name of the filter that runs Wasm plugins. Proxy Pods announce this name to show that they support the
// filter.
const Filter = "wasm"

// Plugin is the configuration of one WasmPlugin. Proxy Pods also store it in their saved configuration.
type Plugin struct {
	// Name identifies the WasmPlugin as NAMESPACE/NAME.
	Name          string `json:"name"`
	SHA256        string `json:"sha256,omitempty"`
	RootID        string `json:"rootID,omitempty"`
	Configuration string `json:"configuration,omitempty"`
	// MaxMemory limits the memory of each plugin instance, and also the plugin's shared data. MaxTime limits the CPU
	// time of one callback.
	MaxMemory int64         `json:"maxMemory"`
	MaxTime   time.Duration `json:"maxTime"`
	// MemoryGrows is true if MaxMemory is only the default limit, which the plugin may exceed to process large bodies.
	MemoryGrows bool `json:"memoryGrows,omitempty"`

	OnRequest     bool `json:"onRequest,omitempty"`
	OnResponse    bool `json:"onResponse,omitempty"`
	OnStreamChunk bool `json:"onStreamChunk,omitempty"`
	FailOpen      bool `json:"failOpen,omitempty"`
}
