package conditions

// AuditLogReady is set on a Gateway that has an audit log. It is True while every proxy Pod records requests and can
// export them. After a failed export, its reason is an auditlog.Failure.
const AuditLogReady = "gangway.dev/AuditLogReady"

const (
	// ReasonRecording is the reason if AuditLogReady is True.
	ReasonRecording = "Recording"
	// ReasonAuditLogPending is the reason if AuditLogReady is Unknown, because a proxy Pod has not reported its state.
	ReasonAuditLogPending = "Pending"
	// ReasonNotRecording means that a proxy Pod serves requests without an audit log.
	ReasonNotRecording = "NotRecording"
	// ReasonNewSettingsFail means that a proxy Pod keeps its previous audit log endpoint or credentials, because the
	// new settings do not work.
	ReasonNewSettingsFail = "NewSettingsFail"
	// ReasonRejectingRequests means that a proxy Pod responds with status 503 to requests that it cannot record.
	ReasonRejectingRequests = "RejectingRequests"
	// ReasonRecordsLost means that a proxy Pod has lost an audit record in the last five minutes.
	ReasonRecordsLost = "RecordsLost"
	// ReasonContentRefused means that a proxy Pod has sent an audit record without its content in the last five
	// minutes.
	ReasonContentRefused = "ContentRefused"
)

// AuditRecordsLost is set on a Gateway for a week after it last lost audit records, and is always True. Its
// lastTransitionTime is the time of that loss.
const AuditRecordsLost = "gangway.dev/AuditRecordsLost"

const (
	// ReasonPodStopped means that a proxy Pod stopped or restarted while it probably had audit records in memory.
	ReasonPodStopped = "PodStopped"
	// ReasonRecordsDropped means that a running proxy Pod reported that it lost audit records.
	ReasonRecordsDropped = "RecordsDropped"
)
