// The plugins of the tests: "header" sets a header, and "probe" does what the header x-do says.
export * from "@solo-io/proxy-runtime/proxy";
import {
  BufferTypeValues, Context, FilterDataStatusValues, FilterHeadersStatusValues, FilterTrailersStatusValues, GrpcStatusValues,
  HeaderPair, LogLevelValues, MetricTypeValues, RootContext, continue_request, define_metric, get_buffer_bytes, get_property,
  increment_metric, log, proxy_set_effective_context, record_metric, registerRootContext, send_local_response, set_property,
  set_tick_period_milliseconds, stream_context,
} from "@solo-io/proxy-runtime/runtime";
// The SDK's wrappers of these pass wrong arguments, or do not exist.
import {
  proxy_close_stream, proxy_get_header_map_pairs, proxy_get_shared_data, proxy_http_call, proxy_set_header_map_pairs, proxy_set_shared_data,
} from "@solo-io/proxy-runtime/imports";
@external("env", "proxy_set_buffer_bytes")
declare function proxy_set_buffer_bytes(kind: i32, start: u32, size: u32, data: usize, length: usize): u32;

const request = stream_context.headers.request;
const response = stream_context.headers.response;
const paused: u32[] = [];
const hoard: ArrayBuffer[] = [];
let config = "";
let turns: u64 = 0;
let table: u64 = 0;

class HeaderRoot extends RootContext {
  createContext(id: u32): Context { return new Header(id, this); }
}

class Header extends Context {
  onRequestHeaders(count: u32, last: bool): FilterHeadersStatusValues {
    request.replace("x-plugin", "set");
    return FilterHeadersStatusValues.Continue;
  }
}

class ProbeRoot extends RootContext {
  createContext(id: u32): Context { return new Probe(id, this); }

  onConfigure(size: u32): bool {
    config = String.UTF8.decode(get_buffer_bytes(BufferTypeValues.PluginConfiguration, 0, size));
    if (config.startsWith("slow")) log(LogLevelValues.warn, "configured: " + config);
    if (config == "call") return callOut() == 0;
    if (config == "metric") return increment_metric(5000, 1) == 0;
    return true;
  }

  onTick(): void {
    set_tick_period_milliseconds(0);
    while (paused.length > 0) {
      proxy_set_effective_context(paused.pop());
      request.add("x-result", "resumed");
      continue_request();
    }
  }
}

class Probe extends Context {
  action: string = "";

  onRequestHeaders(count: u32, last: bool): FilterHeadersStatusValues {
    const action = this.action = request.get("x-do"), argument = request.get("x-argument");
    request.add("x-config", config);
    if (action == "set") request.replace(argument, request.get("x-value").replaceAll("CRLF", "\r\n"));
    if (action == "remove") request.remove(argument);
    if (action == "pairs") {
      const at = new Uint32Array(2);
      proxy_get_header_map_pairs(0, at.dataStart, at.dataStart + 4);
      request.remove("x-do");
      proxy_set_header_map_pairs(0, at[0], at[1]);
      request.add("x-result", String.UTF8.decode(request.get_headers().pop().key) + " " + request.get("x-do"));
    }
    if (action == "property") {
      set_property("own", String.UTF8.encode("value"));
      request.add("x-result", String.UTF8.decode(get_property(argument.replaceAll(".", "\0"))));
    }
    if (action == "count") request.add("x-result", countShared().toString());
    if (action == "call") request.add("x-result", callOut().toString());
    if (action == "call-or-trap" && callOut() != 0) unreachable();
    if (action.startsWith("lazy") && table == 0) table = compute();
    if (action == "slow") table = compute();
    if (action == "lazy-and-trap") unreachable();
    if (action == "log") log(LogLevelValues.warn, argument);
    if (action == "metrics") {
      increment_metric(define_metric(MetricTypeValues.Counter, "c").metric_id, 2);
      record_metric(define_metric(MetricTypeValues.Gauge, "g").metric_id, 3);
      record_metric(define_metric(MetricTypeValues.Histogram, "h").metric_id, 4);
    }
    if (action == "reply") reply(403);
    if (action == "invalid-reply") reply(1000);
    if (action == "close") proxy_close_stream(0);
    if (action == "trap") unreachable();
    if (action == "loop") while (turns++ != u64.MAX_VALUE) {}
    if (action == "branch") request.add("x-result", branch(200).toString());
    if (action == "descend") request.add("x-result", branch(-1).toString());
    if (action == "allocate") while (hoard.length < 4096) hoard.push(new ArrayBuffer(1 << 20));
    if (action == "delay") {
      paused.push(this.context_id);
      set_tick_period_milliseconds(1);
    }
    return action == "delay" || action == "pause" ? FilterHeadersStatusValues.StopIteration : FilterHeadersStatusValues.Continue;
  }

  onRequestBody(size: usize, last: bool): FilterDataStatusValues {
    if (this.action == "wrap-request") wrap(BufferTypeValues.HttpRequestBody);
    if (this.action == "reply-to-body") reply(403);
    return FilterDataStatusValues.Continue;
  }

  onResponseHeaders(count: u32, last: bool): FilterHeadersStatusValues {
    response.add("x-seen", config + response.get(":status"));
    if (this.action == "status") response.replace(":status", "202");
    return FilterHeadersStatusValues.Continue;
  }

  onResponseBody(size: usize, last: bool): FilterDataStatusValues {
    if (this.action == "wrap-whole" && !last) return FilterDataStatusValues.StopIterationAndBuffer;
    if (this.action.startsWith("wrap-") && this.action != "wrap-request" && size > 0) wrap(BufferTypeValues.HttpResponseBody);
    if (this.action == "wrap-and-trap") unreachable();
    if (this.action == "reply-to-response") reply(403);
    return FilterDataStatusValues.Continue;
  }

  onResponseTrailers(count: u32): FilterTrailersStatusValues {
    stream_context.trailers.response.add("x-trailers", count.toString());
    return FilterTrailersStatusValues.Continue;
  }
}

function pair(name: string, value: string): HeaderPair {
  return new HeaderPair(String.UTF8.encode(name), String.UTF8.encode(value));
}

function reply(status: u32): void {
  send_local_response(status, "", String.UTF8.encode("no"), [pair("x-seen", "reply")], GrpcStatusValues.InvalidCode);
}

function wrap(kind: BufferTypeValues): void {
  const brackets = String.UTF8.encode("[]");
  proxy_set_buffer_bytes(kind, 0, 0, changetype<usize>(brackets), 1);
  proxy_set_buffer_bytes(kind, u32.MAX_VALUE, 0, changetype<usize>(brackets) + 1, 1);
}

function callOut(): u32 {
  return proxy_http_call(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}

// Takes about 100 ms, as compiling regular expressions does. The result is not 0.
function compute(): u64 {
  let value: u64 = table;
  for (let i = 0; i < 35000000; i++) value = value * 6364136223846793005 + 1;
  return value | 1;
}

// Takes for ever without a loop.
function branch(depth: i32): i32 {
  return depth == 0 ? 1 : branch(depth - 1) + branch(depth - 1);
}

function countShared(): u32 {
  const cells = new Uint32Array(4), at = cells.dataStart;
  do {
    cells[3] = proxy_get_shared_data(at, 0, at, at + 4, at + 8) == 0 ? load<u32>(cells[0]) + 1 : 1;
  } while (proxy_set_shared_data(at, 0, at + 12, 4, cells[2]) != 0);
  return cells[3];
}

registerRootContext((id: u32): RootContext => new HeaderRoot(id), "header");
registerRootContext((id: u32): RootContext => new ProbeRoot(id), "probe");
