package transcript

import "regexp"

var slowDryRun = regexp.MustCompile(`(?m)^Warning: .* Gangway could not check whether the API server would accept Pods .*\n`)

// WithoutSlowDryRuns removes the admission warnings about timed-out Pod dry runs from a command's output. A page cannot
// show them, because they depend on the load of the machine.
func WithoutSlowDryRuns(output string) string {
	return slowDryRun.ReplaceAllString(output, "")
}
