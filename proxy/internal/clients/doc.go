// Package clients has no code. Its folders answer the question: who asks, and what does it cost?
//
//   - account finds the client of a request under the TokenPolicies of its route. Begin there.
//   - signin verifies the bearer token of a client that has signed in.
//   - usage finds out how many tokens a request takes.
//   - quota decides whether a client has room for a request within its limits.
//   - ledger keeps what clients have used, for bills and budgets.
//   - statement tells a client its own usage, budgets and limits.
package clients
