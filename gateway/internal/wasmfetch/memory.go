package wasmfetch

import "fmt"

// The modules in force are in the memory of the control plane, and can be in one message to a data plane, which accepts
// 256 MiB.
const (
	// commonRoom goes to the oldest plugins, whatever their namespace.
	commonRoom = 128 << 20
	// reserve is for the plugins that find commonRoom full, so that one namespace cannot keep out all others.
	reserve = 64 << 20
	// namespaceShare is the size of all its modules up to which a namespace gets room in the reserve.
	namespaceShare = maxModuleSize
)

// memoryRequest is the memory that the module of a plugin needs.
type memoryRequest struct {
	namespace string
	size      int
}

// grant reports which claims get room. They are sorted by age. Nothing else counts, so all replicas decide alike,
// in whatever order they have loaded the modules.
func grant(claims []memoryRequest) []bool {
	granted, held := make([]bool, len(claims)), map[string]int{}
	free := commonRoom
	for i, c := range claims {
		if c.size <= free {
			granted[i] = true
			free -= c.size
			held[c.namespace] += c.size
		}
	}
	free = reserve
	for i, c := range claims {
		if !granted[i] && c.size <= free && held[c.namespace]+c.size <= namespaceShare {
			granted[i] = true
			free -= c.size
			held[c.namespace] += c.size
		}
	}
	return granted
}

func (c memoryRequest) refusal() string {
	return fmt.Sprintf("spec.wasm: there is not enough space for this module of %d bytes. Older WasmPlugins use up the %d MiB that all namespaces share, "+
		"and another %d MiB is reserved for namespaces whose modules total at most %d MiB; use smaller or fewer modules",
		c.size, commonRoom>>20, reserve>>20, namespaceShare>>20)
}
