package wasmfetch

import "fmt"

// These constants form the memory budget for modules. The active modules are kept in the control plane's memory, and
// can all be in a single message to a proxy Pod, which accepts at most 256 MiB.
const (
	// sharedBudget is the number of bytes that go to the oldest plugins, regardless of their namespace.
	sharedBudget = 128 << 20
	// reserve is the additional number of bytes for plugins that do not fit into sharedBudget, so that one namespace
	// cannot lock out all others.
	reserve = 64 << 20
	// namespaceShare limits who can use the memory reserve. A namespace can use it only while the total size of its
	// modules stays within namespaceShare.
	namespaceShare = maxModuleSize
)

// memoryRequest is the memory that one plugin's module needs.
type memoryRequest struct {
	namespace string
	size      int
}

// grant reports which requests fit into the memory budget. The requests must be sorted with the oldest plugin first.
// The result depends on nothing else, so all replicas decide alike, regardless of the order in which they have loaded
// the modules.
func grant(requests []memoryRequest) []bool {
	granted, held := make([]bool, len(requests)), map[string]int{}
	free := sharedBudget
	for i, c := range requests {
		if c.size <= free {
			granted[i] = true
			free -= c.size
			held[c.namespace] += c.size
		}
	}
	free = reserve
	for i, c := range requests {
		if !granted[i] && c.size <= free && held[c.namespace]+c.size <= namespaceShare {
			granted[i] = true
			free -= c.size
			held[c.namespace] += c.size
		}
	}
	return granted
}

func (r memoryRequest) rejectionMessage() string {
	return fmt.Sprintf("spec.wasm: there is not enough space for this module of %d bytes. Older WasmPlugins use up the %d MiB that all namespaces share, "+
		"and another %d MiB is reserved for namespaces whose modules total at most %d MiB; use smaller or fewer modules",
		r.size, sharedBudget>>20, reserve>>20, namespaceShare>>20)
}
