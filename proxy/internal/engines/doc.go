// Package engines groups the packages that implement the protocols of inference engines.
//
//   - responsewatch inspects one server's response for tokens and failures. Begin there.
//   - prefilldecode sends a request to a prefill server and a decode server.
//   - kvtransfer removes the KV cache transfer parameters from a client's request.
//   - dataparallel reads and sets the data-parallel rank that a request names.
package engines
