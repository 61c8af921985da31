//go:build wasip1

// The plugin of the tests that runs on Go's runtime. It does what the header x-do says, and decodes each chat.
//
// It uses the ABI itself, and panics at each status at which the SDK for Rust or that for Go does.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unsafe"
)

const ok, notFound, badArgument, parseFailure, empty, casMismatch, internalFailure = 0, 1, 2, 4, 7, 8, 10

func expect(status uint32, others ...uint32) {
	if status != ok && !slices.Contains(others, status) {
		panic(fmt.Sprint("unexpected status ", status))
	}
}

// result is where the host stores data.
type result struct{ address, size uint32 }

var allocated []byte

func (r *result) bytes() []byte {
	data := allocated[:r.size]
	allocated = nil
	return data
}

func header(name string) string {
	var r result
	expect(getHeader(0, name, &r.address, &r.size), notFound)
	return string(r.bytes())
}

func body(kind, size uint32) []byte {
	var r result
	expect(getBuffer(kind, 0, size, &r.address, &r.size), notFound)
	return r.bytes()
}

// request is what only the memory of the instance knows.
type request struct {
	action, name, text string
	parts              int
}

var (
	requests = map[uint32]*request{}
	hoard    [][]byte
	out      uint32
)

var actions = map[string]func(){
	"http call":    func() { expect(httpCall("a", "", "", "", 1, &out), badArgument, internalFailure) },
	"grpc call":    func() { expect(grpcCall("a", "b", "c", "", "", 1, &out), parseFailure, internalFailure) },
	"grpc stream":  func() { expect(grpcStream("a", "b", "c", "", &out), parseFailure, internalFailure) },
	"grpc send":    func() { expect(grpcSend(1, "", 0), badArgument, notFound) },
	"grpc cancel":  func() { expect(grpcCancel(1), notFound); expect(grpcClose(1), notFound) },
	"foreign":      func() { expect(callForeign("a", "", &out, &out), notFound) },
	"find queue":   func() { expect(resolveQueue("", "a", &out), notFound) },
	"use queue":    func() { expect(enqueue(1, "a"), notFound); expect(dequeue(1, &out, &out), notFound, empty) },
	"done":         func() { expect(done()) },
	"root context": func() { expect(setContext(1)); expect(continueStream(0)); expect(addHeader(0, "a", "b")) },
	"long metric":  func() { count(strings.Repeat("x", 1000)) },
	"many metrics": func() {
		for i := range 1001 {
			count(strconv.Itoa(i))
		}
	},

	"line break":     func() { expect(addHeader(0, "a", "b\r\nc: d")) },
	"long header":    func() { expect(addHeader(0, "a", strings.Repeat("x", 200_000))) },
	"long property":  func() { expect(setProperty("a", strings.Repeat("x", 70_000))) },
	"absent body":    func() { expect(setBuffer(1, 0, 0, "a")) },
	"invalid reply":  func() { expect(sendReply(1000, "", "", "", -1)) },
	"unknown metric": func() { expect(incrementMetric(5000, 1)) },
	"new queue":      func() { expect(registerQueue("a", &out)) },
	"grpc status":    func() { expect(getStatus(&out, &out, &out)) },
	"tcp stream":     func() { expect(continueStream(2)) },
	"much shared data": func() {
		value := strings.Repeat("x", 1<<20)
		for i := range 17 {
			expect(setShared(strconv.Itoa(i), value, 0), casMismatch)
		}
	},

	"panic": func() { panic("no") },
	"loop": func() {
		for {
			out++
		}
	},
	"allocate": func() {
		for {
			hoard = append(hoard, make([]byte, 1<<20))
		}
	},
	"borrow": func() {
		for range 9 {
			hoard = append(hoard, make([]byte, 1<<20))
		}
		hoard = nil
	},
	"timer": func() { expect(setTickPeriod(1)) },
}

func count(name string) {
	var id uint32
	expect(defineMetric(0, name, &id))
	expect(incrementMetric(id, 1))
}

//go:wasmexport proxy_on_request_headers
func onRequestHeaders(id, _, _ uint32) uint32 {
	r := requests[id]
	r.action, r.name = header("x-do"), header("x-argument")
	if act := actions[r.action]; act != nil {
		act()
	}
	if r.action == "timer" {
		return 1
	}
	return 0
}

//go:wasmexport proxy_on_request_body
func onRequestBody(_, size, _ uint32) uint32 {
	var chat struct {
		Messages []struct{ Role, Content string }
	}
	text := body(0, size)
	if bytes.HasPrefix(text, []byte("loop")) {
		actions["loop"]()
	}
	if err := json.Unmarshal(text, &chat); err != nil {
		panic(err)
	}
	expect(addHeader(0, "x-messages", strconv.Itoa(len(chat.Messages))))
	return 0
}

// onResponseBody replaces each part by the name of the request, the number of the part, and the part before it.
//
//go:wasmexport proxy_on_response_body
func onResponseBody(id, size, _ uint32) uint32 {
	r, part := requests[id], string(body(1, size))
	if part == "panic" {
		panic("no")
	}
	count("parts")
	r.parts++
	expect(setBuffer(1, 0, size, fmt.Sprint(r.name, " ", r.parts, " ", r.text)))
	r.text = part
	return 0
}

//go:wasmexport proxy_on_log
func onLog(id uint32) {
	if requests[id].action == "panic at the end" {
		panic("no")
	}
}

//go:wasmexport proxy_on_tick
func onTick(uint32) { panic("no") }

//go:wasmexport proxy_on_context_create
func onContextCreate(id, _ uint32) { requests[id] = &request{} }

//go:wasmexport proxy_on_delete
func onDelete(id uint32) { delete(requests, id) }

//go:wasmexport proxy_on_memory_allocate
func allocate(size uint32) unsafe.Pointer {
	allocated = make([]byte, size)
	return unsafe.Pointer(&allocated[0])
}

//go:wasmexport proxy_abi_version_0_2_1
func version() {}

func main() {}

//go:wasmimport env proxy_get_header_map_value
func getHeader(kind uint32, name string, address, size *uint32) uint32

//go:wasmimport env proxy_add_header_map_value
func addHeader(kind uint32, name, value string) uint32

//go:wasmimport env proxy_get_buffer_bytes
func getBuffer(kind, start, limit uint32, address, size *uint32) uint32

//go:wasmimport env proxy_set_buffer_bytes
func setBuffer(kind, start, size uint32, value string) uint32

//go:wasmimport env proxy_set_property
func setProperty(path, value string) uint32

//go:wasmimport env proxy_set_shared_data
func setShared(key, value string, cas uint32) uint32

//go:wasmimport env proxy_send_local_response
func sendReply(status uint32, details, body, headers string, grpcStatus int32) uint32

//go:wasmimport env proxy_continue_stream
func continueStream(kind uint32) uint32

//go:wasmimport env proxy_set_effective_context
func setContext(id uint32) uint32

//go:wasmimport env proxy_set_tick_period_milliseconds
func setTickPeriod(period uint32) uint32

//go:wasmimport env proxy_done
func done() uint32

//go:wasmimport env proxy_define_metric
func defineMetric(kind uint32, name string, id *uint32) uint32

//go:wasmimport env proxy_increment_metric
func incrementMetric(id uint32, delta int64) uint32

//go:wasmimport env proxy_http_call
func httpCall(upstream, headers, body, trailers string, timeout uint32, id *uint32) uint32

//go:wasmimport env proxy_grpc_call
func grpcCall(upstream, service, method, metadata, message string, timeout uint32, id *uint32) uint32

//go:wasmimport env proxy_grpc_stream
func grpcStream(upstream, service, method, metadata string, id *uint32) uint32

//go:wasmimport env proxy_grpc_send
func grpcSend(id uint32, message string, last uint32) uint32

//go:wasmimport env proxy_grpc_cancel
func grpcCancel(id uint32) uint32

//go:wasmimport env proxy_grpc_close
func grpcClose(id uint32) uint32

//go:wasmimport env proxy_get_status
func getStatus(code, address, size *uint32) uint32

//go:wasmimport env proxy_call_foreign_function
func callForeign(name, arguments string, address, size *uint32) uint32

//go:wasmimport env proxy_register_shared_queue
func registerQueue(name string, id *uint32) uint32

//go:wasmimport env proxy_resolve_shared_queue
func resolveQueue(vm, name string, id *uint32) uint32

//go:wasmimport env proxy_enqueue_shared_queue
func enqueue(id uint32, value string) uint32

//go:wasmimport env proxy_dequeue_shared_queue
func dequeue(id uint32, address, size *uint32) uint32
