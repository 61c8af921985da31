// Package telemetry has no code. Its folders answer the question: what does an operator see of a request?
//
//   - accesslog has the format of the access log.
//   - modelmetrics has the metrics by model and route.
//   - spans has the traces.
package telemetry
