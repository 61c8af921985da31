// Package upstream answers the question: how does a request get to a server, and its answer back?
//
// It only sends. It asks package balancer for a server, and reports what happens there to package health. Package waiting has
// decided before that it is the request's turn, and package resend says whether a further server may get the request.
//
//   - cluster.go builds a Cluster for each version of a backend, and connects those packages. ports.go has its addresses.
//   - delivery.go and round.go take a request from server to server. try.go sends it to one server, and stream.go moves a
//     stream whose server fails before the first event.
//   - pick.go gets the next server, as an assignment. assignment.go reports what happens while the request is there.
//   - names.go, ranks.go and requestid.go adapt a request to its server.
//   - versions.go compares the versions of a rollout, and lostworkers.go ends the requests of a server that has lost a worker.
//   - pair_sender.go and pair_calls.go send to a prefill and a decode server.
//   - connection.go forwards TCP and UDP, and ask.go sends the data plane's own questions.
//   - reports.go and metrics.go show the servers to operators.
package upstream
