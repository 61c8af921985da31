// Package exitlog finds the line in a container's termination message or log that explains why the container exited.
//
// That is rarely the last line: tracebacks end with links and hints, and an engine with several processes logs
// follow-on errors after the original error. The package therefore picks the last line that looks like an error and is
// not a known follow-on error.
package exitlog

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/words"
)

// maxLine is the maximum length of a reported line in bytes. It leaves enough space in an Event for the names around
// the line.
const maxLine = 512

// oomKilled is the termination reason of a container that exceeded its memory limit.
const oomKilled = "OOMKilled"

// Last returns a container's most recent termination, or nil if it has never terminated.
func Last(c *corev1.ContainerStatus) *corev1.ContainerStateTerminated {
	return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
}

// Describe returns a terminated container's exit code, reason and error message as one line of printable text.
func Describe(t *corev1.ContainerStateTerminated) string {
	var text strings.Builder
	fmt.Fprintf(&text, "exit code %d", t.ExitCode)
	for _, part := range []string{t.Reason, lineOf(t)} {
		if part != "" {
			text.WriteString(": " + part)
		}
	}
	return text.String()
}

func lineOf(t *corev1.ContainerStateTerminated) string {
	found := scan(t.Message)
	// The container runtime's own messages have no line break, unlike a log.
	isLog := strings.Contains(t.Message, "\n")
	const lastOwnExitCode = 128 // Higher exit codes mean that a signal ended the process.
	switch {
	case isLog && t.Reason == oomKilled:
		return "" // Any error in the log is older, and did not cause the exit.
	case isLog && t.ExitCode > lastOwnExitCode:
		return cmp.Or(found.cause, found.effect)
	}
	return cmp.Or(found.cause, found.effect, found.last)
}

// LacksCause reports whether a container's termination status does not explain its exit, so that its log could reveal
// more.
func LacksCause(t *corev1.ContainerStateTerminated) bool {
	return t.Reason != oomKilled && Cause(t.Message) == ""
}

// Cause returns the last error in a log that is not a consequence of another error, or "" if there is none.
func Cause(log string) string { return scan(log).cause }

var (
	// escape matches the sequences with which terminals set colors and move the cursor.
	escape = regexp.MustCompile(`\x1b\[[0-9;?]*[a-zA-Z]`)
	// header matches the prefixes that loggers add to a line, which differ after each restart. Its capture groups are
	// log levels.
	header = regexp.MustCompile(`^(?:` + strings.Join([]string{
		`\([^()]*pid=\d+[^()]*\) ?`,                     // a vLLM or Ray process
		`\[rank\d+\]: ?`,                                // PyTorch
		`([A-Z]{4,8}) \d\d-\d\d [\d:.]+ (?:\[\S+\] ?)?`, // vLLM
		`([A-Z]{4,8}): +`,                               // Uvicorn
		`\[[\d-]+ [\d:.,]+[^\]]*\] ?`,                   // SGLang
		`[\d.]{9,} ([DIWE]) `,                           // llama.cpp
	}, "|") + `)`)
	harmlessLevel = regexp.MustCompile(`^(D|DEBUG|I|INFO|W|WARNING)$`)

	// exception matches the end of a Python traceback.
	exception = regexp.MustCompile(`^[\w.]*(Error|Exception)(: |$)|^(\w+\.)+[A-Z]\w+: `)
	// failure matches the errors of argparse, llama.cpp, C++, Go and shell scripts.
	failure = regexp.MustCompile(`(?i)^([\w./() -]+: +)?(error\b|fatal\b|panic: |failed to |unable to |couldn't |invalid )|^ *what\(\): |\bGGML_ASSERT\(|\bdied unexpectedly\b`)
	// validatorError and fieldError match the details that pydantic prints below a ValidationError, before its
	// documentation link.
	validatorError = regexp.MustCompile(`^ +(?:Value error|Assertion failed), (.+?)(?: \[type=\w+, input_value=.*)?$`)
	fieldError     = regexp.MustCompile(`^  (\S.*) \[type=\w+, (input_value=.*), input_type=\w+\]$`)
	fieldName      = regexp.MustCompile(`^[\w.\[\]]+$`)

	// rejectedRequest matches the access log line of a request with a 4xx status. An error right before that line
	// failed only the request, not the container.
	rejectedRequest = regexp.MustCompile(` HTTP/[\d.]+" 4\d\d`)
	// effect matches follow-on errors, which only say that something else has failed.
	effect = regexp.MustCompile(strings.Join([]string{
		`[Ss]ee (the )?(root cause|stack trace|error messages)`, `EngineDeadError`, `CancelledError`, `Application startup failed`, // vLLM
		`Received sigquit`, `scheduler (is dead|died)`, `^EOFError$`, `ChildFailedError`, // SGLang and torchrun
		`failed to load model`, `exiting due to`, // llama.cpp
	}, "|"))
)

// findings is the result of scanning a log: the last root cause, the first follow-on error (which is the closest to the
// cause), and the last line.
type findings struct{ cause, effect, last string }

func scan(log string) findings {
	var f findings
	previous, inDestructor := "", false
	// Split at carriage returns too, because progress bars use them to overwrite their line.
	for raw := range strings.FieldsFuncSeq(log, func(r rune) bool { return r == '\n' || r == '\r' }) {
		line, level := clean(raw)
		switch text := errorIn(line, previous); {
		case strings.TrimSpace(line) == "":
			continue
		case previous == f.cause && rejectedRequest.MatchString(line):
			f.cause = ""
		case harmlessLevel.MatchString(level):
		case strings.HasPrefix(line, "Exception ignored"):
			inDestructor = true // Python cleans up after the real error, and reports anything that fails during the cleanup.
		case inDestructor:
			inDestructor = !exception.MatchString(line)
		case effect.MatchString(line) && !strings.HasPrefix(line, " "): // An indented line is source code.
			f.effect = cmp.Or(f.effect, line)
		case text != "":
			f.cause = text
		}
		previous = line
	}
	return findings{cause: shorten(explain(f.cause)), effect: shorten(f.effect), last: shorten(previous)}
}

// explanations pairs misleading engine errors with what they really mean. The errors mislead because an engine that
// cannot use a model directory treats the path as a repository name on the Hugging Face Hub.
var explanations = []struct {
	error   *regexp.Regexp
	meaning string
}{
	{regexp.MustCompile(`local directory specified: '/\S*/model_streamer/`), "the directory in the bucket has no config.json"},
	{regexp.MustCompile(`local directory specified: '/`), "that directory has no config.json"},
	{regexp.MustCompile(`Repo id must be in the form .*: '/`), "the container has no such directory"},
}

func explain(cause string) string {
	for _, e := range explanations {
		if e.error.MatchString(cause) {
			return cause + " (" + e.meaning + ")"
		}
	}
	return cause
}

// errorIn returns the error that a log line reports, or "" if there is none.
func errorIn(line, previous string) string {
	if m := validatorError.FindStringSubmatch(line); m != nil {
		return m[1]
	}
	if m := fieldError.FindStringSubmatch(line); m != nil && fieldName.MatchString(previous) {
		return fmt.Sprintf("%s: %s (%s)", previous, m[1], m[2])
	}
	if exception.MatchString(line) || failure.MatchString(line) && !strings.HasPrefix(line, "   ") {
		return line
	}
	return ""
}

// Plain returns a line of a log as valid UTF-8, without colors and control characters.
func Plain(raw string) string {
	return words.Printable(escape.ReplaceAllString(raw, ""))
}

// clean returns a log line as plain text without its logger prefixes, and the log level found in those prefixes.
func clean(raw string) (line, level string) {
	line = Plain(raw)
	for m := header.FindStringSubmatch(line); m != nil; m = header.FindStringSubmatch(line) {
		line, level = line[len(m[0]):], cmp.Or(strings.Join(m[1:], ""), level)
	}
	return strings.TrimRight(line, " "), level
}

func shorten(line string) string {
	if line = strings.TrimSpace(line); len(line) > maxLine {
		return strings.ToValidUTF8(line[:maxLine-len("...")], "") + "..."
	}
	return line
}
