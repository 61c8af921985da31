// Package waiting and its subpackages decide when a request may be sent to a server.
//
// A request waits for capacity on a server, for its model to scale up from zero, or for its client to drop below its
// limit on open requests. A server has capacity if it has a free slot and its prompt window is not full. The window
// limits the prompts that the engine has not started, to as many uncached bytes as the engine processes in 1.5 seconds.
//
// The highest priority goes first. Within a priority, the client that occupies the fewest slots goes first, and ties go
// to the client that has received less service. While a window is full, however, the client with the fewest prompt
// bytes processed goes first.
//
// # Why does this request wait although a slot is free?
//
// A slot that is free in the engine is not available to every request. These are all the reasons, each with the file
// that decides:
//
//   - This proxy Pod's part of the server's window is full of prompts of the request's priority or higher. With prefill
//     and decode, the same applies if the windows of all prefill servers are full (queue/prompts.go). An engine that
//     does not count its prompts has no window (load/concurrency/window.go), and a request that a full queue would
//     reject ignores the window (queue/refusal.go).
//   - The slot belongs to another proxy Pod, or a higher priority is waiting there. All proxy Pods divide the slots by
//     the rule in package internal/wire/demand, and the division changes only after a load report (queue/slots.go).
//   - The slot is reserved, and the request's priority may not use the reserve (queue/vacancy.go).
//   - The server has fewer slots than its flag states, because its cache is full or because it has a limit that Gangway
//     cannot read (load/concurrency/estimate.go).
//   - The server is being avoided, or is draining while other servers remain (balancer/queued.go). A server that awaits
//     its probe has one slot.
//   - Retries have overfilled another server, so the same number of slots stay empty elsewhere (queue/vacancy.go).
//   - The request has more sequences than the server has free slots. Or the server is saving its slots for such a
//     request that is next in line (queue/vacancy.go).
//   - The next part of a higher-priority list of prompts is about to arrive (queue/parts.go).
//   - The server does not know the requested model name, which can happen during a rollout (queue/names.go).
//   - A session, a stored response, a hash key or a chosen rank ties the request to another server
//     (balancer/queued.go).
//   - Another server has the prompt in its cache, which justifies a wait in proportion to the prompt's size. If some
//     server is idle, that wait lasts at most 1.5 seconds (queue/placement.go).
//   - The model has just been activated, and its servers might still be about to be deleted (queue/queue.go).
//
// A request can also wait for reasons that are unrelated to slots. It can wait for its client's token quota (package
// clients/ratelimit), or so that short prompts can go first (queue/shortfirst.go). A request that is suspected of
// crashing servers, or a part of a new list, can wait for the quarantine to isolate it, and keeps its slot meanwhile
// (package requestquarantine).
//
// # Where to look
//
//   - Package queue orders the requests and gives them their slots. It sees the servers only through queue.Servers.
//   - sizes.go sets each server's slots and window, which package concurrency estimates.
//   - Package load keeps a record of each piece of work. The sums of these records show which slots are taken and which
//     prompts are in a window. load/backlog.go divides the windows among the proxy Pods.
//   - Package coldstart tracks the demand for models that scale to zero.
//
// The queue calls package balancer only to find usable servers, measure the uncached part of a prompt, and select a
// server.
package waiting
