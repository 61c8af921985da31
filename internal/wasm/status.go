package wasm

import (
	"errors"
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
	statusBadArgument:     errors.New("an argument is invalid or too large, such as a header with a line break, or no request is in effect"),
	statusInvalidMemory:   errors.New("an address is outside of the memory"),
	statusInternalFailure: errors.New("the limit is 128 KiB of added headers, and 64 KiB of properties"),
	statusUnimplemented:   errors.New("plugins have no network and no queues"),
}

// forSDKs returns a function of the ABI that returns only what SDKs tolerate. Otherwise the request fails, and the callback
// goes on as if it had worked. A plugin that starts gets the real status, so that one which cannot work is not accepted.
func (f hostFunction) forSDKs(name string) hostFunction {
	if _, known := proxyFunctions[name]; !known || !strings.HasPrefix(name, "proxy_") {
		return f
	}
	accepted := []status{statusOK, tolerated[name]}
	return hostFunction{f.signature, func(in *instance, a []uint64) status {
		result := f.call(in, a)
		if slices.Contains(accepted, result) || !in.started {
			return result
		}
		if err := in.report(name, refusals[result]); in.stream != nil {
			in.stream.fail(err)
		}
		return statusOK
	}}
}
