// Package simulation answers the question: do the features of the data plane keep their promises where they meet? It has only
// tests, which control the proxy through package testhooks.
//
// Two real data planes run with a simulated clock, on a network in memory. Around them are simulated clients and engines, and a
// control plane that answers their reports of load. The engines schedule as vLLM does, speak each API that generates text, and
// can have ranks and prefill Pods. The simulation knows only what the clients have sent and got, what the engines have received,
// and what an operator can read.
//
// # The life of a request
//
// TestLives combines each two features with each trouble. No life has an expected result. These promises are the judge, some of
// them by a twin, which is the same life without a feature or without its trouble:
//
//  1. A feature makes no trouble worse. A crashing request ends at most three servers for each data plane and model. No call hangs
//     that the twin without a feature answers, and no feature makes many calls fail. Status 429 is the purpose of queues and limits.
//  2. An answer is whole, or its client can tell that it is not. Each event is valid for its API, and no parser loses one.
//  3. The bill is what the engines did. An answer costs exactly its usage, once, at the price of the model that has answered.
//     The estimates for other requests are not judged.
//  4. Within a priority, nobody starves. That needs a queue, since an engine serves by arrival. No request waits for two seconds in
//     a data plane beside an empty server that it may use, or in an engine beside a server that has had room since the pick.
//  5. A client that sends nothing changes nothing.
//  6. A private model exists only for its clients, also behind a shared alias or a fallback.
//  7. Who has answered is never hidden. The header or the trailer, and the access log, name the model whose engine has answered.
//  8. A request stays with its model. So does a conversation while nothing fails, and a stored response. A fallback is one step.
//  9. Afterwards, all is as before. Once the trouble has ended, each slot and counter is free, and each server gets requests.
//  10. A refusal is final. No fallback or alias carries a request on that a limit, an engine or the quarantine has refused.
//  11. A further model takes nothing away. Once an outage is noticed, the canary or the fallback answers all but the probes, and
//     no more requests are lost than in the twin without either model.
//  12. A bad version costs no request that can be repeated. Its rollout is held, and it then gets a request only if no old server
//     has room. A good version is not blamed.
//  13. No request waits for a lost worker for more than half a minute after its node is known to be unreachable.
//  14. Side effects happen at most once. No second server or fallback gets a Responses request with side effects.
//  15. No two clients ever share a salt. With cacheIsolation, a client or user has one salt on all data planes, servers, roles and
//     models, which its own cache_salt can only divide. Providers never get that salt.
//  16. Each request has one audit record, with the prompt that its client sent, the response that the client received, and every
//     backend that received the prompt. With Reject, the endpoint confirms the record of each served request, however it fails in
//     the meantime, and also if an excluded fallback has served the request. With Drop, each lost record is counted. A request
//     that was not served loses its prompt or its record only for lack of space, or if it is refused before the log reads it.
//  17. Conversations keep their server when the Gateway restarts, unless that server is busy.
//  18. No request starves. A later request of the same client overtakes it only if the two were sent close together.
//  19. The audit log survives failures of its endpoint and busy neighbors. With Reject, no audited backend gets a request before its
//     proxy Pod's first successful export. After that, a request is rejected only while the endpoint refuses probes permanently, or
//     while its own team fills the buffer. Each host gets only its own credential, and all buffers are empty in the end.
//
// An exception stands beside its check, with the page of the manual that states the limit. exceptions_test.go counts them.
//
// A new feature is an entry in life_features_test.go, and a new trouble an entry in life_troubles_test.go. life_covering_test.go
// combines them, life_promises_test.go has the promises, and parsers_test.go has what real clients make of an answer. The lives
// have no embeddings, and no pairs of SGLang. Those are tested in package proxy.
//
// # The other tests
//
//   - TestRandomScenarios and situations_test.go keep their own count of a queue's slots, and check the promises in
//     promises_test.go after each step.
//   - The ordinary days in days_test.go add an autoscaler. They compare the same traffic with and without the rules that adapt to
//     trouble. jobs_test.go has the days on which a job with long prompts shares a queue.
//   - quarantine_test.go runs lives in which a BackendLBPolicy disables the quarantine.
//   - rollouts_test.go counts how often a bad version is held too late, or a good version at all.
//
// # Seeds
//
// A seed decides the scenario, all that the clients do, and the data planes' choices of models and servers. Events of the same
// moment pass a turnstile in an order that the seed decides. Go still orders the goroutines that one event wakes within a data
// plane, so a rare life with many features can differ between two runs. One violation fails a life. A comparison with a twin has
// a margin, which life_promises_test.go states.
//
//	go test ./proxy/internal/simulation -run 'TestLives$' -seeds=100
//	go test ./proxy/internal/simulation -run 'TestLives$' -seed=7 -seeds=1 -features=queue,streams
//	go test ./proxy/internal/simulation -run TestRandom -seed=17 -seeds=1
package simulation
