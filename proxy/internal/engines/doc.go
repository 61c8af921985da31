// Package engines has no code. Its folders answer the question: how does one talk to the engine of a model?
//
//   - engine follows the answer of one server, for its tokens and its failures. Begin there.
//   - pair sends a request to a prefill and a decode server.
//   - transfer removes from a client's request the parameters by which engines hand a cache to each other.
package engines
