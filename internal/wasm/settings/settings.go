// Package settings has what the control plane tells data planes about a WasmPlugin, besides its module.
package settings

import "time"

// Filter is the name that data planes announce.
const Filter = "wasm"

// Plugin is also in the saved configuration of data planes.
type Plugin struct {
	// Name is NAMESPACE/NAME.
	Name          string `json:"name"`
	SHA256        string `json:"sha256,omitempty"`
	RootID        string `json:"rootID,omitempty"`
	Configuration string `json:"configuration,omitempty"`
	// MaxMemory limits each instance, and the shared data. MaxTime limits the CPU time of a callback.
	MaxMemory int64         `json:"maxMemory"`
	MaxTime   time.Duration `json:"maxTime"`
	// MemoryGrows says that MaxMemory is only the default, which large bodies may exceed.
	MemoryGrows bool `json:"memoryGrows,omitempty"`

	OnRequest     bool `json:"onRequest,omitempty"`
	OnResponse    bool `json:"onResponse,omitempty"`
	OnStreamChunk bool `json:"onStreamChunk,omitempty"`
	FailOpen      bool `json:"failOpen,omitempty"`
}
