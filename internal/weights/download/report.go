package download

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// maxReportBytes is the maximum size of a report, which is the kubelet's size limit for a termination message.
const maxReportBytes = 4096

var (
	commitPattern = regexp.MustCompile(`^[0-9a-f]{40}$`)
	reasonPattern = regexp.MustCompile(`^[A-Z][A-Za-z]{0,63}$`)
)

// Report is one JSON line in the download script's log. The script reports its progress every five seconds. Its last
// report either is Complete or has a Reason, and is also the container's termination message.
type Report struct {
	// Commit is the commit hash to which the revision resolved. It is empty if the download failed before resolving the
	// revision.
	Commit string `json:"commit"`
	// Additional lists the commits of the repositories in Request.Additional, in the same order. It is set only in a
	// Complete report.
	Additional []string `json:"additional,omitempty"`
	// Format is Mistral in a Complete report if the script downloaded Mistral's copy of the weights instead of the
	// usual copy. Otherwise it is Usual.
	Format Format `json:"format,omitempty"`
	// Bytes is how many of the Total bytes are already on the volume.
	Bytes int64 `json:"bytes"`
	Total int64 `json:"total"`
	// Complete is true when all files are in the directory that Path returns.
	Complete bool `json:"complete"`
	// Reason identifies the kind of failure, in the format of a condition's reason. docs/weights.md lists the values.
	Reason string `json:"reason"`
	// Message describes the cause of a failure and how to fix it. In a Complete report it is a warning, and in a
	// progress report it says what the download is waiting for.
	Message string `json:"message"`
	// RetryAfterSeconds is how long the Hugging Face Hub asked the client to wait before retrying.
	RetryAfterSeconds int `json:"retryAfterSeconds"`
}

// IsCommit reports whether a revision is the full hash of a commit.
func IsCommit(revision string) bool {
	return commitPattern.MatchString(revision)
}

// LastReport returns the last valid report in a termination message or in the tail of a log. It skips all other lines,
// and returns false if there is no report.
func LastReport(text string) (Report, bool) {
	for _, line := range slices.Backward(strings.Split(text, "\n")) {
		if len(line) > maxReportBytes {
			continue
		}
		var report Report
		err := json.Unmarshal([]byte(line), &report)
		if err == nil && report.isValid() {
			return report, true
		}
	}
	return Report{}, false
}

// isValid reports whether the report is well formed. The check is needed because the user's image could print anything.
// The report's commit becomes part of a path, and its reason becomes part of a status.
func (r Report) isValid() bool {
	if r.Bytes < 0 || r.Bytes > r.Total || r.RetryAfterSeconds < 0 {
		return false
	}
	if r.Format != Usual && r.Format != Mistral {
		return false
	}
	if slices.ContainsFunc(r.Additional, func(commit string) bool { return !IsCommit(commit) }) {
		return false
	}
	if r.Reason == "" {
		return IsCommit(r.Commit)
	}
	if r.Complete || !reasonPattern.MatchString(r.Reason) {
		return false
	}
	return r.Commit == "" || IsCommit(r.Commit)
}
