// Package balancer answers the question: which server gets a request?
//
// # Why this server?
//
// Picker.Pick narrows the servers down in this order, and stops as soon as a step names one server:
//
//  1. It leaves out the servers that the request has tried, that do not know the name of its model, or that are not the
//     data-parallel rank for which its client has asked. A trial of the quarantine can keep it from further servers, and so
//     can its failure at the new version of a rollout.
//  2. It keeps the healthiest of the rest, by the faults of package health. Among these, a draining server comes last. So a
//     request goes to an ejected server rather than to none. A version that has failed its rollout is left out while another
//     server has room (versions.go).
//  3. If a server has failed the request for an unknown reason, it leaves out the servers that have just failed any request.
//  4. It takes the server on which the queue has given the request a slot, unless other data planes have filled it (slots.go).
//  5. It takes the server of the request's stored response or session, or else the first healthy server that an endpoint picker
//     has named. If all named servers have faults, it takes the first that is neither Lost nor Silent. If the address has several
//     ranks, only these ranks go on.
//  6. Otherwise it leaves out the role replicas that the request has tried, unless no other is left.
//  7. The balancer of the BackendLBPolicy chooses. For a model, the default is the server on which the first token is expected
//     soonest, which package prefix estimates. For other backends, it is the server with the least load.
//
// The load of a server is its open sequences and its recent failures. During a slow start, the load weighs more.
//
// With PrefixAware, an engine whose slots are taken gets no request that a server with a free slot would start sooner (slots.go).
// Prefill servers have no slots.
//
// A request with several prompts or answers gets a rank like any other, and counts there. If all ranks of the address are
// healthy and the request goes to no prefill server, the engine is not told that rank, and spreads the sequences (Record.CanSpread).
//
// A queue asks earlier, with Picker.Choose, which chooses among the servers that the queue offers, and asks no endpoint picker.
// With prefill and decode, the balancer chooses the prefill server. Unless a slot or a session decides, the request then gets
// the least busy decode server that can read the cache of that prefill server, by the sequences of all data planes.
//
// # Where to look
//
//   - pick.go has the steps, queued.go their form for a queue, and pairs.go their form for prefill and decode.
//   - balancers.go has the types of load balancing, and prefix.go connects package prefix.
//   - prompts.go and caches.go keep the picture of each server's cache up to date. handoff.go copies it to a new proxy Pod.
//   - Package affinity has the hashes and tokens that tie a request to a server, and package dataparallel reads the rank of a request.
//   - Package prefixsync tells the other data planes which server has got a prompt.
//   - Package prefix lies beside this folder, because the released package proxy/upstream has its Prompt in a field.
//
// # The mutex
//
// A server is chosen and its call begins in one step, or simultaneous requests would all choose the same idle server. So a
// Picker uses the mutex of its owner, which also guards the health of the servers. A method takes that mutex itself, unless its
// comment says that the caller holds it. The mutex of decode is taken before the mutex of prefill.
package balancer
