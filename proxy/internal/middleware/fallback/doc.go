// Package fallback contains the middleware that sends a request to another backend when its own backend has failed.
//
//   - ToServices tries the AIServices of the same route rule, under that rule's policies.
//   - ToModels reroutes the request to another model: either a model that shares its alias, or its gatewayRef.fallback.
//     search.go defines the order.
//   - SkipIfDown fails the request immediately if all servers of its model are frozen or failing, so that the other two
//     can take over without delay.
//
// A rerouted request passes through the whole chain again, as configured for the other route. It is therefore subject
// to that model's keys, plugins, paths, limits and queue, and is billed to that model. The plugins of the first route
// still wrap the request, so a prompt that one of them redacted stays redacted. A policy that applies to both routes,
// such as a policy of the Gateway, runs and counts only the first time.
package fallback
