// Package waiting answers the question: when is it a request's turn?
//
// A request waits for room on a server, for its model to wake, or for its client's limit on open requests. A server has room if it
// has a free slot, and if its window is not full. The window is for the prompts that the engine has not begun, and takes as many
// uncached bytes as the engine reads in 1.5 seconds.
//
// The highest priority goes first. Within a priority, the client that holds the fewest slots goes first, and of two such clients the
// client that has had less service. But while a window is full, the client that has had the fewest bytes of prompts read goes first.
//
// # Why does this request wait beside a free slot?
//
// A slot that is free in the engine is not free for every request. These are all the reasons, with the file that decides:
//
//   - This data plane's part of the server's window is full of prompts of the request's priority or a higher one. With prefill and
//     decode, the same holds if the windows of all prefill servers are full (queue/prompts.go). An engine that does not count its
//     prompts has no window (load/concurrency/window.go), and a request that a full queue would refuse ignores it (queue/refusal.go).
//   - The slot belongs to another data plane, or a higher priority waits there. All data planes divide the slots by the rule of
//     package internal/wire/demand, and a change of the division takes a report (queue/slots.go).
//   - The slot is in the reserve, and the request's priority has no right to the reserve (queue/vacancy.go).
//   - The server has fewer slots than its flag says, because its cache is full, or because it has a limit that Gangway cannot
//     read (load/concurrency/estimate.go).
//   - The server is avoided, or draining beside servers that stay (balancer/queued.go). While it awaits its probe, it has one slot.
//   - Retries have overfilled another server, and as many slots stay empty elsewhere (queue/vacancy.go).
//   - The request has more sequences than the server has free slots. Or the server keeps its slots for such a request, which
//     has had its turn (queue/vacancy.go).
//   - The next part of a list with a higher priority is expected at once (queue/parts.go).
//   - The server does not know the name of the request's model, as during a rollout (queue/names.go).
//   - A session, a stored response, a hash key or a chosen rank ties the request to another server (balancer/queued.go).
//   - Another server has the prompt in its cache, which is worth a wait in proportion to the prompt. Beside an empty server, that
//     wait takes at most 1.5 seconds (queue/placement.go).
//   - The model has just woken, and its servers are not yet known to stay (queue/queue.go).
//
// A request can also wait for reasons that are unrelated to slots. It can wait for its client's token quota (package clients/ratelimit),
// or so that short prompts can go first (queue/shortfirst.go). A suspect request or a part of a new list can wait for a quarantine
// trial, and keeps its slot meanwhile (package requestquarantine).
//
// # Where to look
//
//   - Package queue has the order of the requests, and gives them their slots. It knows the servers only through queue.Servers.
//   - sizes.go gives each server its slots and its window, which package concurrency finds.
//   - Package load has the record of each piece of work. The sums of these records say which slots are taken, and which
//     prompts are in a window. load/backlog.go divides the windows among the data planes.
//   - Package coldstart tracks the demand for models that scale to zero.
//
// The queue calls package balancer only to find usable servers, measure the uncached part of a prompt, and select a server.
package waiting
