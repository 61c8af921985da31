// Package clients groups the packages that identify a client, and measure and limit its usage.
//
//   - account finds a request's client under the route's TokenPolicies. Start reading there.
//   - oidc verifies the bearer token of a client that uses single sign-on.
//   - usage counts a request's tokens.
//   - ratelimit decides whether a request fits within its client's rate limits.
//   - ledger records usage for billing and budgets.
//   - usageapi reports a client's own usage, budgets and limits to that client.
package clients
