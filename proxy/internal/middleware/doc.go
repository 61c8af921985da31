// Package middleware has no code. Its folders answer the question: what happens to a request between its route and its server?
//
// Each folder is one step, which knows the request and no other step. proxy/chain.go lists the steps in their order, with the
// reason for each position. Begin there. Package middleware defines what a step is.
package middleware
