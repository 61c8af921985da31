package download

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// maxReportBytes is what the kubelet keeps of a termination message.
const maxReportBytes = 4096

var (
	commitPattern = regexp.MustCompile(`^[0-9a-f]{40}$`)
	reasonPattern = regexp.MustCompile(`^[A-Z][A-Za-z]{0,63}$`)
)

// Report is a line of the script's log. The script prints its progress every five seconds. Its last report is either
// Complete or has a Reason, and is also the termination message of the container.
type Report struct {
	// Commit is what the revision was resolved to. It is empty if the download failed before that.
	Commit string `json:"commit"`
	// Additional has the commits of Request.Additional, in the same order. Only a Complete report has them.
	Additional []string `json:"additional,omitempty"`
	// Format is Mistral in a Complete report whose files are another copy than the usual one, and otherwise Usual.
	Format Format `json:"format,omitempty"`
	// Bytes is how much of Total is on the volume.
	Bytes int64 `json:"bytes"`
	Total int64 `json:"total"`
	// Complete is true when all files are in the folder that Path names.
	Complete bool `json:"complete"`
	// Reason is the kind of a failure, in the form of a condition's reason. docs/weights.md lists them.
	Reason string `json:"reason"`
	// Message has the cause of a failure and the way out. In a Complete report it is a warning, and in
	// one of progress it says what the download waits for.
	Message string `json:"message"`
	// RetryAfterSeconds is how long the hub asked to be left alone.
	RetryAfterSeconds int `json:"retryAfterSeconds"`
}

// IsCommit reports whether a revision is the full hash of a commit.
func IsCommit(revision string) bool {
	return commitPattern.MatchString(revision)
}

// LastReport returns the last report in a termination message or in the end of a log, and skips all other lines.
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

// isValid guards against what the user's image may print: the commit becomes part of a path, and the reason part of
// a status.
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
