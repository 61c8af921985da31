package transcript

import "regexp"

var slowDryRun = regexp.MustCompile(`(?m)^Warning: .* Gangway could not check whether the API server would accept Pods .*\n`)

// WithoutSlowDryRuns removes all warnings about incomplete Pod dry runs from a command's output. The documentation
// omits them, because a dry run can time out on a busy machine.
func WithoutSlowDryRuns(output string) string {
	return slowDryRun.ReplaceAllString(output, "")
}
