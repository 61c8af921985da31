// Package fallback has the links that give a request to another backend when its own has failed.
//
//   - ToServices tries the AIServices of the same rule, under the policies of that rule.
//   - ToModels reroutes the request to another model: one that shares its alias, or its gatewayRef.fallback. search.go has
//     their order.
//   - SkipIfDown keeps the request from a model whose servers are all frozen or failing, so that these links get it at once.
//
// A rerouted request passes all links again, as the other route configures them. So it meets that model's keys,
// plugins, paths, limits and queue, and is billed there. The plugins of the first route stay around it: a prompt that one of them
// has redacted stays so. A policy that both routes have, as those of the Gateway, runs and counts only the first time.
package fallback
