// Package health tracks which upstream servers work, so that the proxy can avoid the others. It also detects the
// crashes from which the quarantine identifies requests that harm servers.
//
// # Why is this server avoided?
//
// Server.AvoidedFor returns the reason, as a FailureMode. A server is avoided while it fails a health check, or while
// it is ejected. Each ejection and each return is logged with a Reason, which is the FailureMode in lower case. For a
// failed check, the Reason is path_check or token_check.
//
//	FailureMode  cause                                                              first ejection
//	Failing      outliers.Failures consecutive requests failed on the server        outliers.BaseEjection
//	Silent       clients gave up after an unusually long wait in which the engine   5 times as long
//	             sent no output to any client; or the token check fails;
//	             or an examination found no activity (see below)
//	Unavailable  the server does not accept connections; or the path check fails    1 s
//	Lost         packets get no reply; or the engine has crashed or is stopping     15 s
//
// Each further ejection lasts twice as long, up to a limit. When that time is over, the server gets one request, the
// probe. A response readmits the server, and a failure ejects it again. Any output immediately ends the ejection of a
// Silent server, but a failed check counts until the check passes. A route timeout counts as a failure, and as Silent
// if the engine sent no output.
//
// Bad requests can cause Failing and Silent. So these modes eject only one data-parallel rank, and at most
// outliers.MaxPercent of the servers. An ejection for the other two modes covers the whole Pod. Because the request can
// be to blame, a model server's failure before any output is unattributed at first. It counts against the server once
// another server has served the same request.
//
// An avoided server still gets requests if no better server is left. Package balancer decides that. But if all of a
// model's servers are unhealthy, the model is down for every request that another model can serve (outage.go).
//
// # Why have the keep-alives of this request stopped?
//
// A client that gets keep-alives never times out, so the proxy watches the server on its behalf. If that server sends
// no output to any client for one period, the proxy examines it for another period. A period is 10 s, or the keep-alive
// interval if that is longer.
//
//	token check    engine's counters  result
//	passes         any                nothing happens
//	does not pass  change             nothing happens: the engine is full, or is processing a long prompt
//	does not pass  are missing        the server is ejected as Silent, and the keep-alives stop
//	is rejected    do not change      the same
//	fails          do not change      the same, and each call without output moves if another server or model is left;
//	                                  after three examinations, the other streams end, except background jobs
//
// Any output resumes the keep-alives. Only model servers are examined, so a provider never gets a request that costs
// money. Keep-alives also stop when a server has had a request for ten minutes without output, unless an examination
// explains the delay. A queued request gets no keep-alives while at least one server is frozen (the table's last row)
// and all others are frozen or ejected.
//
// # Why does this request get 422?
//
// If the error code is request_quarantined, the request is quarantined because servers crashed while it was open. Each
// proxy Pod identifies a request by its client, host, path and body, and counts these crashes. A request is rejected
// after three crashes, or after two if it was alone on the server. A list of prompts counts as one request. Package
// requestquarantine documents the full rule, which a BackendLBPolicy can disable. Any other 422 comes from the server.
//
// # Terms
//
//   - An unattributed failure is a failure that has not been blamed on the server or the request yet.
//   - A probe is the single client request with which an ejected server can show that it has recovered.
//   - A check is a request that the proxy itself makes. The path check gets an HTTP path, and the token check asks the
//     engine for one token.
//   - An examination is a token check between two readings of the engine's counters.
//   - A request's crash count is the number of confirmed crashes of servers that had the request open. A suspect is a
//     request with a crash count of two.
//   - Isolation is the short time for which a suspect or a list of prompts is kept apart, in case it crashes its
//     engine.
//
// # Where to look
//
//   - call.go turns the events of one call into a verdict on its server.
//   - ejection.go turns verdicts into ejections, probes and returns, and journal.go logs them for operators.
//   - unattributed.go decides whether the server or the request is to blame.
//   - silence.go detects a frozen engine, and latency.go determines which waits are unusual. watch.go detects a frozen
//     engine whose clients get keep-alives.
//   - stuck.go examines a server that has lost a worker.
//   - checks.go runs the health checks of a BackendLBPolicy. Package inferenceprobe implements the token check.
//   - crashes.go confirms crashes for the quarantine, and isolation.go finds the servers for isolated requests.
//
// # Locking
//
// Choosing a server and beginning its call must be one atomic step, or two requests could both become the probe. So a
// Group uses its owner's mutex. A method locks that mutex itself, unless its comment says that the caller holds it.
package health
