// Package routes has no code. Its folders answer the question: which route does a request take, and what does the configuration
// say of that route? Package proxy/routing matches hosts, paths and headers.
//
//   - modelhost selects the route by the model in the body, on a host with many models.
//   - filter names the filters of routes that this data plane knows.
//   - xdsname finds the Kubernetes objects in the names of routes, clusters and policies.
package routes
