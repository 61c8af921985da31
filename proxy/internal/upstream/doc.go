// Package upstream sends requests to the servers of a backend and returns their responses.
//
// It leaves the decisions to other packages. It asks package balancer for a server, and reports the outcome to package
// health. Package waiting has already decided that the request may be sent, and package resend decides whether it may
// be retried on another server.
//
//   - cluster.go defines Cluster. cluster_build.go builds a Cluster for each version of a backend's configuration, and
//     connects those packages. ports.go tracks the Cluster's addresses.
//   - delivery.go and round.go take a request from server to server. attempt.go sends it to one server, and stream.go
//     retries a stream whose server fails before the first event.
//   - pick.go assigns the next server to a request. assignment.go reports what happens while the request is on that
//     server.
//   - names.go, ranks.go and requestid.go adapt a request to its server.
//   - versions.go and evidence.go compare the versions of a rollout, and lostworkers.go aborts the requests of a server
//     that has lost a worker.
//   - pair_sender.go and pair_calls.go send to a prefill and a decode server.
//   - connection.go forwards TCP and UDP, and ask.go sends the proxy's own requests.
//   - reports.go and metrics.go expose the state of the servers to operators.
package upstream
