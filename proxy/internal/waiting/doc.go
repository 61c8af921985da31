// Package waiting answers the question: when is it a request's turn?
//
// A request waits for a slot on a server, for its model to wake, or for its client's limit on open requests. The highest
// priority goes first, and within a priority the client that holds the fewest slots. Of two such clients, the client that has
// had less service goes first.
//
// # Why does this request wait beside a free slot?
//
// A slot that is free in the engine is not free for every request. These are all the reasons, with the file that decides:
//
//   - The slot belongs to another data plane. All data planes divide the slots by the rule of package internal/wire/demand,
//     and a change of the division takes a report (queue/slots.go).
//   - The slot is in the reserve, and the request's priority has no right to the reserve (queue/vacancy.go).
//   - Prompts limit the engine, and the request's priority then gets fewer slots than the highest priority (queue/slots.go).
//   - The server has fewer slots than its flag says, because requests have kept waiting inside its engine (package sizing).
//   - The server is avoided, or draining beside servers that stay (picking/queued.go). While it awaits its probe, it has one slot.
//   - Retries have overfilled another server, and as many slots stay empty elsewhere (queue/vacancy.go).
//   - The request has more sequences than the server has free slots. Or the server keeps its slots for such a request, which
//     has had its turn (queue/vacancy.go).
//   - The next part of a list with a higher priority is expected at once (queue/parts.go).
//   - The server does not know the name of the request's model, as during a rollout (queue/names.go).
//   - A session, a stored response, a hash key or a chosen rank ties the request to another server (picking/queued.go).
//   - Another server has the prompt in its cache, which is worth a wait in proportion to the prompt (queue/placement.go).
//   - The model has just woken, and its servers are not yet known to stay (queue/queue.go).
//
// A request also waits for reasons that have nothing to do with slots: for its client's tokens (package clients/quota), or for a
// trial of the quarantine, as a suspect or as a part of a new list, which keeps its slot meanwhile (package health/quarantine).
//
// # Where to look
//
//   - Package queue has the order of the requests, and gives them their slots. It knows the servers only through queue.Servers.
//   - sizes.go gives each server its number of slots, which package sizing finds.
//   - Package load has the record of each piece of work. The sums of these records say which slots are taken.
//   - Package hold tracks the demand for models that scale to zero.
package waiting
