package conditions

// AuditLogReady is on a Gateway that has an audit log. It is True while every proxy Pod records requests and can export them.
// After a failed export, its reason is an auditlog.Failure.
const AuditLogReady = "gangway.dev/AuditLogReady"

const (
	// ReasonRecording is the reason if AuditLogReady is True.
	ReasonRecording = "Recording"
	// ReasonAuditLogPending is the reason if it is Unknown, because a proxy Pod has not reported its state.
	ReasonAuditLogPending = "Pending"
	// ReasonNotRecording means that a proxy Pod serves requests without an audit log.
	ReasonNotRecording = "NotRecording"
	// ReasonRejectingRequests means that a proxy Pod responds with status 503 to requests that it cannot record.
	ReasonRejectingRequests = "RejectingRequests"
	// ReasonRecordsLost means that a proxy Pod has lost a record in the last five minutes.
	ReasonRecordsLost = "RecordsLost"
)
