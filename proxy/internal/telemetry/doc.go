// Package telemetry groups the packages that let an operator observe requests.
//
//   - accesslog defines the format of the access log.
//   - audit buffers and exports the records of the audit log.
//   - genai converts prompts and responses for those records.
//   - modelmetrics exports metrics by model and route.
//   - spans creates the traces.
package telemetry
