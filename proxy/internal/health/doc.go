// Package health answers the question: which servers work, and which requests harm them?
//
//   - tokencheck asks an engine for one token.
//   - quarantine keeps one request from ending all servers of a model.
package health
