package wasm

import (
	"context"
	"fmt"

	"github.com/tetratelabs/wazero"

	"github.com/gangway-serving/gangway/internal/wasm/meter"
)

// Module is a compiled WebAssembly module. Plugins with different configurations can share it.
type Module struct {
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
	// memory is the module's initial memory size in bytes, and globals are the names of its mutable globals.
	memory  int64
	globals []string
	// changesBodies is true if the module imports proxy_set_buffer_bytes, which edits a body.
	changesBodies bool
}

// Compile adds metering to a WebAssembly binary, compiles it, and checks it against the ABI. This can take seconds.
func Compile(binary []byte) (*Module, error) {
	metered, err := meter.Rewrite(binary)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrModule, err)
	}
	return compile(wazero.NewRuntimeConfig(), metered)
}

func compile(engine wazero.RuntimeConfig, metered meter.Metered) (_ *Module, err error) {
	defer func() {
		// A module that triggers a compiler bug must not crash the process.
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: %v", ErrModule, r)
		}
	}()
	ctx := context.Background()
	m := &Module{runtime: wazero.NewRuntimeWithConfig(ctx, engine), memory: int64(metered.Pages) * pageSize, globals: metered.Globals}
	if m.compiled, err = m.runtime.CompileModule(ctx, metered.Binary); err == nil {
		if err = checkExports(m.compiled); err == nil {
			err = m.link(ctx)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrModule, err)
	}
	return m, nil
}

func (m *Module) fits(limit int64) error {
	if m.memory > limit {
		return fmt.Errorf("%w: it starts with %d bytes", ErrMemory, m.memory)
	}
	return nil
}
