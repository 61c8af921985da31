package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// Arguments returns a validator for positional arguments whose error names the missing or unexpected argument. names
// lists the arguments as they appear in the usage line, and required is how many of them must be present.
func Arguments(required int, names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) < required:
			return fmt.Errorf("%s is missing: %s", names[len(args)], cmd.UseLine())
		case len(args) > len(names):
			return fmt.Errorf("unexpected argument %q: %s", args[len(names)], cmd.UseLine())
		}
		return nil
	}
}

// AddOutputFlag adds an --output (-o) flag that accepts the given formats.
func AddOutputFlag(cmd *cobra.Command, output *string, formats ...string) {
	AddChoiceFlag(cmd, output, "output", "o", fmt.Sprintf("Output format. One of: (%s).", strings.Join(formats, ", ")), formats...)
}

// AddChoiceFlag adds a string flag that accepts only the given choices, and offers them in shell completion.
func AddChoiceFlag(cmd *cobra.Command, value *string, name, shorthand, usage string, choices ...string) {
	cmd.Flags().VarP(&choice{value, choices}, name, shorthand, usage)
	CompleteFlag(cmd, name, cobra.FixedCompletions(choices, cobra.ShellCompDirectiveNoFileComp))
}

// choice is a pflag.Value that accepts only a fixed set of strings.
type choice struct {
	value   *string
	choices []string
}

func (c *choice) String() string { return *c.value }

func (*choice) Type() string { return "string" }

func (c *choice) Set(value string) error {
	if !slices.Contains(c.choices, value) {
		return fmt.Errorf("use one of %s", strings.Join(c.choices, ", "))
	}
	*c.value = value
	return nil
}

// CompleteFlag registers a shell completion function for a flag's values. It panics if the flag does not exist or
// already has one.
func CompleteFlag(cmd *cobra.Command, flag string, choices cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, choices); err != nil {
		panic(err) // This is a programming error, such as a flag that does not exist.
	}
}
