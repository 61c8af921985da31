// Package telemetry has no code. Its folders answer the question: what does an operator see of a request?
//
//   - accesslog has the format of the access log.
//   - audit buffers and exports the records of the audit log.
//   - genai converts prompts and responses for those records.
//   - modelmetrics has the metrics by model and route.
//   - spans has the traces.
package telemetry
