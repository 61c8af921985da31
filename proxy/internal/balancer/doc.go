// Package balancer is the proxy's load balancer: it selects the server, or the prefill and decode pair, that gets a
// request.
//
// # How a server is selected
//
// Picker.Pick narrows down the servers in this order, and stops as soon as a step selects one server:
//
//  1. It excludes the servers that the request has tried, that do not serve the requested model name, or that are not
//     the data-parallel rank that the client asked for. Isolation by the request quarantine can exclude more servers,
//     and so can the request's failure on the new version of a rollout.
//  2. It keeps the healthiest remaining servers, according to the failure modes of package health. Among equally
//     healthy servers, draining servers come last. A request therefore goes to an ejected server rather than to no
//     server. A version that has failed its rollout is excluded while another server has capacity (versions.go).
//  3. If a server has failed the request for an unknown reason, it excludes the servers that have recently failed any
//     request.
//  4. It selects the server on which the queue has given the request a slot, unless other proxy Pods have filled that
//     server (slots.go).
//  5. It selects the server of the request's stored response or session, or else the first healthy server that an
//     endpoint picker has named. If all named servers are unhealthy, it selects the first that is neither Lost nor
//     Silent. If the address has several ranks, the selection continues among those ranks only.
//  6. Otherwise it excludes the role replicas that the request has tried, unless no other is left.
//  7. The balancer that the BackendLBPolicy specifies makes the final choice. For a model, the default is the server
//     with the lowest expected time to first token, which package prefix estimates. For other backends, the default is
//     the least loaded server.
//
// A server's load is the number of its open sequences plus its recent failures. During a slow start, the load weighs
// more.
//
// With PrefixAware, an engine whose slots are all in use does not get a request that a server with a free slot would
// start sooner (slots.go). Slots are not tracked for prefill servers.
//
// A request with several prompts or completions is assigned to a rank like any other request, and counts as load there.
// If all ranks at the address are healthy and the request does not go to a prefill server, the engine is not told that
// rank, and spreads the sequences itself (Record.CanSpread).
//
// A queue selects a server earlier, with Picker.Choose, which chooses among the servers that the queue offers and does
// not consult an endpoint picker. With prefill and decode, the balancer chooses the prefill server. Unless a slot or a
// session decides, the request then gets the least loaded decode server that can read that prefill server's cache,
// counting the sequences of all proxy Pods.
//
// # Where to look
//
//   - pick.go implements the steps, queued.go their variant for a queue, and pairs.go their variant for prefill and
//     decode.
//   - balancers.go implements the load balancing algorithms, and prefix.go adapts package prefix.
//   - prompts.go and caches.go keep the index of each server's prefix cache up to date. handoff.go copies the index to
//     a new proxy Pod.
//   - Package affinity provides the hashes and tokens that tie a request to a server, and package dataparallel reads
//     the rank that a request asks for.
//   - Package prefixsync tells the other proxy Pods which server has received a prompt.
//
// # Locking
//
// Choosing a server and starting the call must be one atomic step, or simultaneous requests would all choose the same
// idle server. A Picker therefore uses its owner's mutex, which also guards the servers' health. A method locks that
// mutex itself, unless its comment says that the caller holds it. The decode role's mutex is locked before the prefill
// role's mutex.
package balancer
