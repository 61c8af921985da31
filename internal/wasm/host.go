package wasm

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"github.com/gangway-serving/gangway/internal/wasm/meter"
)

const (
	// fuel is how much metered work a module may do between two checks of its time limit.
	fuel     = 1 << 20 / meter.BytesPerFuel
	maxStack = 8 << 20

	levelDebug, levelInfo, levelWarn, levelError, levelCritical = 1, 2, 3, 4, 5
	logsPerSecond, maxLogSize                                   = 100, 4 << 10
)

// hostFunction is a function that a module can import. If its signature is empty, it matches any import that returns a
// status.
type hostFunction struct {
	signature string
	call      func(in *instance, args []uint64) status
}

func always(s status) hostFunction {
	return hostFunction{call: func(*instance, []uint64) status { return s }}
}

var proxyFunctions = map[string]hostFunction{
	"proxy_log":                          {"iii:i", (*instance).log},
	"proxy_get_log_level":                {"i:i", (*instance).getLogLevel},
	"proxy_get_current_time_nanoseconds": {"i:i", (*instance).getTime},
	"proxy_set_tick_period_milliseconds": {"i:i", (*instance).setTimer},
	"proxy_set_effective_context":        {"i:i", (*instance).setContext},
	"proxy_done":                         always(statusOK), // This is a no-op, because the host never waits for a context to finish.
	"proxy_get_buffer_bytes":             {"iiiii:i", (*instance).getBuffer},
	"proxy_get_buffer_status":            {"iii:i", (*instance).getBufferStatus},
	"proxy_set_buffer_bytes":             {"iiiii:i", (*instance).setBuffer},
	"proxy_get_header_map_size":          {"ii:i", withHeaders((*instance).getHeadersSize)},
	"proxy_get_header_map_pairs":         {"iii:i", withHeaders((*instance).getHeaders)},
	"proxy_set_header_map_pairs":         {"iii:i", withHeaders((*instance).setHeaders)},
	"proxy_get_header_map_value":         {"iiiii:i", withHeaders((*instance).getHeader)},
	"proxy_add_header_map_value":         {"iiiii:i", withHeaders((*instance).addHeader)},
	"proxy_replace_header_map_value":     {"iiiii:i", withHeaders((*instance).replaceHeader)},
	"proxy_remove_header_map_value":      {"iii:i", withHeaders((*instance).removeHeader)},
	"proxy_continue_stream":              {"i:i", (*instance).continueStream},
	"proxy_close_stream":                 {"i:i", (*instance).closeStream},
	"proxy_send_local_response":          {"iiiiiiii:i", (*instance).sendReply},
	"proxy_get_property":                 {"iiii:i", (*instance).getProperty},
	"proxy_set_property":                 {"iiii:i", (*instance).setProperty},
	"proxy_get_shared_data":              {"iiiii:i", (*instance).getShared},
	"proxy_set_shared_data":              {"iiiii:i", (*instance).setShared},
	"proxy_define_metric":                {"iiii:i", (*instance).defineMetric},
	"proxy_increment_metric":             {"iI:i", withMetric((*instance).incrementMetric)},
	"proxy_record_metric":                {"iI:i", withMetric((*instance).recordMetric)},
	"proxy_get_metric":                   {"ii:i", withMetric((*instance).getMetric)},

	// Plugins cannot use the network or shared queues.
	"proxy_http_call":             always(statusInternalFailure),
	"proxy_grpc_call":             always(statusInternalFailure),
	"proxy_grpc_stream":           always(statusInternalFailure),
	"proxy_grpc_send":             always(statusNotFound),
	"proxy_grpc_cancel":           always(statusNotFound),
	"proxy_grpc_close":            always(statusNotFound),
	"proxy_get_status":            always(statusUnimplemented),
	"proxy_register_shared_queue": always(statusUnimplemented),
	"proxy_resolve_shared_queue":  always(statusNotFound),
	"proxy_enqueue_shared_queue":  always(statusNotFound),
	"proxy_dequeue_shared_queue":  always(statusNotFound),
	"proxy_call_foreign_function": always(statusNotFound),

	// These imports are not part of the ABI, but compilers add them.
	"abort":                           {"iiii:", (*instance).exit},
	"emscripten_notify_memory_growth": {"i:", always(statusOK).call},
}

func findHostFunction(module, name string) (f hostFunction, ok bool) {
	switch module {
	case meter.Module:
		return hostFunction{"i:i", (*instance).refuel}, true
	case "env":
		if f, ok = proxyFunctions[name]; !ok && strings.HasPrefix(name, "proxy_") {
			return always(statusUnimplemented), true
		}
	case "wasi_snapshot_preview1", "wasi_unstable":
		if f, ok = wasiFunctions[name]; !ok {
			return always(errnoUnsupported), true
		}
	}
	return f, ok
}

// link registers the host functions that the module imports. It fails for an unknown import or a wrong signature.
func (m *Module) link(ctx context.Context) error {
	modules := map[string]wazero.HostModuleBuilder{}
	for _, imported := range m.compiled.ImportedFunctions() {
		module, name, _ := imported.Import()
		f, ok := findHostFunction(module, name)
		if !ok {
			return fmt.Errorf("it imports %.64q from %.64q, which is not a function of the ABI", name, module)
		}
		if s := signature(imported); s != f.signature && (f.signature != "" || !strings.HasSuffix(s, ":i")) {
			return fmt.Errorf("it imports %.64q with a signature that does not match the ABI", name)
		}
		m.changesBodies = m.changesBodies || name == "proxy_set_buffer_bytes"
		if modules[module] == nil {
			modules[module] = m.runtime.NewHostModuleBuilder(module)
		}
		modules[module].NewFunctionBuilder().WithGoModuleFunction(f.forSDKs(name), imported.ParamTypes(), imported.ResultTypes()).Export(name)
	}
	for _, builder := range modules {
		if _, err := builder.Instantiate(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Call implements api.GoModuleFunction.
func (f hostFunction) Call(ctx context.Context, m api.Module, stack []uint64) {
	in := ctx.Value(instanceKey{}).(*instance)
	in.bind(m)
	in.watch.check()
	if in.replay != nil {
		stack[0] = uint64(in.repeatHostCall())
		return
	}
	result := f.call(in, stack)
	in.journal.add(step{kind: stepReturn, args: [3]uint32{result}})
	stack[0] = uint64(result)
}

func (*instance) refuel(a []uint64) uint32 {
	if api.DecodeU32(a[0]) > maxStack {
		panic(errors.New("stack overflow"))
	}
	return fuel
}

func (*instance) exit([]uint64) status { panic(errors.New("it aborted")) }

func (in *instance) log(a []uint64) status {
	message, ok := in.view(a[1], a[2])
	switch {
	case !ok:
		return statusInvalidMemory
	case api.DecodeU32(a[0]) > levelCritical:
		return statusBadArgument
	}
	in.write(uint32(a[0]), message)
	return statusOK
}

func (in *instance) write(level uint32, message []byte) {
	if level < in.logLevel() {
		return
	}
	p, text := in.plugin, string(message[:min(len(message), maxLogSize)])
	if level >= levelError {
		in.lastLoggedError = text
	}
	if p.logRate.Allow() {
		p.log.Info("Message of a plugin", "severity", [...]string{"trace", "debug", "info", "warn", "error", "critical"}[level], "text", text)
	}
}

func (in *instance) logLevel() uint32 {
	if in.plugin.debug {
		return levelDebug
	}
	return levelInfo
}

func (in *instance) getLogLevel(a []uint64) status { return in.put32(a[0], in.logLevel()) }

func (in *instance) getTime(a []uint64) status { return in.put64(a[0], uint64(time.Now().UnixNano())) }

func (in *instance) setTimer(a []uint64) status {
	in.setTickPeriod(time.Duration(uint32(a[0])) * time.Millisecond)
	return statusOK
}

func (in *instance) setContext(a []uint64) status {
	s := in.streams[uint32(a[0])]
	if s == nil && api.DecodeU32(a[0]) != rootContext {
		return statusBadArgument
	}
	in.stream = s
	return statusOK
}
