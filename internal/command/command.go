// Package command provides the command-line code that Gangway's programs share: grouped flags, error reporting, exit
// codes, the version and logging. It does not import a Kubernetes API client, because the proxy uses this package too.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	cliflag "k8s.io/component-base/cli/flag"
)

// These are the exit codes of Gangway's programs.
const (
	ExitOK     = 0
	ExitFailed = 1 // the program did not start, or stopped with an error
	ExitUsage  = 2 // a flag or an argument is invalid; nothing was started
)

// UsageError is an error caused by an invalid flag or argument. Execute returns ExitUsage for it.
type UsageError struct{ Err error }

func (e UsageError) Error() string { return e.Err.Error() }
func (e UsageError) Unwrap() error { return e.Err }

// Program describes a command-line program that takes flags but no positional arguments.
type Program struct {
	// Name is the name of the executable file.
	Name string
	// Short is a one-line description of the program, and Long is the text at the start of its help.
	Short, Long string
	Flags       cliflag.NamedFlagSets
	// Run runs the program until the context is cancelled. It is called after the flags have been parsed.
	Run func(context.Context) error
}

// New returns the Cobra command for a program. It adds the --help and --version flags and the version subcommand.
func New(p Program) *cobra.Command {
	flags := p.Flags
	// version replaces Cobra's built-in --version flag. That flag needs text/template, which keeps the linker from
	// removing unused methods.
	var version bool
	printVersion := func(cmd *cobra.Command, _ []string) error {
		_, err := fmt.Fprintln(cmd.OutOrStdout(), p.Name+" "+BuildVersion().String())
		return err
	}
	cmd := &cobra.Command{
		Use:           p.Name + " [flags]",
		Short:         p.Short,
		Long:          p.Long,
		Args:          cobra.ArbitraryArgs,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE: func(cmd *cobra.Command, args []string) error {
			if version {
				return printVersion(cmd, args)
			}
			if err := noArguments(cmd, args); err != nil {
				return err
			}
			return p.Run(cmd.Context())
		},
	}
	for _, name := range flags.Order {
		cmd.Flags().AddFlagSet(flags.FlagSets[name])
	}
	other := flags.FlagSet("other")
	other.BoolP("help", "h", false, "Print this help.")
	other.BoolVar(&version, "version", false, "Print the version. Same as "+p.Name+" version.")
	cmd.Flags().AddFlagSet(other)
	cmd.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return UsageError{err} })
	cmd.SetUsageFunc(func(cmd *cobra.Command) error {
		printHelp(cmd.OutOrStderr(), cmd, flags)
		return nil
	})
	cmd.SetHelpFunc(func(cmd *cobra.Command, _ []string) {
		if cmd.HasParent() {
			fmt.Fprintf(cmd.OutOrStdout(), "%s\n\nUsage:\n  %s\n", cmd.Short, cmd.UseLine())
			return
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s\n\n", cmd.Long)
		printHelp(cmd.OutOrStdout(), cmd, flags)
	})
	cmd.AddCommand(&cobra.Command{
		Use:   "version",
		Short: "Print the version, the commit and the Go release",
		Args:  noArguments,
		RunE:  printVersion,
	})
	cmd.CompletionOptions.DisableDefaultCmd = true
	cmd.SetHelpCommand(&cobra.Command{Hidden: true})
	return cmd
}

func printHelp(w io.Writer, cmd *cobra.Command, flags cliflag.NamedFlagSets) {
	fmt.Fprintf(w, "Usage:\n  %s\n  %s version\n", cmd.UseLine(), cmd.Name())
	cliflag.PrintSections(w, flags, Columns(w))
}

// Columns returns the width of the terminal that w writes to. It returns 0 if w is not a terminal, which disables line
// wrapping.
func Columns(w io.Writer) int {
	file, ok := w.(*os.File)
	if !ok {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0
	}
	return width
}

func noArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return UsageError{fmt.Errorf("unknown argument %q: %s accepts only flags; see %s --help", args[0], cmd.CommandPath(), cmd.Root().Name())}
	}
	return nil
}

// Execute runs the command, prints its errors to stderr and returns the exit code.
func Execute(ctx context.Context, cmd *cobra.Command, args []string, stdout, stderr io.Writer) int {
	cmd.SetArgs(append([]string{}, args...)) // With a nil slice, Cobra would use os.Args.
	cmd.SetOut(stdout)
	cmd.SetErr(stderr)
	err := cmd.ExecuteContext(ctx)
	if err == nil {
		return ExitOK
	}
	for _, line := range lines(err) {
		fmt.Fprintln(stderr, "error:", line)
	}
	if errors.As(err, &UsageError{}) {
		fmt.Fprintf(stderr, "See %s --help for all flags.\n", cmd.Name())
		return ExitUsage
	}
	return ExitFailed
}

// lines returns one single-line message for each error in an aggregate, or for err itself if it is not an aggregate.
func lines(err error) []string {
	var out []string
	if many := utilerrors.Aggregate(nil); errors.As(err, &many) {
		for _, e := range utilerrors.Flatten(many).Errors() {
			out = append(out, oneLine(e))
		}
		return out
	}
	return []string{oneLine(err)}
}

func oneLine(err error) string { return strings.Join(strings.Fields(err.Error()), " ") }
