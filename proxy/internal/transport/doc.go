// Package transport has no code. Its folders answer the question: how do bytes travel, and which memory do they take?
//
//   - tcp opens connections, and http1 keeps them for further requests.
//   - body shares the body of a request among its readers.
//   - pool divides memory and connections among teams, and decides who is refused when they run out.
//   - sse splits a stream into events, and splice replaces values in an answer while it passes.
//   - clientstream gives a client whole events, and ends a stream that breaks with an error event.
//   - keepalive writes to a client whose stream is silent.
//   - readahead takes an answer from its engine while the client is too slow for it.
//   - retryafter reads how long a server asks its client to wait.
//   - stack keeps the stacks of open streams small.
package transport
