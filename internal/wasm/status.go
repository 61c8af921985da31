package wasm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// status is the result of a host function.
type status = uint32

const (
	statusOK              status = 0
	statusNotFound        status = 1
	statusBadArgument     status = 2
	statusInvalidMemory   status = 6
	statusCASMismatch     status = 8
	statusInternalFailure status = 10
	statusUnimplemented   status = 12
)

// tolerated has the status besides OK that a function can return. The SDK for Rust panics at others, and that for Go at all
// errors of metrics.
var tolerated = map[string]status{
	"proxy_get_buffer_bytes":      statusNotFound,
	"proxy_get_buffer_status":     statusNotFound,
	"proxy_get_header_map_value":  statusNotFound,
	"proxy_get_property":          statusNotFound,
	"proxy_get_shared_data":       statusNotFound,
	"proxy_set_shared_data":       statusCASMismatch,
	"proxy_set_effective_context": statusBadArgument,
	"proxy_http_call":             statusInternalFailure,
	"proxy_grpc_call":             statusInternalFailure,
	"proxy_grpc_stream":           statusInternalFailure,
	"proxy_grpc_send":             statusNotFound,
	"proxy_grpc_cancel":           statusNotFound,
	"proxy_grpc_close":            statusNotFound,
	"proxy_resolve_shared_queue":  statusNotFound,
	"proxy_enqueue_shared_queue":  statusNotFound,
	"proxy_dequeue_shared_queue":  statusNotFound,
	"proxy_call_foreign_function": statusNotFound,
}

var refusals = map[status]error{
	statusNotFound:        errors.New("the body or metric does not exist in this callback"),
	statusBadArgument:     errors.New("an argument is invalid or too large, such as a header with a line break, or there is no current request"),
	statusInvalidMemory:   errors.New("an address is outside the plugin's memory"),
	statusInternalFailure: errors.New("the limit is 128 KiB of added headers, and 64 KiB of properties"),
	statusUnimplemented:   errors.New("plugins cannot use the network or queues"),
}

var (
	errNoNetwork = errors.New("plugins cannot use the network")
	errNoQueues  = errors.New("plugins cannot use queues")
)

// unsupported has the cause for the functions that always fail with a tolerated status, which does not tell it.
var unsupported = map[string]error{
	"proxy_http_call":             errNoNetwork,
	"proxy_grpc_call":             errNoNetwork,
	"proxy_grpc_stream":           errNoNetwork,
	"proxy_grpc_send":             errNoNetwork,
	"proxy_grpc_cancel":           errNoNetwork,
	"proxy_grpc_close":            errNoNetwork,
	"proxy_resolve_shared_queue":  errNoQueues,
	"proxy_enqueue_shared_queue":  errNoQueues,
	"proxy_dequeue_shared_queue":  errNoQueues,
	"proxy_call_foreign_function": errors.New("plugins cannot call foreign functions"),
}

// noteRefusal keeps the cause for a failure of the callback. A plugin that handles the status does not fail, and can call the
// function for every request, so the log has it once.
func (in *instance) noteRefusal(function string, cause error) {
	in.refusal = fmt.Errorf("%s was rejected: %w", function, cause)
	if _, logged := in.plugin.loggedRefusals.LoadOrStore(function, true); !logged {
		in.plugin.log.Info("A call of a plugin was refused", "function", function, "cause", cause.Error())
	}
}

// forSDKs returns a function of the ABI that returns only what SDKs tolerate. Otherwise the request fails, and the callback
// goes on as if it had worked. A plugin that starts gets the real status, so that one which cannot work is not accepted.
func (f hostFunction) forSDKs(name string) hostFunction {
	if _, known := proxyFunctions[name]; !known || !strings.HasPrefix(name, "proxy_") {
		return f
	}
	accepted, whyUnsupported := []status{statusOK, tolerated[name]}, unsupported[name]
	return hostFunction{f.signature, func(in *instance, a []uint64) status {
		result := f.call(in, a)
		if whyUnsupported != nil {
			in.noteRefusal(name, whyUnsupported)
		}
		if slices.Contains(accepted, result) {
			return result
		}
		if !in.started {
			in.noteRefusal(name, refusals[result])
			return result
		}
		if err := in.report(name, refusals[result]); in.stream != nil {
			in.stream.fail(err)
		}
		return statusOK
	}}
}
