// Package transport groups the packages that move bytes and bound the memory that they take.
//
//   - tcpconn opens connections, and http1 keeps them for later requests.
//   - body shares a request's body among its readers.
//   - resend decides when the proxy may send a request again, and retryafter parses the Retry-After header.
//   - fairshare divides memory and connections among teams, and decides which requests are rejected when they run out.
//   - sse splits a stream into events, and jsonrewrite replaces values in a response while it is streamed.
//   - clientstream writes whole events to a client, and ends a broken stream with an error event.
//   - keepalive writes to a client whose stream is silent.
//   - readahead buffers an engine's response for a slow client.
//   - smallstack keeps the goroutine stacks of open streams small.
package transport
