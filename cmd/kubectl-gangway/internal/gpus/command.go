// Package gpus implements kubectl gangway gpus. The package census does the counting.
package gpus

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/census"
)

const example = `  # How many GPUs are free, who holds the others, and who waits?
  kubectl gangway gpus

  # The same for each node
  kubectl gangway gpus -o wide`

// NewCommand returns the command.
func NewCommand(o *cli.Options) *cobra.Command {
	var output string
	cmd := &cobra.Command{
		Use:   "gpus",
		Short: "Show which GPUs are free, who holds the others, and who waits",
		Long: `Show, for each type of GPU in the cluster, how many are free and how many of those one Pod can get. Show who holds the
others, which of those models are idle, and who waits. The Pods of other tools count too.

If you may not list the Pods of all namespaces, only those of your namespace are counted, and what is free is unknown.`,
		Example:           example,
		Args:              cli.Arguments(0),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := o.Client()
			if err != nil {
				return err
			}
			namespace, err := o.Namespace()
			if err != nil {
				return err
			}
			counted, err := Read(cmd.Context(), c, namespace)
			if err != nil {
				return err
			}
			return write(o, output, counted)
		},
	}
	cli.AddOutputFlag(cmd, &output, "json", "yaml", "wide")
	return cmd
}

func write(o *cli.Options, output string, c census.Census) error {
	for _, gap := range c.Gaps {
		fmt.Fprintln(o.ErrOut, "note:", gap)
	}
	if output == "json" || output == "yaml" {
		return cli.Encode(o.Out, output, c)
	}
	p := printer{style: o.Style(), now: o.Clock.Now(), isWide: output == "wide"}
	p.census(c)
	_, err := p.WriteTo(o.Out)
	return err
}
