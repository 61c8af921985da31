package auditlog

// ExportFailed is the generic Failure that replaces a value that this release does not know.
const ExportFailed Failure = "ExportFailed"

var explanations = map[Failure]string{
	Unreachable: "the endpoint is not responding; check that it is running, that proxy Pods can reach it, " +
		"and that the scheme in auditLogEndpoint matches its protocol and its use of TLS",
	CertificateError: "the endpoint's TLS certificate is not trusted, has expired or is for another host, or the endpoint requires a client certificate; " +
		"for a private CA, add its certificate to the ConfigMap in the chart value gateway.httpProxy.caConfigMap",
	ProxyFailed: "the export did not pass the HTTP proxy; check the chart value gateway.httpProxy, " +
		"and that its namespaces include the Gateway's namespace if the proxy requires a password",
	Overloaded:   "the endpoint asks for retries, for example with status 429 or 503; check its health, and raise its capacity or rate limit",
	Unauthorized: "the endpoint does not accept the credentials; check the headers in the Secret that auditLogSecret names",
	Refused: "the endpoint refuses the records or redirects them; check the path in auditLogEndpoint, " +
		"and that the endpoint accepts requests as large as auditLogMaxRecordSize",
	RecordsRefused: "the endpoint works, but does not accept some records, which are kept and retried; check its log, " +
		"and that it accepts requests as large as auditLogMaxRecordSize",
	InvalidSecret: "the Secret that auditLogSecret names is missing, empty or invalid; create it in the Gateway's namespace, with one key for each request header",
	ExportFailed:  "the reason is unknown to this version of the control plane; upgrade the control plane",
}

// Known returns f, or ExportFailed if f is unknown to this release, so that arbitrary text cannot become a condition's
// reason.
func (f Failure) Known() Failure {
	if f != "" && explanations[f] == "" {
		return ExportFailed
	}
	return f
}

// Explain returns a description of the failure and how to fix it.
func (f Failure) Explain() string { return explanations[f.Known()] }
