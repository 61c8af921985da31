// Package health answers two questions: which servers work, and which requests harm them?
//
// # Why is this server avoided?
//
// Server.AvoidedFor says so, as a FailureMode. A server is avoided while it fails a check, or while it is ejected. Each ejection and
// each return writes a line to the log. Its Reason is the FailureMode in lower case. For a failed check, it is path_check or token_check.
//
//	FailureMode  cause                                                              first ejection
//	Failing      outliers.Failures requests have failed there in a row              outliers.BaseEjection
//	Silent       clients have given up, after an unusually long wait in which the   5 times as long
//	             engine sent nothing to anybody; or the check for one token fails;
//	             or an examination has found no work (see below)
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
// An avoided server still gets requests if no better server is left. Package balancer decides that. But if all servers of a
// model have faults, the model is down for each request that another model can take (outage.go).
//
// # Why have the keep-alives of this request stopped?
//
// A client with keep-alives does not give up, so the data plane watches its server. If that server has had no output for anybody
// for one period, which is 10 s or the longer interval of the keep-alives, it is examined for a further period:
//
//	the check for one token  the engine's counters  the result
//	passes                   any                    nothing happens
//	does not pass            move                   nothing happens: the engine is full, or reads a long prompt
//	does not pass            are missing            the server is ejected as Silent, and the keep-alives stop
//	is refused               stand still            the same
//	fails                    stand still            the same, and each call without output moves if a server or model is left;
//	                                                after three examinations, the other streams end, except background jobs
//
// Any output brings the keep-alives back. Only the servers of models are examined, so a provider gets no request that costs money.
// Keep-alives also stop when a server has had a request for ten minutes without output, unless an examination explains that.
//
// # Why does this request get 422?
//
// With the code request_quarantined, it is in quarantine, because servers have died while it was open. Each data plane knows
// a request by its client, host, path and body. Each such death is a strike. A request with three strikes is refused, or with
// two if it was alone. A list of prompts counts as one request. The comment of package requestquarantine has the whole rule, which a
// BackendLBPolicy can disable. Any other 422 is the server's.
//
// # Words
//
//   - A doubt is a failure for which neither the server nor the request has been blamed yet.
//   - A probe is the one request of a client with which an ejected server can show that it has recovered.
//   - A check is a request of the data plane itself. An examination is a check for one token between two readings of counters.
//   - A strike is a confirmed death of a server that had the request open. A suspect is a request with two strikes.
//   - A trial is the short time in which a suspect or a list is kept apart, in case it crashes its engine.
//
// # Where to look
//
//   - call.go turns the events of one call into a verdict on its server.
//   - ejection.go turns verdicts into ejections, probes and returns, and journal.go tells operators of them.
//   - unattributed.go decides whether the server or the request is to blame.
//   - silence.go finds a frozen engine, and latency.go says which waits are unusual. watch.go finds it behind keep-alives.
//   - stuck.go examines a server that has lost a worker.
//   - checks.go runs the checks of a BackendLBPolicy. Package inferenceprobe has the check for one token.
//   - crashes.go confirms deaths for the quarantine, and isolation.go finds the servers for its trials.
//
// # The mutex
//
// A server is chosen and its call begins in one step, or two requests could both become the probe. So a Group uses the mutex
// of its owner. A method takes that mutex itself, unless its comment says that the caller holds it.
package health
