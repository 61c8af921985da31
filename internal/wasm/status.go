package wasm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// status is the result code of a host function.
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

// tolerated maps a host function to the only status besides OK that SDKs accept from it. The Rust SDK panics on any
// other status, and the Go SDK on any error from a metric function.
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

var rejections = map[status]error{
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

// unsupported maps certain host functions that always fail to the cause of their failure. These functions return a
// status that SDKs tolerate, and that status does not reveal the cause.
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

// noteRejection records why a host call was rejected, in case the callback fails afterwards. It logs each function only
// once, because a plugin that handles the status can make the same call for every request.
func (in *instance) noteRejection(function string, cause error) {
	in.rejection = fmt.Errorf("%s was rejected: %w", function, cause)
	if _, logged := in.plugin.loggedRejections.LoadOrStore(function, true); !logged {
		in.plugin.log.Info("A call of a plugin was refused", "function", function, "cause", cause.Error())
	}
}

// forSDKs wraps an ABI function so that it returns only statuses that SDKs tolerate. On any other status, the request
// fails, and the callback continues as if the call had succeeded. During startup, the plugin gets the real status, so
// that a plugin that cannot work is not accepted.
func (f hostFunction) forSDKs(name string) hostFunction {
	if _, known := proxyFunctions[name]; !known || !strings.HasPrefix(name, "proxy_") {
		return f
	}
	accepted, whyUnsupported := []status{statusOK, tolerated[name]}, unsupported[name]
	return hostFunction{f.signature, func(in *instance, a []uint64) status {
		result := f.call(in, a)
		if whyUnsupported != nil {
			in.noteRejection(name, whyUnsupported)
		}
		if slices.Contains(accepted, result) {
			return result
		}
		if !in.started {
			in.noteRejection(name, rejections[result])
			return result
		}
		if err := in.report(name, rejections[result]); in.stream != nil {
			in.stream.fail(err)
		}
		return statusOK
	}}
}
