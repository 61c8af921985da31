package cli

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
)

// ExitCode is the error that a command returns to exit with a nonzero code although it succeeded. No error message is
// printed.
type ExitCode int

func (c ExitCode) Error() string { return fmt.Sprintf("exit code %d", int(c)) }

// Execute runs cmd with the given arguments and returns the process exit code. If the command fails, Execute prints the
// error to stderr on one line.
func Execute(ctx context.Context, cmd *cobra.Command, args []string, stderr io.Writer) int {
	cmd.SetArgs(append([]string{}, args...)) // The slice must not be nil, or cobra uses os.Args.
	cmd.SetFlagErrorFunc(flagError)
	called, err := cmd.ExecuteContextC(ctx)
	var code ExitCode
	switch {
	case err == nil:
		return 0
	case errors.As(err, &code):
		return int(code)
	}
	fmt.Fprintln(stderr, "error:", message(unknownCommand(cmd, err)))
	if called.Annotations[annotationErrorCode] == "2" {
		return 2
	}
	return 1
}

// annotationErrorCode is the cobra annotation that holds a command's exit code for errors. It is set on commands that
// use exit code 1 to report a result.
const annotationErrorCode = "gangway.dev/exit-code-of-errors"

// ErrorsExitWith2 makes cmd exit with code 2 on an error. Use it for commands that, like diff, exit with code 1 to
// report a difference.
func ErrorsExitWith2(cmd *cobra.Command) *cobra.Command {
	if cmd.Annotations == nil {
		cmd.Annotations = map[string]string{}
	}
	cmd.Annotations[annotationErrorCode] = "2"
	return cmd
}
