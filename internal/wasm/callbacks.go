package wasm

import (
	"errors"
	"fmt"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

// callback identifies a function that a module can export for the host to call.
type callback uint8

const (
	onInitialize callback = iota
	onMain
	onStart
	onAllocate
	onMalloc
	onContextCreate
	onVMStart
	onConfigure
	onTick
	onRequestHeaders
	onRequestBody
	onResponseHeaders
	onResponseBody
	onResponseTrailers
	onDone
	onLog
	onDelete
)

var callbacks = [...]struct{ name, signature string }{
	onInitialize:       {"_initialize", ":"},
	onMain:             {"main", "ii:i"},
	onStart:            {"_start", ":"},
	onAllocate:         {"proxy_on_memory_allocate", "i:i"},
	onMalloc:           {"malloc", "i:i"},
	onContextCreate:    {"proxy_on_context_create", "ii:"},
	onVMStart:          {"proxy_on_vm_start", "ii:i"},
	onConfigure:        {"proxy_on_configure", "ii:i"},
	onTick:             {"proxy_on_tick", "i:"},
	onRequestHeaders:   {"proxy_on_request_headers", "iii:i"},
	onRequestBody:      {"proxy_on_request_body", "iii:i"},
	onResponseHeaders:  {"proxy_on_response_headers", "iii:i"},
	onResponseBody:     {"proxy_on_response_body", "iii:i"},
	onResponseTrailers: {"proxy_on_response_trailers", "ii:i"},
	onDone:             {"proxy_on_done", "i:i"},
	onLog:              {"proxy_on_log", "i:"},
	onDelete:           {"proxy_on_delete", "i:"},
}

// signature returns a function's type as PARAMETERS:RESULTS, with i for i32 and I for i64.
func signature(f api.FunctionDefinition) string {
	letters := func(types []api.ValueType) (s []byte) {
		for _, t := range types {
			s = append(s, map[api.ValueType]byte{api.ValueTypeI32: 'i', api.ValueTypeI64: 'I'}[t])
		}
		return s
	}
	return fmt.Sprintf("%s:%s", letters(f.ParamTypes()), letters(f.ResultTypes()))
}

func checkExports(m wazero.CompiledModule) error {
	exports := m.ExportedFunctions()
	switch {
	case exports["proxy_abi_version_0_2_0"] == nil && exports["proxy_abi_version_0_2_1"] == nil:
		return errors.New("it exports neither proxy_abi_version_0_2_0 nor proxy_abi_version_0_2_1")
	case len(m.ExportedMemories()) == 0:
		return errors.New("it does not export a memory")
	case exports[callbacks[onAllocate].name] == nil && exports[callbacks[onMalloc].name] == nil:
		return errors.New("it exports neither proxy_on_memory_allocate nor malloc")
	}
	for _, c := range &callbacks {
		if f := exports[c.name]; f != nil && signature(f) != c.signature {
			return fmt.Errorf("the signature of its function %s does not match the ABI", c.name)
		}
	}
	return nil
}
