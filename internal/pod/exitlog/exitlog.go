// Package exitlog finds the line that says why a container has exited, in its termination message or in its log.
//
// The last line is rarely the one: tracebacks end with links and hints, and an engine with several processes reports
// the effects of an error after the error. So the last line that looks like an error and is no such effect is taken.
package exitlog

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/words"
)

// maxLine is the limit in bytes. An Event has room for it and for the names around it.
const maxLine = 512

// oomKilled is the reason of a container that has exceeded its memory limit.
const oomKilled = "OOMKilled"

// Last returns the most recent termination of a container; nil for none.
func Last(c *corev1.ContainerStatus) *corev1.ContainerStateTerminated {
	return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
}

// Describe returns the exit code, the reason and the error of a container, as one line of printable text.
func Describe(t *corev1.ContainerStateTerminated) string {
	text := fmt.Sprintf("exit code %d", t.ExitCode)
	for _, part := range []string{t.Reason, lineOf(t)} {
		if part != "" {
			text += ": " + part
		}
	}
	return text
}

func lineOf(t *corev1.ContainerStateTerminated) string {
	found := scan(t.Message)
	// The runtime ends its own messages without a line break.
	isLog := strings.Contains(t.Message, "\n")
	const lastOwnExitCode = 128 // Higher ones stand for signals.
	switch {
	case isLog && t.Reason == oomKilled:
		return "" // An error in the log is an older one.
	case isLog && t.ExitCode > lastOwnExitCode:
		return cmp.Or(found.cause, found.effect)
	}
	return cmp.Or(found.cause, found.effect, found.last)
}

// LacksCause reports whether the log of a container could say more than its status.
func LacksCause(t *corev1.ContainerStateTerminated) bool {
	return t.Reason != oomKilled && Cause(t.Message) == ""
}

// Cause returns the last error in a log that is not the effect of another one; "" for none.
func Cause(log string) string { return scan(log).cause }

var (
	// escape matches the sequences with which terminals set colors and move the cursor.
	escape = regexp.MustCompile(`\x1b\[[0-9;?]*[a-zA-Z]`)
	// header matches what loggers put before a line, which differs at each restart. Its groups are levels.
	header = regexp.MustCompile(`^(?:` + strings.Join([]string{
		`\([^()]*pid=\d+[^()]*\) ?`,                     // a process of vLLM or Ray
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
	// validatorError and fieldError match what pydantic lists below a ValidationError, before its link.
	validatorError = regexp.MustCompile(`^ +(?:Value error|Assertion failed), (.+?)(?: \[type=\w+, input_value=.*)?$`)
	fieldError     = regexp.MustCompile(`^  (\S.*) \[type=\w+, (input_value=.*), input_type=\w+\]$`)
	fieldName      = regexp.MustCompile(`^[\w.\[\]]+$`)

	// refusedRequest matches the access log of a request with a client error. An error right before it has ended only that.
	refusedRequest = regexp.MustCompile(` HTTP/[\d.]+" 4\d\d`)
	// effect matches errors that only say that something else has failed.
	effect = regexp.MustCompile(strings.Join([]string{
		`[Ss]ee (the )?(root cause|stack trace|error messages)`, `EngineDeadError`, `CancelledError`, `Application startup failed`, // vLLM
		`Received sigquit`, `scheduler (is dead|died)`, `^EOFError$`, `ChildFailedError`, // SGLang and torchrun
		`failed to load model`, `exiting due to`, // llama.cpp
	}, "|"))
)

// findings are the last cause in a log, its first effect, which is the nearest to a cause, and its last line.
type findings struct{ cause, effect, last string }

func scan(log string) findings {
	var f findings
	previous, inDestructor := "", false
	// Progress bars overwrite their line.
	for raw := range strings.FieldsFuncSeq(log, func(r rune) bool { return r == '\n' || r == '\r' }) {
		line, level := clean(raw)
		switch text := errorIn(line, previous); {
		case strings.TrimSpace(line) == "":
			continue
		case previous == f.cause && refusedRequest.MatchString(line):
			f.cause = ""
		case harmlessLevel.MatchString(level):
		case strings.HasPrefix(line, "Exception ignored"):
			inDestructor = true // Python cleans up after the error, and reports what fails then.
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

// explanations are for errors that mislead: the engines take a folder that they cannot use for a name on the hub.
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

// errorIn returns the error that a line reports; "" for none.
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

// clean returns a Plain line without its headers, and the level in its header.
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
