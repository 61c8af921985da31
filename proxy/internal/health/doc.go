// Package health answers two questions: which servers work, and which requests harm them?
//
// # Why is this server avoided?
//
// Server.AvoidedFor says so, as a Fault. A server is avoided while it fails a check, or while it is ejected.
//
//	Fault        cause                                                              first ejection
//	Failing      outliers.Failures requests have failed there in a row              outliers.BaseEjection
//	Silent       clients have given up, after an unusually long wait in which the   5 times as long
//	             engine sent nothing to anybody; or the check for one token fails
//	Unavailable  it accepts no connection; or the check of a path fails             1 s
//	Lost         it answers no packets, or its engine has died or is stopping       15 s
//
// Each further ejection lasts twice as long, up to a limit. When it is over, the server gets one request, the probe. An answer
// readmits the server, and a failure ejects it again. Any output ends the ejection of a Silent server at once, but a
// failed check counts until the check passes. A timeout of the route counts as a failure, and as Silent if the engine was silent.
//
// Requests can be to blame for the first two faults. So these eject only one data-parallel rank, and at most outliers.MaxPercent
// of the servers. An ejection for the other two faults covers a whole Pod. Since a request can be to blame, a model's failure
// before any output is at first only a doubt, which counts as a failure when another server has answered the same request.
//
// An avoided server still gets requests if no better server is left. Package picking decides that.
//
// # Why does this request get 422?
//
// With the code request_quarantined, it is in quarantine, because servers have died while it was open. Each data plane knows
// a request by its client, host, path and body. The comment of package quarantine has the rule. Any other 422 is the server's.
//
// # Where to look
//
//   - call.go turns the events of one call into a verdict on its server.
//   - ejection.go turns verdicts into ejections, probes and returns.
//   - doubts.go decides whether the server or the request is to blame.
//   - silence.go finds a frozen engine, and latency.go says which waits are unusual.
//   - checks.go runs the checks of a BackendLBPolicy. Package tokencheck has the check for one token.
//   - deaths.go confirms deaths for the quarantine, and keeps the trials of its suspects apart.
//
// # The mutex
//
// A server is chosen and its call begins in one step, or two requests could both become the probe. So a Group uses the mutex
// of its owner. A method takes that mutex itself, unless its comment says that the caller holds it.
package health
